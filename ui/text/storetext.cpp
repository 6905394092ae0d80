// SPDX-License-Identifier: Apache-2.0
#include "ui/text/storetext.h"

#include "core/base/steadytime.h"
#include "core/base/utf8.h"
#include "core/connections/session/link.h"
#include "core/keys/feed/feedlag.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"
#include "ui/text/timetext.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct StoreWords
{
    Q_DECLARE_TR_FUNCTIONS(StoreWords)
};

constexpr qint64 nearEnd = 10'000; // milliseconds

} // namespace

QString revisionText(qint64 revision)
{
    return StoreWords::tr("revision %1").arg(formatNumber(revision));
}

QString indexText(qint64 index)
{
    return StoreWords::tr("index %1").arg(formatNumber(index));
}

QString positionText(const StoreFeatures &features, qint64 position)
{
    return features.history ? revisionText(position) : indexText(position);
}

QString spaceName(const KeyStore &store)
{
    return store.api() == Api::V2 ? StoreWords::tr("v2 keys") : StoreWords::tr("v3 keys");
}

QString unchangeableText()
{
    return StoreWords::tr("A snapshot cannot be changed.");
}

QString salvagedText(Completeness completeness)
{
    switch (completeness) {
    case Completeness::Complete:
        break;
    case Completeness::Incomplete:
        return StoreWords::tr(
            "This is incomplete: it has only the certain keys of a damaged database or WAL.");
    case Completeness::Uncertain:
        return StoreWords::tr("These keys are uncertain: they may have had other values, or may have been "
                              "deleted. Other keys are missing.");
    }
    return {};
}

QString absenceText(Completeness completeness)
{
    if (completeness == Completeness::Complete)
        return {};
    return completeness == Completeness::Incomplete
               ? StoreWords::tr(
                     "The database or the WAL is damaged or missing. A key that is not here may be "
                     "among the uncertain keys, or lost.")
               : StoreWords::tr("The database is damaged. A key that is not here may be among the certain "
                                "keys, or lost.");
}

QString salvagedFileName(const QString &name, Completeness completeness)
{
    if (completeness == Completeness::Complete)
        return name;
    const qsizetype dot = name.lastIndexOf(u'.');
    return QString(name).insert(
        dot > 0 ? dot : name.size(),
        QLatin1String(completeness == Completeness::Incomplete ? "-incomplete" : "-uncertain"));
}

QString lagText(const LiveFeed &feed)
{
    const FeedLag &lag = feed.lag();
    if (lag.isBehind())
        return StoreWords::tr("%1 behind", "a duration")
            .arg(formatDuration(std::chrono::milliseconds(lag.lagMilliseconds())));
    if (lag.isWatchLagUnknown())
        return StoreWords::tr("lag unknown");
    return lag.isCatchingUp() ? StoreWords::tr("catching up") : QString();
}

QString lagReason(const LiveFeed &feed)
{
    if (feed.isOverloaded())
        return StoreWords::tr("Writes arrive faster than the connection can deliver them. Key names and the "
                              "open key are polled until the load drops.");
    if (feed.isPolling())
        return heldBackText();
    if (feed.lag().isWatchLagUnknown())
        return StoreWords::tr("The server has not reported its revision lately, so changes may arrive late.");
    return StoreWords::tr("Changes are arriving late. The cluster is at revision %1.")
        .arg(formatNumber(feed.lag().storePosition().value));
}

QString keyProblem(const StoreFeatures &features, const QByteArray &key)
{
    if (!features.binaryKeysAndValues && firstInvalidUtf8(key) >= 0)
        return StoreWords::tr("This API only accepts keys in UTF-8.");
    if (!features.explicitDirectories)
        return {};
    if (!key.startsWith('/'))
        return StoreWords::tr("The key must start with “/”.");
    const QList<QByteArray> segments = key.sliced(1).split('/');
    for (qsizetype i = 0; i < segments.size(); ++i) {
        if (segments[i].isEmpty() && i + 1 == segments.size())
            return key.size() == 1 ? StoreWords::tr("Enter a name after “/”.")
                                   : StoreWords::tr("A name ending in “/” is a directory, not a key.");
        if (segments[i].isEmpty() || segments[i] == "." || segments[i] == "..")
            return StoreWords::tr("The key must not contain “//” or parts named “.” or “..”.");
    }
    return {};
}

QString valueProblem(const StoreFeatures &features, const QByteArray &value)
{
    const qsizetype wrong = features.binaryKeysAndValues ? -1 : firstInvalidUtf8(value);
    if (wrong < 0)
        return {};
    return StoreWords::
        tr("This API only accepts UTF-8 text, and byte %1 is not UTF-8. Nothing was sent. Your text is kept.")
            .arg(formatNumber(wrong + 1));
}

QString timeLeftText(qint64 milliseconds)
{
    if (milliseconds <= 0)
        return StoreWords::tr("expiring", "of a key whose time to live is over");
    return formatDuration(std::chrono::seconds((milliseconds + 999) / 1'000));
}

bool isNearEnd(qint64 milliseconds)
{
    return milliseconds <= nearEnd;
}

QString timeOfDayText(qint64 moment)
{
    return momentText(QDateTime::currentMSecsSinceEpoch() + moment - steadyNow());
}

QString leaseText(qint64 lease)
{
    return QStringLiteral("%1").arg(lease, 16, 16, QLatin1Char('0'));
}

QString localReadText(Link &link)
{
    const std::optional<MemberStatus> &status = link.pulse().status();
    if (!link.keys().store().readsLocally())
        return {};
    return status ? StoreWords::tr("read from %1, may be stale")
                        .arg(shortName(link.memberName(status->memberId).toUtf8()))
                  : StoreWords::tr("read from one member, may be stale");
}

} // namespace etcdscope
