// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "core/coordination/lockobserver.h"
#include "tests/integration/slowlink/slowlink.h"
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <algorithm>

using namespace etcdscope;

/// What a hidden Locks page reads on a remote link.
class TestPausedLocks : public QObject
{
    Q_OBJECT

private slots:
    void onlyLocksThatAreNotRewrittenStayCurrent()
    {
        constexpr int patience = 60'000;
        EtcdServer server;
        QVERIFY(server.start());
        const QByteArray lease = server.etcdctl({"lease", "grant", "3600"}).split(' ').value(1);
        server.etcdctl({"put", "--lease", lease, "/service/db/leader", "ann"});
        const SlowLink link(server.port(), 30, 100);
        QVERIFY(link.isListening());
        SessionSettings settings;
        settings.endpoints = *EndpointSet::parse({link.url().toString()});
        Session session(settings);
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(session.firstLink() &&
                                     session.firstLink()->keys().feed().state() == LiveFeed::State::Live,
                                 patience);
        LockObserver &observer = *session.firstLink()->lockObserver();
        const auto lockOf = [&observer](LockRecipe recipe) -> const ObservedLock * {
            const auto found = std::ranges::find_if(
                observer.locks(), [recipe](const auto &one) { return one.second.recipe() == recipe; });
            return found == observer.locks().end() ? nullptr : &found->second;
        };
        observer.start();
        QTRY_VERIFY_WITH_TIMEOUT(observer.isRead() && lockOf(LockRecipe::LeaderKey), patience);
        const ObservedLock &leader = *lockOf(LockRecipe::LeaderKey);

        const QByteArray contender = QByteArray::number(lease.toLongLong(nullptr, 16), 16);
        observer.setPaused(true);
        // A reading that was due before the pause is over when this lock shows.
        server.etcdctl({"put", "--lease", lease, "/first/" + contender, "x"});
        QTRY_VERIFY_WITH_TIMEOUT(lockOf(LockRecipe::Etcd), patience);
        const size_t known = observer.locks().size();
        server.etcdctl({"put", "--lease", lease, "/service/db/leader", "bob"});
        server.etcdctl({"put", "--lease", lease, "/second/" + contender, "x"});
        QTRY_COMPARE_WITH_TIMEOUT(observer.locks().size(), known + 1, patience);
        QCOMPARE(leader.queue.front().contender.token, "ann");

        observer.setPaused(false);
        QTRY_COMPARE_WITH_TIMEOUT(leader.queue.front().contender.token, "bob", patience);
        // Nobody saw when the lock changed hands.
        QVERIFY(leader.queue.front().wasThereBefore);
        QVERIFY(leader.former.empty());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPausedLocks, QCoreApplication)
#include "tst_pausedlocks.moc"
