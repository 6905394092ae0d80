// SPDX-License-Identifier: Apache-2.0
#include "core/text/charset.h"
#include "core/values/content/configfields.h"
#include "core/values/content/fields.h"
#include "core/values/preferences/preferences.h"
#include "core/values/validation/validator.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;

namespace {

/// Single quotes stand for double quotes, and backticks for single quotes.
QByteArray quoted(const char *text)
{
    return QByteArray(text).replace('\'', '"').replace('`', '\'');
}

Problems problemsOfEdit(const QByteArray &key, const char *previous, const QByteArray &value,
                        const Siblings &siblings = {})
{
    return validate(
               {value, {.key = key}, previous ? std::optional(quoted(previous)) : std::nullopt, siblings})
        .problems;
}

QString summaries(const Problems &problems, bool onlyNew = true)
{
    QStringList lines;
    for (const Problem &problem : problems) {
        if (problem.isNew || !onlyNew)
            lines += problemSummary(problem);
    }
    return lines.join(QLatin1String("; "));
}

struct EditCase
{
    const char *key;
    const char *previous; ///< null = the key is new
    const char *value;
    const char *summary = "";
    const char *fixed = nullptr;
};

const EditCase slips[] = {
    {"/k", "{'a':1}", "{'a':1,}", "syntax: invalid JSON in line 1", "{'a':1}"},
    {"/k", "{'a':1}", "{'a':1\n'b':2}", "syntax: invalid JSON in line 2", "{'a':1,\n'b':2}"},
    {"/k", "{'a':1}", "", "syntax: invalid JSON in line 1"},
    {"/k", "{'a':1}", "{'a':1} // x", "syntax: invalid JSON in line 1"},
    {"/k", nullptr, "{'host':'x'", "syntax: invalid JSON in line 1"},
    {"/k", nullptr, "{\\'heat\\': 200}", "syntax: invalid JSON in line 1", "{'heat': 200}"},
    {"/k", nullptr, "[\\'a\\', \\'b\\']", "syntax: invalid JSON in line 1", "['a', 'b']"},
    {"/k", nullptr, "[{\\'a\\':{\\'b\\':1}}]", "syntax: invalid JSON in line 1", "[{'a':{'b':1}}]"},
    {"/k", nullptr, "{\n  \\'a\\': 1,\n  \\'b\\': 2\n}\n", "syntax: invalid JSON in line 2",
     "{\n  'a': 1,\n  'b': 2\n}\n"},
    {"/k", nullptr, "{\\\\\\'a\\\\\\':1}", "syntax: invalid JSON in line 1", "{'a':1}"},
    {"/k", nullptr, "{\\'a\\':\\'\\\\\\'c:\\\\temp\\\\\\'\\'}", "syntax: invalid JSON in line 1",
     "{'a':'\\'c:\\\\temp\\''}"},
    {"/k", "{'a':'b'}", "{'a':\\'c\\'}", "syntax: invalid JSON in line 1", "{'a':'c'}"},
    {"/k", nullptr, "{\\'a\\':", "syntax: invalid JSON in line 1", "{\\'a\\':"},
    {"/k.json", nullptr, "host", "syntax: invalid JSON in line 1"},
    {"/k", "a: 1\nb: 2\n", "a: 1\n b: 2\n", "syntax: invalid YAML in line 2"},
    {"/k.yml", nullptr, "a: [1\n", "syntax: invalid YAML in line 2"},
    {"/k.xml", nullptr, "<a b}='1'/>", "syntax: invalid XML in line 1"},
    {"/k.yaml", nullptr, "# b: &gone 1\na: *gone\n", "syntax: invalid YAML in line 2"},
    {"/k.yaml", nullptr, "b: [\"x #y\", &here 1]\na: *here\n"},
    {"/k.yaml", nullptr, "a: &x 1\nb: *x\nc: *late\nd: &late 2\n", "syntax: invalid YAML in line 3"},
    {"/k.yaml", nullptr, "# &x\na: &x 1\nb: *x\nc: &y 2\nd: [*y, *x]\n"},
    {"/k.yaml", nullptr, "b: &nothing2 1\na: *nothing\n", "syntax: invalid YAML in line 2"},
    {"/k", "[db]\nhost = 'a'\n", "[db]\nhost = 'a\n", "syntax: invalid TOML in line 2"},
    {"/k", "<a><b>1</b></a>", "<a>\n<b>1</c></a>", "syntax: invalid XML in line 2"},
    {"/k.toml", nullptr, "a = 1 é\n", "syntax: invalid TOML in line 1"},
    {"/k.ini", nullptr, "[db\nport = 1\n", "syntax: invalid INI in line 1"},
    {"/k.ini", nullptr, "[db]\nport 1\n", "syntax: invalid INI in line 2"},
    {"/k.properties", nullptr, "a=1\nb=c:\\users\n", "syntax: invalid Properties in line 2"},
    {"/k.env", nullptr, "A=1\nB='x\nC='y'\n", "syntax: invalid .env in line 2"},
    {"/k", nullptr, "{'a':1,'b':{'a':2},'a':3}", "duplicate-key: duplicate key a in line 1"},
    {"/k", nullptr, "a: 1\nb: 2\na: 3\n", "duplicate-key: duplicate key a in line 3"},
    {"/k.toml", nullptr, "a = 1\na = 2\n", "duplicate-key: duplicate key a in line 2"},
    {"/k.ini", nullptr, "[s]\na=1\na=2\n", "duplicate-key: duplicate key a in line 3"},
    {"/k.properties", nullptr, "a.b=1\na.b=2\n", "duplicate-key: duplicate key a.b in line 2"},
    {"/k", "{'ttl':60}", "{'ttl':'30'}", "changed-type: string instead of number ttl in line 1",
     "{'ttl':30}"},
    {"/k", "{'v':'1'}", "{'v':2}", "changed-type: number instead of string v in line 1", "{'v':'2'}"},
    {"/k", "{'l':[1]}", "{'l':1}", "changed-type: number instead of list l in line 1"},
    {"/k.yaml", "r:\n- port: 1\n", "r:\n- port: 1\n- port: '2'\n",
     "changed-type: string instead of number port in line 3", "r:\n- port: 1\n- port: 2\n"},
    {"/k.toml", "a = 'é'\nn = 1\n", "a = 'é'\nn = '2'\n",
     "changed-type: string instead of number n in line 2", "a = 'é'\nn = 2\n"},
    {"/k.env", "PORT=1\n", "PORT=1o\n", "changed-type: string instead of number PORT in line 1"},
    {"/k", "<a p='1'/>", "<a p='x'/>", "changed-type: string instead of number p in line 1"},
    {"/k", "60", "'30'", "changed-type: string instead of number in line 1", "30"},
    {"/k", "true", "yes", "changed-type: string instead of boolean in line 1"},
    {"/k", "{'host':'a'}", "{'hots':'a'}", "near-miss-name: expected host, found hots in line 1",
     "{'host':'a'}"},
    {"/k", "{'synchronous_mode':true}", "{'synchronus_mode':true}",
     "near-miss-name: expected synchronous_mode, found synchronus_mode in line 1"},
    {"/k", "{'a':{'host':1},'b':{'host':1}}", "{'a':{'host':1},'b':{'host':1},'c':{'hots':1}}",
     "near-miss-name: expected host, found hots in line 1"},
    {"/k", "api", "api ", "whitespace: trailing whitespace in line 1", "api"},
    {"/k", nullptr, "10\n", "whitespace: trailing whitespace in line 1", "10"},
    {"/k", "api", "\tapi", "whitespace: leading whitespace in line 1", "api"},
    {"/k", "{'host':'a1'}", "{'host':'a1 '}", "whitespace: trailing whitespace host in line 1",
     "{'host':'a1'}"},
    {"/k", "api", "a\u200bpi", "invisible-character: invisible character U+200B in line 1", "api"},
    {"/k", "{'a':1}", "{'a':\u00a01}", "invisible-character: invisible character U+00A0 in line 1",
     "{'a': 1}"},
    {"/k.yaml", nullptr, "a: x\u00a0\n", "invisible-character: invisible character U+00A0 a in line 1",
     "a: x\n"},
    {"/k", "{'a':'b'}", "{“a”:“b”}", "smart-quotes: smart quotes in line 1", "{'a':'b'}"},
    {"/k.yaml", nullptr, "a: “b”\n", "smart-quotes: smart quotes a in line 1", "a: 'b'\n"},
    {"/k.toml", nullptr, "a = ‘b’\n", "smart-quotes: smart quotes in line 1", "a = `b`\n"},
    {"/k", nullptr, "Host(“shop”)", "smart-quotes: smart quotes in line 1", "Host('shop')"},
};

const EditCase harmlessEdits[] = {
    {"/k", "{'a':1}", "{'a':1.5,'b':null}\n"},
    {"/k", "{'a':null}", "{'a':'x'}"},
    {"/k", nullptr, "'{\\'a\\':1}'"},
    {"/k", nullptr, "{'a':'{\\'b\\':1}'}"},
    {"/k", nullptr, "[\\'`]+"},
    {"/k", "{'a':1,'a':2}", "{'a':1,\n'a':3}"},
    {"/k", "{'a':", "{'b':"},
    {"/k", "10\n", "11\n"},
    {"/k", "a b\n", "a c\n"},
    {"/k", nullptr, "A line of text\n"},
    {"/k.ini", nullptr, "[ req ]\na=1\n"},
    {"/k", "{'node1':1}", "{'node2':1}"},
    {"/k", "{'zone_a':1}", "{'zone_b':1}"},
    {"/k", "{'host':1}", "{'host':1,'hosts':2}"},
    {"/k", "{'ids':[1,'2']}", "{'ids':['3']}"},
    {"/k", "{'port':1}", "{'port':'${PORT}'}"},
    {"/k", "// c\n{'a':1}", "// c\n{'a':2}"},
    {"/k.json", "{'a':1 /* c */}", "{'a':2, /* c */}"},
    {"/k", nullptr, "{'a':1}\n{'a':2}\n"},
    {"/k.yaml", nullptr, "a: 1\n---\na: x\n"},
    {"/k.yaml", nullptr, "a: &x {b: 1}\nc:\n  <<: *x\n  <<: *x\n"},
    {"/k.yaml", "on: true\n", "on: yes\n"},
    {"/k", "1.2", "1.2.3"},
    {"/k", "name", "7"},
    {"/k", nullptr, "{'t':'Fehler in 3\u00a0Dateien gefunden'}"},
    {"/app.env", nullptr, "production"},
    {"/k", nullptr, "{'text':'He said “no”, l’été\u00a0!','prompt':'> '}"},
    {"/k.ini", nullptr,
     "[mysqld]\nskip-grant\n!include /x\nlist =\n  a b\n  c=d\n[Peer]\na=1\n[Peer]\na=2\n"},
    {"/k.env", "A=1\n", "export A='2' # c\nB=`it`\\``s`\n"},
    {"/k", "<a><b>1</b></a>", "<a><b>1</b><b>2</b></a>"},
    {"/k", nullptr, "Dear reader: this is prose.\nNote: it has: colons.\n"},
};

struct FileCase
{
    const char *key;
    QByteArray text; ///< not passed through quoted()
    const char *summary = "";
};

const char *const asTemplate = "not-checked: template";
const char *const asShell = "not-checked: unsupported syntax";

const FileCase files[] = {
    // A placeholder in a comment or a string excuses nothing.
    {"/k.json", R"({"hello": "Hi {{name}}" "bye": "Bye"})", "syntax: invalid JSON in line 1"},
    {"/k.json", R"({$schema": "a"})", "syntax: invalid JSON in line 1"},
    {"/k.yaml", "# {{ .Name }}\nshop:\n  port: 80\n host: web\n", "syntax: invalid YAML in line 4"},
    {"/k.yaml", "a: \"{{ x }}\"\nb: Hi {{ x }}\nc: |\n  {{ x }}\nd: [\n", "syntax: invalid YAML in line 6"},
    {"/k.yaml", "a:\n    b: 1\n  $ref: x\n", "syntax: invalid YAML in line 3"},
    {"/k.yaml", "a: 1\n b: 2\n{{ end }}\n", "syntax: invalid YAML in line 2"},
    {"/k.toml", "a = '''\n{{ x }}'''\nb = {{ c = 1 }\n", "syntax: invalid TOML in line 3"},
    {"/k.xml", "<!--\n{{ x }} -->\n<a b='{{ x }}'>{{ x }}</b>", "syntax: invalid XML in line 3"},
    {"/k.env", "A={{ x }}\nB=\"1\n", "syntax: invalid .env in line 2"},
    // Real templates.
    {"/k.yaml", "a: 1\n{{- if .x }}\nb: 1\n{{- else }}\n- c\n{{- end }}\n", asTemplate},
    {"/k.yaml", "port: {{ .Values.port }}\n", asTemplate},
    {"/k.yaml", "url: @project.url@\n", asTemplate},
    {"/k.json", R"({"a": "{{ getv "/a" }}"})", asTemplate},
    {"/k.json", R"({"port": ${PORT}})", asTemplate},
    {"/k.toml", "port = <%= port %>\n", asTemplate},
    {"/k.ini", "[s]\n{% if x %}\na=1\n{% endif %}\n", asTemplate},
    // Conflicts, also where the syntax allows their markers.
    {"/k.yaml", "{{ if .x }}\n<<<<<<< HEAD\na: 1\n=======\n", "syntax: merge conflict marker in line 2"},
    {"/k.properties", "a=1\r\n>>>>>>> topic\r\n", "syntax: merge conflict marker in line 2"},
    {"/nginx.conf", "<<<<<<< HEAD\nlisten 80;\n", "syntax: merge conflict marker in line 1"},
    {"/README.md", "Title\n=======\nSee <<<<<<< HEAD\n"},
    // Duplicates.
    {"/k.yaml", "a: 1\nb: 1\nc: 1\na: 2\nb: 2\nc: 2\n",
     "duplicate-key: duplicate key a in line 4; duplicate-key: duplicate key b in line 5; "
     "duplicate-key: duplicate key c in line 6"},
    {"/my.cnf", "[mysqld]\nreplicate-do-db=a\nreplicate-do-db=b\nskip-grant\n[mysqld]\n"},
    {"/my.cnf", "[mysqld]\nport=1\nport=2\n", "duplicate-key: duplicate key port in line 3"},
    {"/start.ini", "--module=server\n--module=http\n--module=jsp\n"},
    {"/cobol.words", "word: a\nword: b\nword: c\n"},
    {"/php.ini", "[PHP]\nextension=a\nextension=b\nx=1\nx=2\n", "duplicate-key: duplicate key x in line 5"},
    {"/k.ini", "[s]\na=1\n[s]\na=2\n", "duplicate-key: duplicate key s in line 3"},
    {"/k.properties", "a=1\n#---\na=2\r\n!---\r\na=3\n"},
    {"/k.properties", "a=1\n#----\na=2\n", "duplicate-key: duplicate key a in line 3"},
    {"/k.env", "A=1\nA=${A}:2\nB=$A\nB=$A\n", "duplicate-key: duplicate key B in line 4"},
    {"/k.xml", "<a xmlns:n='u' xmlns:n='u'/>", "duplicate-key: duplicate key xmlns in line 1"},
    // Valid forms, and their broken neighbours.
    {"/k.toml", "a = {\n  b = 1, # c\n}\nat = 07:30\nd = 2026-01-31T07:30Z\ne = \"\\e\\x41\"\n"},
    {"/k.toml", "a+b = 1\n", "syntax: invalid TOML in line 1"},
    {"/k.toml", "[t.é]\n", "syntax: invalid TOML in line 1"},
    {"/k.toml", "a = 0x1p3\n", "syntax: invalid TOML in line 1"},
    {"/k.env", "A='it\\'s'\nB=`one\ntwo`\nHTTP_PROXY\nC: 1\nD='c:\\'\n"},
    {"/k.ini", "[s]\nhost=a\nport80\n", "syntax: invalid INI in line 3"},
    {"/k.ini", "[s]\nhost=a\npaths\n  b\n  c\n", "syntax: invalid INI in line 3"},
    {"/k.ini", "[s]\nhost=a\n [t]\nhost=b\n", "not-checked: unsupported syntax"},
    {"/hosts.ini", "[web]\nweb1\nweb2 port=80\n[db]\ndb1\n"},
    {"/k.yaml", "a: [::1, b]\nc: 1\n", "not-checked: unsupported syntax"},
    {"/k.yaml", "a: &b.c \"\\ud83d\\ude00\"\nd: *b.c\n", "not-checked: unsupported syntax"},
    {"/k.yaml", "a: [::1, b]\nc: 1\n d: 2\n", "syntax: invalid YAML in line 3"},
    // What only a shell reads, and mistakes beside it.
    {"/k.env", "set -a\r\nA=1\r\nset +a\r\n", asShell},
    {"/k.env", "A=a\\\nb\\\n  c\nB=1\n", asShell},
    {"/k.env", "A=\"$(cd \"$(dirname \"$(readlink -f \"$0\")\")\" && pwd)\"\nB=\"${C:-\"d e\"}\"\n", asShell},
    {"/k.env", "A=\"`cat \"a b\"`\"\nB=(\n  a\n  \"b c\"\n)\n", asShell},
    {"/k.env", "A=\"1\"; export A\nexport B=\"1\" C='2'\n", asShell},
    {"/k.env", ". ./base.env\nif [ -z \"$A\" ]; then\n  A=1\nfi\ncase $A in\n1) B=2 ;;\nesac\nunset A",
     asShell},
    {"/k.env", "export A=\"1\" \\\n  B=\"2\"\n", asShell},
    {"/k.env", "A=-v \\\n  --tag=a \\\n  --tag=b\n"},
    {"/k.env", "set=1\nsource = 2\nDIR=c:\\\nB=1\n"},
    {"/k.env", "set -a\nA=a\\\nb\nport 80\n", "syntax: invalid .env in line 4"},
    {"/k.env", "set -a\nA=\"1\nB=2\n", "syntax: invalid .env in line 2"},
    {"/k.env", "# c:\\\nport 80\n", "syntax: invalid .env in line 2"},
    {"/k.env", "A=\"$(cat \"a b)\"\n", "syntax: invalid .env in line 1"},
    {"/k.env", "settings 1\n", "syntax: invalid .env in line 1"},
    // Bad bytes.
    {"/k.ini", "[s]\ncity=K\xf6ln\n", "not-checked: not UTF-8"},
    {"/k.conf", "A=1\nCITY=K\xf6ln\n", "not-checked: not UTF-8"},
    {"/k.toml", "city='K\xf6ln'\n", "syntax: invalid TOML in line 1"},
    {"/k.properties", "city=K\xf6ln\ndir=c:\\users\n", "syntax: invalid Properties in line 2"},
    {"/k.xml", "<a>\xf6</a>", "syntax: invalid XML in line 1"},
    {"/k.xml", "<?xml version='1.0' encoding='utf-8'?><a>\xf6</a>", "syntax: invalid XML in line 1"},
    {"/k.xml", "<?xml version='1.0' encoding='GB2312'?><a>\xb1\xb1\xbe\xa9\n</b>\n\n",
     "syntax: invalid XML in line 2"},
    {"/k.xml", "<?xml version='1.0' encoding='KOI8-R'?><a>\xf6</a>", "not-checked: not UTF-8"},
    {"/k.xml", recodeFromUtf8("<?xml version='1.0' encoding='UTF-16LE'?><a/>", Charset::Utf16Le).bytes},
    {"/k.xml", QByteArray("<?xml version='1.0' encoding='ISO-8859-1'?><a/>") + '\0',
     "invisible-character: invisible character U+0000 in line 1"},
    {"/k.json", "{\"city\": \"K\xf6ln\"}", "syntax: invalid JSON in line 1"},
    {"/k.json", QByteArray("{\"a\": 1}\0", 9), "invisible-character: invisible character U+0000 in line 1"},
    {"/k.env", "A=1\n# K\xf6ln\n", "syntax: invalid .env in line 2"},
    {"/k.properties", "city=K\xf6ln\n", "not-checked: not UTF-8"},
    {"/k.xml", "<?xml version='1.0' encoding='ISO-8859-1'?><a>\xf6</a>"},
    {"/motd", "Hello from K\xf6ln\n", "not-checked: not UTF-8"},
    {"/logo.png", "\x89PNG\r\n\x1a\n"},
};

} // namespace

class TestValidator : public QObject
{
    Q_OBJECT

private slots:
    void namesEachSlipAndFixesIt()
    {
        QStringList wrong;
        for (const EditCase &slip : slips) {
            const Problems problems = problemsOfEdit(slip.key, slip.previous, quoted(slip.value));
            const QByteArray fixed =
                problems.value(0).fix.value_or(ProblemFix()).appliedTo(quoted(slip.value));
            if (summaries(problems) != QString::fromUtf8(slip.summary) ||
                (slip.fixed && fixed != quoted(slip.fixed)))
                wrong += QString::fromUtf8(slip.value + (" => " + fixed) + " : ") + summaries(problems);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void harmlessEditsPass()
    {
        QStringList wrong;
        for (const EditCase &edit : harmlessEdits) {
            if (const QString found = summaries(problemsOfEdit(edit.key, edit.previous, quoted(edit.value)));
                !found.isEmpty())
                wrong += QString::fromUtf8(edit.value) + QLatin1String(" : ") + found;
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void filesAndStoredValuesGetTheirVerdicts()
    {
        QStringList wrong;
        for (const FileCase &file : files) {
            for (const bool isFile : {true, false}) {
                const QString found =
                    summaries(checkedProblems(file.text, {.key = file.key}, {isFile}), false);
                if (found != QString::fromUtf8(file.summary))
                    wrong += QString::fromUtf8(file.text) + QLatin1String(" : ") + found;
            }
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void theModeDecidesWhatJsonMayHave()
    {
        // Whether it passes when stored, as a file, when stored and strict, and as a strict file.
        const auto passes = [](const char *key, const char *text) {
            QByteArray verdicts;
            for (const CheckMode mode : {CheckMode{}, {true}, {false, true}, {true, true}})
                verdicts += checkedProblems(quoted(text), {.key = key}, mode).isEmpty() ? 'y' : 'n';
            return verdicts;
        };
        QCOMPARE(passes("/k.json", "{'a':1 // c\n}"), "yynn");
        QCOMPARE(passes("/k.json", "{'a':1, // 'b':2\n}"), "ynnn");
        QCOMPARE(passes("/k.json", "{'a':1,}"), "nnnn");
        QCOMPARE(passes("/k.jsonc", "{'a':1,}"), "yyyy");
        QCOMPARE(passes("/k.json", "{'a':1}\n{'a':1}\n"), "yyyn");
        QCOMPARE(passes("/k.json", "{'a':1}\n{'a':\n"), "nnnn");
        QCOMPARE(passes("/k.json", "{'a':1, // why\n}"), "yynn");
        QCOMPARE(passes("/.eslintrc", "{'a':1 // c\n}"), "yynn");
        for (const char *const key : {"tsconfig.json", "/web/tsconfig.app.json", ".vscode/settings.json"}) {
            QCOMPARE(passes(key, "{'a':[1,],}"), "yynn");
            QCOMPARE(passes(key, "{'a':1, // 'b':2\n}"), "yynn");
            QCOMPARE(passes(key, "{'a':1 'b':2,}"), "nnnn");
        }
        QCOMPARE(passes("/mytsconfig.json", "{'a':1,}"), "nnnn");
        QCOMPARE(passes("/k.json", ""), "ynyn");
        QVERIFY(!problemsOfEdit("/k.json", nullptr, quoted("{'a':1 // c\n}")).isEmpty());
    }

    void onlyAStoredValueMayBeBinaryDespiteItsName()
    {
        const QByteArray sealed = QByteArray::fromHex("9f03e1077bff1200c4d8a91c5e02f7b3");
        QCOMPARE(summaries(checkedProblems(sealed, {.key = "/k.json"}, {}), false),
                 u"not-checked: not UTF-8");
        QCOMPARE(summaries(checkedProblems(sealed, {.key = "/k.json"}, {.isFile = true})),
                 u"syntax: invalid JSON in line 1");
    }

    void newerFormsHaveTheirValues()
    {
        const Datum env = decodeFields("A='it\\'s'\nB=`1\n2`\nHTTP_PROXY\nC: x\nD='c:\\'\n", {"env"}).datum;
        QByteArrayList words;
        for (const Datum &item : env.items)
            words += item.bytes();
        QCOMPARE(words.join('|'), "A|it's|B|1\n2|C|x|D|c:\\");
        QCOMPARE(withField(decodeFields("at = 07:30\n", {"toml"}), {"at"}, "08:00", true).bytes,
                 "at = 08:00\n");
    }

    void siblingsGiveFormatNamesAndTypes()
    {
        Siblings siblings;
        siblings.add(quoted("{'host':'192.0.2.1','ttl':60}"), {.key = "/www/x1"});
        siblings.add(quoted("{'host':'192.0.2.2'}"), {.key = "/www/x2"});
        const auto judged = [&siblings](const char *value, const char *key = "/www/x3") {
            return summaries(problemsOfEdit(key, nullptr, quoted(value), siblings));
        };
        QVERIFY(judged("192.0.2.3").startsWith(u"syntax: invalid JSON"));
        QVERIFY(judged("{'hots':'a'}").startsWith(u"near-miss-name"));
        QVERIFY(judged("{'host':'a','ttl':'30'}").startsWith(u"changed-type"));
        QCOMPARE(judged("{'ttl':'1h','other':1,'kind':2}"), QString());
        QCOMPARE(judged("Read me", "/www/README.md"), QString());
    }

    void theUsersRuleComesFirst()
    {
        QCOMPARE(summaries(validate({"{\"a\"", {.format = "text", .key = "/k.json"}}).problems), QString());
        QVERIFY(summaries(validate({"a = b", {.format = "toml", .key = "/k.ini"}}).problems)
                    .contains(u"invalid TOML"));
    }

    void looksInsideWrappersAndBinaryFormats()
    {
        const auto packed = [](const char *json) { return qCompress(quoted(json)).mid(4); };
        QVERIFY(summaries(validate({packed("{'a':1"), {}, packed("{'a':1}")}).problems)
                    .contains(u"invalid JSON"));
        const Encoding cbor{"cbor"};
        QCOMPARE(
            summaries(validate({QByteArray::fromHex("a161616131"), cbor, QByteArray::fromHex("a1616101")})
                          .problems),
            QStringLiteral("changed-type: string instead of number a"));
    }

    void onlyTheDotsOfTomlKeysCountAsLevels()
    {
        const auto stored = [](QByteArray value, const QByteArray &dots) {
            return summaries(storedProblems(value.replace('@', dots), {.key = "/k.toml"}), false);
        };
        for (const char *const value : {"# @\na = 1\n", "a = 1 # @", "a = \"@\"\n", "a = '''\n@\n'''\n",
                                        "a = \"\"\"\n\\\"\"\"\n@\n\"\"\"\n"})
            QCOMPARE(stored(value, QByteArray(300, '.')), QString());
        for (const char *const value :
             {"# it's\n@a = 1\n", "\"#\".@a = 1\n", "t = {s = '\\', @a = 1}\n",
              "t = {s = \"\"\"\nx\"\"\", @a = 1}\n", "t = {s = '''x'''', @a = 1}\n"})
            QCOMPARE(stored(value, QByteArray("a.").repeated(200'000)),
                     QStringLiteral("not-checked: nested too deeply"));
    }

    void limitsAndTemplatesAreNamed()
    {
        const auto stored = [](const QByteArray &value, const char *key) {
            return summaries(storedProblems(value, {.key = key}), false);
        };
        QCOMPARE(stored(QByteArray(9'000'000, ' '), "/k"), QStringLiteral("not-checked: too large"));
        for (const char *const key : {"/k.json", "/k.yaml"})
            QCOMPARE(stored(QByteArray(5'000, '[') + QByteArray(5'000, ']'), key),
                     QStringLiteral("not-checked: nested too deeply"));
        QCOMPARE(stored(QByteArray("a.").repeated(200'000) + "a = 1", "/k.toml"),
                 QStringLiteral("not-checked: nested too deeply"));
        QCOMPARE(stored(QByteArray("<a>").repeated(5'000), "/k.xml"),
                 QStringLiteral("not-checked: nested too deeply"));
        QCOMPARE(stored("{{- if .x }}\na: 1\n{{- end }}\n", "/k.yaml"),
                 QStringLiteral("not-checked: template"));
    }

    void noProblemQuotesAValue()
    {
        for (const auto &[key, value] : {std::pair("/k.toml", "password = hunter2"),
                                         {"/k.toml", "password = 12hunter2"},
                                         {"/k.toml", "password = 'x\\hunter2'"},
                                         {"/k.toml", "password = thunter2"},
                                         {"/k.xml", "<password>a&hunter2;</password>"},
                                         {"/k.xml", "<p a=hunter2/>"},
                                         {"/k.env", "A=1\nhunter2"},
                                         {"/k.yaml", "password: *hunter2"},
                                         {"/k", "{'hunter2hunter2':1,'hunter2hunter2':2}"}}) {
            const Problems problems = storedProblems(quoted(value), {.key = key});
            QCOMPARE(problems.size(), 1);
            const QString words = summaries(problems, false) + problems[0].error.detail;
            QVERIFY2(!words.contains(u"hun") && !words.contains(u"'h") && !words.contains(u"\\h") &&
                         !words.contains(u"'th"),
                     qPrintable(words));
        }
    }

    void externalEntitiesAreNotLoaded()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("entity")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("loaded") > 0 && file.flush());
        const DecodedValue xml = decodeFields(quoted("<!DOCTYPE a [<!ENTITY e SYSTEM 'file://") +
                                                  file.fileName().toUtf8() + quoted("'>]><a>&e;</a>"),
                                              {"xml"});
        QVERIFY(!fieldText(xml.datum).contains("loaded"));
    }

    void aCellEditChangesOneToken()
    {
        const auto edited = [](const char *key, const char *value, const FieldPath &path, const char *typed) {
            return withField(decodeFields(quoted(value), {.key = key}), path, typed, true).bytes;
        };
        QCOMPARE(edited("/k.toml", "[db] # ü\r\nport = 1 # c\r\n", {"db", "port"}, "22"),
                 quoted("[db] # ü\r\nport = 22 # c\r\n"));
        QCOMPARE(edited("/k.xml", "<é a=`ü` b='x'><c>1</c></é>", {"é", "b"}, "<"),
                 quoted("<é a=`ü` b='&lt;'><c>1</c></é>"));
        QCOMPARE(edited("/k", "<a>\n <c>1</c>\n</a>", {"a", "c"}, "22"), quoted("<a>\n <c>22</c>\n</a>"));
        QCOMPARE(edited("/k.ini", "[s]\na = x ; c\n", {"s", "a"}, "y"), quoted("[s]\na = y ; c\n"));
        QCOMPARE(edited("/k.properties", "a.b : x\n", {"a.b"}, "c:\\d"), quoted("a.b : c:\\\\d\n"));
        QCOMPARE(edited("/k.env", "A=x\n", {"A"}, "y #z"), quoted("A='y #z'\n"));
        QCOMPARE(edited("/k.ini", "[s]\na = x\n", {"s", "a"}, "y\nb = 1"), QByteArray());
    }

    void anIgnoredCheckIsSavedForItsPattern()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("preferences"));
        {
            Preferences first;
            first.keepIn(path, false);
            first.setIgnored({QStringLiteral("/raw/*"), checkId(Problem::Kind::Whitespace)}, true);
        }
        Preferences second;
        second.readOnly(path);
        QVERIFY(storedProblems("a\n", second.rules().ruleOf("/raw/a").encoding).isEmpty());
        QCOMPARE(storedProblems("{\"a\"", second.rules().ruleOf("/raw/a").encoding).size(), 1);
        QCOMPARE(storedProblems("a\n", second.rules().ruleOf("/other").encoding).size(), 1);
    }

    void aReportPutsProblemsBeforeUncheckedValues()
    {
        ProblemReport report;
        for (int i = 0; i < 150; ++i)
            report.add("/large", {{.kind = Problem::Kind::NotChecked}});
        report.add("/old", {{.isNew = false}});
        QVERIFY(!report.interrupts());
        report.add("/broken", {Problem()});
        QCOMPARE(report.rows.first().key, "/broken");
        QCOMPARE(report.rows.size() + report.omittedRows, 151);
    }
};

ETCDSCOPE_TEST_MAIN(TestValidator, QCoreApplication)
#include "tst_validator.moc"
