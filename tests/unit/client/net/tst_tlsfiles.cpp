// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsfiles.h"
#include "core/client/net/tls/tlsidentity.h"
#include "tests/support/opensslfolder.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QRandomGenerator>
#include <QStringEncoder>
#include <QTest>

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Certificates and keys as people have them. `leaf` is signed by `mid`, and `mid` by `root`.
class TestTlsFiles : public QObject
{
    Q_OBJECT

    using Kind = TlsFile::Kind;
    using Form = std::function<QByteArray(QByteArray)>;

    static QByteArray wrapped(const QByteArray &bytes, const char *end)
    {
        QByteArray text;
        const QByteArray line = bytes.toBase64();
        for (qsizetype at = 0; at < line.size(); at += 76)
            text += line.mid(at, 76) + end;
        return text;
    }

    static QByteArray utf16(const QByteArray &text, QStringConverter::Encoding encoding, bool hasMark)
    {
        QStringEncoder encoder(encoding,
                               hasMark ? QStringConverter::Flag::WriteBom : QStringConverter::Flag::Default);
        return encoder(QString::fromUtf8(text));
    }

    static std::vector<std::pair<const char *, Form>> layouts()
    {
        return {
            {"clean", [](QByteArray t) { return t; }},
            {"CRLF", [](QByteArray t) { return t.replace("\n", "\r\n"); }},
            {"CR", [](QByteArray t) { return t.replace('\n', '\r'); }},
            {"indented", [](QByteArray t) { return "key: |\n    " + t.replace("\n", "\n    "); }},
            {"from a web page", [](QByteArray t) { return t.replace("\n", " \n\n\xc2\xa0\t"); }},
            {"mail", [](QByteArray t) { return "Hello,\n> " + t.replace("\n", "\n> ") + "\nBye"; }},
            {"one line", [](QByteArray t) { return t.replace('\n', ' '); }},
            {"JSON",
             [](QByteArray t) { return "{\"pem\":\"" + t.replace("\n", "\\n").replace("/", "\\/") + "\"}"; }},
            {"fence", [](const QByteArray &t) { return "```pem\n" + t + "```\n"; }}};
    }

    static std::vector<std::pair<const char *, Form>> encodings()
    {
        return {
            {"UTF-8", [](QByteArray t) { return t; }},
            {"mark", [](const QByteArray &t) { return "\xef\xbb\xbf" + t; }},
            {"Windows-1252", [](QByteArray t) { return "Z\xfcrich\n" + t.replace("\xc2\xa0", "\xa0"); }},
            {"UTF-16", [](const QByteArray &t) { return utf16(t, QStringConverter::Utf16LE, true); }},
            {"UTF-16BE", [](const QByteArray &t) { return utf16(t, QStringConverter::Utf16BE, false); }},
            {"Base64", [](const QByteArray &t) { return t.toBase64(); }},
            {"wrapped Base64", [](const QByteArray &t) { return wrapped(t, "\r\n"); }},
            {"with its name", [](const QByteArray &t) { return "  tls.crt: " + t.toBase64() + '\n'; }},
            {"variable", [](const QByteArray &t) { return "CERT=" + t.toBase64() + '\n'; }},
            {"PowerShell",
             [](const QByteArray &t) { return utf16(wrapped(t, "\r\n"), QStringConverter::Utf16LE, true); }},
            {"Base64 twice", [](const QByteArray &t) { return t.toBase64().toBase64(); }}};
    }

    [[nodiscard]] QByteArray file(const char *name) const { return m_files.read(name); }

    static TlsSettings settingsOf(const QString &certificate, const QString &key = {},
                                  const QString &authority = {})
    {
        TlsSettings settings;
        settings.authorityFile = authority;
        settings.certificateFile = certificate;
        settings.keyFile = key;
        return settings;
    }

    /// The names in the client's chain, or else the error.
    static QString chainOf(const TlsSettings &settings, const QString &passphrase = {})
    {
        const Result<TlsIdentity> identity = loadTlsIdentity(settings, passphrase);
        if (!identity)
            return identity.error().detail.section(u": "_s, 1);
        QStringList names;
        for (const QSslCertificate &certificate : identity->configuration.localCertificateChain())
            names += certificate.subjectDisplayName();
        return names.join(u' ');
    }

    [[nodiscard]] QString chainIn(const QByteArray &bytes, const QString &passphrase = {}) const
    {
        return chainOf(settingsOf(m_files.write("given", bytes)), passphrase);
    }

    OpensslFolder m_files;

private slots:
    void initTestCase()
    {
        const QByteArray make =
            "req -x509 -days 2 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=";
        QVERIFY(m_files.run({make + "root -keyout root.key -out root.pem",
                             make + "mid -keyout mid.key -out mid.pem -CA root.pem -CAkey root.key",
                             make + "leaf -keyout leaf.key -out leaf.pem -CA mid.pem -CAkey mid.key",
                             "ec -in leaf.key -aes128 -passout pass:opens -out old.key",
                             "ec -in leaf.key -no_public -out bare.key"}));
        m_files.write("issuers.pem", file("root.pem") + file("mid.pem"));
    }

    void everyFormOfTextGivesTheSame()
    {
        const QByteArray bundle = file("leaf.pem") + file("old.key");
        const TlsFile clean = parseTlsFile(bundle, u"opens"_s);
        QVERIFY(clean.certificates.size() == 1 && clean.keys.size() == 1 && clean.isPlainPem);
        for (const auto &[layout, laidOut] : layouts()) {
            for (const auto &[encoding, encoded] : encodings()) {
                const QByteArray name = QByteArray(layout) + ", " + encoding;
                const TlsFile read = parseTlsFile(encoded(laidOut(bundle)), u"opens"_s);
                QVERIFY2(read.certificates == clean.certificates && read.keys == clean.keys,
                         name.constData());
                QVERIFY2(read.kind == Kind::Unknown, name.constData());
            }
        }
    }

    void randomBundlesGiveTheChainInOrder()
    {
        QRandomGenerator random(testSeed(3));
        const auto allLayouts = layouts();
        const auto allEncodings = encodings();
        for (int run = 0; run < 60; ++run) {
            std::vector<const char *> names{"root.pem", "mid.pem", "leaf.pem", "leaf.pem",
                                            run % 2 == 0 ? "leaf.key" : "bare.key"};
            std::shuffle(names.begin(), names.end(), random);
            QByteArray text;
            for (const char *name : names)
                text += allLayouts[random.bounded(int(allLayouts.size()))].second(file(name)) + '\n';
            QCOMPARE(chainIn(allEncodings[random.bounded(int(allEncodings.size()))].second(text)),
                     u"leaf mid root"_s);
        }
    }

    void pkcs12_data()
    {
        QTest::addColumn<QByteArray>("options");
        QTest::addColumn<QString>("passphrase");
        QTest::newRow("OpenSSL 3") << ""_ba << u"opens"_s;
        QTest::newRow("not ASCII") << ""_ba << u"Zürich口令"_s;
        QTest::newRow("empty") << ""_ba << QString();
        QTest::newRow("RC2, as old Windows and Java") << " -legacy"_ba << u"opens"_s;
        QTest::newRow("RC2, empty") << " -legacy"_ba << QString();
        QTest::newRow("3DES") << " -legacy -descert"_ba << u"opens"_s;
        QTest::newRow("no checksum") << " -nomac"_ba << u"opens"_s;
        QTest::newRow("not encrypted") << " -keypbe NONE -certpbe NONE"_ba << QString();
    }

    void pkcs12()
    {
        QFETCH(QByteArray, options);
        QFETCH(QString, passphrase);
        m_files.write("pass", passphrase.toUtf8() + '\n'); // openssl.exe does not get its arguments as UTF-8
        QVERIFY(m_files.run({"pkcs12 -export -in leaf.pem -inkey leaf.key -certfile issuers.pem -out all.p12 "
                             "-passout file:pass" +
                             options}));
        const QString path = m_files.path("all.p12");
        for (const TlsSettings &settings :
             {settingsOf(path), settingsOf({}, path), settingsOf(path, path, path)})
            QCOMPARE(chainOf(settings, passphrase), u"leaf mid root"_s);
        QCOMPARE(chainIn(file("all.p12").toBase64(), passphrase), u"leaf mid root"_s);
        QCOMPARE(chainIn(file("all.p12").chopped(9), passphrase), u"this file is damaged or cut off"_s);
        if (passphrase.isEmpty()) {
            QCOMPARE(chainOf(settingsOf(path), u"of another file"_s), u"leaf mid root"_s);
            return;
        }
        QCOMPARE(TlsFiles(settingsOf(path), {}).lockedFile(), path);
        QCOMPARE(TlsFiles(settingsOf(path), passphrase).lockedFile(), QString());
        QCOMPARE(loadTlsIdentity(settingsOf(path), {}).error().tlsCause, TlsCause::KeyNeedsPassphrase);
        const Error wrong = loadTlsIdentity(settingsOf(path), u"closes"_s).error();
        QCOMPARE(wrong.tlsCause, TlsCause::WrongPassphrase);
        QVERIFY(wrong.detail.contains(QDir::toNativeSeparators(path)) &&
                !wrong.toString().contains(u"closes"));
    }

    void authoritiesInContainers()
    {
        QVERIFY(m_files.run({"pkcs12 -export -nokeys -in issuers.pem -out trust.p12 -passout pass:changeit",
                             "crl2pkcs7 -nocrl -certfile issuers.pem -out chain.p7b",
                             "crl2pkcs7 -nocrl -certfile issuers.pem -outform DER -out chain.p7c",
                             "x509 -in root.pem -addtrust serverAuth -out trusted.pem",
                             "x509 -in root.pem -addreject serverAuth -out rejected.pem"}));
        for (const char *name : {"trust.p12", "chain.p7b", "chain.p7c"}) {
            const auto identity = loadTlsIdentity(settingsOf({}, {}, m_files.path(name)), u"changeit"_s);
            QVERIFY2(identity && identity->authorities.size() == 2 && !identity->forms.isAuthorityPem, name);
        }
        const QString store = m_files.path("trust.p12");
        QCOMPARE(TlsFiles(settingsOf({}, {}, store), {}).lockedFile(), store);
        QCOMPARE(parseTlsFile(file("trusted.pem"), {}).certificates.size(), 1);
        QCOMPARE(parseTlsFile(file("rejected.pem"), {}).certificates.size(), 0);
        const QByteArray commented = "# " + file("mid.pem").replace("\n", "\n# ") + '\n';
        const TlsFile read = parseTlsFile(commented + file("root.pem"), {});
        QVERIFY(read.certificates.size() == 1 && read.damagedLine == 0);
    }

    void aWholeSecretServesForEveryField()
    {
        const QString path = m_files.write(
            "secret.yaml", "apiVersion: v1\ndata:\n  ca.crt: " + file("root.pem").toBase64() +
                               "\n  tls.crt: " + (file("leaf.pem") + file("mid.pem")).toBase64() +
                               "\n  tls.key: " + file("leaf.key").toBase64() +
                               "\nkind: Secret\ntype: kubernetes.io/tls\n");
        QCOMPARE(chainOf(settingsOf(path, {}, path)), u"leaf mid root"_s);
    }

    void keysAreNeverGuessed()
    {
        QCOMPARE(chainIn(file("leaf.pem") + file("leaf.key") + file("mid.pem") + file("mid.key")),
                 u"there are several certificates with their keys"_s);
        QCOMPARE(chainIn(file("root.key") + file("leaf.pem") + file("leaf.key")), u"leaf"_s);
        QVERIFY(chainOf(settingsOf(m_files.path("issuers.pem"), m_files.path("bare.key")))
                    .startsWith(u"this key does not belong"));
    }

    void aWrongFileIsNamed()
    {
        m_files.write("index", {});
        m_files.write("ca.cnf", "[ca]\ndefault_ca=c\n[c]\ndatabase=index\ndefault_md=sha256\n");
        QVERIFY(m_files.run(
            {"req -new -key leaf.key -subj /CN=x -out request.pem",
             "req -in request.pem -outform DER -out request.der", "pkey -in leaf.key -pubout -out public.pem",
             "pkey -in leaf.key -pubout -outform DER -out public.der",
             "ca -config ca.cnf -gencrl -crldays 1 -keyfile root.key -cert root.pem -out list.pem",
             "crl -in list.pem -outform DER -out list.der"}));
        const QByteArray leaf = file("leaf.pem");
        const std::vector<std::pair<QByteArray, QString>> rows{
            {file("request.pem"), u"signing request"_s},
            {file("request.der"), u"signing request"_s},
            {file("request.pem").toBase64(), u"signing request"_s},
            {file("public.pem"), u"public key"_s},
            {file("public.der"), u"public key"_s},
            {file("list.pem"), u"revocation list"_s},
            {file("list.der"), u"revocation list"_s},
            {file("leaf.key").replace("PRIVATE", "OPENSSH PRIVATE"), u"for ssh"_s},
            {"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 someone\n", u"for ssh"_s},
            {"PuTTY-User-Key-File-3: ssh-rsa\n", u"for ssh"_s},
            {QByteArray::fromHex("feedfeed0000000200000001"), u"Java key store"_s},
            {"clusters:\n- cluster:\n    certificate-authority-data: " + leaf.toBase64(), u"kubeconfig"_s},
            {"PK\3\4", u"archive"_s},
            {{}, u"empty"_s},
            {"\xef\xbb\xbf \r\n", u"empty"_s},
            {"one\ntwo\n" + leaf.chopped(100), u"line 3 is damaged"_s},
            {"one\n" + QByteArray(leaf).remove(100, 8), u"line 2 is damaged"_s},
            {"one\ntls.crt: " + leaf.toBase64().chopped(100), u"line 2 is damaged"_s},
            {QByteArray(TlsFile::maxSize + 1, 'x'), u"16777217 bytes; the limit is 16777216"_s}};
        for (const auto &[bytes, words] : rows) {
            const TlsFile read = readTlsFile(m_files.write("wrong", bytes), {});
            for (const std::optional<Error> &error : {read.noCertificateError(), read.noKeyError()})
                QVERIFY2(error && error->detail.contains(words),
                         qPrintable(words + u'|' + error.value_or(Error()).detail));
        }
        QCOMPARE(chainOf(settingsOf(m_files.path("leaf.key"), m_files.path("leaf.pem"))),
                 u"this is a key, not a certificate"_s);
        QCOMPARE(chainOf(settingsOf(m_files.path("leaf.pem"), m_files.path("mid.pem"))),
                 u"this is a certificate, not a key"_s);
        const TlsFile partly = parseTlsFile("x\n" + leaf.chopped(100) + '\n' + file("root.pem"), {});
        QVERIFY(partly.certificates.size() == 1 && partly.damagedLine == 2 && !partly.isPlainPem);
    }

    void onlyStrictPemIsGivenToOtherPrograms()
    {
        const QByteArray leaf = file("leaf.pem").replace("\r", ""); // from openssl.exe
        for (const QByteArray &plain :
             {leaf, QByteArray(leaf).replace("\n", "\r\n"), QByteArray("subject=x\n" + leaf.trimmed())})
            QVERIFY(parseTlsFile(plain, {}).isPlainPem);
        for (const QByteArray &other : {leaf.toBase64(), QByteArray(' ' + leaf),
                                        QByteArray("\xef\xbb\xbf" + leaf), QByteArray(leaf.trimmed() + leaf)})
            QVERIFY(!parseTlsFile(other, {}).isPlainPem);
        const QString path = m_files.write("unordered", file("mid.pem") + leaf + file("old.key"));
        const TlsFileForms forms = loadTlsIdentity(settingsOf(path, {}, path), u"opens"_s).value().forms;
        QVERIFY(!forms.isAuthorityPem && !forms.isCertificatePem && forms.isKeyPem && forms.isKeyEncrypted);
    }
};

ETCDSCOPE_TEST_MAIN(TestTlsFiles, QCoreApplication)
#include "tst_tlsfiles.moc"
