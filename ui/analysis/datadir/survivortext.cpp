// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/survivortext.h"

#include "ui/analysis/datadir/sentences.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QFileInfo>

#include <algorithm>

namespace etcdscope {

QString SurvivorText::name(const Survivor &survivor)
{
    return shortName((!survivor.name.isEmpty() ? survivor.name
                      : survivor.memberId != 0 ? QString::number(survivor.memberId, 16)
                                               : QFileInfo(survivor.path).fileName())
                         .toUtf8());
}

QString SurvivorText::headline(const SurvivorComparison &comparison)
{
    if (comparison.survivors.empty())
        return tr("Add the data directory of each surviving member.");
    if (comparison.isSplit)
        return tr("These members have diverged and applied different requests. Keep a snapshot or the data "
                  "directory of each, then choose by their keys.");
    if (!comparison.recommended)
        return tr("None of these can run alone. Open the newest in a tab, and use “Save as Snapshot…”.");
    const QString best = name(comparison.survivors[*comparison.recommended]);
    return comparison.survivors.size() == 1 ? tr("%1 is the only survivor so far.").arg(best)
           : comparison.recommended == comparison.newest
               ? tr("%1 has the newest data of these survivors.").arg(best)
               : tr("%1 keeps the most data of the survivors that can run alone.").arg(best);
}

QStringList SurvivorText::caveats(const SurvivorComparison &comparison)
{
    const std::vector<Survivor> &all = comparison.survivors;
    QStringList doubts;
    if (comparison.isMajority) {
        doubts +=
            tr("These members are a majority. If they run and reach each other, the cluster recovers by "
               "itself and loses nothing.");
    }
    if (comparison.newest && comparison.recommended && comparison.newest != comparison.recommended) {
        const Survivor &newest = all[*comparison.newest];
        doubts += (newest.flaw == Survivor::Flaw::None
                       ? tr("%1 has the newest WAL, but its end is not known to be committed.")
                       : tr("%1 has the newest WAL, but cannot run alone."))
                      .arg(name(newest));
    }
    QStringList missing;
    for (const Member &member : comparison.missing)
        missing += shortName(member.name.toUtf8());
    if (!missing.isEmpty())
        doubts += tr("Not compared, and possibly newer: %1.").arg(missing.mid(0, 9).join(tr(", ")));
    else if (comparison.members.empty() && !all.empty())
        doubts += tr("The other members are not known. One of them may be newer.");
    if (std::ranges::any_of(all, [](const Survivor &one) { return one.path.isEmpty(); })) {
        doubts += tr("A running member reports only what it knows to be committed, and its term says nothing "
                     "about its data. Its data directory shows the rest of its WAL.");
    }
    for (const Survivor &one : all) {
        if (one.isInUse)
            doubts +=
                tr("%1 was running while its files were read, so they may have changed.").arg(name(one));
    }
    return doubts;
}

ListCell SurvivorText::verdict(const SurvivorComparison &comparison, size_t survivor)
{
    const auto flawed = [](const QString &text) {
        return ListCell{.text = text, .tone = Tone::Error, .glyph = Glyph::Error};
    };
    switch (comparison.survivors[survivor].flaw) {
    case Survivor::Flaw::Damaged:
        return flawed(tr("Damaged"));
    case Survivor::Flaw::Removed:
        return flawed(tr("Removed from the cluster"));
    case Survivor::Flaw::Learner:
        return flawed(tr("Learner"));
    case Survivor::Flaw::OtherCluster:
        return flawed(tr("Different cluster"));
    case Survivor::Flaw::None:
        break;
    }
    if (comparison.recommended == survivor)
        return {.text = tr("Recommended"), .tone = Tone::Good, .glyph = Glyph::Check};
    const std::vector<SurvivorLoss> &losses = comparison.losses[survivor];
    const auto agreed = std::ranges::find_if(losses, &SurvivorLoss::isAgreed);
    if (agreed == losses.end() && !comparison.isSplit)
        return {.text = tr("Has all committed writes")};
    return {.text = comparison.isSplit      ? tr("Diverged")
                    : agreed->revisions > 0 ? tr("Revisions behind: %1").arg(formatNumber(*agreed->revisions))
                                            : tr("Behind"),
            .tone = Tone::Warning,
            .glyph = Glyph::Warning};
}

QString SurvivorText::warning(const SurvivorComparison &comparison, size_t survivor)
{
    const Survivor &chosen = comparison.survivors[survivor];
    switch (chosen.flaw) {
    case Survivor::Flaw::Damaged:
        return tr("%1 is damaged, and may not start or may have wrong data. Open its data directory in a "
                  "tab, "
                  "and use “Save as Snapshot…” instead.")
            .arg(name(chosen));
    case Survivor::Flaw::Removed:
    case Survivor::Flaw::Learner:
        return tr("%1 is not a voting member, so it cannot run alone. Open its data directory in a tab, and "
                  "use “Save as Snapshot…” instead.")
            .arg(name(chosen));
    case Survivor::Flaw::OtherCluster:
        return tr("%1 belongs to the cluster %2, and is not compared with the others.")
            .arg(name(chosen), QString::number(chosen.clusterId, 16));
    case Survivor::Flaw::None:
        break;
    }
    const std::vector<SurvivorLoss> &losses = comparison.losses[survivor];
    if (std::ranges::none_of(losses, &SurvivorLoss::isAgreed))
        return {};
    const bool goesBack =
        std::ranges::any_of(losses, [](const SurvivorLoss &loss) { return loss.revisions > 0; });
    return joinSentences(
        {tr("Recovering from %1 loses committed requests that another survivor has.").arg(name(chosen)),
         goesBack ? tr("The revision goes back. Clients that keep a cache must be restarted.") : QString()});
}

QString SurvivorText::loss(const SurvivorLoss &loss, const Survivor &source)
{
    const QString requests =
        loss.requests ? formatNumber(*loss.requests) : tr("at most %1").arg(formatNumber(loss.entries));
    QStringList sentences;
    if (loss.isBehindDamage) {
        sentences +=
            tr("Committed writes after the damage in the WAL of %1: %2.").arg(name(source), requests);
    } else if (loss.isAgreed) {
        sentences +=
            tr("Committed writes that %1 has: %2. Revisions: %3.")
                .arg(name(source), requests, loss.revisions ? formatNumber(*loss.revisions) : tr("unknown"));
    } else {
        sentences +=
            tr("Possibly uncommitted writes at the end of the WAL of %1: %2.").arg(name(source), requests);
    }
    if (loss.isSplit)
        sentences += tr("The chosen member has other requests in their place.");
    if (!loss.isAgreed && source.flaw == Survivor::Flaw::Damaged)
        sentences +=
            tr("They may have been acknowledged to clients. Its tab shows how many can be recovered.");
    else if (!loss.isAgreed)
        sentences += tr("They may have been acknowledged to clients. They are kept if you recover from that "
                        "member with “Save as Snapshot…”.");
    if (loss.mayLackKeys)
        sentences += loss.keys.empty() ? tr("Their keys are not known.")
                                       : tr("They may change more keys than are listed.");
    return joinSentences(sentences);
}

QString SurvivorText::change(const LostKey &key)
{
    if (key.isOnlyRequested) {
        return !key.isDelete            ? tr("Write requested")
               : key.rangeEnd.isEmpty() ? tr("Deletion requested")
                                        : tr("Range deletion requested");
    }
    if (key.revision == 0)
        return tr("Deleted");
    return (key.isDelete ? tr("Deleted at revision %1") : tr("Written at revision %1"))
        .arg(formatNumber(key.revision));
}

QString SurvivorText::refusal(const QString &path, SurvivorList::Refusal why, const QString &detail)
{
    switch (why) {
    case SurvivorList::Refusal::NoMember:
        return tr("%1 is neither a data directory nor an archive of one.").arg(path);
    case SurvivorList::Refusal::SeveralMembers:
        return tr("%1 contains the files of several members, so add each separately.").arg(path);
    case SurvivorList::Refusal::SeveralInArchive:
        return tr("%1 has the files of several members. Unpack it, and use “Add Folder…” on the folder that "
                  "has them all, or on each data directory.")
            .arg(path);
    case SurvivorList::Refusal::Unreadable:
        break;
    }
    return joinSentences({tr("%1 cannot be read. Open it in a tab to see why.").arg(path), detail});
}

} // namespace etcdscope
