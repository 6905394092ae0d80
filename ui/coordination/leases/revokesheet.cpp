// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/revokesheet.h"

#include "core/base/async/chained.h"
#include "core/connections/session/link.h"
#include "core/coordination/waitingkey.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/store/lockrecipe.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/leases/leasekeytable.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/text/waitertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/sheets/confirmationfield.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>
#include <QPushButton>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

RevokeSheet::RevokeSheet(WriteTarget &target, Link &link, qint64 lease)
    : Sheet(target, QStringLiteral("revoke"), Kind::Question)
    , m_link(link)
    , m_facts(makeSentences(QStringLiteral("revokeFacts"), this))
    , m_keys(new LeaseKeyTable(QStringLiteral("revokeKeys"), this))
    , m_owner(new NoteLine(Glyph::Warning, QStringLiteral("revokeOwner"), this))
    , m_undoNote(new UndoNote(link.keys(), QStringLiteral("revoke"), this))
    , m_confirmation(new ConfirmationField(target, QStringLiteral("revoke"), this))
{
    title().setText(tr("Revoke the lease %1 in %2?").arg(leaseText(lease), target.text()));
    m_facts->setText(tr("Loading attached keys…"));
    confirmButton().setText(tr("Revoke"));
    setButtonRole(confirmButton(), ButtonRole::Danger);
    addProblemList(QStringLiteral("revoke"));
    add(m_facts);
    add(m_keys);
    add(m_owner);
    add(m_undoNote);
    add(m_confirmation);
    m_keys->list().setFixedHeight(2 * listRowHeight(fontMetrics())); // until the keys are read
    m_keys->setDoomed();
    m_keys->setFormats(link.keys().preferences().rules());
    m_confirmation->clear();
    setFirstFocus(*this, &backButton());
    check();

    m_reading = readContents(*link.leases(), link.keys().store(), lease);
    m_reading.then(this, [this](const Result<LeaseContents> &contents) {
        m_keys->setVisible(contents && !contents->keys.empty());
        if (contents)
            showKeys(*contents);
        else
            m_facts->setText(tr("Its keys could not be read. %1").arg(LeaseText::error(contents.error())));
        check();
    });
}

void RevokeSheet::showKeys(const LeaseContents &contents)
{
    const int count = int(contents.keys.size());
    const KeyRanges &shown = m_link.keys().feed().ranges();
    const auto outside = std::ranges::count_if(
        contents.keys, [&shown](const QByteArray &key) { return !shown.contains(key); });
    QStringList facts{count == 0 ? tr("No keys are attached.")
                                 : tr("This deletes %1 immediately.").arg(keysText(count))};
    if (outside > 0)
        facts += tr("That includes %1 not shown in this tab.").arg(keysText(outside));
    qsizetype bytes = 0;
    for (const Entry &entry : contents.entries)
        bytes += Journal::bytesFor(entry.key.size(), entry.value.size(), 0);
    if (contents.entries.size() < contents.keys.size() || bytes > m_link.keys().journal().byteLimit())
        facts += tr("This cannot be fully undone: some values could not be read, or are too large to keep.");
    m_facts->setText(facts.join(u' '));
    m_keys->setContents(contents);
    m_keys->list().fitToRows();
    m_undoNote->setWriteSize(bytes);
    m_confirmation->ask(std::max(count, 1), {});
    std::vector<KeyRange> ranges;
    std::ranges::transform(contents.keys, std::back_inserter(ranges), &KeyRange::single);
    checkApps(m_link.keys(), AppCheck::ofRemoval(KeyRanges(std::move(ranges))), [this, count] {
        if (count > 0)
            confirmButton().setText(hasProblems() ? tr("Revoke Anyway")
                                                  : tr("Revoke and Delete %Ln Key(s)", nullptr, count));
    });

    const KnownLease *const lease = m_link.leaseBoard()->find(contents.id);
    if (lease && !lease->lockKey.isEmpty())
        m_owner->setText(tr("The client loses its lock or candidacy, and only finds out if it watches "
                            "the lease."));
    else if (lease && lease->clock.renewer() == LeaseClock::Renewer::AnotherClient &&
             !lease->clock.isRunningOut())
        m_owner->setText(tr("Its owner is still running and may write the keys again. To take a server out "
                            "of service, stop its process."));

    const auto isLockKey = [](const Entry &entry) {
        return hasShapeOf(LockRecipe::Etcd, entry.key, entry.lease.idIfKnown());
    };
    if (std::ranges::none_of(contents.entries, isLockKey))
        return;
    m_refusal = tr("Loading attached keys…");
    m_findingWaiter = findWaitingKey(m_link.keys().store(), *m_link.leases(), contents.entries);
    m_findingWaiter.then(this, [this](const Result<QByteArray> &key) {
        m_refusal = key->isEmpty() ? QString() : waiterText(*key);
        if (!key->isEmpty())
            m_owner->setText(m_refusal);
        check();
    });
}

QString RevokeSheet::objection() const
{
    return m_keys->contents().id == 0 ? m_facts->text() : m_refusal;
}

void RevokeSheet::confirm()
{
    emit accepted(m_keys->contents());
}

void askToRevoke(Workspace &workspace, SheetStack &sheets, WriteTarget &target, Link &link, qint64 lease)
{
    const auto report = [&, lease](const Result<qint64> &keys) {
        if (keys) {
            emit workspace.messageRequested(RevokeSheet::tr("Revoked the lease %1 and deleted %2.")
                                                .arg(leaseText(lease), keysText(*keys)));
        } else if (isDeclined(keys.error())) {
            sheets.message().showMessage(Severity::Note,
                                         RevokeSheet::tr("Not revoked: the write was canceled."));
        } else if (keys.error().kind == ErrorKind::Conflict) {
            askToRevoke(workspace, sheets, target, link, lease);
            sheets.message().showMessage(
                Severity::Warning,
                RevokeSheet::tr(
                    "Nothing was deleted: more keys were attached in the meantime, so review them first."));
        } else {
            const QString text =
                keys.error().mayHaveHappened()
                    ? RevokeSheet::tr(
                          "The cluster did not answer, so the lease %1 may or may not be revoked. %2")
                    : RevokeSheet::tr("The lease %1 was not revoked. %2");
            sheets.message().showMessage(Severity::Critical,
                                         text.arg(leaseText(lease), LeaseText::error(keys.error())),
                                         keys.error().toString());
        }
    };
    auto *const sheet = new RevokeSheet(target, link, lease);
    QObject::connect(sheet, &RevokeSheet::accepted, &sheets,
                     [&sheets, &link, report](const LeaseContents &seen) {
                         letFinish(revokeAsSeen(*link.leaseBoard(), link.keys(), seen), &sheets, report);
                         sheets.closeSheet();
                     });
    sheets.present(sheet);
}

} // namespace etcdscope
