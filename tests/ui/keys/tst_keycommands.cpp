// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/result.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/store/keystore.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QFile>
#include <QKeySequence>
#include <QMap>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QStringList>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Compares the commands of the Keys page with keycommands.txt: their texts, shortcuts and places in the
/// menus, and why they are off. With ETCDSCOPE_REWRITE_RECORD set, it writes that file instead.
class TestKeyCommands : public QObject
{
    Q_OBJECT

    [[nodiscard]] static QByteArrayList sampleKeys() { return {"/app/a", "/app/b", "/app/c", "/other/d"}; }
    [[nodiscard]] static QByteArray sampleValue() { return "{\"team\":\"red\"}"; }
    [[nodiscard]] static bool rewrites() { return qEnvironmentVariableIsSet("ETCDSCOPE_REWRITE_RECORD"); }

    // --- getting into a situation ---

    [[nodiscard]] bool open(const QString &source)
    {
        SessionSettings settings = settingsAt(m_server.port());
        settings.api = source == u"v2" ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
        m_driven = std::make_unique<DrivenWindow>(std::vector{keysWorkspace()}, settings);
        if (QTest::currentTestFailed() || (source == u"v2" && !fillV2()) ||
            (source == u"snapshot" && !openSnapshot()))
            return false;
        return soon([this] {
            KeySpace *const keys = openKeySpace(*m_driven->view);
            return keys && keys->feed().isComplete() && keys->index().find(sampleKeys().last());
        });
    }

    [[nodiscard]] bool fillV2() const
    {
        for (const QByteArray &key : sampleKeys()) {
            Transaction write;
            write.success.push_back(PutStep{.key = key, .value = sampleValue()});
            bool isWritten = false;
            auto call = openKeySpace(*m_driven->view)->store().commit(write);
            call.then(m_driven->view,
                      [&isWritten](const Result<TransactionResult> &result) { isWritten = result.ok(); });
            if (!soon([&isWritten] { return isWritten; }))
                return false;
        }
        return true;
    }

    [[nodiscard]] bool openSnapshot() const
    {
        SnapshotOpening opening(m_files.filePath(u"monday.db"_s));
        if (!QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000))
            return false;
        m_driven->view = m_driven->window.addSession(
            std::make_unique<Session>(SessionSettings{{.name = u"monday"_s}}, opening.services()));
        return true;
    }

    [[nodiscard]] bool choose(const QString &selection) const
    {
        selectKey(*m_driven->view, "/app/a");
        if (!soon([this] { return m_driven->part("valueText") != nullptr; }))
            return false;
        auto *const tree = m_driven->part<QAbstractItemView>("keyTree");
        if (!tree)
            return false;
        tree->setFocus();
        if (selection == u"folder")
            tree->setCurrentIndex(tree->currentIndex().parent());
        if (selection == u"several rows")
            QTest::keyClick(tree, Qt::Key_Down, Qt::ShiftModifier);
        if (selection == u"edited key")
            return m_driven->type("valueText", "1");
        if (selection == u"closed key")
            return m_driven->trigger("keys.closeAllTabs");
        if (selection == u"text results")
            return m_driven->type("keyFilter", "app") && m_driven->select("searchResults", "/app/b");
        if (selection == u"open result" || selection == u"results") {
            if (!m_driven->type("keyFilter", "team = red"))
                return false;
            QTest::keyClick(m_driven->part("keyFilter"), Qt::Key_Return);
            return m_driven->select("queryResults", "/app/b") &&
                   (selection == u"results" || m_driven->click("resultOpen"));
        }
        return true;
    }

    // --- what is recorded ---

    [[nodiscard]] static QString idOf(const QAction *action)
    {
        return QString::fromLatin1(ActionRegistry::idOf(action));
    }

    /// In the order of the palette.
    [[nodiscard]] QList<QAction *> commands() const
    {
        QList<QAction *> actions = m_driven->window.actions().actions();
        actions.removeIf([this](const QAction *action) {
            return !idOf(action).startsWith(u"keys.") ||
                   !m_driven->view->isAncestorOf(qobject_cast<QWidget *>(action->parent()));
        });
        std::ranges::stable_sort(actions, {}, &ActionRegistry::sectionOf);
        return actions;
    }

    [[nodiscard]] static QString definitionOf(const QAction *action)
    {
        const QStringList effects{u"local"_s, u"reads"_s, u"writes"_s, u"goes on"_s};
        const QString owner = action->parent()->objectName();
        QStringList fields{idOf(action), action->text(), effects[int(ActionRegistry::effectOf(action))],
                           u"in "_s + (owner.isEmpty() ? u"the lists"_s : owner),
                           QKeySequence::listToString(action->shortcuts())};
        if (action->isCheckable())
            fields += action->isChecked() ? u"checked"_s : u"unchecked"_s;
        if (!action->icon().isNull())
            fields += u"icon"_s;
        fields.removeAll(QString());
        return fields.join(u" | "_s);
    }

    /// The Keys commands of a menu: "new | Copy &As (copyValue copyJson)". A bar is a separator.
    [[nodiscard]] static QString entriesOf(const QMenu &menu)
    {
        QStringList entries;
        const QList<QAction *> actions = menu.actions();
        for (const QAction *const action : actions) {
            const QString inner = action->menu() ? entriesOf(*action->menu()) : QString();
            if (!inner.isEmpty())
                entries += u"%1 (%2)"_s.arg(action->text(), inner);
            else if (idOf(action).startsWith(u"keys."))
                entries += idOf(action).section(u'.', 1);
            else if (action->isSeparator() && !entries.isEmpty() && entries.last() != u"|")
                entries += u"|"_s;
        }
        if (!entries.isEmpty() && entries.last() == u"|")
            entries.removeLast();
        return entries.join(u' ');
    }

    /// The context menu of the visible part with this name, or the menu that the button opens.
    [[nodiscard]] QString popupOf(const char *name) const
    {
        QWidget *const part = m_driven->part(name);
        if (auto *const button = qobject_cast<QAbstractButton *>(part)) {
            button->click();
        } else if (part) {
            QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
            QApplication::sendEvent(part, &event);
        }
        auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        if (!menu)
            return {};
        QString entries = entriesOf(*menu);
        menu->close();
        return entries;
    }

    [[nodiscard]] QStringList record(bool withDefinitions) const
    {
        QStringList lines;
        const QList<QAction *> actions = commands();
        for (const QAction *const action : actions) {
            if (withDefinitions)
                lines += definitionOf(action);
        }
        for (const QAction *const action : actions) {
            if (!action->isEnabled())
                lines += u"off %1: %2"_s.arg(idOf(action), ActionRegistry::reasonOf(action));
        }
        const QList<QAction *> titles = m_driven->window.menuBar()->actions();
        for (const QAction *const title : titles) {
            if (const QString entries = entriesOf(*title->menu()); !entries.isEmpty())
                lines += u"menu %1: %2"_s.arg(title->text(), entries);
        }
        for (const char *const name :
             {"keyTree", "searchResults", "queryResults", "keyMore", "browserMore", "keyTabs"}) {
            if (const QString entries = popupOf(name); !entries.isEmpty())
                lines += u"menu %1: %2"_s.arg(QLatin1String(name), entries);
        }
        return lines;
    }

    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    QTemporaryDir m_files;
    std::unique_ptr<DrivenWindow> m_driven;
    QMap<QString, QStringList> m_recorded; // by heading

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        for (const QByteArray &key : sampleKeys())
            m_server.etcdctl({"put", key, sampleValue()});
        m_server.etcdctl({"snapshot", "save", QFile::encodeName(m_files.filePath(u"monday.db"_s))});
        QFile file(QStringLiteral(ETCDSCOPE_KEY_COMMANDS));
        QVERIFY(file.open(QIODevice::ReadOnly | QIODevice::Text) || rewrites());
        const QString text = file.isOpen() ? QString::fromUtf8(file.readAll()) : QString();
        for (const QString &section : text.split(u"\n\n"_s, Qt::SkipEmptyParts)) {
            const QStringList lines = section.split(u'\n', Qt::SkipEmptyParts);
            m_recorded.insert(lines.value(0), lines.mid(1));
        }
    }

    void cleanup() { m_driven.reset(); }

    void cleanupTestCase()
    {
        if (!rewrites())
            return;
        QStringList sections;
        for (auto section = m_recorded.cbegin(); section != m_recorded.cend(); ++section)
            sections += (QStringList{section.key()} + section.value()).join(u'\n') + u'\n';
        QFile file(QStringLiteral(ETCDSCOPE_KEY_COMMANDS));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(sections.join(u'\n').toUtf8()) > 0);
    }

    void theCommandsAreAsRecorded_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("selection");
        const std::vector<std::pair<QString, QStringList>> situations{
            {u"v3"_s,
             {u"key"_s, u"edited key"_s, u"closed key"_s, u"folder"_s, u"several rows"_s, u"text results"_s,
              u"results"_s, u"open result"_s}},
            {u"v2"_s, {u"key"_s, u"folder"_s}},
            {u"snapshot"_s, {u"key"_s, u"folder"_s, u"results"_s}}};
        for (const auto &[source, selections] : situations) {
            for (const QString &selection : selections)
                QTest::addRow("%s, %s", qPrintable(source), qPrintable(selection)) << source << selection;
        }
    }

    void theCommandsAreAsRecorded()
    {
        QFETCH(QString, source);
        QFETCH(QString, selection);
        if (source == u"v2" && !EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        QVERIFY(open(source));
        QVERIFY(choose(selection));
        const bool withDefinitions = selection == u"key";
        QStringList &recorded = m_recorded[u"[%1, %2]"_s.arg(source, selection)];
        if (rewrites()) {
            recorded = record(withDefinitions); // opening the menus can change the target
            QTest::qWait(2'000);                // there is no expected state to wait for
            recorded = record(withDefinitions);
        }
        QTRY_COMPARE_WITH_TIMEOUT(record(withDefinitions), recorded, 10'000);
    }

    void theOpenKeyKeepsItsCommandsBesideASearch_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("other keys match") << u"other"_s;
        QTest::newRow("nothing matches") << u"zebra"_s;
    }

    void theOpenKeyKeepsItsCommandsBesideASearch()
    {
        QFETCH(QString, text);
        QVERIFY(open(u"v3"_s));
        QVERIFY(choose(u"key"_s));
        QVERIFY(m_driven->type("keyFilter", text.toUtf8()));
        QTRY_VERIFY(!m_driven->part("keyTree"));
        QGuiApplication::clipboard()->clear();
        QVERIFY(m_driven->trigger("keys.copyKey"));
        QTRY_COMPARE(QGuiApplication::clipboard()->text(), u"/app/a"_s);
    }

    void theOpenResultStaysAfterASearchWithoutMatches()
    {
        QVERIFY(open(u"v3"_s));
        QVERIFY(choose(u"text results"_s));
        const OpenKey *const shown = m_driven->view->findChild<OpenKey *>();
        QVERIFY(shown);
        QTRY_COMPARE(shown->key(), QByteArray("/app/b"));
        QVERIFY(m_driven->type("keyFilter", "zebra"));
        QTRY_VERIFY(!m_driven->part("searchResults"));
        QTest::keyClick(m_driven->part("keyFilter"), Qt::Key_Escape);
        QTRY_VERIFY(m_driven->part("keyTree"));
        QTRY_COMPARE(keyTree(*m_driven->view)->currentTarget().bytes, QByteArray("/app/b"));
        QCOMPARE(shown->key(), QByteArray("/app/b"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKeyCommands, QApplication)
#include "tst_keycommands.moc"
