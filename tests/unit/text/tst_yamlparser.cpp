// SPDX-License-Identifier: Apache-2.0
#include "core/text/yamlparser.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;

/// The events of a YAML text, and their places.
class TestYamlParser : public QObject
{
    Q_OBJECT

private slots:
    void placesCountBytesInAllDocuments()
    {
        const QByteArray text = "\xef\xbb\xbfä: [&x 'ö', *x]\n---\nü\n";
        YamlParser parser(text);
        QByteArrayList found;
        while (const auto event = parser.next()) {
            if (!event->text.isEmpty())
                found += QByteArray::number(event->line) + ' ' + text.first(event->end).sliced(event->begin);
        }
        QCOMPARE(found.join('|'), "1 ä|1 &x 'ö'|1 *x|3 ü");
        QVERIFY(!parser.problem());
        QVERIFY(!YamlParser(QByteArrayView()).next());
    }

    void aMissingQuoteIsTracedToItsLine()
    {
        YamlParser parser("\n'open\nmore\n");
        QVERIFY(!parser.next() && !parser.next() && parser.problem());
        QCOMPARE(parser.problem()->causeLine, 2);
        QCOMPARE(parser.problem()->line, 4);
    }

    void aTabInTheIndentationIsNamed()
    {
        const auto lineOfTab = [](QByteArrayView text) {
            YamlParser parser(text);
            while (parser.next()) {
            }
            const YamlParser::Problem problem = parser.problem().value_or(YamlParser::Problem());
            return problem.words == YamlParser::Problem::tabIndentation ? problem.causeLine : 0;
        };
        QCOMPARE(lineOfTab("a:\n  b:\n\tc: 1\n"), 3);
        QCOMPARE(lineOfTab("a:\r\n  b: 1\r\n \tc: 1\r\n"), 3);
        QCOMPARE(lineOfTab("a: |\n\tb\n"), 2);
        QCOMPARE(lineOfTab("\xef\xbb\xbf\tx: 1\n"), 1);
        QCOMPARE(lineOfTab("a:\t@b\n"), 0);
    }

    void aBadByteIsFoundAfterAByteOrderMark()
    {
        YamlParser parser("\xef\xbb\xbfx:\n \x01");
        QVERIFY(!parser.next() && parser.problem());
        QCOMPARE(parser.problem()->offset, 7);
        QCOMPARE(parser.problem()->line, 2);
    }
};

ETCDSCOPE_TEST_MAIN(TestYamlParser, QCoreApplication)
#include "tst_yamlparser.moc"
