// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/locks/breaksheet.h"

#include "core/base/async/chained.h"
#include "core/connections/session/link.h"
#include "core/coordination/lockboard.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/removal.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/leases/leasekeytable.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/sheets/confirmationfield.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>
#include <QPushButton>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

BreakSheet::BreakSheet(WriteTarget &target, Link &link, const ObservedLock &lock, const Contender &contender)
    : Sheet(target, QStringLiteral("break"), Kind::Question)
    , m_confirmation(new ConfirmationField(target, QStringLiteral("break"), this))
{
    setObjectName(QStringLiteral("breakSheet"));
    const LockText text(lock, link.leaseBoard());
    const bool revokes = lock.removalOf(contender) == ContenderRemoval::RevokeLease;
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
    else if (revokes)
        lines += tr("It also revokes the client's lease. The client notices that at its next renewal at the "
                    "earliest, and may keep working. If it is still running, stop it first.");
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

    if (revokes) {
        addLeaseKeys(link, contender);
    } else if (contender.lease != 0) {
        auto *const other = new NoteLine(Glyph::Information, QStringLiteral("breakRevoke"), this);
        other->setText(tr("A client notices sooner if you revoke its lease. That also deletes all other keys "
                          "of the lease."),
                       tr("Revoke Lease…"));
        connect(other, &NoteLine::linkClicked, this, &BreakSheet::revocationRequested);
        add(other);
    }
    add(m_confirmation);
    m_confirmation->ask(1, {});
    confirmButton().setText(isHolder && !lock.isElection ? tr("Break") : tr("Remove"));
    setButtonRole(confirmButton(), ButtonRole::Danger);
    setFirstFocus(*this, &backButton());
    check();
}

void BreakSheet::addLeaseKeys(Link &link, const Contender &contender)
{
    m_objection = tr("Loading attached keys…");
    m_leaseFacts = makeSentences(QStringLiteral("breakLeaseFacts"), this);
    m_leaseFacts->setText(m_objection);
    m_otherKeys = new LeaseKeyTable(QStringLiteral("breakKeys"), this);
    m_otherKeys->setDoomed();
    m_otherKeys->setFormats(link.keys().preferences().rules());
    addProblemList(QStringLiteral("break"));
    add(m_leaseFacts);
    add(m_otherKeys);
    m_otherKeys->hide();

    m_reading = readContents(*link.leases(), link.keys().store(), contender.lease);
    m_reading.then(this, [this, &link, key = contender.key](const Result<LeaseContents> &lease) {
        if (lease) {
            m_objection.clear();
            m_lease = *lease;
            showOtherKeys(link.keys(), key);
        } else {
            m_objection =
                tr("The keys of its lease could not be read. %1").arg(LeaseText::error(lease.error()));
            m_leaseFacts->setText(m_objection);
        }
        check();
    });
}

void BreakSheet::showOtherKeys(KeySpace &keys, const QByteArray &lockKey)
{
    std::erase(m_lease.keys, lockKey);
    std::erase_if(m_lease.entries, [&lockKey](const Entry &entry) { return entry.key == lockKey; });
    const int count = int(m_lease.keys.size());
    if (count == 0)
        return m_leaseFacts->setText(tr("The lease has no other keys."));
    m_leaseFacts->setText(tr("Revoking the lease also deletes %Ln other key(s):", nullptr, count));
    m_otherKeys->setContents(m_lease);
    m_otherKeys->list().fitToRows();
    m_otherKeys->show();
    m_confirmation->ask(count + 1, {});
    std::vector<KeyRange> ranges;
    std::ranges::transform(m_lease.keys, std::back_inserter(ranges), &KeyRange::single);
    checkApps(keys, AppCheck::ofRemoval(KeyRanges(std::move(ranges))), [this, count] {
        confirmButton().setText(hasProblems() ? tr("Revoke Anyway")
                                              : tr("Revoke and Delete %Ln Key(s)", nullptr, count + 1));
    });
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
