// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/traffic/requestspane.h"

#include "core/cluster/health/clusterstate.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/titledrow.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/pageframe.h"

#include <QLocale>

#include <algorithm>
#include <map>

namespace etcdscope {

namespace {

using MethodRates = std::map<QByteArray, double>;

bool hasRates(const MemberState &member)
{
    return member.metrics.size() > 1 && !member.isUnreachable();
}

/// Adds how fast the member's `counters` rose in the last minute, per second.
void addMethodRates(MethodRates &rates, const MemberState &member, MethodRates Metrics::*counters)
{
    if (!hasRates(member))
        return;
    const auto &[begin, first] = member.metrics.front();
    const auto &[end, last] = member.metrics.back();
    for (const auto &[method, count] : last.*counters) {
        const auto before = (first.*counters).find(method);
        if (const double rise = count - (before == (first.*counters).end() ? 0 : before->second); rise > 0)
            rates[method] += rise * 1'000 / double(end - begin);
    }
}

ListCell unknownFigure()
{
    return {.text = QStringLiteral("–")};
}

} // namespace

RequestsPane::RequestsPane(const ClusterState &state, QWidget *parent)
    : QWidget(parent)
    , m_state(state)
    , m_listHolder(new QWidget(this))
    , m_limits(new NoteLine(Glyph::Information, QStringLiteral("trafficRequestsNote"), this))
{
    auto *const detail = new CutLabel(this);
    detail->setText(tr("by member, including this tab's own"));
    newColumn(m_listHolder);
    framePage(
        *this,
        {.header = titledRow(tr("Requests a second"), detail), .content = m_listHolder, .notes = {m_limits}});
}

void RequestsPane::refresh()
{
    updateColumns();
    m_rows.clear();
    m_list->setGroups({{.rows = addMethodRows()}, {.rows = addFigureRows()}});

    QStringList missing;
    for (const MemberState &one : m_state.members) {
        if (one.lacksMetrics ||
            (!hasRates(one) && !one.isKnownToRun() && one.reach != MemberState::Reach::Asking))
            missing += MemberText::name(m_state, one.member.id);
    }
    QStringList limits;
    if (!missing.isEmpty())
        limits += tr("No metrics from %1. If etcd serves them at another address, use Set Metrics URLs…")
                      .arg(QLocale().createSeparatedList(missing));
    if (m_state.isV2)
        limits += tr("The watchers and bytes of the v2 API are not counted.");
    m_limits->setText(limits.join(u'\n'));
}

void RequestsPane::updateColumns()
{
    QStringList names;
    QList<ListColumn> columns{{.title = tr("Method")}};
    for (const MemberState &one : m_state.members) {
        names += MemberText::name(m_state, one.member.id);
        columns += ListColumn{.title = names.back(), .digits = 11, .isNumber = true};
    }
    if (m_list && names == m_names)
        return;
    m_names = names;
    columns += ListColumn{.title = tr("Failed"), .digits = 9, .isNumber = true};
    const auto cell = [this](const QByteArray &id, int column) { return m_rows.value(id).value(column); };
    const bool hadFocus = m_list && m_list->hasFocus();
    delete m_list;
    m_list = new GroupedList(columns, GroupedList::Lines::One, cell, m_listHolder);
    m_list->setObjectName(QStringLiteral("trafficRequests"));
    m_list->setAccessibleName(tr("Requests a second"));
    ColumnPolicy::of(*m_list)->setRule(0, {.min = 18, .max = ColumnRule::unlimited});
    ColumnPolicy::of(*m_list)->setScrollsHorizontally(true);
    m_listHolder->layout()->addWidget(m_list);
    orderTabsByLayout(*parentWidget()); // Qt puts a new widget last in the window
    if (hadFocus)
        m_list->setFocus(Qt::OtherFocusReason);
}

std::vector<QByteArray> RequestsPane::addMethodRows()
{
    std::map<quint64, MethodRates> byMember;
    MethodRates totals;
    MethodRates calls;
    MethodRates failures;
    for (const MemberState &one : m_state.members) {
        for (const auto counters : {&Metrics::callsByMethod, &Metrics::otherRequests}) {
            addMethodRates(byMember[one.member.id], one, counters);
            addMethodRates(totals, one, counters);
        }
        addMethodRates(calls, one, &Metrics::callsByMethod);
        addMethodRates(failures, one, &Metrics::failuresByMethod);
    }
    std::vector<QByteArray> methods;
    for (const auto &[method, total] : totals) {
        QList<ListCell> &row = m_rows[methods.emplace_back(method)];
        row += ListCell{.text = shortName(method)};
        for (const MemberState &one : m_state.members) {
            const double rate = byMember[one.member.id][method];
            const bool standsOut = m_state.members.size() > 1 && rate >= 10 && rate > 0.8 * total;
            row += hasRates(one)
                       ? ListCell{.text = perSecondText(rate), .isBold = standsOut, .sortValue = rate}
                       : unknownFigure();
        }
        const double failed = calls.contains(method) ? failures[method] / calls[method] : qQNaN();
        row += qIsNaN(failed) ? unknownFigure() : ListCell{.text = percentText(failed), .sortValue = failed};
    }
    std::ranges::stable_sort(methods, {}, [&totals](const QByteArray &method) { return -totals.at(method); });
    return methods;
}

std::vector<QByteArray> RequestsPane::addFigureRows()
{
    std::vector<QByteArray> ids;
    const auto add = [&](const QString &title, QString (*textOf)(const MemberState &)) {
        // A quote ends the name of a method in the metrics, so this id cannot be such a name.
        QList<ListCell> &row = m_rows[ids.emplace_back('"' + title.toUtf8())];
        row += ListCell{.text = title, .tone = Tone::Muted};
        for (const MemberState &one : m_state.members)
            row += hasRates(one) ? ListCell{.text = textOf(one)} : unknownFigure();
    };
    add(tr("Watchers"),
        [](const MemberState &one) { return formatNumber(qint64(one.metrics.back().second.watchers)); });
    add(tr("Slow watchers"),
        [](const MemberState &one) { return formatNumber(qint64(one.metrics.back().second.slowWatchers)); });
    add(tr("Sent to clients"),
        [](const MemberState &one) { return MemberText::figure(Figure::Sent, one.now[Figure::Sent]); });
    return ids;
}

} // namespace etcdscope
