// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copytext.h"

#include "core/edit/writes/keyspace.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/query/querysentences.h"
#include "ui/transfer/copypreview.h"
#include "ui/transfer/importtext.h"
#include "ui/transfer/openplaces.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/workspace/writetarget.h"

#include <QFileInfo>

namespace etcdscope {

namespace {

QString forbiddenKeysSentence(const Survey &survey, const CopyChoices &choices, const WriteTarget &target)
{
    const std::optional<KeyRanges> writable = target.writableKeys();
    QByteArrayList forbidden;
    for (const SharedPair &pair : writable ? survey.rows() : QList<SharedPair>()) {
        if (!writable->contains(pair->name) && choices.takes(*pair))
            forbidden += pair->name;
    }
    return PendingText::withKeys(CopyText::tr("Not writable for this user: %1."), forbidden);
}

} // namespace

QString CopyText::sourceName(const Survey &found, const PlaceForm &source, const OpenPlaces &places)
{
    const std::optional<Place> from = source.place();
    return from ? places.nameOf(*from) : QFileInfo(found.choice().file).fileName();
}

std::pair<QString, QString> CopyText::noRows(const Survey &found, const PlaceForm &source,
                                             bool isSnapshotQuery)
{
    const bool isEmpty = found.counts().all() == 0;
    if (!found.hasAllRows())
        return {tr("The values are too large to list"), {}};
    if (found.notInSource() > 0) // the warning names them
        return {tr("Nothing to copy"),
                isEmpty ? QString() : tr("The other keys are the same on both sides.")};
    if (isEmpty && found.choice().isFiltered())
        return {tr("No keys"), found.isQueryOfDestination() ? tr("No key of this cluster matches the query.")
                               : isSnapshotQuery            ? tr("No key of the snapshot matches the query.")
                                                            : tr("No key matches the query.")};
    if (isEmpty)
        return {tr("No keys"), found.mapping().from.isEmpty()
                                   ? tr("The source is empty.")
                                   : tr("The source has no key with this prefix.")};
    if (found.counts().keptValues() > 0)
        return {tr("No new keys"), {}};
    return {
        tr("No differences"),
        found.isQueryOfDestination() ? tr("The keys that match in this cluster are the same in the snapshot.")
        : found.choice().isFiltered()
            ? tr("The keys that match in the source are the same in the destination.")
        : source.hasSelection() ? tr("The selected keys are the same on both sides.")
                                : tr("The destination has every key of the source, with the same value.")};
}

QString CopyText::summary(const CopyPreview &preview, const QString &effect)
{
    const Survey &found = *preview.result();
    const PairCounts &counts = found.counts();
    QStringList sentences{ImportText::readingSummary(found.sourceFacts().import),
                          preview.hasDifferences() ? effect : QString()};
    if (counts.keptValues() > 0)
        sentences += tr("%Ln key(s) have no value in the file, and are left unchanged.", nullptr,
                        int(counts.keptValues()));
    if (const qint64 outside = found.keysRead() + counts.ttlOwners() - counts.all(); outside > 0)
        sentences += tr("%Ln key(s) without this prefix are skipped.", nullptr, int(outside));
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString CopyText::warnings(const CopyPreview &preview, const Place &to)
{
    return TransferText::warnings(*preview.result(), preview.choices(), preview.totals(),
                                  to.keys->journal().byteLimit());
}

QString CopyText::question(const CopyPreview &preview, const PlaceForm &source, const Place &to,
                           const OpenPlaces &places)
{
    const int keys = int(preview.totals().taken());
    const std::optional<Place> from = source.place();
    if (!from)
        return tr("Import %Ln key(s) into %1?", nullptr, keys).arg(places.nameOf(to));
    if (from->keys == to.keys)
        return tr("Copy %Ln key(s) within %1?", nullptr, keys).arg(places.nameOf(to));
    if (from->workspace == to.workspace)
        return (to.keys->store().api() == Api::V2 ? tr("Copy %Ln key(s) from v3 to v2 in %1?", nullptr, keys)
                                                  : tr("Copy %Ln key(s) from v2 to v3 in %1?", nullptr, keys))
            .arg(places.nameOf(to.keys->store().api() == Api::V2 ? *from : to));
    return tr("Copy %Ln key(s) from %1 to %2?", nullptr, keys).arg(places.nameOf(*from), places.nameOf(to));
}

QString CopyText::origin(const Survey &found, const PlaceForm &source, const Place &to,
                         const OpenPlaces &places)
{
    QString text = TransferText::mapping(found.mapping());
    if (const Position at = source.choice().at; at.isValid())
        text += u' ' + tr("Values are read at revision %1.").arg(formatNumber(at.value));
    if (found.choice().isFiltered())
        text += u' ' +
                tr("Only the keys that match this query in %1 are copied: %2.")
                    .arg(found.isQueryOfDestination() ? places.nameOf(to) : sourceName(found, source, places),
                         queryMeaning(source.queryRows()->query()));
    if (const QString skipped = querySkippedSentence(found.tally()); !skipped.isEmpty())
        text += u' ' + skipped;
    return text;
}

EffectSheet::Effect CopyText::confirmation(const CopyPreview &preview, const Place &to, QString text,
                                           bool isStored)
{
    const Survey &found = *preview.result();
    const CopyTotals &totals = preview.totals();
    // An overwrite may compare the value beside the revision. The journal's size is an upper bound of the
    // bytes.
    const StoreFeatures limits = to.keys->store().features();
    const bool fits = totals.taken() + totals.overwritten <= limits.transactionLimit &&
                      2 * found.journalBytes() < limits.requestLimit;
    if (totals.taken() > 1 && fits)
        text += u'\n' + tr("Will be applied in one transaction.");
    else if (totals.taken() > 1)
        text +=
            u'\n' + (!isStored ? tr("This may take several transactions. You can stop, resume and undo it "
                                    "until this tab is closed.")
                               : tr("This may take several transactions. You can stop, resume and undo it."));
    return {.text = text,
            .danger = totals.overwritten > WriteTarget::mostWithoutTyping
                          ? tr("This overwrites more than %1.").arg(keysText(WriteTarget::mostWithoutTyping))
                          : QString(),
            .warning = QString(forbiddenKeysSentence(found, preview.choices(), *to.target) + u'\n' +
                               warnings(preview, to))
                           .trimmed()};
}

} // namespace etcdscope
