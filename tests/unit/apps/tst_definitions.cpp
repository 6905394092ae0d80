// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/unit/apps/appdumps.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::appdumps;
using namespace Qt::StringLiterals;

/// The definition format, and the analysis with definitions of a user.
class TestDefinitions : public QObject
{
    Q_OBJECT

    /// `settings` are those of the objects at "/own/*", and begin in line 7.
    static QByteArray fileWith(const QByteArrayList &settings)
    {
        return "version: 1\nname: Own\nrecognize: {prefix: /own}\nobjects:\n  items:\n    path: '*'\n    " +
               settings.join("\n    ") + '\n';
    }

    /// The values have the keys a, b, c and so on.
    static SharedAnalysis own(const QByteArrayList &settings, const QByteArrayList &values)
    {
        const auto parsed = parseDefinition(fileWith(settings));
        if (const auto *const error = std::get_if<DefinitionError>(&parsed))
            qFatal("%s", qPrintable(error->message));
        std::vector<Entry> entries;
        for (const QByteArray &value : values)
            entries.push_back({"/own/"_ba + char('a' + entries.size()), quoted(value)});
        return analyzed(entries, {std::get<SharedDefinition>(parsed)});
    }

    /// Returns a random calculation with its result, for an object whose field n is 7.
    static std::pair<QByteArray, int> calculation(QRandomGenerator &random, int depth)
    {
        const int number = random.bounded(-50, 50);
        if (depth == 0 || number % 4 == 0)
            return number % 3 == 0 ? std::pair("n"_ba, 7) : std::pair(QByteArray::number(number), number);
        const auto [left, a] = calculation(random, depth - 1);
        const auto [right, b] = calculation(random, depth - 1);
        const std::array<std::pair<const char *, int>, 4> calls{
            {{"sum(", a + b}, {"difference( ", a - b}, {"max(", std::max(a, b)}, {"first(absent, ", a}}};
        const auto &[name, result] = calls[size_t(random.bounded(4))];
        return {name + left + " ," + right + ')', result};
    }

private slots:
    void allBuiltInFilesAreRead() { QCOMPARE(builtInDefinitions().size(), 8); }

    void tablesFollowIgnoreCase()
    {
        for (const bool ignoresCase : {false, true}) {
            const auto parsed = parseDefinition(
                "version: 1\nname: Own\nignore-case: "_ba + (ignoresCase ? "true" : "false") +
                "\nrecognize: {prefix: /own}\nobjects:\n  items:\n    path: http/myRouters/*/\n"
                "    columns:\n      Rule: rule\n");
            QVERIFY(std::holds_alternative<SharedDefinition>(parsed));
            const AppInstallation app{std::get<SharedDefinition>(parsed), "/own/"};
            QCOMPARE(app.tablesAt("/own/http/myRouters/").size(), size_t(1));
            QCOMPARE(app.tablesAt("/own/HTTP/myrouters/").size(), size_t(ignoresCase ? 1 : 0));
            QVERIFY(app.tablesAt("/own/HTTP/services/").empty());
        }
    }

    void errorsHaveTheirLines_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<int>("line");
        const auto row = [](const char *message, const QByteArray &file, int line) {
            QTest::newRow(message) << file << line;
        };
        row("reads version 1, not 2", "name: Own\nnews: 1\nversion: 2\n", 3);
        row("\"version: 1\" is missing", "name: Own\n", 1);
        row("expected settings", "", 1);
        row("a definition needs", "version: 1\nname: Own\n", 1);
        row("holds one definition", "version: 1\n---\nversion: 1\n", 3);
        row("invalid YAML", fileWith({"title: a", "noun: a: b"}), 8);
        row("unknown setting: requierd", fileWith({"fields:", "  port:", "    requierd: true"}), 9);
        row("title appears twice", fileWith({"title: a", "title: b"}), 8);
        row("an earlier value", fileWith({"title: a", "known: &a [*a]"}), 8);
        row("count", fileWith({"title: a"}) + "folder:\n  count: {all: item}\n", 9);
        row("aliases repeat more", fileWith({"title: &a " + QByteArray(100'000, 'b'), "known: [*a, *a, *a]"}),
            8);
        row("nested too deeply", fileWith({"known: " + QByteArray(40, '[') + QByteArray(40, ']')}), 7);
        row("expected one of: string", fileWith({"fields: {port: int}"}), 7);
        row("min needs a number", fileWith({"title: a", "min: few"}), 8);
        row("invalid regular expression", fileWith({"pattern: '('"}), 7);
        row("one of the objects", fileWith({"title: a", "refers: item"}), 8);
        row("parentheses", fileWith({"refers: {to: items, extract: a}"}), 7);
        row("not a valid condition", fileWith({"rules:", "  - message: a", "    when: port >"}), 9);
        row("a rule needs", fileWith({"rules:", "  - when: port > 1"}), 8);
        row("cannot be used here", fileWith({"rules:", "  - when: has @problem"}), 8);
        row("unknown function", fileWith({"columns:", "  A: total(a)"}), 8);
        row("wrong number of arguments", fileWith({"columns:", "  A: difference(a)"}), 8);
        row("missing closing parenthesis", fileWith({"columns:", "  A: sum(a"}), 8);
        row("cannot be nested", fileWith({"columns:", "  A: " + "sum("_ba.repeated(10'000)}), 8);
        row("not a valid field name", fileWith({"known: a..b"}), 7);
    }

    void errorsHaveTheirLines()
    {
        QFETCH(const QByteArray, file);
        const auto parsed = parseDefinition(file, u"own.yaml"_s);
        const auto *const error = std::get_if<DefinitionError>(&parsed);
        QVERIFY(error);
        QVERIFY2(error->message.contains(QLatin1String(QTest::currentDataTag())), qPrintable(error->message));
        QTEST(int(error->line), "line");
        QCOMPARE(error->file, u"own.yaml"_s);
    }

    void anAliasRepeatsAValue()
    {
        QCOMPARE(
            storedText(*own({"fields:", "  low: {pattern: &digit '^[0-9]$'}", "  high: {pattern: *digit}"},
                            {"{'low':'1','high':'2'}", "{'low':'1','high':'x'}"})),
            u"b BadForm high"_s);
    }

    void anAliasRepeatsSettings()
    {
        QCOMPARE(storedText(*own({"fields:", "  low: &port {type: integer, min: 1}", "  high: *port"},
                                 {"{'low':1,'high':2}", "{'low':1,'high':0}"})),
                 u"b TooSmall high"_s);
    }

    void aDefinitionCanJudgeItsFolder()
    {
        const QByteArray folder =
            "title: a\nfolder:\n  count: {all: items, up: {of: items, where: up = true}}\n"
            "  compute: {down: 'difference(all, up)'}\n"
            "  rules: {when: down > 1, message: Two are down.}";
        QVERIFY(own({folder}, {"{'up':true}", "{'up':false}"})->folderProblems.empty());
        const SharedAnalysis analysis = own({folder}, {"{'up':true}", "{'up':false}", "{}"});
        QCOMPARE(analysis->folderProblems.size(), 1U);
        QCOMPARE(analysis->folderProblems[0].problem.app.detail, u"Two are down."_s);
        QVERIFY(analysis->hasChecked("/own/"));
        QVERIFY(!own({"title: a"}, {"{}"})->hasChecked("/own/"));
    }

    void badFileIsSkippedAndOwnFileWins()
    {
        const QTemporaryDir folder;
        for (const auto &[name, text] : {std::pair(u"a.yaml"_s, fileWith({"colums: {}"})),
                                         {u"b.yml"_s, fileWith({"title: Mine"}).replace("Own", "Traefik")},
                                         {u"c.txt"_s, "?"_ba}}) {
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
        }
        const DefinitionFiles files = readDefinitionFiles(folder.path());
        QCOMPARE(files.errors,
                 (QList<DefinitionError>{{folder.filePath(u"a.yaml"_s), 7, u"unknown setting: colums"_s}}));
        QCOMPARE(files.definitions.size(), builtInDefinitions().size());
        QCOMPARE(files.definitions.first()->file, folder.filePath(u"b.yml"_s));
    }

    void fieldsAreCheckedInEachFormat()
    {
        const QByteArrayList fields{
            "fields:", "  db.port: {type: integer, min: 1, max: 65535, required: true}",
            "  db.mode: {allowed: [ro, rw]}"};
        QCOMPARE(
            storedText(*own(fields + QByteArrayList{"format: json"},
                            {"{'db':{'port':1,'mode':'ro','more':1}}", "{'db':{'port':0,'mode':'wo'}}",
                             "{'db':{'port':'1'}}", "{'db':{'port':null}}", "{'db':{'prot':1}}"})),
            u"b TooSmall port; b NotAllowed mode; c WrongType port; d MissingField port; e UnknownField prot port"_s);
        for (const auto &[format, start] : {std::pair("yaml", "db:\n  port: "),
                                            {"toml", "[db]\nport = "},
                                            {"ini", "[db]\nport = "},
                                            {"properties", "db.port="}}) {
            const QByteArray text = start;
            QCOMPARE(storedText(*own(fields + QByteArrayList{"format: "_ba + format},
                                     {text + "80", text + "65536", text + "1.5"})),
                     u"b TooLarge port; c WrongType port"_s);
        }
    }

    void problemsDoNotQuoteSecrets()
    {
        const SharedAnalysis analysis =
            own({"secrets: [login, tokens]", "fields:", "  login: {refers: items}",
                 "  tokens: {closed: true}", "  peer: {refers: items}"},
                {"{'login':'hunter','tokens':{'hunter':1},'peer':'z'}"});
        QCOMPARE(storedText(*analysis), u"a UnknownField; a MissingTarget z"_s);
        QCOMPARE(analysis->objects.front().references.size(), size_t(1));
    }

    void tooManyReferencesAreNotChecked()
    {
        const SharedAnalysis analysis =
            own({"fields: {peers: {refers: items}}"}, {"{'peers':[" + "'a',"_ba.repeated(50'000) + "'z']}"});
        const Problems problems = problemsByKey(*analysis).at("/own/a");
        QCOMPARE(problems.size(), 1);
        QCOMPARE(problems.first().kind, Problem::Kind::NotChecked);
    }

    void plainValueStaysBesideComputedFields()
    {
        const SharedAnalysis analysis =
            own({"format: text", "compute: {next: 'sum(@value, 0.5)', twice: 'sum(@value, @value)'}",
                 "rules: {when: twice > 10, message: Too large.}"},
                {"5", "6"});
        QCOMPARE(evaluated(*analysis, "a", "@value"), "5");
        QCOMPARE(evaluated(*analysis, "a", "next"), "5.5");
        QCOMPARE(storedText(*analysis), u"b Rule"_s);
    }

    void calculationsAgreeWithArithmetic()
    {
        const SharedAnalysis analysis = own({"format: json"}, {"{'n':7}"});
        QRandomGenerator random(testSeed(1));
        for (int i = 0; i < 500; ++i) {
            const auto [text, result] = calculation(random, 5);
            QVERIFY2(evaluated(*analysis, "a", text) == QByteArray::number(result), text.constData());
        }
    }

    /// A model says which names are missing after random changes, and which of them are new.
    void referencesAgreeWithAModel()
    {
        QRandomGenerator random(testSeed(2));
        const auto anyName = [&random] { return QByteArray(1, char('a' + random.bounded(8))); };
        for (int round = 0; round < 200; ++round) {
            QByteArrayList values;
            std::map<QByteArray, QByteArray> model;
            for (char name = 'a'; name < 'g'; ++name)
                values += model[QByteArray(1, name)] = anyName();
            const SharedAnalysis before = own({"format: text", "refers: items"}, values);
            const std::map<QByteArray, QByteArray> former = model;
            const QByteArray removed = anyName();
            const QByteArray written = anyName();
            model.erase(removed);
            model[written] = anyName();
            const AppChanges changes = changesOf(*before, {'-' + removed, written + '=' + model[written]});

            QByteArrayList missing;
            qint64 expectedNews = 0;
            for (const auto &[name, target] : model) {
                const bool wasMissing =
                    former.contains(name) && former.at(name) == target && !former.contains(target);
                if (!model.contains(target))
                    missing += "/own/" + name;
                expectedNews += !model.contains(target) && !wasMissing ? 1 : 0;
            }
            QByteArrayList found;
            for (const auto &[key, problems] : problemsByKey(*withChanges(*before, changes, {})))
                found += key;
            QCOMPARE(found, missing);
            qint64 news = 0;
            for (const auto &[key, problems] : problemsOfChanges(*before, changes, {})) {
                for (const Problem &problem : problems)
                    news += problem.interrupts() ? std::max<qint64>(1, problem.app.userCount) : 0;
            }
            QCOMPARE(news, expectedNews);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestDefinitions, QCoreApplication)
#include "tst_definitions.moc"
