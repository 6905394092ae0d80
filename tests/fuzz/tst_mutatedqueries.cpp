// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/completion.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/textreplacer.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valuetext.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/queryprinting.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;

class TestMutatedQueries : public QObject
{
    Q_OBJECT

private slots:
    void queries()
    {
        const QByteArrayList values{"{\"kind\":\"Pod\",\"a\":[{\"b.c\":1.5e3},[true,null]],\"n\":\"9000\"}",
                                    "kind: Pod\nn: [1, x]\n", "\xff\x01"};
        FieldCatalog catalog;
        for (const QByteArray &value : values)
            catalog.add(decodeValue(value).datum);
        for (const char *seed :
             {"kind = Pod and not (a[0].\"b.c\" >= 1,5e3 or has n) || 'x\\'y' and a.",
              "@size < 1,5 MiB or @ttl > 3 min 20 s or @created = r 9.000 or @lease != 0x1f",
              "(@key matches ^/(a|b)+\\d$) or @value !~ “ü” and @format <> json"}) {
            parseMutations(seed, [&](const QByteArray &bytes) {
                const QueryText text{.pattern = {QString::fromUtf8(bytes)},
                                     .numbers = QLocale(QLocale::German)};
                const Query query(text);
                QueryMatcher matcher(query, {});
                [&] {
                    QVERIFY2(!brokenQueryRule(query), brokenQueryRule(query));
                    const qsizetype size = text.pattern.text.size();
                    // One cursor and one value for each input keep the run short.
                    const size_t pick = qHash(bytes, 0);
                    const qsizetype cursor = pick % 4 == 0 ? size : qsizetype(pick / 4 % size_t(size + 1));
                    for (const QueryCompletion &one : completionsAt(text, cursor, catalog))
                        QVERIFY(one.replaces.begin <= cursor && cursor <= one.replaces.end &&
                                one.replaces.end <= size);
                    const QByteArrayView value = values[qsizetype(pick % size_t(values.size()))];
                    const QueryVerdict verdict = matcher.match({.key = "/ab1", .value = value, .created = 9});
                    QVERIFY(query.kind() != Query::Kind::Mistaken || verdict != QueryVerdict::Yes);
                }();
                return query.kind() == Query::Kind::Condition;
            });
        }
    }

    void valuesThatNoStrictParserReads()
    {
        QueryMatcher matcher(Query({.pattern = {QStringLiteral("a ~ é or 'é'")}}), {});
        const auto mutate = [&matcher](const char *seed, QueryVerdict verdict) {
            parseMutations(seed, [&](const QByteArray &bytes) {
                const QueriedKey key{.key = "/k", .value = bytes};
                (void)matcher.matchingLines(key);
                return matcher.match(key) == verdict;
            });
        };
        for (const char *seed :
             {"/* c */ {\"a\": [\"\\u00e9\",], // c\n}", "b: &x {{ y }}/z\na: \"@v@ ${w} é\"\nc: *x\n",
              "b=\\ud83d\\ude00\\U0001F600&#xe9;&amp;\\\n c\na=\\u00e9\n",
              "<?xml version='1.0' encoding='GBK'?><a>\xa8\xa6</a>"})
            mutate(seed, QueryVerdict::Yes);
        mutate("b=1\na=caf\xe9\n", QueryVerdict::Undecodable); // nothing names its character set
    }

    void escapedJson()
    {
        QueryMatcher matcher(Query({.pattern = {QStringLiteral("n.a.0 = 1")}}), {});
        const QByteArray seed =
            "{\"n\":\"{\\\"a\\\":[1]}\",\"\\u00E9\":\"\\/é\\ud83d\\ude00\\u202e\\n\\\\\"}";
        parseMutations(seed, [&matcher](const QByteArray &bytes) {
            const UnescapedJson unescaped(bytes);
            const ValueText shown = formattedText(bytes, {"json"});
            (void)formattedText(bytes, {"json"}, {}, NestedJson::Expanded);
            (void)matcher.matchingLines({.key = "/k", .value = bytes});
            const TextReplacer::Matches matches =
                TextReplacer(
                    {.text = QStringLiteral("(?s)."), .replacement = QStringLiteral("$0"), .isRegex = true})
                    .findInBytes(bytes);
            [&] {
                QCOMPARE(unescaped.toStored(unescaped.text().size()), bytes.size());
                QCOMPARE(unescaped.fromStored(bytes.size()), unescaped.text().size());
                if (shown.value.error)
                    return;
                QCOMPARE(valueOfText(shown, shown.text + ' ').bytes, bytes);
                QCOMPARE(replacedBytes(bytes, matches.items), bytes);
            }();
            return !shown.value.error;
        });
    }

    void replacementsStayInsideTheValue()
    {
        parseMutations("^(?<n>[^b]*)(b|)~$1\\n${n}\\g<2>$$~aü\r\nb😀\rab\n", [](const QByteArray &bytes) {
            const QByteArrayList parts = bytes.split('~');
            const QByteArray value = parts.value(2);
            TextReplacer replacer({.text = QString::fromUtf8(parts.value(0)),
                                   .replacement = QString::fromUtf8(parts.value(1)),
                                   .isRegex = true});
            const TextReplacer::Matches matches = replacer.findInBytes(value);
            [&] {
                qsizetype end = 0;
                for (const TextReplacement &match : matches.items) {
                    QVERIFY(end <= match.from && match.from <= match.to && match.to <= value.size());
                    end = match.to;
                }
                QVERIFY(replacedBytes(value, matches.items).endsWith(value.sliced(end)));
            }();
            return !replacer.mistake();
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedQueries, QCoreApplication)
#include "tst_mutatedqueries.moc"
