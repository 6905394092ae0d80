// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/viewers/richcontent.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/samplecredentials.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QObject>
#include <QString>
#include <QTest>

using namespace etcdscope;

/// Mutations of the headers of images, of certificates and of JWTs, and of texts with secrets.
class TestMutatedContent : public QObject
{
    Q_OBJECT

private slots:
    void summariesStayOneLine_data()
    {
        QTest::addColumn<QByteArray>("seed");
        const QByteArray pixels(40, '\x55');
        QTest::newRow("PNG") << QByteArray::fromHex("89504e470d0a1a0a0000000d4948445200000280000001e0") +
                                    pixels;
        QTest::newRow("JPEG") << QByteArray::fromHex("ffd8ffe000040000ffffc20011080020004003") + pixels;
        QTest::newRow("GIF") << QByteArray::fromHex("47494638396103000200800000") + pixels;
        QTest::newRow("BMP") << QByteArray::fromHex("424d0000000000000000000000002800000005000000fcffffff") +
                                    pixels;
        QTest::newRow("PEM") << "# ours\n" + expiredCertificate() + expiredCertificate();
        QTest::newRow("DER") << expiredCertificateAsDer();
        QTest::newRow("JWT") << tokenWithClaims(R"({"sub":"alice","iat":1600000000,"exp":1700000000})") +
                                    QByteArray(160, 'A');
    }

    void summariesStayOneLine()
    {
        QFETCH(const QByteArray, seed);
        parseMutations(seed, [](const QByteArray &bytes) {
            const QString summary = richSummary(bytes);
            const bool isRich = richContentOf(bytes) != RichContent::None;
            QTest::qVerify(!summary.contains(u'\n') && (!isRich || summary.startsWith(richFormatName(bytes))),
                           "one line that names the format", "", __FILE__, __LINE__);
            return isRich && summary.contains(u' ');
        });
    }

    void secretsLieInsideTheText_data()
    {
        QTest::addColumn<QByteArray>("seed");
        QTest::newRow("JSON") << QByteArray("{\"a\":[{\"b\":\"\\n\"}],\"passwords\":[\"x\\\"y\",1]}");
        QTest::newRow("YAML") << QByteArray("a:\n- name: b\n  token: |\n    x\n    y\nc: 'd'\n");
        QTest::newRow("XML") << QByteArray("<a b='c'><n:secret d=\"e\"><![CDATA[x]]></n:secret><f/></a>");
        QTest::newRow("INI") << QByteArray("[a]\nb = c\nDB_PASS=x /bin/y\nd=\"\"\"e\"\"\"\n");
        QTest::newRow("URL") << QByteArray("see https://[::1]:80/ and db://user:x@host/y or @tcp(z)");
        QTest::newRow("PEM") << QByteArray("-----BEGIN EC PRIVATE KEY-----\neyJx\n-----END EC $1$ KEY-----");
    }

    void secretsLieInsideTheText()
    {
        QFETCH(const QByteArray, seed);
        const SecretRules rules(
            {.fields = {QStringLiteral("z*.pin")}, .exemptFields = {QStringLiteral("c")}});
        parseMutations(seed, [&rules](const QByteArray &bytes) {
            qsizetype end = -1;
            for (const SecretSpan span : rules.secretsIn("/k", {}, bytes)) {
                QTest::qVerify(span.begin > end && span.begin < span.end && span.end <= bytes.size(),
                               "in order and inside the text", "", __FILE__, __LINE__);
                end = span.end;
            }
            return rules.holdsSecret("/k", bytes);
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedContent, QCoreApplication)
#include "tst_mutatedcontent.moc"
