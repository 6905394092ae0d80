// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractItemView>
#include <QAccessible>
#include <QAction>
#include <QApplication>
#include <QByteArray>
#include <QClipboard>
#include <QMetaProperty>
#include <QObject>
#include <QPlainTextEdit>
#include <QString>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// Visits every place that shows values, with a Secret in the clear and with one that is decrypted.
class TestCoveredSecrets : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void cleanup() { end(); }

    void noPlaceShowsThePassword_data()
    {
        QTest::addColumn<bool>("isEncrypted");
        QTest::newRow("clear") << false;
        QTest::newRow("encrypted") << true;
    }
    void noPlaceShowsThePassword()
    {
        QFETCH(const bool, isEncrypted);
        m_isEncrypted = isEncrypted;
        begin();
        const QByteArray lease = "--lease=" + ctl("lease grant 600").split(' ').value(1);
        put("/registry/secrets/test/db", "hunter1");
        put(db, "hunter2");
        server->etcdctl({"put", "/registry/secrets/shop/leased", lease},
                        stored("/registry/secrets/shop/leased", "hunter2"));
        open({watchWorkspace(), leasesWorkspace(), transferWorkspace()});
        keys().preferences().setEncryptionKeys(encryptionKeys());
        for (const auto visit :
             {&TestCoveredSecrets::visitTable, &TestCoveredSecrets::visitWatch, &TestCoveredSecrets::visitKey,
              &TestCoveredSecrets::visitSearch, &TestCoveredSecrets::visitTransfer,
              &TestCoveredSecrets::visitChanges, &TestCoveredSecrets::visitTheRest}) {
            (this->*visit)();
            if (QTest::currentTestFailed())
                return;
        }
    }

private:
    static constexpr char db[] = "/registry/secrets/shop/db";
    static constexpr char folder[] = "/registry/secrets/shop/";

    void visitTable()
    {
        keys().preferences().setTableChoice(
            folder, "fields",
            QVariantList{QVariant::fromValue(QByteArrayList()),
                         QVariant::fromValue(QByteArrayList{"data", "password"}),
                         QVariant::fromValue(QByteArrayList{"metadata", "annotations"})});
        QVERIFY(goTo(folder) && w->select("tableRows", "|••••••••|"));
        QVERIFY(covers("tableValue"));

        auto *const rows = w->window.findChild<QAbstractItemView *>(u"tableRows"_s);
        for (int column = 0; column < rows->model()->columnCount(); ++column) {
            if (const QModelIndex cell = rows->currentIndex().siblingAtColumn(column);
                cell.data() == u"••••••••"_s)
                rows->setCurrentIndex(cell);
        }
        QGuiApplication::clipboard()->clear();
        QVERIFY(w->trigger("table.copyValue"));
        ETCDSCOPE_SOON(!QGuiApplication::clipboard()->text().isEmpty());
        QCOMPARE(QGuiApplication::clipboard()->text().toUtf8(),
                 "hunter2"_ba.toBase64()); // as the field has it
        QVERIFY(covers("tableValue"));
    }

    void visitWatch()
    {
        QVERIFY(w->trigger("keys.watch") && w->select("watchList", "watching"));
        put(db, "hunter3");
        QVERIFY(w->select("eventTable", "data.password changed"));
        QVERIFY(covers("eventRows"));
    }

    void visitKey()
    {
        QVERIFY(goTo("/registry/secrets/shop/leased"));
        auto *const tree = w->view->findChild<KeyTreeView *>();
        tree->setFocus();
        QTest::keyClick(tree, Qt::Key_Up);
        QVERIFY(covers("valueReader", "password: "));
        ETCDSCOPE_SOON(
            KeyTreeDelegate::cellText(tree->keys().indexOf(db).siblingAtColumn(KeyTreeModel::ValueColumn))
                .contains(u"password: ••••••••"_s));
        QVERIFY(!isRevealed() && w->part<QPlainTextEdit>("valueReader")->find(u"  password: "_s));
        QTest::keyClick(w->part("valueReader"), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
        ETCDSCOPE_SOON(isRevealed()); // the sweep does see a password
        QTest::keyClick(w->part("valueReader"), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(!isRevealed() && w->trigger("keys.history") && covers("historyRows"));
    }

    void visitSearch()
    {
        QVERIFY(goTo(folder) && w->type("keyFilter", "password") && w->click("searchValues"));
        QVERIFY(w->select("searchResults", "password: ••••••••") && !isRevealed());
        QVERIFY(w->type("keyFilter", "kind = Secret and has data.password and has metadata.annotations"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
        QVERIFY(w->select("queryResults", "|••••••••|") && covers("resultLines"));
        QVERIFY(w->click("resultGroup") && w->type("resultOtherField", "data.password"));
        QTest::keyClick(w->part("resultOtherField"), Qt::Key_Return);
        QVERIFY(w->select("queryResults", "•••••••• · 3") && !isRevealed());
        for (const char *typed : {"data.password = ", "metadata.annotations.", "data."}) {
            QVERIFY(w->type("keyFilter", typed));
            QTest::keyClick(w->part("keyFilter"), Qt::Key_Space, Qt::ControlModifier);
            QVERIFY(!isRevealed());
        }
        QVERIFY(w->select("queryCompletions", "password") && !isRevealed());
        QTest::keyClick(w->part("keyFilter"), Qt::Key_Escape);
        w->part<QLineEdit>("keyFilter")->clear();
    }

    void visitTransfer()
    {
        QVERIFY(goTo(folder) && w->trigger("keys.copyTo") && w->type("fromRevision", "3") &&
                w->click("copyPreview") && w->select("copyRows", "db|") && covers("reviewRows", "••••••••"));
        QVERIFY(goTo(folder) && w->trigger("keys.differences") &&
                w->type("rightPrefix", "/registry/secrets/test/") && w->click("differencesStart") &&
                w->select("differencesRows", "db|") && covers("reviewRows", "••••••••"));
    }

    void visitChanges()
    {
        Workspace::lead(
            w->view->workspace("keys"),
            ToFolderHistory{.folder = folder, .view = ToFolderHistory::View::Summary, .revision = 3});
        QVERIFY(w->select("restoreRows", "data.password changed") && covers("reviewRows", "••••••••"));
        Workspace::lead(w->view->workspace("keys"), ToPast{.item = db, .revision = 3});
        QVERIFY(w->says("pastTitle", "then → now") && covers("pastRows"));
        Workspace::lead(w->view->workspace("keys"), ToFolderHistory{.folder = folder});
        QVERIFY(w->select("historyTable", "data.password changed") && covers("historyRows"));
        putOnStage(keys(), {Write::save(entry(db), stored(db, "hunter4"))});
        QVERIFY(w->trigger("view.changes") && w->select("stageList", "data.password changed") &&
                covers("reviewRows"));
        keys().journal().add({Write::save(entry(db), stored(db, "hunter5"))}, keys().journal().newRun(), {9});
        QVERIFY(w->select("journalList", "Saved") && covers("reviewRows"));
    }

    void visitTheRest()
    {
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/registry/") &&
                w->select("leaseKeys", "password: ••••••••") && !isRevealed());
        QVERIFY(w->trigger("session.pinLog"));
        ETCDSCOPE_SOON(lists("log.table", "/registry/"));
        QVERIFY(!isRevealed());
        QVERIFY(goTo(folder));
        w->window.findChild<QAction *>(u"help.palette"_s)->trigger();
        QVERIFY(w->type("palette.field", "shop/db"));
        ETCDSCOPE_SOON(lists("palette.list", "db"));
        QVERIFY(!isRevealed());
        QTest::keyClick(w->part("palette.field"), Qt::Key_Escape);

        // Beside a value that is no Secret, in another tab.
        EtcdServer other;
        QVERIFY(other.start());
        other.etcdctl({"put", db, "plain"});
        w->view = w->window.addSession(std::make_unique<Session>(settingsAt(other.port())));
        ETCDSCOPE_SOON(w->view->workspace("keys") && keys().feed().isComplete());
        QVERIFY(goTo(db) && w->trigger("keys.compare") && covers("compareRightRows"));
        w.reset();
    }

    [[nodiscard]] QByteArray stored(const QByteArray &key, const QByteArray &password) const
    {
        return m_isEncrypted ? encrypted(protobufSecret(password), key) : protobufSecret(password);
    }
    void put(const QByteArray &key, const QByteArray &password) const
    {
        server->etcdctl({"put", key}, stored(key, password));
    }

    [[nodiscard]] bool covers(const char *view, const char *text = "password: ••••••••") const
    {
        const bool isShown = QTest::qWaitFor([&] { return textOf(view).contains(text); }, 10'000);
        if (!isShown)
            qInfo() << view << textOf(view);
        return isShown && !isRevealed();
    }

    [[nodiscard]] bool lists(const char *name, const char *text) const
    {
        const auto *const list = w->part<QAbstractItemView>(name);
        return list && textsOf(*list->model()).contains(QLatin1String(text));
    }

    static QString textsOf(const QAbstractItemModel &model, const QModelIndex &parent = {})
    {
        QString texts;
        for (int row = 0; row < model.rowCount(parent); ++row) {
            for (int column = 0; column < model.columnCount(parent); ++column) {
                const QModelIndex cell = model.index(row, column, parent);
                for (int role = 0; role <= Qt::AccessibleDescriptionRole; ++role)
                    texts += cell.data(role).toString() + u'\n';
            }
            texts += textsOf(model, model.index(row, 0, parent));
        }
        return texts;
    }

    /// Looks at every text property, accessible text and model of all that is on screen.
    [[nodiscard]] static bool isRevealed()
    {
        for (QWidget *const widget : QApplication::allWidgets()) {
            if (!widget->isVisible())
                continue;
            QString texts;
            for (int i = 0; i < widget->metaObject()->propertyCount(); ++i) {
                if (const QMetaProperty one = widget->metaObject()->property(i);
                    one.typeId() == QMetaType::QString)
                    texts += one.read(widget).toString() + u'\n';
            }
            if (const QAccessibleInterface *const spoken = QAccessible::queryAccessibleInterface(widget)) {
                for (const auto text : {QAccessible::Name, QAccessible::Description, QAccessible::Value})
                    texts += spoken->text(text) + u'\n';
            }
            if (const auto *const list = qobject_cast<QAbstractItemView *>(widget); list && list->model())
                texts += textsOf(*list->model());
            if (revealsPassword(texts.toUtf8(), "hunter"))
                return true;
        }
        return false;
    }

    bool m_isEncrypted = false;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCoveredSecrets, QApplication)
#include "tst_coveredsecrets.moc"
