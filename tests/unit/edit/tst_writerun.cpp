// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/writerun.h"
#include "tests/support/journalentries.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;
using RunState = WriteRun::State;
using Persistence = WriteRun::Persistence;

namespace {

Entry entryAt(const QByteArray &key, const QByteArray &value, qint64 mod, qint64 version)
{
    return {.key = key, .value = value, .createRevision = 2, .modRevision = mod, .version = version};
}

TransactionResult answerWith(bool succeeded, std::vector<StepResult> steps = {})
{
    return {.succeeded = succeeded, .position = {60}, .steps = std::move(steps)};
}

} // namespace

/// Writes of different kinds in one run, as a person's staged changes are.
class TestWriteRun : public QObject
{
    Q_OBJECT

private slots:
    void aGroupGoesInOneTransaction();
    void lostSavesAreSettledByOneReading();
    void aConflictTellsWhatIsThereOfEachKey();
    void aConflictHoldsNoOtherGroupBack();
    void aValueOfAnotherHistoryIsAConflict();

private:
    WriteRun &start(std::vector<std::vector<Write>> groups, Persistence persistence)
    {
        m_run = std::make_unique<WriteRun>(WriteReview(m_store, m_guard, m_journal.newRun(),
                                                       std::make_shared<WriteList>(std::move(groups)), {}),
                                           m_journal, persistence);
        m_run->start();
        return *m_run;
    }

    ScriptedKeyStore m_store;
    Journal m_journal;
    WriteGuard m_guard;
    std::unique_ptr<WriteRun> m_run;
};

void TestWriteRun::aGroupGoesInOneTransaction()
{
    const Entry old = entryAt("old", "v", 5, 1);
    const WriteRun &run =
        start({{Write::save(entryAt("a", "1", 3, 2), "2"), Write::create("b", "new"), Write::remove(old)}},
              Persistence::Once);
    QCOMPARE(m_store.transactions.size(), size_t(1));
    const Transaction &sent = m_store.transactions.back();
    QCOMPARE(sent.conditions.size(), size_t(5)); // revision and value of two keys, absence of one
    QCOMPARE(sent.success.size(), size_t(3));
    QVERIFY(sent.failure.empty()); // the keys of a large group are read only after a comparison has failed
    m_store.commits.back().finish(answerWith(true));
    QCOMPARE(run.state(), RunState::Finished);
    QCOMPARE(run.outcomeOf(0), KeyOutcome::Done);
    QCOMPARE(entriesOf(m_journal).size(), size_t(3));
    QCOMPARE(m_journal.find(run.id())->size(), 3);
}

void TestWriteRun::lostSavesAreSettledByOneReading()
{
    const size_t before = entriesOf(m_journal).size();
    const size_t sent = m_store.transactions.size();
    const WriteRun &run =
        start({{Write::save(entryAt("a", "1", 3, 2), "2")}, {Write::save(entryAt("b", "1", 4, 2), "2")}},
              Persistence::UntilDone);
    m_store.commits.back().finish(Error{.kind = ErrorKind::Network, .fate = RequestFate::MaybeSent});
    QCOMPARE(m_store.transactions.size(), sent + 2);
    QVERIFY(!m_store.transactions.back().mutates());
    m_store.commits.back().finish(
        answerWith(true, {{.entries = {entryAt("a", "2", 50, 3)}}, {.entries = {entryAt("b", "1", 4, 2)}}}));
    QCOMPARE(run.outcomeOf(0), KeyOutcome::Done);
    QCOMPARE(run.settledByReading(), 1);
    const Transaction &again = m_store.transactions.back(); // of what has not happened
    QVERIFY(again.mutates());
    QCOMPARE(again.success.size(), size_t(1));
    QCOMPARE(std::get<PutStep>(again.success[0]).key, "b");
    m_store.commits.back().finish(answerWith(true));
    QCOMPARE(run.state(), RunState::Finished);
    QCOMPARE(entriesOf(m_journal).size(), before + 2);
}

void TestWriteRun::aConflictTellsWhatIsThereOfEachKey()
{
    const WriteRun &run =
        start({{Write::save(entryAt("a", "1", 3, 2), "2")}, {Write::create("b", "new")}}, Persistence::Once);
    m_store.commits.back().finish(answerWith(
        false, {{.entries = {entryAt("a", "theirs", 50, 3)}}, {.entries = {entryAt("b", "b", 4, 2)}}}));
    QCOMPARE(run.state(), RunState::Finished);
    QCOMPARE(run.outcomeOf(0), KeyOutcome::Changed);
    QCOMPARE(run.outcomeOf(1), KeyOutcome::Occupied);
    QCOMPARE(run.exceptions().size(), size_t(2));
    QCOMPARE(run.exceptions()[0].theirs->value, "theirs");
    QCOMPARE(run.exceptions()[1].key, "b");
}

void TestWriteRun::aConflictHoldsNoOtherGroupBack()
{
    const WriteRun &run =
        start({{Write::save(entryAt("a", "1", 3, 2), "2")}, {Write::save(entryAt("b", "1", 4, 2), "2")}},
              Persistence::Once);
    m_store.commits.back().finish(answerWith(
        false, {{.entries = {entryAt("a", "theirs", 50, 3)}}, {.entries = {entryAt("b", "1", 4, 2)}}}));
    const Transaction &again = m_store.transactions.back();
    QCOMPARE(again.success.size(), size_t(1));
    QCOMPARE(std::get<PutStep>(again.success[0]).key, "b");
    m_store.commits.back().finish(answerWith(true));
    QCOMPARE(run.outcomeOf(0), KeyOutcome::Changed);
    QCOMPARE(run.outcomeOf(1), KeyOutcome::Done);
}

/// The revisions are the same, so only the value tells.
void TestWriteRun::aValueOfAnotherHistoryIsAConflict()
{
    const WriteRun &run =
        start({{Write::save(entryAt("a", "1", 3, 2), "2")}, {Write::save(entryAt("b", "1", 4, 2), "2")}},
              Persistence::UntilDone);
    m_store.commits.back().finish(answerWith(
        false, {{.entries = {entryAt("a", "restored", 3, 2)}}, {.entries = {entryAt("b", "1", 4, 2)}}}));
    QCOMPARE(run.outcomeOf(0), KeyOutcome::Changed);
    m_store.commits.back().finish(answerWith(true));
    QCOMPARE(run.outcomeOf(1), KeyOutcome::Done);
    QCOMPARE(run.state(), RunState::Finished);
}

ETCDSCOPE_TEST_MAIN(TestWriteRun, QCoreApplication)
#include "tst_writerun.moc"
