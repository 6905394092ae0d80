// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/eventmodel.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/deletioncauses.h"
#include "core/values/content/valueline.h"
#include "core/values/kubernetes/objectkey.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/edit/values/linecache.h"
#include "ui/edit/values/linetext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QGuiApplication>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype matchedBytes = 2 * 1024 * 1024; // at a time, as WatchEvent::bytes()
constexpr int matchedMilliseconds = 250;            // at a time, so that a slow search shows its progress

} // namespace

EventModel::EventModel(const EventLog &log, QObject *parent)
    : QAbstractTableModel(parent)
    , m_log(log)
    , m_lines(new LineCache(this))
{
    connect(m_lines, &LineCache::lineDecoded, this, [this] {
        if (rowCount() > 0)
            emit dataChanged(index(0, ValueColumn), index(rowCount() - 1, ValueColumn));
    });
    connect(&log, &EventLog::changed, this, &EventModel::scan);
    connect(&m_slicer, &Slicer::finished, this, &EventModel::publish);
}

Encoding EventModel::encodingOf(const WatchEvent &event) const
{
    return m_rules().of(event).ruleOf(event.key).encoding;
}

void EventModel::setFilter(const Filter &filter)
{
    if (std::exchange(m_filter, filter) != filter)
        restart();
}

void EventModel::stop()
{
    if (!std::exchange(m_isSearching, false))
        return;
    m_isStopped = true;
    m_matching.cancel();
    m_stopSource.stop();
    publish();
}

void EventModel::restart()
{
    m_slicer.cancel();
    m_matching.cancel();
    m_stopSource.restart();
    QueryText text = m_filter.query;
    text.inValues = true;
    beginResetModel();
    m_isStopped = false;
    m_outcome = {Query(text)};
    m_isSearching = m_outcome.query.kind() != Query::Kind::Empty;
    m_matcher = m_isSearching ? std::make_shared<EventMatcher>(m_outcome.query, m_rules(),
                                                               m_stopSource.token(), &rowTexts)
                              : nullptr;
    m_rows.clear();
    m_otherRows.clear();
    m_found.clear();
    m_next = m_filter.from;
    endResetModel();
    scan();
}

bool EventModel::isOfSource(const WatchEvent &event) const
{
    return m_filter.source == 0 ? !event.isReplayed : event.source == m_filter.source;
}

Call<FieldCatalog> EventModel::sampleFields()
{
    constexpr size_t sampleSize = 200;
    std::vector<WatchEvent> events;
    qsizetype bytes = 0;
    for (qint64 number = m_log.end() - 1;
         number >= m_log.first() && events.size() < sampleSize && bytes < matchedBytes; --number) {
        if (const WatchEvent &event = *m_log.find(number); isOfSource(event))
            bytes += events.emplace_back(event).bytes();
    }
    return onWorker<FieldCatalog>(
        this, [events = std::move(events), rules = m_rules()] { return catalogOfEvents(events, rules); });
}

void EventModel::scan()
{
    if (m_matcher)
        return matchNext();
    m_slicer.start([this] {
        m_next = std::max(m_next, m_log.first());
        if (m_next == m_log.end())
            return false;
        if (isOfSource(*m_log.find(m_next++)))
            m_found.push_back(m_next - 1);
        return true;
    });
}

/// The worker gets copies, which share their bytes with the log.
void EventModel::matchNext()
{
    if (m_isStopped)
        return publish(); // the log forgets events
    if (m_matching.isActive())
        return;
    m_next = std::max(m_next, m_log.first());
    std::vector<WatchEvent> events;
    std::vector<qint64> numbers;
    for (qsizetype bytes = 0; m_next < m_log.end() && bytes < matchedBytes; ++m_next) {
        if (const WatchEvent &event = *m_log.find(m_next); isOfSource(event)) {
            bytes += events.emplace_back(event).bytes();
            numbers.push_back(m_next);
        }
    }
    m_matching = onWorker(
        this,
        [events = std::move(events), matcher = m_matcher](const StopToken &stop) {
            Judged judged;
            const QDeadlineTimer end(matchedMilliseconds);
            for (size_t i = 0; i < events.size() && !stop.isStopped() && (i == 0 || !end.hasExpired()); ++i)
                judged.verdicts.push_back(events[i].isMarker() ? std::nullopt
                                                               : std::optional(matcher->match(events[i])));
            judged.tally = matcher->takeTally();
            return judged;
        },
        [this, numbers = std::move(numbers), isLast = m_next == m_log.end()](const Judged &judged) {
            const bool isCut = judged.verdicts.size() < numbers.size();
            if (isCut)
                m_next = numbers[judged.verdicts.size()];
            m_isSearching = isCut || (m_isSearching && !isLast);
            take(numbers, judged);
        });
}

void EventModel::take(const std::vector<qint64> &numbers, const Judged &judged)
{
    const bool showedText = m_outcome.showsText();
    m_outcome.mergeTallyWithoutCounts(judged.tally);
    for (const std::optional<FilterVerdict> &verdict : judged.verdicts) {
        if (verdict)
            m_outcome.count(*verdict);
    }
    const bool showsText = m_outcome.showsText();
    if (showsText != showedText) {
        beginResetModel();
        m_rows.swap(m_otherRows);
        endResetModel();
    }
    for (size_t i = 0; i < judged.verdicts.size(); ++i) {
        const FilterVerdict verdict =
            judged.verdicts[i].value_or(FilterVerdict{QueryVerdict::Yes, QueryVerdict::Yes});
        if ((showsText ? verdict.byText : verdict.byQuery) == QueryVerdict::Yes)
            m_found.push_back(numbers[i]);
        if ((showsText ? verdict.byQuery : verdict.byText) == QueryVerdict::Yes)
            m_otherRows.push_back(numbers[i]);
    }
    m_otherRows.erase(m_otherRows.begin(), std::ranges::lower_bound(m_otherRows, m_log.first()));
    if (m_next < m_log.end())
        matchNext();
    publish();
}

void EventModel::publish()
{
    if (!m_found.empty()) {
        beginInsertRows({}, rowCount(), rowCount() + int(m_found.size()) - 1);
        m_rows.insert(m_rows.end(), m_found.begin(), m_found.end());
        m_found.clear();
        endInsertRows();
    }
    if (const auto kept = std::ranges::lower_bound(m_rows, m_log.first()); kept != m_rows.begin()) {
        beginRemoveRows({}, 0, int(kept - m_rows.begin()) - 1);
        m_rows.erase(m_rows.begin(), kept);
        endRemoveRows();
    }
    emit caughtUp();
}

int EventModel::rowOf(qint64 number) const
{
    const int row = int(std::ranges::lower_bound(m_rows, number) - m_rows.begin());
    return number >= 0 && numberAt(row) == number ? row : -1;
}

QString EventModel::kindText(const WatchEvent &event)
{
    // In the order of WatchEvent::Kind.
    static constexpr std::array words{QT_TR_NOOP("created"),
                                      QT_TR_NOOP("changed"),
                                      QT_TR_NOOP("compare-and-swap"),
                                      QT_TR_NOOP("deleted"),
                                      QT_TR_NOOP("compare-and-delete"),
                                      QT_TR_NOOP("expired"),
                                      QT_TR_NOOP("missed"),
                                      QT_TR_NOOP("data replaced")};
    return tr(words[size_t(event.kind)]);
}

void EventModel::setDeletionCauses(const DeletionCauses &causes)
{
    m_causes = &causes;
    connect(&causes, &DeletionCauses::causeFound, this, [this] {
        if (rowCount() > 0)
            emit dataChanged(index(0, KindColumn), index(rowCount() - 1, KindColumn));
    });
}

QString EventModel::eventText(const WatchEvent &event) const
{
    const bool mayBeKnown = m_causes && event.isDeletion() && !event.isOfV2 && !event.isReplayed;
    const DeletionCause cause =
        mayBeKnown ? m_causes->causeOf(event.lease, event.revision) : DeletionCause::Unknown;
    if (cause == DeletionCause::LeaseEnded)
        return tr("lease ended");
    return cause == DeletionCause::Expired ? tr("expired") : kindText(event);
}

QString EventModel::subjectText(const WatchEvent &event)
{
    if (!event.isMarker())
        return listedName(event.key);
    if (event.kind == WatchEvent::Kind::Restarted)
        return tr("Cluster data replaced");
    return event.missedFrom > 0 ? tr("Changes %1 to %2 are missing")
                                      .arg(formatNumber(event.missedFrom), formatNumber(event.revision))
                                : tr("Earlier events not recorded");
}

QString EventModel::objectText(const WatchEvent &event)
{
    constexpr qsizetype maxParsedBytes = 16 * 1024; // of JSON or CBOR, each time that a row is painted
    if (event.isMarker() || event.isOfV2)
        return {};
    const std::optional<QByteArray> value = event.isDeletion() ? event.previous : event.value;
    const bool isRead = value && (value->size() <= maxParsedBytes ||
                                  value->startsWith(kubernetesProtobufMagic) || isEncrypted(*value));
    const auto path = isRead ? pathOfObject(event.key, *value) : ResourcePath::guessed(event.key);
    if (!path || path->isApiServerInternal())
        return {};
    const bool isUsual = usualApiServerPrefixes().contains(path->prefix.toByteArray());
    // Without its value, "/app/jobs/mail/7" must not pass for a Job.
    const std::optional<StoredObject> object = isRead    ? identifiedObject(event.key, *value)
                                               : isUsual ? objectNamedBy(event.key)
                                                         : std::nullopt;
    if (!object || object->kind.isEmpty())
        return {};
    const QString name = shortName(object->kindAndName());
    return isUsual ? name : QStringLiteral("%1 · %2").arg(name, shortName(path->prefix.toByteArray()));
}

QString EventModel::expiryText(const WatchEvent &event)
{
    if (event.lease != 0)
        return (event.isDeletion() ? tr("had lease %1") : tr("lease %1")).arg(leaseText(event.lease));
    return event.timeToLive > 0 ? tr("TTL %1").arg(timeLeftText(event.timeToLive * 1'000)) : QString();
}

QString EventModel::cellText(const WatchEvent &event, const QModelIndex &index) const
{
    switch (index.column()) {
    case TimeColumn:
        if (event.isPast) {
            const RevisionClock *const clock = clockOf(event);
            return clock ? shortTimesText(*clock->timeOf(event.revision)) : tr("earlier");
        }
        return clockText(event.time, TimeDetail::Milliseconds);
    case RevisionColumn:
        return event.isMarker() ? QString()
               : event.isOfV2   ? indexText(event.revision)
                                : formatNumber(event.revision);
    case KeyColumn:
        if (QString object = objectText(event); !object.isEmpty())
            return object;
        return subjectText(event);
    case KindColumn:
        return eventText(event);
    }
    return valueText(event, [&] {
        return m_lines->line({.id = QByteArray::number(numberAt(index.row())),
                              .before = event.previous,
                              .after = event.isDeletion() ? std::nullopt : std::optional(event.value),
                              .encoding = encodingOf(event)});
    });
}

/// "status: up → down" also stands for "status: down".
QStringList EventModel::rowTexts(const WatchEvent &event, const ChangeLine &line)
{
    QStringList texts{objectText(event), kindText(event), valueText(event, [&line] { return line; })};
    if (!line.field.isEmpty())
        texts << LineText::before(line) << LineText::after(line);
    return texts;
}

QString EventModel::valueText(const WatchEvent &event, const std::function<ChangeLine()> &line)
{
    if (event.isDeletion() && event.lease != 0)
        return expiryText(event);
    if (event.isMarker() || event.isDirectory || (event.isDeletion() && !event.previous))
        return {};
    if (!event.isDeletion() && event.previous == event.value)
        return tr("value unchanged");
    const QString text = LineText::change(line());
    return event.isDeletion() ? tr("was %1").arg(text) : text;
}

/// Null for a recording, and for an event of a former history: that came before the present revision of its
/// number was made.
const RevisionClock *EventModel::clockOf(const WatchEvent &event) const
{
    const RevisionClock *const clock =
        m_clocks && !event.isReplayed && !event.isMarker() ? m_clocks(event) : nullptr;
    const auto times = clock ? clock->timeOf(event.revision) : std::nullopt;
    return times && times->earliest <= event.time ? clock : nullptr;
}

QVariant EventModel::data(const QModelIndex &index, int role) const
{
    const WatchEvent *const event = eventAt(index.row());
    if (!event)
        return {};
    const int column = index.column();
    const bool isData = column == KeyColumn || column == ValueColumn;
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return cellText(*event, index);
    case Qt::ToolTipRole:
        if (column == RevisionColumn)
            return plainToolTip(withRevisionTime(cellText(*event, index), clockOf(*event), event->revision));
        return plainToolTip(column == TimeColumn && !event->isPast
                                ? formatExactTime(QDateTime::fromMSecsSinceEpoch(event->time))
                            : column == KeyColumn ? subjectText(*event)
                                                  : cellText(*event, index));
    case Qt::TextAlignmentRole:
        return headerData(column, Qt::Horizontal, role);
    case Qt::FontRole:
        return isData && !event->isMarker() ? monospaceFont() : QVariant();
    case Qt::BackgroundRole:
        return event->isMarker() ? toneBackground(QGuiApplication::palette(), Tone::Warning) : QVariant();
    case Qt::ForegroundRole:
        if (column == KindColumn && (event->isDeletion() || event->kind == WatchEvent::Kind::Created))
            return toneText(QGuiApplication::palette(), event->isDeletion() ? Tone::Removed : Tone::Added);
        return {};
    default:
        return {};
    }
}

QVariant EventModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role == Qt::TextAlignmentRole)
        return section == RevisionColumn ? QVariant(numberAlignment) : QVariant();
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
               ? QStringList{tr("Time"), tr("Revision"), tr("Key"), tr("Event"), tr("Value")}.value(section)
               : QVariant();
}

} // namespace etcdscope
