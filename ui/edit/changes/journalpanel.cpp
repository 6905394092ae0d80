// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/journalpanel.h"

#include "core/base/async/background.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/journalvalues.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/changes/changetext.h"
#include "ui/edit/changes/undoer.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/text/timetext.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemView>
#include <QDate>
#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QModelIndex>
#include <QPalette>
#include <QStringList>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

enum JournalColumn { TimeColumn, TitleColumn, PositionColumn, UndoColumn };

} // namespace

JournalPanel::JournalPanel(KeySpace &keys, Undoer &undoer, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_undoer(undoer)
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_filter(new FilterField(this))
    , m_list(new GroupedList(
          {{tr("Time"), 7, false, true},
           {tr("Change")},
           {keys.store().features().history ? tr("Revision") : tr("Index"), 11, true, true},
           {tr("Undo"), std::max(8, int(std::max(tr("Undo…").size(), tr("Redo…").size())) + 3), false, true}},
          GroupedList::Lines::Two, std::bind_front(&JournalPanel::cell, this), this))
    , m_note(makeSentences(QStringLiteral("journalNote"), this))
{
    QLabel *const title = plainLabel(tr("Change History"), this);
    makeBold(title);
    m_filter->setObjectName(QStringLiteral("journalFilter"));
    m_filter->setPlaceholderText(tr("Find a key"));
    m_filter->setAccessibleName(tr("Find a key"));
    m_filter->setMaximumWidth(200);
    m_filter->showFindShortcut();
    m_reading = ReadingLine::forPlainField(*m_filter, this);
    m_head->parts().setContentsMargins(12, 0, 8, 1);
    m_head->parts().addWidget(title, 1);
    m_head->parts().addWidget(m_filter, 2);
    m_list->setObjectName(QStringLiteral("journalList"));
    m_list->setAccessibleName(title->text());
    m_list->setHeaderHidden(true);
    m_list->setMinimumHeight(2 * listRowHeight(fontMetrics()));
    m_note->setContentsMargins(12, 6, 12, 6);
    m_note->setForegroundRole(QPalette::PlaceholderText);
    framePage(*this,
              {.header = m_head, .facts = stacked({m_note, m_reading}, nullptr, this), .content = m_list});

    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, &JournalPanel::refresh);
    connect(m_filter, &FilterField::listRequested, this,
            [this] { m_list->setFocus(Qt::ShortcutFocusReason); });
    connect(m_filter, &FilterField::left, m_list, qOverload<>(&QWidget::setFocus));
    connect(m_list, &QAbstractItemView::clicked, this, [this](const QModelIndex &index) {
        if (index.column() == UndoColumn && !index.data().toString().isEmpty())
            m_undoer.stage(current());
        const JournalRun *const run = m_keys.journal().find(current());
        if (index.column() == PositionColumn && run && run->summary().position.isValid() &&
            m_keys.store().features().history)
            Workspace::lead(this, ToPast{.item = run->at(0).key, .revision = run->summary().position.value});
    });
}

void JournalPanel::addHeadButton(QWidget *button)
{
    m_head->parts().addWidget(button);
}

quint64 JournalPanel::current() const
{
    return m_list->current().toULongLong();
}

JournalPanel::Matches JournalPanel::matches(const std::map<quint64, JournalRun> &runs,
                                            const TextFilter &filter)
{
    Matches found;
    for (const auto &[id, run] : runs) {
        QList<qsizetype> entries;
        for (qsizetype i = 0; i < run.size(); ++i) {
            const JournalEntry &entry = run.at(i);
            if ((!entry.after || entry.partner.isEmpty()) &&
                (filter.matches(entry.key) || (!entry.partner.isEmpty() && filter.matches(entry.partner))))
                entries += i;
        }
        if (filter.isEmpty() || !entries.isEmpty())
            found.insert(id, {run, entries});
    }
    return found;
}

void JournalPanel::refresh()
{
    m_isOutdated = std::exchange(m_isSearching, true);
    if (m_isOutdated)
        return;
    inBackground(
        this,
        [runs = m_keys.journal().runs(), pattern = m_reading->filter().pattern()] {
            return matches(runs, TextFilter(pattern));
        },
        [this](const Matches &found) {
            m_isSearching = false;
            showMatches(found);
            if (m_isOutdated)
                refresh();
            else
                m_reading->reportMatches(!found.isEmpty());
        });
}

void JournalPanel::showMatches(const Matches &matches)
{
    m_matches = matches;
    std::vector<ListGroup> days;
    qint64 dayBegins = 0;
    for (auto match = matches.end(); match != matches.begin();) {
        --match;
        if (days.empty() || match->run.time < dayBegins) {
            const QDate day = QDateTime::fromMSecsSinceEpoch(match->run.time).date();
            const qint64 age = day.daysTo(QDate::currentDate());
            days.push_back({.title = age == 0   ? tr("Today")
                                     : age == 1 ? tr("Yesterday")
                                                : dayText(day.startOfDay())});
            dayBegins = day.startOfDay().toMSecsSinceEpoch();
        }
        days.back().rows.push_back(QByteArray::number(match.key()));
    }
    m_list->setGroups(std::move(days));
    QStringList notes;
    if (matches.isEmpty())
        notes += m_keys.journal().runs().empty() ? tr("Your writes appear here and can be undone.")
                                                 : tr("No matching changes.");
    if (!m_keys.drafts().isKept() && m_keys.journal().log() && m_keys.workPath().isEmpty())
        notes += tr("History is stored encrypted. Staged changes are kept until you close this tab.");
    else if (!m_keys.drafts().isKept())
        notes += tr("History and staged changes are kept until you close this tab.");
    else if (m_keys.workKeeper() && m_keys.workKeeper()->withholdsSecrets())
        notes += tr("Staged changes with secrets are kept until you close this tab.");
    m_note->setText(notes.join(u' '));
    m_note->setVisible(!notes.isEmpty());
    emit refreshed();
}

ListCell JournalPanel::cell(const QByteArray &id, int column) const
{
    const JournalRun *const run = m_keys.journal().find(id.toULongLong());
    if (!run)
        return {};
    const StoreFeatures features = m_keys.store().features();
    const qint64 position = run->summary().position.value;
    switch (column) {
    case TimeColumn: {
        const QDateTime time = QDateTime::fromMSecsSinceEpoch(run->time);
        return {.text = clockText(run->time, TimeDetail::Minutes),
                .toolTip = formatExactTime(time),
                .tone = Tone::Muted};
    }
    case TitleColumn:
        return {.text = ChangeText::title(*run, m_keys.journal(), m_keys.index().separator()),
                .second = ChangeText::detail(*run, features, m_keys.preferences().rules()),
                .tone = run->isTakenBack() ? std::optional(Tone::Muted) : std::nullopt};
    case PositionColumn:
        return position == 0 ? ListCell()
                             : ListCell{.text = formatNumber(position),
                                        .toolTip = positionText(features, position),
                                        .tone = features.history ? Tone::Information : Tone::Muted};
    default:
        return {.text = run->isTakenBack() || run->size() == 0 || run->tag.kind == RunTag::Kind::BrokenLock
                            ? QString()
                        : ChangeText::isUndo(*run, m_keys.journal()) ? tr("Redo…")
                                                                     : tr("Undo…"),
                .tone = Tone::Information};
    }
}

void JournalPanel::fill(ReviewPage &review)
{
    const Match match = m_matches.value(current());
    review.setTitle(ChangeText::title(match.run, m_keys.journal(), m_keys.index().separator()));
    review.nothing().setContent(tr("Previous values unknown"),
                                !match.run.withheld.isEmpty()
                                    ? tr("Values with secrets were not kept on disk.")
                                : match.run.missing > 0 ? tr("They were too large, or were not read.")
                                                        : tr("No response. The transaction may have run."));
    const bool needsValues = match.run.summary().lacksValues && !match.run.summary().hasUnfinished;
    if (needsValues && (m_whole.tag.id != match.run.tag.id || m_whole.size() != match.run.size())) {
        m_whole = match.run;
        m_readingValues = readLackingValues(m_keys.store(), m_whole);
        m_readingValues.then(this, [this](const Result<JournalRun> &whole) {
            m_whole = whole ? *whole : JournalRun(); // after an error, the next call tries again
            if (whole)
                emit refreshed();
        });
    }
    review.setItems(
        match.entries.size(), [this, match, run = needsValues ? m_whole : match.run](qsizetype row) {
            // The history has the written value only for a write whose position is known.
            const JournalEntry &entry = run.at(match.entries[row]);
            const bool isKnown = entry.position.isValid() || (!entry.after && entry.partner.isEmpty());
            ReviewItem item = ChangeText::item(isKnown ? run : match.run, match.entries[row]);
            item.encoding = m_keys.preferences().rules().ruleOf(item.key).encoding;
            if (match.run.summary().keys() > 1)
                item.headAct = {tr("Undo This Key…"), "reviewUndo",
                                [this, id = match.run.tag.id, key = item.key] { m_undoer.stage(id, key); }};
            return item;
        });
}

} // namespace etcdscope
