// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/cluster/access/accountsheet.h"

class QComboBox;
class QLineEdit;

namespace etcdscope {

/// Adds to the permissions of a role, edits one of them, or cuts a range out of them. Shows which of the
/// loaded keys that concerns. If the role would lose access, the button says so.
class PermissionSheet final : public AccountSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PermissionSheet)

public:
    enum class Purpose {
        Add,  ///< the role keeps all that it has
        Edit, ///< role and range are fixed
        Exclude,
    };

    /// `role` and `range` are what the fields begin with.
    PermissionSheet(Realm &realm, Purpose purpose, const QByteArray &role, const KeyRange &range);

private:
    void addRangeFields();
    /// The name in the role field. For Add, that role need not exist.
    [[nodiscard]] QByteArray chosenRole() const;
    [[nodiscard]] KeyRange range() const;
    [[nodiscard]] QString problem() const;
    [[nodiscard]] Effect permit(AccountChanges &changes, const QByteArray &role);
    void labelEdit(const QByteArray &role, const Permission &now, const Permission &wanted);
    [[nodiscard]] Effect exclude(AccountChanges &changes, const QByteArray &role) const;
    [[nodiscard]] QString loadedKeys(const KeyRanges &ranges) const;

    const Purpose m_purpose;
    const KeyRange m_range;
    // These are null for Edit.
    QComboBox *m_role = nullptr;
    QComboBox *m_extent = nullptr;
    PrefixField *m_key = nullptr;
    QLineEdit *m_end = nullptr;
    QComboBox *m_uses;
};

} // namespace etcdscope
