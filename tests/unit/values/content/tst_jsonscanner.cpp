// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsonscanner.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <limits>

using namespace etcdscope;

namespace {

struct Scan
{
    QList<JsonToken> tokens;
    std::optional<DecodingError> error;
};

Scan scanAll(const QByteArray &bytes)
{
    JsonScanner scanner(bytes);
    Scan scan;
    for (;;) {
        switch (scanner.next()) {
        case JsonScanner::Event::Token:
            scan.tokens.append(scanner.token());
            break;
        case JsonScanner::Event::End:
            return scan;
        case JsonScanner::Event::Error:
            scan.error = scanner.error();
            return scan;
        }
    }
}

QByteArray nested(qsizetype depth)
{
    return QByteArray(depth, '[') + QByteArray(depth, ']');
}

} // namespace

class TestJsonScanner final : public QObject
{
    Q_OBJECT

private slots:
    void acceptsWhatTheStandardAllows_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char *text : {"{}",
                                 "[]",
                                 "0",
                                 "-0",
                                 "12",
                                 "-1.5e+10",
                                 "1E400",
                                 "0.0",
                                 "0e0",
                                 "true",
                                 "false",
                                 "null",
                                 "\"\"",
                                 " [ 1 , 2 ] ",
                                 "{\"a\":1,\"a\":2}",
                                 "18446744073709551615",
                                 "\"\\u00e9\\ud800\\/\\n\"",
                                 "\"\x7f\"",
                                 "[[[]],{\"\":[{}]}]",
                                 "\r\n\t null \n",
                                 "\xef\xbb\xbf{}"})
            QTest::addRow("%s", text) << QByteArray(text);
        QTest::newRow("two, three and four bytes") << QByteArray("\"\xc3\xa9\xe4\xb8\xad\xf0\x9f\x98\x80\"");
        QTest::newRow("last before the surrogates") << QByteArray("\"\xed\x9f\xbf\"");
        QTest::newRow("deepest") << nested(JsonScanner::maximumDepth);
    }
    void acceptsWhatTheStandardAllows()
    {
        QFETCH(QByteArray, text);
        const auto error = checkJson(text);
        QVERIFY2(!error, error ? qPrintable(QString::number(error->offset)) : "");
    }

    void saysWhatIsWrongAndWhere_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<DecodingProblem>("problem");
        QTest::addColumn<qsizetype>("offset");
        const auto row = [](const char *text, DecodingProblem problem, qsizetype offset) {
            QTest::addRow("%s", *text ? text : "nothing") << QByteArray(text) << problem << offset;
        };
        row("", DecodingProblem::UnexpectedEnd, 0);
        row("  ", DecodingProblem::UnexpectedEnd, 2);
        row("{", DecodingProblem::UnexpectedEnd, 1);
        row("[1", DecodingProblem::UnexpectedEnd, 2);
        row("\"ab", DecodingProblem::UnexpectedEnd, 3);
        row("\"\\", DecodingProblem::UnexpectedEnd, 2);
        row("tru", DecodingProblem::UnexpectedEnd, 3);
        row("-", DecodingProblem::UnexpectedEnd, 1);
        row("1.", DecodingProblem::UnexpectedEnd, 2);
        row("1e", DecodingProblem::UnexpectedEnd, 2);
        row("1e+", DecodingProblem::UnexpectedEnd, 3);
        row("[1,]", DecodingProblem::ExpectedValue, 3);
        row("[,]", DecodingProblem::ExpectedValue, 1);
        row("{\"a\":}", DecodingProblem::ExpectedValue, 5);
        row("nul]", DecodingProblem::ExpectedValue, 0);
        row("truE", DecodingProblem::ExpectedValue, 0);
        row("+1", DecodingProblem::ExpectedValue, 0);
        row("'a'", DecodingProblem::ExpectedValue, 0);
        row("// no", DecodingProblem::ExpectedValue, 0);
        row("]", DecodingProblem::ExpectedValue, 0);
        row("{1:2}", DecodingProblem::ExpectedName, 1);
        row("{\"a\":1,}", DecodingProblem::ExpectedName, 7);
        row("{,}", DecodingProblem::ExpectedName, 1);
        row("{\"a\" 1}", DecodingProblem::ExpectedColon, 5);
        row("[1 2]", DecodingProblem::ExpectedComma, 3);
        row("[1}", DecodingProblem::ExpectedComma, 2);
        row("{\"a\":1]", DecodingProblem::ExpectedComma, 6);
        row("{} x", DecodingProblem::TrailingContent, 3);
        row("1 2", DecodingProblem::TrailingContent, 2);
        row("\"a\nb\"", DecodingProblem::ControlCharacter, 2);
        row("\"\\x\"", DecodingProblem::InvalidEscape, 2);
        row("\"\\u12g4\"", DecodingProblem::InvalidEscape, 5);
        row("01", DecodingProblem::InvalidNumber, 1);
        row("-a", DecodingProblem::InvalidNumber, 1);
        row("1.e5", DecodingProblem::InvalidNumber, 2);
        row("1e5.5", DecodingProblem::InvalidNumber, 3);
        row("[1.5x]", DecodingProblem::InvalidNumber, 4);
        row("\"\xff\"", DecodingProblem::InvalidUtf8, 1);
        row("\"\xc0\x80\"", DecodingProblem::InvalidUtf8, 1);
        row("\"\xe0\x80\x80\"", DecodingProblem::InvalidUtf8, 2);
        row("\"\xed\xa0\x80\"", DecodingProblem::InvalidUtf8, 2);
        row("\"\xf4\x90\x80\x80\"", DecodingProblem::InvalidUtf8, 2);
        row("\"\xc3\"", DecodingProblem::InvalidUtf8, 2);
        QTest::newRow("NUL") << QByteArray("\"a\0b\"", 5) << DecodingProblem::ControlCharacter
                             << qsizetype(2);
        QTest::newRow("escaped NUL") << QByteArray("\"\\\0\"", 4) << DecodingProblem::InvalidEscape
                                     << qsizetype(2);
        QTest::newRow("too deep") << nested(JsonScanner::maximumDepth + 1) << DecodingProblem::TooDeep
                                  << JsonScanner::maximumDepth;
    }
    void saysWhatIsWrongAndWhere()
    {
        QFETCH(QByteArray, text);
        QFETCH(DecodingProblem, problem);
        QFETCH(qsizetype, offset);
        const auto error = checkJson(text);
        QVERIFY(error);
        QCOMPARE(error->problem, problem);
        QCOMPARE(error->offset, offset);
    }

    void countsLinesAndCharactersOfAnError()
    {
        const auto error = checkJson("{\n  \"\xc3\xa9\xf0\x9f\x98\x80\": oops\n}");
        QVERIFY(error);
        QCOMPARE(error->line, 2);
        QCOMPARE(error->column, 9); // two spaces, quote, é, one emoji, quote, colon, space, then the o
    }

    void givesEveryTokenWithItsPlace()
    {
        const Scan scan = scanAll("{\"a\" : [1.5,\"b\"],\"c\":null}");
        const QList<JsonToken> expected{
            {JsonTokenType::ObjectStart, 0, 1}, {JsonTokenType::Name, 1, 3},
            {JsonTokenType::Colon, 5, 1},       {JsonTokenType::ArrayStart, 7, 1},
            {JsonTokenType::Number, 8, 3},      {JsonTokenType::Comma, 11, 1},
            {JsonTokenType::String, 12, 3},     {JsonTokenType::ArrayEnd, 15, 1},
            {JsonTokenType::Comma, 16, 1},      {JsonTokenType::Name, 17, 3},
            {JsonTokenType::Colon, 20, 1},      {JsonTokenType::Literal, 21, 4},
            {JsonTokenType::ObjectEnd, 25, 1},
        };
        QVERIFY(!scan.error);
        QCOMPARE(scan.tokens, expected);
    }

    void aTextThatIsCutAnywhereEndsUnexpectedly()
    {
        const QByteArray text = "{\"na\\u00e9me\\n\": [-12.5e-3, true, \"\xf0\x9f\x98\x80\"], \"\": {} }";
        QVERIFY(!checkJson(text));
        for (qsizetype size = 0; size < text.size(); ++size) {
            // The bytes are borrowed, so the rest of the text follows them in memory.
            const auto error = checkJson(QByteArray::fromRawData(text.constData(), size));
            QVERIFY(error);
            QCOMPARE(error->problem, DecodingProblem::UnexpectedEnd);
            QCOMPARE(error->offset, size);
        }
    }

    void anErrorStays()
    {
        JsonScanner scanner("[oops");
        QCOMPARE(scanner.next(), JsonScanner::Event::Token);
        QCOMPARE(scanner.next(), JsonScanner::Event::Error);
        QCOMPARE(scanner.next(), JsonScanner::Event::Error);
        QCOMPARE(scanner.error().offset, 1);
    }
};

ETCDSCOPE_TEST_MAIN(TestJsonScanner, QCoreApplication)
#include "tst_jsonscanner.moc"
