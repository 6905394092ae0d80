// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/call.h"
#include "core/base/async/chained.h"
#include "core/base/result.h"
#include "core/client/tunnel/askpass.h"
#include "core/client/tunnel/kubectlquery.h"
#include "core/client/tunnel/sshanswerer.h"
#include "core/client/tunnel/tunnel.h"
#include "core/client/tunnel/tunnelprogram.h"
#include "tests/support/processsignals.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <cstdlib>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

#ifdef Q_OS_WIN
const bool isNoAskpass = [] {
    if (const std::optional<int> status = runAsAskpass(0, nullptr))
        std::_Exit(*status);
    return true;
}();
#else
[[gnu::constructor]] void answerIfAskpass(int argc, char **argv)
{
    if (const std::optional<int> status = runAsAskpass(argc, argv))
        std::_Exit(*status);
}
#endif

/// Gives the same answer to every question.
struct FixedAnswerer final : SshAnswerer
{
    Call<QString> answer(const SshQuestion &question, bool) override
    {
        questions += question;
        return answered(Result<QString>(u"pä\"ß 密码"_s));
    }
    void endLoginAttempt(bool) override {}

    QList<SshQuestion> questions;
};

} // namespace

/// Tunnels as they work on Windows, with a stand-in for ssh and kubectl.
class TestTunnelPrograms : public QObject
{
    Q_OBJECT

    using Cause = TunnelFailure::Cause;
    using Kind = TunnelSettings::Kind;

    static void setVariable(const char *name, const QString &value)
    {
#ifdef Q_OS_WIN
        ::_wputenv(QString(QLatin1String(name) + u'=' + value).toStdWString().c_str());
#else
        qputenv(name, value.toUtf8());
#endif
    }

    [[nodiscard]] bool comesUp(const TunnelSettings &settings)
    {
        m_tunnel = std::make_unique<Tunnel>(settings, QUrl(u"http://etcd.test:2379"_s), 20'000);
        m_tunnel->setCanUseSockets(false);
        m_tunnel->setAnswerer(m_answerer);
        m_tunnel->start();
        return QTest::qWaitFor([this] { return m_tunnel->state() != Tunnel::State::Starting; }, 45'000) &&
               m_tunnel->state() == Tunnel::State::Up;
    }

    [[nodiscard]] bool sshComesUp(bool logsInOnce = false)
    {
        return comesUp({.kind = Kind::Ssh, .host = u"ops@node"_s, .logsInOnce = logsInOnce});
    }

    [[nodiscard]] bool echoes(const QString &host, const QByteArray &bytes = "a\r\n\x1a\n") const
    {
        QTcpSocket socket;
        socket.setProxy(m_tunnel->proxy());
        socket.connectToHost(host, 2379);
        socket.write(bytes);
        return QTest::qWaitFor(
                   [&] {
                       return socket.bytesAvailable() >= bytes.size() ||
                              socket.state() == QAbstractSocket::UnconnectedState;
                   },
                   30'000) &&
               socket.bytesAvailable() > 0 && socket.readAll() == bytes;
    }

    /// A line for each start of ssh.
    [[nodiscard]] QStringList starts() const
    {
        QFile file(m_folder.filePath(u"record"_s));
        return file.open(QIODevice::ReadOnly)
                   ? QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)
                   : QStringList();
    }

    QTemporaryDir m_folder{QDir::tempPath() + u"/tunnel für 隧道-XXXXXX"_s};
    std::shared_ptr<FixedAnswerer> m_answerer;
    std::unique_ptr<Tunnel> m_tunnel;

private slots:
    void initTestCase()
    {
        const QString standIn = QString::fromUtf8(STAND_IN);
        for (const QString &name : {u"ssh"_s, u"kubectl"_s})
            QVERIFY(
                QFile::copy(standIn, m_folder.filePath(standIn.endsWith(u".exe") ? name + u".exe"_s : name)));
        setVariable("PATH", QDir::toNativeSeparators(m_folder.path()) + QDir::listSeparator() +
                                qEnvironmentVariable("PATH"));
        setVariable("STAND_IN_RECORD", m_folder.filePath(u"record"_s));
        // Never the real programs.
        QVERIFY(findTunnelProgram(Kind::Ssh).startsWith(m_folder.path()));
        QVERIFY(findTunnelProgram(Kind::Kubectl).startsWith(m_folder.path()));
    }

    void init()
    {
        QFile::remove(m_folder.filePath(u"record"_s));
        setVariable("STAND_IN_PROMPT", {});
        setVariable("STAND_IN_ANSWER", u"pä\"ß 密码"_s);
        setVariable("STAND_IN_VERSION", u"9.5"_s);
        m_answerer = std::make_shared<FixedAnswerer>();
    }

    void cleanup()
    {
        const qint64 id = m_tunnel ? m_tunnel->processId() : 0;
        m_tunnel.reset();
        QTRY_VERIFY(id == 0 || !testing::processExists(id));
    }

    void windowsLooksInNoFolderThatDependsOnTheCurrentOne()
    {
        QProcessEnvironment variables;
        variables.insert(u"PATH"_s, u".;;bin;C:;C:bin;\\bin;\"D:\\My Tools\\\";\\\\server\\tools"_s);
        variables.insert(u"SystemRoot"_s, u"C:\\Windows"_s);
        variables.insert(u"ProgramFiles"_s, u"C:\\Programs"_s);
        QCOMPARE(windowsPathsOf(Kind::Kubectl, variables),
                 QStringList({u"D:/My Tools/kubectl.exe"_s, u"//server/tools/kubectl.exe"_s}));
        QCOMPARE(windowsPathsOf(Kind::Ssh, variables).mid(2),
                 QStringList({u"C:/Windows/System32/OpenSSH/ssh.exe"_s, u"C:/Programs/OpenSSH/ssh.exe"_s,
                              u"C:/Programs/Git/usr/bin/ssh.exe"_s}));
    }

    void eachConnectionHasAnSshAndNoPortIsOpen()
    {
        QByteArray large(1'000'000, Qt::Uninitialized);
        QRandomGenerator(1).fillRange(reinterpret_cast<quint32 *>(large.data()), large.size() / 4);
        QVERIFY(sshComesUp());
        QVERIFY(echoes(u"etcd.test"_s, large));
        QVERIFY(echoes(u"::1"_s));
        QVERIFY(!echoes(u"/run/other"_s));
        QCOMPARE(starts().size(), 3);
        QVERIFY(starts()[1].contains(u" -Wetcd.test:2379 ") && starts()[2].contains(u" -W[::1]:2379 "));
        QCOMPARE(starts().filter(u" -D"_s), QStringList());
    }

    void onlyARefusedForwardIsBlamedOnTheTunnel()
    {
        QVERIFY(sshComesUp());
        QVERIFY(!echoes(u"down.test"_s));
        QVERIFY(!m_tunnel->failure());
        QVERIFY(!echoes(u"forbidden.test"_s));
        QVERIFY(m_tunnel->failure() && m_tunnel->failure()->cause == Cause::ForwardRefused);
        QVERIFY(echoes(u"etcd.test"_s));
        QVERIFY(!m_tunnel->failure());
    }

    void anAddressThatIsDownCostsFewLogins()
    {
        QVERIFY(sshComesUp());
        constexpr int tries = 20;
        for (int i = 0; i < tries; ++i)
            QVERIFY(!echoes(u"down.test"_s));
        QVERIFY(starts().size() < tries / 2);
        QVERIFY(echoes(u"etcd.test"_s));
        const qsizetype before = starts().size();
        QTRY_VERIFY_WITH_TIMEOUT(!echoes(u"down.test"_s) && starts().size() > before, 30'000);
    }

    void aHangUpArrivesAlthoughSshRunsOn()
    {
        QVERIFY(sshComesUp());
        QTcpSocket socket;
        socket.setProxy(m_tunnel->proxy());
        socket.connectToHost(u"brief.test"_s, 2379);
        socket.write("last");
        QTRY_COMPARE_WITH_TIMEOUT(socket.state(), QAbstractSocket::UnconnectedState, 30'000);
        QCOMPARE(socket.readAll(), "last");
    }

    void aPortThatAnotherProgramHasTakenIsNotUsed()
    {
        QVERIFY(!comesUp({.kind = Kind::Ssh, .host = u"ops@taken"_s, .logsInOnce = true}));
        QVERIFY(m_tunnel->failure() && m_tunnel->failure()->words.contains(u"cannot listen"));
    }

    void aPathInTheWordsOfSshIsShownAsItIs()
    {
        QCOMPARE(TunnelFailure::of(Kind::Ssh, R"(in C:\\250\\J\303\274rgen\033\)").words,
                 u"in C:\\250\\Jürgen\\033\\"_s);
    }

    void aPasswordIsAskedOnceAndAWrongOneEndsTheTunnel()
    {
        setVariable("STAND_IN_PROMPT", u"jürgen@node's password: "_s);
        QVERIFY(sshComesUp());
        QVERIFY(echoes(u"etcd.test"_s) && echoes(u"other.test"_s));
        QCOMPARE(m_answerer->questions.size(), 1);
        QCOMPARE(m_answerer->questions[0].subject, u"jürgen@node"_s);

        setVariable("STAND_IN_ANSWER", u"changed"_s);
        QVERIFY(!echoes(u"etcd.test"_s));
        QVERIFY(m_tunnel->hasGivenUp() && m_tunnel->failure()->cause == Cause::LoginRefused);
    }

    void someAnswersNeedOneLogin_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("prompt");
        QTest::newRow("a one-time code") << u"9.5"_s << u"(ops@node) Which code *?\n\"1\" or 2: "_s;
        QTest::newRow("a server may pose as ssh") << u"8.1"_s << u"Enter passphrase for key 'C:\\id': "_s;
    }

    void someAnswersNeedOneLogin()
    {
        QFETCH(QString, version);
        QFETCH(QString, prompt);
        setVariable("STAND_IN_VERSION", version);
        setVariable("STAND_IN_PROMPT", prompt);
        QVERIFY(sshComesUp());
        QVERIFY(!echoes(u"etcd.test"_s));
        QVERIFY(m_tunnel->hasGivenUp() && m_tunnel->failure()->cause == Cause::AsksEachTime);
        QCOMPARE(m_answerer->questions.size(), 1);
        QVERIFY(m_answerer->questions[0].id.isEmpty());
        QVERIFY(prompt.trimmed().endsWith(m_answerer->questions[0].text));

        QVERIFY(sshComesUp(true));
        QVERIFY(echoes(u"etcd.test"_s));
        QCOMPARE(starts().size(), 3);
        QVERIFY(starts().last().contains(u" -D127.0.0.1:"));
    }

    void aSavedAnswerBelongsToTheWayAndNotToThePort()
    {
        setVariable("STAND_IN_PROMPT", u"Enter passphrase for key 'C:\\id': "_s);
        QVERIFY(sshComesUp() && sshComesUp(true));
        QVERIFY(comesUp({.kind = Kind::Ssh, .host = u"ops@node:2222"_s}));
        const QList<SshQuestion> &questions = m_answerer->questions;
        QCOMPARE(questions.size(), 3);
        QVERIFY(!questions[0].id.isEmpty());
        QCOMPARE(questions[1].id, questions[0].id);
        QVERIFY(questions[2].id != questions[0].id);
    }

    void onlyWhatSshHasStartedGetsAnAnswer()
    {
        const QString prompt = u"ops@node's password: "_s;
        setVariable("STAND_IN_PROMPT", prompt);
        QVERIFY(sshComesUp());
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        variables.insert(QLatin1String(askpassVariable), starts().first().section(u' ', -1));
        QProcess other;
        other.setProcessEnvironment(variables);
        other.start(QCoreApplication::applicationFilePath(), {prompt});
        QTRY_COMPARE_WITH_TIMEOUT(other.state(), QProcess::NotRunning, 30'000);
        QCOMPARE(other.exitCode(), 1);
        QCOMPARE(other.readAll(), QByteArray());
        QCOMPARE(m_answerer->questions.size(), 1);
    }

    void kubectlForwardsAndProposes()
    {
        QVERIFY(comesUp(
            {.kind = Kind::Kubectl, .context = u"prod"_s, .nameSpace = u"a"_s, .target = u"pod/b"_s}));
        QVERIFY(echoes(u"etcd.test"_s));
        KubectlQuery query;
        QSignalSpy answered(&query, &KubectlQuery::answered);
        query.ask(TunnelSettings::Field::Context, {});
        QVERIFY(answered.wait(30'000));
        QCOMPARE(answered[0][0].toStringList(), QStringList({u"etcd-büro"_s, u"prod"_s}));
    }
};

ETCDSCOPE_TEST_MAIN(TestTunnelPrograms, QCoreApplication)
#include "tst_tunnelprograms.moc"
