// SPDX-License-Identifier: Apache-2.0
//
// The file is an Envelope whose body has the visits as QDataStream writes them.
#include "core/analysis/timeline/savedvisits.h"

#include "core/base/files/envelope.h"

#include <QDataStream>
#include <QIODevice>

#include <algorithm>
#include <array>
#include <functional>

namespace etcdscope {

namespace {

constexpr auto visitsFormat = "visits";
constexpr int visitsVersion = 1;

/// Pointers to the fields of a visit that are never negative, in the order in which the file stores them.
template<class T> auto numbersOfVisit(T &visit)
{
    return std::array{
        &visit.revision,          &visit.time,          &visit.first.revision, &visit.first.seenBy,
        &visit.first.notBeyondAt, &visit.last.revision, &visit.last.seenBy,    &visit.last.notBeyondAt,
        &visit.log.revision};
}

} // namespace

void SavedVisits::merge(const SavedVisit &own, const QSet<QUuid> &restored)
{
    const auto known = std::ranges::find(visits, own.id, &SavedVisit::id);
    if (known == visits.end() && own.revision > 0)
        visits.insert(visits.begin(), own);
    else if (known != visits.end() && known->history != Visit::History::Restored &&
             known->revision <= own.revision)
        *known = own;
    for (SavedVisit &visit : visits) {
        if (restored.contains(visit.id))
            visit.history = Visit::History::Restored;
    }
    // Truncate before sorting. If the clock was set back, the new visit would sort last and be dropped.
    visits.resize(std::min(visits.size(), maxVisits));
    std::ranges::stable_sort(visits, std::greater(), &SavedVisit::time);
}

QByteArray SavedVisits::toBytes() const
{
    QByteArray body;
    QDataStream stream(&body, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_4);
    for (const SavedVisit &visit : visits) {
        stream << visit.id << visit.clusterId << visit.log.term << visit.log.leastIndex
               << visit.keyCount.value_or(-1) << visit.scope << (visit.history == Visit::History::Restored);
        for (const qint64 *number : numbersOfVisit(visit))
            stream << *number;
    }
    return Envelope{visitsVersion, body}.toBytes(visitsFormat);
}

Result<SavedVisits> SavedVisits::fromBytes(const QByteArray &bytes)
{
    constexpr qint64 largest = qint64(1) << 61; // larger numbers are rejected, so that no later sum overflows
    const Result<Envelope> envelope = Envelope::fromBytes(bytes, visitsFormat, visitsVersion);
    if (!envelope)
        return envelope.error();

    QDataStream stream(envelope->body);
    stream.setVersion(QDataStream::Qt_6_4);
    SavedVisits saved;
    while (!stream.atEnd()) {
        SavedVisit &visit = saved.visits.emplace_back();
        qint64 keyCount = 0;
        bool isRestored = false;
        stream >> visit.id >> visit.clusterId >> visit.log.term >> visit.log.leastIndex >> keyCount >>
            visit.scope >> isRestored;
        bool isValid = visit.log.leastIndex >= -LogMark::margin && visit.log.leastIndex < largest;
        for (qint64 *number : numbersOfVisit(visit)) {
            stream >> *number;
            isValid = isValid && *number >= 0 && *number < largest;
        }
        if (!isValid || stream.status() != QDataStream::Ok || saved.visits.size() > maxVisits)
            return Error::local(QStringLiteral("the contents are not valid"));
        visit.keyCount = keyCount >= 0 ? std::optional(keyCount) : std::nullopt;
        visit.history = isRestored ? Visit::History::Restored : Visit::History::Unchecked;
    }
    return saved;
}

} // namespace etcdscope
