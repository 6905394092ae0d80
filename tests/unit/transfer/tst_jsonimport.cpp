// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/stoptoken.h"
#include "core/transfer/copyjob.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/import/jsonreaders.h"
#include "core/transfer/import/jsonstream.h"
#include "core/transfer/import/recognition.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/notation.h"
#include "tests/support/mutatedbytes.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>

using namespace etcdscope;

/// Files of JSON through FileSource. In the texts of this test, ' stands for ".
class TestJsonImport : public QObject
{
    Q_OBJECT

    using Cause = ImportFault::Cause;
    using Pairs = std::map<QByteArray, QByteArray>;

    struct Outcome
    {
        QByteArray listing; ///< "key=value@seconds;" for each; "key?;" for one without a value
        Pairs pairs;
        SourceFacts first;
        SourceFacts last;
        std::optional<TransferFailure> failure;
    };

    static QByteArray json(QByteArray text) { return text.replace('\'', '"'); }

    [[nodiscard]] QString saved(const QByteArray &bytes, const char *name = "keys") const
    {
        QFile file(m_folder.filePath(QLatin1String(name)));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }

    static Outcome outcomeOf(const SourceChoice &choice)
    {
        Outcome outcome;
        const std::unique_ptr<KeySource> source = KeySource::open(choice, nullptr);
        Result<SharedPart> part = awaited(source->next());
        outcome.first = source->facts();
        for (; part && *part; part = awaited(source->next())) {
            const SourcePart &keys = **part;
            for (qsizetype i = 0; i < keys.keys.size(); ++i) {
                const Entry entry = keys.keys.entry(i);
                const qint64 seconds = keys.seconds[size_t(i)];
                outcome.pairs[entry.key] = entry.value;
                outcome.listing += entry.key;
                if (entry.kind == Entry::Kind::Value)
                    outcome.listing +=
                        (std::ranges::count(keys.withoutValue, i) > 0 ? '?' : '=') + entry.value;
                outcome.listing += (seconds == 0 ? QByteArray() : '@' + QByteArray::number(seconds)) + ';';
            }
        }
        outcome.last = source->facts();
        if (!part)
            outcome.failure = source->failure();
        return outcome;
    }

    [[nodiscard]] Outcome imported(const QByteArray &text, const ImportChoice &choice = {}) const
    {
        return outcomeOf({.file = saved(json(text)), .import = choice});
    }

    static QByteArray head(const QByteArray &prefix, int keys)
    {
        return "{'format':'etcdscope-export','version':1,'cluster':'0b','revision':4,'prefix':'" + prefix +
               "','keys':" + QByteArray::number(keys) + "}\n";
    }

    static QByteArray answer(const QByteArray &kvs, const QByteArray &rest = {})
    {
        return "{'header':{'cluster_id':13273773064722767596,'revision':4,'raft_term':2},'kvs':[" + kvs +
               ']' + rest + "}\n";
    }

    /// Some are longer than a piece of TextInput, so that its ends fall into escapes.
    static QByteArray randomBytes(QRandomGenerator &random, bool isText)
    {
        const QByteArrayList letters{"a",  "/",  " ", "\"", "\\",           "\n",           "\r\n",
                                     "\r", "\t", "ü", "😀",  "\xef\xbb\xbf", "\xe2\x80\xa8", QByteArray(1, 0),
                                     "```"};
        QByteArray bytes;
        for (int left = random.bounded(random.bounded(40) == 0 ? 50'000 : 12); left > 0; --left)
            bytes +=
                isText ? letters[random.bounded(letters.size())] : QByteArray(1, char(random.bounded(256)));
        return bytes;
    }

    static QByteArray fileOf(ImportFormat format, const Pairs &pairs)
    {
        using enum ImportFormat;
        const auto encoded = [](const QByteArray &bytes) -> QByteArray {
            return '"' + bytes.toBase64() + '"';
        };
        const auto wrapped = [&](const QByteArray &bytes) -> QByteArray {
            return json("{'encoding':'base64','data':") + encoded(bytes) + '}';
        };
        QByteArrayList items;
        for (const auto &[key, value] : pairs) {
            const bool isBundle = format == Dbx || format == TableCraft;
            const QByteArray name = isBundle                ? wrapped(key)
                                    : format == EtcdctlJson ? encoded(key)
                                                            : jsonQuoted(key);
            const QByteArray data = isBundle                             ? wrapped(value)
                                    : format == V2Dump || format == Json ? jsonQuoted(value)
                                                                         : encoded(value);
            if (format == Export) {
                SourcePart part{.keys = {}, .seconds = {0}};
                part.keys.append(key, value, {});
                appendKeyLine(items.emplace_back(), part, 0);
            } else if (format == Json) {
                items += name + ':' + data;
            } else {
                items += json(format == Consul ? "{'flags':0,'key':" : "{'key':") + name + json(",'value':") +
                         data + '}';
            }
        }
        const std::map<ImportFormat, QByteArray> frames{
            {EtcdctlJson, answer("*")},
            {V2Dump, "{'action':'get','node':{'dir':true,'nodes':[*]}}"},
            {Consul, "[*]"},
            {Dbx, "{'format':'dbx-etcd-bundle','entries':[*]}"},
            {TableCraft, "{'format':'tablecraft-keyspace','records':[*]}"},
            {Json, "{*}"}};
        return format == Export ? headLine({}, {}) + items.join()
                                : json(frames.at(format)).replace("*", items.join(','));
    }

    QTemporaryDir m_folder;

private slots:
    void formats_data()
    {
        using enum ImportFormat;
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<int>("format");
        QTest::addColumn<QByteArray>("listing");
        const auto row = [](const char *name, const QByteArray &text, ImportFormat format,
                            const char *listing) {
            QTest::newRow(name) << text << int(format) << json(listing);
        };
        const QByteArray lines = "{'key':'/s/a','value':'1'}\n{'key':'/s/b','value':'2'}\n";
        const char *const both = "/s/a=1;/s/b=2;";
        row("export", head("/s/", 2) + lines, Export, both);
        row("no head", lines, Export, both);
        row("one line", "{'key':'/s/a','value':'1'}", Export, "/s/a=1;");
        row("blank lines and CRLF", QByteArray("\n \n" + head("/s/", 2) + lines).replace("\n", "\r\n\r\n"),
            Export, both);
        row("fenced", "```json\n" + lines + "```\n", Export, both);
        row("pretty array", "[\n {\n  'value': '1',\n  'key': '/s/a'\n },\n {'key':'/s/b', 'value': '2'}\n]",
            Export, both);
        row("joined with itself", head("/s/", 2) + lines + "\xef\xbb\xbf" + head("/s/", 2) + lines, Export,
            both);
        row("jq {key,value}", "{'key':null,'value':null}\n" + lines, Export, both);
        row("jq --seq", "\x1e{'key':'/s/a','value':'1'}\n\x1e{'key':'/s/b','value':'2'}\n", Export, both);
        row("capitals", "[{'Key':'/s/a','Value':'1'}]", Export, "/s/a=1;");
        row("values without quotes", "{'key':'n','value':1.50e3}{'key':'o','value':{'a' : '\\ud83d'}}",
            Export, "n=1.50e3;o={'a' : '\\ud83d'};");
        row("escapes", "{'key':'\\/\\u00fc','value':'\\u20AC\\ud83d\\ude00\\t\\u0041'}", Export, "/ü=€😀\tA;");
        row("expiry", "{'key':'a','value':'','lease':'1f','ttl':6e1}{'key':'b/','directory':true,'ttl':0}",
            Export, "a=@60;b/@-1;");
        row("no padding", "{'keyBase64':'YQ','valueBase64':'YWI'}", Export, "a=ab;");
        row("keys that could be Base64", "{'key':'name','value':'true'}{'key':'/app/one','value':'test'}",
            Export, "name=true;/app/one=test;");

        const QByteArray a = "{'key':'L3MvYQ==','mod_revision':2,'value':'MQ=='}";
        const QByteArray b = "{'key':'L3MvYg==','mod_revision':3,'value':'Mg=='}";
        row("etcdctl", answer(a + ',' + b), EtcdctlJson, both);
        row("etcdctl joined", answer(a) + answer(b), EtcdctlJson, both);
        row("etcdctl without keys", "{'header':{'cluster_id':1,'revision':1}}", EtcdctlJson, "");
        row("jq .kvs", '[' + a + ',' + b + ']', EtcdctlJson, both);
        row("jq .kvs[] {key,value}", "{'key':'L3MvYQ==','value':'MQ=='}{'key':'L3MvYg==','value':'Mg=='}",
            EtcdctlJson, both);
        row("jq @base64d", "{'key':'/s/a','mod_revision':2,'value':'1'}", Export, "/s/a=1;");
        row("empty value first", answer("{'key':'Lw=='}," + a), EtcdctlJson, "/=;/s/a=1;");
        row("keys only", answer("{'key':'Lw=='}"), EtcdctlJson, "/?;");
        row("keys only between values", answer(a) + answer("{'key':'eA=='}") + answer("{'key':'eQ=='}," + b),
            EtcdctlJson, "/s/a=1;x?;y=;/s/b=2;");
        row("rounded lease", answer("{'key':'YQ==','value':'MQ==','lease':7.587869432817254e+18}"),
            EtcdctlJson, "a=1@-1;");

        row("v2",
            "{'action':'get','node':{'dir':true,'nodes':[{'key':'/d','dir':true,'ttl':60,'nodes':[{'key':'/d/"
            "a',"
            "'value':'1','ttl':90},{'key':'/d/b','value':'','ttl':5}]},{'key':'/e','dir':true}]}}",
            V2Dump, "/d/a=1@60;/d/b=@5;/e/;");
        row("v2 sorted by jq",
            "{'action':'get','node':{'dir':true,'expiration':'x','key':'/d','nodes':[{'key':'/d/"
            "a','value':'1'}],'ttl':60}}",
            V2Dump, "/d/a=1@60;");
        row("v2 with the name last",
            "{'action':'get','node':{'dir':true,'ttl':60,'nodes':[{'key':'/d/a','value':'1'}],'key':'/d'}}",
            V2Dump, "/d/a=1@60;");
        row("directory with a TTL",
            head("/", 4) + "{'key':'/d/','directory':true,'ttl':60}{'key':'/d/a','value':'1'}"
                           "{'key':'/d/b','value':'2','ttl':5}{'key':'/dd','value':'3'}",
            Export, "/d/a=1@60;/d/b=2@5;/dd=3;");
        row("v2 with a remark", "{'remark':1,'node':{'key':'/a','value':'1','modifiedIndex':4}}", V2Dump,
            "/a=1;");
        row("etcdctl with a remark", answer(a, ",'remark':1"), EtcdctlJson, "/s/a=1;");
        row("jq {kvs}", "{'kvs':[{'key':'YQ==','value':'MQ=='}]}", EtcdctlJson, "a=1;");
        row("flags as text", "[{'key':'a','flags':'0','value':'MQ=='}]", Consul, "a=1;");
        row("version 1.0", "{'format':'etcdscope-export','version':1.0}" + lines, Export, both);
        row("v2 empty", "{'action':'get','node':{'dir':true}}", V2Dump, "");
        row("Consul", "[{'key':'s/','flags':0,'value':''},{'key':'s/a','flags':0,'value':'MQ=='}]", Consul,
            "s/=;s/a=1;");
        row("Consul's API", "[{'LockIndex':0,'Key':'a','Flags':0,'Value':null}]", Consul, "a=;");
        const QByteArray entry =
            "{'key':{'encoding':'utf8','data':'a'},'value':{'encoding':'base64','data':'MQ=='}";
        row("dbx",
            "{'format':'dbx-etcd-bundle','version':1,'entries':[" + entry + ",'metadata':{'lease':'7'}}]}",
            Dbx, "a=1@-1;");
        row("TableCraft",
            "{'format':'tablecraft-keyspace','namespace':{'encoding':'utf8','data':'/s/'},'records':[" +
                entry + ",'revision':{'lease':'0'}}]}",
            TableCraft, "/s/a=1;");
        row("namespace last", "{'records':[" + entry + "}],'namespace':{'encoding':'utf8','data':'/s/'}}",
            TableCraft, "/s/a=1;");

        row("flat", "{'/s/a':'1','/s/b':2}", Json, both);
        row("nested",
            "{'s':{'a':{'b':18446744073709551615},'l':[1, {'x':2}],'n':null,'e':{}},'t/':{'u':true}}", Json,
            "s/a/b=18446744073709551615;s/l=[1, {'x':2}];s/n=null;s/e={};t/u=true;");
        row("a setting called key", "{'key':'k','value':'v','host':'h'}", Json, "key=k;value=v;host=h;");
        row("a setting called node", "{'action':'start','node':{'key':'k'}}", Json,
            "action=start;node/key=k;");
        row("a setting called header", "{'header':{'x':1},'kvs':'y'}", Json, "header/x=1;kvs=y;");
    }

    void formats()
    {
        QFETCH(QByteArray, text);
        const Outcome outcome = imported(text);
        QVERIFY(!outcome.failure);
        QTEST(int(outcome.first.import.used.format.value()), "format");
        QTEST(outcome.listing, "listing");
    }

    void faults_data()
    {
        using enum ImportFault::Cause;
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<int>("cause");
        QTest::addColumn<QString>("place");
        const auto row = [](const char *name, const QByteArray &text, Cause cause, const char *place) {
            QTest::newRow(name) << text << int(cause) << QString::fromUtf8(place);
        };
        const auto second = [&](const char *name, const char *line, Cause cause, const char *place) {
            row(name, head("", 1) + line + '\n', cause, place);
        };
        row("empty", "\n \n", Empty, "0 ");
        second("half", "{'key':'a','value':'\\ud83d'}", HalfCharacter, "2 \\ud83d");
        second("other half", "{'key':'a','value':'\\ude00\\ud83d'}", HalfCharacter, "2 \\ude00");
        second("comma after a line", "{'key':'a','value':'x'},", TrailingComma, "2 ");
        second("comma in an object", "{'key':'a','value':'x',\n}", TrailingComma, "2 ");
        second("no comma", "{'key':'a'\n'value':'x'}", JsonSyntax, "3 \"");
        second("comment", "# colours", JsonComment, "2 #");
        row("comment first", "// colours\n{'a':1}", JsonComment, "1 /");
        second("cut off", "{'key':'a','value':'x", JsonCutOff, "2 ");
        row("cut off between keys", answer("{'key':'YQ==','value':'MQ=='}").chopped(3), JsonCutOff, "1 ");
        second("curly quotes", "{“key”:1}", WrongQuotes, "2 ");
        second("no quotes", "{'key':'a','value':green}", WrongQuotes, "2 ");
        second("line end", "{'key':'a','value':'x\ny'}", RawControl, "2 ");
        second("path", "{'key':'a','value':'C:\\pki'}", BadEscape, "2 ");
        second("number", "{'key':'a','value':007}", BadNumber, "2 ");
        second("sign", "{'key':'a','value':+7}", BadNumber, "2 ");
        second("longer word", "{'key':'a','value':nullable}", WrongQuotes, "2 ");
        second("bare name", "{'key':'a',\n1:'x'}", WrongQuotes, "3 ");
        second("no colon", "{'key' 1}", JsonSyntax, "2 1");
        second("no object", "'a'", NoObject, "2 ");
        second("no value", "{'key':'a','value':null}", MissingMember, "2 value");
        second("typing error", "{'key':'a','valeu':'x'}", UnknownMember, "2 valeu");
        second("two values", "{'key':'a','value':'x','valueBase64':'eA=='}", MemberTwice, "2 value");
        second("negative", "{'key':'a','value':'x','ttl':-1}", BadMember, "2 ttl");
        second("Base64", "{'key':'a','valueBase64':'x y'}", BadBase64, "2 valueBase64");
        second("Latin-1", "{'key':'a','value':'Z\xfcrich'}", Text, "2 ");
        row("decoded by jq", answer("{'key':'YQ==','value':'green'}"), BadBase64, "1 value");
        row("a warning of etcdctl", "{'level':'warn'}\n" + answer(""), UnknownMember, "1 level");
        row("version", "{'format':'etcdscope-export','version':2}", UnknownVersion, "1 2");
        row("encoding", "{'entries':[{'key':{'encoding':'rot13','data':'n'}}]}", UnknownEncoding, "1 rot13");
        row("deep", "{'a':" + QByteArray(JsonStream::maxDepth, '['), JsonTooDeep, "1 ");
    }

    void faults()
    {
        QFETCH(QByteArray, text);
        const Outcome outcome = imported(text);
        QVERIFY(outcome.failure && outcome.failure->cause == TransferFailure::Cause::Import);
        const ImportFault &fault = outcome.failure->import;
        QTEST(int(fault.cause), "cause");
        QTEST(QString(QString::number(fault.line) + u' ' + fault.detail), "place");
        QVERIFY(outcome.first.import.used.format || fault.cause == Cause::Empty);
    }

    void aValueBeyondTheLimitIsRefused()
    {
        const QByteArray text = json("{'a':'") + QByteArray(JsonStream::maxValueBytes + 1, 'x') + json("'}");
        const std::unique_ptr<KeyReader> reader =
            jsonReader({}, {.format = ImportFormat::Json, .pasted = text});
        QVERIFY(!reader->next() && reader->fault() && reader->fault()->cause == Cause::LongValue);
        QCOMPARE(reader->fault()->limit, JsonStream::maxValueBytes);
    }

    void theProposedPrefixLeavesNoKeyOut()
    {
        const QByteArray first = head("/s/a/", 1) + "{'key':'/s/a/1','value':''}\n";
        QCOMPARE(imported(first).first.prefix, "/s/a/");
        const Outcome joined = imported(first + head("/s/b/", 3) + "{'key':'/s/b/1','value':'','note':1}\n");
        QCOMPARE(joined.first.prefix, "/s/");
        QCOMPARE(joined.last.keys, 4);
        QCOMPARE(joined.last.import.unusedMembers, QStringList{QStringLiteral("note")});
        QCOMPARE(imported(first + "{'key':'other','value':''}").first.prefix, "");
        QCOMPARE(imported("{'key':'other','value':''}\n" + first).first.prefix, "");
        const Outcome twice = imported(first + first);
        QVERIFY(twice.last.keys == 1 && twice.last.import.repeatedKeys == 1);
    }

    void aDumpThatJqHasHalfDecodedIsNoticed()
    {
        const auto isNoticed = [this](const QByteArray &text) {
            return imported(text).last.import.mayBeHalfDecoded;
        };
        const QByteArray keysDecoded = "{'key':'/a','mod_revision':2,'value':'ODA4MA=='}\n";
        QVERIFY(isNoticed(keysDecoded));
        QVERIFY(!isNoticed(keysDecoded + "{'key':'/b','value':'green'}"));
        QVERIFY(!isNoticed("{'key':'/a','value':'8080'}"));
        QVERIFY(isNoticed(answer("{'key':'YQ==','value':'8080'},{'key':'Yg==','value':'true'}", "")));
        QVERIFY(!isNoticed(answer("{'key':'YQ==','value':'8080'},{'key':'Yg==','value':'ODA4MA=='}", "")));
        QVERIFY(!isNoticed(answer("{'key':'YQ==','value':'b25l'}", "")));
    }

    void whatADumpLeavesUnknown()
    {
        const QByteArray page = answer("{'key':'YQ==','lease':5}", ",'more':true,'count':2");
        const Outcome limited = imported(page);
        QVERIFY(limited.first.import.hasNoValues && limited.last.import.isPartial);
        QCOMPARE(limited.first.clusterId, 13273773064722767596U);
        QCOMPARE(limited.last.import.unknownTtls, 1);
        QVERIFY(!imported(page + answer("{'key':'Yg=='}", ",'count':1")).last.import.isPartial);
        QVERIFY(imported(page + answer("", ",'count':0")).last.import.isPartial);
        QCOMPARE(imported(page, {.emptiesKeys = true}).listing, "a=@-1;");
    }

    void theChoiceChangesTheReading()
    {
        const QByteArray nested = "{'a':1,'s':{ 'b':2}}";
        QVERIFY(imported(nested).first.import.hasNested &&
                !imported("{'a':[1],'b':{}}").first.import.hasNested);
        QCOMPARE(imported(nested, {.joiner = '.'}).listing, "a=1;s.b=2;");
        const Outcome whole = imported(nested, {.splitsNested = false});
        QVERIFY(whole.first.import.hasNested && whole.listing == json("a=1;s={ 'b':2};"));
        QCOMPARE(imported("{'key':'k','value':'v'}", {.format = ImportFormat::Json}).listing,
                 "key=k;value=v;");
        QCOMPARE(imported("{'a':'\xfc'}", {.charset = Charset::Latin1}).listing, "a=ü;");
        QVERIFY(recogniseFormat("{a: 1}\n", QStringLiteral("a.yaml.gz")) == ImportFormat::Yaml);
        QVERIFY(recogniseFormat(json("{'a': 1}"), QStringLiteral("a.csv")) == ImportFormat::Json);
    }

    void aKeyWithTwoValuesIsRefusedInEveryFormat()
    {
        QByteArray shuffled; // enough for the table of hashes to grow
        for (int i = 0; i < 5'000; ++i)
            shuffled += "{'key':'" + QByteArray::number(i * 7 % 5'000) + "','value':'x'}\n";
        QCOMPARE(imported(shuffled + shuffled).pairs.size(), 5'000U);
        const auto lines = [this](const QByteArray &text) {
            const TransferFailure failure = imported(text).failure.value_or(TransferFailure());
            return failure.cause != TransferFailure::Cause::RepeatedKey
                       ? QByteArray()
                       : failure.key + ' ' + QByteArray::number(failure.firstLine) + ' ' +
                             QByteArray::number(failure.line);
        };
        QCOMPARE(lines(shuffled + "{'key':'14','value':'y'}"), "14 3 5001");
        QCOMPARE(lines(head("", 2) + "{'key':'a','value':'old'}\n{'key':'a','value':'new'}"), "a 2 3");
        QCOMPARE(lines("{'key':'a','value':''}\n{'key':'a','value':'','ttl':5}"), "a 1 2");
        QCOMPARE(lines("{'a/b':1,\n'a':{\n'b':2}}"), "a/b 1 3");
        QCOMPARE(lines("key,value\na,1\nb,2\na,3\n"), "a 2 4");
    }

    void theLastValueWinsIfThatIsChosen()
    {
        const auto read = [this](const QByteArray &text) {
            return outcomeOf({.file = saved(text), .import = {.lastWins = true}});
        };
        QCOMPARE(read("a: 1\nb: 2\na: 3\n").listing, "b=2;a=3;");
        QCOMPARE(read("[s]\na=x\n[s]\na=y\n").listing, "s/a=y;");
        QRandomGenerator random(testSeed(3));
        QByteArray text;
        Pairs pairs;
        for (int line = 0; line < 5'000; ++line) {
            const QByteArray name = 'A' + QByteArray::number(random.bounded(2'000));
            pairs[name] = QByteArray::number(line);
            text += name + '=' + pairs[name] + '\n';
        }
        const Outcome outcome = read(text);
        QVERIFY(!outcome.failure && outcome.pairs == pairs);
        QCOMPARE(outcome.listing.count(';'), std::ssize(pairs));
        QCOMPARE(outcome.last.import.replacedKeys, 5'000 - std::ssize(pairs));
    }

    void answersOfApisix()
    {
        const QByteArray item =
            "{'createdIndex':7,'value':{'id':1},'key':'/apisix/routes/1','modifiedIndex':8}";
        for (const QByteArray &text : {item, QByteArray("{'list':[" + item + "],'total':1}")}) {
            const Outcome outcome = imported(text);
            QCOMPARE(outcome.listing, json("/apisix/routes/1={'id':1};"));
            const ImportFacts &facts = outcome.last.import;
            QVERIFY(facts.used.format == ImportFormat::Apisix && !facts.isPartial &&
                    facts.unusedMembers.isEmpty());
        }
        QVERIFY(imported("{'total':11,'list':[" + item + "]}").last.import.isPartial);
        for (const char *empty : {"{'total':0,'list':[]}", "{'total':0,'list':{}}"})
            QVERIFY(!imported(empty).failure && imported(empty).listing.isEmpty());
        QCOMPARE(imported("{'list':[1],'total':1}").listing, "list=[1];total=1;");
        const auto failure = imported("{'list':[" + item + ",\n{'key':'/b'}]}").failure;
        QVERIFY(failure && failure->import.cause == Cause::MissingMember && failure->line == 2);
    }

    void aChangedFileIsNotCopied()
    {
        const SourceFacts facts = imported("{'a':1}").first;
        QVERIFY(
            !outcomeOf({.file = m_folder.filePath(QStringLiteral("keys")), .stamp = facts.stamp}).failure);
        for (const char *text : {"{'a':12}", "{'a':"}) {
            const Outcome outcome = outcomeOf({.file = saved(json(text)), .stamp = facts.stamp});
            QVERIFY(outcome.failure && outcome.failure->cause == TransferFailure::Cause::Changed);
        }
    }

    void cancellingEndsTheReading()
    {
        StopSource source;
        const QByteArray text = json(answer(QByteArray("{'key':'YQ=='},").repeated(50'000).chopped(1)));
        const std::unique_ptr<KeyReader> reader = openKeyReader(saved(text), {}, source.token());
        source.stop();
        int keys = 0;
        while (reader->next())
            ++keys;
        QVERIFY(keys < 10'000 && reader->fault() &&
                reader->fault()->text.cause == TextFault::Cause::Cancelled);
    }

    void aJobKeepsHowItsFileIsRead()
    {
        const ImportChoice choice{ImportFormat::Csv, Charset::Gbk, false, '.', ';', 3, 2, 0, true, true};
        for (const ImportChoice &one : {choice, ImportChoice(), ImportChoice{.takesTtl = true},
                                        ImportChoice{.lastWins = true}, ImportChoice{ImportFormat::Apisix}}) {
            CopyJob job{.source = {.ranges = KeyRange::prefix("/a/"), .import = one}};
            if (one.lastWins)
                job.source.query = {{QStringLiteral("a = 1")}};
            const std::optional<CopyJob> again = CopyJob::fromBytes(job.toBytes());
            QVERIFY(again && again->source.import == one && again->source.ranges == job.source.ranges);
            QVERIFY(again && again->source.query == job.source.query);
        }
    }

    void randomKeysComeBackExactly()
    {
        using enum ImportFormat;
        QRandomGenerator random(testSeed(7));
        for (const ImportFormat format : {Export, EtcdctlJson, V2Dump, Consul, Dbx, TableCraft, Json}) {
            const bool hasTextValues = format == V2Dump || format == Json;
            Pairs pairs;
            while (pairs.size() < 300) {
                const QByteArray key =
                    '/' + randomBytes(random, hasTextValues || format == Consul || random.bounded(2));
                pairs[key] = randomBytes(random, hasTextValues || random.bounded(2));
            }
            const Outcome outcome = outcomeOf({.file = saved(fileOf(format, pairs))});
            QVERIFY2(!outcome.failure && outcome.last.import.used.format == format && outcome.pairs == pairs,
                     QByteArray::number(int(format)).constData());
        }
    }

    void nestedValuesKeepTheirBytes()
    {
        const QByteArray deep = QByteArray(9'000, '[') + json("{'a':1e999}") + QByteArray(9'000, ']');
        const QByteArray halves = json(R"(['\ud83d', {'\ude00\\':'\ud83d\ude00\ud83d\n'}, -0.10])");
        const QByteArray text = json("{'a':") + deep + json(",'b':") + halves + '}';
        QCOMPARE(imported(text).pairs, (Pairs{{"a", deep}, {"b", halves}}));
    }

    void aTokenMayEndInAnyPiece()
    {
        const QByteArray list = json(R"([-12.50e+3, true,null, '\ud83d', {'':[]}])");
        const QByteArray members = json(R"('\u00fc\\':'\ud83d\ude00\'é',)"
                                        "\n'n':1234.50,\n'l':") +
                                   list + '}';
        constexpr qsizetype piece = qsizetype(64) * 1024;
        for (qsizetype padding = piece - members.size() - 8; padding < piece + 8; ++padding) {
            const QByteArray text = '{' + QByteArray(padding, '\n') + members;
            JsonStream stream([&] { return std::make_unique<TextInput>(text); });
            QVERIFY(stream.next());
            QByteArray read;
            for (stream.enter(); stream.next();) {
                read += QByteArray::number(stream.line() - padding) + stream.name() + '=';
                read += stream.readValue() + ';';
            }
            QVERIFY(!stream.fault());
            QCOMPARE(read, QByteArray("1ü\\=😀\"é;2n=1234.50;3l=" + list + ';'));
        }
    }

    /// JsonScanner is checked against the JSON test suite.
    void theStreamAgreesWithTheScanner()
    {
        const QByteArray seed = json("[{'a':[-0.5e+3,0,true,null],'\\u00fc\\n':{'b':'ü'}} , [],false]");
        QRandomGenerator random(testSeed(1));
        for (int run = 0; run < 5'000; ++run) {
            const QByteArray text = '[' + mutatedBytes(seed, random).replace('\r', ' ') + ']';
            JsonStream stream([&] { return std::make_unique<TextInput>(text); });
            const QByteArray taken = stream.next() ? stream.readValue() : QByteArray();
            QVERIFY2((!stream.fault() && taken == text) == !checkJson(text), text.toHex().constData());
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestJsonImport, QCoreApplication)
#include "tst_jsonimport.moc"
