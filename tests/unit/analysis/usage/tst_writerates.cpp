// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/busykeys.h"
#include "core/analysis/usage/usagenotes.h"
#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/polling/metrics.h"
#include "core/store/entry.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QHash>
#include <QObject>
#include <QRandomGenerator>
#include <QTest>

#include <cmath>
#include <functional>
#include <map>
#include <memory>
#include <vector>

using namespace etcdscope;

/// Rates and notes, with a clock that the test moves.
class TestWriteRates : public QObject
{
    Q_OBJECT

    static constexpr qint64 start = 1'700'000'000'000;
    static constexpr qint64 mebibyte = 1024 * 1024;

private slots:
    void init()
    {
        m_rates = std::make_unique<WriteRates>('/');
        m_now = start;
        m_revision = 1;
        m_versions.clear();
        m_rates->setWatching(true, m_now);
    }

    void ratesAreThoseOfTheWriter()
    {
        for (const qint64 seconds : {2, 5, 53, 3, 600, 4'000}) {
            run(seconds, 50, [this] { put("/a/b/hot", 1'000, 7); });
            for (const WriteRate &rate :
                 {key("/a/b/hot"), folder("/a/b/"), folder("/a/"), m_rates->total(m_now)}) {
                QVERIFY(isNear(rate.now.writes, 20) && isNear(rate.hour.writes, 20));
                QVERIFY(isNear(rate.now.bytes, 20'000) && isNear(rate.current.bytes, 20'000));
                QCOMPARE(rate.since, start);
                QCOMPARE(rate.uncertainWrites, 0);
            }
        }
        QCOMPARE(key("/a/b/hot").history.size(), size_t(WriteRate::minutes));
        QCOMPARE(key("/a/b/hot").history.front(), 20'000.0F);
        QCOMPARE(key("/a/b/hot").lease, 7);
        QCOMPARE(key("/a/b/").now.writes, 0.0);

        run(6, 333, [this] { put("/late", 10); });
        QVERIFY(isNear(key("/late").current.writes, 3) && key("/late").now.writes < 0.4);
        m_now += 61'000;
        QCOMPARE(key("/late").now.writes, 0.0);
        QCOMPARE(key("/late").since, 0);
        QVERIFY(key("/late").hour.writes > 0);
        QVERIFY(m_rates->topWriters(10, m_now).empty());
    }

    void aFolderIsListedUnlessAKeyStandsOut()
    {
        int n = 0;
        run(30, 100, [&] {
            for (int i = 0; i < 8; ++i)
                put("/app/beat/hot", 10);
            for (int i = 0; i < 4; ++i)
                put("/app/series/" + QByteArray::number(++n), 10);
            for (int i = 0; i < 2; ++i)
                put("/app/beat/" + QByteArray::number(m_now / 100 % 20), 10);
            if (m_now % 1'000 == 0) {
                put("/locks/" + QByteArray::number(n), 0);
                remove("/locks/" + QByteArray::number(n));
            }
        });
        QCOMPARE(busiest(), "/app/beat/hot 80|/app/series/ 40|/app/beat/ (rest) 20|/locks/ 2|");
        m_now += 61'000;
        QCOMPARE(busiest(), "");
    }

    void theBusiestKeysAddUpToTheTotal()
    {
        QRandomGenerator random(testSeed(121));
        run(20, 1, [&] {
            const int n = int(std::pow(100'000, random.generateDouble()));
            put((n % 3 == 0 ? "/d" + QByteArray::number(n % 7) + '/' : QByteArray()) + QByteArray::number(n),
                5);
        });
        double sum = 0;
        for (const BusyKey &one : busiestKeys(*m_rates, m_now))
            sum += one.changes;
        QVERIFY2(std::abs(sum - 1'000) < 1, QByteArray::number(sum).constData());
        QVERIFY(busiest().startsWith(" (rest) ")); // the keys without a folder that are too many to list
    }

    void theSameValueIsCountedOnlyWhereItWasSeen()
    {
        const auto shareAfter = [this](const std::function<void(int)> &write) {
            init();
            for (int i = 0; i < 100; ++i)
                write(i);
            return busiestKeys(*m_rates, m_now).front().sameValueShare();
        };
        const auto store = [this](const QByteArray &value, qint64 version, quint32 cutBytes = 0) {
            add("/k", {.cutBytes = cutBytes, .modRevision = ++m_revision, .version = version}, value);
        };
        QCOMPARE(shareAfter([&](int i) { store(QByteArray::number(i / 4), i + 1); }), 0.75);
        QCOMPARE(shareAfter([&](int i) { store("older than the watch", i + 7); }), 1.0);
        QCOMPARE(shareAfter([&](int i) { i % 2 == 0 ? store("created again", 1) : remove("/k"); }), 0.0);
        QCOMPARE(shareAfter([&](int i) { store("another size", i + 1, quint32(i)); }), 0.0);
        QVERIFY(std::isnan(shareAfter([&](int i) { store("truncated", i + 1, 500); })));
        QVERIFY(std::isnan(shareAfter([&](int i) { store("every other one was missed", 2 * i + 1); })));
    }

    void timeWithoutAWatchCountsForNothing()
    {
        run(60, 100, [this] { put("/k", 100); });
        m_rates->setWatching(false, m_now);
        run(120, 100, [this] { put("/k", 9'000); });
        QVERIFY(key("/k").isUnknown);
        m_rates->setWatching(true, m_now);
        EntryBatch old;
        old.append("/k", "old", {.modRevision = m_revision});
        for (int i = 0; i < 500; ++i)
            m_rates->add({.batch = &old, .end = 1, .caughtUpTo = {m_revision}}, m_now);
        run(10, 100, [this] { put("/k", 100); });
        const WriteRate rate = key("/k");
        QCOMPARE(m_rates->watchedFor(m_now), 70'000);
        QVERIFY(!rate.isUnknown && rate.missed >= 40'000 && rate.missed <= 50'000);
        QCOMPARE(rate.now.bytes, 1'000.0);
        QCOMPARE(rate.hour.writes, 10.0);
        QCOMPARE(rate.history.size(), size_t(4));
        QVERIFY(rate.history[0] == 1'000 && std::isnan(rate.history[1]) && std::isnan(rate.history[2]));

        m_rates->clear();
        QCOMPARE(m_rates->countingStartTime(), 0);
        run(2, 100, [this] { put("/k", 1); });
        QCOMPARE(key("/k").hour.bytes, 10.0);
    }

    void countsAreExactOrSayTheirError_data()
    {
        QTest::addColumn<int>("names");
        QTest::newRow("few") << 300;
        QTest::newRow("many") << 200'000;
    }
    void countsAreExactOrSayTheirError()
    {
        QFETCH(const int, names);
        QRandomGenerator random(testSeed(37));
        std::map<QByteArray, qint64> writes; // of the last hour
        m_now += 30 * 60'000;
        const qint64 counted = start + 41 * 60'000; // the oldest minute at the end
        run(70 * 60, 30, [&] {
            const int n = int(std::pow(names, random.generateDouble()));
            const QByteArray top = "/t" + QByteArray::number(n % 7) + '/';
            const QByteArray parent = top + QByteArray::number(n / 3) + '/';
            const QByteArray name = parent + QByteArray::number(n);
            if (random.bounded(10) == 0)
                return remove(name);
            put(name, random.bounded(top == "/t1/" ? 600 : 300)); // so that chance makes no other the top
            for (const QByteArray &one : {top, parent, name})
                writes[one] += m_now >= counted ? 1 : 0;
        });
        const double seconds = double(m_now - counted) / 1'000;
        int uncertain = 0;
        for (const auto &[name, truth] : writes) {
            const WriteRate rate = m_rates->of(name, name.endsWith('/'), m_now);
            const qint64 seen = std::llround(rate.hour.writes * seconds);
            QVERIFY2(seen <= truth && truth <= seen + rate.uncertainWrites, name.constData());
            QVERIFY2(truth < 500 || seen == truth, name.constData());
            uncertain += rate.uncertainWrites > 0 ? 1 : 0;
        }
        QCOMPARE(uncertain > 0, names > 1'000);
        QCOMPARE(m_rates->topWriters(1, m_now).front().name, "/t1/");
    }

    void shortLivedKeysShowAsTheirFolder()
    {
        int n = 0;
        run(20, 1, [&] {
            for (int i = 0; i < 5; ++i, ++n) {
                put("/jobs/" + QByteArray::number(n) + "/state", 100);
                if (n >= 20'000)
                    remove("/jobs/" + QByteArray::number(n - 20'000) + "/state");
            }
            if (n > 25'000 && n % 2'500 == 0)
                put("/config/slow", 100);
        });
        const WriteRate jobs = m_rates->of("/jobs/", true, m_now);
        QCOMPARE(jobs.now.writes, 5'000.0);
        QCOMPARE(jobs.now.deletes, 4'000.0);
        QVERIFY(isNear(key("/config/slow").current.writes, 2));
        qint64 bytes = 0;
        for (const WriteRates::Deleted &deleted : m_rates->deletedAfter({1})) {
            QVERIFY(deleted.name.startsWith("/jobs/"));
            bytes += deleted.bytes;
        }
        QVERIFY(isNear(double(bytes), 8'000'000));
    }

    void memoryIsBounded()
    {
        QVERIFY(m_rates->memoryUsage() < 4'096);
        int n = 0;
        run(600, 20, [&] {
            const QByteArray name =
                QByteArray::number(++n).leftJustified(250, 'f') + '/' + QByteArray(770, 'g') + "/k";
            put(name, 10);
            remove(name);
        });
        const QByteArray deep = QByteArray("/d").repeated(5'000);
        put(deep, 10);
        QVERIFY(m_rates->memoryUsage() < size_t(20 * mebibyte));
        QCOMPARE(key(deep).now.writes, 0.0);
        QVERIFY(key(deep).uncertainWrites >= 1);
    }

    void deletedValuesCountUntilTheyAreCompacted()
    {
        remove("/before/the-watch");
        for (int i = 0; i < 3; ++i) {
            put("/locks/one", 10);
            put("/locks/one", 20);
            remove("/locks/one");
        }
        const qint64 between = m_revision;
        put("/tmp/a", 500);
        put("/tmp/stays", 900);
        remove("/tmp/a");
        const std::vector<WriteRates::Deleted> all = m_rates->deletedAfter({1});
        QCOMPARE(all.size(), size_t(2));
        QVERIFY(all[0].name == "/tmp/" && all[0].keys == 1 && all[0].bytes == 500);
        QVERIFY(all[1].name == "/locks/" && all[1].keys == 1 && all[1].puts == 6 && all[1].bytes == 90);
        QCOMPARE(m_rates->deletedAfter({between}).size(), size_t(1));
        QVERIFY(m_rates->deletedAfter({m_revision}).empty());
    }

    void healthyWritersAreNoFinding()
    {
        run(120, 1'000, [this] { put("/service/leader", 300); });
        QVERIFY(notes().empty());
        put("/one/upload", 1'000'000);
        QVERIFY(notes().empty());
        for (const int leases : {12, 2}) {
            init();
            int n = 0;
            run(70, 20, [&] {
                const QByteArray name = QByteArray::number(++n % 500);
                for (int i = 0; i < leases; ++i)
                    put("/registry/leases/kube-node-lease/" + name + char('a' + i), 500);
                for (const char *kind : {"pods", "events", "minions"})
                    put("/registry/" + QByteArray(kind) + "/default/" + name, 3'000);
            });
            QVERIFY(notes().empty());
        }
    }

    void aBusyWriterIsNamed()
    {
        const QByteArray state = "/registry/configmaps/monitoring/state";
        const auto write = [&] {
            put(state, 200'000);
            put("/registry/pods/default/web", 3'000);
        };
        run(5, 400, write);
        QVERIFY(notes().empty());
        run(10, 400, write);
        const ClusterFinding note = notes().at(0);
        QVERIFY(note.kind == ClusterFinding::Kind::BusyWriter && note.severity == Severity::Note);
        QVERIFY(note.key == state && !note.isFolder && isNear(note.rate, 2.5) && note.figure > 0.98);
        m_now += 61'000;
        QVERIFY(notes().empty());

        run(60, 5, [this] { put("/app/queue/" + QByteArray::number(m_now), 0); });
        QVERIFY(notes().at(0).key == "/app/queue/" && notes().at(0).isFolder);
    }

    void historyIsNotedWhenItMattersAndStays()
    {
        const auto isNoted = [](qint64 oldest, qint64 kept, qint64 minutes, qint64 historyMebibytes) {
            UsageReport report;
            report.oldest = {oldest};
            report.total.oldBytes = historyMebibytes * mebibyte;
            report.fileBytes = report.total.oldBytes + 7 * mebibyte;
            const auto found = usageNotes({.report = historyMebibytes > 0 ? &report : nullptr,
                                           .oldest = oldest,
                                           .newest = oldest + kept,
                                           .uncompactedFor = minutes * 60'000});
            return found.size() == 1 && found[0].kind == ClusterFinding::Kind::NotCompacted &&
                   found[0].figure == double(kept);
        };
        QVERIFY(isNoted(1, 5'000, 0, 17));
        QVERIFY(isNoted(1, 200'000, 0, 0));
        QVERIFY(!isNoted(1, 5'000, 600, 1));
        QVERIFY(!isNoted(0, 200'000, 600, 0));
        QVERIFY(!isNoted(900, 2'000'000, 5, 900));
        QVERIFY(!isNoted(900, 200'000, 60, 100));
        QVERIFY(isNoted(900, 200'000, 80, 0));
        QVERIFY(isNoted(900, 6'000, 20, 1'300));
    }

    void aValueNearTheLimitIsNoted()
    {
        UsageReport report;
        for (const qint64 bytes : {mebibyte, qint64(1'400'000), 5 * mebibyte}) {
            report.largestValues = {
                {.kind = UsageRow::Kind::Key, .name = "/big", .figures = {.currentBytes = bytes}}};
            const std::vector<ClusterFinding> found = usageNotes({.report = &report});
            QCOMPARE(found.size(), size_t(bytes == 1'400'000));
            QVERIFY(found.empty() ||
                    (found[0].kind == ClusterFinding::Kind::LargeValue && found[0].key == "/big"));
        }
    }

    void callsAreCountedByKind()
    {
        const auto metrics = [](int calls) {
            QByteArray text = "etcd_server_has_leader 1\n";
            const auto line = [&text](const QByteArray &method, const QByteArray &code,
                                      const QByteArray &type, int count) {
                text += "grpc_server_handled_total{grpc_code=\"" + code + "\",grpc_method=\"" + method +
                        "\",grpc_type=\"" + type + "\"} " + QByteArray::number(count) + '\n';
            };
            line("Put", "OK", "unary", calls);
            line("Put", "ResourceExhausted", "unary", calls);
            line("Range", "OK", "unary", 5 * calls);
            line("Txn", "OK", "unary", 9);
            line("Watch", "OK", "bidi_stream", calls);
            return parseMetrics(text).value();
        };
        ClusterState state;
        state.members.resize(2);
        for (MemberState &member : state.members) {
            member.takeMetrics(metrics(10), 1'000);
            QVERIFY(member.callsByKind().empty());
            member.takeMetrics(metrics(30), 11'000);
        }
        const std::vector<CallRate> calls = state.callsByKind();
        QCOMPARE(calls.size(), size_t(2));
        QVERIFY(calls[0].method == "Range" && isNear(calls[0].perSecond, 20) && !calls[0].mayWrite());
        QVERIFY(calls[1].method == "Put" && isNear(calls[1].perSecond, 8) && calls[1].mayWrite());
    }

private:
    static bool isNear(double value, double truth) { return std::abs(value - truth) <= 0.05 * truth; }

    void run(qint64 seconds, qint64 interval, const std::function<void()> &write)
    {
        for (const qint64 end = m_now + seconds * 1'000; m_now < end; m_now += interval)
            write();
    }
    /// The value is cut, as in the watch of a tab.
    void put(const QByteArray &name, int bytes, qint64 lease = 0)
    {
        add(name, {.cutBytes = quint32(bytes),
                   .modRevision = ++m_revision,
                   .version = ++m_versions[name],
                   .lease = lease});
    }
    void remove(const QByteArray &name)
    {
        m_versions.remove(name);
        add(name, {.isDelete = true, .modRevision = ++m_revision});
    }
    void add(const QByteArray &name, const EntryBatch::Item &item, const QByteArray &value = {})
    {
        m_batch.clear();
        m_batch.append(name, value, item);
        m_rates->add(m_batch, m_now);
    }
    [[nodiscard]] QByteArray busiest() const
    {
        QByteArray rows;
        for (const BusyKey &one : busiestKeys(*m_rates, m_now))
            rows +=
                one.name + (one.isRest ? " (rest) " : " ") + QByteArray::number(qRound(one.changes)) + '|';
        return rows;
    }
    [[nodiscard]] WriteRate key(const QByteArray &name) const { return m_rates->of(name, false, m_now); }
    [[nodiscard]] WriteRate folder(const QByteArray &name) const { return m_rates->of(name, true, m_now); }
    [[nodiscard]] std::vector<ClusterFinding> notes() const
    {
        return usageNotes({.rates = m_rates.get(), .now = m_now});
    }

    std::unique_ptr<WriteRates> m_rates;
    EntryBatch m_batch;
    QHash<QByteArray, qint64> m_versions;
    qint64 m_now = 0;
    qint64 m_revision = 0;
};

ETCDSCOPE_TEST_MAIN(TestWriteRates, QCoreApplication)
#include "tst_writerates.moc"
