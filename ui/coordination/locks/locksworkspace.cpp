// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/locks/locksworkspace.h"

#include "core/base/async/chained.h"
#include "core/base/printable.h"
#include "core/commands/shellcommand.h"
#include "core/connections/session/session.h"
#include "core/coordination/lockobserver.h"
#include "core/keys/search/textfilter.h"
#include "ui/coordination/leases/revokesheet.h"
#include "ui/coordination/locks/acquiresheet.h"
#include "ui/coordination/locks/breaksheet.h"
#include "ui/coordination/locks/prefixrow.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/sheets/effectsheet.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeySequence>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QStringList>

#include <algorithm>
#include <set>

namespace etcdscope {

LocksWorkspace::LocksWorkspace(Session &session, ActionRegistry &registry, QWidget *parent)
    : ListWorkspace({.id = "locks",
                     .title = tr("Locks"),
                     .filter = tr("Filter by lock, election or holder"),
                     .unchosen = tr("No lock selected"),
                     .unchosenText = tr("Select a lock to see its holder and waiters."),
                     .columns = {{tr("Name")},
                                 {tr("Held by"), 21},
                                 {tr("Held for"), 13, true, true},
                                 {tr("Waiting"), 13, false, true}}},
                    session, registry, parent)
    , m_network(session.network())
    , m_leases(session.firstLink()->leaseBoard())
    , m_prefixes(new PrefixRow(session.firstLink()->keys(), this))
{
    frameList(nullptr, nullptr, m_prefixes);
    buildActions();
    updateActions();
    for (Link *link : session.links())
        addLink(link);
    connect(&session, &Session::linkAdded, this, &LocksWorkspace::addLink);
    if (m_leases)
        connect(m_leases, &LeaseBoard::changed, this, &LocksWorkspace::cellsChanged);
}

void LocksWorkspace::addLink(Link *link)
{
    LockObserver *const observer = link->lockObserver();
    if (!observer)
        return;
    m_links.push_back(link);
    connect(observer, &LockObserver::changed, this, &LocksWorkspace::rowsChanged);
    connect(observer, &LockObserver::claimEnded, this, &LocksWorkspace::sayEnded);
    const auto passPrefixes = [this, observer] { observer->setPrefixes(m_prefixes->prefixes()); };
    connect(m_prefixes, &PrefixRow::changed, this, passPrefixes);
    passPrefixes();
}

void LocksWorkspace::buildActions()
{
    using enum ActionRegistry::Effect;
    m_acquire = addCommand("acquire", tr("Ac&quire Lock…"), Writes, [this] { askToAcquire(false, nullptr); },
                           {QKeySequence::New});
    QAction *const campaign = addCommand("campaign", tr("Campaign in an &Election…"), Writes,
                                         [this] { askToAcquire(true, nullptr); });
    const auto copyCompare = [this] {
        const Contender &holder = current()->queue.front().contender;
        QGuiApplication::clipboard()->setText(etcdctlCompare(holder.key, holder.createRevision));
        emit messageRequested(tr("Txn condition copied"));
    };
    m_actions = {
        .join = addCommand("join", tr("&Wait in Queue…"), Writes,
                           [this] { askToAcquire(current()->isElection, current()); }),
        .renew = addCommand("renew", tr("Re&new Once"), GoesOn, [this] { currentClaim()->renew(); }),
        .proclaim = addCommand("proclaim", tr("&Proclaim…"), Writes, [this] { askToProclaim(); }),
        .release = addCommand("release", tr("&Release"), GoesOn, [this] { currentClaim()->release(); }),
        .remove = addCommand("break", tr("&Break Lock…"), Writes, [this] { askToBreak(); },
                             {QKeySequence(Qt::Key_Delete)}),
        .copyCompare = addCommand("copyCompare", tr("Copy as T&xn Condition"), Local, copyCompare),
        .showKey =
            addCommand("showKey", tr("Show &Key"), Reads,
                       [this] {
                           emit itemRequested(ToKey{m_page->current()->key, linkOf(list().current())->api()});
                       }),
        .showLease = addCommand("showLease", tr("Show &Lease"), Reads,
                                [this] { emit itemRequested(ToLease{m_page->current()->lease}); })};
    m_actions.showKey->setIcon(glyphIcon(Glyph::Keys));

    const auto onEach = [this](void (LockObserver::*act)()) {
        return [this, act] { std::ranges::for_each(m_links, act, &Link::lockObserver); };
    };
    QAction *const prefixes =
        addCommand("prefixes", tr("Add Pre&fix…"), Reads, [this] { m_prefixes->edit(); });
    QAction *const clear =
        addCommand("clear", tr("&Clear Released Locks"), Local, onEach(&LockObserver::clearLetGo));
    QAction *const refresh = addCommand("refresh", tr("Rel&oad Locks"), Reads, onEach(&LockObserver::refresh),
                                        {QKeySequence(Qt::CTRL | Qt::Key_R)});
    setHeadActions(m_acquire, {campaign, prefixes, clear, refresh});
    list().setMenuActions(m_actions.all());
    connect(&list(), &GroupedList::linkClicked, clear, &QAction::trigger);
}

QJsonObject LocksWorkspace::saveState() const
{
    return m_prefixes->text().isEmpty() ? QJsonObject()
                                        : QJsonObject{{QStringLiteral("prefixes"), m_prefixes->text()}};
}

void LocksWorkspace::restoreState(const QJsonObject &state)
{
    m_prefixes->setText(state[u"prefixes"].toString());
}

void LocksWorkspace::showEvent(QShowEvent *event)
{
    for (const Link *link : m_links)
        link->lockObserver()->setPaused(false);
    ListWorkspace::showEvent(event);
}

/// On a fast link, the history of the holders is worth more than the traffic.
void LocksWorkspace::hideEvent(QHideEvent *event)
{
    for (const Link *link : m_links)
        link->lockObserver()->setPaused(m_network.linkSpeed(link->endpoint()).isRemote);
    ListWorkspace::hideEvent(event);
}

// --- finding ---

Link *LocksWorkspace::linkOf(const QByteArray &id) const
{
    const auto found = std::ranges::find_if(
        m_links, [&id](const Link *link) { return link->lockObserver()->locks().contains(id); });
    return found == m_links.end() ? nullptr : *found;
}

const ObservedLock *LocksWorkspace::find(const QByteArray &id) const
{
    const Link *const link = linkOf(id);
    return link ? &link->lockObserver()->locks().at(id) : nullptr;
}

PageSelection LocksWorkspace::selectedKeys() const
{
    const Contender *const contender = m_page && m_page->isVisibleTo(this) ? m_page->current() : nullptr;
    if (!contender)
        return {};
    return {.api = linkOf(list().current())->api(), .keys = {contender->key}};
}

/// That of the selected contender, else the first one on the selected lock.
LockClaim *LocksWorkspace::currentClaim() const
{
    LockClaim *const selected = m_page->current() ? current()->board->claimOf(*m_page->current()) : nullptr;
    return selected ? selected : current()->claim();
}

std::vector<LockClaim *> LocksWorkspace::claims() const
{
    std::vector<LockClaim *> all;
    for (const Link *link : m_links) {
        for (const LockBoard *board : link->lockObserver()->boards())
            std::ranges::copy(board->claims(), std::back_inserter(all));
    }
    return all;
}

void LocksWorkspace::releaseClaims()
{
    std::ranges::for_each(claims(), &LockClaim::release);
}

// --- showing ---

ListCell LocksWorkspace::cell(const QByteArray &id, int column) const
{
    static constexpr std::array columns{&LockText::name, &LockText::holder, &LockText::heldFor,
                                        &LockText::waiting};
    const ObservedLock *const lock = find(id);
    return lock ? std::invoke(columns[size_t(column)], LockText(*lock, m_leases)) : ListCell();
}

bool LocksWorkspace::matches(const ObservedLock &lock) const
{
    if (filter().isEmpty())
        return true;
    QByteArrayList texts{lock.place()};
    for (const LockTurn &turn : lock.queue)
        texts += LockText(lock, m_leases).who(turn.contender).text.toUtf8();
    return filter().matchesRow(texts);
}

bool LocksWorkspace::hasAllRows() const
{
    return std::ranges::all_of(m_links, [](const Link *link) {
        return link->lockObserver()->isRead() || link->lockObserver()->error().has_value();
    });
}

QByteArrayList LocksWorkspace::expiredLocks() const
{
    QByteArrayList expired;
    for (const Link *link : m_links) {
        for (const auto &[id, lock] : link->lockObserver()->locks()) {
            if (LockText(lock, m_leases).hasExpired())
                expired += id;
        }
    }
    std::ranges::sort(expired);
    return expired;
}

void LocksWorkspace::updateRows()
{
    m_expired = expiredLocks();
    ListGroup contended{.title = tr("Contended"), .warns = true};
    ListGroup held{.title = tr("Held")};
    ListGroup expired{.title = tr("Expired")};
    ListGroup letGo{.title = tr("Recently released"), .link = tr("Clear")};
    for (const Link *link : m_links) {
        link->lockObserver()->start();
        for (const auto &[id, lock] : link->lockObserver()->locks()) {
            if (matches(lock))
                (lock.queue.empty() && !lock.claim()         ? letGo
                 : lock.queue.size() > 1 && !lock.isElection ? contended
                 : std::ranges::binary_search(m_expired, id) ? expired
                                                             : held)
                    .rows.push_back(id);
        }
    }
    list().setGroups({contended, held, expired, letGo});
}

QString LocksWorkspace::doubtAbout(Link &link) const
{
    const QString api = link.api() == Api::V3 ? tr("v3") : tr("v2");
    const LiveFeed &feed = link.keys().feed();
    if (const auto error = link.lockObserver()->error())
        return tr("Not all %1 locks can be read. %2").arg(api, errorText(*error));
    if (feed.state() == LiveFeed::State::Reconnecting || feed.isPolling() || feed.isFromCache())
        return tr("The %1 locks may be stale, because the keys are not live.").arg(api);
    if (link.locks()) // they are listed apart from the keys
        return {};
    if (feed.state() == LiveFeed::State::Failed)
        return tr("Cannot list v3 locks, because the keys cannot be read. %1")
            .arg(errorText(feed.lastError().value_or(Error())));
    if (feed.state() == LiveFeed::State::Idle || !feed.isComplete())
        return tr("Not all v3 keys are loaded, so there may be more locks. Add their prefix below.");
    if (!feed.ranges().covers(KeyRange::all()))
        return tr("This tab or its user sees only some v3 keys, so there may be more locks.");
    if (link.leaseBoard() && link.leaseBoard()->finder().state() == LeaseFinder::State::OnlyLocks)
        return tr("This user cannot list leased keys. Only up to 2,000 keys named like locks were read, so "
                  "there may be more locks.");
    return {};
}

void LocksWorkspace::explainList()
{
    QStringList doubts;
    QStringList places;
    bool isRead = true;
    for (Link *link : m_links) {
        doubts += doubtAbout(*link);
        isRead &= link->lockObserver()->isRead();
        QStringList prefixes;
        for (const LockBoard *board : link->lockObserver()->boards()) {
            if (canJoin(board->locks().recipe()))
                prefixes += shortName(board->locks().place({}));
        }
        places += link->locks() ? tr("v2: This list shows locks of python-etcd and elections below %1, and "
                                     "leader keys among the loaded keys.")
                                      .arg(prefixes.join(tr(", ")))
                                : tr("v3: This list shows locks and elections of etcdctl and python-etcd3, "
                                     "Kubernetes leases, and leader keys such as Patroni's.");
    }
    doubts.removeAll(QString());
    showDoubt(doubts.join(u'\n'));
    if (!filter().isEmpty())
        nothing().setContent(tr("No matching locks"), {});
    else if (!isRead && doubts.isEmpty())
        nothing().setContent(tr("Loading…"), {});
    else
        nothing().setContent(doubts.isEmpty() ? tr("No locks found") : tr("No locks found so far"),
                             places.join(u'\n'),
                             m_acquire->isEnabled() ? ActionRegistry::plainTextOf(m_acquire) : QString());
}

void LocksWorkspace::updateCells()
{
    if (isVisible() && m_expired != expiredLocks()) // no key changes when a Kubernetes lease expires
        return rowsChanged();
    if (current() && !m_page) {
        m_page = new LockPage([this] { return current(); }, m_leases, m_actions);
        connect(m_page, &LockPage::currentChanged, this, &LocksWorkspace::cellsChanged);
    }
    setPage(current() ? m_page : nullptr);
    if (current())
        m_page->refresh();
    explainList();
    updateActions();
    if (!m_leases)
        return;
    std::set<qint64> leases = current() ? m_page->leasesOnScreen() : std::set<qint64>();
    for (const QByteArray &id : list().onScreen()) {
        if (const ObservedLock *lock = find(id); lock && !lock->queue.empty())
            leases.insert(lock->queue.front().contender.lease);
    }
    m_leases->follow(*this, leases);
}

void LocksWorkspace::updateActions()
{
    const ObservedLock *const lock = current();
    if (!lock) {
        for (QAction *action : m_actions.all())
            ActionRegistry::setUnavailable(action, tr("Select a lock first."));
        return;
    }
    const LockClaim *const claim = currentClaim();
    const Contender *const contender = m_page->current();
    const bool isHeld = claim && claim->state() == LockClaim::State::Held;
    const bool isHolder = !contender || contender == &lock->queue.front().contender;
    m_actions.join->setText(lock->isElection      ? tr("C&ampaign…")
                            : lock->queue.empty() ? tr("&Acquire This Lock…")
                                                  : tr("&Wait in Queue…"));
    m_actions.release->setText(lock->isElection   ? tr("&Resign")
                               : claim && !isHeld ? tr("&Stop Waiting")
                                                  : tr("&Release"));
    m_actions.remove->setText(isLeaderKey(lock->recipe()) ? tr("Remo&ve Leader…")
                              : lock->isElection          ? tr("Remo&ve Candidate…")
                              : isHolder                  ? tr("&Break Lock…")
                                                          : tr("Remo&ve from Queue…"));

    const auto unless = [](bool isPossible, const QString &reason) {
        return isPossible ? QString() : reason;
    };
    const QString managed =
        unless(lock->recipe() != LockRecipe::Kubernetes, tr("Kubernetes manages this object."));
    const QString nobody = unless(contender, tr("Select an entry in the queue first."));
    const QString notOurs = claim ? unless(!claim->isReleasing(), tr("It is already being released."))
                                  : tr("This window neither holds nor waits for the selected lock.");
    ActionRegistry::setUnavailable(
        m_actions.join,
        isLeaderKey(lock->recipe()) ? tr("Only the application that owns this key can take part.") : managed);
    ActionRegistry::setUnavailable(m_actions.renew,
                                   claim && !claim->timeToLive() ? tr("It has no TTL.") : notOurs);
    ActionRegistry::setUnavailable(m_actions.release, notOurs);
    ActionRegistry::setUnavailable(m_actions.proclaim,
                                   unless(isHeld && lock->isElection && lock->recipe() == LockRecipe::Etcd,
                                          tr("Only the leader of a v3 election can proclaim a value.")));
    ActionRegistry::setUnavailable(
        m_actions.remove, contender ? LockText(*lock, m_leases).whyNotRemovable(*contender) : nobody);
    ActionRegistry::setUnavailable(m_actions.copyCompare,
                                   unless(!lock->queue.empty() && lock->queue.front().contender.lease != 0,
                                          tr("This needs a lock that is held with a lease.")));
    ActionRegistry::setUnavailable(m_actions.showKey, nobody);
    ActionRegistry::setUnavailable(
        m_actions.showLease, contender ? unless(contender->lease != 0, tr("Its key has no lease.")) : nobody);
}

// --- changing ---

/// Prefers the board with the most locks, and then a board of the API with the most. Null if there are none.
const LockBoard *LocksWorkspace::likeliestBoard(const std::vector<LockBoard *> &boards) const
{
    const LockBoard *likeliest = nullptr;
    std::pair<size_t, size_t> mostLocks{0, 0};
    for (const Link *link : m_links) {
        const LockObserver &observer = *link->lockObserver();
        for (const LockBoard *board : observer.boards()) {
            const std::pair counts(board->queues().size(), observer.locks().size());
            if (counts > mostLocks && std::ranges::count(boards, board) > 0) {
                mostLocks = counts;
                likeliest = board;
            }
        }
    }
    return likeliest;
}

void LocksWorkspace::askToAcquire(bool isElection, const ObservedLock *lock)
{
    std::vector<LockBoard *> boards;
    for (const Link *link : m_links) {
        std::ranges::copy_if(
            link->lockObserver()->boards(), std::back_inserter(boards), [isElection](const LockBoard *board) {
                const LockRecipe recipe = board->locks().recipe();
                return recipe == LockRecipe::Etcd ||
                       (canJoin(recipe) && isElection == (recipe == LockRecipe::InOrderElection));
            });
    }
    // A lock excludes only the clients that use the same API and recipe.
    const ObservedLock *const example = lock ? lock : current();
    const LockBoard *const preselected =
        example && std::ranges::count(boards, example->board) > 0 ? example->board : likeliestBoard(boards);
    auto *const sheet =
        new AcquireSheet(target(), isElection, boards, preselected, lock ? lock->name : QByteArray());
    connect(sheet, &AcquireSheet::accepted, this,
            [this](LockBoard &board, const QByteArray &name, const LockOptions &options) {
                sheets().closeSheet();
                board.adopt(board.locks().acquire(name, options));
                selectSoon(LockObserver::idOf(board.locks(), name));
                emit claimsChanged();
            });
    sheets().present(sheet);
}

void LocksWorkspace::askToProclaim()
{
    const QPointer<LockClaim> claim = currentClaim();
    auto *const sheet = new EffectSheet(target(), QStringLiteral("proclaim"), Sheet::Kind::Form);
    sheet->setWords(
        tr("Proclaim a value as the leader of “%1” in %2").arg(shortName(claim->name()), target().text()),
        tr("Proclaim"));
    QLineEdit *const field = sheet->addLine(tr("V&alue"), "proclaimField", printable(claim->token()));
    field->setFont(monospaceFont());
    field->selectAll();
    sheet->showEffect([field] {
        return EffectSheet::Effect{
            .text = tr("All observers of the election get the new value. This window stays the leader."),
            .problem = field->text().trimmed().isEmpty() ? tr("Fill in the field first.") : QString(),
            .isMinor = true};
    });
    connect(sheet, &EffectSheet::confirmed, this, [this, claim, field] {
        const QByteArray value = fromPrintable(field->text().trimmed());
        sheets().closeSheet();
        letFinish(claim ? claim->proclaim(value) : answered<Position>(Error{.kind = ErrorKind::Conflict}),
                  this, [this](const Result<Position> &result) {
                      if (result)
                          return emit messageRequested(tr("Proclaimed the value."));
                      const Error &error = result.error();
                      const QString text = error.mayHaveHappened()
                                               ? tr("The value may or may not have been proclaimed. %1")
                                               : tr("Nothing was proclaimed. %1");
                      sheets().message().showMessage(Severity::Critical,
                                                     text.arg(error.kind == ErrorKind::Conflict
                                                                  ? tr("This window is no longer the leader.")
                                                                  : errorText(error)));
                  });
    });
    sheets().present(sheet);
}

void LocksWorkspace::askToBreak()
{
    const Contender contender = *m_page->current();
    LockBoard *const board = current()->board;
    Link *const link = linkOf(list().current());
    auto *const sheet = new BreakSheet(target(), *link, *current(), contender);
    connect(sheet, &BreakSheet::confirmed, board, [this, board, link, contender](const LeaseContents &lease) {
        // Only the deletion can check that the contender still has its place, so it comes first.
        letFinish(breakLock(*board, link->keys(), contender), this,
                  [this, link, contender, lease](const Result<Position> &result) {
                      if (result && lease.id != 0)
                          revokeLeaseOfBrokenLock(*link, lease, contender.key);
                      else
                          sayBroken(result, contender.key);
                  });
        sheets().closeSheet();
    });
    connect(sheet, &BreakSheet::revocationRequested, this,
            [this, link, contender] { askToRevoke(*this, sheets(), target(), *link, contender.lease); });
    sheets().present(sheet);
}

void LocksWorkspace::revokeLeaseOfBrokenLock(Link &link, const LeaseContents &lease, const QByteArray &key)
{
    const auto report = [this, &link, id = lease.id, key](const Result<qint64> &revoked) {
        if (revoked || revoked.error().kind == ErrorKind::NotFound)
            return emit messageRequested(tr("Deleted %1 and revoked its lease.").arg(shortName(key)));
        MessageBar &message = sheets().message();
        message.showMessage(Severity::Critical,
                            tr("%1 was deleted, but its client may not notice until you revoke its lease.")
                                .arg(shortName(key)),
                            revoked.error().toString());
        connect(message.addButton(tr("Revoke Lease…"), QStringLiteral("lockRevokeAgain")),
                &QPushButton::clicked, this,
                [this, &link, id] { askToRevoke(*this, sheets(), target(), link, id); });
    };
    letFinish(revokeAsSeen(*link.leaseBoard(), link.keys(), lease), this, report);
}

void LocksWorkspace::sayBroken(const Result<Position> &result, const QByteArray &key)
{
    if (result || result.error().kind == ErrorKind::NotFound)
        return emit messageRequested(
            (result ? tr("Deleted %1.") : tr("%1 was already deleted.")).arg(shortName(key)));
    const Error &error = result.error();
    MessageBar &message = sheets().message();
    if (error.kind == ErrorKind::Conflict) {
        message.showMessage(Severity::Note,
                            tr("Nothing was deleted: %1 was written in the meantime, so it is still in use.")
                                .arg(shortName(key)),
                            error.toString());
        connect(message.addButton(m_actions.remove->text(), QStringLiteral("lockBreakAgain")),
                &QPushButton::clicked, m_actions.remove, &QAction::trigger);
    } else {
        const QString text = error.mayHaveHappened()
                                 ? tr("The cluster did not answer, so %1 may have been deleted. %2")
                                 : tr("%1 could not be deleted. %2");
        message.showMessage(Severity::Critical, text.arg(shortName(key), errorText(error)), error.toString());
    }
}

void LocksWorkspace::sayEnded(const ObservedLock &lock, const LockClaim &claim)
{
    using enum Severity;
    const QString text = LockText(lock, m_leases).end(claim);
    const LockClaim::State state = claim.state();
    emit messageRequested(text); // seen from other workspaces too
    if (state != LockClaim::State::Released || claim.error())
        sheets().message().showMessage(state == LockClaim::State::Released ? Note
                                       : state == LockClaim::State::Lost   ? Warning
                                                                           : Critical,
                                       text, claim.error() ? claim.error()->toString() : QString());
    emit claimsChanged();
}

WorkspaceSpec locksWorkspace()
{
    return {.id = "locks",
            .title = LocksWorkspace::tr("Locks"),
            .icon = glyphIcon(Glyph::Locked),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                return new LocksWorkspace(tab.session, tab.actions, parent);
            },
            .whyNot =
                [](Session &session) {
                    if (session.snapshot())
                        return LocksWorkspace::tr(
                            "A snapshot has no active locks. Their keys are on the Keys page.");
                    return std::ranges::any_of(session.links(), &Link::lockObserver)
                               ? QString()
                               : LocksWorkspace::tr("This store has no locks.");
                }};
}

} // namespace etcdscope
