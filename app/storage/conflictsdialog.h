// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/workconflicts.h"
#include "core/values/encoding.h"

#include <QDialog>

namespace etcdscope {

class KeySpace;
class ReviewPage;
struct ReviewItem;

/// Shows the stored and the new side of each of the WorkConflicts, and lets the user choose. Writes nothing
/// to the cluster. Closes after the last conflict or with `conflicts`, and then deletes itself.
class ConflictsDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConflictsDialog)

public:
    /// `conflicts` are those of the keeper of `keys`. Both are borrowed.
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
