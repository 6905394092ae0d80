// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagecollector.h"
#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/preferences/formatrules.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QObject>
#include <QRandomGenerator>
#include <QSet>
#include <QString>
#include <QTest>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

using namespace etcdscope;

class TestUsageRows : public QObject
{
    Q_OBJECT

    using Kind = UsageRow::Kind;
    using By = UsageGrouping::Kind;
    using Sizes = std::map<QByteArray, UsageFigures>;
    using Values = std::map<QByteArray, QByteArray>;

    static UsageFigures live(qint64 bytes, qint64 oldRevisions = 0)
    {
        return {.currentBytes = bytes,
                .oldBytes = bytes * oldRevisions,
                .overheadBytes = 60 * (1 + oldRevisions),
                .keys = 1,
                .oldRevisions = oldRevisions};
    }

    static UsageFigures gone(qint64 bytes)
    {
        return {.deletedBytes = bytes,
                .overheadBytes = 120,
                .deletedKeys = 1,
                .oldRevisions = 1,
                .deletedRevisions = 1};
    }

    static QByteArray padded(int number) { return QByteArray::number(number).rightJustified(7, '0'); }
    static QueryText filter(const char *text) { return {.pattern = {.text = QString::fromUtf8(text)}}; }
    static UsageGrouping field(const char *text)
    {
        return {.kind = By::Subject,
                .subject = QuerySubject::read(QString::fromUtf8(text)).value_or(QuerySubject())};
    }

    /// With `random`, in shuffled runs.
    static UsageReport collect(const Sizes &keys, const UsageRequest &request = {},
                               QRandomGenerator *random = nullptr)
    {
        std::vector<std::vector<const Sizes::value_type *>> runs(1);
        for (const auto &key : keys) {
            if (random != nullptr && random->bounded(300) == 0)
                runs.emplace_back();
            runs.back().push_back(&key);
        }
        if (random != nullptr)
            std::shuffle(runs.begin(), runs.end(), *random);
        UsageCollector collector(request, '/', {});
        for (const auto &run : runs) {
            for (const auto *key : run)
                collector.add({.key = key->first}, key->second);
            collector.endRunOfSortedKeys();
        }
        UsageReport report;
        collector.finish(report);
        return report;
    }

    static UsageReport collectValues(const Values &values, const UsageRequest &request = {})
    {
        UsageCollector collector(request, '/', {});
        for (const auto &[key, value] : values) {
            QueriedKey queried{.key = key, .lease = 26};
            if (collector.wantsValueOf(key))
                queried.value = QByteArrayView(value);
            collector.add(queried, live(value.size()));
        }
        UsageReport report;
        collector.finish(report);
        return report;
    }

    static void visit(const UsageRow &row, const std::function<void(const UsageRow &)> &look)
    {
        look(row);
        for (const UsageRow &child : row.children)
            visit(child, look);
    }

    /// Returns the first fault of a tree of `keys`.
    static QByteArray faultOf(const UsageRow &root, const Sizes &keys)
    {
        QByteArray fault;
        int rows = 0;
        visit(root, [&](const UsageRow &row) {
            ++rows;
            UsageFigures sum;
            for (size_t i = 0; i < row.children.size(); ++i) {
                const UsageRow &child = row.children[i];
                sum += child.figures;
                if (i > 0 && child.kind < Kind::MoreFolders &&
                    child.figures.storedBytes() > row.children[i - 1].figures.storedBytes())
                    fault = "out of order: " + child.name;
            }
            if (!row.children.empty() && sum != row.figures)
                fault = "does not add up: " + row.name;
            if (row.kind == Kind::Key && keys.at(row.name) != row.figures)
                fault = "wrong key: " + row.name;
            if (row.kind == Kind::MoreKeys && row.count != row.figures.keys + row.figures.deletedKeys)
                fault = "wrong count of the rest";
            if ((row.kind == Kind::Folder || row.kind == Kind::Root) &&
                sumBelow(keys, row.name) != row.figures)
                fault = "wrong folder: " + row.name;
        });
        return rows > 20'000 ? QByteArray("too many rows") : fault;
    }

    static UsageFigures sumBelow(const Sizes &keys, const QByteArray &prefix)
    {
        UsageFigures sum;
        for (auto key = keys.lower_bound(prefix); key != keys.end() && key->first.startsWith(prefix); ++key)
            sum += key->second;
        return sum;
    }

    static std::vector<qint64> largest(const Sizes &sizes, size_t count, qint64 (*of)(const UsageFigures &))
    {
        std::vector<qint64> bytes;
        for (const auto &one : sizes)
            bytes.push_back(of(one.second));
        std::sort(bytes.begin(), bytes.end(), std::greater<>());
        bytes.resize(std::min(count, bytes.size()));
        return bytes;
    }

    static bool leads(
        const std::vector<UsageRow> &rows, const Sizes &sizes, size_t count,
        qint64 (*of)(const UsageFigures &) = [](const UsageFigures &one) { return one.valueBytes(); })
    {
        std::vector<qint64> bytes;
        bytes.reserve(rows.size());
        for (const UsageRow &row : rows)
            bytes.push_back(sizes.at(row.name) == row.figures ? of(row.figures) : -1);
        return bytes == largest(sizes, count, of);
    }

    static bool hasLeaders(const UsageReport &report)
    {
        QSet<QByteArray> listed;
        visit(report.root,
              [&](const UsageRow &row) { listed.insert(row.kind == Kind::Key ? row.name : QByteArray()); });
        return std::ranges::all_of(report.largestKeys,
                                   [&](const UsageRow &key) { return listed.contains(key.name); });
    }

    /// "name:keys", sorted.
    static QByteArray groupsOf(const UsageReport &report)
    {
        QByteArrayList groups;
        for (const UsageRow &row : report.root.children) {
            const char *const why = !row.obstacle                             ? "(without)"
                                    : row.obstacle == QueryVerdict::Encrypted ? "(encrypted)"
                                                                              : "(unknown)";
            groups.append(QByteArray((row.kind == Kind::Group ? row.name : QByteArray(why)) + ':' +
                                     QByteArray::number(row.figures.keys + row.figures.deletedKeys)));
        }
        std::sort(groups.begin(), groups.end());
        return groups.join(' ');
    }

    static Values cluster()
    {
        const auto object = [](const char *managers) {
            return QByteArray("{\"apiVersion\":\"v1\",\"kind\":\"Thing\",\"metadata\":{\"managedFields\":[" +
                              QByteArray(managers) + "],\"name\":\"x\",\"uid\":\"1\"}}\n");
        };
        const QByteArray managed = object("{\"manager\":\"new\",\"time\":\"2026-02-01T00:00:00Z\"},"
                                          "{\"manager\":\"old\",\"time\":\"2026-01-01T00:00:00Z\"}");
        return {{"/registry/apiregistration.k8s.io/apiservices/v1.apps", object("")},
                {"/registry/example.com/gadgets/shop", object("")},
                {"/registry/example.com/widgets/shop/a", managed},
                {"/registry/minions/n1.example.com", managed},
                {"/registry/namespaces/shop", object("")},
                {"/registry/pods/Shop/web", managed},
                {"/registry/pods/shop/web", managed},
                {"/registry/secrets/shop/a", "k8s:enc:aescbc:v1:key1:abc"},
                {"/registry/services/endpoints/specs/web", object("")},
                {"/registry/services/specs/shop/web", object("")},
                {"compact_rev_key", "7"}};
    }

    static UsageCulprit culpritAmong(const Sizes &keys, qint64 freeBytes = 0)
    {
        UsageReport report = collect(keys);
        report.isExact = true;
        report.freeBytes = freeBytes;
        report.fileBytes = report.total.storedBytes() + freeBytes + 20'480;
        return culpritOf(report);
    }

private slots:
    void randomKeysAgreeWithPlainSums_data()
    {
        QTest::addColumn<int>("width");
        QTest::addColumn<int>("depth");
        QTest::addColumn<int>("sizes");
        QTest::newRow("no separator") << 1'000'000 << 1 << 5'000;
        QTest::newRow("many folders") << 20'000 << 2 << 5'000;
        QTest::newRow("bushy") << 30 << 4 << 5'000;
        QTest::newRow("equal sizes") << 150 << 3 << 1;
        QTest::newRow("deep") << 2 << 24 << 5'000;
    }

    void randomKeysAgreeWithPlainSums()
    {
        QFETCH(int, width);
        QFETCH(int, depth);
        QFETCH(int, sizes);
        QRandomGenerator random(testSeed(width));
        Sizes keys;
        for (int i = 0; i < 40'000; ++i) {
            QByteArray key(i % 2 == 0 ? "/k" : "k");
            for (int level = i % 10 == 0 ? random.bounded(depth) : depth - 1; level >= 0; --level)
                key += QByteArray::number(random.bounded(width)).append(level > 0 ? "/" : "");
            keys[key] =
                i % 7 == 0 ? gone(random.bounded(sizes)) : live(random.bounded(sizes), random.bounded(3));
        }
        Sizes folders;
        Sizes matching;
        for (const auto &[key, figures] : keys) {
            qsizetype end = key.indexOf('/', 1);
            for (int level = 0; end > 0 && level < 16; ++level, end = key.indexOf('/', end + 1))
                folders[key.first(end + 1)] += figures;
            if (key.contains("11"))
                matching[key] = figures;
        }
        for (QRandomGenerator *const order : {static_cast<QRandomGenerator *>(nullptr), &random}) {
            const UsageReport report = collect(keys, {}, order);
            QCOMPARE(faultOf(report.root, keys), QByteArray());
            QVERIFY(report.total == report.root.figures);
            QVERIFY(leads(report.largestKeys, keys, 100));
            QVERIFY(leads(report.largestFolders, folders, 100));
            QVERIFY(leads(report.largestValues, keys, 10,
                          [](const UsageFigures &one) { return one.currentBytes; }));
            QVERIFY(hasLeaders(report));
            qint64 topFolders = 0;
            for (const UsageRow &row : report.root.children)
                topFolders += row.kind == Kind::MoreFolders ? row.count : qint64(row.kind == Kind::Folder);
            QCOMPARE(topFolders, qint64(std::ranges::count_if(folders, [](const auto &folder) {
                         return folder.first.indexOf('/', 1) == folder.first.size() - 1;
                     })));

            const UsageReport filtered = collect(keys, {.filter = filter("11")}, order);
            QCOMPARE(faultOf(filtered.root, matching), QByteArray());
            QCOMPARE(filtered.tally.matches, qint64(matching.size()));
            QVERIFY(filtered.total == report.total);
            QVERIFY(leads(filtered.largestFolders, folders, 100));
        }
    }

    void foldersAreThoseOfTheKeyTree()
    {
        const UsageReport report =
            collect({{"\x01\x02/x/y", live(5)}, {"/a//b/", live(4)}, {"/x", live(3)}, {"a/b", live(2)}});
        QByteArrayList names;
        visit(report.root, [&](const UsageRow &row) { names += row.name; });
        QCOMPARE(names.join(' '), QByteArray(" \x01\x02 \x01\x02/x/y /a/ /a// /a//b/ /a//b/ /x a/ a/b"));
    }

    void aLeaderIsListedAmongLargerFolders()
    {
        Sizes keys{{"/m/0000500x/deep/leader", live(100)}};
        for (int i = 0; i < 30'000; ++i)
            keys["/m/" + padded(i / 10) + '/' + padded(i)] = live(50);
        const UsageReport report = collect(keys);
        QCOMPARE(report.largestKeys.front().name, QByteArray("/m/0000500x/deep/leader"));
        QVERIFY(hasLeaders(report));
        QCOMPARE(faultOf(report.root, keys), QByteArray());
    }

    void listedGroupsAreExactAmongTooMany()
    {
        Sizes keys{{"/z/late", live(1'000'000)}, {"/z/" + padded(0), live(900'000)}};
        Sizes groups;
        for (int i = 0; i < 90'000; ++i)
            keys["/" + QByteArray::number(i / 45'000) + '/' + padded(i % 45'000)] = live(i % 45'000 % 997);
        for (const auto &[key, figures] : keys)
            groups[key.mid(3)] += figures;
        const UsageReport report = collect(keys, {.grouping = {.kind = By::Level, .level = 2}});
        QCOMPARE(faultOf(report.root, keys), QByteArray());
        QCOMPARE(report.root.children.front().name, QByteArray("late"));
        QCOMPARE(report.root.children.back().kind, Kind::MoreGroups);
        QCOMPARE(report.root.children.back().count, 0);
        for (const UsageRow &row : report.root.children)
            QVERIFY(row.kind != Kind::Group || row.figures == groups.at(row.name));
        QVERIFY(hasLeaders(report));
    }

    void unnamedKeysCountInTheirFolder()
    {
        const auto withUnnamed = [](const UsageRequest &request) {
            UsageCollector collector(request, '/', {});
            for (const char *key : {"/a/x", "/jobs/x", "/z/x"})
                collector.add({.key = key}, live(10));
            collector.addKeysOfUnknownName("/jobs/",
                                           {.deletedBytes = 9'000, .deletedKeys = 90, .oldRevisions = 90});
            UsageReport report;
            collector.finish(report);
            return report;
        };
        const UsageReport report = withUnnamed({});
        QCOMPARE(report.largestKeys.size(), 3U);
        QCOMPARE(report.largestFolders.size(), 3U);
        QCOMPARE(report.largestFolders.front().figures.valueBytes(), 9'010);
        QCOMPARE(report.root.children.front().children.back().count, 90);
        QCOMPARE(culpritOf(report).name, QByteArray("/jobs/"));
        QCOMPARE(culpritOf(report).kind, UsageCulprit::Kind::DeletedKeys);
        QCOMPARE(groupsOf(withUnnamed({.grouping = {.kind = By::Level}})), QByteArray("a:1 jobs:91 z:1"));
        QCOMPARE(groupsOf(withUnnamed({.grouping = {.kind = By::Level, .level = 2}})),
                 QByteArray("(unknown):90 x:3"));
    }

    void kubernetesIsGroupedByNamesAndManagers()
    {
        const auto by = [](const UsageGrouping &grouping) {
            return groupsOf(collectValues(cluster(), {.grouping = grouping}));
        };
        QCOMPARE(
            by({.kind = By::ObjectKind}),
            QByteArray("(without):1 apiservices.apiregistration.k8s.io:1 endpoints:1 gadgets.example.com:1 "
                       "namespaces:1 nodes:1 pods:2 secrets:1 services:1 widgets.example.com:1"));
        QCOMPARE(by({.kind = By::Namespace}), QByteArray("(without):5 Shop:1 shop:4 specs:1"));
        QCOMPARE(by({.kind = By::Writer}), QByteArray("(encrypted):1 (without):6 new:4"));
        QCOMPARE(by(field("kind")), QByteArray("(encrypted):1 (without):1 Thing:9"));
        QCOMPARE(by(field("@version")), QByteArray("(unknown):11"));
        QCOMPARE(collectValues(cluster(), {.filter = filter("kind = Thing")}).tally.encrypted, 1);
    }

    void otherPrefixesCountOnceAnObjectShowsThem()
    {
        const Values values{{"/app/jobs/mail/7", "{}"},
                            {"/clusters/a/minions/n", testing::protobufObject("Node", "", "n")},
                            {"/clusters/a/pods/shop/web", "damaged"},
                            {"/tenant-b/secrets/lab/db", "k8s:enc:aescbc:v1:key1:abc"}};
        QVERIFY(collectValues(values).isKubernetes);
        QCOMPARE(groupsOf(collectValues(values, {.grouping = {.kind = By::ObjectKind}})),
                 QByteArray("(without):1 nodes:1 pods:1 secrets:1"));
        QCOMPARE(groupsOf(collectValues(values, {.grouping = {.kind = By::Namespace}})),
                 QByteArray("(without):2 lab:1 shop:1"));
    }

    void aPlainRequestWantsFewValues()
    {
        QVERIFY(collectValues(cluster()).isKubernetes);
        QVERIFY(collectValues(cluster()).hasManagers);
        QVERIFY(!collectValues({{"/registry/pods/a/b", "{}"}}).isKubernetes);
        const UsageReport encrypted =
            collectValues({{"/registry/secrets/a/b", "k8s:enc:aescbc:v1:key1:abc"}});
        QVERIFY(encrypted.isKubernetes && !encrypted.hasManagers);

        UsageCollector collector({}, '/', {});
        QVERIFY(!collector.wantsValueOf("/app/x"));
        int wanted = 0;
        for (int i = 0; i < 1'000; ++i) {
            const QByteArray key = "/registry/events/" + padded(i) + "/x";
            wanted += int(collector.wantsValueOf(key));
            collector.add({.key = key, .value = QByteArrayView("x")}, live(1));
        }
        QCOMPARE(wanted, 3);
    }

    void theQueryOfARowFindsItsKeys()
    {
        Values values = cluster();
        values.insert({{"/a.b (c)/\"x\\", "{\"kind\":\"thing\"}"},
                       {"/axb (c)/y", "{\"kind\":\"\"}"},
                       {"/clusters/a/pods/shop/x", testing::protobufObject("Pod", "shop", "x")},
                       {"//e\xff\n/ü", "1"}});
        for (const UsageGrouping &grouping :
             {UsageGrouping(), UsageGrouping{.kind = By::Level}, UsageGrouping{.kind = By::Level, .level = 3},
              UsageGrouping{.kind = By::ObjectKind}, UsageGrouping{.kind = By::Namespace},
              UsageGrouping{.kind = By::Writer}, field("kind"), field("@kind"), field("@namespace"),
              field("@size"), field("@lease"), field("@key")}) {
            for (const char *narrowing : {"", "E", "kind = THING or @size < 20"}) {
                const UsageReport report = collectValues(values, {filter(narrowing), grouping});
                QVERIFY(!report.root.children.empty());
                visit(report.root, [&](const UsageRow &row) {
                    const std::optional<QueryText> text = queryOfRow(report, row);
                    if (!text) {
                        QCOMPARE(row.kind, Kind::Ungrouped);
                        return;
                    }
                    QueryMatcher matcher(Query(*text), {});
                    UsageFigures found;
                    for (const auto &[key, value] : values) {
                        if (matcher.match({.key = key, .value = QByteArrayView(value), .lease = 26}) ==
                            QueryVerdict::Yes)
                            found += live(value.size());
                    }
                    QVERIFY2(found == row.figures, qPrintable(text->pattern.text));
                });
            }
        }
        const UsageReport lists = collectValues({{"a", "{\"x\":[1,2]}"}}, {.grouping = field("x")});
        QVERIFY(!queryOfRow(lists, lists.root.children.front()));
    }

    void realObjectsHaveTheirManagersAndMasks()
    {
        const QString folder = dataPath(QStringLiteral("kubernetes/objects"));
        const auto read = [](const QString &path) {
            QFile file(path);
            return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        Values values;
        for (const QFileInfo &file : QDir(folder).entryInfoList({QStringLiteral("*.bin")})) {
            const QByteArray key = "/registry/" + file.baseName().toUtf8() + "/x";
            values[key] = read(file.filePath());
            const QJsonObject object =
                QJsonDocument::fromJson(read(file.filePath().chopped(3) + QLatin1String("json"))).object();
            QString manager;
            QString time;
            const QJsonArray entries = object[u"metadata"][u"managedFields"].toArray();
            for (const auto &entry : entries) {
                const QJsonObject fields = entry.toObject();
                if (fields[u"time"].toString() >= time) {
                    time = fields[u"time"].toString();
                    manager = fields[u"manager"].toString();
                }
            }
            if (!values[key].startsWith("k8s:enc:"))
                QCOMPARE(QString::fromUtf8(newestManager(key, values[key], {})), manager);
        }
        QVERIFY(collectValues(values).hasManagers);
        QVERIFY(groupsOf(collectValues(values, {.grouping = field("kind")})).contains(" Pod:2 "));
        const UsageReport secrets = collectValues(values, {filter("kind = Secret"), field("data")});
        QVERIFY(groupsOf(secrets).contains(secretMask));
        QVERIFY(!queryOfRow(secrets, secrets.root.children.front()));
    }

    void theCulpritOfEachStoryIsNamed()
    {
        using enum UsageCulprit::Kind;
        Sizes calm;
        for (int i = 0; i < 400; ++i)
            calm["/app" + QByteArray::number(i % 8) + '/' + padded(i)] = i % 3 == 0   ? live(2'000)
                                                                         : i % 3 == 1 ? gone(2'000)
                                                                                      : live(20, 30);
        const auto story = [&calm](const QByteArray &prefix, int count, const UsageFigures &figures) {
            Sizes keys = calm;
            for (int i = 0; i < count; ++i)
                keys[prefix + padded(i)] = figures;
            return culpritAmong(keys);
        };
        const UsageCulprit hot = story("/app1/state/", 1, live(10'000, 300));
        QCOMPARE(hot.kind, OldRevisions);
        QCOMPARE(hot.name, QByteArray("/app1/state/0000000"));
        QVERIFY(!hot.isFolder);
        QCOMPARE(hot.bytes, 300 * 10'060);
        QVERIFY(hot.share > 0.7 && hot.share < 0.8);
        QCOMPARE(story("/counter", 1, live(2, 50'000)).kind, OldRevisions);

        const UsageCulprit deleted = story("/jobs/done/", 20'000, gone(10));
        QCOMPARE(deleted.kind, DeletedKeys);
        QCOMPARE(deleted.name, QByteArray("/jobs/done/"));
        QVERIFY(deleted.isFolder);
        QCOMPARE(story("/flags/", 30'000, live(1)).kind, ManyKeys);
        QCOMPARE(story("/flags/", 30'000, live(1)).name, QByteArray("/flags/"));
        QCOMPARE(story("/blobs/", 30, live(100'000)).kind, CurrentValues);
        QCOMPARE(story("flat", 30, live(100'000)).name, QByteArray());
        QCOMPARE(culpritAmong(calm, 4'000'000).kind, FreePages);
        QCOMPARE(culpritAmong(calm, 200'000).kind, Nothing);
        QCOMPARE(culpritAmong({}, 16'384).kind, Nothing);

        UsageReport report = collect(calm);
        report.fileBytes = 9'000'000;
        QCOMPARE(culpritOf(report).kind, Unexplained);
        report.isPartial = true;
        QCOMPARE(culpritOf(report).kind, Uncounted);

        report = collect({{"/hot", live(10'000, 19)}});
        report.reservedBytes = 16'000'000;
        report.freeBytes = 16'000'000;
        report.fileBytes = 16'250'000;
        QCOMPARE(culpritOf(report).name, QByteArray("/hot"));
    }

    void gainsAreInterpolated()
    {
        UsageReport report{
            .oldest = {10}, .fileBytes = 10'000, .total = live(100, 50), .gains = {{20, 1'000}, {30, 5'000}}};
        QCOMPARE(report.compactionGain(5), 0);
        QCOMPARE(report.compactionGain(15), 500);
        QCOMPARE(report.compactionGain(25), 3'000);
        QCOMPARE(report.compactionGain(99), 5'000);
        QVERIFY(!report.sizeAfterDefragmenting());
        report.freeBytes = 2'000;
        QCOMPARE(report.overheadBytes(), 2'900);
        QCOMPARE(report.sizeAfterDefragmenting().value_or(0), 8'000);
        QCOMPARE(report.sizeAfterDefragmenting(30).value_or(0), 3'000);
        report.defragmentedBytes = 7'000;
        report.compactedBytes = 2'000;
        QCOMPARE(report.sizeAfterDefragmenting().value_or(0), 7'000);
        QCOMPARE(report.sizeAfterDefragmenting(20).value_or(0), 6'000);
    }
};

ETCDSCOPE_TEST_MAIN(TestUsageRows, QCoreApplication)
#include "tst_usagerows.moc"
