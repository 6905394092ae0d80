// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkrunner.h"

#include "core/edit/writes/bulk/bulkcopy.h"
#include "core/edit/writes/bulk/bulkdelete.h"

namespace etcdscope {

BulkRunner::BulkRunner(KeyStore &store, Journal &journal, WriteGuard &guard, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_journal(journal)
    , m_guard(guard)
{
}

BulkRunner::~BulkRunner() = default;

std::unique_ptr<BulkPreview> BulkRunner::preview(const BulkScope &scope, BulkKind kind)
{
    return std::make_unique<BulkPreview>(m_store, scope, kind, m_journal.byteLimit());
}

BulkRun *BulkRunner::remove(std::shared_ptr<const BulkPlan> plan, bool wholeDirectories,
                            const Consent &consent, const DeleteTerms &terms)
{
    return begin(std::make_unique<BulkDelete>(m_store, m_journal, m_guard, std::move(plan), wholeDirectories,
                                              consent, terms));
}

BulkRun *BulkRunner::copy(std::shared_ptr<const BulkPlan> plan, const BulkMapping &mapping, BulkKind kind,
                          const std::vector<quint32> &skipped, bool allOrNothing, const Consent &consent)
{
    return begin(std::make_unique<BulkCopy>(m_store, m_journal, m_guard, std::move(plan), mapping,
                                            kind == BulkKind::Rename, skipped, allOrNothing, consent));
}

BulkRun *BulkRunner::begin(std::unique_ptr<BulkRun> run)
{
    Q_ASSERT(!isBusy());
    if (m_run)
        dropRun();
    m_run = std::move(run);
    BulkRun *const started = m_run.get();
    emit currentChanged();
    started->start();
    return started;
}

void BulkRunner::dismiss()
{
    if (!m_run || isBusy())
        return;
    dropRun();
    emit currentChanged();
}

void BulkRunner::dropRun()
{
    m_run->journalUnknown();
    m_run.release()->deleteLater(); // somebody may be in one of its slots
}

void BulkRunner::forgetHistory()
{
    if (m_run)
        m_run->forgetHistory();
    emit historyForgotten();
}

} // namespace etcdscope
