// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/leasekeytable.h"

#include "ui/edit/values/linecache.h"
#include "ui/edit/values/linetext.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/lists/namefit.h"

namespace etcdscope {

LeaseKeyTable::LeaseKeyTable(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_lines(new LineCache(this))
{
    const auto cell = [this](const QByteArray &key, int column) -> ListCell {
        const Entry *const entry = m_contents.entryOf(key);
        if (column == 0 && m_isDoomed)
            return {.text = tr("− %1").arg(listedName(key)), .tone = Tone::Removed, .isFixed = true};
        if (column == 0)
            return {.text = listedName(key), .isFixed = true};
        if (!entry)
            return {.text = column == 1 ? tr("not read") : QString(), .tone = Tone::Muted};
        if (column == 2)
            return {.text = formatSize(entry->value.size()),
                    .tone = Tone::Muted,
                    .sortValue = entry->value.size()};
        const ChangeLine line =
            m_lines->line({.id = key, .after = entry->value, .encoding = m_rules.ruleOf(key).encoding});
        return {.text = LineText::after(line), .tone = Tone::Muted};
    };
    m_list =
        new GroupedList({{tr("Key")}, {tr("Value")}, {.title = tr("Size"), .digits = 9, .isNumber = true}},
                        GroupedList::Lines::One, cell, this);
    connect(m_lines, &LineCache::lineDecoded, m_list, &GroupedList::refresh);
    m_list->setObjectName(name);
    m_list->setAccessibleName(tr("Attached keys"));
    setFirstFocus(*this, m_list);
    newColumn(this)->addWidget(betweenLines(m_list));
}

void LeaseKeyTable::setContents(LeaseContents contents)
{
    m_contents = std::move(contents);
    m_lines->clear();
    m_list->setRows(m_contents.keys);
}

} // namespace etcdscope
