// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tablecontents.h"
#include "core/edit/replace/keyreplacer.h"
#include "core/keys/query/language/textescapes.h"
#include "core/keys/query/querymatcher.h"
#include "core/text/charset.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QFile>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Values that no strict parser of UTF-8 reads. A search reads what it can, and skips the rest.
class TestUnreadValues : public QObject
{
    Q_OBJECT

    static QByteArray everyday(const QString &name)
    {
        QFile file(dataPath(u"inputs/everyday/"_s + name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static Query queryOf(const QString &text) { return Query({.pattern = {text}, .inValues = true}); }

    static QueryVerdict verdictOf(const QString &query, const QByteArray &key, const QByteArray &value)
    {
        return QueryMatcher(queryOf(query), {}).match({.key = key, .value = value});
    }

    static TableContents tableOf(const QByteArray &key, const QByteArray &value, const QString &filter)
    {
        const std::vector<Entry> entries{{.key = key, .value = value, .modRevision = 2}};
        return TableContents{.layout = {.scope = {"/"}}}.updated(
            {.read = {{KeyRange::prefix("/"), entries}}, .query = {.filter = {{filter}}}}, StopToken());
    }

private slots:
    void readsOrSkips_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QStringList>("queries"); // those that match, that do not match, and that skip it
        const auto row = [](const char *name, const char *key, const QByteArray &value, const char *yes,
                            const char *no, const char *skipped) {
            QTest::newRow(name) << QByteArray(key) << value
                                << QStringList{QString::fromUtf8(yes), QString::fromUtf8(no),
                                               QString::fromUtf8(skipped)};
        };
        const char *const anyField = "status = active; status != active; has x; status not in (a)";
        const QByteArray gbk = everyday(u"gbk.properties"_s);
        for (const char *const key : {"/k", "/k.properties"}) {
            row(key, key, gbk, "db-old; @value ~ db-old; @format = binary", "db-new; @value ~ db-new",
                "北京; 上海; name = 北京市; name != 北京市; db.host ~ old; has port; @value ~ 数据库");
        }
        row("GBK in gzip", "/k", wrapValue({.encoding = {"binary", {"gzip"}}, .layers = {{}, {}}}, gbk),
            "db-old", "db-new", "北京; has port");
        row("Latin-1", "/k.properties", everyday(u"latin1.properties"_s), "greeting; M\\xfcnchen", "Berlin",
            "münchen; Köln; port = 80; port != 80");
        row("Latin-1 with escapes", "/k", "a=\xfc\nurl=http\\://a\nb=\\u5317\n", "http://a; 北", "http://b",
            "京");
        row("Latin-1 JSON", "/k", "{\"city\":\"M\xfcnchen\",\"n\":1}", "city", "town", "München; n = 1");
        row("an unknown script", "/k", "The title is \x81\xe9\x8f\xff\xe9\x90, and the port is 7",
            "port is 7", "port is 8", "é");
        row("a Latin-1 word", "/k", "Gr\xf6\xdf\x65", "@value ~ Gr; @value = 4772f6df65", "a = ä",
            "Größe; @value = Größe");
        row("a declared character set", "/k", everyday(u"latin1.xml"_s), "Grüße; name = Grüße; name != Köln",
            "Köln; name = Köln", "");
        row("UTF-16 without a mark", "/k", recodeFromUtf8("a=1\nb=two\n", Charset::Utf16Le).bytes, "", "",
            "two; three; a = 1; @value ~ two");
        row("one bad byte", "/k", "a=1\nname=北京\nb=\xff and some more words\n", "北京", "fewer",
            "a = 1; name = 北京");
        row("binary", "/k", QByteArray::fromHex("ff0001fe80"), "@value = ff0001fe80", "北京; a = 北京", "");

        row("comments", "/k", everyday(u"comment.json"_s), "status = active; sign in; @format = text",
            "status != active; has who", "");
        row("a comment first", "/k", "/* c */ {\"u\": \"http://a\", \"l\": [1,],}", "u = http://a; l = 1",
            "l = 2", "");
        row("JSON5", "/k", "// c\n{status: 'active'}", "active", "gone", anyField);
        row("JSON with #", "/k", "{\n# c\n\"status\": \"active\"}", "active", "gone", anyField);

        row("escapes in properties", "/k", "name=\\u5317\\u4eac\nurl=http\\://a\nlong=db-\\\n   old\n",
            "北京; http://a; db-old; name = 北京", "上海; db-new", "");
        row("escapes in one line", "/k", "name=\\ud83d\\ude00", "😀", "北京", "");
        row("escapes in TOML", "/k.toml", "a = \"Gr\\u00FC\\U000000DFe \\\"x\\\"\"\n", "Grüße; e \"x\"",
            "Köln", "");
        row("escapes in XML", "/k", "<a b='R&amp;D'>&#21271;&#x4EAC;</a>", "R&D; 北京", "上海", "");
        row("escapes in broken JSON", "/k", "{\"a\": \"\\u5317\\u4eac", "北京", "上海", anyField);

        row("placeholders", "/k",
            "status: active\nurl: {{ host }}/x\nv: @project.version@\nl: [${A}, 2]\nq: \"{{ f \"x\" }}\"\n",
            "status = active; url = '{{ host }}/x'; v = '@project.version@'; l = 2; l = '${A}'; q ~ '\"x\"'",
            "status != active; has host", "");
        row("an alias of a placeholder", "/k", "a: &x @v@\nb: *x\n", "a = '@v@'", "a = 1", "b = 1");
        row("statements", "/k", "{{- if .on }}\nstatus: active\n{{- end }}\nb: 1\n", "active", "gone",
            anyField);
        row("broken YAML", "/k", "status: active\nb: [1\n", "@value ~ active", "gone", anyField);
        row("broken TOML", "/k.toml", "status = \"active\"\nb = \n", "active", "gone", anyField);
        row("broken XML", "/k", "<a><status>active</status>", "active", "gone", anyField);
        row("prose", "/k", "Dear Ann,\nthe status: active.\n", "active", "has status", "");
        row("a word with an extension", "/k.yaml", "two words\n", "words", "has status", "");
        row("an empty file", "/k.xml", "\n", "@size = 1", "has status", "");
        row("longer names", "/k", everyday(u"log4j.properties"_s),
            "log4j.appender.file.File ~ shop; log4j.appender.file ~ Rolling", "log4j.appender.file ~ shop",
            "");
    }

    void readsOrSkips()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, value);
        QFETCH(const QStringList, queries);
        using enum QueryVerdict;
        const std::array verdicts{Yes, No, Undecodable};
        const std::array opposites{No, Yes, Undecodable};
        for (size_t i = 0; i < verdicts.size(); ++i) {
            for (const QString &text : queries[qsizetype(i)].split(u"; "_s, Qt::SkipEmptyParts)) {
                QVERIFY2(verdictOf(text, key, value) == verdicts[i], qPrintable(text));
                const bool isCondition = queryOf(text).kind() == Query::Kind::Condition;
                const QString negation =
                    u"not "_s + (isCondition ? u'(' + text + u')' : u'\'' + text + u'\'');
                QVERIFY2(verdictOf(negation, key, value) == opposites[i], qPrintable(negation));
                const TableContents table = tableOf(key, value, text);
                QVERIFY2(table.outcome.byQuery.matches == int(verdicts[i] == Yes), qPrintable(text));
                QVERIFY2(table.outcome.byQuery.skipped() == int(verdicts[i] == Undecodable),
                         qPrintable(text));
            }
        }
    }

    void aChosenCharsetIsCertain()
    {
        const QByteArray gbk = everyday(u"gbk.properties"_s);
        for (const auto &[encoding, wanted] : {std::pair{Encoding{{}, {"GBK"}}, QueryVerdict::No},
                                               {Encoding{"properties"}, QueryVerdict::Undecodable},
                                               {Encoding{"text"}, QueryVerdict::Undecodable}}) {
            FormatRules rules;
            rules.set({u"*"_s, encoding});
            QCOMPARE(QueryMatcher(queryOf(u"上海"_s), rules).match({.key = "/k", .value = gbk}), wanted);
            for (const QString &text : {u"北京"_s, u"name = 北京市"_s}) {
                QCOMPARE(QueryMatcher(queryOf(text), rules).match({.key = "/k", .value = gbk}),
                         wanted == QueryVerdict::No ? QueryVerdict::Yes : wanted);
            }
        }
    }

    void showsTheMatchingLineWithMasks()
    {
        FormatRules rules;
        rules.setSecrets(std::make_shared<const SecretRules>());
        const auto lastLine = [&rules](const QString &query, const QByteArray &value) {
            const std::vector<MatchingLine> lines =
                QueryMatcher(queryOf(query), rules).matchingLines({.key = "/k", .value = value});
            return lines.empty() || lines.back().marks.empty() ? QByteArray() : lines.back().text;
        };
        const auto excerpt = [&rules](const QString &query, const QByteArray &value) {
            return QueryMatcher(queryOf(query), rules).excerpt({.key = "/k", .value = value}).text;
        };
        QCOMPARE(lastLine(u"status = active"_s, everyday(u"comment.json"_s)), "  \"status\": \"active\"");
        QCOMPARE(lastLine(u"b ~ x"_s, "a: 1\nb: {{ x }}/y\nc: 2\n"), "b: {{ x }}/y");
        QCOMPARE(excerpt(u"北"_s, "a=1\nb=\\u5317\n"), "b=\\u5317");
        QCOMPARE(excerpt(u"北"_s, "a=1\npassword=\\u5317\n"), "password=••••••••");
        for (const Encoding &chosen : {Encoding(), Encoding{"text"}, Encoding{"properties"}}) {
            rules.set({u"*"_s, chosen});
            QVERIFY(!excerpt(u"password"_s, "a=\xfc\npassword=hunter2\n").contains("hunter2"));
            QVERIFY(!lastLine(u"password"_s, "a=\xfc\npassword=hunter2\n").contains("hunter2"));
        }
        rules.set({u"*"_s, {{}, {"GBK"}}});
        QCOMPARE(lastLine(u"name ~ 北京"_s, everyday(u"gbk.properties"_s)), "name=北京市");
        QCOMPARE(excerpt(u"北京"_s, everyday(u"gbk.properties"_s)), "name=北京市");
        QCOMPARE(excerpt(u"北"_s, "a=1\npassword=\xb1\xb1\n"), "password=••••••••");
    }

    void tablesHaveTheirColumns()
    {
        const auto cellOf = [](const QString &file, const FieldPath &path) {
            const TableContents table = tableOf("/k", everyday(file), {});
            const qsizetype column = table.layout.fields.indexOf(path);
            return column < 0 ? std::string() : table.rows[0]->cells[size_t(column)].text;
        };
        QCOMPARE(cellOf(u"comment.json"_s, {"status"}), "active");
        QCOMPARE(cellOf(u"log4j.properties"_s, {"log4j.appender.file.File"}), "/var/log/shop.log");
        // Writing the tree would lose the comment.
        const TableLayout layout;
        QVERIFY(
            layout.withCell(layout.decode("/k", everyday(u"comment.json"_s)), {"status"}, "x", true).error);
    }

    void replaceListsWhatItCannotChange()
    {
        const ReplaceContext context{.search = {.text = u"München"_s, .replacement = u"x"_s}};
        for (const auto &[value, skip] : {std::pair{"{\"a\":\"M\xfcnchen\"}", ReplaceSkip::NotText},
                                          {"a=M\\u00fcnchen\nb=1\n", ReplaceSkip::Escaped},
                                          {"<a>M&#252;nchen</a>", ReplaceSkip::Escaped}}) {
            EntryBatch batch;
            batch.append("/k", value, {});
            const std::optional<KeyMatches> found = KeyReplacer(context).findMatches(batch, 0);
            QVERIFY2(found && found->skip == skip, value);
        }
    }

    void randomTextsAreFoundHoweverTheyAreEscaped()
    {
        const QList<QStringList> spellings{{u"a"_s, u"\\u0061"_s, u"&#97;"_s, u"\\\r\n  a"_s},
                                           {u"北"_s, u"\\u5317"_s, u"&#x5317;"_s},
                                           {u"😀"_s, u"\\uD83D\\ude00"_s, u"\\U0001F600"_s, u"&#128512;"_s},
                                           {u"\\"_s, u"\\\\"_s},
                                           {u"&"_s, u"&amp;"_s},
                                           {u":"_s, u"\\:"_s},
                                           {u"u0061 amp;"_s, u"u0061 amp;"_s}};
        for (int seed = 0; seed < 500; ++seed) {
            QRandomGenerator random(testSeed(seed));
            QString plain = u"="_s;
            QString escaped = u"\\="_s;
            for (int count = random.bounded(12); count > 0; --count) {
                const QStringList &forms = spellings[random.bounded(spellings.size())];
                plain += forms[0];
                escaped += forms[1 + random.bounded(forms.size() - 1)];
            }
            QCOMPARE(resolveEscapes(escaped.toStdString()).value_or(QByteArray()), plain.toUtf8());
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestUnreadValues, QCoreApplication)
#include "tst_unreadvalues.moc"
