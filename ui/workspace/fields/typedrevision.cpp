// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/fields/typedrevision.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/revisionclock.h"
#include "ui/text/storetext.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/fields/typedtext.h"

#include <QCoreApplication>

#include <optional>

namespace etcdscope {

namespace {

struct RevisionWords
{
    Q_DECLARE_TR_FUNCTIONS(RevisionWords)
};

QString unknownTimeText(qint64 time, const RevisionClock &clock, const QDateTime &now)
{
    const QString moment = momentText(time, now.date());
    if (time > now.toMSecsSinceEpoch())
        return RevisionWords::tr("%1 is in the future.").arg(moment);
    if (clock.marks().empty() || clock.marks().back().notBeyondAt == 0)
        return RevisionWords::tr(
            "etcd stores no timestamps, and this tab has not recorded any yet. Enter a number.");
    // Show the first known time rounded up and the last rounded down, so that typing either one succeeds.
    const qint64 first = clock.marks().front().seenBy;
    return time < first
               ? RevisionWords::tr(
                     "etcd stores no timestamps, and this tab has recorded them only since %1, not for %2.")
                     .arg(momentText(first + 999, now.date()), moment)
               : RevisionWords::tr("This tab has timestamps only until %1, not for %2.")
                     .arg(momentText(clock.marks().back().notBeyondAt, now.date()), moment);
}

} // namespace

TypedRevision readRevision(const QString &text, const RevisionClock &clock, const StoreFeatures &features,
                           const QDateTime &now)
{
    // A time is refused if it falls into a longer gap (in ms) between the RevisionClock's samples. This must
    // exceed the gaps that RevisionClock::thinOutOldMarks() leaves.
    constexpr qint64 longestGap = 5 * 60'000;
    if (const qint64 number = readPosition(text); number > 0)
        return {.revision = number};
    const std::optional<qint64> time = readPastTime(text, now);
    if (!time)
        return {};
    const auto answer = [](qint64 revision, const QString &note, qint64 nearest = 0) {
        return TypedRevision{.revision = revision, .isTime = true, .note = note, .nearest = nearest};
    };
    if (!features.changes)
        return answer(0, RevisionWords::tr("A snapshot has no timestamps. Enter a number."));
    const std::optional<RevisionClock::Revisions> found = clock.revisionAt(*time);
    if (!found) {
        const bool isTooEarly = !clock.marks().empty() && *time < clock.marks().front().seenBy;
        return answer(0, unknownTimeText(*time, clock, now), isTooEarly ? clock.marks().front().revision : 0);
    }
    const QString moment = momentText(*time, now.date());
    const QString lowest = positionText(features, found->lowest);
    const QString highest = positionText(features, found->highest);
    if (found->lowest == found->highest)
        return answer(found->lowest, RevisionWords::tr("At %1 the cluster was at %2.").arg(moment, lowest));
    const std::optional<RevisionClock::Times> first = clock.timeOf(found->lowest + 1);
    const std::optional<RevisionClock::Times> last = clock.timeOf(found->highest);
    if (first && last && last->latest - first->earliest > longestGap)
        return answer(0,
                      RevisionWords::tr("This tab did not follow the cluster from %1 to %2, when it went "
                                        "from %3 to %4. Enter a number.")
                          .arg(momentText(first->earliest, now.date()), momentText(last->latest, now.date()),
                               lowest, highest),
                      found->lowest);
    return answer(found->lowest,
                  RevisionWords::tr("At %1 the cluster was between %2 and %3. The earlier one is used.")
                      .arg(moment, lowest, highest));
}

TypedRevision readRevision(const QString &text, KeySpace &keys, const QDateTime &now)
{
    return readRevision(text, keys.feed().clock(), keys.store().features(), now);
}

QString revisionFieldHint()
{
    return RevisionWords::tr("A number, or a time such as “14:00”, “yesterday” or “2 h”");
}

TypedRevision RevisionReader::read(const QString &text, KeySpace &keys) const
{
    if (text != m_text || !m_typedAt.isValid()) {
        m_text = text;
        m_typedAt = QDateTime::currentDateTime();
    }
    return readRevision(text, keys, m_typedAt);
}

} // namespace etcdscope
