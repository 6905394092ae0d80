// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tablecontents.h"
#include "core/apps/tables/tableexpiries.h"
#include "core/apps/tables/tabletext.h"
#include "core/history/watch/eventmatcher.h"
#include "core/history/watch/savedwatch.h"
#include "core/history/watch/watchevent.h"
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/entry.h"
#include "core/store/keyrange.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QTest>

#include <memory>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The query in the rows of a table and in the events of a watch.
class TestFilters : public QObject
{
    Q_OBJECT

private slots:
    void rowsMatch_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QByteArray>("names");
        QTest::addColumn<bool>("isText");
        const auto row = [](const char *typed, const char *names, bool isText = false) {
            QTest::newRow(typed) << QString::fromUtf8(typed) << QByteArray(names) << isText;
        };
        row("  ANN ", "a");
        row("/t/", ""); // the prefix is no part of a shown name
        row("zone", "zone=eu/");
        row("n > 1", "b");
        row("not n > 1", "a c");
        row("@key ~ zone", "zone=eu/");
        row("@key = a", "a");
        row("@key = /t/a or (@key = 'b') or @key = c", "a b c");
        row("@key != a and has n", "b");
        row("@lease = 0", "a c");
        row("env=prod", "c", true);
        row("zone=eu", "zone=eu/", true);
        row("env=", "c", true);
        row("nmae = ann", "");
        row("n >", "");
        row("size (kB) >= 5", "b");
        row("@type = user", "a");
        row("not now = yes", "a");
        row("a.b = 7", "b");
    }
    void rowsMatch()
    {
        QFETCH(const QString, typed);
        QFETCH(const QByteArray, names);
        QFETCH(const bool, isText);
        const TableContents table = filtered(sampleTable(), typed);
        QCOMPARE(namesOf(table), names);
        QCOMPARE(table.outcome.showsText(), isText);
    }

    void aTextBecomesAConditionWhenARowGetsTheField()
    {
        TableContents table = filtered(sampleTable(), u"env=prod"_s);
        const Entry added{.key = "/t/d", .value = R"({"env":"prod"})", .modRevision = 9};
        table =
            table.updated({.read = {{KeyRange::single(added.key), {added}}}, .query = table.query}, m_never);
        QCOMPARE(namesOf(table), "d");
        QCOMPARE(table.outcome.byText.matches, 1);
        QCOMPARE(table.outcome.byQuery.searched, 5);
    }

    void keysOfSubfoldersAreMaskedByTheirOwnNames()
    {
        std::vector<Entry> entries{{.key = "/t/README", .value = "pools", .modRevision = 2}};
        for (const QByteArray &folder : {"/t/a/"_ba, "/t/b/"_ba}) {
            entries.push_back({.key = folder, .kind = Entry::Kind::Directory});
            entries.push_back({.key = folder + "db", .value = "{\"port\":1}", .modRevision = 2});
            entries.push_back({.key = folder + "pin", .value = "LEAK", .modRevision = 2});
        }
        FormatRules rules;
        rules.setSecrets(std::make_shared<SecretRules>(SecretPatterns{.keys = {u"/t/*/pin"_s}}));
        const auto matching = [&](const QString &typed) {
            return TableContents{.layout = {.scope = {"/t/"}}}.updated(
                {.read = {{KeyRange::prefix("/t/"), entries}},
                 .choices = {rules},
                 .query = {.filter = {{typed}}}},
                m_never);
        };
        const TableContents table = matching(u"db.port = 1"_s);
        QCOMPARE(namesOf(table), "a/ b/");
        QCOMPARE(table.layout.fields, (QList<FieldPath>{{"db"}, {"pin"}, {}}));
        for (const TableCell &cell : table.rows[1]->cells)
            QVERIFY(cell.text.find("LEAK") == std::string::npos);
        QVERIFY(!table.catalog.find({"pin"}).values.contains(u"LEAK"_s));
        QVERIFY(!tableText(table, {0}, TableFormat::Markdown)->text.contains("LEAK"));
        QCOMPARE(tableText(table, {0}, TableFormat::Csv)->exit.exposedSecretValueCount(), 1);
        const TableText copied = cellText(table, 0, {"pin"});
        QVERIFY(copied.text == "LEAK" && copied.exit.exposedSecretValueCount() == 1);
        QCOMPARE(table.unsearchedFolders, 0);
        QCOMPARE(matching(u"@size < 9"_s).unsearchedFolders, 2);
    }

    void cellsOfTextFormatsAreEdited_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("column");
        const auto row = [](const char *value, const char *column) {
            QTest::newRow(QByteArray(value).simplified().constData())
                << QByteArray(value) << QByteArray(column);
        };
        row("# main\n[db]\nport = 5432\n", "db/port");
        row("[db]\nport = 5432 ; main\nhost = a b\n", "db/port");
        row("<app><db><port>5432</port></db></app>", "app/db/port");
        row("db.port=5432\ndb.host=a\n", "db.port");
        row("PORT=5432\nHOST=a\n", "PORT");
    }
    void cellsOfTextFormatsAreEdited()
    {
        QFETCH(QByteArray, value);
        QFETCH(const QByteArray, column);
        const TableContents table = tableOf(value);
        const TableLayout &layout = table.layout;
        QCOMPARE(layout.fields.first(), column.split('/'));
        QCOMPARE(table.rows[0]->cells[0].text, "5432");
        QCOMPARE(table.catalog.find(layout.fields.first()).values, QStringList{u"5432"_s});
        QCOMPARE(namesOf(filtered(table, QString::fromUtf8(layout.fields.first().join('.')) + u" > 80"_s)),
                 "a");
        QVERIFY(tableText(table, {0}, TableFormat::Tabs).value_or(TableText()).text.startsWith("a\t5432"));
        const EncodedValue edited =
            layout.withCell(layout.decode("/t/a", value), column.split('/'), "6432", false);
        QCOMPARE(edited.bytes, value.replace("5432", "6432"));
    }

    void anEditNeverChangesAnAlias()
    {
        const QByteArray value = "base: &b\n  x: 1\nv: &v '1'\none: *b\ntwo:\n  <<: *b\n  y: 2\nw: *v\n";
        const TableContents table = tableOf(value);
        const TableLayout &layout = table.layout;
        QCOMPARE(tableText(table, {0}, TableFormat::Csv).value_or(TableText()).text,
                 "key,base.x,v,one.x,two.y,two.x,w\na,1,1,1,2,1,1\n");
        const auto edit = [&](const FieldPath &path) {
            return layout.withCell(layout.decode("/t/a", value), path, "7", false);
        };
        for (const FieldPath &path : {FieldPath{"base", "x"}, {"one", "x"}, {"two", "x"}}) {
            const std::optional<DecodingError> error = edit(path).error;
            QVERIFY(error && error->problem == DecodingProblem::SharedPart);
        }
        QVERIFY(edit({"v"}).error);
        QCOMPARE(edit({"two", "y"}).bytes, QByteArray(value).replace("y: 2", "y: 7"));
        QCOMPARE(edit({"w"}).bytes, QByteArray(value).replace("*v", "\"7\""));
    }

    void masksAndMarksAreOnlyForTheScreen()
    {
        FormatRules rules;
        rules.setSecrets(std::make_shared<SecretRules>());
        const TableContents table = tableOf(R"({"n":30,"s":"30","w":"a ","password":"hunter2"})", rules);
        QStringList shown;
        for (const TableCell &cell : table.rows[0]->cells) {
            const FieldPath &path = table.layout.fields[shown.size()];
            QVERIFY(cell.isWhole);
            shown += QString::fromStdString(cell.text) + u'>' + shownCellText(cell, "/t/a", path, rules);
        }
        QCOMPARE(shown.join(u'|'), u"30>30|30>\"30\"|a >a␣|hunter2>••••••••"_s);
        QVERIFY(tableText(table, {0}, TableFormat::Tabs).value_or(TableText()).text.endsWith("\thunter2\n"));
        QVERIFY(table.catalog.find({"password"}).values.isEmpty());

        const QByteArray named = R"({"name":"PASSWORD","value":"hunter2"})";
        QCOMPARE(tableOf(named, rules).rows[0]->cells[1].text, "••••••••");
        QVERIFY(tableOf(named, rules).catalog.find({"value"}).values.isEmpty());
        QCOMPARE(QueryMatcher(Query(), rules).cells({.value = named}, {{.path = {"value"}}})[0].text,
                 "••••••••");

        const TableContents cut = tableOf("db://" + QByteArray(185, 'u') + ":hunter2hunter2@host", rules);
        QVERIFY(!cut.rows[0]->cells[0].isWhole);
        QVERIFY(!shownCellText(cut.rows[0]->cells[0], "/t/a", {}, rules).contains(u"hunt"));
    }

    void aTableRemarksWhatItCouldNotCompare()
    {
        QCOMPARE(filtered(sampleTable(), u"n > 1,5"_s).outcome.byQuery.remarks.size(), 1);
    }

    void rowsFollowTheTimeThatIsLeft()
    {
        TableContents table = filtered(sampleTable(), u"@ttl < 1 min"_s);
        QVERIFY(table.shown.empty() && table.outcome.byQuery.skipped() > 0);
        QCOMPARE(table.leases, std::vector<qint64>{7});
        for (const qint64 left : {61, 59}) {
            const auto expiries = std::make_shared<TableExpiries>(TableExpiries{{7}, {left}});
            table = table.updated({.query = table.query, .expiries = expiries}, m_never);
            QCOMPARE(namesOf(table), QByteArray(left < 60 ? "b" : ""));
            QCOMPARE(table.outcome.byQuery.skipped(), 0);
        }
    }

    void anEventMatchesBeforeOrAfter()
    {
        using enum WatchEvent::Kind;
        const QByteArray up = R"({"s":"up"})";
        const QByteArray down = R"({"s":"down"})";
        const auto verdict = [this](const QString &typed, const WatchEvent &event) {
            return EventMatcher(Query(QueryText{{typed}, true}), {}, m_never).match(event).byQuery;
        };
        const QString isUp = u"s = up"_s;
        QCOMPARE(verdict(isUp, {.kind = Created, .key = "k", .value = up}), QueryVerdict::Yes);
        QCOMPARE(verdict(isUp, {.kind = Created, .key = "k", .value = down}), QueryVerdict::No);
        QCOMPARE(verdict(isUp, {.key = "k", .value = down, .previous = up}), QueryVerdict::Yes);
        QCOMPARE(verdict(isUp, {.key = "k", .value = down, .previous = down}), QueryVerdict::No);
        QCOMPARE(verdict(isUp, {.kind = Deleted, .key = "k", .previous = up}), QueryVerdict::Yes);
        QCOMPARE(verdict(u"not s = up"_s, {.kind = Deleted, .key = "k", .previous = up}), QueryVerdict::No);
        // The former value is not known.
        QCOMPARE(verdict(isUp, {.key = "k", .value = up}), QueryVerdict::Yes);
        QCOMPARE(verdict(isUp, {.key = "k", .value = down}), QueryVerdict::LacksFact);
        QCOMPARE(verdict(isUp, {.kind = Deleted, .key = "k"}), QueryVerdict::LacksFact);
        QCOMPARE(verdict(u"@key = k"_s, {.kind = Deleted, .key = "k"}), QueryVerdict::Yes);
    }

    void aDeletionHasItsRevisionAndItsDirectory()
    {
        const auto matches = [this](const char *typed, const WatchEvent &event) {
            const Query query(QueryText{{QString::fromUtf8(typed)}, true});
            return EventMatcher(query, {}, m_never).match(event).byQuery == QueryVerdict::Yes;
        };
        WatchEvent gone{.kind = WatchEvent::Kind::Deleted,
                        .revision = 9,
                        .key = "/d/k",
                        .previous = R"({"s":"up"})",
                        .before = {.modified = 5}};
        QVERIFY(matches("@modified > 8 and s = up", gone) && matches("@modified = 5", gone));
        QVERIFY(!matches("@modified > 9", gone));
        gone = {.kind = WatchEvent::Kind::Deleted, .isDirectory = true, .revision = 9, .key = "/d/"};
        QVERIFY(matches("s = up", gone) && matches("@key = /e/k or @key = /d/k", gone));
        QVERIFY(!matches("@key = /e/k and s = up", gone) && !matches("@modified > 9", gone));
    }

    void completionHasFieldsButNoSecrets()
    {
        const QByteArray secret = R"({"apiVersion":"v1","kind":"Secret","data":{"pw":"aHVudGVyMg=="}})";
        const FieldCatalog ofEvents =
            catalogOfEvents({{.key = "k", .value = R"({"s":"up"})"}, {.key = "l", .value = secret}}, {});
        QCOMPARE(ofEvents.find({"s"}).values, QStringList{u"up"_s});
        const TableContents table = sampleTable().updated(
            {.read = {{KeyRange::single("/t/s"), {{.key = "/t/s", .value = secret, .modRevision = 9}}}}},
            m_never);
        QCOMPARE(table.catalog.find({"name"}).values, QStringList{u"ann"_s});
        for (const FieldCatalog &catalog : {ofEvents, table.catalog}) {
            const FieldCatalog::Field password = catalog.find({"data", "pw"});
            QCOMPARE(password.count, 1);
            QVERIFY(!password.values.join(u' ').contains(u"aHVudGVy"));
        }
    }

    void aWatchIsSavedWithItsQuery()
    {
        const SavedWatch saved{.options = {.query = {{u"n > 9,000"_s}}}};
        const SavedWatch read = SavedWatch::fromJson(saved.toJson()).value_or(SavedWatch());
        QCOMPARE(Query(read.options.query).root().number, "9000");

        const QByteArray old = R"({"api":3,"deletes":true,"notifies":true,"once":false,"paused":false,)"
                               R"("prefix":"L2Ev","puts":true,"timeout":0})";
        const QJsonObject object = QJsonDocument::fromJson(old).object();
        QCOMPARE(SavedWatch::fromJson(object).value_or(SavedWatch()).toJson(), object);
    }

private:
    [[nodiscard]] TableContents sampleTable() const
    {
        const std::vector<Entry> entries{
            {.key = "/t/a",
             .value = R"({"name":"ann","n":1,"@type":"user","not now":"yes"})",
             .modRevision = 2},
            {.key = "/t/b", .value = "{\"n\":2,\"size (kB)\":5,\"a.b\":7}", .modRevision = 3, .lease = 7},
            {.key = "/t/c", .value = "run with env=prod", .modRevision = 4},
            {.key = "/t/zone=eu/", .kind = Entry::Kind::Directory}};
        const TableContents empty{.layout = {.scope = {"/t/"}}};
        return empty.updated({.read = {{KeyRange::prefix("/t/"), entries}}}, m_never);
    }
    [[nodiscard]] TableContents tableOf(const QByteArray &value, const FormatRules &rules = {}) const
    {
        const Entry entry{.key = "/t/a", .value = value, .modRevision = 2};
        const TableContents empty{.layout = {.scope = {"/t/"}}};
        return empty.updated({.read = {{KeyRange::prefix("/t/"), {entry}}}, .choices = {rules}}, m_never);
    }
    [[nodiscard]] TableContents filtered(const TableContents &table, const QString &typed) const
    {
        return table.updated({.query = {.filter = {{typed}}}}, m_never);
    }
    static QByteArray namesOf(const TableContents &table)
    {
        QByteArrayList names;
        for (const int index : table.shown)
            names += table.rows[index]->entry.key.mid(3);
        return names.join(' ');
    }

    const StopToken m_never = {};
};

ETCDSCOPE_TEST_MAIN(TestFilters, QCoreApplication)
#include "tst_filters.moc"
