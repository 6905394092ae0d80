// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourstop.h"
#include "core/apps/definitions/appanalysis.h"
#include "core/apps/definitions/apprecognition.h"
#include "core/apps/definitions/appvalues.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/store/lockrecipe.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <map>
#include <vector>

using namespace etcdscope;

class TestSampleApps final : public QObject
{
    Q_OBJECT

    /// The playground's keys after the first turn of its clients, in byte order.
    [[nodiscard]] static std::vector<Entry> playgroundKeys()
    {
        std::map<QByteArray, Entry> byKey;
        qint64 lease = 10'000;
        for (const TourStop &stop : tourStops({})) {
            for (const SampleKey &sample : stop.keys)
                byKey[sample.key] = {.key = sample.key, .value = sample.value, .lease = sample.leaseSeconds};
            for (const SampleClient &client : stop.clients) {
                ++lease;
                for (const SampleClient::Key &sample : client.keys) {
                    const QByteArray key = sample.isQueue ? etcdLockKey(sample.name, lease) : sample.name;
                    const bool holds = sample.conditions.empty() ||
                                       byKey.at(sample.conditions[0].key).value == sample.conditions[0].value;
                    byKey.try_emplace(
                        key,
                        Entry{.key = key, .value = holds ? sample.value : sample.otherValue, .lease = lease});
                }
            }
        }
        std::vector<Entry> entries;
        entries.reserve(byKey.size());
        for (const auto &[key, entry] : byKey)
            entries.push_back(entry);
        return entries;
    }

private slots:
    void thePlaygroundHasTwoAppsAndOneProblem()
    {
        const std::vector<Entry> all = playgroundKeys();
        const QList<AppInstallation> apps = recognizeApps(all, builtInDefinitions());
        QByteArrayList names;
        QByteArrayList problems;
        QByteArrayList members;
        for (const AppInstallation &app : apps) {
            names += app.definition->name.toUtf8() + ' ' + app.root;
            AppKeys keys{all};
            std::erase_if(keys.entries,
                          [&app](const Entry &entry) { return !entry.key.startsWith(app.root); });
            const SharedAnalysis analysis = AppAnalysis::of(app, std::move(keys), {});
            for (const AppObject &object : analysis->objects) {
                for (const AppProblem &problem : object.problems)
                    problems += problem.spot.key;
                for (const AppColumn &column : object.type->columns) {
                    if (column.title == u"Role" || column.title.startsWith(u"Lag"))
                        members += evaluate(column.value, *analysis, object).at(0).text;
                }
            }
        }
        QCOMPARE(names, QByteArrayList({"Traefik traefik/", "Patroni /service/shop-db/"}));
        QCOMPARE(problems, QByteArrayList{"traefik/http/routers/admin/middlewares/0"});
        QCOMPARE(members, QByteArrayList({"primary", "0", "replica", "2048"}));
    }
};

ETCDSCOPE_TEST_MAIN(TestSampleApps, QCoreApplication)
#include "tst_sampleapps.moc"
