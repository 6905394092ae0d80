// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/alarmspage.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/style/flatstyle.h"

#include <set>

namespace etcdscope {

namespace {

Alarm alarmOfRow(const QByteArray &id)
{
    return {id.split(' ').last().toULongLong(), id.split(' ').first()};
}

} // namespace

AlarmsPage::AlarmsPage(const ClusterMonitor &monitor, const ClusterActions &actions)
    : ToolPage(QStringLiteral("alarms"), actions.showBoard)
    , m_cluster(monitor.state())
{
    const auto cell = [this](const QByteArray &id, int column) -> ListCell {
        const Alarm alarm = alarmOfRow(id);
        if (column == 0)
            return {.text = shortName(alarm.kind), .tone = Tone::Error, .glyph = Glyph::Bell, .isBold = true};
        return {column != 1           ? effectOf(alarm.kind)
                : alarm.memberId == 0 ? tr("not known")
                                      : MemberText::name(m_cluster, alarm.memberId)};
    };
    m_list = new GroupedList({{tr("Alarm"), 18}, {tr("Member"), 24}, {tr("Effect")}}, GroupedList::Lines::One,
                             cell, this);
    m_list->setObjectName(QStringLiteral("alarmsList"));
    m_list->setAccessibleName(tr("Alarms"));
    m_list->setMenuActions({actions.disarm});
    setTextWhileEmpty(*m_list, tr("An alarm appears here as soon as a member reports it."));
    body().addWidget(m_list);
    setFirstFocus(*this, m_list);
    addButton(actions.raiseAlarm);
    m_disarm = addButton(actions.disarm);
    setButtonRole(*addButton(actions.recover), ButtonRole::Main);
    connect(&monitor, &ClusterMonitor::changed, this, &AlarmsPage::refresh);
    refresh();
}

std::optional<Alarm> AlarmsPage::selected() const
{
    return m_list->current().isEmpty() ? std::nullopt : std::optional(alarmOfRow(m_list->current()));
}

QString AlarmsPage::effectOf(const QByteArray &kind)
{
    return kind == "NOSPACE" ? tr("The cluster accepts only reads and deletes.")
                             : tr("The cluster rejects writes, and may reject reads.");
}

void AlarmsPage::refresh()
{
    std::set<QByteArray> ids;
    for (const Alarm &alarm : m_cluster.alarms)
        ids.insert(alarm.kind + ' ' + QByteArray::number(alarm.memberId));
    m_list->setRows({ids.begin(), ids.end()});
    m_list->setHeaderHidden(ids.empty());
    m_disarm->setVisible(!ids.empty());
    if (!selected() && !ids.empty())
        m_list->select(*ids.begin());
    say(!ids.empty()              ? tr("%n alarm(s)", nullptr, int(ids.size()))
        : m_cluster.leaderId != 0 ? tr("No alarms")
                                  : tr("Alarm status unknown"),
        tr("A member raises NOSPACE when its DB size reaches the quota, and CORRUPT when its data differs "
           "from the other members. Alarms stay active until disarmed."));
}

} // namespace etcdscope
