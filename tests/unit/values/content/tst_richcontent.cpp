// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changeline.h"
#include "core/values/content/valueline.h"
#include "core/values/content/viewers/certificates.h"
#include "core/values/content/viewers/richcontent.h"
#include "core/values/content/viewers/webtoken.h"
#include "tests/support/samplecredentials.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Images, certificates and JWTs are recognised, read, and described in one line.
class TestRichContent : public QObject
{
    Q_OBJECT

private slots:
    void summaries_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("content");
        QTest::addColumn<QString>("summary");
        const auto row = [](const char *name, const QByteArray &bytes, RichContent content,
                            const QString &summary) {
            QTest::newRow(name) << bytes << int(content) << summary;
        };
        using enum RichContent;
        const QByteArray png = QByteArray::fromHex("89504e470d0a1a0a0000000d4948445200000280000001e0");
        row("PNG", png, Image, u"PNG 640 × 480"_s);
        row("PNG without a size", png.left(20), Image, u"PNG"_s);
        row("JPEG", QByteArray::fromHex("ffd8ffe000040000ffffc20011080020004003"), Image, u"JPEG 64 × 32"_s);
        row("GIF", "GIF89a" + QByteArray::fromHex("03000200800000"), Image, u"GIF 3 × 2"_s);
        row("BMP, top row first",
            "BM" + QByteArray(12, '\0') + QByteArray::fromHex("2800000005000000fcffffff"), Image,
            u"BMP 5 × 4"_s);
        row("a text about GIF", "GIF89a is a format", None, {});
        row("a text with BM", "BMW is a maker of cars, and more", None, {});

        const QByteArray pem = expiredCertificate();
        const QByteArray key = "-----BEGIN EC PRIVATE KEY-----\nc2VjcmV0\n-----END EC PRIVATE KEY-----\n";
        const QString line = u"X.509 etcd.example, 2020-01-01 – 2021-01-01"_s;
        row("PEM", pem, RichContent::Certificate, line);
        row("PEM from Windows", QByteArray(pem).replace("\n", "\r\n"), RichContent::Certificate, line);
        row("DER", expiredCertificateAsDer(), RichContent::Certificate, line);
        row("a chain after a comment and a key", "# ours\n\n" + key + pem + pem, RichContent::Certificate,
            line + u" +1"_s);
        row("PEM with escaped line ends", QByteArray(pem).replace("\n", "\\n"), RichContent::Certificate,
            line);
        row("a former certificate in a comment", pem + "# " + pem.trimmed().replace("\n", "\n# "),
            RichContent::Certificate, line);
        row("the beginning of PEM", pem.left(256), RichContent::Certificate, u"X.509"_s);
        row("the beginning of DER", expiredCertificateAsDer().left(256), RichContent::Certificate,
            u"X.509"_s);
        row("a key alone", key, None, u"PEM EC PRIVATE KEY"_s);
        row("a configuration", "# ours\nca = '''\n" + pem + "'''\n", None, {});

        const QByteArray token = tokenWithClaims(R"({"sub":"alice"})");
        row("JWT", token, Token, u"JWT alice"_s);
        row("JWT that expires", tokenWithClaims(R"({"exp":1609459200})"), Token,
            u"JWT, exp 2021-01-01T00:00:00Z"_s);
        row("JWT from a header", "Bearer " + token + '\n', Token, u"JWT alice"_s);
        row("JWT with a line break in its subject", tokenWithClaims(R"({"sub":"a\nb"})"), Token,
            u"JWT a\\x0ab"_s);
        row("the beginning of a JWT", token.left(45), None, u"JWT"_s);
        row("a host name", "etcd.example.org", None, {});
        row("empty", {}, None, {});
    }

    void summaries()
    {
        QFETCH(const QByteArray, bytes);
        QTEST(int(richContentOf(bytes)), "content");
        QTEST(richSummary(bytes), "summary");
    }

    void listsShowTheSummary()
    {
        const QByteArray token = tokenWithClaims(R"({"sub":"alice"})");
        for (const QByteArray &value : {expiredCertificate(), expiredCertificateAsDer(), token})
            QCOMPARE(valueLine(value).text, richSummary(value));
        QVERIFY(!quickValueLine("Bearer " + token, 1'000));
        const ChangeLine change = changeLine(token, tokenWithClaims(R"({"sub":"bob"})"), {});
        QCOMPARE(change.after.value_or(ValueLine()).text, u"JWT bob"_s);
    }

    /// The expected texts are those of `openssl x509 -text -fingerprint -sha256`.
    void aCertificateIsRead()
    {
        const Certificate read = Certificate::fromDer(expiredCertificateAsDer()).value_or(Certificate());
        QCOMPARE(read.subject, u"O=Example\\, Inc., CN=etcd.example"_s);
        QCOMPARE(read.issuer, read.subject);
        QCOMPARE(read.names, (QStringList{u"etcd.example"_s, u"10.0.0.1"_s, u"fd00::1"_s}));
        QCOMPARE(read.notAfter.toSecsSinceEpoch(), 1'609'459'200);
        QCOMPARE(read.keyType + QString::number(read.keyBits), u"EC256"_s);
        QVERIFY(read.isForServers && !read.isForClients && !read.isAuthority);
        QCOMPARE(read.serialNumber.toHex(), "0a1b");
        QCOMPARE(read.sha256.toHex(), "c510895db28e3d82bcd60ababe094199c9750132404e7abcdffa7b41459fc71a");
        QVERIFY(!Certificate::fromDer(expiredCertificateAsDer() + 'x'));
    }

    void onlyPossibleTimesAreTimes()
    {
        const WebToken token =
            WebToken::read(tokenWithClaims(R"({"iat":1600000000.5,"nbf":"soon","exp":1e300})"))
                .value_or(WebToken());
        QCOMPARE(token.issuedAt.toSecsSinceEpoch(), 1'600'000'000);
        QVERIFY(token.isSigned && !token.notBefore.isValid() && !token.expires.isValid());
    }
};

ETCDSCOPE_TEST_MAIN(TestRichContent, QCoreApplication)
#include "tst_richcontent.moc"
