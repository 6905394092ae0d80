// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/restoreplan.h"
#include "ui/edit/review/changesetsheet.h"

#include <functional>
#include <optional>

namespace etcdscope {

class ReviewPage;
class UndoNote;

struct RestoreRequest
{
    QString title = {}; ///< such as "Revert 4 changes"
    bool isRevert = false;
    std::function<Call<RestorePlan>()> plan = {}; ///< starts to read
};

/// The review of a revert or a restore. Until the user confirms or stages, nothing is changed anywhere.
///
/// It writes a plan itself if that fits into one transaction and leaves nothing to decide. Any other plan is
/// staged, because the Changes page has the questions about conflicts, ended leases and batches.
class RestoreSheet final : public ChangeSetSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoreSheet)

public:
    /// `keys` and `target` are borrowed.
    RestoreSheet(KeySpace &keys, WriteTarget &target, const RestoreRequest &request);

private:
    void showPlan(Result<RestorePlan> plan);
    [[nodiscard]] StagedChanges shownChanges() const;
    void showChanges();
    [[nodiscard]] Effect effect() const;
    void stageChanges();

    KeySpace &m_keys;
    const QString m_title;
    ReviewPage *m_review;
    UndoNote *m_undoNote;
    QPushButton *m_stage;
    Call<RestorePlan> m_planning;
    RestorePlan m_plan;
    QString m_failure;
    bool m_needsChangesPage = false;
};

} // namespace etcdscope
