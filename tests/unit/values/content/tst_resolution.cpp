// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/conflicts.h"
#include "core/values/content/compare/resolution.h"
#include "core/values/content/compare/valuepair.h"
#include "tests/support/testclass.h"
#include "tests/unit/values/content/formatsupport.h"

#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

class TestResolution : public QObject
{
    Q_OBJECT

    using Choice = Resolution::Choice;

    static QByteArray resolved(const Conflicts &found, const QList<Choice> &choices)
    {
        Resolution result(found.merge);
        if (result.openCount() != choices.size())
            return QByteArray::number(result.openCount()) + " conflicts";
        for (qsizetype i = 0; i < choices.size(); ++i)
            result.accept(i, choices[i]);
        return found.encodeResolvedText(result.text()).bytes;
    }

private slots:
    void membersAreResolvedInEveryFormat()
    {
        for (const Encoding &encoding : {Encoding{"json"}, {"cbor", {"gzip"}}, {"msgpack"}, {"pickle"}}) {
            const auto stored = [&](const char *json) {
                return encodeValue({encoding}, datumOf(json)).bytes;
            };
            // Both add "n", in different places. A merge by line would keep it twice.
            const Conflicts found = findConflicts(stored(R"({"a":1,"b":1,"c":1,"d":1})"),
                                                  stored(R"({"n":2,"a":2,"b":2,"c":1,"d":1})"),
                                                  stored(R"({"a":3,"b":1,"c":3,"d":1,"n":3})"), encoding);
            QCOMPARE(resolved(found, {Choice::Mine, Choice::Theirs}),
                     stored(R"({"a":2,"b":2,"c":3,"d":1,"n":3})"));
            QCOMPARE(resolved(found, {Choice::Theirs, Choice::Mine}),
                     stored(R"({"a":3,"b":2,"c":3,"d":1,"n":2})"));
        }
    }

    void textKeepsItsBytes()
    {
        QCOMPARE(resolved(findConflicts("\xe4\r\n1\nc\r\n3", "\xe4\r\n\xfc\nc\r\n4", "\xe4\r\n9\nc\r\n5",
                                        withCharset({}, Charset::Latin1)),
                          {Choice::Mine, Choice::Both}),
                 "\xe4\r\n\xfc\nc\r\n4\r\n5");
        QCOMPARE(resolved(findConflicts("[1]", "[2", "[3]"), {Choice::Mine}), "[2");
        QCOMPARE(resolved(findConflicts("a", "b", ""), {Choice::Theirs}), "");
        QCOMPARE(resolved(findConflicts("a\nb\nc", "A\nb\nc", "a\nb\nC"), {}), "A\nb\nC");
    }

    void onlyTheSettingThatBothChangedConflicts()
    {
        // .env, properties, INI, and a text that is detected as TOML
        for (const QByteArray form :
             {"TIMEOUT=<t>\nPASSWORD=<p>\n", "A=1\r\nexport TIMEOUT=<t>\r\nPASSWORD=<p>",
              "db.password=<p>\ndb.timeout=<t>\n", "[db]\ntimeout: <t>\npassword = <p>\n",
              "timeout = <t>\npassword = \"<p>\"\n"}) {
            for (const Encoding &wrapped : {Encoding{"text"}, {"text", {"gzip"}}}) {
                const auto stored = [&](const char *timeout, const char *password) {
                    return wrapValue({wrapped},
                                     QByteArray(form).replace("<t>", timeout).replace("<p>", password));
                };
                const Conflicts found =
                    findConflicts(stored("1", "old"), stored("2", "old"), stored("3", "new"));
                QCOMPARE(resolved(found, {Choice::Mine}), stored("2", "new"));
                QCOMPARE(resolved(found, {Choice::Theirs}), stored("3", "new"));
                QCOMPARE(
                    resolved(findConflicts(stored("1", "old"), stored("2", "old"), stored("1", "new")), {}),
                    stored("2", "new"));
            }
        }
        QCOMPARE(resolved(findConflicts("A=1\nB=1\n", "A=2\nB=1\n", "A=3\nN=3\nB=3\n"), {Choice::Mine}),
                 "A=2\nN=3\nB=3\n");
        QCOMPARE(resolved(findConflicts("A=1\nB=1\n", "A=1\nB=2\n", "B=1\n"), {}), "B=2\n");
    }

    void linesThatAreNoSettingsOfTheirOwnStayOneConflict()
    {
        const QByteArrayList rows[] = {
            {"Z=0\nY=0\nA=\"\nx=1\ny=1\n\"\n", "Z=0\nY=0\nA=\"\nx=2\ny=1\n\"\n",
             "Z=0\nY=0\nA=\"\nx=1\ny=3\n\"\n"},
            {"a.b=x\na.c=y\\\n d=1\n", "a.b=x\na.c=z\\\n d=1\n", "a.b=x\na.c=y\\\n d=3\n"},
            {"A=1\nB=1\n", "A=1\nB=1\nN=2\n", "A=1\nB=1\nN=3\n"},
            {"if (a) {\nx=1\ny=1\n}\n", "if (a) {\nx=2\ny=1\n}\n", "if (a) {\nx=1\ny=3\n}\n"}};
        for (const QByteArrayList &texts : rows) {
            const Conflicts found = findConflicts(texts[0], texts[1], texts[2]);
            QCOMPARE(resolved(found, {Choice::Mine}), texts[1]);
            QCOMPARE(resolved(found, {Choice::Theirs}), texts[2]);
        }
    }

    void binaryValuesAreTakenWhole()
    {
        const Conflicts found = findConflicts("\xff\1\n-\nx", "\xff\2\n-\nx", "\xff\1\n-\ny");
        QVERIFY(found.isOpaque);
        QCOMPARE(resolved(found, {Choice::Mine}), "\xff\2\n-\nx");
        QCOMPARE(resolved(found, {Choice::Theirs}), "\xff\1\n-\ny");
    }

    void onlyAnEditOfItsLinesResolvesAConflict()
    {
        const Resolution start(mergeOf("a\nb\nc\n", "a\nM\nc\n", "a\nT\nc\n"));
        QCOMPARE(start.text(), "a\nb\nc\n");
        QCOMPARE(start.afterEdit("a\nb2\nc\n").openCount(), 0);
        QCOMPARE(start.afterEdit("a\nb2\nc\n").draftText(), "a\nb2\nc\n");
        QCOMPARE(start.afterEdit("a\nc\n").openCount(), 0);
        QCOMPARE(start.afterEdit(" a\n new\n b\n c\n").draftText(), " a\n new\nM\n c\n");
        const Resolution added(mergeOf("a\nc\n", "a\nM\nc\n", "a\nT\nc\n"));
        QCOMPARE(added.afterEdit("a\nx\nc\n").openCount(), 0);
        QCOMPARE(added.afterEdit("A\nC\n").draftText(), "A\nM\nC\n");
        QCOMPARE(added.afterEdit("A\nB\nC\n").openCount(), 1);
    }

    void conflictsFollowRandomEditsAroundThem()
    {
        QRandomGenerator random(testSeed(56));
        const QByteArray base = "1\n2\n?a\n3\n?b\n4\n";
        const Resolution start(
            mergeOf(base, QByteArray(base).replace('?', "M"), QByteArray(base).replace('?', "T")));
        for (int round = 0; round < 500; ++round) {
            QByteArray typed;
            for (const QByteArray &line : base.trimmed().split('\n')) {
                typed += QByteArray("new\n").repeated(random.bounded(3));
                if (line.startsWith('?') || random.bounded(2) == 0)
                    typed += line + '\n';
            }
            Resolution result = start.afterEdit(typed);
            QCOMPARE(result.openCount(), 2);
            result.accept(0, Choice::Both);
            QCOMPARE(result.draftText(), typed.replace("?a", "Ma\nTa").replace('?', "M"));
        }
    }

    void aChangeIsTakenInTheFormatOfItsTarget()
    {
        const auto cbor = [](const char *json) { return encodeValue({{"cbor"}}, datumOf(json)).bytes; };
        const ValuePair pair{{R"({ "a":1, "b":0, "c":1 })", cbor(R"({"a":2,"b":0,"c":2})")},
                             {Encoding(), {"cbor"}}};
        QCOMPARE(pair.copyChangesTo(0, {1, 1})->bytes, R"({ "a":1, "b":0, "c":2 })");
        QCOMPARE(pair.copyChangesTo(1, {0, 1})->bytes, cbor(R"({"a":1,"b":0,"c":2})"));
        const ValuePair text{{"a\r\nb\nc", "A\r\nb\nC\n"}};
        QCOMPARE(text.copyChangesTo(1, {1, 1})->bytes, "A\r\nb\nc");
        QCOMPARE(text.copyChangesTo(0, {0, 2})->bytes, text.values[1]);
        QVERIFY((ValuePair{{"[1]", "some text"}}.copyChangesTo(0, {0, 1})->error));
        QVERIFY(!(ValuePair{{"", "k8s:enc:aescbc:v1:key1:\xff\xfe"}}.copyChangesTo(0, {0, 1})));
    }
};

ETCDSCOPE_TEST_MAIN(TestResolution, QCoreApplication)
#include "tst_resolution.moc"
