// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/access/accessrules.h"
#include "ui/cluster/access/realm.h"

#include <QAbstractTableModel>
#include <QByteArrayList>
#include <QModelIndex>
#include <QObject>
#include <QVariant>
#include <QWidget>

#include <map>
#include <vector>

class QTableView;

namespace etcdscope {

/// Who may do what: a row for each range that some role names, and a column for each role or each user.
///
/// If the selected account is a user among roles, or a role among users, the first row has ticks for who has
/// which role. Among more than eight columns, its own columns and rows come first.
class PermissionMatrix final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PermissionMatrix)

public:
    enum Role {
        IsOwnRole = Qt::UserRole, ///< the column belongs to the selected account
        DecidesRole,              ///< the cell answers the question
        FirstKeyRole,             ///< of the head of a row, as it stands in its text
    };

    /// `realm` is borrowed.
    PermissionMatrix(const Realm &realm, QObject *parent)
        : QAbstractTableModel(parent)
        , m_realm(realm)
    {
    }

    /// Reads the accounts anew. Resets the model only if rows or columns differ.
    void arrange(const Account &selected, bool byRole);
    void setReasons(const std::vector<AccessVerdict::Reason> &reasons);

    [[nodiscard]] Account accountAt(int column) const { return {m_names.value(column), m_byRole}; }
    /// Null for the row of ticks.
    [[nodiscard]] const KeyRange *rangeAt(int row) const
    {
        return row < int(hasTicks()) ? nullptr : &m_ranges[size_t(row - hasTicks())];
    }
    [[nodiscard]] QModelIndex firstDeciding() const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_ranges.size()) + hasTicks();
    }
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_names.size());
    }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] bool hasTicks() const { return m_selected.isRole != m_byRole; }
    [[nodiscard]] QString usesOf(const QByteArray &name, const KeyRange &range) const;

    const Realm &m_realm;
    Account m_selected;
    bool m_byRole = true;
    QByteArrayList m_names;
    QByteArrayList m_own;
    std::vector<KeyRange> m_ranges;
    std::vector<AccessVerdict::Reason> m_reasons;
    mutable std::map<QByteArray, AccessRights> m_rights; // of the users that were on screen
};

/// Makes the view of a matrix. Its column of keys stays while the others scroll.
[[nodiscard]] QTableView *newMatrixView(PermissionMatrix &matrix, QWidget *parent);

} // namespace etcdscope
