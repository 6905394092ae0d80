// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/leasesworkspace.h"

#include "core/base/async/chained.h"
#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/keys/search/textfilter.h"
#include "core/store/lockrecipe.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/coordination/leases/putbacksheet.h"
#include "ui/coordination/leases/revokesheet.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/fields/typedtext.h"
#include "ui/workspace/sheets/effectsheet.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QHideEvent>
#include <QKeySequence>
#include <QLineEdit>
#include <QShowEvent>

#include <algorithm>
#include <optional>
#include <set>

namespace etcdscope {

namespace {

QList<GroupedList::Column> columnsOf(const Leases &leases)
{
    if (!leases.countsDown())
        return {{LeasesWorkspace::tr("Attached keys")},
                {LeasesWorkspace::tr("Granted TTL"), 21, false, true}};
    return {{LeasesWorkspace::tr("Attached keys")},
            {LeasesWorkspace::tr("Remaining"), 21},
            {LeasesWorkspace::tr("Kept alive by"), 21, true}};
}

} // namespace

LeasesWorkspace::LeasesWorkspace(Session &session, ActionRegistry &registry, QWidget *parent)
    : ListWorkspace({.id = "leases",
                     .title = tr("Leases"),
                     .filter = tr("Filter by key or lease ID"),
                     .unchosen = tr("No single lease selected"),
                     .unchosenText = tr("Select a lease to see its keys and TTL."),
                     .columns = columnsOf(*session.firstLink()->leases())},
                    session, registry, parent)
    , m_link(*session.firstLink())
    , m_board(*m_link.leaseBoard())
    , m_search(m_link.keys().index())
{
    frameList(nullptr, nullptr, nullptr);
    list().setSelectionMode(QAbstractItemView::ExtendedSelection);
    list().setCopiedText([this](const QByteArray &id) {
        QStringList cells{leaseText(id.toLongLong())};
        for (int column = 0; column < list().model()->columnCount(); ++column)
            cells += cell(id, column).text;
        return cells.join(u'\t');
    });
    buildActions();
    updateActions();
    connect(&m_board, &LeaseBoard::changed, this,
            [this](bool isReordered) { isReordered ? rowsChanged() : cellsChanged(); });
    connect(&m_search, &LeaseSearch::finished, this, &LeasesWorkspace::rowsChanged);
    connect(&m_board.finder(), &LeaseFinder::leaseSearchFinished, &m_search, &LeaseSearch::restart);
    connect(&m_board, &LeaseBoard::holdEnded, this, [this](qint64 id, const Error &error) {
        const QString text = tr("The lease %1 is no longer kept alive.").arg(leaseText(id));
        sayFailed(text, error);
        emit messageRequested(text); // seen from other workspaces too
    });
}

void LeasesWorkspace::buildActions()
{
    using enum ActionRegistry::Effect;
    m_grant = addCommand("grant", tr("&New Lease…"), Writes, [this] { askToGrant(); }, {QKeySequence::New});
    m_actions = {
        .renew = addCommand("renew", tr("Renew &Once"), Writes, [this] { renew(); }),
        .hold = addCommand("hold", tr("&Keep Alive"), Writes, [this] { m_board.setHeld(currentId(), true); }),
        .letGo = addCommand("letGo", tr("&Stop Keeping Alive"), Local,
                            [this] { m_board.setHeld(currentId(), false); }),
        .attach = addCommand("attach", tr("&Attach Key…"), Writes, [this] { askToAttach(); }),
        .detach = addCommand("detach", tr("&Detach Key"), Writes,
                             [this] { setLease(m_page->currentKey(), LeaseChoice::detach()); }),
        .showKey = addCommand("showKey", tr("S&how Key"), Reads,
                              [this] { emit itemRequested(ToKey{m_page->currentKey()}); }),
        .copy = addCommand("copy", tr("Copy &ID"), Local, [this] { copyIds(); }),
        .revoke = addCommand("revoke", tr("&Revoke…"), Writes,
                             [this] { askToRevoke(*this, sheets(), target(), m_link, currentId()); },
                             {QKeySequence(Qt::Key_Delete)}),
        .putBack = addCommand("putBack", tr("R&ecreate Keys…"), Writes, [this] { askToPutBack(); })};
    removeAction(m_actions.revoke); // among the lease's keys, Delete means the selected key
    list().addAction(m_actions.revoke);
    m_actions.copy->setIcon(glyphIcon(Glyph::Copy));
    QAction *const clear =
        addCommand("clear", tr("&Clear Ended Leases"), Local, [this] { m_board.clearEnded(); });
    QAction *const refresh = addCommand("refresh", tr("Re&load Leases"), Reads, [this] { m_board.refresh(); },
                                        {QKeySequence(Qt::CTRL | Qt::Key_R)});
    setHeadActions(m_grant, {clear, refresh});
    list().setMenuActions(m_actions.all());
    connect(&list(), &GroupedList::linkClicked, clear, &QAction::trigger);
}

void LeasesWorkspace::showItem(const Destination &destination)
{
    ListWorkspace::showItem(destination);
    const auto *const to = std::get_if<ToLease>(&destination);
    if (to && to->task == ToLease::Task::KeepAlive)
        m_board.setHeld(to->id, true);
    else if (to && to->task == ToLease::Task::Revoke)
        askToRevoke(*this, sheets(), target(), m_link, to->id);
}

qint64 LeasesWorkspace::currentId() const
{
    const QByteArrayList ids = list().selectedIds();
    return ids.size() == 1 ? ids.first().toLongLong() : 0;
}

PageSelection LeasesWorkspace::selectedKeys() const
{
    return {.keys = m_page && m_page->isVisibleTo(this) ? m_page->selectedKeys() : QByteArrayList()};
}

void LeasesWorkspace::copyIds()
{
    QStringList ids;
    for (const QByteArray &id : list().selectedIds())
        ids += leaseText(id.toLongLong());
    QGuiApplication::clipboard()->setText(ids.join(u'\n'));
    emit messageRequested(ids.size() == 1 ? tr("Lease ID copied")
                                          : tr("%Ln lease ID(s) copied", nullptr, int(ids.size())));
}

void LeasesWorkspace::showEvent(QShowEvent *event)
{
    m_board.setListing(true);
    ListWorkspace::showEvent(event);
}

void LeasesWorkspace::hideEvent(QHideEvent *event)
{
    m_board.setListing(false);
    ListWorkspace::hideEvent(event);
}

// --- showing ---

ListCell LeasesWorkspace::cell(const QByteArray &id, int column) const
{
    const KnownLease *const lease = m_board.find(id.toLongLong());
    if (!lease)
        return {};
    return column == 0   ? LeaseText::keys(*lease)
           : column == 1 ? LeaseText::remaining(*lease, m_board)
                         : LeaseText::keeper(*lease, m_board);
}

void LeasesWorkspace::updateRows()
{
    const QString text = filter().pattern().text.trimmed();
    m_search.setFilter(filter());
    const auto matches = [this](const QByteArray &key) { return filter().matches(key); };
    const qint64 typedId = readLease(text).value_or(0);
    const qint64 decimalId = text.toLongLong();
    std::vector<const KnownLease *> leases;
    for (const auto &[id, lease] : m_board.all()) {
        if (matches(lease.firstKey) || m_search.hasFound(id) ||
            std::ranges::any_of(lease.lastKeys, matches) || matches(leaseText(id).toLatin1()) ||
            id == typedId || id == decimalId)
            leases.push_back(&lease);
    }
    std::ranges::stable_sort(leases, [](const KnownLease *one, const KnownLease *other) {
        return !one->firstKey.isEmpty() && (other->firstKey.isEmpty() || one->firstKey < other->firstKey);
    });

    std::vector<ListGroup> groups{{.title = tr("Expiring soon"), .warns = true},
                                  {.title = tr("Alive")},
                                  {.title = tr("Recently ended"), .link = tr("Clear")}};
    if (!m_board.leases().countsDown()) {
        groups[Ended] = {.title = tr("Not in snapshot")};
        groups[Alive].title = tr("In the snapshot");
    }
    for (const KnownLease *lease : leases)
        groups[lease->hasEnded()                                    ? Ended
               : lease->clock.isRunningOut() && !lease->isAbandoned ? RunningOut
                                                                    : Alive]
            .rows.push_back(QByteArray::number(lease->id));
    list().setGroups(std::move(groups));
    m_areAllTimed = false;
}

bool LeasesWorkspace::hasAllRows() const
{
    return (m_board.isListed() || m_board.listError()) && !m_search.isActive() &&
           m_board.finder().state() != LeaseFinder::State::Finding;
}

void LeasesWorkspace::explainList()
{
    const std::optional<Error> &error = m_board.listError();
    const LeaseFinder::State found = m_board.finder().state();
    if (error && !error->mayPass() && found == LeaseFinder::State::OnlyLocks)
        showDoubt(tr("This user cannot list leased keys, so only the leases of locks and of keys "
                     "written since you opened this page are shown. %1")
                      .arg(errorSentence(*error)));
    else if (error && !error->mayPass())
        showDoubt(
            tr("Only the leases of loaded keys are shown, because the cluster does not list the others. %1")
                .arg(errorSentence(*error)));
    else if (const auto &any = error ? error : m_board.timeError())
        showDoubt(tr("Leases and TTLs may be stale. %1").arg(errorSentence(*any)));
    else if (!m_board.leases().countsDown())
        showDoubt(tr("Snapshots do not record the remaining TTL."));
    else
        showDoubt({});

    if (!filter().isEmpty())
        nothing().setContent(m_search.isActive() || found == LeaseFinder::State::Finding
                                 ? tr("Searching…")
                                 : tr("No matching leases"),
                             {});
    else if (error)
        nothing().setContent(tr("Cannot list leases"), errorText(*error));
    else if (!m_board.isListed())
        nothing().setContent(tr("Loading…"), {});
    else
        nothing().setContent(tr("No leases"), tr("When a lease expires, its keys are deleted."),
                             m_grant->isEnabled() ? ActionRegistry::plainTextOf(m_grant) : QString());

    if (m_areAllTimed) // counting 10,000 leases with each tick would keep the page busy
        return;
    qint64 alive = 0;
    qint64 asked = 0;
    for (const auto &[id, lease] : m_board.all()) {
        alive += !lease.hasEnded();
        asked += !lease.hasEnded() && lease.clock.granted() > 0;
    }
    m_areAllTimed = asked == alive && !list().isEmpty();
    if (!list().isEmpty() && m_board.leases().countsDown())
        list().setNote(
            Alive, asked < alive ? tr("TTL loaded for %1 of %2").arg(formatNumber(asked), formatNumber(alive))
                                 : QString());
}

void LeasesWorkspace::updateCells()
{
    std::set<qint64> followed;
    for (const QByteArray &id : list().onScreen())
        followed.insert(id.toLongLong());
    const KnownLease *const lease = m_board.find(currentId());
    if (lease && !m_page) {
        m_page = new LeasePage(m_link, m_actions);
        connect(m_page, &LeasePage::changed, this, &LeasesWorkspace::cellsChanged);
    }
    setPage(lease ? m_page : nullptr);
    if (lease && isVisible()) {
        followed.insert(lease->id);
        m_page->showLease(*lease);
    }
    m_board.follow(*this, followed);
    explainList();
    updateActions();
}

void LeasesWorkspace::updateActions()
{
    const KnownLease *const lease = m_board.find(currentId());
    if (!lease) {
        const bool hasSeveral = list().selectedIds().size() > 1;
        for (QAction *action : m_actions.all())
            ActionRegistry::setUnavailableIf(action, {{!hasSeveral, tr("Select a lease first.")},
                                                      {action != m_actions.copy, tr("Select one lease.")}});
        return;
    }
    const QString ended = lease->hasEnded() ? tr("The lease has ended.") : QString();
    const QString noKey = m_page->currentKey().isEmpty() ? tr("Select one of its keys first.") : ended;
    const bool isLockKey = hasShapeOf(LockRecipe::Etcd, m_page->currentKey(), lease->id) ||
                           hasLeaderKeyName(m_page->currentKey());
    for (QAction *action : {m_actions.renew, m_actions.attach, m_actions.revoke})
        ActionRegistry::setUnavailable(action, ended);
    ActionRegistry::setUnavailable(m_actions.copy, {});
    ActionRegistry::setUnavailable(m_actions.showKey, noKey);
    ActionRegistry::setUnavailable(
        m_actions.detach, isLockKey ? tr("Without its lease, this key would hold its lock forever.") : noKey);
    ActionRegistry::setUnavailable(m_actions.hold, m_board.leases().isKeptAlive(lease->id)
                                                       ? tr("This window is already keeping it alive.")
                                                       : ended);
    ActionRegistry::setUnavailable(
        m_actions.letGo, m_board.isHeld(lease->id) ? QString() : tr("Keep Alive is off for this lease."));
    ActionRegistry::setUnavailable(m_actions.putBack,
                                   !lease->hasEnded() ? tr("The lease has not ended.")
                                   : restorable(m_page->contents()).entries.empty()
                                       ? tr("No value is known, or the keys belong to locks.")
                                       : QString());
}

// --- changing ---

void LeasesWorkspace::sayFailed(const QString &text, const Error &error)
{
    sheets().message().showMessage(Severity::Critical,
                                   tr("%1 %2", "two sentences").arg(text, LeaseText::error(error)),
                                   error.toString());
}

void LeasesWorkspace::askToGrant()
{
    auto *const sheet = new EffectSheet(target(), QStringLiteral("grant"), Sheet::Kind::Form);
    sheet->setWords(tr("Grant a lease in %1").arg(target().text()), tr("Grant"));
    const TimeToLiveField *const timeToLive = sheet->addTimeToLive(tr("&TTL"), "grantTimeToLive", 60, false);
    QLineEdit *const idField = sheet->addLine(tr("&ID (hex)"), "grantId", {}, tr("automatic"));
    idField->setFont(monospaceFont());
    const QCheckBox *const keep = sheet->addSwitch(tr("Keep &alive in this tab"), "grantKeep", false);
    sheet->showEffect([timeToLive, idField] {
        const bool isBadId =
            !idField->text().trimmed().isEmpty() && readLease(idField->text()).value_or(0) <= 0;
        return EffectSheet::Effect{
            .problem = isBadId ? tr("The ID must be a hexadecimal number from 1 to 7fffffffffffffff.")
                               : timeToLive->problem(),
            .isMinor = true};
    });
    connect(sheet, &EffectSheet::confirmed, this, [this, timeToLive, idField, keep] {
        const qint64 seconds = timeToLive->seconds().value_or(1);
        const qint64 id = readLease(idField->text()).value_or(0); // 0 = any
        const bool keepsAlive = keep->isChecked();
        sheets().closeSheet();
        letFinish(
            m_board.leases().grant(seconds, id), this, [this, keepsAlive](const Result<LeaseState> &lease) {
                if (!lease)
                    return sayFailed(lease.error().mayHaveHappened()
                                         ? tr("The lease may or may not have been granted.")
                                         : tr("No lease was granted."),
                                     lease.error());
                m_board.noteGranted(lease->id);
                m_board.setHeld(lease->id, keepsAlive);
                selectSoon(QByteArray::number(lease->id));
                emit messageRequested(tr("Granted the lease %1 for %2.")
                                          .arg(leaseText(lease->id), timeLeftText(lease->granted * 1'000)));
            });
    });
    sheets().present(sheet);
}

void LeasesWorkspace::renew()
{
    sheets().message().dismiss();
    letFinish(m_board.leases().renew(currentId()), this, [this](const Result<LeaseState> &lease) {
        if (lease)
            emit messageRequested(tr("Renewed the lease %1.").arg(leaseText(lease->id)));
        else
            sayFailed(tr("The renewal was not confirmed."), lease.error());
    });
}

void LeasesWorkspace::askToAttach()
{
    auto *const sheet = new EffectSheet(target(), QStringLiteral("attach"), Sheet::Kind::Form);
    sheet->setWords(tr("Attach a key to the lease %1 in %2").arg(leaseText(currentId()), target().text()),
                    tr("Attach"));
    QLineEdit *const key = sheet->addLine(tr("Ke&y"), "attachField");
    key->setFont(monospaceFont());
    sheet->showEffect([key] {
        return EffectSheet::Effect{.text = tr("The key keeps its value, is detached from any other lease, "
                                              "and is deleted when this lease ends."),
                                   .problem = key->text().trimmed().isEmpty() ? tr("Fill in the field first.")
                                                                              : QString(),
                                   .isMinor = true};
    });
    connect(sheet, &EffectSheet::confirmed, this, [this, key, id = currentId()] {
        setLease(fromPrintable(key->text().trimmed()), LeaseChoice::attach(id));
    });
    sheets().present(sheet);
}

/// An open sheet stays until the key is found, so that a typing error can be mended.
void LeasesWorkspace::setLease(const QByteArray &key, LeaseChoice choice)
{
    sheets().message().dismiss();
    Sheet *const sheet = sheets().sheet();
    m_readingKey = m_link.keys().store().get(key);
    m_readingKey.then(sheet ? static_cast<QWidget *>(sheet) : this, [this, key, choice, sheet,
                                                                     shown = currentId()](
                                                                        const Result<ReadResult> &read) {
        const bool detaches = choice.kind == LeaseChoice::Kind::Detach;
        if (!read)
            return sayFailed(tr("Nothing was written."), read.error());
        if (!read->entry || (detaches && read->entry->lease != shown))
            return sheets().message().showMessage(Severity::Warning,
                                                  (read->entry ? tr("%1 is no longer attached to this lease.")
                                                               : tr("The key %1 does not exist."))
                                                      .arg(shortName(key)));
        const Consent consent = sheet ? sheet->consent() : Consent();
        if (sheet)
            sheets().closeSheet();
        write(Write::setLease(*read->entry, choice), consent,
              (detaches ? tr("Detached %1. It no longer expires.") : tr("Attached %1.")).arg(shortName(key)));
    });
}

void LeasesWorkspace::askToPutBack()
{
    auto *const sheet = new PutBackSheet(m_link.keys(), target(), m_page->contents(),
                                         m_board.find(currentId())->clock.granted() / 1'000);
    connect(sheet, &ChangeSetSheet::finished, &sheets(), &SheetStack::closeSheet);
    sheet->reportTo(this, [this](const QString &text, bool isComplete) {
        isComplete ? emit messageRequested(text) : sheets().message().showMessage(Severity::Warning, text);
    });
    sheets().present(sheet);
}

void LeasesWorkspace::write(const Write &write, const Consent &consent, const QString &done)
{
    KeyWriter &writer = m_link.keys().writer();
    letFinish(writer.outcomeOf(writer.start(write, consent)), this,
              [this, done](const Result<WriteOutcome> &outcome) {
                  if (outcome->kind == WriteOutcome::Kind::Done)
                      emit messageRequested(done);
                  else
                      sheets().message().showMessage(severityOf(outcome->error, Severity::Warning),
                                                     PendingText::shortfall(*outcome));
              });
}

WorkspaceSpec leasesWorkspace()
{
    return {.id = "leases",
            .title = LeasesWorkspace::tr("Leases"),
            .icon = glyphIcon(Glyph::Clock),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                return new LeasesWorkspace(tab.session, tab.actions, parent);
            },
            .whyNot =
                [](Session &session) {
                    return session.firstLink()->leases() ? QString()
                                                         : LeasesWorkspace::tr("Only the v3 API has leases.");
                }};
}

} // namespace etcdscope
