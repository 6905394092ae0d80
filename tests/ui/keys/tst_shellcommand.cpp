// SPDX-License-Identifier: Apache-2.0
//
// What a command means is asked of a shell in a terminal, into which it is pasted, and of a real etcd.
#include "core/commands/shellcommand.h"
#include "tests/support/etcdserver.h"

#include <QCoreApplication>
#include <QProcess>
#include <QStandardPaths>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr auto prompt = "ready> ";

QByteArray allBytes(int first)
{
    QByteArray bytes;
    for (int byte = first; byte < 256; ++byte)
        bytes += char(byte);
    return bytes;
}

} // namespace

class TestShellCommand : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void aPastedCommandIsExact_data();
    void aPastedCommandIsExact();
    void theLeaseStays();
    void whoSignsInIsAskedForThePassword();
    void aNulInTheKeyHasNoCommand();

private:
    /// Everything the terminal showed from the paste to the end of the shell.
    [[nodiscard]] QByteArray paste(const QStringList &shell, const QString &text,
                                   const QByteArray &typedAfter = {}) const;

    EtcdServer m_server;
    EtcdctlAccess m_access;
};

void TestShellCommand::initTestCase()
{
    if (QStandardPaths::findExecutable(QStringLiteral("script")).isEmpty())
        QSKIP("no script(1) on this system");
    QVERIFY(m_server.start());
    m_access.endpoint = m_server.url().toString();
}

QByteArray TestShellCommand::paste(const QStringList &shell, const QString &text,
                                   const QByteArray &typedAfter) const
{
    QProcess terminal;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("TERM"), QStringLiteral("dumb"));
    environment.insert(QStringLiteral("HISTFILE"), QStringLiteral("/dev/null"));
    terminal.setProcessEnvironment(environment);
    // The shell in between that script(1) starts would take the prompt out of the environment.
    const QString command =
        QStringLiteral("exec env 'PS1=%1' %2").arg(QLatin1String(prompt), shell.join(QLatin1Char(' ')));
    terminal.start(QStringLiteral("script"),
                   {QStringLiteral("-q"), QStringLiteral("-c"), command, QStringLiteral("/dev/null")});
    QByteArray shown;
    const auto waitFor = [&](const char *words) {
        return QTest::qWaitFor(
            [&] {
                shown += terminal.readAll();
                return shown.endsWith(words); // the pasted text has these words too
            },
            30'000);
    };
    if (!waitFor(prompt))
        return "no prompt: " + shown;
    shown.clear();
    terminal.write(text.toUtf8() + '\n');
    if (!typedAfter.isEmpty()) {
        if (!waitFor("Password: "))
            return "no question: " + shown;
        terminal.write(typedAfter + '\n');
    }
    terminal.write("exit\n");
    if (!terminal.waitForFinished(60'000))
        terminal.kill();
    return shown + terminal.readAll();
}

void TestShellCommand::aPastedCommandIsExact_data()
{
    QTest::addColumn<QStringList>("shell");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    const QList<std::tuple<const char *, QByteArray, QByteArray>> rows{
        {"plain", "/app/key-1.json", "v"},
        {"empty value", "/a", ""},
        {"quotes and variables", "it's a \"key\" $HOME `x` \\n !x", "it's a \"value\" $HOME `x` \\n !x"},
        {"backslashes", "C:\\temp\\new", "C:\\temp\\new\\"},
        {"like options", "--prefix", "-v"},
        {"value like an option", "/a", "--help"},
        {"glob and tilde", "~root/*", "[a-z]* ~ ; | & #"},
        {"UTF-8", "/caf\u00e9/\U0001f98a", "\u00fc"},
        {"byte order mark", "\ufeffbom", "\ufeffbom"},
        {"lines", "/two\nlines\n\n", "abc\n\n"},
        {"tab", "\tkey\t", "a\tb"},
        {"controls", "\x01\x03\x04\x1b[31m\x7f", "\x01\x03\x04\x1b[31m\x7f"},
        {"not UTF-8", "/\xff\xfe", "cut \xf0\x9f\xa6"},
        {"every byte", allBytes(1), allBytes(0)},
        {"percent", "100%\n%s", "%s%d\n"},
        {"a dash behind an escape", "-\n-", "-\n-"},
        {"separator of lines", "/a\u2028b", "a\u2028b"},
        {"long lines", QByteArray(3'000, 'k') + "'!", QByteArray(9'000, 'v') + "'!"},
        {"long text", "/a", QByteArray("{\"a\": \"it's 100%!\"}\n").repeated(2'000)},
        {"larger than an argument", "/a", QByteArray(200 * 1024, 'x')},
    };
    for (const char *shell : {"dash", "bash --norc --noprofile"}) {
        const QStringList words = QString::fromLatin1(shell).split(QLatin1Char(' '));
        if (QStandardPaths::findExecutable(words.first()).isEmpty())
            continue;
        for (const auto &[name, key, value] : rows)
            QTest::addRow("%s: %s", qPrintable(words.first()), name) << words << key << value;
    }
}

void TestShellCommand::aPastedCommandIsExact()
{
    QFETCH(const QStringList, shell);
    QFETCH(const QByteArray, key);
    QFETCH(const QByteArray, value);
    m_server.etcdctl({"del", "", "--from-key"});
    // What a command would hit that loses something on the way.
    const QByteArrayList others{"bom", "/two\nlines", "key", "b", "/", "."};
    for (const QByteArray &other : others)
        m_server.etcdctl({"put", "--", other, "other"});
    const auto stored = [this](const QByteArray &one) {
        return m_server.etcdctl({"get", "--print-value-only", "--", one});
    };

    const QString put = etcdctlPut(key, value, 0, m_access).value();
    for (const QChar c : put)
        QVERIFY(c.isPrint() || c.isSurrogate() || c == QLatin1Char('\n'));
    QByteArray shown = paste(shell, put);
    QVERIFY2(stored(key) == value + '\n', shown.constData());
    for (const QByteArray &other : others)
        QCOMPARE(stored(other), QByteArray("other\n"));

    shown = paste(shell, etcdctlGet(key, m_access).value() + QStringLiteral(" | wc -c"));
    // Of a command of several lines the last prompt for more stands before it.
    const QByteArray size = QByteArray::number(key.size() + value.size() + 2) + '\r';
    QVERIFY2(shown.contains('\n' + size) || shown.contains(' ' + size), shown.constData());

    shown = paste(shell, etcdctlRemove(key, m_access).value());
    QVERIFY2(stored(key).isEmpty(), shown.constData());
    for (const QByteArray &other : others)
        QCOMPARE(stored(other), QByteArray("other\n"));
}

void TestShellCommand::theLeaseStays()
{
    const QByteArray granted = m_server.etcdctl({"lease", "grant", "600"}); // "lease ID granted with …"
    const qint64 lease = granted.split(' ').value(1).toLongLong(nullptr, 16);
    QVERIFY(lease != 0);
    (void)paste({QStringLiteral("sh")}, etcdctlPut("/leased", "a\n", lease, m_access).value());
    QVERIFY(
        m_server.etcdctl({"lease", "timetolive", "--keys", granted.split(' ').value(1)}).contains("/leased"));
}

void TestShellCommand::whoSignsInIsAskedForThePassword()
{
    EtcdServer server;
    QVERIFY(server.start());
    server.etcdctl({"user", "add", "root:secret"});
    server.etcdctl({"user", "grant-role", "root", "root"});
    server.etcdctl({"auth", "enable"});
    const EtcdctlAccess access{.endpoint = server.url().toString(), .user = QStringLiteral("root")};
    for (const QByteArray &value : QByteArrayList{"plain", "two\nlines\n", "a\0b"_ba}) {
        const QByteArray shown =
            paste({QStringLiteral("sh")}, etcdctlPut("/a", value, 0, access).value(), "secret");
        QVERIFY2(server.etcdctl({"--user=root:secret", "get", "/a", "--print-value-only"}) == value + '\n',
                 shown.constData());
    }
    const QString several = etcdctlCommands({etcdctlTxn(u"\nput /b 1\n\n\n"_s, access),
                                             *etcdctlPut("/c", "2", 0, access), *etcdctlRemove("/a", access)},
                                            access);
    for (const QString &shell : {u"sh"_s, u"bash --norc --noprofile"_s}) {
        const QByteArray shown = paste({shell}, several, "secret");
        QVERIFY2(server.etcdctl({"--user=root:secret", "get", "--prefix", "/"}) == "/b\n1\n/c\n2\n",
                 shown.constData());
        QVERIFY2(!shown.contains("secret"), shown.constData());
        server.etcdctl({"--user=root:secret", "del", "--prefix", "/"});
    }
}

void TestShellCommand::aNulInTheKeyHasNoCommand()
{
    const QByteArray key("a\0b", 3);
    QVERIFY(!etcdctlGet(key, m_access));
    QVERIFY(!etcdctlRemove(key, m_access));
    QVERIFY(!etcdctlPut(key, "v", 0, m_access));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestShellCommand, QCoreApplication)
#include "tst_shellcommand.moc"
