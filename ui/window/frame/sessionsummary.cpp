// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/sessionsummary.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/session/session.h"
#include "core/connections/session/signedout.h"
#include "core/keys/feed/feedlag.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kinetext.h"
#include "ui/text/storetext.h"

#include <QCoreApplication>
#include <QDir>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <memory>

namespace etcdscope {

namespace {

struct SessionWords
{
    Q_DECLARE_TR_FUNCTIONS(SessionSummary)
};

using Level = SessionSummary::Level;

QString loadedOfTotal(const LiveFeed &feed)
{
    const bool isWhole = feed.mode() == LoadMode::Everything;
    return SessionWords::tr("%1 of %2")
        .arg(formatNumber(isWhole ? feed.loader().loaded() : feed.loadedKeys()),
             formatNumber(feed.totalKeys()));
}

QString withAge(const QString &state, qint64 milliseconds)
{
    if (milliseconds < 1000)
        return state;
    return SessionWords::tr("%1, stale for %2", "a state, how long the rows have not been known to be true")
        .arg(state, formatDuration(std::chrono::milliseconds(milliseconds)));
}

QString liveText(Api api, Position position)
{
    const QString number = formatNumber(position.value);
    return api == Api::V2 ? SessionWords::tr("live at index %1").arg(number)
                          : SessionWords::tr("live at revision %1").arg(number);
}

QString stoppedText(Api api, Position position)
{
    if (!position.isValid())
        return SessionWords::tr("stopped");
    const QString number = formatNumber(position.value);
    return api == Api::V2 ? SessionWords::tr("stopped at index %1").arg(number)
                          : SessionWords::tr("stopped at revision %1").arg(number);
}

QString apiName(Api api)
{
    return api == Api::V2 ? QStringLiteral("v2") : QStringLiteral("v3");
}

/// The state of one key space in words.
struct SpaceWords
{
    Api api = Api::V3;
    Level level = Level::Idle;
    QString state;
    QString detail;
    QString keys;
    bool ages = false;
};

/// Nobody can say that it is live: the last sign of life is too old.
QString silentText(Api api, Position position, qint64 silence)
{
    const QString number = formatNumber(position.value);
    const QString age = formatDuration(std::chrono::milliseconds(silence));
    return api == Api::V2
               ? SessionWords::tr("index %1, last response %2 ago").arg(number, age)
               : SessionWords::tr("revision %1, last response %2 ago", "a revision").arg(number, age);
}

void describeSnapshot(SpaceWords &words, const SnapshotInfo &snapshot)
{
    const QString number = formatNumber(snapshot.facts().position.value);
    const bool isDamaged = snapshot.checksum() == SnapshotInfo::Checksum::Differs;
    words.level = isDamaged ? Level::Stale : Level::Idle;
    words.state = isDamaged ? SessionWords::tr("damaged snapshot at revision %1").arg(number)
                            : SessionWords::tr("snapshot at revision %1").arg(number);
    words.detail = SessionWords::tr("This tab shows the file %1. It is not connected to a cluster.")
                       .arg(QDir::toNativeSeparators(snapshot.facts().path));
    if (snapshot.facts().isDataDirectory) {
        words.state = SessionWords::tr("data directory at revision %1").arg(number);
        words.detail = SessionWords::tr("This tab shows the data directory %1. Nothing is written there.")
                           .arg(QDir::toNativeSeparators(snapshot.facts().path));
    }
    if (const std::optional<DatabaseLoss> &loss = snapshot.facts().loss; loss && loss->isEndLost)
        words.state = snapshot.facts().isDataDirectory ? SessionWords::tr("data directory, revision unknown")
                                                       : SessionWords::tr("snapshot, revision unknown");
}

QString memberFilesLine(const MemberFiles &member)
{
    const QString size = formatSize(member.databaseBytes + member.log->facts().bytes);
    const QString version = QString::fromLatin1(member.version).section(u'.', 0, 1);
    return version.isEmpty() ? size : SessionWords::tr("%1 · written by etcd %2").arg(size, version);
}

void describeLive(SpaceWords &words, Link &link)
{
    const StorePulse &pulse = link.pulse();
    const LiveFeed &feed = link.keys().feed();
    const Position position = feed.position();
    const QString state = liveText(words.api, position);
    words.level = Level::Live;
    words.state = state;
    words.ages = pulse.silence() > StorePulse::longestSilence;
    if (const qint64 silence = link.silence(); silence > StorePulse::longestSilence) {
        words.level = Level::Stale;
        words.state = silentText(words.api, position, silence);
        words.detail =
            pulse.error() ? errorText(*pulse.error()) : SessionWords::tr("The server is not responding.");
    } else if (!feed.isCurrent()) {
        words.level = feed.lag().isBehind() || feed.lag().isWatchLagUnknown() ? Level::Stale : Level::Working;
        words.state = (words.api == Api::V2 ? SessionWords::tr("index %1, %2", "an index, the lag")
                                            : SessionWords::tr("revision %1, %2", "a revision, the lag"))
                          .arg(formatNumber(position.value), lagText(feed));
        words.detail = lagReason(feed);
    } else if (pulse.error()) {
        words.detail = SessionWords::tr("Keys can be read, but the server's status is unknown. %1")
                           .arg(errorText(*pulse.error()));
    } else if (pulse.refusal()) {
        words.detail = SessionWords::tr(
            "The leader is unknown because this user may not read the member status (Maintenance.Status).");
    } else if (pulse.status() && pulse.status()->leaderId == 0 && link.keys().store().features().raft) {
        words.level = Level::Stale;
        words.state = SessionWords::tr("%1, no leader", "live at a revision").arg(state);
        words.detail = SessionWords::tr("The cluster has no leader. You can read keys but not change them.");
    }
}

void describeState(SpaceWords &words, Link &link)
{
    const LiveFeed &feed = link.keys().feed();
    const auto because = [&feed] { return feed.lastError() ? errorText(*feed.lastError()) : QString(); };
    switch (feed.state()) {
    case LiveFeed::State::Idle:
        words.level = Level::Idle;
        words.state = stoppedText(words.api, feed.position());
        break;
    case LiveFeed::State::Loading:
        words.level = Level::Working;
        words.state = feed.totalKeys() > 0
                          ? SessionWords::tr("loading %1", "n of total").arg(loadedOfTotal(feed))
                          : SessionWords::tr("loading");
        words.detail = because();
        break;
    case LiveFeed::State::CatchingUp:
        words.level = Level::Working;
        words.state =
            SessionWords::tr("as of revision %1, catching up").arg(formatNumber(feed.position().value));
        break;
    case LiveFeed::State::Live:
        describeLive(words, link);
        break;
    case LiveFeed::State::Reconnecting:
        words.level = Level::Stale;
        words.state = withAge(SessionWords::tr("reconnecting"), feed.staleFor());
        words.detail = because();
        words.ages = true;
        break;
    case LiveFeed::State::Comparing:
        words.level = Level::Working;
        if (feed.isFromCache()) {
            words.state =
                SessionWords::tr("as of revision %1, comparing").arg(formatNumber(feed.position().value));
            words.detail = because();
            break;
        }
        words.state = withAge(feed.totalKeys() > 0
                                  ? SessionWords::tr("comparing %1", "n of total").arg(loadedOfTotal(feed))
                                  : SessionWords::tr("comparing"),
                              feed.staleFor());
        words.ages = true;
        break;
    case LiveFeed::State::Failed:
        words.level = Level::Error;
        words.state = withAge(SessionWords::tr("failed"), feed.staleFor());
        words.detail = because();
        words.ages = true;
        break;
    }
}

SpaceWords describe(Link &link)
{
    SpaceWords words;
    words.api = link.api();
    const LiveFeed &feed = link.keys().feed();
    if (feed.isOverloaded()) {
        words.level = Level::Stale;
        words.state =
            SessionWords::tr("polling at revision %1, %2 old", "a revision, a duration")
                .arg(formatNumber(feed.position().value),
                     formatDuration(std::chrono::milliseconds(std::max<qint64>(feed.staleFor(), 1'000))));
        words.detail = lagReason(feed);
        words.ages = true;
    } else if (feed.isPolling()) {
        words.level = Level::Stale;
        words.state = SessionWords::tr("reloading every few seconds", "the keys, instead of being live");
        words.detail = heldBackText();
    } else if (link.snapshot() &&
               (feed.state() == LiveFeed::State::Live || feed.state() == LiveFeed::State::Reconnecting)) {
        describeSnapshot(words, *link.snapshot());
    } else {
        describeState(words, link);
    }

    if (link.keys().store().readsLocally() && !link.pulse().error()) {
        const QString source = localReadText(link);
        const bool waitsForLeader = link.isLeaderless() && feed.state() == LiveFeed::State::Reconnecting;
        words.state = SessionWords::tr("%1 · %2", "a state, where the keys come from")
                          .arg(waitsForLeader ? SessionWords::tr("no leader") : words.state, source);
        if (words.level == Level::Live)
            words.level = Level::Stale;
    }
    const qint64 keys = feed.loadedKeys();
    const qint64 total = feed.totalKeys();
    const Completeness completeness = link.keys().store().features().completeness;
    if (completeness == Completeness::Uncertain)
        words.keys = SessionWords::tr("%Ln uncertain key(s)", nullptr, int(std::max(keys, total)));
    else if (completeness == Completeness::Incomplete)
        words.keys = SessionWords::tr("%Ln certain key(s)", nullptr, int(std::max(keys, total)));
    else if (feed.isComplete() || total <= 0)
        words.keys = SessionWords::tr("%1 key(s)", nullptr, int(keys)).arg(formatNumber(keys));
    else
        words.keys = SessionWords::tr("%1 of %2 keys").arg(formatNumber(keys), formatNumber(total));
    return words;
}

QString ofApi(Api api, const QString &text)
{
    return SessionWords::tr("%1: %2", "name of an API (v2, v3), what is said of its keys")
        .arg(apiName(api), text);
}

/// The worse state alone, or both where they are alike; what the other is doing stands in the detail.
void describeBoth(SessionSummary &summary, const SpaceWords &one, const SpaceWords &other)
{
    const auto join = [](const QString &left, const QString &right) {
        return SessionWords::tr("%1 · %2", "the same of both APIs").arg(left, right);
    };
    const SpaceWords &worse = other.level > one.level ? other : one;
    summary.level = worse.level;
    summary.state = one.state == other.state ? one.state
                    : one.level == other.level
                        ? join(ofApi(one.api, one.state), ofApi(other.api, other.state))
                        : ofApi(worse.api, worse.state);
    QStringList lines;
    for (const SpaceWords *words : {&one, &other}) {
        lines += ofApi(words->api, words->state);
        if (!words->detail.isEmpty())
            lines += words->detail;
    }
    summary.detail = lines.join(u'\n');
    summary.keys = join(ofApi(one.api, one.keys), ofApi(other.api, other.keys));
    summary.ages = one.ages || other.ages;
}

void describeSpaces(SessionSummary &summary, const Session &session)
{
    const std::vector<Link *> links = session.links();
    if (links.size() > 1) {
        describeBoth(summary, describe(*links[0]), describe(*links[1]));
    } else if (!links.empty()) {
        const SpaceWords words = describe(*links[0]);
        summary.level = words.level;
        summary.state = words.state;
        summary.detail = words.detail;
        summary.keys = words.keys;
        summary.ages = words.ages;
    }
}

/// Whoever leaves an edit for later has to know whether it would outlive the program.
void describeEdits(SessionSummary &summary, const Session &session)
{
    int kept = 0;
    int lost = 0;
    bool losesOnlySecrets = true;
    for (Link *link : session.links()) {
        const DraftStore &drafts = link->keys().drafts();
        const int inMemory = int(link->keys().draftsInMemoryOnly());
        lost += inMemory;
        kept += int(drafts.size()) + (drafts.newKey().isEmpty() ? 0 : 1) - inMemory;
        losesOnlySecrets = losesOnlySecrets && (inMemory == 0 || drafts.isKept());
    }
    if (lost > 0) {
        summary.unsaved = SessionWords::tr("%n unsaved edit(s), only in this window", nullptr, kept + lost);
        summary.unsavedDetail = losesOnlySecrets
                                    ? SessionWords::tr("Edits with secrets are not saved to disk. They are "
                                                       "lost if Etcdscope or the computer crashes.")
                                    : SessionWords::tr("This session does not save edits to disk. They are "
                                                       "lost if Etcdscope or the computer crashes.");
    } else if (kept > 0) {
        summary.unsaved = SessionWords::tr("%n unsaved edit(s)", nullptr, kept);
        summary.unsavedDetail = SessionWords::tr("They are backed up on disk and restored after a restart.");
    }
}

QString transportText(const Session &session)
{
    const std::vector<Link *> links = session.links();
    if (links.empty())
        return {};
    if (showsKine(session))
        return QStringLiteral("kine");
    if (links.back()->api() != Api::V2)
        return links.front()->transportName();
    return links.size() == 1 ? SessionWords::tr("v2 API")
                             : SessionWords::tr("%1 and v2 API", "a way to speak with the v3 API")
                                   .arg(links.front()->transportName());
}

QString endpointWithRole(const Session &session)
{
    const QString endpoint = endpointVia(session);
    Link *const link = session.firstLink();
    if (!link || link->pulse().error() || !link->pulse().status() || link->pulse().status()->leaderId == 0)
        return endpoint;
    const std::optional<MemberStatus> &status = link->pulse().status();
    if (status->isLearner)
        return SessionWords::tr("%1 (learner)", "an endpoint").arg(endpoint);
    return status->leaderId == status->memberId
               ? SessionWords::tr("%1 (leader)", "an endpoint").arg(endpoint)
               : SessionWords::tr("%1 (follower, leader is %2)", "an endpoint, a member")
                     .arg(endpoint, shortName(link->memberName(status->leaderId).toUtf8()));
}

QString roundTripText(qint64 microseconds)
{
    const int decimals = microseconds < 9'950 ? 1 : 0;
    return SessionWords::tr("%1 ms").arg(QLocale().toString(double(microseconds) / 1000, 'f', decimals));
}

} // namespace

SessionSummary SessionSummary::of(const Session &session)
{
    SessionSummary summary;
    summary.endpoint = endpointWithRole(session);
    summary.transport = transportText(session);
    summary.user = session.settings().login.user;
    const bool hasToken = !session.settings().login.token.isEmpty();
    if (session.firstLink() &&
        (hasToken || session.firstLink()->rights().rights())) // also the name in a certificate
        summary.user = QString::fromUtf8(session.user());
    if (Link *const link = session.firstLink()) {
        const std::optional<Error> &error = link->keys().feed().lastError();
        if (error && error->kind == ErrorKind::Unauthenticated)
            summary.user.clear();
    }
    if (Link *const v2 = session.linkOf(Api::V2);
        v2 && session.memberVersions() && (v2 == session.firstLink() || v2->keys().feed().loadedKeys() > 0))
        summary.reads = session.settings().quorumReads && !v2->keys().store().readsLocally()
                            ? SessionWords::tr("v2 quorum reads")
                            : SessionWords::tr("v2 reads from one member");
    describeEdits(summary, session);
    if (const std::shared_ptr<const MemberFiles> member = memberFilesOf(session.snapshot()))
        summary.files = memberFilesLine(*member);
    if (Link *const link = session.firstLink(); link && link->pulse().roundTrip())
        summary.roundTrip = roundTripText(*link->pulse().roundTrip());

    switch (session.state()) {
    case Session::State::Closed:
        summary.state = SessionWords::tr("disconnected");
        break;
    case Session::State::Connecting:
        summary.level = Level::Working;
        summary.state = SessionWords::tr("connecting");
        break;
    case Session::State::Retrying:
        summary.level = Level::Error;
        summary.state = tunnelFailure(session) && !tunnelFailure(session)->mayPass()
                            ? SessionWords::tr("not connected")
                            : SessionWords::tr("not connected, retrying");
        break;
    case Session::State::Open:
        describeSpaces(summary, session);
        if (session.tunnel() && session.tunnel()->hasGivenUp()) {
            summary.level = Level::Error;
            summary.state = SessionWords::tr("not connected");
        } else if (isSignedOut(session)) {
            summary.level = Level::Error;
            summary.state = SessionWords::tr("signed out");
            summary.detail = SessionWords::tr("The cluster no longer accepts the login. Sign in again.");
            summary.user.clear();
        }
        break;
    }
    if (session.state() == Session::State::Retrying && session.lastError())
        summary.detail = connectingFailureText(session);
    return summary;
}

} // namespace etcdscope
