// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/locks/lockpage.h"

#include "core/base/steadytime.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"

#include <QAction>
#include <QPushButton>
#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>
#include <optional>
#include <vector>

namespace etcdscope {

LockPage::LockPage(std::function<const ObservedLock *()> lock, const LeaseBoard *leases,
                   const LockActions &actions)
    : ItemPage(QStringLiteral("lock"), actions.showKey, actions.all())
    , m_lock(std::move(lock))
    , m_leases(leases)
    , m_queue(new GroupedList({{tr("No."), 6, false, true},
                               {tr("Queue")},
                               {tr("Time left"), 13, false, true},
                               {tr("Timeline"), 20}},
                              GroupedList::Lines::Two, std::bind_front(&LockPage::cell, this), this))
    , m_claims(new NoteLine(Glyph::Locked, QStringLiteral("lockClaims"), this))
    , m_details(new NoteLine(Glyph::Keys, QStringLiteral("lockDetails"), this))
    , m_outlook(new NoteLine(Glyph::Clock, QStringLiteral("lockOutlook"), this))
    , m_advice(new NoteLine(Glyph::Information, QStringLiteral("lockAdvice"), this))
    , m_join(addButton(actions.join))
    , m_renew(addButton(actions.renew))
    , m_proclaim(addButton(actions.proclaim))
    , m_release(addButton(actions.release))
    , m_remove(addButton(actions.remove))
{
    heading().setAccessibleName(tr("Name"));
    m_queue->setObjectName(QStringLiteral("lockQueue"));
    m_queue->setAccessibleName(tr("Queue"));
    m_queue->setFixedOrder(tr("The queue is always in the order in which its entries get their turn."));
    m_queue->setMenuActions(actions.all());
    setFirstFocus(*this, m_queue);
    auto *const notes = new QVBoxLayout;
    notes->setContentsMargins(16, 8, 12, 8);
    notes->setSpacing(6);
    for (NoteLine *note : {m_claims, m_details, m_outlook, m_advice})
        notes->addWidget(note);
    body().addWidget(m_queue, 1);
    body().addWidget(newLine(this));
    body().addLayout(notes);

    connect(m_queue, &GroupedList::chosen, this, &LockPage::currentChanged);
    connect(m_details, &NoteLine::linkClicked, actions.showLease, &QAction::trigger);
    connect(m_advice, &NoteLine::linkClicked, actions.copyCompare, &QAction::trigger);
}

const LockTurn *LockPage::turnOf(const QByteArray &id) const
{
    const ObservedLock *const lock = m_lock();
    if (!lock)
        return nullptr;
    for (const std::vector<LockTurn> *turns : {&lock->queue, &lock->former}) {
        if (const auto found = std::ranges::find(*turns, id.toULongLong(), &LockTurn::number);
            found != turns->end())
            return &*found;
    }
    return nullptr;
}

const Contender *LockPage::current() const
{
    if (const LockTurn *turn = turnOf(m_queue->current()); turn && turn->leftAt == 0)
        return &turn->contender;
    const ObservedLock *const lock = m_lock();
    return lock && !lock->queue.empty() && m_queue->current().isEmpty() ? &lock->queue.front().contender
                                                                        : nullptr;
}

std::set<qint64> LockPage::leasesOnScreen() const
{
    std::set<qint64> leases;
    for (const QByteArray &id : m_queue->onScreen()) {
        if (const LockTurn *turn = turnOf(id); turn && turn->leftAt == 0)
            leases.insert(turn->contender.lease);
    }
    return leases;
}

ListCell LockPage::cell(const QByteArray &id, int column) const
{
    const LockTurn *const turn = turnOf(id);
    if (!turn)
        return {};
    const LockText text(*m_lock(), m_leases);
    const bool isFormer = turn->leftAt != 0;
    const std::optional<Tone> tone = isFormer ? std::optional(Tone::Muted) : std::nullopt;
    if (column == 0)
        return {.text = isFormer ? QString() : formatNumber(turn - m_lock()->queue.data() + 1),
                .tone = Tone::Muted};
    if (column == 1)
        return {.text = text.who(turn->contender).text,
                .second = text.standing(*turn),
                .toolTip = text.details(turn->contender),
                .tone = tone,
                .isBold = !isFormer && turn->heldSince != 0};
    if (column == 2)
        return {.text = text.timeLeft(*turn)};
    const auto share = [this, now = steadyNow()](qint64 moment) {
        return double(moment - m_begin) / double(now - m_begin);
    };
    constexpr double never = 2;
    return {.toolTip = tr("Dashed: waiting. Solid: holding."),
            .tone = tone,
            .span =
                ListCell::Span{share(turn->joinedAt), turn->heldSince != 0 ? share(turn->heldSince) : never,
                               isFormer ? share(turn->leftAt) : 1}};
}

void LockPage::refresh()
{
    const ObservedLock &lock = *m_lock();
    if (heading().key() != lock.place())
        m_queue->setRows({}); // the numbers of turns repeat
    heading().setKey(lock.place());
    facts().setSentence(LockText(lock, m_leases).summary());

    constexpr qint64 shortestSpan = 30'000;
    m_begin = steadyNow() - shortestSpan;
    const auto idsOf = [this](const std::vector<LockTurn> &turns) {
        std::vector<QByteArray> ids;
        for (const LockTurn &turn : turns) {
            ids.push_back(QByteArray::number(turn.number));
            m_begin = std::min(m_begin, turn.joinedAt);
        }
        return ids;
    };
    ListGroup former{.title = lock.isElection ? tr("Previous leaders and values") : tr("Previous holders"),
                     .rows = idsOf(lock.former)};
    std::ranges::reverse(former.rows);
    m_queue->setGroups({{.rows = idsOf(lock.queue)}, former});

    const LockClaim *const claim = lock.claim();
    m_join->setVisible(canJoin(lock.recipe()) && !claim);
    const bool removes = current() && !lock.board->claimOf(*current()) &&
                         LockText(lock, m_leases).whyNotRemovable(*current()).isEmpty();
    // A narrow page has room for three buttons. The menu has all actions.
    m_renew->setVisible(claim && !removes);
    m_proclaim->setVisible(claim && !removes && lock.isElection && lock.recipe() == LockRecipe::Etcd);
    m_release->setVisible(claim);
    m_remove->setVisible(removes);
    showNotes(lock);
}

void LockPage::showNotes(const ObservedLock &lock)
{
    const LockText text(lock, m_leases);
    QStringList claims;
    for (const LockClaim *claim : lock.board->claims()) {
        if (claim->name() == lock.name)
            claims += text.claim(*claim);
    }
    m_claims->setText(claims.join(u'\n'));
    const Contender *const contender = current();
    m_details->setText(contender ? text.details(*contender) : QString(),
                       contender && contender->lease != 0 ? tr("Show Lease") : QString());
    m_outlook->setText(text.outlook());

    if (lock.recipe() == LockRecipe::Kubernetes)
        m_advice->setText(tr("This object is managed by Kubernetes and is read-only here."));
    else if (contender && !text.whyNotRemovable(*contender).isEmpty())
        m_advice->setText(text.whyNotRemovable(*contender));
    else if (isLeaderKey(lock.recipe()))
        m_advice->setText(tr("This key names a leader and expires unless renewed. Patroni uses such keys, "
                             "but etcd does not record which application wrote it."));
    else if (lock.recipe() == LockRecipe::InOrderElection)
        m_advice->setText(
            tr("Only programs that keep their candidates below /_elections take part. The old module "
               "/mod/v2/leader no longer exists: client libraries raise NotImplementedError for it."));
    else if (!lock.queue.empty() && lock.queue.front().contender.lease != 0)
        m_advice->setText(
            tr("Locks are advisory. To fence a write, compare the create revision of the holder's key."),
            tr("Copy as Txn Condition"));
    else
        m_advice->setText(tr("Locks are advisory: any client can still write the protected keys."));
}

} // namespace etcdscope
