// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/traffic/busykeyspane.h"

#include "core/analysis/usage/writerates.h"
#include "core/base/printable.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/titledrow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QPushButton>
#include <QStyledItemDelegate>

#include <algorithm>
#include <chrono>

namespace etcdscope {

namespace {

enum BusyColumn { BusyName, BusyWrites, BusyShare, BusySameValue, BusyBytes };

/// Paints ListCell::second behind the name instead of below it, so that a row has one line.
class BusyNameDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        constexpr int padding = 14;
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        const ListCell cell = static_cast<const GroupedListModel *>(index.model())->cell(index);
        const int room = option.rect.width() - option.fontMetrics.horizontalAdvance(cell.second) - padding;
        const int width =
            std::min(QFontMetrics(monospaceFont()).horizontalAdvance(cell.text) + padding, room);
        const auto paintPart = [&](const QRect &place, const ListCell &content) {
            QStyleOptionViewItem part = option;
            part.rect = QStyle::visualRect(option.direction, option.rect, place);
            part.index = content.isFixed ? index : QModelIndex();
            paintListCell(*painter, part, content);
        };
        paintPart(option.rect.adjusted(0, 0, width - option.rect.width(), 0),
                  {.text = cell.text, .isFixed = true});
        paintPart(option.rect.adjusted(width, 0, 0, 0), {.text = cell.second, .tone = Tone::Muted});
    }
};

} // namespace

BusyKeysPane::BusyKeysPane(KeySpace &keys, const WriteRates *rates, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_rates(rates)
    , m_summary(new CutLabel(this))
    , m_list(new GroupedList({{.title = tr("Key")},
                              {.title = tr("Writes/s"), .digits = 12, .isNumber = true},
                              {.title = tr("Share"), .digits = 9},
                              {.title = tr("Same value"), .digits = 13, .isNumber = true},
                              {.title = tr("Written"), .digits = 13, .isNumber = true}},
                             GroupedList::Lines::One, std::bind_front(&BusyKeysPane::cell, this), this))
    , m_limits(new NoteLine(Glyph::Information, QStringLiteral("trafficKeysNote"), this))
{
    m_summary->setObjectName(QStringLiteral("trafficSummary"));
    m_list->setObjectName(QStringLiteral("trafficKeys"));
    m_list->setAccessibleName(tr("Busiest keys"));
    m_list->setItemDelegateForColumn(BusyName, new BusyNameDelegate(m_list));
    static_cast<GroupedListModel *>(m_list->model())->setDefaultColumn(BusyWrites);
    framePage(*this, {.header = titledRow(tr("Busiest keys"), m_summary),
                      .content = m_list,
                      .notes = {m_limits},
                      .footer = newFooter()});
    setFirstFocus(*this, m_list);
    connect(m_list, &GroupedList::chosen, this, &BusyKeysPane::updateActions);
    connect(m_list, &GroupedList::activated, m_open, &QAction::trigger);
}

FrameRow *BusyKeysPane::newFooter()
{
    auto *const footer = new FrameRow(FrameRow::Kind::Actions, this);
    auto *const remark = new CutLabel(footer);
    remark->setText(tr("etcd does not tell which keys are read."));
    remark->setForegroundRole(QPalette::PlaceholderText);
    footer->parts().addWidget(remark, 1);
    const auto add = [&](const char *name, const QString &text, Destination (*targetOf)(const BusyKey &)) {
        auto *const action = new QAction(text, this);
        action->setObjectName(QLatin1String(name));
        connect(action, &QAction::triggered, this,
                [this, targetOf] { Workspace::lead(this, targetOf(m_rows.value(m_list->current()))); });
        QPushButton *const button = newActionButton(action, m_list);
        footer->parts().addWidget(button);
        connect(action, &QAction::enabledChanged, button, &QWidget::setVisible);
        m_list->addAction(action);
        return action;
    };
    add("traffic.watch", tr("Watch"), [](const BusyKey &row) -> Destination {
        return ToWatch{.item = row.name, .isFolder = row.isFolder};
    });
    add("traffic.history", tr("History"), [](const BusyKey &row) {
        return row.isFolder ? Destination(ToFolderHistory{.folder = row.name})
                            : ToKey{.key = row.name, .show = ToKey::Show::History};
    });
    m_open = add("traffic.open", tr("Open Key"), [](const BusyKey &row) {
        return row.isFolder ? Destination(ToFolder{row.name}) : ToKey{row.name};
    });
    m_list->setMenuActions(m_list->actions());
    return footer;
}

void BusyKeysPane::refresh()
{
    const qint64 now = steadyNow();
    const bool isCounting = m_rates && m_rates->isWatching();
    std::vector<QByteArray> ids;
    m_rows.clear();
    m_total = 0;
    for (const BusyKey &row : isCounting ? busiestKeys(*m_rates, now) : std::vector<BusyKey>()) {
        ids.push_back((row.isFolder ? 'f' : 'k') + row.name);
        m_rows.insert(ids.back(), row);
        m_total += row.changes;
    }
    const QByteArray busiest = ids.empty() ? QByteArray() : ids.front();
    m_list->setRows(std::move(ids));
    if (m_list->current().isEmpty())
        m_list->select(busiest);
    updateActions();

    const std::chrono::seconds span(isCounting ? std::max<qint64>(m_rates->watchedFor(now) / 1'000, 1) : 0);
    const QString summary =
        span.count() < 60
            ? tr("%1 writes a second, over the last %2").arg(perSecondText(m_total), formatDuration(span))
            : tr("%1 writes a second, over the last minute").arg(perSecondText(m_total));
    m_summary->setText(isCounting ? summary : QString());
    setTextWhileEmpty(*m_list, isCounting ? tr("No writes were seen.") : limitsText(now));
    m_limits->setText(isCounting ? limitsText(now) : QString());
}

/// Says which writes are not counted, and why; empty if all are.
QString BusyKeysPane::limitsText(qint64 now) const
{
    const LiveFeed &feed = m_keys.feed();
    if (!m_rates)
        return tr("Writes are counted only with the v3 API. Use the Watch page to see them.");
    const bool isDenied = feed.lastError() && feed.lastError()->kind == ErrorKind::PermissionDenied;
    if (feed.ranges().isEmpty() || (isDenied && feed.state() == LiveFeed::State::Failed))
        return tr(
            "This tab may read no keys, so it cannot count writes. Sign in as a user who may read them.");
    if (!m_rates->isWatching())
        return tr("Writes are counted only while this tab is live. The status line says why it is not.");
    QStringList limits;
    if (!feed.ranges().covers(KeyRange::all()))
        limits +=
            tr("Only some keys are counted, because of the connection's prefixes or the user's permissions.");
    if (const std::chrono::seconds missed(m_rates->total(now).missed / 1'000); missed.count() >= 3)
        limits += tr("%1 of the last minute could not be counted.").arg(formatDuration(missed));
    return limits.join(u'\n');
}

void BusyKeysPane::updateActions()
{
    m_open->setText(m_rows.value(m_list->current()).isFolder ? tr("Show Keys") : tr("Open Key"));
    for (QAction *const action : m_list->actions())
        ActionRegistry::setUnavailableIf(action, {{m_list->current().isEmpty(), tr("No row is selected.")}});
}

ListCell BusyKeysPane::cell(const QByteArray &id, int column) const
{
    const BusyKey row = m_rows.value(id);
    if (row.changes == 0)
        return {};
    switch (column) {
    case BusyName: {
        const KeyIndex &index = m_keys.index();
        const std::optional<DirectoryId> folder = row.isFolder ? index.findDirectory(row.name) : std::nullopt;
        const QString count =
            folder && m_keys.feed().isComplete() ? keysText(index.keyCount(*folder)) : QString();
        return {.text = printable(row.name), .second = row.isRest ? tr("other keys") : count};
    }
    case BusyWrites:
        return {
            .text = perSecondText(row.changes), .toolTip = tr("Puts and deletes"), .sortValue = row.changes};
    case BusyShare:
        return {.text = percentText(row.changes / m_total),
                .span = ListCell::Span{.end = row.changes / m_total},
                .sortValue = row.changes};
    case BusySameValue:
        if (qIsNaN(row.sameValueShare()))
            return {.text = QStringLiteral("–"),
                    .toolTip = tr("Unknown: the previous values were not seen, or are too long to compare.")};
        return {.text = percentText(row.sameValueShare()), .sortValue = row.sameValueShare()};
    default:
        return {.text = tr("%1/s").arg(byteRateText(row.bytes)), .sortValue = row.bytes};
    }
}

} // namespace etcdscope
