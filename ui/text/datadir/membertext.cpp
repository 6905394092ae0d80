// SPDX-License-Identifier: Apache-2.0
#include "ui/text/datadir/membertext.h"

#include "core/store/snapshotinfo.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// The worst problem of the WAL if `isOfLog`, or else of the database. Null if there is none.
const MemberFault *faultOfPart(const MemberFiles &files, bool isOfLog)
{
    using enum MemberFault::Kind;
    const auto found = std::ranges::find_if(files.faults, [isOfLog](const MemberFault &one) {
        if (isOfLog)
            return one.kind == Log || one.kind == NoLog || one.kind == LogNotRead ||
                   one.kind == DatabaseAhead || one.kind == ArchiveDamaged;
        return one.kind == NoDatabase || one.kind == DatabaseNotRead || one.kind == DatabaseDamaged ||
               one.kind == DatabaseBehind;
    });
    return found == files.faults.end() ? nullptr : &*found;
}

QString dottedParts(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace

QString MemberFilesText::name(const MemberFiles &files)
{
    if (!files.name.isEmpty())
        return shortName(files.name.toUtf8());
    if (files.memberId != 0)
        return QString::number(files.memberId, 16);
    const QFileInfo given(QDir::cleanPath(QFileInfo(files.path).absoluteFilePath()));
    return shortName((given.fileName() == u"member" ? given.dir().dirName() : given.fileName()).toUtf8());
}

std::vector<MemberFilesText::Fact> MemberFilesText::identity(const MemberFiles &files)
{
    const auto known = [](bool isKnown, const QString &value) { return isKnown ? value : tr("unknown"); };
    const RaftLog::Facts &log = files.log->facts();
    // The files have only the cluster version, whose patch number is always 0. Show "3.5" for "3.5.0".
    const QByteArray version = files.version.endsWith(".0") ? files.version.chopped(2) : files.version;
    return {{tr("Name"), known(!files.name.isEmpty(), name(files))},
            {tr("Member"), known(files.memberId != 0, QString::number(files.memberId, 16))},
            {tr("Cluster"), known(files.clusterId != 0, QString::number(files.clusterId, 16))},
            {tr("Version"), known(!version.isEmpty(), shortName(version))},
            {tr("Term"), known(log.term > 0, formatNumber(log.term))},
            {tr("Last index"), known(log.lastIndex > 0, formatNumber(log.lastIndex))}};
}

MemberFaultText MemberFilesText::verdict(const MemberFiles &files)
{
    if (!files.faults.empty())
        return faults(files).front();
    return {.headline = tr("No problems found in these files."),
            .steps = {tr(
                "If the member does not start, check its flags, certificates, disk, peers and etcd log.")}};
}

std::vector<MemberFaultText> MemberFilesText::faults(const MemberFiles &files)
{
    std::vector<MemberFaultText> texts;
    texts.reserve(files.faults.size());
    for (const MemberFault &fault : files.faults)
        texts.push_back(MemberFaultText::of(fault, files));
    std::ranges::stable_sort(texts, {}, &MemberFaultText::severity);
    return texts;
}

QString MemberFilesText::missingWrites(const MemberFiles &files)
{
    if (const LogReplay::Reach all = files.replay->resultOfApplying(RecoveryChoice::Apply::All);
        all.isCutShort)
        return tr("Requests after WAL entry %1 cannot be applied, so newer changes may be missing.")
            .arg(formatNumber(all.lastIndex));
    return files.mayLackWrites() ? tr("The WAL is missing or incomplete, so newer changes may be missing.")
                                 : QString();
}

QString MemberFilesText::omittedRequests(const MemberFiles &files)
{
    const LogReplay::Reach shown = files.replay->resultOfApplying(files.facts().choice.apply);
    const LogReplay::Reach all = files.replay->resultOfApplying(RecoveryChoice::Apply::All);
    return all.revision > shown.revision ? tr("%Ln more request(s) may have been committed.", nullptr,
                                              int(all.requests - shown.requests))
                                         : QString();
}

QString MemberFilesText::v2Keys(const MemberFiles &files)
{
    return files.hasV2Keys ? tr("This member has been used with the v2 API. Its v2 keys are not included: "
                                "only a running member can show or export them.")
                           : QString();
}

QString MemberFilesText::inUse(const MemberFiles &files)
{
    return files.isInUse ? tr("A member is running on these files. They are shown as they were when opened.")
                         : QString();
}

MemberFilesText::Card MemberFilesText::databaseCard(const MemberFiles &files)
{
    const MemberFault *const fault = faultOfPart(files, false);
    if (files.databaseName.isEmpty()) {
        const bool isThere = fault && fault->kind != MemberFault::Kind::NoDatabase;
        return {.tone = Tone::Error,
                .title = files.facts().choice.ignoresDatabase ? tr("The database is damaged")
                         : isThere                            ? tr("The database cannot be read")
                                                              : tr("There is no database"),
                .line = files.facts().choice.ignoresDatabase ? tr("It is ignored")
                        : fault                              ? fault->words
                                                             : QString(),
                .note = u"snap/db"_s};
    }
    const LogReplay::Reach stored = files.replay->resultOfApplying(RecoveryChoice::Apply::None);
    const QStringList file{u"snap/"_s + files.databaseName, formatSize(files.databaseBytes)};
    Card card{
        .line = tr("%1 at %2", "keys, a revision").arg(keysText(stored.keys), revisionText(stored.revision)),
        .revision = stored.revision};
    if (const std::optional<DatabaseLoss> &loss = files.facts().loss) {
        const bool isMild = fault && fault->effect == MemberFault::Effect::Starts;
        card.tone = isMild ? Tone::Warning : Tone::Error;
        card.title = isMild ? tr("The database may be damaged") : tr("The database is damaged");
        card.note = dottedParts(file);
        if (loss->isEndLost) {
            card.line = tr("%1 can be read", "keys").arg(keysText(stored.keys));
            card.revision = 0;
        }
        if (loss->uncertainKeys > 0)
            card.line = tr("%1, not all certain", "keys").arg(card.line);
        return card;
    }
    const bool isBehind = fault && fault->kind == MemberFault::Kind::DatabaseBehind;
    card.tone = isBehind ? Tone::Warning : Tone::Good;
    card.title = isBehind ? tr("The database is intact, but too old") : tr("The database is intact");
    card.note = dottedParts(file + QStringList{tr("every page checked")});
    return card;
}

MemberFilesText::Card MemberFilesText::logCard(const MemberFiles &files)
{
    const RaftLog::Facts &log = files.log->facts();
    const MemberFault *const fault = faultOfPart(files, true);
    if (files.log->size() == 0 && log.lastIndex == 0) {
        const bool isThere = fault && fault->kind != MemberFault::Kind::NoLog;
        return {.tone = Tone::Warning,
                .title = isThere ? tr("The WAL cannot be read") : tr("There is no WAL"),
                .line = fault ? fault->words : QString(),
                .note = u"wal/"_s};
    }
    Card card{.tone = fault ? Tone::Warning : Tone::Good,
              .title = fault ? tr("The WAL is incomplete") : tr("The WAL is intact"),
              .line = tr("Entries %1 to %2").arg(formatNumber(log.firstIndex), formatNumber(log.lastIndex))};
    QString last = tr("all checksums match");
    if (fault && fault->log &&
        (fault->log->row > 0 || fault->log->kind != RaftLogFault::Kind::MissingSegment)) {
        const RaftLogFault &found = *fault->log;
        card.title = found.kind == RaftLogFault::Kind::TornTail
                         ? tr("The last record is torn")
                         : tr("The WAL breaks at entry %1").arg(formatNumber(found.lastIndex + 1));
        card.line = tr("All entries before it can be read");
        // Do not show the exact size of a short damaged record, which could reveal a password's length.
        constexpr qint64 leastShown = 1'024;
        last = found.damagedBytes >= leastShown
                   ? tr("%1 damaged", "a size").arg(formatSize(found.damagedBytes))
               : found.damagedBytes > 0 ? tr("under %1 damaged", "a size").arg(formatSize(leastShown))
                                        : QString();
    } else if (fault && fault->kind == MemberFault::Kind::ArchiveDamaged) {
        card.title = tr("The WAL may be incomplete");
        last.clear();
    }
    card.note = dottedParts({u"wal/"_s, tr("%n file(s)", nullptr, int(log.segments)), last});
    return card;
}

MemberFilesText::Card MemberFilesText::savedCard(const MemberFiles &files)
{
    const LogReplay::Reach agreed = files.replay->resultOfApplying(RecoveryChoice::Apply::Agreed);
    const bool hasDatabase = !files.databaseName.isEmpty();
    Card card{
        .title = tr("Recoverable data"),
        .line = tr("%1 at %2", "keys, a revision").arg(keysText(agreed.keys), revisionText(agreed.revision)),
        .revision = agreed.revision};
    if (!hasDatabase && agreed.requests == 0)
        return {
            .title = card.title, .line = tr("No keys"), .note = tr("Individual values may be in the WAL")};
    const int entries = int(agreed.requests);
    card.note = !hasDatabase   ? tr("From the WAL only")
                : entries == 0 ? tr("The database")
                               : tr("The database and %n newer entry(s)", nullptr, entries);
    const std::optional<DatabaseLoss> &loss = files.facts().loss;
    if (!loss || !hasDatabase)
        return card;
    // `loss` counts its keys after the WAL requests that this tab has applied, so get the revision for those.
    const LogReplay::Reach shown = files.replay->resultOfApplying(files.facts().choice.apply);
    QString keys = keysText(agreed.keys);
    if (loss->uncertainKeys > 0 || shown.requests > agreed.requests) {
        keys = tr("%Ln certain key(s)", nullptr, int(loss->certainKeys));
        card.revision = shown.revision;
        card.note = loss->uncertainKeys > 0
                        ? tr("Also %Ln uncertain key(s)", nullptr, int(loss->uncertainKeys))
                        : tr("keys may be missing");
    } else {
        card.note = dottedParts({card.note, tr("keys may be missing")});
    }
    if (files.canBeRebuilt)
        card.note = dottedParts({card.note, tr("the WAL may have more")});
    card.tone = Tone::Warning;
    if (loss->isEndLost)
        card.revision = 0;
    card.line =
        loss->isEndLost ? keys : tr("%1 at %2", "keys, a revision").arg(keys, revisionText(card.revision));
    return card;
}

} // namespace etcdscope
