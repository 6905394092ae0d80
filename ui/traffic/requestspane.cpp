// SPDX-License-Identifier: Apache-2.0
#include "ui/traffic/requestspane.h"

#include "core/cluster/clusterstate.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/columnpolicy.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/taborder.h"
#include "ui/widgets/titledrow.h"
#include "ui/workspace/pageframe.h"

#include <QLocale>

#include <algorithm>
#include <map>

namespace etcdscope {

namespace {

using MethodRates = std::map<QByteArray, double>;

bool hasRates(const MemberState *member)
{
    return member && member->metrics.size() > 1 && !member->isUnreachable();
}

/// Adds how fast the member's `counters` rose in the last minute, per second.
void addMethodRates(MethodRates &rates, const MemberState &member, MethodRates Metrics::*counters)
{
    if (!hasRates(&member))
        return;
    const auto &[begin, first] = member.metrics.front();
    const auto &[end, last] = member.metrics.back();
    for (const auto &[method, count] : last.*counters) {
        const auto before = (first.*counters).find(method);
        if (const double rise = count - (before == (first.*counters).end() ? 0 : before->second); rise > 0)
            rates[method] += rise * 1'000 / double(end - begin);
    }
}

/// The sum over all members, or with `only`, the rates of that member.
MethodRates requestRates(const ClusterState &state, const MemberState *only = nullptr)
{
    MethodRates rates;
    for (const MemberState &member : state.members) {
        if (only && only != &member)
            continue;
        addMethodRates(rates, member, &Metrics::callsByMethod);
        addMethodRates(rates, member, &Metrics::otherRequests);
    }
    return rates;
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
    const MethodRates totals = requestRates(m_state);
    std::vector<QByteArray> methods;
    for (const auto &[method, rate] : totals)
        methods.push_back(method);
    std::ranges::stable_sort(methods, {}, [&totals](const QByteArray &method) { return -totals.at(method); });
    // A quote ends the name of a method in the metrics, so these ids cannot be such a name.
    m_list->setGroups({{.rows = std::move(methods)}, {.rows = {"\"watchers", "\"slow", "\"sent"}}});

    QStringList missing;
    for (const MemberState &one : m_state.members) {
        if (one.lacksMetrics ||
            (!hasRates(&one) && !one.isKnownToRun() && one.reach != MemberState::Reach::Asking))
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
    QList<std::pair<quint64, QString>> members;
    QList<ListColumn> columns{{.title = tr("Method")}};
    for (const MemberState &one : m_state.members) {
        members.append({one.member.id, MemberText::name(m_state, one.member.id)});
        columns += ListColumn{.title = members.back().second, .digits = 11, .isNumber = true};
    }
    if (m_list && members == m_members)
        return;
    m_members = members;
    columns += ListColumn{.title = tr("Failed"), .digits = 9, .isNumber = true};
    const auto cell = [this](const QByteArray &id, int column) {
        return id.startsWith('"') ? figureCell(id.sliced(1), column) : methodCell(id, column);
    };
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

ListCell RequestsPane::methodCell(const QByteArray &method, int column) const
{
    if (column == 0)
        return {.text = shortName(method)};
    if (column > m_members.size()) {
        MethodRates calls;
        MethodRates failures;
        for (const MemberState &member : m_state.members) {
            addMethodRates(calls, member, &Metrics::callsByMethod);
            addMethodRates(failures, member, &Metrics::failuresByMethod);
        }
        if (!calls.contains(method))
            return unknownFigure();
        const double share = failures[method] / calls[method];
        return {.text = percentText(share), .sortValue = share};
    }
    const MemberState *const member = m_state.find(m_members[column - 1].first);
    if (!hasRates(member))
        return unknownFigure();
    const double rate = requestRates(m_state, member)[method];
    const bool standsOut = m_members.size() > 1 && rate >= 10 && rate > 0.8 * requestRates(m_state)[method];
    return {.text = perSecondText(rate), .isBold = standsOut, .sortValue = rate};
}

ListCell RequestsPane::figureCell(const QByteArray &figure, int column) const
{
    if (column == 0) {
        const QString ofWatchers = figure == "slow" ? tr("Slow watchers") : tr("Watchers");
        return {.text = figure == "sent" ? tr("Sent to clients") : ofWatchers, .tone = Tone::Muted};
    }
    if (column > m_members.size())
        return {};
    const MemberState *const member = m_state.find(m_members[column - 1].first);
    if (!hasRates(member))
        return unknownFigure();
    if (figure == "sent")
        return {.text = MemberText::figure(Figure::Sent, member->now[Figure::Sent])};
    const Metrics &metrics = member->metrics.back().second;
    return {.text = formatNumber(qint64(figure == "slow" ? metrics.slowWatchers : metrics.watchers))};
}

} // namespace etcdscope
