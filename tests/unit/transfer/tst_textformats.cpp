// SPDX-License-Identifier: Apache-2.0
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/unit/transfer/textimport.h"

#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Tables, YAML and settings as people save them, from the recognition to the keys.
class TestTextFormats : public QObject
{
    Q_OBJECT

    using Cause = ImportFault::Cause;

    static void addColumns()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("result");
    }

    static void row(const char *title, const QByteArray &bytes, const QByteArray &result,
                    const QByteArray &name = "keys")
    {
        QTest::newRow(title) << name << bytes << result;
    }

    static void refused(const char *title, const QByteArray &bytes, Cause cause, qint64 line,
                        const QByteArray &name = "keys")
    {
        row(title, bytes, TextImport::refusal(cause, line), name);
    }

    static void compareRow()
    {
        QFETCH(const QByteArray, name);
        QFETCH(const QByteArray, bytes);
        QFETCH(const QByteArray, result);
        QCOMPARE(TextImport(bytes, name.constData()).text(), result);
    }

private slots:
    void tables_data()
    {
        addColumns();
        const QByteArray two = "/a=1|/b=2";
        row("commas", "key,value\r\n/a,1\r\n/b,2\r\n", two);
        row("semicolons", "\xef\xbb\xbfkey;value\n/a;1,5\n/b;2", "/a=1,5|/b=2");
        row("tabs", "key\tvalue\r/a\t{\"x\":1,\"y\":2}\r", "/a={\"x\":1,\"y\":2}");
        row("bars", "key|value\n/a|1\n/b|2\n", two);
        row("Markdown", "| key | value |\n|---|:--|\n| /a  | 1     |\n| /b  | 2     |\n", two);
        row("sep line", "sep=;\n/a;1,5\n", "/a=1,5");
        row("titles", "Shop report,\n,\n# from: lab, today\nDetails,Values\nKey,Value\n/a,1\n/b,2\n", two);
        row("a title like YAML", "Exported: today\nkey,value\n/a,1\n/b,2\n", two);
        row("empty rows and columns", "\nkey,value,,\n/a,1,,\n\n  \n/b,2\n,,,\n", two);
        row("joined", "\xef\xbb\xbf\"key\",value\n/a,1\n\xef\xbb\xbf\"key\",value\n/b,2\n", two);
        row("spaces after names", "KEY ,VALUE \n/a, 1 \n", "/a= 1 ");
        row("spaces after separators", "key, value\n/a, 1\n/b, \" 2,\"\n", "/a=1|/b= 2,");
        row("other columns", "note,Value,name,Key\nx,1,y,/a\n,2,,/b\n", two);
        row("notes without a name", "key,value,\n/a,1,\n/b,2,new\n", two);
        row("German", "Schlüssel;Wert\n/a;1\n/b;2\n", two);
        row("Chinese", "键,值\n/a,1\n/b,2\n", two);
        row("no header", "/a,\n/b,2\n", "/a=|/b=2");
        row("quoted line ends", "key,value\n/a,\"x\r\n\"\"y\"\"\rz\n\"\n", "/a=x\r\n\"y\"\rz\n");
        row("backslashes of others", "key,value,ttl\n/a\\x41,1,soon\n", "/a\\x41=1");
        row("NUL", QByteArray("key,value\n/a,x\0\n", 16), QByteArray("/a=x\0", 5));
        row("only a header", "key,value\n", "");
        row("misnamed", "key,value\n/a,1\n/b,2\n", two, "keys.yaml");
        row("the name decides", "/a\t1,5\n/b\t2,5\n", "/a=1,5|/b=2,5", "keys.tsv");
        refused("two separators", "/a;1,5\n/b;2,5\n", Cause::UnclearSeparator, 0);
        refused("header or key", "colour,green\nport,80\n", Cause::UnclearHeader, 1);
        refused("a key like a header", "colour,green\nname,data\n", Cause::UnclearHeader, 1);
        refused("two values", "key,test,live\n/a,1,2\n", Cause::UnclearColumns, 1);
        refused("no values", "key,description\n/a,x\n", Cause::UnclearColumns, 1);
        refused("comma in a value", "key,value\n/a,\"1\n\"\n/b,2,5\n", Cause::TooManyCells, 4);
        refused("comma before an empty column", "key,value,\n/a,1,5,\n", Cause::TooManyCells, 2);
        refused("short row", "key,value\n/a,1\n/b\n", Cause::TooFewCells, 3);
        refused("open quote", "key,value\n/a,1\n/b,\"2\n/c,3\n", Cause::OpenQuote, 3);
        refused("open quote before another", "key,value\n/a,\"1\n/b,\"2\"\n", Cause::OpenQuote, 2);
        refused("quote in quotes", "key,value\n/b,2\n/a,\"say \"hi\"\"\n", Cause::TextAfterQuote, 3);
        refused("no key", "key,value\n,1\n", Cause::RowWithoutKey, 2);
        refused("bad TTL", "key,value,format,revision,ttl\n/a,1,Text,2,soon\n", Cause::BadTtl, 2);
        refused("decoded, without revisions", "key,value,format\n/a,[1],CBOR\n", Cause::DecodedValue, 2);
        refused("late bad bytes", "key,value\n" + QByteArray("/a,1\n").repeated(50'000) + "/b,Z\xfcrich\n",
                Cause::Text, 50'002);
    }

    void tables() { compareRow(); }

    void aTableIsReadAsChosen()
    {
        const QByteArray table = "Shop\nid;test;live\na;1;2\n";
        const TextImport unclear(table, "t.csv", {.headerRow = 2});
        QCOMPARE(unclear.text(), TextImport::refusal(Cause::UnclearColumns, 2));
        QCOMPARE(unclear.facts.columns, (QStringList{u"id"_s, u"test"_s, u"live"_s}));
        const TextImport chosen(table, "t.csv", {.headerRow = 2, .keyColumn = 0, .valueColumn = 2});
        QCOMPARE(chosen.text(), "a=2");
        QCOMPARE(chosen.facts.titleRows, 1);
        QCOMPARE(chosen.facts.used.separator, ';');
        QCOMPARE(TextImport("a,1\nb,2\n", "t", {.headerRow = 0}).text(), "a=1|b=2");
        QCOMPARE(TextImport("a,1\nb,2\n", "t", {.headerRow = 1}).text(), "b=2");
        QCOMPARE(TextImport("/a;1,5\n", "t", {.separator = ';'}).text(), "/a=1,5");
    }

    void guardsAreRemovedOnlyWhenAsked()
    {
        const QByteArray table = "key,value\n'@a,'=1+1\n/b,'tis\n/c,'-5\n";
        const TextImport kept(table, "t");
        QCOMPARE(kept.text(), "'@a='=1+1|/b='tis|/c='-5");
        QCOMPARE(kept.facts.guardedCells, 2);
        QCOMPARE(TextImport(table, "t", {.removesGuards = true}).text(), "@a==1+1|/b='tis|/c='-5");
    }

    void whatProgramsReadInTwoWaysIsNamedAndChosen()
    {
        const QByteArray table = "/a\tplain\n/b\tone\\ntwo\\\\n\\d\n";
        QCOMPARE(TextImport(table, "t").text(), "/a=plain|/b=one\\ntwo\\\\n\\d");
        QCOMPARE(TextImport(table, "t").facts.doubtfulLine, 2);
        QCOMPARE(TextImport(table, "t", {.unescapes = true}).text(), "/a=plain|/b=one\ntwo\\n\\d");
        QCOMPARE(TextImport("/a,C:\\new\n", "t").facts.doubtfulLine, 0);

        const QByteArray env = "A=\"x\\\"\" # c\nB=a # b\nC=\"C:\\new\"\n";
        QCOMPARE(TextImport(env, ".env").text(), "A=x\"|B=a|C=C:\new");
        QCOMPARE(TextImport(env, ".env").facts.doubtfulLine, 2);
        QCOMPARE(TextImport(env, ".env", {.isLiteral = true}).text(), "A=x\"|B=a # b|C=C:\\new");
    }

    void aRecordMayCallItsKeyName()
    {
        QCOMPARE(
            TextImport("[{\"Name\":\"a\",\"Value\":\"1\"},{\"key\":\"b\",\"name\":\"c\",\"value\":\"2\"}]",
                       "t.json")
                .text(),
            "a=1|b=2");
    }

    void yaml_data()
    {
        addColumns();
        row("flat", "---\n# c\n/a: yes\n/b: \"8\" # c\n/c: 010\n/d:\n/e: null\n/f: 1.50\n",
            "/a=yes|/b=8|/c=010|/d=|/e=null|/f=1.50");
        row("nested", "a:\n  b: 1\n  c/: {d: 2, /e: 3}\n  f: { }\n", "a/b=1|a/c/d=2|a/c//e=3|a/f={ }");
        row("lists", "a: [1, ü]\nb:\n- x # c\n- y: 1\n  z: 2\n\n# c\nc:\n  d:\n    - 1",
            "a=[1, ü]|b=- x # c\n- y: 1\n  z: 2\n|c/d=- 1\n");
        row("blocks", "a: |\r\n  x=1\r\n  y\r\nb: >-\r\n  x\r\n  y\r\n", "a=x=1\ny\n|b=x y");
        row("root", "'':\n  a: 1\n", "/a=1");
        row("documents", "a: 1\n---\n---\nb: 2\n...\n", "a=1|b=2");
        row("aliases", "a: &x {n: &v 1, l: [2]}\nb: *x\nc: *v\n", "a/n=1|a/l=[2]|b/n=1|b/l=[2]|c=1");
        row("merges", "a: &a {x: 1, y: {z: 1}}\nb: &b {x: 2, w: 2}\nc:\n  <<: [*a, *b]\n  y: 3\n",
            "a/x=1|a/y/z=1|b/x=2|b/w=2|c/y=3|c/x=1|c/w=2");
        row("tags", "a: !!str 1\nb: !!binary |\n  /w\n  ==\n", "a=1|b=\xff");
        row("commas", "a: 1,2\nb: 3,4\n", "a=1,2|b=3,4");
        row("a table in a value", "a: |\n  key,value\n  x,1\n  y,2\n", "a=key,value\nx,1\ny,2\n");
        refused("tab", "a:\n\tb: 1\n", Cause::YamlSyntax, 2);
        refused("open quote", "a: ü\nb: \"x\nc: 1\n", Cause::YamlSyntax, 2);
        refused("no-break space", "a: 1\nb:\u00a0x\nc: 3\n", Cause::YamlSyntax, 2);
        refused("no-break space alone", "a:\n  b:\u00a0x\n", Cause::YamlSyntax, 2);
        refused("no-break indentation", "a:\n\u00a0\u00a0b: 1\n", Cause::YamlSyntax, 2);
        refused("list", "# c\n- a\n", Cause::NoMapping, 2, "keys.yml");
        refused("complex name", "a: 1\n[b]: 2\n", Cause::ComplexName, 2);
        refused("name twice", "a:\n  b: 1\na:\n  c: 2\n", Cause::NameTwice, 3);
        refused("alias of itself", "a: &x\n  b: *x\n", Cause::UnknownAlias, 2);
        refused("alias in a list", "a: &x 1\nb:\n- *x\n", Cause::AliasOutside, 3);
        refused("unknown tag", "a: 1\nb: !include c.yaml\n", Cause::UnknownTag, 2);
        refused("bad binary", "a: !!binary '*'\n", Cause::BadBinary, 1);
        refused("deep", "a: " + QByteArray(100'000, '['), Cause::YamlTooDeep, 1);
    }

    void yaml() { compareRow(); }

    void unsplitYamlKeepsItsText()
    {
        const QByteArray text =
            "shop: &s\n  # first\n  open: yes\n  sign: |\n    hi\n\n# next\nn: 1\nalso: *s\n";
        const TextImport whole(text, "y", {.splitsNested = false});
        const QByteArray shop = "# first\nopen: yes\nsign: |\n  hi\n";
        QCOMPARE(whole.text(), "shop=" + shop + "|n=1|also=" + shop);
        QVERIFY(whole.facts.hasNested && !TextImport("a: [1]\nb: {}\n", "y").facts.hasNested);
        QCOMPARE(TextImport("a:\n  b: 1\n", "y", {.joiner = '.'}).text(), "a.b=1");
    }

    void aliasesCannotGrowWithoutEnd()
    {
        QByteArray text = "a0: &a0 {x: 1, y: 2}\n";
        for (int i = 1; i < 40; ++i)
            text += u"a%1: &a%1 {x: *a%2, y: *a%2}\n"_s.arg(i).arg(i - 1).toUtf8();
        const TextImport read(text, "y");
        QVERIFY(read.fault && read.fault->cause == Cause::YamlExpansion);
        QVERIFY(read.fault->size > read.fault->limit && read.keys.size() < 200'000);
    }

    void aPasswordWithoutQuotesIsNotShown()
    {
        for (const char *text : {"password: *hunter2\n", "password: !hunter2\n"}) {
            const TextImport read(text, "y");
            QVERIFY(read.fault && !read.fault->detail.contains(u"hunt"));
        }
    }

    void settings_data()
    {
        addColumns();
        row("env", "# c\r\nexport A=1\r\n\r\n B = two words  # c\r\nC=#fff\r\nD=\r\nE=$A,x=y",
            "A=1|B=two words|C=#fff|D=|E=$A,x=y");
        row("env quotes", "A=\"x\\n\\\"\\q $B\" # c\nB='\\n # x'\nC=\"1\n2\"\nD='it'\\''s'\nE=C:\\new\\\n",
            "A=x\n\"\\q $B|B=\\n # x|C=1\n2|D=it's|E=C:\\new\\");
        row("env, joined",
            "A=1\n\xef\xbb\xbf"
            "B=2\n",
            "A=1|B=2");
        row("env by its name", "a.b=\"1\"\n", "a.b=1", ".env.local");
        refused("env without a sign", "A=1\nB\n", Cause::NoAssignment, 2);
        refused("env with an open quote", "A=1\nB=\"2\nC=\"3\"\n", Cause::OpenQuote, 2);
        refused("env with doubled quotes", "A=\"say \"\"hi\"\"\"\n", Cause::TextAfterQuote, 1);
        row("properties", "! c\na.b = 1 # x \nc:2\nd 3\ne\n# c \\\nf=x,\\\n    y\ng=\\\\\nh=\"q\"\n",
            "a.b=1 # x |c=2|d=3|e=|f=x,y|g=\\|h=\"q\"", "app.properties");
        row("escapes", "a\\ \\=b=\\u00fc\\ud83d\\ude00\\t\\q\n", "a =b=ü😀\tq", "app.properties");
        row("colons", "a: \"1\"\n", "a=\"1\"", "app.properties");
        row("the same in both", "a.b = 1\nc=x y\n", "a.b=1|c=x y");
        refused("different in both", "a.b=1\nc.d=\"2\"\n", Cause::EnvOrProperties, 2);
        refused("a path", "a=1\nb=C:\\users\n", Cause::BadUnicodeEscape, 2, "app.properties");
        refused("half a character", "a=\\ud83d\n", Cause::BadUnicodeEscape, 1, "app.properties");
    }

    void settings() { compareRow(); }

    void sections_data()
    {
        addColumns();
        row("TOML", "v = 1.10\n[a.b]\nc = 'x\\n' # c\nd = \"\\u00fc\"\ne = 1979-05-27\n[f]\n",
            "v=1.10|a/b/c=x\\n|a/b/d=ü|a/b/e=1979-05-27|f={}");
        row("TOML lists", "l = ['a',\n 2]\n[[s]]\nn = 1\n[[s]]\nn = 2\n",
            "l=[\"a\", 2]|s=[{\"n\": 1}, {\"n\": 2}]");
        row("TOML with paths", "\"/a\" = \"1,5\"\n\"/b\" = \"2,5\"\n", "/a=1,5|/b=2,5", "keys.toml");
        row("INI", "; c\r\n[a.b]\r\nc = two words\r\nd: \"x ; y\"\r\nswitch\r\n[empty]\r\n[a.b]\r\ne=010\r\n",
            "a.b/c=two words|a.b/d=x ; y|a.b/switch=|a.b/e=010");
        row("INI by its name", "[a.b]\nc=1\n", "a.b/c=1", "shop.ini");
        row("a late section", "a.b=x\n[more]\nc=2\n", "a.b=x|more/c=2");
        row("a title in brackets", "[Report]\nkey,value\n/a,x=1\n", "/a=x=1");
        row("a section in a value of .env", "A=\"\n[b]\nc\"\n", "A=\n[b]\nc");
        refused("TOML without quotes", "[a]\nb = 1\nc = x\n", Cause::Undecodable, 3, "k.toml");
        refused("TOML with a name twice", "a = 1\na = 2\n", Cause::Undecodable, 2, "k.toml");
        refused("TOML without a name", "a = 1\n'' = 2\n", Cause::RowWithoutKey, 2, "k.toml");
        refused("INI with an open section", "[a]\nb=1\n[c\n", Cause::Undecodable, 3, "k.ini");
    }

    void sections() { compareRow(); }

    void sectionsAreReadAsChosen()
    {
        const QByteArray text = "[a]\nb = 1\n\nc = x ; y\n";
        QCOMPARE(TextImport(text, "s", {.joiner = '.'}).text(), "a.b=1|a.c=x");
        QCOMPARE(TextImport(text, "s", {.splitsNested = false}).text(), "a={\"b\": 1, \"c\": \"x\"}");
        const TextImport read(text, "s");
        QVERIFY(read.facts.hasNested && read.keys.size() == 2 && read.keys[1].line == 4);
        QCOMPARE(read.facts.doubtfulLine, 4);
        QCOMPARE(TextImport("[a]\nb=\"1\"\nc=C:\\x\\\nd=2", "s").facts.doubtfulLine, 3);
        QCOMPARE(TextImport("[a]\nb=x\n; c\nd=\n", "s").facts.doubtfulLine, 0);
    }

    void aLimitIsNamed()
    {
        const TextImport deep("a = 1\nb = " + QByteArray(300, '['), "k.toml");
        QCOMPARE(deep.text(), TextImport::refusal(Cause::JsonTooDeep, 2));
        QCOMPARE(deep.fault.value_or(ImportFault()).limit, 200);
        const TextImport large(QByteArray("a=1\n").repeated(1'400'000), "k.ini");
        QCOMPARE(large.fault.value_or(ImportFault()).text.limit, 5 * 1024 * 1024);
        QCOMPARE(TextImport("key,value,ttl\n/a,1,9000000001\n", "t", {.takesTtl = true}).text(),
                 TextImport::refusal(Cause::LongTtl, 2));
        QCOMPARE(TextImport("{\"key\":\"a\",\"value\":\"\",\"ttl\":1e10}", "t").text(),
                 TextImport::refusal(Cause::LongTtl, 1));
    }

    void unusedColumnsAreNamedAndTheTtlIsChosen()
    {
        const QByteArray table = "note,key,blank,value,TTL\n,/a,,1,90\nx,/b,,2,\n,/c,,3,0\n";
        const auto seconds = [](const TextImport &read) {
            QList<qint64> all;
            for (const ImportedKey &key : read.keys)
                all += key.seconds;
            return all;
        };
        const TextImport plain(table, "t");
        QVERIFY(plain.facts.hasTtlColumn);
        QCOMPARE(plain.facts.unusedColumns, (QList<int>{0, 4}));
        QCOMPARE(seconds(plain), (QList<qint64>{0, 0, 0}));
        const TextImport expiring(table, "t", {.takesTtl = true});
        QCOMPARE(expiring.facts.unusedColumns, QList<int>{0});
        QCOMPARE(seconds(expiring), (QList<qint64>{90, 0, 0}));
        for (const char *cell : {"soon", "-1", "1.5", "unknown"})
            QCOMPARE(TextImport(table + ",/d,,4," + cell, "t", {.takesTtl = true}).text(),
                     TextImport::refusal(Cause::BadTtl, 5));
        const TextImport ours("key,value,format,revision,ttl\n/a,1,Text,2,60\n", "t");
        QVERIFY(ours.facts.unusedColumns.isEmpty() && !ours.facts.hasTtlColumn);
    }

    void filesOfOtherPrograms()
    {
        const auto read = [](const char *name, const ImportChoice &choice = {}) {
            QFile file(dataPath(u"inputs/import/"_s + QString::fromUtf8(name)));
            return TextImport(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray(), name, choice);
        };
        QCOMPARE(read("with-ttl.csv").facts.unusedColumns, QList<int>{2});
        QCOMPARE(read("with-ttl.csv", {.takesTtl = true}).keys.at(0).seconds, 90);
        QCOMPARE(read("backticks.env").text(), "GREETING=`good \"day\"`");
        QCOMPARE(read("backticks.env").facts.backtickLine, 1);
        QCOMPARE(TextImport("A='`x`'\nB=1 # `y`\n", ".env").facts.backtickLine, 0);
        QCOMPARE(read("gateway-list.json").text(),
                 "/apisix/routes/loans={\"id\":\"loans\",\"uri\":\"/loans/*\"}");
    }

    void theChoiceSettlesSettings()
    {
        QCOMPARE(TextImport("a.b=\"1\"\n", "s", {ImportFormat::Env}).text(), "a.b=1");
        QCOMPARE(TextImport("a.b=\"1\"\n", "s", {ImportFormat::Properties}).text(), "a.b=\"1\"");
    }

    void otherPrograms_data()
    {
        addColumns();
        row("workbench", "2F612F62\r\nff31\r\n2F612F63\r\n\r\n\r\n",
            "/a/b=\xff"
            "1|/a/c=");
        refused("cut short", "2F612F62\n31\n2F612F63\n", Cause::KeyWithoutValue, 3);
        refused("not hex", "2F61\n3x\n", Cause::NotHex, 2, "k.ewkv");
        refused("plain", "/a\n{\"x\":1,\"y\":2}\n/b\nx: 1\ny=2\n", Cause::PlainOutput, 0, "dump.txt");
        refused("plain, after a prompt", "[ops@oven ~]$ sudo etcdctl --user a get /a\n/a\nx: 1\n",
                Cause::PlainOutput, 0);
        refused("plain, misnamed", "/a\n1\n", Cause::PlainOutput, 0, "dump.csv");
        refused("plain, with commas", "/peers\na/1,b/2\n", Cause::PlainOutput, 0);
        refused("plain, with URLs", "peers\nhttp://a,http://b\n", Cause::PlainOutput, 0);
        refused("plain words", "cafe\n1234\nfoo\nbar\n", Cause::PlainOutput, 0);
        refused("only keys", "/a\n\n/b\n\n", Cause::PlainOutput, 0);
        refused("fields", "\"ClusterID\" : 1\n\"MemberID\" : 2\n\"Key\" : \"/a\"\n", Cause::PlainOutput, 0);
        refused("hex", "\\x2f\\x61\n\\x31\n", Cause::PlainOutput, 0);
        refused("prose", "Dear all\nhere are the keys\n", Cause::UnknownFormat, 0);
        refused("our script", "#!/bin/sh\n# {\"format\":\"etcdscope-export\"}\nlease=\n",
                Cause::UnknownFormat, 0);
    }

    void otherPrograms() { compareRow(); }

    void sharedExamples()
    {
        const QString folder = dataPath(u"inputs/keys"_s);
        const std::vector<std::pair<const char *, QByteArray>> examples{
            {"etcdctl.txt", TextImport::refusal(Cause::PlainOutput)},
            {"flat.yaml", "/shop/colour=green|/shop/port=8080"},
            {"nested.yaml", "shop/colour=green|shop/port=8080"},
            {"sheet.csv", "/shop/colour=green"},
            {"sheet-semicolon.csv", "/shop/colour=green|/shop/city=Zürich"},
            {"shop.env", "COLOUR=green|PORT=8080"},
            {"shop.properties", "shop.colour=green"},
            {"workbench.ewkv", "/shop/colour=green"}};
        for (const auto &[name, result] : examples) {
            QFile file(folder + u'/' + QString::fromUtf8(name));
            QVERIFY2(file.open(QIODevice::ReadOnly), name);
            const QByteArray bytes = file.readAll();
            QCOMPARE(TextImport(bytes, name).text(), result);
            QCOMPARE(TextImport(bytes, "unnamed").text(), result);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestTextFormats, QCoreApplication)
#include "tst_textformats.moc"
