// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/keytarget.h"
#include "ui/keys/tree/selectedkeys.h"

#include <QCoreApplication>
#include <QList>
#include <QString>

namespace etcdscope {

class KeyNavigator;

/// What the commands on keys act on, at the moment of its construction. Menus, the palette, shortcuts and
/// buttons all ask this class, and it never asks for the focus. It is cheap to make, and must not be kept.
class CommandTarget final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::CommandTarget)

public:
    enum class Source {
        Panel,     ///< the key or folder in the panel, because the list is hidden or does not highlight it
        List,      ///< the selected rows of the tree or of the results
        Table,     ///< the selected rows of a folder's table
        OtherPage, ///< the keys that are selected on the page in front, which may be none
    };

    /// No command takes more rows than this one by one.
    static constexpr int maxRows = 10'000;

    explicit CommandTarget(const KeyNavigator &navigator);

    [[nodiscard]] Source source() const { return m_source; }
    /// The selected row, or one of several.
    [[nodiscard]] const KeyTarget &row() const { return m_row; }
    [[nodiscard]] bool hasSeveral() const { return m_count > 1; }
    /// The number of selected rows of a list or a table.
    [[nodiscard]] qint64 count() const { return m_count; }
    /// Why no command can take the selected rows; empty if they can.
    [[nodiscard]] QString refusal() const;
    /// The selected rows one by one; no more than `limit`.
    [[nodiscard]] QList<KeyTarget> rows(int limit) const;
    /// The same rows as ranges of keys, however many they are.
    [[nodiscard]] SelectedKeys keys() const;

private:
    [[nodiscard]] Source findSource() const;
    void addStates(QList<KeyTarget> &rows) const;

    const KeyNavigator &m_navigator;
    Source m_source;
    qint64 m_count = 0;
    KeyTarget m_row;
    mutable QList<KeyTarget> m_allRows; ///< of a table or another page, once they have been listed
};

} // namespace etcdscope
