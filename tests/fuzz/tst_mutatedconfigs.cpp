// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/memberinsertion.h"
#include "core/values/content/configfields.h"
#include "core/values/validation/validator.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;

namespace {

bool liesWithin(const Datum &part, qsizetype size)
{
    return part.begin <= part.end && part.end <= size &&
           std::ranges::all_of(part.items, [size](const Datum &item) { return liesWithin(item, size); });
}

} // namespace

/// Mutations of configuration texts, for their decoders and the validator.
class TestMutatedConfigs : public QObject
{
    Q_OBJECT

private slots:
    void placesStayInsideTheText_data()
    {
        QTest::addColumn<QByteArray>("format");
        QTest::addColumn<QByteArray>("seed");
        const auto row = [](const char *format, const char *seed) {
            QTest::newRow(format) << QByteArray(format) << QByteArray(seed);
        };
        row("json", "{\"host\":\"“é”\",\"l\":[1,{\"a\":true}]}");
        row("yaml", "a: &x\n  host: 'é'\nb: *x\nc: \"{{ x }}\"\n---\n- 1\n");
        row("toml", "t = \"é\"\n[db]\np = [1, 2.5]\nd = 2026-01-31\n[[r]]\na.b = {c = 'x'}\n");
        row("xml",
            "<!DOCTYPE a [<!ENTITY e \"<b c='1'/>\">]><a xmlns:n='u' n:m=\"é\"><b>1</b>&e;<![CDATA[x]]></a>");
        row("ini", "; c\n[db]\nhost = \"é\" ; c\nport: 1\nflag\nl =\n  a \\\nb\n");
        row("properties", "# c\na.b = \\u00e9\\\n  x\n#---\nc\\ d:1\n");
        row("env", "export A=1 # c\nB=\"é\\\"\n\"\nC='x'\\''y'\nD='a\\'b'\nE=`a\nb`\nF\nG: 1\n");
        QTest::newRow("shell") << QByteArray("env")
                               << QByteArray("A=$(cat \"${B:-a}\")\nC=(a b)\\\nset=\"1;\"\nE=`f`\n");
    }

    void ignoredPartsSpliceIntoTheirOwnValue_data() { placesStayInsideTheText_data(); }

    void ignoredPartsSpliceIntoTheirOwnValue()
    {
        QFETCH(const QByteArray, format);
        QFETCH(const QByteArray, seed);
        const IgnoreRules rules =
            IgnoreRules::read({}, QStringLiteral("host, l, a.b, b, db, r"), QStringLiteral("x=é"), true);
        const Encoding encoding{.format = format,
                                .secrets = std::make_shared<const SecretRules>(
                                    SecretPatterns{.fields = {QStringLiteral("c"), QStringLiteral("t")}})};
        parseMutations(seed, [&](const QByteArray &text) {
            const RuledValue value(text, encoding, encoding, rules);
            (void)rules.words.withNeutralWords(value.textWithoutIgnoredParts({}));
            const RuledValue whole(seed, encoding, encoding, rules);
            for (const RuledValue::Part &part : whole.ignoredParts())
                (void)textsWithMember(value, whole, part.id, rules.words);
            for (const RuledValue::Part &part : value.ignoredParts())
                (void)textsWithMember(whole, value, part.id, rules.words);
            if (std::ranges::all_of(value.ignoredParts(),
                                    [&](const auto &part) { return value.find(part.id); }))
                [&] { QCOMPARE(value.withIgnoredPartsFrom(value, {}, 1), text); }();
            return value.areAllIgnoredPartsLocated();
        });
    }

    void placesStayInsideTheText()
    {
        QFETCH(const QByteArray, format);
        QFETCH(const QByteArray, seed);
        parseMutations(seed, [&](const QByteArray &text) {
            const DecodedValue decoded = decodeFields(text, {format});
            bool isInside = liesWithin(decoded.datum, text.size());
            const Encoding encoding{.key = "/k." + format};
            const Problems problems =
                validate({text, encoding, seed}).problems + checkedProblems(text, encoding, {.isFile = true});
            // A mutation may become UTF-16 or compressed. Places then count in the text inside of that.
            const qsizetype size = decodeValue(text, encoding).layers.last().size();
            for (const Problem &problem : problems)
                isInside = isInside && problem.begin <= size && (!problem.fix || problem.fix->end <= size);
            QTest::qVerify(isInside, "places inside the text", text.toHex().constData(), __FILE__, __LINE__);
            return !decoded.error;
        });
    }

    /// libFuzzer found this value. It is UTF-16, ends with white space, and is longer in UTF-8.
    void placesInUtf16CountInTheConvertedText()
    {
        const QByteArray stored =
            QByteArray::fromHex("feff4952b946a6b9b9b95249464686b90100519000c4b060b9b9b9b93030036037f0000b");
        const Encoding encoding{.key = "/k.env"};
        const QByteArray text = decodeValue(stored, encoding).layers.last();
        const Problems problems = checkedProblems(stored, encoding, {.isFile = true});
        QVERIFY(text.size() > stored.size() && problems.size() == 1);
        QCOMPARE(text.mid(problems.first().begin), "\v");
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedConfigs, QCoreApplication)
#include "tst_mutatedconfigs.moc"
