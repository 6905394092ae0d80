// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "core/keys/feed/rowdetails.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/testclass.h"
#include "tests/unit/keys/keyindextesting.h"

#include <QElapsedTimer>
#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;

namespace {

class ScriptedLeases final : public Leases
{
public:
    Call<std::vector<qint64>> list() override { return {}; }
    Call<LeaseState> renew(qint64) override { return {}; }
    std::unique_ptr<LeaseKeepAlive> keepAlive(qint64) override { return nullptr; }
    bool isKeptAlive(qint64) const override { return false; }
    Call<LeaseState> grant(qint64, qint64) override { return questions.emplace_back().call(); }
    Call<qint64> revoke(qint64) override { return Promise<qint64>().call(); }
    Call<LeaseState> state(qint64 id, bool) override
    {
        asked.push_back(id);
        return questions.emplace_back().call();
    }

    std::vector<qint64> asked;
    std::vector<Promise<LeaseState>> questions;
};

} // namespace

class RowDetailsTest : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        index = std::make_unique<KeyIndex>();
        store = std::make_unique<ScriptedKeyStore>();
        leases = std::make_unique<ScriptedLeases>();
        details = std::make_unique<RowDetails>(*store, leases.get(), *index, [this] {
            return std::vector<RowSpan>{{rootDirectory, 0, index->rowCount(rootDirectory) - 1}};
        });
        Batch().put("a", 5).put("b", 5, 1, 70).put("c", 5, 1, 70).list(*index);
    }

    void cleanup()
    {
        details.reset();
        leases.reset();
        store.reset();
        index.reset();
    }

    void nothingIsAskedForWhileItScrolls()
    {
        details->look();
        QElapsedTimer since;
        since.start();
        while (!since.hasExpired(3 * RowDetails::restTime)) {
            details->scrolled();
            QCoreApplication::processEvents();
        }
        QVERIFY(store->listings.empty());
        QVERIFY(leases->asked.empty());
        QTRY_COMPARE(store->listings.size(), size_t(1));
        details->scrolled();
        QTRY_COMPARE(store->openListings(), 0);
    }

    void changesDoNotPutItOff()
    {
        QTimer changes;
        connect(&changes, &QTimer::timeout, details.get(), &RowDetails::look);
        changes.start(RowDetails::restTime / 5);
        QTRY_COMPARE(store->listings.size(), size_t(1));
        // Nor is what is being read begun anew.
        QSignalSpy rested(details.get(), &RowDetails::rested);
        QTRY_VERIFY(rested.size() >= 2);
        QCOMPARE(store->listings.size(), size_t(1));
        QVERIFY(store->listing());
    }

    void aHiddenListReadsNothing()
    {
        details->look();
        details->setVisible(false);
        details->look();
        details->scrolled();
        QElapsedTimer since;
        since.start();
        QTRY_VERIFY(since.hasExpired(2 * RowDetails::restTime));
        QVERIFY(store->listings.empty());
        details->setVisible(true);
        QTRY_COMPARE(store->listings.size(), size_t(1));
    }

    void valuesCanBeSwitchedOff()
    {
        details->look();
        QTRY_COMPARE(store->listings.size(), size_t(1));
        store->listing()->giveEntry({.key = "a", .value = "secret", .modRevision = 5});
        QVERIFY(details->value("a"));
        QSignalSpy rested(details.get(), &RowDetails::rested);
        details->setValuesWanted(false);
        QVERIFY(!details->value("a"));
        details->look();
        QTRY_COMPARE(rested.size(), 1);
        QCOMPARE(store->listings.size(), size_t(1));
    }

    void nothingExpiresWhereLeasesHaveNoTimes()
    {
        RowDetails past(*store, nullptr, *index, [] { return std::vector<RowSpan>{{rootDirectory, 0, 2}}; });
        QSignalSpy rested(&past, &RowDetails::rested);
        past.setVisible(true);
        past.look();
        QVERIFY(rested.wait());
        QVERIFY(!past.hasExpiring());
    }

    void leasesAreAskedForOnceAndAgain()
    {
        const qint64 began = steadyNow();
        QVERIFY(!details->hasExpiring());
        details->look();
        QTRY_COMPARE(leases->asked, std::vector<qint64>({70})); // two keys, one lease
        QVERIFY(details->hasExpiring());
        QVERIFY(!details->leaseTime(70));
        QSignalSpy changed(details.get(), &RowDetails::leaseChanged);
        leases->questions.back().finish(LeaseState{.id = 70, .granted = 8, .left = 5});
        QCOMPARE(changed.size(), 1);
        const qint64 ends = details->leaseTime(70)->ends;
        QVERIFY(ends > began + 3'000 && ends <= steadyNow() + 5'000);
        QCOMPARE(details->leaseTime(70)->granted, 8'000);
        QTRY_COMPARE(leases->asked.size(), size_t(2)); // somebody may have renewed it
    }

private:
    std::unique_ptr<KeyIndex> index;
    std::unique_ptr<ScriptedKeyStore> store;
    std::unique_ptr<ScriptedLeases> leases;
    std::unique_ptr<RowDetails> details;
};

ETCDSCOPE_TEST_MAIN(RowDetailsTest, QCoreApplication)
#include "tst_rowdetails.moc"
