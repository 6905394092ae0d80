// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tour/samplecluster.h"
#include "core/connections/profiles/profilestore.h"
#include "core/edit/writes/openkey.h"
#include "tests/support/etcdserver.h"
#include "tests/support/idle.h"
#include "tests/support/plantedobjects.h"
#include "tests/support/waiting.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/widgets/fields/charsetbox.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/sheets/sheet.h"

#include <QAbstractItemView>
#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabWidget>
#include <QTemporaryFile>

#include <optional>

namespace etcdscope {

/// Leads through every view of the whole program on a real etcd: workspaces, pages, sheets and dialogs.
/// The connection has a name and an environment, and its revisions have eleven digits, as texts grow by
/// these.
class ProgramTour
{
protected:
    virtual ~ProgramTour() = default;

    /// Called for each view. `window` is in front and active.
    virtual void examine(QWidget &window, const QString &view) = 0;

    /// Saves the view in the folder $ETCDSCOPE_PICTURES, if that is set.
    void savePicture(QWidget &window, const QString &view) const
    {
        const QString name = QStringLiteral("%1-%2-%3.png")
                                 .arg(QLatin1String(QTest::currentDataTag()))
                                 .arg(m_views, 3, 10, QChar(u'0'))
                                 .arg(view);
        if (const QDir folder(qEnvironmentVariable("ETCDSCOPE_PICTURES")); folder.isAbsolute())
            window.grab().save(folder.filePath(name));
    }

    void tour(ThemeChoice theme)
    {
        begin(theme);
        for (const auto step : {&ProgramTour::walkKeys, &ProgramTour::walkEdits, &ProgramTour::walkWorkspaces,
                                &ProgramTour::walkWork, &ProgramTour::walkObjectCheck,
                                &ProgramTour::walkNamespace, &ProgramTour::walkConnections}) {
            if (!QTest::currentTestFailed())
                (this->*step)();
        }
    }

    void end()
    {
        m_run.reset();
        m_server.reset();
    }

    QByteArray ctl(const QByteArray &words) const { return m_server->etcdctl(words.split(' ')); }

    void begin(ThemeChoice theme)
    {
        QCoreApplication::setApplicationVersion(QStringLiteral(ETCDSCOPE_VERSION)); // as main() does
        m_views = 0;
        m_opened.clear();
        m_server.emplace(EtcdServer::hasV2() ? v2Options() : EtcdOptions());
        QVERIFY(m_server->start());
        ctl("put /app/port 80");
        QVERIFY(m_server->leapToRevision(12'345'678'900));
        // etcdctl pads an id with zeros, but the key of a lock has none.
        const QByteArray lease =
            QByteArray::number(ctl("lease grant 600").split(' ').value(1).toLongLong(nullptr, 16), 16);
        m_server->etcdctl({"txn"},
                          "\nput /app/port 8080\nput /app/users/1 {\"name\":\"a\",\"age\":1,\"on\":true}\n"
                          "put /app/users/2 {\"name\":\"b\",\"age\":2,\"on\":null}\n\n\n");
        for (const QByteArray &words : QByteArrayList{
                 "put /app/port 8081", "put /locks/job/" + lease + " me --lease=" + lease,
                 "put /service up --lease=" + lease, "user add alice:secret", "role add readers",
                 "role grant-permission readers read /app/ --prefix", "user grant-role alice readers"})
            ctl(words);
        m_folder.emplace();
        Profile saved;
        saved.name = QStringLiteral("payments-eu-central");
        saved.endpoints = {m_server->url().toString()};
        saved.environment.kind = Environment::Kind::Test;
        ProfileStore connections(m_folder->filePath(QStringLiteral("profiles.json")));
        connections.load();
        connections.add(saved);
        QVERIFY(connections.saveNow());
        CommandLine line;
        line.profile = saved.name;
        line.theme = theme;
        line.size = m_size;
        m_run.emplace(*m_folder, line);
        m_run->window->activateWindow();
        QTRY_VERIFY_WITH_TIMEOUT((m_view = m_run->window->currentSession()) && m_view->workspace("access") &&
                                     m_view->summary().level == SessionSummary::Level::Live &&
                                     !m_view->session().isLookingForMore(),
                                 30'000);
    }

    // --- the walk ---

    void walkKeys()
    {
        QVERIFY(open("/app/users/1"));
        look("a key");
        QVERIFY(click("timeToLiveOpen"));
        look("the lease of a key");
        leave();
        QMenu formats;
        emit qobject_cast<ValueEditor *>(part("valueEditor"))->formatsRequested(&formats);
        formats.actions().constLast()->trigger();
        look("the format of a key");
        leave();
        for (const char *id :
             {"keys.viewHex", "keys.viewDecoded", "keys.viewText", "keys.find", "keys.replace"}) {
            QVERIFY2(trigger(id), id);
            look(id);
        }
        openEverything("keys editor", [this] { QVERIFY(open("/app/port")); });
        m_opened.remove("keys.delete");
        openEverything("keys table", [this] { goTo("/app/users/"); });
        QVERIFY(trigger("keys.table"));
        look("a folder");
        QVERIFY(trigger("keys.replaceInKeys") && waitFor("replaceText"));
        part("replacePrefix")->setProperty("text", QString());
        part("replaceText")->setProperty("text", QStringLiteral("0"));
        QVERIFY(waitFor("replaceStage"));
        look("the preview of Replace in Keys");
        QVERIFY(click("replaceCancel"));
        QVERIFY(trigger("keys.filter"));
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("user"));
        look("a search");
        for (QWidget *const button : m_view->findChildren<QWidget *>(QStringLiteral("searchValues"))) {
            if (button->parentWidget()->isVisible())
                QVERIFY(QMetaObject::invokeMethod(button, "click"));
        }
        look("a search in values");
        QVERIFY(trigger("keys.filter"));
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("@key ~ app"));
        QTRY_VERIFY_WITH_TIMEOUT(part("queryResults"), 30'000);
        QTest::keyClick(m_run->window->focusWidget(), Qt::Key_Down);
        look("the results of a condition");
        QVERIFY(click("searchClear"));
    }

    void walkEdits()
    {
        QVERIFY(open("/app/port"));
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("1"));
        QVERIFY(trigger("keys.save"));
        look("saving");
        QVERIFY(click("saveConfirm"));
        look("saved");
        externalEditorSettings().command = QStringLiteral("true");
        QVERIFY(open("/app/port") && trigger("keys.openExternally") && waitFor("externalStop"));
        look("open in an external editor");
        QVERIFY(click("externalStop"));
        QVERIFY(open("/app/port"));
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("2"));
        ctl("put /app/port 9");
        QVERIFY(waitFor("resolveButton"));
        look("overtaken");
        QVERIFY(click("resolveButton") && click("resolveOverwrite") && waitFor("diffRows"));
        look("overwriting");
        QVERIFY(click("saveCancel") && click("resolveButton") && waitFor("resolveResult"));
        look("merging");
        QTest::keyClicks(m_run->window->focusWidget(), QStringLiteral("3"));
        QVERIFY(click("resolveStage") && trigger("view.changes"));
        look("staged");
        ctl("put /app/port 10");
        QVERIFY(waitFor("reviewKeepMine"));
        look("settling");
    }

    void walkWorkspaces()
    {
        QVERIFY(open("/app/port"));
        look("a staged key");
        QVERIFY(trigger("keys.watch"));
        look("a watch");
        ctl("put /app/port 11");
        QVERIFY(waitFor("eventTable") && trigger("session.pinLog"));
        look("the requests");
        QVERIFY(trigger("session.pinLog"));
        for (const QByteArray id :
             {"watch", "leases", "locks", "changes", "cluster", "usage", "access", "transfer"}) {
            QVERIFY2(trigger("view." + id), id.constData());
            if (id == "locks") // the list appears once the holders are read
                QVERIFY(waitFor("locksList"));
            if (id == "usage")
                QVERIFY(waitFor("usageMark"));
            // The first user's page is made once all accounts are read. A narrow window does not show it.
            if (id == "access")
                QTRY_VERIFY_WITH_TIMEOUT(m_view->findChild<QWidget *>(QStringLiteral("matrix")), 30'000);
            waitUntilIdle(); // for the rows
            look(id);
            for (int row = 0; row < 4; ++row) {
                const auto choose = [&] {
                    QVERIFY(trigger("view." + id));
                    selectRows(row);
                };
                choose();
                if (!selectRows(row))
                    break;
                look(id + ", a row");
                openEverything(id == "cluster" ? "cluster maintenance" : id, choose);
            }
        }
    }

    /// Views that appear only after something was carried out.
    void walkWork()
    {
        QVERIFY(trigger("view.changes") && trigger("changes.transaction") && click("txnAsText"));
        part("txnText")->setProperty("plainText", QStringLiteral("\ndel /none --prefix\n\n"));
        QVERIFY(click("txnRun"));
        look("running a transaction");
        leave();
        QVERIFY(trigger("view.leases"));
        for (int row = 0; selectRows(row) && !action("leases.revoke"); ++row)
            settle();
        QVERIFY(trigger("leases.revoke") && click("revokeConfirm"));
        QVERIFY(trigger("leases.putBack"));
        look("putting back");
        leave();
        goTo("/app/users/");
        QVERIFY(trigger("keys.delete") && click("bulkDeleteConfirm"));
        look("many keys deleted");
        walkImport();
        QVERIFY(trigger("view.cluster") && trigger("maintenance.defragment") && click("planConfirm") &&
                waitFor("runTitle"));
        look("maintenance");
        QVERIFY(trigger("cluster.showTraffic"));
        look("the traffic");
        QVERIFY(trigger("cluster.showBoard") && click("checksToggle"));
        look("the checks");
        QVERIFY(trigger("timeline.show") && waitFor("timelineEvents"));
        look("the timeline");
        selectRows(0);
        look("an event of the timeline");
        QVERIFY(trigger("cluster.showBoard"));
    }

    void walkObjectCheck()
    {
        testing::PlantedKeys keys = testing::brokenShop();
        keys["/registry/secrets/shop/db"] = "k8s:enc:aesgcm:v1:key2:sealed";
        QVERIFY(testing::plant(*m_server, keys));
        QVERIFY(trigger("objects.check") && waitFor("objectFindings"));
        auto *const list = qobject_cast<QAbstractItemView *>(part("objectFindings"));
        for (const char *row : {"shop/large", "namespaces/legacy", "key2"}) {
            const QModelIndexList found = list->model()->match(
                list->model()->index(0, 0), Qt::AccessibleTextRole, QLatin1String(row), 1, Qt::MatchContains);
            QVERIFY2(!found.isEmpty(), row);
            list->setCurrentIndex(found.first());
            look("checked objects");
        }
        QVERIFY(trigger("cluster.showBoard") && waitFor("objectCheckOffer"));
        look("the offer to check objects");
        ctl("del --prefix /registry/");
    }

    void walkNamespace()
    {
        Transaction puts;
        const SampleCluster cluster = sampleCluster();
        for (size_t i = 0; i + 1 < cluster.keys.size(); ++i) // the last is a second version
            puts.success.emplace_back(
                PutStep{cluster.keys[i].key, cluster.keys[i].value, LeaseChoice::detach()});
        const Call<TransactionResult> writing = m_view->session().firstLink()->keys().store().commit(puts);
        QTRY_VERIFY_WITH_TIMEOUT(
            m_view->session().firstLink()->keys().index().find("/registry/namespaces/staging"), 30'000);
        QVERIFY(open("/registry/namespaces/shop") && trigger("keys.restoreNamespace") &&
                waitFor("namespaceObjects"));
        auto *const list = qobject_cast<QAbstractItemView *>(part("namespaceObjects"));
        const auto choose = [list](const char *name) {
            list->setCurrentIndex(list->model()
                                      ->match(list->model()->index(0, 0), Qt::DisplayRole,
                                              QLatin1String(name), 1, Qt::MatchExactly | Qt::MatchRecursive)
                                      .value(0));
        };
        choose("database");
        QVERIFY(waitFor("namespaceShowValues") && waitFor("namespaceWarning"));
        look("restoring a namespace");
        choose("smtp");
        QVERIFY(waitFor("namespaceNoManifest"));
        look("a Secret that cannot be restored");
        ctl("del --prefix /registry/");
    }

    /// A table that needs every option at once.
    void walkImport()
    {
        QTemporaryFile table;
        QVERIFY(table.open() && table.write("Prices;\nkey;value\n/a;'=1\n/b;Z\xfcrich\n") > 0 &&
                table.flush());
        QVERIFY(trigger("view.keys") && trigger("keys.import") && click("fromSide") && waitFor("fromFile"));
        look("the source of an import");
        m_view->findChild<QWidget *>(QStringLiteral("fromFile"))->setProperty("text", table.fileName());
        QVERIFY(click("copyPreview") && waitFor("copyChooseCharset"));
        look("a file that is not UTF-8");
        QVERIFY(click("copyChooseCharset"));
        m_view->findChild<CharsetBox *>(QStringLiteral("fromCharset"))->setCharset(Charset::Windows1252);
        QVERIFY(click("copyPreview") && waitFor("copyStart"));
        look("the preview of a table");
        for (const char *form : {"fromSide", "toSide", "copyOptions"}) {
            QVERIFY(click(form));
            look(QByteArray("an import with ") + form);
        }
        QVERIFY(click("copyOptions"));
    }

    void walkConnections()
    {
        openEverything("help session", [] {});
        QVERIFY(trigger("file.settings"));
        look("the settings");
        leave();
        m_run->window->showStartPage();
        look("the start page");
        openEverything("connections", [] {});
        QVERIFY(trigger("connections.create") && waitFor("form.pages"));
        auto *const groups = qobject_cast<QTabWidget *>(part("form.pages"));
        for (int group = 0; group < groups->count(); ++group) {
            groups->setCurrentIndex(group);
            verifyFormFits(*groups);
            look("the form, group " + QByteArray::number(group));
            for (auto *tunnel = qobject_cast<QComboBox *>(part("form.tunnel"));
                 tunnel && tunnel->currentIndex() < 2;) {
                tunnel->setCurrentIndex(tunnel->currentIndex() + 1);
                verifyFormFits(*groups);
                look("the form, tunnel " + QByteArray::number(tunnel->currentIndex()));
            }
            if (auto *const tunnel = qobject_cast<QComboBox *>(part("form.tunnel")))
                tunnel->setCurrentIndex(0);
        }
        front()
            ->findChild<QWidget *>(QStringLiteral("form.endpoints"))
            ->setProperty("plainText", m_server->endpoint());
        QVERIFY(click("form.test") && waitFor("form.copyReport"));
        look("the test of a connection");
        QVERIFY(click("form.details") && waitFor("test.verdict"));
        look("the details of a test");
    }

    /// On a screen of 1366x768, no page of the form scrolls.
    void verifyFormFits(const QTabWidget &pages) const
    {
        const auto *const area = static_cast<QScrollArea *>(pages.currentWidget());
        if (m_size.width() >= 1'366 && pages.screen()->availableSize().height() >= 768)
            QTRY_VERIFY(!area->verticalScrollBar()->isVisible() && !area->horizontalScrollBar()->isVisible());
    }

    /// Opens and examines what the actions of these features lead to. `prepare` is called before each.
    void openEverything(const QByteArray &features, const std::function<void()> &prepare)
    {
        // These show something although their texts do not end with "…".
        static const QByteArrayList showing{
            "keys.history",          "keys.travel",        "keys.table",       "keys.typedTables",
            "changes.transaction",   "cluster.showMember", "cluster.metrics",  "maintenance.alarms",
            "maintenance.downgrade", "help.palette",       "help.shortcuts",   "help.about",
            "help.manual",           "keys.allHistory",    "keys.changesSince"};
        prepare();
        settle();
        const auto actions = m_run->window->actions().actions();
        for (const QPointer<QAction> &one : QList<QPointer<QAction>>(actions.begin(), actions.end())) {
            const QByteArray id = one ? ActionRegistry::idOf(one) : QByteArray();
            if (!features.split(' ').contains(id.split('.').first()) || m_opened.contains(id) ||
                !one->isEnabled() || !(one->text().endsWith(u'…') || showing.contains(id)))
                continue;
            m_opened += id;
            one->trigger();
            // A second read can follow the first. QTRY_VERIFY asks again after its wait, and would then fail.
            if (id == "keys.history" || id == "keys.allHistory" || id == "keys.travel")
                QVERIFY2(soon([this] { return !isReading(); }), id.constData());
            if (id == "keys.history") // the values are read after the list
                QVERIFY(waitFor("historyCopy"));
            if (id == "session.signIn") // the dialog opens once the keychain has answered
                QVERIFY(waitFor("secrets.cancel"));
            look(id);
            if (id == "keys.changesSince") {
                QWidget *const field = m_view->findChild<QWidget *>(QStringLiteral("sinceRevision"));
                QTest::keyClicks(field, QStringLiteral("1"));
                QTest::keyClick(field, Qt::Key_Return);
                QVERIFY(waitFor("restoreRows"));
                look("the changes since a revision");
                m_view->findChild<QAbstractButton *>(QStringLiteral("historyEachChange"))->click();
                QVERIFY(waitFor("historyRevert"));
                m_view->findChild<QAbstractButton *>(QStringLiteral("historyRevert"))->click();
                QVERIFY(waitFor("restoreStage"));
                look("the review of a revert");
                m_view->findChild<QAbstractButton *>(QStringLiteral("restoreCancel"))->click();
            }
            leave();
            prepare();
            settle();
        }
    }

    /// Whether a text such as "Reading the history…" is on screen.
    [[nodiscard]] bool isReading() const
    {
        settle();
        return std::ranges::any_of(m_view->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->isVisible() && label->text().endsWith(u'…') &&
                   !label->objectName().startsWith(u"status");
        });
    }

    /// Returns whether any list has such a row.
    bool selectRows(int row) const
    {
        bool isThere = row == 0;
        const auto lists = m_view->findChildren<QAbstractItemView *>();
        for (QAbstractItemView *const list : lists) {
            if (list->isVisible() && list->focusPolicy() & Qt::TabFocus && row < list->model()->rowCount()) {
                list->setCurrentIndex(list->model()->index(row, 0));
                isThere = true;
            }
        }
        return isThere;
    }

    void look(const QByteArray &view)
    {
        waitUntilIdle(); // or an answer could change the view while it is examined
        settle();
        QWidget *const window = front();
        if (window->inherits("QFileDialog")) // the desktop's
            return;
        window->activateWindow();
        QVERIFY2(window->windowType() == Qt::Popup || QTest::qWaitForWindowActive(window), view.constData());
        ++m_views;
        examine(*window, QString::fromUtf8(view));
    }

    void leave()
    {
        if (auto *const dialog = qobject_cast<QDialog *>(front()))
            dialog->reject();
        else if (QApplication::activePopupWidget())
            QApplication::activePopupWidget()->close();
        else if (QWidget *const focus = front()->focusWidget())
            QTest::keyClick(focus, Qt::Key_Escape);
        m_run->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_run->window));
    }

    /// Waits until the same widgets have been on the screen for some turns.
    void settle() const
    {
        QWidgetList before;
        for (int calm = 0; calm < 3; QTest::qWait(8)) {
            QWidgetList shown = QApplication::allWidgets();
            shown.removeIf([](const QWidget *widget) { return !widget->isVisible(); });
            calm = std::exchange(before, shown) == shown ? calm + 1 : 0;
        }
    }

    // --- hands ---

    [[nodiscard]] QWidget *front() const
    {
        QWidget *found = m_run->window;
        const auto dialogs = found->findChildren<QDialog *>();
        for (QDialog *const dialog : dialogs)
            found = dialog->isVisible() ? dialog : found;
        return QApplication::activePopupWidget() ? QApplication::activePopupWidget() : found;
    }
    [[nodiscard]] QWidget *part(const char *name) const
    {
        const auto all = m_run->window->findChildren<QWidget *>(QLatin1String(name));
        const auto found =
            std::ranges::find_if(all, [](QWidget *one) { return one->isVisible() && one->isEnabled(); });
        return found == all.end() ? nullptr : *found;
    }
    [[nodiscard]] bool waitFor(const char *name) const
    {
        return QTest::qWaitFor([&] { return part(name) != nullptr; }, 30'000);
    }
    [[nodiscard]] bool click(const char *name) const
    {
        if (waitFor(name))
            return QMetaObject::invokeMethod(part(name), "click");
        return false;
    }
    /// Null unless it is enabled.
    [[nodiscard]] QAction *action(const QByteArray &id) const
    {
        const auto actions = m_run->window->actions().actions();
        const auto found = std::ranges::find_if(
            actions, [&](QAction *one) { return ActionRegistry::idOf(one) == id && one->isEnabled(); });
        return found == actions.end() ? nullptr : *found;
    }
    [[nodiscard]] bool trigger(const QByteArray &id) const
    {
        return QTest::qWaitFor([&] { return action(id) != nullptr; }, 30'000) &&
               QMetaObject::invokeMethod(action(id), "trigger");
    }
    void goTo(const QByteArray &key) const
    {
        QVERIFY(trigger("view.keys") && trigger("keys.goto"));
        QTest::keyClicks(m_run->window->focusWidget(), QString::fromLatin1(key));
        QTest::keyClick(m_run->window->focusWidget(), Qt::Key_Return);
        settle();
    }
    [[nodiscard]] bool open(const QByteArray &key) const
    {
        goTo(key);
        const OpenKey &current = m_view->findChild<KeysWorkspace *>()->current();
        return QTest::qWaitFor(
            [&] { return current.key() == key && current.hasValue() && !current.isWriting(); }, 30'000);
    }

    std::optional<EtcdServer> m_server;
    std::optional<QTemporaryDir> m_folder;
    std::optional<ProgramRun> m_run;
    SessionView *m_view = nullptr;
    QSet<QByteArray> m_opened; // ids of actions
    QSize m_size{1'366, 700};  ///< of the window
    int m_views = 0;
};

} // namespace etcdscope
