// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/members/memberpage.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QClipboard>
#include <QFrame>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QPlainTextEdit>
#include <QStringList>
#include <QVBoxLayout>

#include <cmath>
#include <functional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

QString metricNumberText(double value, int significantDigits)
{
    constexpr double maxExact = 1e15;
    const bool isWhole = value == std::floor(value) || std::abs(value) >= std::pow(10, significantDigits - 1);
    return isWhole && std::abs(value) < maxExact ? formatNumber(qRound64(value))
                                                 : QLocale().toString(value, 'g', significantDigits);
}

} // namespace

MemberPage::MemberPage(ClusterMonitor &monitor, const ClusterActions &actions)
    : ItemPage(QStringLiteral("memberDetails"), nullptr, actions.memberPageMenu())
    , m_monitor(monitor)
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("memberStart"), this))
    , m_metricsNote(new NoteLine(Glyph::Information, QStringLiteral("memberMetricsNote"), this))
    , m_filter(new FilterField(this))
    , m_command(new QPlainTextEdit(this))
{
    m_table = new GroupedList(
        {{tr("Metric")}, {tr("Value")}, {.title = tr("Rate"), .digits = 12, .isNumber = true}},
        GroupedList::Lines::One, std::bind_front(&MemberPage::cell, this), this);
    m_table->setObjectName(QStringLiteral("memberFigures"));
    m_table->setAccessibleName(tr("Metrics"));
    addCopyActions();
    heading().setAccessibleName(tr("Member"));
    addBackButton(actions.showBoard);
    m_note->setContentsMargins(16, 6, 12, 6);
    m_command->setObjectName(QStringLiteral("memberCommand"));
    m_command->setAccessibleName(tr("Command"));
    m_command->setReadOnly(true);
    m_command->setFont(monospaceFont());
    m_command->setFrameShape(QFrame::NoFrame);
    body().addWidget(m_note);
    body().addWidget(m_command, 1);
    buildFilter(actions.metrics);
    body().addWidget(m_table, 1);
    for (QAction *action : actions.ofMember())
        addButton(action);
    setFirstFocus(*this, m_table);
    connect(m_note, &NoteLine::linkClicked, this, [this] { emit copyRequested(m_command->toPlainText()); });
    connect(&monitor, &ClusterMonitor::metricsRead, this, &MemberPage::parseSeries);
}

void MemberPage::buildFilter(QAction *setMetricsUrls)
{
    m_filter->setObjectName(QStringLiteral("memberFilter"));
    m_filter->setPlaceholderText(tr("Filter metrics"));
    m_filter->setAccessibleName(tr("Filter metrics"));
    m_filter->showFindShortcut();
    setProperty(FilterField::takesFindProperty, true);
    auto *const row = new FrameRow(FrameRow::Kind::Head, this);
    row->parts().setContentsMargins(8, 0, 8, 1);
    row->parts().addWidget(m_filter, 1);
    m_metricsNote->setContentsMargins(16, 6, 12, 6);
    body().addWidget(row);
    body().addWidget(m_metricsNote);
    m_reading = ReadingLine::forPlainField(*m_filter, this);
    m_reading->setContentsMargins(16, 2, 12, 2);
    body().addWidget(m_reading);
    const auto focusTable = [this] { m_table->setFocus(Qt::OtherFocusReason); };
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, &MemberPage::showRows);
    connect(m_filter, &QLineEdit::returnPressed, this, focusTable);
    connect(m_filter, &FilterField::listRequested, this, focusTable);
    connect(m_filter, &FilterField::left, this, focusTable);
    connect(m_metricsNote, &NoteLine::linkClicked, setMetricsUrls, &QAction::trigger);
}

/// A list copies its current cell by itself, and here that would mostly be a label.
void MemberPage::addCopyActions()
{
    const auto add = [this](const QString &text, const char *name, int column) {
        auto *const action = new QAction(text, m_table);
        action->setObjectName(QLatin1String(name));
        connect(action, &QAction::triggered, this, [this, column] {
            const QString copied = cell(m_table->current(), column).text;
            if (copied.isEmpty())
                return;
            QGuiApplication::clipboard()->setText(copied);
            Workspace::say(this, tr("Copied %1").arg(copied));
        });
        return action;
    };
    QAction *const copyValue = add(tr("Copy &Value"), "memberCopyValue", 1);
    copyValue->setShortcut(QKeySequence::Copy);
    copyValue->setShortcutContext(Qt::WidgetShortcut);
    m_table->addAction(copyValue);
    m_table->setMenuActions({copyValue, add(tr("Copy &Name"), "memberCopyName", 0)});
}

void MemberPage::showMember(const ClusterState &state, const MemberState &one, Maintenance *v2,
                            const QString &command)
{
    if (std::exchange(m_id, one.member.id) != one.member.id) {
        m_asking.cancel();
        m_statistics.clear();
        forgetSeries();
    }
    if (one.isUnreachable() || one.lacksMetrics)
        forgetSeries();
    else if (!std::exchange(m_hasRequestedMetrics, true))
        m_monitor.readMetrics(); // the next regular reading may be five seconds away
    if (v2 && one.answers() && !m_asking.isActive()) {
        m_asking = v2->statistics(one.endpoint).then(this, [this](const Result<Statistics> &statistics) {
            m_statistics =
                statistics ? *statistics : Statistics{{tr("Not read"), errorText(statistics.error())}};
        });
    }
    heading().setKey(one.member.name.isEmpty() ? QByteArray::number(m_id, 16) : one.member.name.toUtf8());
    facts().setSentence(state.isListed ? tr("The cluster: %1").arg(QuorumText::summary(state)) : QString());
    m_note->setText(command.isEmpty() ? QString()
                                      : tr("Start the member with this command and an empty data directory. "
                                           "Add the options for TLS and quota that the others have."),
                    tr("Copy Command"));
    m_command->setVisible(!command.isEmpty());
    if (m_command->toPlainText() != command)
        m_command->setPlainText(command);

    m_rows = MemberText::details(state, one);
    m_ownRowCount = m_rows.size();
    m_rows.insert(m_rows.end(), m_statistics.begin(), m_statistics.end());
    showRows();
}

void MemberPage::hideEvent(QHideEvent *event)
{
    ItemPage::hideEvent(event);
    forgetSeries();
}

void MemberPage::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Find))
        return ItemPage::keyPressEvent(event);
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void MemberPage::parseSeries(quint64 memberId, const QByteArray &text)
{
    if (memberId != m_id || !isVisible())
        return;
    m_parsing = onWorker(
        this,
        [text, time = steadyNow(), previous = m_series] {
            return MetricSeriesList::parse(text, time, previous);
        },
        [this](MetricSeriesList series) {
            m_series = std::move(series);
            showRows();
        });
}

void MemberPage::forgetSeries()
{
    m_parsing.cancel();
    m_series = {};
    m_hasRequestedMetrics = false;
}

/// The ID of a series is its name. That of any other row is '#' and its index.
void MemberPage::showRows()
{
    const TextFilter &filter = m_reading->filter();
    std::vector<ListGroup> groups{{}, {.title = tr("v2 API statistics")}, {.title = tr("All metrics")}};
    for (size_t row = 0; row < m_rows.size(); ++row) {
        if (filter.matches(m_rows[row].first.toUtf8()))
            groups[row < m_ownRowCount ? 0 : 1].rows.push_back('#' + QByteArray::number(row));
    }
    for (const MetricSeries &series : m_series.series()) {
        if (filter.matches(series.name))
            groups.back().rows.push_back(series.name);
    }
    m_table->setGroups(std::move(groups));
    showMetricsNote(!m_table->isEmpty());
    m_reading->reportMatches(!m_table->isEmpty());
}

void MemberPage::showMetricsNote(bool hasMatches)
{
    using enum MemberState::Reach;
    const MemberState *const member = m_monitor.state().find(m_id);
    const bool isOutOfReach =
        member && member->metrics.empty() && (member->reach == Hidden || member->reach == Unknown);
    if (member && (member->lacksMetrics || isOutOfReach))
        m_metricsNote->setText(
            tr("The metrics of this member cannot be read. etcd may serve them at another address."),
            tr("Set Metrics URLs…"));
    else if (member && member->isUnreachable())
        m_metricsNote->setText(tr("The metrics of this member are listed when it is reachable again."));
    else if (!hasMatches)
        m_metricsNote->setText(tr("No metric matches."));
    else if (m_series.isTruncated())
        m_metricsNote->setText(
            tr("Only the first %1 metrics are listed.").arg(formatNumber(MetricSeriesList::maxSeries)));
    else
        m_metricsNote->setText({});
}

ListCell MemberPage::cell(const QByteArray &id, int column) const
{
    enum Column { Name, Value, Rate };
    if (id.startsWith('#')) {
        const size_t row = id.mid(1).toUInt();
        if (row >= m_rows.size() || column == Rate)
            return {};
        return column == Name ? ListCell{.text = m_rows[row].first, .tone = Tone::Muted}
                              : ListCell{.text = m_rows[row].second};
    }
    const MetricSeries *const series = m_series.find(id);
    if (!series)
        return {};
    const QString name = printable(series->name);
    ListCell cell{.toolTip = series->help.isEmpty() ? name : name + u'\n' + printable(series->help)};
    if (column != Name)
        cell.sortValue = column == Value ? series->value : series->rate;
    if (column == Name)
        cell.text = name;
    else if (column == Value)
        cell.text = metricNumberText(series->value, 6);
    else if (!qIsNaN(series->rate))
        cell.text = tr("%1/s").arg(metricNumberText(series->rate, 3));
    return cell;
}

} // namespace etcdscope
