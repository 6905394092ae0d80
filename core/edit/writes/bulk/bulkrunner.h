// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkmapping.h"
#include "core/edit/writes/bulk/bulkrun.h"

#include <QObject>

#include <memory>
#include <vector>

namespace etcdscope {

class WriteGuard;

/// Starts and owns the bulk operations of one key space, one at a time. So closing a panel never cancels an
/// operation. An operation that has ended stays current() until another one starts or dismiss() is called.
class BulkRunner final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BulkRunner)

public:
    BulkRunner(KeyStore &store, Journal &journal, WriteGuard &guard, QObject *parent = nullptr);
    ~BulkRunner() override;

    /// Creates a preview of an operation. The caller starts it.
    [[nodiscard]] std::unique_ptr<BulkPreview> preview(const BulkScope &scope, BulkKind kind);

    [[nodiscard]] Journal &journal() const { return m_journal; }

    /// The operation that was started last, or null.
    [[nodiscard]] BulkRun *current() const { return m_run.get(); }
    [[nodiscard]] bool isBusy() const { return m_run && m_run->isActive(); }

    /// These two start an operation. Precondition: isBusy() is false. For `wholeDirectories` see BulkDelete,
    /// for `skipped` and `allOrNothing` see BulkCopy.
    BulkRun *remove(std::shared_ptr<const BulkPlan> plan, bool wholeDirectories = false,
                    const Consent &consent = {}, const DeleteTerms &terms = {});
    BulkRun *copy(std::shared_ptr<const BulkPlan> plan, const BulkMapping &mapping, BulkKind kind,
                  const std::vector<quint32> &skipped, bool allOrNothing, const Consent &consent = {});
    /// Forgets the operation that was started last, if it has ended.
    void dismiss();
    /// Ends the operation and all previews. To be called when a backup was restored: revisions that were read
    /// before then belong to another history.
    void forgetHistory();

signals:
    /// current() has changed.
    void currentChanged();
    /// All previews must be read again.
    void historyForgotten();

private:
    BulkRun *begin(std::unique_ptr<BulkRun> run);
    void dropRun();

    KeyStore &m_store;
    Journal &m_journal;
    WriteGuard &m_guard;
    std::unique_ptr<BulkRun> m_run;
};

} // namespace etcdscope
