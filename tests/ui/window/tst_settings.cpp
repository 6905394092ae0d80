// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"
#include "tests/support/testproxy.h"
#include "tests/support/window/programrun.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/transfer/namespace/manifestsavebar.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/settings/programsettings.h"
#include "ui/workspace/chosenshell.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QProcess>
#include <QSpinBox>

using namespace etcdscope;

class TestSettings : public QObject
{
    Q_OBJECT

    template<class T> static T *part(const ProgramRun &run, const char *name)
    {
        return run.window->findChildren<T *>(QLatin1String(name)).value(0);
    }
    static void openPage(const ProgramRun &run)
    {
        QTRY_VERIFY(!part<QDialog>(run, "settings"));
        part<QAction>(run, "file.settings")->trigger();
    }
    static void save(const ProgramRun &run) { part<QPushButton>(run, "settings.save")->click(); }

    [[nodiscard]] static SessionView *connectTo(const ProgramRun &run, const QString &address)
    {
        emit run.window->openRequested(*EndpointSet::parse({address}), {});
        SessionView *const view = run.window->currentSession();
        return QTest::qWaitFor([view] { return view->summary().level == SessionSummary::Level::Live; },
                               30'000)
                   ? view
                   : nullptr;
    }
    [[nodiscard]] QString address() const { return QString::fromLatin1(m_server.endpoint()); }

    EtcdServer m_server;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        m_server.etcdctl({"put", "app:port", "8080"});
    }

    void theShellOfCommandsIsSavedAndUsedAtOnce()
    {
        const QTemporaryDir folder;
        const QString path = QStringLiteral("/it's.yaml");
        {
            const ProgramRun run(folder);
            QVERIFY(memberShellNote().isEmpty());
            openPage(run);
            part<QComboBox>(run, "settings.shell")->setCurrentText(QStringLiteral("PowerShell"));
            part<QLineEdit>(run, "settings.editor")->setText(QStringLiteral("code -n"));
            save(run);
            QCOMPARE(kubectlApplyCommand(path, false), u"kubectl apply -f '/it''s.yaml'");
            QVERIFY(kubectlApplyCommand(QStringLiteral("/a,b.yaml"), false).isEmpty());
            QVERIFY(withMemberShellNote(path).startsWith(u"# These commands are for a POSIX shell"));
        }
        setChosenShell(Shell::Posix);
        const ProgramRun run(folder);
        QCOMPARE(chosenShell(), Shell::PowerShell);
        QCOMPARE(externalEditorSettings().command, QStringLiteral("code -n"));
        setChosenShell(Shell::Posix);
    }

    void looksAreSavedAndCancelChangesNothing()
    {
        const QTemporaryDir folder;
        {
            const ProgramRun run(folder);
            for (const bool saves : {false, true}) {
                openPage(run);
                QCOMPARE(part<QComboBox>(run, "settings.theme")->currentIndex(), 0);
                part<QComboBox>(run, "settings.theme")->setCurrentText(QStringLiteral("Dark"));
                part<QSpinBox>(run, "settings.fontSize")->setValue(17);
                part<QCheckBox>(run, "settings.restores")->setChecked(false);
                QVERIFY(part<QComboBox>(run, "settings.language")
                            ->accessibleDescription()
                            .contains(u"after a restart"));
                part<QPushButton>(run, saves ? "settings.save" : "settings.cancel")->click();
                QCOMPARE(isDark(QApplication::palette()), saves);
                QCOMPARE(run.window->restoresSessions(), !saves);
            }
            QVERIFY(monospaceFont().pointSize() != 17);
        }
        const ProgramRun run(folder);
        QCOMPARE(monospaceFont().pointSize(), 17);
        QVERIFY(valueCellFont().pointSize() > QFont().pointSize());
        QVERIFY(isDark(QApplication::palette()));
    }

    void theSeparatorIsThatOfNewConnections()
    {
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        openPage(run);
        part<QLineEdit>(run, "settings.separator")->setText(QStringLiteral("::"));
        QVERIFY(!part<QPushButton>(run, "settings.save")->isEnabled());
        part<QLineEdit>(run, "settings.separator")->setText(QStringLiteral(":"));
        save(run);
        part<QAction>(run, "create")->trigger();
        QCOMPARE(part<QLineEdit>(run, "form.separator")->text(), QStringLiteral(":"));
        part<QDialog>(run, "form")->reject();
        SessionView *const view = connectTo(run, address());
        QVERIFY(view && view->session().firstLink()->keys().index().findDirectory("app:"));
    }

    void theProxyCarriesTlsSessionsWithoutOneOfTheirOwn()
    {
        const TestProxy proxy(TestProxy::Kind::Socks5);
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        openPage(run);
        part<QComboBox>(run, "settings.proxy")->setCurrentText(QStringLiteral("SOCKS5"));
        part<QSpinBox>(run, "settings.proxyPort")->setValue(proxy.port());
        part<QLineEdit>(run, "settings.proxyHost")->setText(QStringLiteral("me:secret@127.0.0.1"));
        QVERIFY(!part<QPushButton>(run, "settings.save")->isEnabled());
        part<QLineEdit>(run, "settings.proxyHost")->setText(QStringLiteral("127.0.0.1"));
        save(run);
        QVERIFY(connectTo(run, address()));
        QVERIFY(proxy.targets().isEmpty());
        // It leads to this computer, but Qt does not take it for a local address.
        const QByteArray far = "0.0.0.0:" + QByteArray::number(m_server.port());
        QVERIFY(connectTo(run, QString::fromLatin1(far)));
        QVERIFY(proxy.targets().isEmpty());
        const QString named = QStringLiteral("etcd.invalid:%1").arg(m_server.port());
        emit run.window->openRequested(*EndpointSet::parse({QStringLiteral("https://%1").arg(named)}), {});
        QTRY_VERIFY(proxy.targets().contains(named.toLatin1()));
    }

    void keptWorkIsDeletedAndThenNotKept()
    {
        const QTemporaryDir folder;
        const auto files = [&folder] {
            return QDir(folder.filePath(QStringLiteral("work"))).entryList({QStringLiteral("*.work")});
        };
        const auto edit = [](SessionView &view) {
            KeySpace &keys = view.session().firstLink()->keys();
            return keys.pending().beginEdit(
                {.key = "app:new", .base = {}, .isNew = true, .value = "unsaved"});
        };
        {
            const ProgramRun run(folder);
            SessionView *const view = connectTo(run, address());
            QVERIFY(view && edit(*view));
            QTRY_COMPARE_WITH_TIMEOUT(files().size(), 1, 30'000);
            part<QAction>(run, "file.restoreSessions")->setChecked(false);
        }
        const ProgramRun run(folder);
        openPage(run);
        QTRY_VERIFY(part<QPushButton>(run, "settings.delete")->isEnabled());
        part<QPushButton>(run, "settings.delete")->click();
        QCOMPARE(files().size(), 1);
        const QDir timelines(folder.filePath(QStringLiteral("timelines")));
        QTRY_COMPARE(timelines.entryList(QDir::Files).size(), 1);
        part<QPushButton>(run, "settings.question.delete")->click();
        QTRY_VERIFY(
            part<QPushButton>(run, "settings.delete")->accessibleDescription().startsWith(u"No local data"));
        QCOMPARE(files() + timelines.entryList(QDir::Files), QStringList());
        part<QCheckBox>(run, "settings.keepWork")->setChecked(false);
        save(run);
        SessionView *const view = connectTo(run, address());
        QVERIFY(view && !view->session().settings().keepWork);
    }

    void aFileThatCannotBeWrittenIsSaid()
    {
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        openPage(run);
        save(run);
        QCOMPARE(run.said(), QString());
        QVERIFY(QFile::remove(run.settings.fileName()) && QDir().mkdir(run.settings.fileName()));
        openPage(run);
        part<QSpinBox>(run, "settings.fontSize")->setValue(17);
        save(run);
        QTRY_VERIFY(run.said().contains(u"settings could not be saved"));

        QVERIFY(QDir().rmdir(run.settings.fileName()));
        for (MessageBar *bar : run.window->findChildren<MessageBar *>())
            bar->dismiss();
        openPage(run);
        save(run);
        QCOMPARE(run.said(), QString());
        QVERIFY(QFileInfo(run.settings.fileName()).isFile());
    }

    void aDamagedFileGivesTheDefaults()
    {
        const QTemporaryDir folder;
        QSettings file(folder.filePath(QStringLiteral("a.ini")), QSettings::IniFormat);
        for (const char *name : {"look/scale", "look/fontSize", "keys/separator", "proxy/kind", "proxy/port"})
            file.setValue(QLatin1String(name), 1'000'000);
        QVERIFY(ProgramSettings::read(file) == ProgramSettings());
    }

    void theProgramSpeaksTheChosenLanguage()
    {
        const QTemporaryDir folder;
        const auto help = [&folder](const char *desktop) {
            QProcess program;
            QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
            variables.insert(QStringLiteral("XDG_CONFIG_HOME"), folder.path());
            variables.insert(QStringLiteral("LANGUAGE"), QLatin1String(desktop));
            program.setProcessEnvironment(variables);
            program.start(QStringLiteral(ETCDSCOPE_PROGRAM), {QStringLiteral("--help")});
            program.waitForFinished();
            return QString::fromUtf8(program.readAllStandardOutput());
        };
        QVERIFY(help("fr:de").contains(u"Schlüssel"));
        QVERIFY(help("zh_TW").contains(u"Selects this key"));
        QSettings file(folder.filePath(QStringLiteral("etcdscope/window.ini")), QSettings::IniFormat);
        ProgramSettings{.language = QStringLiteral("zh_CN")}.write(file);
        file.sync();
        QVERIFY(help("de").contains(u"键"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSettings, QApplication)
#include "tst_settings.moc"
