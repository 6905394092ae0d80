// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/storage/workconflicts.h"
#include "core/values/content/encoding.h"

#include <QDialog>

namespace etcdscope {

class KeySpace;
class ReviewPage;
struct ReviewItem;

/// Shows each conflict between a stored edit and a new one, and lets the user choose. Writes nothing to the
/// cluster. Deletes itself when it is closed, when no conflict is left, or when `conflicts` is destroyed.
class ConflictsDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConflictsDialog)

public:
    /// `conflicts` must belong to the WorkKeeper of `keys`.
    ConflictsDialog(KeySpace &keys, WorkConflicts &conflicts, QWidget *parent);

private:
    void showConflicts();
    [[nodiscard]] ReviewItem itemOf(const WorkConflicts::Conflict &conflict);
    void merge(qsizetype id, const Draft &stored, const Draft &present, const Encoding &encoding);

    KeySpace &m_keys;
    WorkConflicts &m_conflicts;
    ReviewPage *m_review;
    Call<void> m_merging;
};

} // namespace etcdscope
