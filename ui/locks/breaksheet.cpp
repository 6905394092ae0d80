// SPDX-License-Identifier: Apache-2.0
#include "ui/locks/breaksheet.h"

#include "core/base/chained.h"
#include "core/coordination/lockboard.h"
#include "core/edit/keyspace.h"
#include "core/edit/removal.h"
#include "ui/text/keytext.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/confirmationfield.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>
#include <QPushButton>
#include <QStringList>

namespace etcdscope {

BreakSheet::BreakSheet(WriteTarget &target, const ObservedLock &lock, const Contender &contender,
                       const LeaseBoard *leases)
    : Sheet(target, QStringLiteral("break"), Kind::Question)
{
    setObjectName(QStringLiteral("breakSheet"));
    const LockText text(lock, leases);
    const bool isHolder = lock.queue.front().contender.key == contender.key;
    QString question = isHolder ? tr("Break the lock “%1” that %2 holds in %3?")
                                : tr("Remove %2 from the queue for the lock “%1” in %3?");
    if (lock.isElection)
        question = isHolder ? tr("Remove the leader “%2” of “%1” in %3?")
                            : tr("Remove the candidate “%2” from “%1” in %3?");
    target.showText(this, [this, question, name = shortName(lock.name), who = text.who(contender).text](
                              const QString &cluster) { title().setText(question.arg(name, who, cluster)); });

    QStringList lines{
        tr("This deletes the key %1 unless it changes in the meantime.").arg(shortName(contender.key))};
    if (isLeaderKey(lock.recipe()))
        lines +=
            tr("The leader is not stopped, and what happens next depends on the application. Patroni holds a "
               "new election, which can end in a failover. For a planned change, use patronictl switchover.");
    else if (lock.isElection)
        lines += isHolder ? tr("The leader is not notified and may continue as if it were still the leader.")
                          : tr("The leader stays the same. The client is not notified and may keep waiting.");
    else
        lines += isHolder ? tr("The holder is not notified and may continue as if it still had the lock.")
                          : tr("The holder stays the same. The client is not notified and may keep waiting.");
    if (isHolder && lock.recipe() != LockRecipe::SingleKey && !isLeaderKey(lock.recipe()))
        lines += lock.queue.size() > 1 ? tr("Next in queue: %1.").arg(text.who(lock.queue[1].contender).text)
                                       : tr("Nobody is waiting.");
    QLabel *const facts = makeSentences(QStringLiteral("breakFacts"), this);
    facts->setText(lines.join(u'\n'));
    add(facts);

    if (contender.lease != 0) {
        auto *const other = new NoteLine(Glyph::Information, QStringLiteral("breakRevoke"), this);
        other->setText(tr("A client notices sooner if you revoke its lease. That also deletes all other keys "
                          "of the lease."),
                       tr("Revoke Lease…"));
        connect(other, &NoteLine::linkClicked, this, &BreakSheet::revocationRequested);
        add(other);
    }
    auto *const confirmation = new ConfirmationField(target, QStringLiteral("break"), this);
    add(confirmation);
    confirmation->ask(1, {});
    confirmButton().setText(isHolder && !lock.isElection ? tr("Break") : tr("Remove"));
    setButtonRole(confirmButton(), ButtonRole::Danger);
    setFirstFocus(*this, &backButton());
    check();
}

Call<Position> breakLock(LockBoard &board, KeySpace &keys, const Contender &contender)
{
    // A contender does not have the value of every kind of key.
    return chained<Position>(
        keys.store().get(contender.key), &board, [&board, &keys, contender](const Result<ReadResult> &read) {
            std::vector<Entry> former;
            if (read && read->entry)
                former.push_back(*read->entry);
            return removeWithJournal(keys.journal(), RunTag::Kind::BrokenLock, former, former.empty() ? 1 : 0,
                                     [&board, contender] { return board.remove(contender); });
        });
}

} // namespace etcdscope
