// SPDX-License-Identifier: Apache-2.0
#include "ui/leases/leasekeytable.h"

#include "core/base/printable.h"
#include "ui/widgets/format.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/keytext.h"

#include <QVBoxLayout>

namespace etcdscope {

LeaseKeyTable::LeaseKeyTable(const QString &name, QWidget *parent)
    : QWidget(parent)
{
    const auto cell = [this](const QByteArray &key, int column) -> ListCell {
        constexpr qsizetype shownBytes = 200;
        const Entry *const entry = m_contents.entryOf(key);
        if (column == 0 && m_isDoomed)
            return {.text = tr("− %1").arg(shortName(key)), .tone = Tone::Removed, .isFixed = true};
        if (column == 0)
            return {.text = shortName(key), .isFixed = true};
        if (!entry)
            return {.text = column == 1 ? tr("not read") : QString(), .tone = Tone::Muted};
        return {.text =
                    column == 1 ? printable(entry->value.left(shownBytes)) : formatSize(entry->value.size()),
                .tone = Tone::Muted};
    };
    m_list = new GroupedList({{tr("Key")}, {tr("Value"), 20}, {tr("Size"), 9}}, GroupedList::Lines::One, cell,
                             this);
    m_list->setObjectName(name);
    m_list->setAccessibleName(tr("Keys of the lease"));
    setFirstFocus(*this, m_list);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(betweenLines(m_list));
}

void LeaseKeyTable::setContents(LeaseContents contents)
{
    m_contents = std::move(contents);
    m_list->setRows(m_contents.keys);
}

} // namespace etcdscope
