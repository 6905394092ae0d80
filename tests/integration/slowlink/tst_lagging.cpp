// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/writeobserver.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/analysis/usage/writerates.h"
#include "core/base/async/chained.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/openkey.h"
#include "core/history/watch/watcher.h"
#include "core/keys/feed/feedlag.h"
#include "core/keys/feed/valuepreviews.h"
#include "tests/integration/sessionfixture.h"
#include "tests/integration/slowlink/slowlink.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/timing.h"

#include <QRandomGenerator>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <map>
#include <memory>

using namespace etcdscope;

#define LAGGING_SOON(...) QVERIFY2(QTest::qWaitFor([&] { return bool(__VA_ARGS__); }, 90'000), #__VA_ARGS__)

/// Sessions behind a link of 300 ms and 2 Mbit/s, while another client writes more than it carries.
class TestLagging final : public QObject
{
    Q_OBJECT

    /// Compression does not shrink it.
    [[nodiscard]] static QByteArray largeValue()
    {
        QByteArray value(50'000, '\0');
        std::ranges::generate(value, [] { return char(sharedTestRandom().generate()); });
        return value;
    }

    [[nodiscard]] Call<TransactionResult> put(const QByteArray &key, const QByteArray &value)
    {
        return m_writer->firstLink()->keys().store().commit(
            {.conditions = {}, .success = {PutStep{key, value, LeaseChoice::detach()}}, .failure = {}});
    }

    [[nodiscard]] std::unique_ptr<Session> openRemote(const QByteArrayList &prefixes = {}) const
    {
        SessionSettings settings = settingsFor({m_link->url()});
        settings.prefixes = prefixes;
        auto session = std::make_unique<Session>(settings);
        session->open();
        return session;
    }

    EtcdServer m_server;
    std::unique_ptr<Session> m_writer;
    std::unique_ptr<SlowLink> m_link;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        m_writer = std::make_unique<Session>(settingsFor({m_server.url()}));
        m_writer->open();
        LAGGING_SOON(isLive(*m_writer));
        QVERIFY(awaited(put("/quiet/a", "one")));
        m_link = std::make_unique<SlowLink>(m_server.port(), 300, 2);
        QVERIFY(m_link->isListening());
    }

    void aKeyWhoseRowHasItsValueOpensAtOnce()
    {
        const std::unique_ptr<Session> session = openRemote();
        LAGGING_SOON(isLive(*session) && session->firstLink()->keys().store().linkSpeed().isRemote);
        KeySpace &keys = session->firstLink()->keys();
        ValuePreviews previews(keys.store(), keys.index());
        previews.read({{keys.index().findDirectory("/quiet/").value_or(rootDirectory), 0, 0}});
        LAGGING_SOON(previews.find("/quiet/a") && keys.feed().isCurrent());
        const std::optional<Entry> listed = previews.find("/quiet/a")->entry;

        OpenKey key(keys);
        key.open("/quiet/a", listed);
        QCOMPARE(key.state(), OpenKey::State::Present);
        QVERIFY(key.value() == "one" && key.base().version == 1 && key.base().createRevision > 0);

        key.close();
        const Result<TransactionResult> written = awaited(put("/quiet/a", "two"));
        LAGGING_SOON(written && keys.feed().position() >= written->position);
        key.open("/quiet/a", listed);
        QCOMPARE(key.state(), OpenKey::State::Reading);
    }

    void aFloodIsPolledUntilItEnds()
    {
        const std::unique_ptr<Session> session = openRemote();
        LAGGING_SOON(isLive(*session));
        KeySpace &keys = session->firstLink()->keys();
        const LiveFeed &feed = keys.feed();
        Timeline timeline;
        SessionUsage usage(*session);
        const auto observer = observeWrites(*session, timeline, &usage);
        OpenKey key(keys);
        key.open("/quiet/a");
        LAGGING_SOON(key.hasValue());

        std::map<Position, qint64> writtenAt;
        qint64 worstLiveLag = 0;
        QTimer flood;
        connect(&flood, &QTimer::timeout, &flood, [&] {
            for (int i = 0; i < 2; ++i) {
                letFinish(put("/hot", largeValue()), &flood, [&](const Result<TransactionResult> &written) {
                    if (written)
                        writtenAt[written->position] = steadyNow();
                });
            }
            if (const auto next = writtenAt.upper_bound(feed.position());
                feed.isCurrent() && next != writtenAt.end())
                worstLiveLag = std::max(worstLiveLag, steadyNow() - next->second);
        });
        flood.start(100);
        LAGGING_SOON(feed.isOverloaded());
        reportTime("the longest lag of a feed that is called live", worstLiveLag, 10'000);

        QVERIFY(awaited(put("/quiet/a", "during")) && awaited(put("/quiet/b", "new")));
        LAGGING_SOON(key.value() == "during" && keys.index().find("/quiet/b"));
        LAGGING_SOON(usage.rates()->total(steadyNow()).missed > 1'000);

        flood.stop();
        const Result<TransactionResult> last = awaited(put("/quiet/c", "last"));
        LAGGING_SOON(last && feed.isCurrent() && feed.position() >= last->position);
        const auto missed =
            std::ranges::find(timeline.events(), TimelineEvent::Kind::ChangesMissed, &TimelineEvent::kind);
        QVERIFY(missed != timeline.events().end());
        QVERIFY(!missed->isOngoing && missed->count > 10 && missed->end > missed->latest);
    }

    void aWatchOfTheUserIsLateButComplete()
    {
        constexpr int writes = 50;
        const std::unique_ptr<Session> session = openRemote({"/quiet/"});
        LAGGING_SOON(isLive(*session));
        KeySpace &keys = session->firstLink()->keys();
        Position newest;
        for (int i = 0; i < writes; ++i) {
            const Result<TransactionResult> written =
                awaited(put("/many/" + QByteArray::number(i), largeValue()));
            QVERIFY(written);
            newest = written->position;
        }
        LAGGING_SOON(keys.feed().lag().ageOf(newest) > 0);

        // The server sends all of them in one response, which takes longer than many probes.
        EventLog log;
        const Watcher watcher(keys.store(), log, 1,
                              {.range = KeyRange::prefix("/many/"),
                               .since = {newest.value - writes},
                               .probeInterval = 1'000,
                               .delivered = [newest] { return newest; },
                               .keys = &keys});
        LAGGING_SOON(watcher.lag() > 0);
        QVERIFY(!keys.feed().lag().isBehind());
        LAGGING_SOON(watcher.count() == writes && watcher.lag() == 0);
        QCOMPARE(watcher.markers(), 0);
    }
};

ETCDSCOPE_TEST_MAIN(TestLagging, QCoreApplication)
#include "tst_lagging.moc"
