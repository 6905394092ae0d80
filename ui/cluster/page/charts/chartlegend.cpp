// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/charts/chartlegend.h"

#include "ui/cluster/page/charts/chartgrid.h"
#include "ui/text/cluster/membertext.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/plaintext.h"

#include <QAccessible>
#include <QFont>
#include <QFontMetrics>
#include <QPaintEvent>
#include <QPainter>
#include <QRect>
#include <QSizePolicy>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

ChartLegend::ChartLegend(const ClusterState &state, const ChartGrid &charts, QWidget *parent)
    : QWidget(parent)
    , m_state(state)
    , m_charts(charts)
{
    setAccessibleRole(*this, QAccessible::StaticText);
    setObjectName(QStringLiteral("chartLegend"));
    setAccessibleName(tr("Legend"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void ChartLegend::showMembers(quint64 selected)
{
    m_selected = selected;
    QStringList names;
    for (const MemberState &one : m_state.members) {
        const QString name = MemberText::name(m_state, one.member.id);
        names += one.member.id == selected ? tr("%1 (selected)").arg(name) : name;
    }
    const QString text = names.join(tr(", "));
    if (text == accessibleDescription())
        return;
    setAccessibleDescription(text);
    setToolTip(plainToolTip(text));
    update();
}

void ChartLegend::paintEvent(QPaintEvent *)
{
    constexpr int sample = 18;
    constexpr int gap = 5;
    constexpr int around = sample + gap + 14; // the width of an entry without its name
    const auto fontOf = [this](const MemberState &one) {
        QFont look = font();
        look.setBold(one.member.id == m_selected);
        return look;
    };
    const auto widthOf = [&](const MemberState &one) {
        return QFontMetrics(fontOf(one)).horizontalAdvance(MemberText::name(m_state, one.member.id)) + 1;
    };
    int needed = 0;
    for (const MemberState &one : m_state.members)
        needed += around + widthOf(one);
    const int longest =
        needed > width() ? std::max(width() / int(m_state.members.size()) - around, 0) : width();

    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight);
    int x = std::max(width() - needed, 0);
    for (const MemberState &one : m_state.members) {
        QPen pen = m_charts.penOf(one.member.id);
        pen.setWidth(one.member.id == m_selected ? 3 : 2);
        pen.setCapStyle(Qt::FlatCap);
        painter.setPen(pen);
        painter.drawLine(x, height() / 2, x + sample, height() / 2);
        const int room = std::min(widthOf(one), longest);
        painter.setFont(fontOf(one));
        painter.setPen(palette().color(QPalette::WindowText));
        painter.drawText(QRect(x + sample + gap, 0, room, height()), Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(MemberText::name(m_state, one.member.id),
                                                          Qt::ElideMiddle, room));
        x += around + room;
    }
}

} // namespace etcdscope
