// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "core/values/preferences/formatrules.h"

#include <QWidget>

namespace etcdscope {

class GroupedList;
class LineCache;

/// The keys of a lease, with their values.
class LeaseKeyTable final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseKeyTable)

public:
    static constexpr size_t mostValues = 500; ///< worth reading for a look

    /// `name` is the object name of the list.
    LeaseKeyTable(const QString &name, QWidget *parent);

    /// The formats that the user chose; without them all are detected.
    void setFormats(const FormatRules &rules) { m_rules = rules; }
    /// Shows the keys as about to be deleted.
    void setDoomed() { m_isDoomed = true; }
    void setContents(LeaseContents contents);
    [[nodiscard]] const LeaseContents &contents() const { return m_contents; }
    /// The ids of its rows are the keys.
    [[nodiscard]] GroupedList &list() const { return *m_list; }

private:
    LeaseContents m_contents;
    FormatRules m_rules;
    LineCache *m_lines;
    GroupedList *m_list;
    bool m_isDoomed = false;
};

} // namespace etcdscope
