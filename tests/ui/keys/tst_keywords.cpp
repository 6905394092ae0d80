// SPDX-License-Identifier: Apache-2.0
#include "core/base/error.h"
#include "core/base/printable.h"
#include "tests/support/testclass.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/workspace/fields/typedtext.h"

#include <QSet>
#include <QTest>

using namespace etcdscope;

/// The words that errors and typed keys are turned into and read from.
class TestKeyWords : public QObject
{
    Q_OBJECT

private slots:
    void everyKindOfErrorHasASentenceOfItsOwn();
    void theServersWordsAreKept();
    void learnersAndRedirectsAreNamed();
    void aProxysAnswerIsNotTheClusters_data();
    void aProxysAnswerIsNotTheClusters();
    void whatStandsInTheWayIsNotCalledSomebodyElse();
    void typedKeysAreReadBack_data();
    void typedKeysAreReadBack();
    void blanksAroundATypedKeyAreNotPartOfIt();
    void whatIsNotMadeAsTypedIsShown();
    void durationsAreReadWithTheirUnits_data();
    void durationsAreReadWithTheirUnits();
    void revisionsAreReadAsTheyArePrinted();
    void leasesAreReadAsTheyArePrinted();
};

void TestKeyWords::everyKindOfErrorHasASentenceOfItsOwn()
{
    QSet<QString> sentences;
    for (int kind = 0; kind <= int(ErrorKind::Local); ++kind) {
        const QString sentence = errorSentence(Error{.kind = ErrorKind(kind)});
        QVERIFY(sentence.endsWith(QLatin1Char('.')));
        sentences.insert(sentence);
    }
    QCOMPARE(sentences.size(), int(ErrorKind::Local) + 1);
}

void TestKeyWords::theServersWordsAreKept()
{
    Error error{.kind = ErrorKind::NoSpace,
                .serverMessage = QStringLiteral("etcdserver: mvcc: database space exceeded"),
                .detail = QStringLiteral("detail")};
    const QString sentence = errorSentence({.kind = error.kind});
    QCOMPARE(errorSentence(error), sentence);
    QVERIFY(errorText(error).endsWith(errorRemedy(error)));
    error.serverMessage = QStringLiteral("disk full");
    QCOMPARE(errorSentence(error), sentence + QStringLiteral(" Error: “disk full”."));
}

void TestKeyWords::learnersAndRedirectsAreNamed()
{
    QVERIFY(errorText({.kind = ErrorKind::Unavailable,
                       .serverMessage = QStringLiteral("etcdserver: rpc not supported for learner")})
                .contains(QLatin1String("until it is promoted")));
    QVERIFY(errorText({.kind = ErrorKind::Protocol, .httpStatus = 307}).contains(QLatin1String("redirects")));
}

void TestKeyWords::aProxysAnswerIsNotTheClusters_data()
{
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("says");
    QTest::newRow("too large") << ErrorKind::TooLarge << 413 << QStringLiteral("client_max_body_size");
    QTest::newRow("no server behind it") << ErrorKind::Unavailable << 502 << QStringLiteral("returned 502");
    QTest::newRow("unavailable") << ErrorKind::Unavailable << 503 << QStringLiteral("returned 503");
    QTest::newRow("forbidden") << ErrorKind::Protocol << 403 << QStringLiteral("returned 403");
}

void TestKeyWords::aProxysAnswerIsNotTheClusters()
{
    QFETCH(const ErrorKind, kind);
    QFETCH(const int, status);
    QFETCH(const QString, says);
    const QString page = QStringLiteral("<html><h1>Sorry</h1></html>");
    for (const Error &error : {Error{.kind = kind, .httpStatus = status, .detail = page},           // v3
                               Error{.kind = kind, .httpStatus = status, .serverMessage = page}}) { // v2
        const QString text = errorText(error);
        QVERIFY2(text.contains(QLatin1String("proxy"), Qt::CaseInsensitive), qPrintable(text));
        QVERIFY2(text.contains(says), qPrintable(text));
        QVERIFY2(!text.contains(QLatin1String("leader")) && !text.contains(QLatin1Char('<')),
                 qPrintable(text));
    }
    const Error ofEtcd{.kind = ErrorKind::Unavailable,
                       .grpcCode = 14,
                       .httpStatus = 503,
                       .serverMessage = QStringLiteral("etcdserver: no leader")};
    QVERIFY(errorText(ofEtcd).contains(QLatin1String("has no leader")));
}

void TestKeyWords::whatStandsInTheWayIsNotCalledSomebodyElse()
{
    for (const int code : {102, 104, 108}) {
        const QString sentence = errorSentence(Error{.kind = ErrorKind::Conflict, .v2Code = code});
        QVERIFY2(!sentence.contains(QLatin1String("Somebody else")), qPrintable(sentence));
    }
}

void TestKeyWords::typedKeysAreReadBack_data()
{
    QTest::addColumn<QByteArray>("key");
    QByteArray all;
    for (int byte = 0; byte < 256; ++byte)
        all += char(byte);
    QTest::newRow("all bytes") << all;
    QTest::newRow("blanks at the ends") << QByteArray(" a ");
    QTest::newRow("a blank") << QByteArray(" ");
    QTest::newRow("newline") << QByteArray("\n");
}

void TestKeyWords::typedKeysAreReadBack()
{
    QFETCH(const QByteArray, key);
    const TypedKey typed = readTypedKey(printable(key));
    QCOMPARE(typed.problem, QString());
    QCOMPARE(typed.bytes, key);
}

void TestKeyWords::blanksAroundATypedKeyAreNotPartOfIt()
{
    QCOMPARE(readTypedKey(QStringLiteral("  /a b \n")).bytes, QByteArray("/a b"));
    QVERIFY(!readTypedKey(QStringLiteral("  ")).problem.isEmpty());
}

void TestKeyWords::whatIsNotMadeAsTypedIsShown()
{
    for (const QString &text :
         {QStringLiteral("/a"), QStringLiteral("C:\\temp\\new"), QStringLiteral("/\\xff")})
        QCOMPARE(readTypedKey(text).shown, QString());
    QCOMPARE(readTypedKey(QStringLiteral("C:\\x41")).shown, QStringLiteral("C:A"));
    // Pasted from a web page, with a space that is none.
    QCOMPARE(readTypedKey(QStringLiteral("a\u00a0b")).shown, QStringLiteral("a\\xc2\\xa0b"));
}

void TestKeyWords::durationsAreReadWithTheirUnits_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<qint64>("seconds"); // 0: none
    const auto row = [](const char *text, qint64 seconds) {
        QTest::newRow(text) << QString::fromUtf8(text) << seconds;
    };
    row("90", 90);
    row(" 90 s ", 90);
    row("1 min 30 s", 90);
    row("1m30s", 90);
    row("2h", 7'200);
    row("2 hours", 7'200);
    row("10m", 600);
    row("2000 ms", 2);
    row("500 ms", 0);
    row("1e3", 0);
    row("1 day", 86'400);
    row("7 d", 604'800);
    row("9000000000", 9'000'000'000);
    row("9,000,000,000 s", 9'000'000'000);
    row("9000000001", 0);
    row("10 mins", 600);
    row("2 hrs", 7'200);
    row("1h30m0s", 5'400);
    row("TTL(60s)", 60);
    row("--ttl=45", 45);
    row("00:10:00", 600);
    row("36:00:00", 129'600);
    row("14:30:00", 0);
    row("86,400", 86'400);
    row("1.000", 0);
    row("0", 0);
    row("", 0);
    row("-5", 0);
    row("1.5 h", 5'400);
    row("1,5 h", 5'400);
    row("0.25 Days", 21'600);
    row("1.5 s", 0);
    row("1,500 min", 0);
    row("1. h", 0);
    row("1 000", 1'000);
    row("3 600 s", 3'600);
    row("1 h 30", 0);
    row("1 h. 30 min.", 5'400);
    row("2 weeks", 1'209'600);
    row("10000000000", 0);
    row("９０ ｓ", 90);
    row("soon", 0);
    row("5 x", 0);
}

void TestKeyWords::durationsAreReadWithTheirUnits()
{
    QFETCH(const QString, text);
    QFETCH(const qint64, seconds);
    QCOMPARE(readDuration(text).value_or(0), seconds);
}

void TestKeyWords::revisionsAreReadAsTheyArePrinted()
{
    for (const char *text :
         {"1234", " 1,234 ", "1.234", "1\u202f234", "revision 1,234", "Revision: 1234", "r1234", "rev 1234.",
          "#1234", "--rev=1234", "index 1,234", "\"mod_revision\":1234,", "\"revision\": \"1234\"",
          "live at revision 1,234", "１２３４"})
        QVERIFY2(readPosition(QString::fromUtf8(text)) == 1'234, text);
    for (const char *text :
         {"", "1,5", "12,34", "1,234.5", "0.123", ".5", "-5", "last 100", "0x10", "5 7", "1e3"})
        QVERIFY2(readPosition(QString::fromUtf8(text)) == 0, text);
}

void TestKeyWords::leasesAreReadAsTheyArePrinted()
{
    for (const qint64 id : {qint64(0x694d94a1b2c3d402), qint64(0x1234567890123456), qint64(-77),
                            qint64(-0x694d94a1b2c3d402), std::numeric_limits<qint64>::min()}) {
        const QString hex = leaseText(id);
        const QString bits = QString::number(quint64(id), 16);
        for (const char *form : {"%1", " %1 ", "lease %1", "--lease=%1", "lease %1 granted with TTL(60s)",
                                 "Lease %1, in decimal 5", "\"lease\":\"%1\""})
            QVERIFY2(readLease(QString::fromUtf8(form).arg(hex)) == id, form);
        QCOMPARE(readLease(QLatin1String("0x") + bits.toUpper()), id);
        QCOMPARE(readLease(QString::number(quint64(id))), id);
        QCOMPARE(readLease(QStringLiteral("\"ID\" : %1").arg(id)), id);
    }
    QCOMPARE(readLease(QString::number(-0x694d94a1b2c3d402)), -0x694d94a1b2c3d402);
    QCOMPARE(readLease(QStringLiteral("10")), 16);
    for (const char *text : {"", "xyz", "abc def", "10 min", "12345678901234567890123", "1694d94a1b2c3d402"})
        QVERIFY2(!readLease(QString::fromUtf8(text)), text);
}

ETCDSCOPE_TEST_MAIN(TestKeyWords, QCoreApplication)
#include "tst_keywords.moc"
