// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/sessionview.h"

#include <QClipboard>
#include <QLineEdit>
#include <QPlainTextEdit>

#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the palette of the whole program offers for the words that people know from other programs.
class TestPaletteWindow : public QObject
{
    Q_OBJECT

    void start()
    {
        CommandLine line;
        line.endpoints = *EndpointSet::parse({m_server.url().toString()});
        line.api = Profile::ApiChoice::V3;
        line.key = "/a";
        m_run = std::make_unique<ProgramRun>(m_folder.emplace(), line);
        m_run->window->activateWindow();
        ETCDSCOPE_SOON(m_run->window->isActiveWindow() && keysPage() && keysPage()->current().key() == "/a");
        ETCDSCOPE_SOON(action("keys.history")->isEnabled() && action("view.cluster")->isEnabled() &&
                       m_run->window->currentSession()->workspace("transfer"));
    }
    [[nodiscard]] KeysWorkspace *keysPage() const { return m_run->window->findChild<KeysWorkspace *>(); }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return m_run->window->findChild<QAction *>(QLatin1String(id));
    }
    [[nodiscard]] QLineEdit *field() const
    {
        return m_run->window->findChild<QLineEdit *>(u"palette.field"_s);
    }
    void openPalette(const QString &typed = {}) const
    {
        QTest::keyClick(m_run->window, Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(field()->isVisible());
        field()->setText(typed);
    }
    [[nodiscard]] QTreeView *list() const { return m_run->window->findChild<QTreeView *>(u"palette.list"_s); }
    [[nodiscard]] QStringList rows() const
    {
        QStringList texts;
        for (int row = 0; row < list()->model()->rowCount(); ++row)
            texts += list()->model()->index(row, 0).data().toString();
        return texts;
    }

    EtcdServer m_server;
    std::optional<QTemporaryDir> m_folder;
    std::optional<Language> m_language;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        m_server.etcdctl({"put", "/a", "old"});
        m_server.etcdctl({"put", "/a", "new"});
        m_server.etcdctl({"put", "/b", "other"});
    }
    void cleanup()
    {
        m_run.reset();
        m_language.reset();
    }

    void familiarWordsFindTheirCommands_data()
    {
        QTest::addColumn<QString>("words");
        QTest::newRow("en") << u"members,refresh,disconnect,new folder,rollback,copy diff"_s;
        QTest::newRow("de") << u"Mitglieder,aktualisieren,trennen,neuer Ordner,zurückrollen,Diff kopieren"_s;
        QTest::newRow("zh_CN") << u"成员,刷新,断开连接,新建文件夹,回滚,复制差异"_s;
    }
    void familiarWordsFindTheirCommands()
    {
        QFETCH(const QString, words);
        m_language.emplace(QString::fromLatin1(QTest::currentDataTag()));
        start();
        const QByteArrayList ids{"view.cluster", "session.refresh", "file.closeTab",
                                 "keys.new",     "keys.history",    "edit.copyDiff"};
        for (qsizetype i = 0; i < ids.size(); ++i) {
            openPalette(words.split(u',').at(i));
            QVERIFY2(rows().value(1).startsWith(ActionRegistry::fullTextOf(action(ids[i].constData()))),
                     qPrintable(field()->text() + u": "_s + rows().join(u'|')));
            QTest::keyClick(field(), Qt::Key_Escape);
        }
    }

    void englishNamesFindTheirCommands_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("de") << u"de"_s;
        QTest::newRow("zh_CN") << u"zh_CN"_s;
    }
    void englishNamesFindTheirCommands()
    {
        QFETCH(const QString, language);
        m_language.emplace(language);
        start();
        for (const auto &[name, id] :
             {std::pair{u"New Key"_s, "keys.new"}, {u"set ttl"_s, "keys.setTimeToLive"}}) {
            openPalette(name);
            QVERIFY2(rows().value(1).startsWith(ActionRegistry::fullTextOf(action(id))),
                     qPrintable(rows().join(u'|')));
            QTest::keyClick(field(), Qt::Key_Escape);
        }
    }

    void copyDiffCopiesTheDiffOnScreen()
    {
        start();
        openPalette(u"copy diff"_s);
        QVERIFY(rows().value(1).contains(u"not available: Open a diff first"));
        field()->setText(u"rollback"_s);
        QTest::keyClick(field(), Qt::Key_Return);
        const auto diff = [this] { return m_run->window->findChild<QPlainTextEdit *>(u"historyRows"_s); };
        ETCDSCOPE_SOON(diff() && diff()->toPlainText().contains(u"old"));
        openPalette(u"copy diff"_s);
        QTest::keyClick(field(), Qt::Key_Return);
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().startsWith(u"--- /a\n+++ /a\n@@"));
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"\n+new"));
    }

    void itOpensOnRecentCommandsAndKeys()
    {
        start();
        const Preferences &preferences =
            m_run->window->currentSession()->session().firstLink()->keys().preferences();
        ETCDSCOPE_SOON(preferences.recent().contains("/a"));
        emit keysPage()->itemRequested(ToKey{.key = "/b"});
        ETCDSCOPE_SOON(preferences.recent().contains("/b"));
        for (const QString &typed : {u"members"_s, u"refresh"_s, u"members"_s}) {
            openPalette(typed);
            QTest::keyClick(field(), Qt::Key_Return);
        }
        QVERIFY(!keysPage()->isVisible());
        openPalette();
        QCOMPARE(rows().mid(0, 7).join(u'|'), u"Recent commands|Cluster|Reload|Recent keys|/b|/a|Commands"_s);
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(field(), Qt::Key_Down);
        QTest::keyClick(field(), Qt::Key_Return);
        ETCDSCOPE_SOON(keysPage()->isVisible() && keysPage()->current().key() == "/a");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPaletteWindow, QApplication)
#include "tst_palettewindow.moc"
