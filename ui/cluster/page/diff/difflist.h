// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/cluster/health/divergence/differingkeys.h"

#include <QByteArray>
#include <QPointer>
#include <QWidget>

class QComboBox;

namespace etcdscope {

class GroupedList;
class MemberDiff;
class Preferences;
class ValueChangeView;
struct ListCell;

/// Lists the keys that a MemberDiff has found, with a column for each member. Below the list is a diff of two
/// members' values, which are read when a key is selected.
class DiffList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DiffList)

public:
    /// `job` and `preferences` are borrowed. The job has ended, and may be destroyed before the list.
    DiffList(MemberDiff &job, const Preferences &preferences, QWidget *parent);

private:
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const;
    [[nodiscard]] const DifferingKey *keyOf(const QByteArray &id) const;
    void fillMemberPairs();
    void showValues();

    QPointer<MemberDiff> m_job;
    const Preferences &m_preferences;
    GroupedList *m_list = nullptr;
    QComboBox *m_pairs;
    ValueChangeView *m_values;
    Call<void> m_reading;
};

/// Returns CSV with one line per key and member, without values. Keys are escaped with printable(). May be
/// called on any thread.
[[nodiscard]] QByteArray differingKeysAsCsv(const DifferingKeys &result, char separator);

} // namespace etcdscope
