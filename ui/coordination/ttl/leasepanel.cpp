// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/ttl/leasepanel.h"

#include "core/base/steadytime.h"
#include "core/connections/session/link.h"
#include "core/edit/writes/stage/changeset.h"
#include "core/edit/writes/writebatch.h"
#include "core/store/lockrecipe.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/popover.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/workspace.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

LeasePanel::LeasePanel(Link &link, WriteTarget &target, QWidget *parent)
    : ExpiryPanel(target, parent)
    , m_keys(link.keys())
    , m_board(*link.leaseBoard())
    , m_others(makeSentences(QStringLiteral("leaseOthers"), &popover()))
    , m_scope(new QComboBox(&popover()))
    , m_show(newLinkButton(QStringLiteral("leaseShow"), tr("Show Lease"), &popover()))
{
    m_scope->setObjectName(QStringLiteral("leaseScope"));
    m_scope->setAccessibleName(tr("Keys to change"));
    m_scope->addItems({tr("Only this key"), tr("All keys on the lease")});
    m_scope->setMinimumWidth(m_scope->sizeHint().width() + 8);
    auto *const row = new QHBoxLayout;
    row->addWidget(m_others, 1);
    row->addWidget(m_show);
    auto *const rows = new QVBoxLayout;
    rows->addLayout(row);
    rows->addWidget(m_scope);
    addRow(rows);
    connect(m_show, &QPushButton::clicked, this, [this] { Workspace::lead(this, ToLease{lease()}); });
    connect(&m_board, &LeaseBoard::changed, this, &LeasePanel::tick);
    check();
}

void LeasePanel::setEntry(const QByteArray &key, const std::optional<Entry> &entry)
{
    const bool isOtherKey = std::exchange(m_key, key) != key;
    const qint64 before = lease();
    m_entry = entry;
    if (isOtherKey) {
        m_reading.cancel();
        m_renewing.cancel();
        m_writing.cancel(); // what was written is written
        m_changes = nullptr;
        reset();
        field().setSeconds(60);
    }
    if (isOtherKey || lease() != before) {
        if (m_keepAlive && !isOtherKey)
            message().showMessage(Severity::Note, tr("Keep-alive stopped: the key has left its lease."));
        m_keepAlive.reset();
        m_scope->setCurrentIndex(0);
        m_isFieldFilled = false;
    }
    tick();
    check();
}

void LeasePanel::hideEvent(QHideEvent *event)
{
    ExpiryPanel::hideEvent(event);
    m_board.follow(*this, {});
}

void LeasePanel::tick()
{
    if (!isVisible())
        return;
    lease() == 0 ? m_board.follow(*this, {}) : m_board.follow(*this, {lease()});
    const KnownLease *const known = m_board.find(lease());
    m_others->setVisible(known);
    m_show->setVisible(known);
    m_scope->setVisible(known && known->keyCount > 1);
    if (!known)
        return showLeft({});

    const LeaseClock &clock = known->clock;
    const qint64 left = clock.left(steadyNow());
    const QString words = LeaseText::left(*known, m_board);
    if (!known->hasEnded() && clock.phase(steadyNow()) == LeaseClock::Phase::Counting && left > 0)
        showLeft(tr("Expires in %1").arg(words), left, clock.isRunningOut());
    else
        showLeft(tr("Lease: %1").arg(words));
    if (clock.granted() > 0 && !std::exchange(m_isFieldFilled, true) && !field().hasFocus())
        field().setSeconds(clock.granted() / 1'000);

    QStringList sentences;
    if (known->keyCount > 1)
        sentences += tr("Its lease has %Ln other key(s).", nullptr, int(known->keyCount - 1));
    if (known->keysAreHidden)
        sentences += tr("Its lease also has keys that this user cannot read.");
    else if (known->keyCount <= 1 && known->countedAt.isValid())
        sentences += tr("No other key uses its lease.");
    if (m_board.isHeld(lease()))
        sentences += tr("This window keeps it alive.");
    else if (clock.renewer() == LeaseClock::Renewer::AnotherClient)
        sentences += tr("Another client renews it, until you change the TTL.");
    m_others->setText(sentences.join(u' '));
}

ExpiryPanel::Situation LeasePanel::situation() const
{
    return {.exists = m_entry.has_value(),
            .expires = lease() != 0,
            .canRefresh = true,
            .isRefreshing = bool(m_keepAlive),
            .isWriting =
                m_reading.isActive() || m_writing.isActive() || (m_changes && m_changes->apply().isActive())};
}

void LeasePanel::write(Act act)
{
    const std::optional<qint64> seconds = field().seconds();
    if (!m_entry || situation().isWriting || (act == Act::Set && !seconds))
        return;
    message().dismiss();
    say({});
    if (act == Act::Refresh)
        return refresh();
    if (recipeOf(m_entry->key, lease(), m_entry->value))
        return message().showMessage(
            Severity::Warning,
            tr("Nothing was written: this key is a lock and must keep its holder's lease."));
    if (act == Act::Set && m_board.leases().isKeptAlive(lease()))
        return message().showMessage(Severity::Warning,
                                     tr("Nothing was written: a new TTL needs a new lease, which would "
                                        "expire. Stop the keep-alive first."));
    const TimeToLive timeToLive = act == Act::Set ? TimeToLive::of(*seconds) : TimeToLive::none();
    if (m_scope->isHidden() || m_scope->currentIndex() == 0)
        return setTimeToLive({*m_entry}, timeToLive);

    m_reading = readContents(m_board.leases(), m_keys.store(), lease());
    m_reading.then(this, [this, timeToLive](const Result<LeaseContents> &all) {
        const std::optional<Error> error = all ? all->valueError : all.error();
        if (!error && !all->keys.empty() && restorable(*all).keys == all->keys)
            return setTimeToLive(all->entries, timeToLive);
        message().showMessage(
            Severity::Critical,
            tr("Nothing was written. %1")
                .arg(error ? LeaseText::error(*error)
                           : tr("One of the keys belongs to a lock, has just changed, or cannot be read.")));
        check();
    });
    check();
}

void LeasePanel::setTimeToLive(const std::vector<Entry> &entries, TimeToLive timeToLive)
{
    std::vector<Write> writes;
    for (const Entry &entry : entries)
        writes.push_back(Write::setTimeToLive(entry, timeToLive));
    TransactionRoom room(m_keys.apply().limits());
    const bool fits = std::ranges::all_of(writes, [&room](const Write &write) {
        return room.add({&write, 1});
    });
    if (stages() || !fits) { // only the Changes page can say that a write takes several batches
        const qint64 leftOut = m_keys.pending().put(writes).leftOut;
        say(leftOut > 0 ? tr("Not staged for %1: see Changes").arg(keysText(leftOut))
                        : tr("Staged for %1").arg(keysText(qint64(writes.size()))));
        if (!stages())
            message().showMessage(Severity::Note,
                                  tr("These keys do not fit in one transaction, so the change "
                                     "is staged. Apply it on the Changes page."));
        return check();
    }
    const QString done =
        (timeToLive.kind == TimeToLive::Kind::None ? tr("TTL removed from %1") : tr("TTL set for %1"))
            .arg(keysText(qint64(writes.size())));
    const auto showOutcome = [this, done](const QString &shortfall, const std::optional<Error> &error) {
        if (shortfall.isEmpty())
            say(done);
        else
            message().showMessage(severityOf(error, Severity::Warning), shortfall);
        check();
        emit written();
    };
    if (writes.size() == 1) {
        m_writing = m_keys.writer().outcomeOf(m_keys.writer().start(writes.front()));
        m_writing.then(this, [showOutcome](const Result<WriteOutcome> &outcome) {
            const bool isDone = outcome->kind == WriteOutcome::Kind::Done;
            showOutcome(isDone ? QString() : PendingText::shortfall(*outcome), outcome->error);
        });
    } else {
        m_changes = new ChangeSet(m_keys);
        connect(m_changes, &ChangeSet::reported, this, [this, showOutcome, set = m_changes.data()] {
            const StageApply::Report &report = set->apply().report();
            if (set == m_changes) // otherwise another key is shown
                showOutcome(PendingText::shortfall(report, set->stage()), report.error);
        });
        m_changes->add(writes);
        m_changes->apply().start(StageApply::Manner::AtOnce);
        m_changes->release();
    }
    check();
}

void LeasePanel::refresh()
{
    m_renewing = m_board.leases().renew(lease());
    m_renewing.then(this, [this](const Result<LeaseState> &state) {
        if (state)
            say(tr("Refreshed to %1").arg(timeLeftText(state->granted * 1'000)));
        else
            message().showMessage(
                Severity::Critical,
                tr("The refresh was not confirmed. %1").arg(LeaseText::error(state.error())));
    });
}

void LeasePanel::toggleRenewal(bool on)
{
    m_keepAlive = on && lease() != 0 ? m_board.leases().keepAlive(lease()) : nullptr;
    say(m_keepAlive ? QString() : tr("Keep-alive stopped"));
    check();
    if (!m_keepAlive)
        return;
    connect(m_keepAlive.get(), &LeaseKeepAlive::renewed, this, [this](const LeaseState &state) {
        say(tr("Keeping alive, TTL %1").arg(timeLeftText(state.granted * 1'000)));
    });
    connect(m_keepAlive.get(), &LeaseKeepAlive::troubled, this, [this] { say(tr("No response, retrying")); });
    connect(m_keepAlive.get(), &LeaseKeepAlive::ended, this, [this](const Error &error) {
        m_keepAlive.release()->deleteLater();
        say({});
        message().showMessage(Severity::Warning, tr("Keep-alive stopped. %1").arg(LeaseText::error(error)));
        check();
    });
}

} // namespace etcdscope
