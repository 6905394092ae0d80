// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/access/accountsheet.h"

class QComboBox;
class QLineEdit;

namespace etcdscope {

/// Sets the permission of a role for a range, or cuts a range out of its permissions. Shows which of the
/// loaded keys that concerns.
class PermissionSheet final : public AccountSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PermissionSheet)

public:
    enum class Purpose {
        Add,
        Edit, ///< role and range are fixed
        Exclude,
    };

    /// `role` and `range` are what the fields begin with.
    PermissionSheet(Realm &realm, Purpose purpose, const QByteArray &role, const KeyRange &range);

private:
    void addRangeFields();
    [[nodiscard]] KeyRange range() const;
    [[nodiscard]] QString problem() const;
    [[nodiscard]] Effect permit(AccountChanges &changes, const QByteArray &role) const;
    [[nodiscard]] Effect exclude(AccountChanges &changes, const QByteArray &role) const;
    [[nodiscard]] QString loadedKeys(const KeyRanges &ranges) const;

    const KeyRange m_range;
    // These are null for Edit.
    QComboBox *m_role = nullptr;
    QComboBox *m_extent = nullptr;
    PrefixField *m_key = nullptr;
    QLineEdit *m_end = nullptr;
    QComboBox *m_uses;
};

} // namespace etcdscope
