// SPDX-License-Identifier: Apache-2.0
#include "ui/text/datadir/losstext.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/format.h"

namespace etcdscope {

QString LossText::headline(const DatabaseLoss &loss, const MemberFiles *member)
{
    if (member && member->databaseName.isEmpty() && member->has(MemberFault::Kind::NoDatabase))
        return tr("The database is missing or empty.");
    if (member && member->areGapsFilled && loss.badPages > 0)
        return tr("The database is damaged. Its lost revisions were recovered from the WAL.");
    if (loss.missingBytes == 0 && loss.isEndLost && loss.certainKeys == 0 && loss.uncertainKeys == 0)
        return tr("The database is missing, or none of its keys can be read.");
    if (loss.missingBytes > 0)
        return tr("The database is truncated.");
    const bool hasLostData = loss.badPages > 0 || !loss.gaps.empty() || !loss.damagedBuckets.isEmpty();
    const bool isProven = hasLostData || loss.isGarbled || loss.usesOlderMeta;
    return !isProven && loss.zeroedValues > 0 ? tr("The database may be damaged.")
                                              : tr("The database is damaged.");
}

QString LossText::cutChecksum()
{
    return tr("The checksum at the end of this snapshot is truncated, so the file could not be verified, and "
              "etcdutl snapshot restore would refuse it without --skip-hash-check.");
}

QString LossText::extraBytes(qint64 count)
{
    if (count == 0)
        return {};
    return tr("Extra bytes after the checksum: %1. Remove them, or etcdutl snapshot restore refuses the file "
              "without --skip-hash-check.")
        .arg(formatNumber(count));
}

QString LossText::logBeside()
{
    return tr("This is only the database of a member. The WAL beside it may have newer changes.");
}

QString LossText::shownKeys(const DatabaseLoss &loss)
{
    const QString certain = formatNumber(loss.certainKeys);
    const QString uncertain = formatNumber(loss.uncertainKeys);
    if (loss.certainKeys == 0 && loss.uncertainKeys == 0)
        return tr("No keys are shown.");
    if (loss.shown == RecoveryChoice::Keys::Uncertain)
        return loss.certainKeys == 0
                   ? tr("No key is certain. The uncertain ones are shown: %1.").arg(uncertain)
                   : tr("Only uncertain keys are shown: %1. Certain ones hidden: %2.")
                         .arg(uncertain, certain);
    if (loss.uncertainKeys == 0)
        return tr("All keys that could be read are certain: %1.").arg(certain);
    return loss.shown == RecoveryChoice::Keys::Certain
               ? tr("Only certain keys are shown: %1. Uncertain ones hidden: %2.").arg(certain, uncertain)
               : tr("Certain keys (%1) and uncertain ones (%2) are shown together.").arg(certain, uncertain);
}

QString LossText::keyCertaintyExplanation(const DatabaseLoss &loss)
{
    QStringList sentences;
    if (loss.certainKeys > 0)
        sentences += tr("A certain key had this value at the revision shown.");
    if (loss.uncertainKeys > 0)
        sentences +=
            loss.isGarbled || loss.zeroedValues > 0
                ? tr("An uncertain key may have wrong bytes, or may have been changed or deleted later.")
                : tr("An uncertain key may have been changed or deleted later, in a part that is lost.");
    sentences += tr("A key that is not here may still have existed.");
    return sentences.join(u' ');
}

QStringList LossText::details(const DatabaseLoss &loss)
{
    constexpr qsizetype maxNamedGaps = 5;
    QStringList sentences;
    if (loss.missingBytes > 0)
        sentences += tr("Missing at the end of the file: %1.").arg(formatSize(loss.missingBytes));
    if (loss.badPages > 0)
        sentences += tr("Unreadable pages: %1.").arg(formatNumber(loss.badPages));
    if (loss.usesOlderMeta)
        sentences += tr("The last commit is damaged or may be lost, so this may be the state before it.");
    if (loss.isGarbled)
        sentences += tr("Bytes were changed, not only lost, so no stored key is certain.");
    if (loss.zeroedValues > 0)
        sentences += tr("Values with a sector of zeros, which may be a lost one: %1.")
                         .arg(formatNumber(loss.zeroedValues));

    QStringList gaps;
    const qsizetype closedGaps = qsizetype(loss.gaps.size()) - (loss.isEndLost ? 1 : 0);
    for (qsizetype i = 0; i < closedGaps && i < maxNamedGaps; ++i) {
        const DatabaseLoss::Gap &gap = loss.gaps[size_t(i)];
        gaps += gap.first == gap.last ? formatNumber(gap.first)
                                      : formatNumber(gap.first) + u'–' + formatNumber(gap.last);
    }
    if (closedGaps > maxNamedGaps)
        gaps += QStringLiteral("…");
    if (!gaps.isEmpty())
        sentences +=
            tr("Changes may be missing at these revisions: %1.").arg(gaps.join(QStringLiteral("; ")));
    if (loss.isEndLost)
        sentences += tr("The newest changes are lost, so the last revision is not known.");
    if (loss.looseVersions > 0)
        sentences += tr("Changes found on unreferenced pages: %1.").arg(formatNumber(loss.looseVersions));

    const QByteArrayList &buckets = loss.damagedBuckets;
    if (buckets.contains("lease"))
        sentences += tr("Leases may be missing.");
    if (buckets.contains("auth") || buckets.contains("authUsers") || buckets.contains("authRoles"))
        sentences += tr("Users, roles or the authentication status may be missing.");
    if (buckets.contains("members") || buckets.contains("alarm"))
        sentences += tr("Members and alarms may be missing.");
    return sentences;
}

QString LossText::lostChecksum()
{
    return tr("The file is truncated. If it had a checksum, that is lost.");
}

QString LossText::appliedWalRequestsNote(const SnapshotFacts &facts)
{
    if (facts.appliedRequests == 0)
        return {};
    const QString origin =
        facts.choice.ignoresDatabase ? tr("The damaged database is ignored.") + u' ' : QString();
    return origin +
           (facts.choice.apply == RecoveryChoice::Apply::All
                ? tr("WAL requests applied in memory, committed or not: %1. The files are unchanged.")
                : tr("Committed WAL requests applied in memory: %1. The files are unchanged."))
               .arg(formatNumber(facts.appliedRequests));
}

QString LossText::summary(const SnapshotFacts &facts, const MemberFiles *member)
{
    QStringList sentences;
    if (facts.loss)
        sentences << headline(*facts.loss, member) << shownKeys(*facts.loss);
    if (facts.appliedRequests > 0)
        sentences += appliedWalRequestsNote(facts);
    return sentences.join(u' ');
}

} // namespace etcdscope
