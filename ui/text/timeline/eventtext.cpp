// SPDX-License-Identifier: Apache-2.0
#include "ui/text/timeline/eventtext.h"

#include "core/base/printable.h"
#include "core/cluster/health/clusterstate.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <chrono>
#include <climits>
#include <cmath>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Builds the EventText of one event, except for its `source` field.
class EventWords final
{
    Q_DECLARE_TR_FUNCTIONS(EventWords)

public:
    using enum Severity;

    explicit EventWords(const TimelineEvent &event)
        : m_event(event)
        , m_member(event.member.isEmpty() ? tr("A member") : name(event.member))
        , m_words(name(event.words))
        , m_isOwn(event.source == TimelineEvent::Source::You)
        , m_isLogged(event.source == TimelineEvent::Source::Log)
    {
    }

    static QString name(const QString &text) { return shortName(text.toUtf8()); }

    static QString duration(double seconds)
    {
        constexpr double maxSeconds = 1e12; // caps the duration: a corrupt log can have any number
        const double bounded = std::fmax(std::fmin(seconds, maxSeconds), 0);
        return bounded >= 1 && bounded < 9.95
                   ? tr("%1 s").arg(QLocale().toString(bounded, 'f', 1))
                   : formatDuration(std::chrono::milliseconds(qRound64(bounded * 1'000)));
    }

    [[nodiscard]] EventText text() const
    {
        using enum TimelineEvent::Kind;
        switch (m_event.kind) {
        case LeaderChanged:
            return leaderChanged();
        case LeaderLost:
            return leaderLost();
        case MemberStopped:
            return {.title = tr("%1 became unreachable").arg(m_member),
                    .sentence = tr("It may be down, hung, or cut off from this computer."),
                    .severity = Warning};
        case MemberReturned:
            return {tr("%1 is reachable again").arg(m_member), downtimeText(), tr("No restart was seen.")};
        case MemberRestarted:
            return {tr("%1 restarted").arg(m_member), downtimeText()};
        case MemberJoined:
            return {tr("%1 was added to the cluster").arg(m_member),
                    m_event.words == u"learner" ? tr("as a learner") : QString()};
        case MemberPromoted:
            return {tr("%1 was promoted").arg(m_member), tr("now a voting member")};
        case MemberRemoved:
            return {tr("%1 was removed from the cluster").arg(m_member)};
        case VersionChanged:
            return {tr("%1 changed version").arg(m_member),
                    tr("from %1 to %2").arg(name(m_event.formerWords), m_words)};
        case ConnectionLost:
            return {.title = tr("Cluster unreachable"),
                    .sentence =
                        tr("This computer could not reach any member. The cluster may have kept working."),
                    .severity = Warning};
        case AlarmRaised:
            return alarmRaised();
        case AlarmCleared:
            return {(m_isOwn ? tr("You disarmed the %1 alarm") : tr("Alarm %1 disarmed")).arg(m_words)};
        case QuotaPassed:
            return {.title = tr("DB size passed %1 % of the quota").arg(m_event.count),
                    .detail = tr("%1 on %2").arg(formatSize(m_event.bytes), name(m_event.member)),
                    .severity = Warning};
        case Compacted:
            return compacted();
        case Defragmented:
            return {(m_isOwn ? tr("You defragmented %1") : tr("%1 was defragmented")).arg(m_member),
                    m_event.bytes > 0 ? tr("DB size shrank by %1").arg(formatSize(m_event.bytes))
                                      : QString()};
        case CheckFailed:
            for (int i = 0; i <= int(Health::Kind::Last); ++i) {
                if (const auto check = Health::Kind(i); Health::idOf(check) == m_event.words)
                    return {.title = tr("%1 failed the check “%2”").arg(m_member, HealthText::name(check)),
                            .sentence = HealthText::purpose(check),
                            .severity = Warning};
            }
            return {.title = tr("%1 failed the check “%2”").arg(m_member, printable(m_event.words.toUtf8()))};
        case Restored:
            if (m_event.formerWords == u"cluster")
                return {.title = tr("A different cluster answers"),
                        .detail = restoredRevisions(),
                        .sentence =
                            tr("The cluster ID has changed. Revisions of earlier events no longer apply."),
                        .severity = Warning};
            return {.title = tr("The cluster was restored or replaced"),
                    .detail = restoredRevisions(),
                    .sentence =
                        tr("It was restored from a backup, or another cluster answers at this address. "
                           "Revisions of earlier events no longer apply."),
                    .severity = Warning};
        case Burst:
            return {
                tr("Burst of writes"),
                joined({m_event.count > 0
                            ? tr("%1 write(s)", nullptr, countForPlural()).arg(formatNumber(m_event.count))
                            : QString(),
                        keyOrFolderText()}),
                withNormalRateNote(tr("Their values total %1.").arg(formatSize(m_event.bytes)))};
        case LargeDeletion:
            return {tr("%1 deleted").arg(keysText(m_event.count)), keyOrFolderText(),
                    withNormalRateNote(tr("They were deleted by a client, or have expired."))};
        case NamespaceDeleted: // isFolder = a report has shortened the key to a parent folder
            return {tr("Namespace deleted"),
                    m_event.isFolder ? keyOrFolderText()
                                     : shortName(m_event.key.mid(m_event.key.lastIndexOf('/') + 1)),
                    tr("Its objects can be restored from the history until that is compacted, by default "
                       "within ten minutes. After that, you need a snapshot.")};
        case ChangesMissed:
            return {
                .title = tr("Changes not recorded"),
                .detail = tr("%1 revision(s)", nullptr, countForPlural()).arg(formatNumber(m_event.count)),
                .sentence = tr("More was written than the connection could carry. Bursts and deletions of "
                               "this time are missing from the timeline.")};
        case AppLeaderElected:
            return {tr("%1 leader elected").arg(m_words), joined({name(m_event.member), keyOrFolderText()})};
        case AppLeaderChanged:
        case AppLeaderLost:
            return appLeaderGone();
        case ServiceEmptied:
            return {.title = tr("%1 service lost its last instance").arg(m_words),
                    .detail = keyOrFolderText(),
                    .sentence = tr("The instance's key was deleted or has expired."),
                    .severity = Warning};
        case AppEventsOmitted:
            return {
                .title =
                    tr("%1 more app event(s)", nullptr, countForPlural()).arg(formatNumber(m_event.count)),
                .detail = keyOrFolderText(),
                .sentence = tr("Leaders or services changed too often to list each change."),
                .severity = Warning};
        case LeasesEnded:
            return leasesEnded();
        case OwnWrites:
            return ownWrites();
        case OwnAction:
            if (m_event.words == u"snapshot")
                return {tr("You saved a snapshot"), formatSize(m_event.bytes)};
            return {tr("You changed users, roles or authentication")};
        case Started:
            return {tr("%1 started").arg(m_member),
                    m_words.isEmpty() ? QString() : tr("version %1").arg(m_words)};
        case Stopping:
            return {tr("%1 received a stop signal").arg(m_member),
                    m_words.isEmpty() ? QString() : tr("signal %1").arg(m_words)};
        case Election:
            return election();
        case SlowSyncs:
            return slowOperationsText(tr("%1 slow fsync(s) on %2", nullptr, countForPlural()), Warning);
        case SlowRequests:
            return slowOperationsText(tr("%1 slow request(s) on %2", nullptr, countForPlural()), Note);
        case Panic:
            return {.title = tr("Panic or fatal error on %1").arg(m_member),
                    .detail = printable(messageWithCause().toUtf8()),
                    .severity = Critical};
        case LoggedProblem: {
            const auto [title, remedy] = problemTitleAndRemedy();
            if (m_event.words == u"clock-drift" && m_event.seconds > 0)
                return {.title = tr("The clock of %1 is %2 behind that of %3")
                                     .arg(printable(m_event.formerWords.toUtf8()),
                                          formatDuration(std::chrono::seconds(qRound64(m_event.seconds))),
                                          m_member),
                        .sentence = remedy,
                        .severity = Warning};
            return {.title = title.arg(m_member),
                    .detail = printable(m_event.formerWords.toUtf8()),
                    .sentence = remedy,
                    .severity = Warning};
        }
        }
        return {};
    }

private:
    static QString joined(QStringList parts)
    {
        parts.removeAll(QString());
        return parts.join(tr(", "));
    }

    /// Returns a panic's message, and appends the cause unless the (maybe truncated) message contains it.
    [[nodiscard]] QString messageWithCause() const
    {
        if (m_event.words.contains(m_event.formerWords))
            return m_event.words;
        return m_event.words + (m_event.words.endsWith(u'…') ? u" "_s : u" … "_s) + m_event.formerWords;
    }

    /// Returns the title of a logged problem, with %1 for the member, and the advice on how to fix it.
    [[nodiscard]] std::pair<QString, QString> problemTitleAndRemedy() const
    {
        if (m_event.words == u"member-removed")
            return {
                tr("%1 was removed from its cluster"),
                tr("It cannot rejoin with its old data. If another member starts with --force-new-cluster, "
                   "remove that flag first. Then add this member again with etcdctl member add, and start it "
                   "with an empty data directory and --initial-cluster-state=existing. Keep the old "
                   "directory.")};
        if (m_event.words == u"force-new-cluster")
            return {tr("%1 was started with --force-new-cluster"),
                    tr("Each such start removes all other members. First remove the flag, or "
                       "ETCD_FORCE_NEW_CLUSTER, from its unit file, manifest or configuration file. Only "
                       "then add the other members again.")};
        if (m_event.words == u"no-space")
            return {tr("The cluster of %1 refused writes for lack of space"),
                    tr("If etcdctl alarm list still shows NOSPACE, compact the history, defragment each "
                       "member, and then run etcdctl alarm disarm.")};
        if (m_event.words == u"corrupt" || m_event.words == u"hashes-differ")
            return {m_event.words == u"corrupt"
                        ? tr("The cluster of %1 refused writes because of a CORRUPT alarm")
                        : tr("%1 found that the members have different data"),
                    tr("The log does not show whose data is right. Save a snapshot of each member before you "
                       "replace any, and run etcdscope report --compare-hashes.")};
        if (m_event.words == u"no-leader")
            return {tr("%1 had no leader"),
                    tr("It kept starting elections and could not serve writes. Check that a majority of the "
                       "members is running, and that they reach each other.")};
        if (m_event.words == u"peer-unreachable")
            return {tr("%1 could not reach one or more peers"),
                    tr("Check that they are running, then their peer URLs and the network.")};
        if (m_event.words == u"reads-fail")
            return {tr("Linearizable reads timed out on %1"),
                    tr("Check that it has a leader, that no member's disk hangs, and the network between the "
                       "members.")};
        if (m_event.words == u"late-heartbeats")
            return {tr("%1 sent its heartbeats late"), tr("Check its disk and its CPU.")};
        if (m_event.words == u"crash-loop")
            return {tr("%1 kept restarting without a clean stop"),
                    tr("Check its fatal errors, its memory limit and its liveness probe.")};
        if (m_event.words == u"cluster-mismatch")
            return {tr("A peer of %1 belongs to another cluster"),
                    tr("Their cluster IDs differ. Check the peer URLs and --initial-cluster-token. If a "
                       "member was started as a new cluster by mistake, save a snapshot of it, because "
                       "clients may have written there. Then stop it, remove it from the real cluster, and "
                       "add it again with an empty data directory.")};
        if (m_event.words == u"wal-damaged")
            return {
                tr("The WAL of %1 is damaged"),
                tr("A restart does not help. Keep its data directory, and check its disk. While the others "
                   "have a quorum, save a snapshot of one, and use Replace Member on the Cluster page.")};
        if (m_event.words == u"entries-time-out")
            return {tr("%1 kept timing out while it waited for entries from a peer"),
                    tr("It reconnected each time. Check whether the link between them drops large packets "
                       "(MTU), and whether that peer is overloaded.")};
        if (m_event.words == u"peer-certificate")
            return {tr("%1 reports a peer certificate that is not valid"),
                    tr("On both members, check the certificate's expiry date, host names and addresses, the "
                       "CA in --peer-trusted-ca-file, and the clock.")};
        if (m_event.words == u"clock-drift")
            return {tr("%1 reports clock drift against a peer"),
                    tr("Synchronize the members' clocks, for example with NTP. An overloaded member or "
                       "network can cause the same warning.")};
        if (m_event.words == u"data-lost")
            return {tr("%1 has lost its data"),
                    tr("It has started without the data that the cluster expects. Mount its data directory "
                       "again. If that is lost, use Replace Member on the Cluster page, or remove the member "
                       "and add it again.")};
        if (m_event.words == u"data-locked")
            return {tr("%1 waited for the lock on its database"),
                    tr("Stop any other process that uses the data directory. A large database that opens "
                       "slowly can cause the same message.")};
        return {tr("%1 did not start because of its configuration"),
                tr("Correct the flag, the ETCD_ variable or the configuration file. etcd --help lists the "
                   "flags of the installed version.")};
    }

    [[nodiscard]] int countForPlural() const { return int(std::clamp<qint64>(m_event.count, 0, INT_MAX)); }

    [[nodiscard]] QString term() const
    {
        return m_event.term > 0 ? tr("term %1").arg(m_event.term) : QString();
    }

    [[nodiscard]] QString downtimeText() const
    {
        const std::chrono::seconds whole(qRound64(std::fmin(std::fmax(m_event.seconds, 1), 1e12)));
        return m_event.seconds > 0 ? tr("unreachable for about %1").arg(formatDuration(whole)) : QString();
    }

    [[nodiscard]] QString keyOrFolderText() const
    {
        if (m_event.key.isEmpty())
            return {};
        return m_event.isFolder ? tr("below %1").arg(shortName(m_event.key)) : shortName(m_event.key);
    }

    [[nodiscard]] QString withNormalRateNote(const QString &sentence) const
    {
        return m_event.formerWords == u"usual"
                   ? tr("%1 It lasted over an hour, and is now treated as normal.").arg(sentence)
                   : sentence;
    }

    [[nodiscard]] QString restoredRevisions() const
    {
        const qint64 after = m_event.words.toLongLong();
        return joined({m_event.count > 0 ? tr("it was at %1").arg(revisionText(m_event.count)) : QString(),
                       after > 0 ? tr("next seen at %1").arg(revisionText(after)) : QString()});
    }

    [[nodiscard]] EventText leaderChanged() const
    {
        if (m_isLogged && !m_event.formerWords.isEmpty()) {
            return {
                tr("%1 learned that %2 is the leader").arg(name(m_event.formerWords), m_member),
                joined({m_words.isEmpty() || m_event.words == m_event.member ? QString()
                                                                             : tr("it was %1").arg(m_words),
                        term()}),
                tr("The election may have been earlier. The leader's own log has its time.")};
        }
        if (m_event.words.isEmpty())
            return {tr("%1 became the leader").arg(m_member), term()};
        if (m_event.words == m_event.member)
            return {tr("%1 was elected again").arg(m_member), term()};
        return {m_isOwn ? tr("You moved the leader") : tr("Leader changed"),
                joined({tr("from %1 to %2").arg(m_words, m_member), term()})};
    }

    [[nodiscard]] EventText leaderLost() const
    {
        const QString former = m_event.member.isEmpty() ? QString() : tr("it was %1").arg(m_member);
        if (m_isLogged) {
            return {.title = tr("A member lost its leader"),
                    .detail = former, // the raft term is left out, as it may not be the lost leader's
                    .sentence = tr("Other members may still have had a leader."),
                    .severity = Warning};
        }
        return {.title = tr("No leader"),
                .detail = former,
                .sentence = tr("No reachable member had a leader. Without one, etcd accepts no writes."),
                .severity = Critical};
    }

    [[nodiscard]] EventText appLeaderGone() const
    {
        const QString former = name(m_event.formerWords);
        if (m_event.kind == TimelineEvent::Kind::AppLeaderLost) {
            return {.title = tr("%1 leader lost").arg(m_words),
                    .detail = joined(
                        {former.isEmpty() ? QString() : tr("it was %1").arg(former), keyOrFolderText()}),
                    .sentence = tr("The leader key was deleted or emptied, or has expired."),
                    .severity = Warning};
        }
        const bool hasNames = !former.isEmpty() && !m_event.member.isEmpty();
        return {
            tr("%1 leader changed").arg(m_words),
            joined({hasNames ? tr("from %1 to %2").arg(former, m_member) : QString(), keyOrFolderText()})};
    }

    [[nodiscard]] EventText alarmRaised() const
    {
        const QString member = m_event.member.isEmpty() ? QString() : tr("on %1").arg(m_member);
        return {.title = (m_isOwn ? tr("You raised the %1 alarm") : tr("Alarm %1")).arg(m_words),
                .detail = joined({member, m_event.isOngoing ? tr("still active") : QString()}),
                .sentence = m_event.words == u"NOSPACE"
                                ? tr("While this alarm is active, etcd rejects all writes except deletes.")
                                : QString(),
                .severity = Critical};
    }

    [[nodiscard]] EventText compacted() const
    {
        const QString revision = revisionText(m_event.count);
        if (m_event.words == u"repeated") {
            return {tr("Compacted several times"), tr("the last time at %1").arg(revision),
                    tr("Only the newest compactions are listed one by one.")};
        }
        return {m_isOwn ? tr("You compacted") : tr("Compacted"),
                tr("history now starts at %1").arg(revision)};
    }

    [[nodiscard]] EventText leasesEnded() const
    {
        const QString title = m_event.words == u"more" ? tr("At least %1 leases ended together")
                                                       : tr("%1 leases ended together");
        return {.title = title.arg(formatNumber(m_event.count)),
                .detail =
                    m_event.key.isEmpty() ? QString() : tr("with keys below %1").arg(shortName(m_event.key)),
                .sentence = withNormalRateNote(
                    tr("Their keys were deleted, and the leases no longer exist. etcd does not "
                       "tell whether they expired or were revoked.")),
                .severity = Warning};
    }

    [[nodiscard]] EventText ownWrites() const
    {
        const QString keys = keysText(m_event.count);
        if (m_event.formerWords == u"unknown") {
            return {.title = tr("You may have changed %1").arg(keys),
                    .detail = keyOrFolderText(),
                    .sentence = tr("A response was lost, so some outcomes are unknown."),
                    .severity = Warning};
        }
        if (m_event.formerWords == u"revocation")
            return {tr("You revoked the lease of %1").arg(keys), keyOrFolderText()};
        const QString title = m_event.formerWords == u"undo" ? tr("You undid changes of %1")
                              : m_event.words == u"put"      ? tr("You wrote %1")
                              : m_event.words == u"delete"   ? tr("You deleted %1")
                                                             : tr("You changed %1");
        return {title.arg(keys), keyOrFolderText()};
    }

    [[nodiscard]] EventText election() const
    {
        const bool isOnce = m_event.count <= 1 || m_event.term <= 0;
        return {tr("%1 started an election").arg(m_member),
                isOnce ? term()
                       : tr("terms %1 to %2")
                             .arg(m_event.term)
                             .arg(quint64(m_event.term) + quint64(m_event.count - 1))};
    }

    [[nodiscard]] EventText slowOperationsText(const QString &title, Severity severity) const
    {
        return {.title = title.arg(formatNumber(m_event.count), m_member),
                .detail = tr("the slowest took %1").arg(duration(m_event.seconds)),
                .severity = severity};
    }

    const TimelineEvent &m_event;
    const QString m_member;
    const QString m_words;
    const bool m_isOwn;
    const bool m_isLogged;
};

} // namespace

EventText EventText::of(const TimelineEvent &event)
{
    EventText text = EventWords(event).text();
    switch (event.source) {
    case TimelineEvent::Source::Cluster:
        text.source = tr("Cluster");
        break;
    case TimelineEvent::Source::Watch:
        text.source = tr("Watch");
        break;
    case TimelineEvent::Source::You:
        text.source = tr("You");
        break;
    case TimelineEvent::Source::Log:
        text.source = event.file.isEmpty() ? tr("Log") : EventWords::name(event.file);
        break;
    }
    return text;
}

QString EventText::failedStartScript(const QString &name)
{
    return tr("%1 has only lines of the image's start script, which stopped before etcd started. Its last "
              "lines "
              "say why.")
        .arg(name);
}

QString EventText::damagedLinesOf(const QString &name, qint64 cut, qint64 wrapped)
{
    QStringList sentences;
    if (cut > 0)
        sentences += tr("Lines of %1 that are cut off, so that events may be missing: %2. Save the log to a "
                        "file instead of copying it from a terminal.")
                         .arg(name, formatNumber(cut));
    if (wrapped > 0)
        sentences +=
            tr("Lines of %1 that were wrapped and have been rejoined: %2.").arg(name, formatNumber(wrapped));
    return sentences.join(u' ');
}

QString EventText::titleOf(TimelineChart::Kind kind)
{
    using enum TimelineChart::Kind;
    switch (kind) {
    case DatabaseSize:
        return MemberText::title(Figure::DatabaseSize);
    case WrittenBytes:
        return tr("Bytes written/s");
    case Writes:
        return tr("Revisions per second");
    case SlowestRequest:
        return tr("Slowest request");
    case Memory:
        return MemberText::title(Figure::Memory);
    case LogSync:
        return MemberText::title(Figure::LogSync);
    case Commit:
        return MemberText::title(Figure::Commit);
    case Calls:
        return MemberText::title(Figure::Calls);
    case RoundTrip:
        break;
    }
    return MemberText::title(Figure::RoundTrip);
}

QString EventText::chartValueText(TimelineChart::Kind kind, double value)
{
    using enum TimelineChart::Kind;
    switch (kind) {
    case DatabaseSize:
    case WrittenBytes:
    case Memory:
        return MemberText::figure(Figure::Memory, value);
    case Writes:
    case Calls:
        return MemberText::figure(Figure::Calls, value);
    case SlowestRequest:
    case LogSync:
    case Commit:
    case RoundTrip:
        break;
    }
    return value >= 1 ? EventWords::duration(value) : MemberText::figure(Figure::RoundTrip, value);
}

} // namespace etcdscope
