// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/leasepage.h"

#include "core/connections/session/link.h"
#include "core/coordination/lockobserver.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/leases/leasechart.h"
#include "ui/coordination/leases/leasekeytable.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QPushButton>

#include <optional>
#include <utility>

namespace etcdscope {

LeasePage::LeasePage(Link &link, const LeaseActions &actions)
    : ItemPage(QStringLiteral("lease"), actions.copy, actions.all())
    , m_link(link)
    , m_chart(new LeaseChart(this))
    , m_keys(new LeaseKeyTable(QStringLiteral("leaseKeys"), this))
    , m_trouble(new NoteLine(Glyph::Information, QStringLiteral("leaseNote"), this))
    , m_lock(new NoteLine(Glyph::Locked, QStringLiteral("leaseLock"), this))
{
    heading().setAccessibleName(tr("Lease"));
    body().addWidget(m_chart);
    body().addWidget(m_keys, 1);
    const Preferences &preferences = link.keys().preferences();
    m_keys->setFormats(preferences.rules());
    connect(&preferences, &Preferences::changed, this,
            [this, &preferences] { m_keys->setFormats(preferences.rules()); });
    for (NoteLine *note : {m_trouble, m_lock}) {
        note->setContentsMargins(16, 6, 12, 6);
        body().addWidget(note);
    }
    m_whileAlive = {addButton(actions.renew)};
    m_hold = addButton(actions.hold);
    m_letGo = addButton(actions.letGo);
    m_whileAlive += addButton(actions.revoke);
    m_putBack = addButton(actions.putBack);
    setFirstFocus(*this, m_keys);

    m_keys->list().setMenuActions({actions.showKey, actions.attach, actions.detach});
    connect(&m_keys->list(), &GroupedList::selectedIdsChanged, this, &LeasePage::changed,
            Qt::QueuedConnection);
    connect(&m_keys->list(), &GroupedList::activated, actions.showKey, &QAction::trigger);
    connect(m_trouble, &NoteLine::linkClicked, actions.attach, &QAction::trigger);
    connect(m_lock, &NoteLine::linkClicked, this, [this] { Workspace::lead(this, ToLock{lockId()}); });
}

const LeaseContents &LeasePage::contents() const
{
    return m_keys->contents();
}

QByteArray LeasePage::currentKey() const
{
    return contents().keys.size() == 1 ? contents().keys.front() : selectedKeys().value(0);
}

QByteArrayList LeasePage::selectedKeys() const
{
    return m_keys->list().selectedIds();
}

QByteArray LeasePage::lockId() const
{
    if (!m_link.lockObserver())
        return {};
    for (const Entry &entry : contents().entries) {
        if (const QByteArray id = m_link.lockObserver()->lockOf(entry); !id.isEmpty())
            return id;
    }
    return {};
}

void LeasePage::showLease(const KnownLease &lease)
{
    const bool isAlive = !lease.hasEnded();
    const bool isHeld = m_link.leaseBoard()->isHeld(lease.id);
    heading().setKey(leaseText(lease.id).toLatin1());
    showFacts(lease);
    m_chart->setVisible(isAlive && m_link.leases()->countsDown());
    m_chart->setClock(lease.clock);
    for (QPushButton *button : std::as_const(m_whileAlive))
        button->setVisible(isAlive);
    m_hold->setVisible(isAlive && !isHeld);
    m_letGo->setVisible(isAlive && isHeld);
    m_putBack->setVisible(!isAlive);

    const bool isOther = std::get<0>(m_read) != lease.id || std::get<1>(m_read) != lease.hasEnded();
    if (isOther) {
        m_reading.cancel();
        m_keys->setContents({});
        m_trouble->setText({});
        m_lock->setText({});
    }
    const auto now = std::tuple(lease.id, lease.hasEnded(), lease.keyCount, lease.lastKeys.size());
    if (!m_reading.isActive() && (std::exchange(m_read, now) != now || m_fresh.hasExpired()))
        read(lease);
}

void LeasePage::showFacts(const KnownLease &lease)
{
    const LeaseBoard &board = *m_link.leaseBoard();
    const ListCell remaining = LeaseText::remaining(lease, board);
    QList<Fact> all{remaining.share ? Fact{tr("remaining %1"), remaining.text}
                                    : Fact{LeaseText::left(lease, board), {}}};
    if (const ListCell keeper = LeaseText::keeper(lease, board); !keeper.text.isEmpty())
        all += lease.hasEnded() || keeper.tone == Tone::Muted ? Fact{keeper.text, {}}
                                                              : Fact{tr("kept alive by: %1"), keeper.text};
    if (!lease.hasEnded() && contents().id == lease.id && !board.timeError())
        all += Fact{keysText(qint64(contents().keys.size())), {}};
    facts().setFacts(all);
}

void LeasePage::read(const KnownLease &lease)
{
    KeyStore &store = m_link.keys().store();
    m_reading = lease.hasEnded() ? readLastContents(lease, store)
                                 : readContents(*m_link.leases(), store, lease.id, LeaseKeyTable::mostValues);
    m_reading.then(this, [this, hasEnded = lease.hasEnded()](const Result<LeaseContents> &read) {
        const std::optional<Error> error = read ? read->valueError : read.error();
        if (read)
            m_keys->setContents(*read);
        else if (error->kind == ErrorKind::PermissionDenied) // another user may have signed in
            m_keys->setContents({});
        // History does not change. Many keys take several calls, so they are read less often.
        const bool isFinal = hasEnded && !(error && error->mayPass());
        m_fresh = isFinal ? QDeadlineTimer(QDeadlineTimer::Forever)
                          : QDeadlineTimer(2'000 + 20 * qint64(contents().keys.size()));

        if (error && error->kind == ErrorKind::Compacted)
            m_trouble->setText(
                tr("The last values are no longer available, because the history was compacted."));
        else if (error)
            m_trouble->setText(tr("The keys could not be read. %1").arg(LeaseText::error(*error)));
        else if (hasEnded)
            m_trouble->setText(read->keys.empty() ? tr("No loaded key was deleted with this lease.")
                                                  : tr("Last values of the keys deleted with this lease."));
        else
            m_trouble->setText(read->keys.empty() ? tr("No key is attached to this lease.") : QString(),
                               m_link.leases()->countsDown() ? tr("Attach Key…") : QString());
        m_lock->setText(hasEnded || lockId().isEmpty()
                            ? QString()
                            : tr("This lease seems to belong to a lock or an election."),
                        tr("Show in Locks"));
        emit changed();
    });
}

} // namespace etcdscope
