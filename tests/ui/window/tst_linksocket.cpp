// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/linksocket.h"
#include "core/base/files/owneronly.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "tests/support/askedquestion.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/processsignals.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/sessionview.h"

#include <QFile>
#include <QFileInfo>
#include <QLocalSocket>
#include <QProcess>
#include <QSignalSpy>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A start with a link passes it to the program that is running.
class TestLinkSocket : public QObject
{
    Q_OBJECT

    struct Program : QProcess
    {
        ~Program() override
        {
            kill();
            waitForFinished();
        }
        [[nodiscard]] bool hasEnded() const { return state() == NotRunning; }
        [[nodiscard]] bool hasSucceeded() const
        {
            return hasEnded() && exitStatus() == NormalExit && exitCode() == 0;
        }
    };

    [[nodiscard]] QString socketOf(const QString &config = u"config"_s) const
    {
        return linkSocketName(m_folder->filePath(config + u"/etcdscope"_s));
    }
    [[nodiscard]] std::unique_ptr<Program> start(const QStringList &arguments,
                                                 const QString &config = u"config"_s) const
    {
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        variables.insert(u"HOME"_s, m_folder->path());
        variables.insert(u"XDG_CONFIG_HOME"_s, m_folder->filePath(config));
        variables.insert(u"XDG_DATA_HOME"_s, m_folder->filePath(u"data"_s));
        variables.insert(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
        variables.remove(u"DBUS_SESSION_BUS_ADDRESS"_s);
        auto program = std::make_unique<Program>();
        program->setProcessEnvironment(variables);
        program->start(QStringLiteral(ETCDSCOPE_PROGRAM), arguments);
        return program;
    }

    const QString m_link = u"etcd://127.0.0.1:1//a"_s; // is never opened
    std::unique_ptr<QTemporaryDir> m_folder;

private slots:
    void init()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs a runtime folder");
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_RUNTIME_DIR", m_folder->path().toLocal8Bit());
    }

    void aLinkBecomesATabAfterTheUsualQuestion()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/ü b", "1"});
        ProgramRun run(*m_folder);
        run.program.listenForLinks(socketOf());
        QVERIFY(isOwnerOnly(socketOf()));

        const auto refused = start({u"etcd://ada:secret@127.0.0.1:1//a"_s});
        ETCDSCOPE_SOON(refused->hasSucceeded() && run.said().contains(u"must not contain a user"));
        const auto second = start({u"etcd://127.0.0.1:%1//"_s.arg(server.port()) + u"ü%20b"_s});
        ETCDSCOPE_SOON(second->hasSucceeded() && askedQuestion(*run.window, "linkPrompt"));
        QVERIFY(run.window->sessions().isEmpty() && answerQuestion(*run.window, "linkOpen"));
        ETCDSCOPE_SOON(run.window->currentSession() && run.window->currentSession()->workspace("keys"));
        QVERIFY(run.window->currentSession()->session().isReadOnly());
        ETCDSCOPE_SOON(run.window->findChild<KeysWorkspace *>()->current().key() == "/ü b");
    }

    void theActivationTokenIsPassedOn()
    {
        const LinkServer server(socketOf());
        const QSignalSpy links(&server, &LinkServer::linkReceived);
        qputenv("XDG_ACTIVATION_TOKEN", "token-7");
        const auto program = start({m_link});
        qunsetenv("XDG_ACTIVATION_TOKEN");
        ETCDSCOPE_SOON(links.size() == 1);
        QCOMPARE(links.first(), (QVariantList{m_link, "token-7"_ba}));
    }

    void otherStartsStayProcessesOfTheirOwn()
    {
        const LinkServer server(socketOf());
        const QSignalSpy links(&server, &LinkServer::linkReceived);
        const auto withOption = start({u"--theme=dark"_s, m_link});
        const auto withoutLink = start({});
        const auto withOtherSettings = start({m_link}, u"other"_s);
        ETCDSCOPE_SOON(QFileInfo::exists(socketOf(u"other"_s)));
        QVERIFY(!QTest::qWaitFor([&] { return withOption->hasEnded() || withoutLink->hasEnded(); }, 500));
        QVERIFY(links.isEmpty() && !withOtherSettings->hasEnded());

        const auto last = start({m_link}); // none of them has taken the socket
        ETCDSCOPE_SOON(last->hasSucceeded() && links.size() == 1);
    }

    void aFrozenOrKilledProgramDoesNotSwallowLinks()
    {
        const auto first = start({});
        ETCDSCOPE_SOON(sendLinkToRunningProgram(socketOf(), m_link));
        testing::freezeProcess(first->processId());
        QVERIFY(!sendLinkToRunningProgram(socketOf(), m_link));
        first->kill();
        QVERIFY(first->waitForFinished() && QFileInfo::exists(socketOf()));

        const auto second = start({m_link});
        ETCDSCOPE_SOON(sendLinkToRunningProgram(socketOf(), m_link));
        const auto third = start({m_link});
        ETCDSCOPE_SOON(third->hasSucceeded());
        QVERIFY(!second->hasEnded());
    }

    void theNextProgramTakesOverWhenItIsActivated()
    {
        auto first = std::make_unique<LinkServer>(socketOf());
        const LinkServer second(socketOf());
        const QSignalSpy links(&second, &LinkServer::linkReceived);
        first.reset();
        QVERIFY(!QFileInfo::exists(socketOf()));
        emit qGuiApp->applicationStateChanged(Qt::ApplicationActive);
        const auto program = start({m_link});
        ETCDSCOPE_SOON(program->hasSucceeded() && links.size() == 1);
    }

    void anythingButALinkIsDropped()
    {
        const LinkServer server(socketOf());
        const QSignalSpy links(&server, &LinkServer::linkReceived);
        const QByteArrayList messages{"backup.db\0"_ba, "etcd://" + QByteArray(300'000, 'a') + '\0',
                                      "etcd://cut"};
        for (const QByteArray &message : messages) {
            QLocalSocket client;
            client.connectToServer(socketOf());
            QVERIFY(client.waitForConnected());
            client.write(message);
            ETCDSCOPE_SOON(client.state() == QLocalSocket::UnconnectedState);
            QVERIFY(!client.readAll().endsWith("ok\n"));
        }
        QVERIFY(links.isEmpty());
    }

    void aRuntimeFolderOfOthersIsNotUsed()
    {
        QVERIFY(QFile::setPermissions(m_folder->path(),
                                      QFile::permissions(m_folder->path()) | QFile::WriteOther));
        QCOMPARE(socketOf(), QString());
        qunsetenv("XDG_RUNTIME_DIR");
        QCOMPARE(socketOf(), QString());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLinkSocket, QApplication)
#include "tst_linksocket.moc"
