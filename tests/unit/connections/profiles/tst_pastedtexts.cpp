// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/profileimport.h"
#include "tests/support/testclass.h"
#include "tests/unit/connections/profiles/pastedtexts.h"

#include <QDir>
#include <QRandomGenerator>
#include <QStringList>
#include <QTest>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Whole texts as people paste them. Nothing is opened.
class TestPastedTexts : public QObject
{
    Q_OBJECT

private slots:
    void eachGivesItsValues_data();
    void eachGivesItsValues();
    void windowsHasItsOwnPaths_data();
    void windowsHasItsOwnPaths();
    void noSecretIsNamed_data();
    void noSecretIsNamed();
    void anyWrappingGivesTheSameValues();
    void theWorkIsBounded();
};

namespace {

QString pastedResult(const ProfileImport &read)
{
    static const QStringList kinds =
        u"missing bad unresolved cut word endpoint listen unpublished mixed plain relative quote route large "
        "nothing verification several server certificate elsewhere sudo tls unencrypted"_s.split(u' ');
    const Profile &profile = read.profile;
    QStringList parts = profile.endpoints;
    const auto add = [&parts](const QString &name, const QString &value) {
        if (!value.isEmpty())
            parts << name + u'=' + value;
    };
    add(u"via"_s, QStringList(profile.tunnel.jumpHosts + QStringList{profile.tunnel.host}).join(u','));
    add(u"identity"_s, profile.tunnel.identityFile);
    if (profile.tls.isOnSshHost)
        parts << (profile.tls.usesSudo ? u"remote-with-sudo"_s : u"remote"_s);
    add(u"ca"_s, profile.tls.authorityFile);
    add(u"cert"_s, profile.tls.certificateFile);
    add(u"key"_s, profile.tls.keyFile);
    add(u"user"_s, profile.user);
    add(profile.usesToken ? u"token"_s : u"password"_s, read.password.value_or(QString()));
    if (profile.api != Profile::ApiChoice::Auto)
        parts << (profile.api == Profile::ApiChoice::V2 ? u"v2"_s : u"v3"_s);
    for (const ProfileImport::Note &note : read.notes) {
        const QString about = QString(note.about + u' ' + note.variable).trimmed();
        parts << u'!' + kinds.at(int(note.kind)) + (about.isEmpty() ? QString() : u"(%1)"_s.arg(about));
    }
    return parts.join(u' ');
}

QString pastedRest(const ProfileImport &read)
{
    QStringList parts = read.unused;
    for (const int line : read.unusedLines)
        parts << u"line %1"_s.arg(line);
    return parts.join(u", "_s);
}

QString singleQuoted(QString text)
{
    return u'\'' + text.replace(u'\'', u"'\\''"_s) + u'\'';
}

} // namespace

void TestPastedTexts::eachGivesItsValues_data()
{
    QTest::addColumn<int>("index");
    int index = 0;
    for (const PastedText &text : pastedTexts())
        QTest::newRow(text.name) << index++;
}

void TestPastedTexts::eachGivesItsValues()
{
    QFETCH(const int, index);
    const PastedText row = pastedTexts().at(index);
    const QString text = QString::fromUtf8(row.text);
    const QString ofWindows = u'\ufeff' + QString(text).remove(u'\r').replace(u'\n', u"\r\n"_s);
    for (const QString &form : {text, ofWindows}) {
        const ProfileImport read = ProfileImport::fromText(form, PathRules::Posix);
        QCOMPARE(pastedResult(read), QString::fromUtf8(row.result));
        if (row.unused)
            QCOMPARE(pastedRest(read), QString::fromUtf8(row.unused));
    }
}

void TestPastedTexts::windowsHasItsOwnPaths_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *name, const char *before, const char *file, const QString &result) {
        QTest::newRow(name) << u"%1etcdctl --endpoints=https://a:1 --cacert=%2 get k"_s.arg(
                                   QString::fromUtf8(before), QString::fromUtf8(file))
                            << QString(u"https://a:1 ca="_s + result);
    };
    const QString home = QDir::homePath();
    row("drive", "", "C:\\证书\\ca.crt", u"C:\\证书\\ca.crt"_s);
    row("Copy as path", "", "\"C:\\my p\\ca.crt\"", u"C:\\my p\\ca.crt"_s);
    row("share", "", "\\\\nas\\证书\\ca.crt", u"\\\\nas\\证书\\ca.crt"_s);
    row("quoted share", "", "\"\\\\nas\\my p\\ca.crt\"", u"\\\\nas\\my p\\ca.crt"_s);
    row("home", "", "~\\证书.crt", home + u"/证书.crt"_s);
    row("home of cmd", "", "%USERPROFILE%\\ca.crt", QDir::toNativeSeparators(home) + u"\\ca.crt"_s);
    row("cd", "cd C:\\p\n", ".\\pki\\ca.crt", u"C:/p/pki/ca.crt"_s);
    row("cd to a drive", "C:\\>cd /d D:\\p\nD:\\p>", "ca.crt", u"D:/p/ca.crt"_s);
    row("of Linux", "", "/etc/ca.crt", u"/etc/ca.crt !elsewhere"_s);
    QTest::newRow("on an SSH host") << u"ssh.exe n etcdctl --endpoints=https://a:1 --cacert=/etc/ca.crt"_s
                                    << u"https://a:1 via=n remote ca=/etc/ca.crt"_s;
    row("relative", "", "pki\\ca.crt", u"pki\\ca.crt !relative(pki\\ca.crt)"_s);
}

void TestPastedTexts::windowsHasItsOwnPaths()
{
    QFETCH(const QString, text);
    QFETCH(const QString, result);
    ProfileImport read = ProfileImport::fromText(text, PathRules::Windows);
    if (text.contains(u"USERPROFILE") && systemPathRules != PathRules::Windows)
        read.notes.clear(); // this home folder is one of Linux
    QCOMPARE(pastedResult(read), result);
}

void TestPastedTexts::noSecretIsNamed_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("isKnownAsSecret");
    for (const char *text : {
             "etcdctl put /db/password swordfish",
             "etcdctl user add ann --new-user-password swordfish",
             "etcdctl make-mirror --dest-password=swordfish b:2",
             "etcdctl --user ann:pa$swordfish get k",
             "etcdctl --user ann:swordfish get swordfish --user bob:swordfish",
             "curl -u ann:swordfish --cert /p/c.pem:swordfish https://a:1/health",
             "A=(--user ann:swordfish); etcdctl ${A[@]}",
             "export DB_PASSWORD=swordfish",
             "export KENNWORT=swordfish",
             "export API_KEY_PROD=swordfish",
             "etcdctl put /pay/APIv3Key swordfish",
             "etcdctl put /apisix/admin_key swordfish",
             "password: swordfish",
         })
        QTest::newRow(text) << QString::fromUtf8(text) << true;
    for (const char *text : {
             "etcdctl put k swordfish",
             "etcdctl put --lease 7 k swordfish",
             "etcdctl put k -- --swordfish",
             "etcdctl put k 'a swordfish'",
             "etcdctl user add ann swordfish",
             "etcdctl --user ann swordfish get k",
             "etcdctl get k --user ann swordfish",
             "etcdctl --password my swordfish get k",
             "etcdctl get k --frob swordfish --nicate=swordfish -xswordfish",
             "etcdctl --endpoints --password=swordfish",
             "etcdctl --endpoints=http://ann:swordfish,x@a:1",
             "etcdctl --endpoints=http://a:1/?t=swordfish",
             "etcdctl --key='-----BEGIN KEY----- swordfish'",
             "etcdctl --user ann get k\nPassword:\nswordfish",
             "$ etcdctl get k\nk\nthe swordfish",
             "ann:swordfish",
             "X=swordfish etcdctl get k",
             "echo swordfish | etcdctl put k",
             "etcdctl put k <<< swordfish",
             "sshpass -p swordfish ssh node1 etcdctl get k",
             "sudo mysql -u ann -p swordfish",
             "sudo tool swordfish",
             "put k swordfish",
             "etcdctl --user ann:pa&swordfish get k",
             "ETCDCTL_PASSWORD=my swordfish too",
             "curl https://a:1/health -u ann:pa&swordfish",
             "curl -Hswordfish -d swordfish --pass swordfish https://a:1/health",
             "docker login -u ann -p swordfish",
             "kubectl --token swordfish exec p -- etcdctl get k",
             "curl -u ann:swordfish -H 'Authorization: swordfish' http://a:1",
         })
        QTest::newRow(text) << QString::fromUtf8(text) << false;
}

void TestPastedTexts::noSecretIsNamed()
{
    QFETCH(const QString, text);
    QFETCH(const bool, isKnownAsSecret);
    ProfileImport read = ProfileImport::fromText(text);
    read.password.reset();
    const QString shown = pastedResult(read) + u' ' + pastedRest(read);
    QVERIFY2(!shown.contains(u"swordfish"), qPrintable(shown));
    QVERIFY(!isKnownAsSecret || read.secret.contains(u"swordfish"));
}

void TestPastedTexts::anyWrappingGivesTheSameValues()
{
    QRandomGenerator random(testSeed(35));
    const auto pick = [&random](const QStringList &list) {
        return list.at(random.bounded(int(list.size())));
    };
    const QString letters = u"aZ7 '\"\\$`#;&|(){}<>=:,%^!*ü’–"_s;
    for (int round = 0; round < 400; ++round) {
        QString password = u"p"_s;
        for (int count = random.bounded(8); count > 0; --count)
            password += letters.at(random.bounded(int(letters.size())));
        QStringList flags;
        for (const QString &flag :
             {u"endpoints https://a:1,https://b:2"_s, u"cacert '/my p/ca.crt'"_s, u"user ann"_s})
            flags << pick({u"--"_s, u"–"_s}) + flag.section(u' ', 0, 0) + pick({u"="_s, u" "_s}) +
                         flag.section(u' ', 1);
        flags << u"--password="_s + singleQuoted(password);
        std::shuffle(flags.begin(), flags.end(), random);
        QString text = u"etcdctl "_s + flags.join(pick({u" "_s, u" \\ "_s, u"\u00a0"_s})) + u" get k"_s;
        for (int depth = random.bounded(3); depth > 0; --depth)
            text = pick({u"sh -c "_s, u"ssh node1 "_s, u"kubectl exec p -- sh -c "_s}) + singleQuoted(text);
        text.prepend(pick({u""_s, u"$ "_s, u"[root@node1 ~]# "_s, u"cd /p\n"_s, u"sudo "_s}));
        const ProfileImport read = ProfileImport::fromText(text);
        QVERIFY2(read.profile.endpoints == QStringList({u"https://a:1"_s, u"https://b:2"_s}) &&
                     read.profile.tls.authorityFile == u"/my p/ca.crt" && read.profile.user == u"ann" &&
                     read.password == password,
                 qPrintable(text + u" gives "_s + pastedResult(read)));
    }
}

void TestPastedTexts::theWorkIsBounded()
{
    const QString longest = u"a:1"_s.leftJustified(ProfileImport::maxTextSize);
    QCOMPARE(pastedResult(ProfileImport::fromText(longest)), u"a:1"_s);
    QCOMPARE(pastedResult(ProfileImport::fromText(longest + u' ')), u"!large(65537)"_s);
    const QString doubling = u"A=a\n"_s + u"A=$A$A\n"_s.repeated(100) + u"etcdctl --endpoints=$A"_s;
    QVERIFY(ProfileImport::fromText(doubling).has(ProfileImport::Note::Kind::UnresolvedValue));
    const QString arrays = u"A=(a)\n"_s + u"A+=(${A[@]})\n"_s.repeated(100) + u"etcdctl --endpoints=$A"_s;
    QVERIFY(ProfileImport::fromText(arrays).has(ProfileImport::Note::Kind::UnresolvedValue));
}

ETCDSCOPE_TEST_MAIN(TestPastedTexts, QCoreApplication)
#include "tst_pastedtexts.moc"
