// SPDX-License-Identifier: Apache-2.0
#include "ui/text/pendingtext.h"

#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

namespace etcdscope {

QString PendingText::keyChangedSentence(Author author, const Entry &before, const std::optional<Entry> &now,
                                        const StoreFeatures &features)
{
    if (now && now->modRevision <= before.modRevision)
        return tr("This key has another value now, probably from a restored backup.");
    const QString at = now ? positionText(features, now->modRevision) : QString();
    switch (author) {
    case Author::You:
        return now ? tr("You changed this key at %1.").arg(at) : tr("You deleted or renamed this key.");
    case Author::OtherClient:
        return now ? tr("Another client changed this key at %1.").arg(at)
                   : tr("Another client deleted this key.");
    case Author::Expiry:
        return tr("This key expired.");
    case Author::LeaseEnd:
        return tr("The lease of this key has ended.");
    case Author::Unknown:
        break;
    }
    return now ? tr("This key was changed at %1.").arg(at) : tr("This key was deleted.");
}

QString PendingText::skippedKeysSentence(qint64 keys)
{
    return tr("Skipped %Ln key(s) with a staged change or an unsaved edit. Apply or discard those first.",
              nullptr, int(keys));
}

QString PendingText::stagingBlockedSentence(const QByteArray &key)
{
    return tr("Nothing was staged: this conflicts with your unsaved edit or staged change of %1. Save, apply "
              "or "
              "discard that first.")
        .arg(shortName(key));
}

QString PendingText::shortfall(const WriteOutcome &outcome, qint64 total)
{
    if (outcome.kind == WriteOutcome::Kind::Unknown)
        return tr("The cluster did not answer, so the change may or may not have happened.");
    if (outcome.written == 0 && outcome.error && isDeclined(*outcome.error))
        return errorSentence(*outcome.error);
    const QString count =
        outcome.written == 0
            ? tr("Nothing was written.")
            : tr("Only %1 of %2 keys were written.").arg(formatNumber(outcome.written), formatNumber(total));
    const QString why = outcome.kind == WriteOutcome::Kind::Conflict
                            ? tr("Keys that another client has changed in the meantime were skipped. Check "
                                 "them, and try again.")
                        : outcome.error && outcome.error->kind == ErrorKind::NotFound
                            ? tr("The lease does not exist. It may have expired.")
                            : errorText(outcome.error.value_or(Error()));
    return tr("%1 %2", "two sentences").arg(count, why);
}

} // namespace etcdscope
