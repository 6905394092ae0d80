// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/ttl/timetolivepanel.h"

#include "core/base/async/chained.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/wholettlstore.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/popover.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QLineEdit>

#include <cstdlib>
#include <utility>

namespace etcdscope {

namespace {

/// Another client's refresh gives the key a new index without an event. That is no conflict for a refresh, so
/// this reads the key first.
Call<WriteOutcome> refreshNewest(KeySpace &keys, const Write &refresh, QObject *context)
{
    const auto write = [&keys, refresh](const Result<ReadResult> &read) {
        Write newest = refresh;
        const std::optional<Entry> now = read ? read->entry : std::nullopt;
        if (now && now->timeToLive && now->createRevision == refresh.expected->createRevision &&
            now->value == refresh.expected->value)
            newest.expected = now;
        return keys.writer().outcomeOf(keys.writer().start(newest));
    };
    return chained<WriteOutcome>(keys.store().get(refresh.key), context, write);
}

} // namespace

TimeToLivePanel::TimeToLivePanel(KeySpace &keys, WriteTarget &target, QWidget *parent)
    : ExpiryPanel(target, parent)
    , m_keys(keys)
    , m_target(target)
    , m_renewal(keys.store(), keys.writer())
{
    connect(&m_renewal, &Renewal::renewed, this, &TimeToLivePanel::written);
    connect(&m_renewal, &Renewal::ended, this, &TimeToLivePanel::renewalEnded);
    connect(&target, &WriteTarget::changed, this, [this] {
        if (m_renewal.isActive() && !m_target.refusal().isEmpty()) {
            m_renewal.stop();
            message().showMessage(Severity::Warning, tr("Keep-alive stopped. %1").arg(m_target.refusal()));
        }
        check();
    });
    setEntry({}, std::nullopt, 0);
}

void TimeToLivePanel::setEntry(const QByteArray &key, const std::optional<Entry> &entry, qint64 readAt)
{
    const bool isOther = key != m_key;
    if (isOther) {
        m_renewal.stop();
        m_writing.cancel(); // what was written is written
        m_finding.cancel();
        m_waiting = Waiting::Nothing;
        reset();
    }
    const bool isFirst = isOther || !m_entry;
    const qint64 formerExpiry = m_expires;
    m_key = key;
    m_entry = entry;
    m_expires = entry && entry->timeToLive ? readAt + *entry->timeToLive * 1'000 : 0;
    if (isFirst && entry) {
        m_wholeSeconds.reset();
        propose(entry->timeToLive ? std::nullopt : std::optional<qint64>(60));
    }
    constexpr qint64 rounding = 1'500; // milliseconds by which two reads of one expiry can differ
    if (popover().isVisible() && std::abs(m_expires - formerExpiry) > rounding)
        findWholeTtl();
    m_wasOverdue = false;
    tick();
    check();
}

void TimeToLivePanel::tick()
{
    const bool ticks = m_expires != 0;
    const qint64 left = m_expires - steadyNow();
    if (ticks)
        showLeft(left > 0 ? tr("Expires in %1").arg(timeLeftText(left)) : tr("Overdue"), left,
                 isNearEnd(left));
    else
        showLeft({});
    // Somebody may have renewed it without telling.
    if (ticks && left < -1'000 && !std::exchange(m_wasOverdue, true))
        emit written();
}

// --- the whole TTL ---

void TimeToLivePanel::onOpened()
{
    findWholeTtl();
}

void TimeToLivePanel::findWholeTtl()
{
    if (m_expires == 0 || m_renewal.isActive())
        return;
    auto *const store = dynamic_cast<WholeTtlStore *>(&m_keys.store());
    m_finding = store ? store->findWholeTtl(m_key) : answered<std::optional<qint64>>(m_wholeSeconds);
    m_finding.then(this, [this](const Result<std::optional<qint64>> &found) {
        onWholeTtlFound(found ? *found : std::nullopt);
    });
}

void TimeToLivePanel::onWholeTtlFound(std::optional<qint64> seconds)
{
    const Waiting waiting = std::exchange(m_waiting, Waiting::Nothing);
    m_wholeSeconds = seconds;
    if (hasTypedTtl()) { // what the user is typing may not be finished
        check();
        return;
    }
    propose(seconds);
    if (!seconds) {
        say(tr("etcd reports only the time left. To refresh, enter the whole TTL."));
        if (waiting != Waiting::Nothing) {
            check(); // enables the field
            field().setFocus(Qt::OtherFocusReason);
        }
    } else if (waiting == Waiting::Refresh) {
        writeField(Act::Refresh);
    } else if (waiting == Waiting::KeepAlive) {
        startRenewal();
    }
    check();
}

void TimeToLivePanel::propose(std::optional<qint64> seconds)
{
    if (!seconds || field().seconds() != seconds) {
        field().setSeconds(seconds);
        field().lineEdit()->selectAll();
    }
    m_proposal = field().currentText();
}

bool TimeToLivePanel::hasTypedTtl() const
{
    return !field().currentText().isEmpty() && field().currentText() != m_proposal;
}

// --- writing ---

void TimeToLivePanel::write(Act act)
{
    if (act != Act::Refresh || hasTypedTtl() || m_renewal.isActive()) {
        writeField(act);
        return;
    }
    m_waiting = Waiting::Refresh;
    findWholeTtl();
    check();
}

void TimeToLivePanel::writeField(Act act)
{
    const auto seconds = field().seconds();
    if (!m_entry || m_writing.isActive() || (act != Act::Remove && !seconds))
        return;
    message().dismiss();
    say({});
    const TimeToLive timeToLive =
        act == Act::Remove ? TimeToLive::none() : TimeToLive::of(seconds.value_or(0));
    if (stages() && act != Act::Refresh) {
        const qint64 leftOut = m_keys.pending().put({Write::setTimeToLive(*m_entry, timeToLive)}).leftOut;
        return say(leftOut > 0 ? tr("Not staged: already staged for deletion") : tr("Staged"));
    }
    Write change = Write::setTimeToLive(*m_entry, timeToLive, act == Act::Refresh);
    // A refresh to another TTL is a change that can be undone. A whole TTL is never below the time left.
    change.isTyped =
        change.quiet && (m_wholeSeconds ? seconds != m_wholeSeconds : seconds < m_entry->timeToLive);
    m_finding.cancel();
    m_waiting = Waiting::Nothing;
    m_writing = change.quiet ? refreshNewest(m_keys, change, this)
                             : m_keys.writer().outcomeOf(m_keys.writer().start(change));
    m_writing.then(this,
                   [this, act, seconds, text = field().currentText()](const Result<WriteOutcome> &outcome) {
                       if (outcome && outcome->kind == WriteOutcome::Kind::Done && act != Act::Remove) {
                           m_wholeSeconds = seconds;
                           m_proposal = text;
                           m_finding.cancel();
                           m_waiting = Waiting::Nothing;
                       }
                       if (outcome)
                           ended(act, *outcome);
                   });
    check();
}

void TimeToLivePanel::ended(Act act, const WriteOutcome &outcome)
{
    m_writing.cancel();
    switch (outcome.kind) {
    case WriteOutcome::Kind::Done: {
        const QString at = positionText(m_keys.store().features(), outcome.position.value);
        if (act == Act::Set && m_entry && m_entry->kind == Entry::Kind::Directory)
            message().showMessage(
                Severity::Warning,
                tr("When this directory expires, everything in it is deleted. That cannot be undone."));
        say(act == Act::Remove ? tr("Removed at %1").arg(at)
            : act == Act::Set  ? tr("Set at %1").arg(at)
                               : tr("Refreshed at %1").arg(at));
        break;
    }
    case WriteOutcome::Kind::Conflict:
        message().showMessage(Severity::Warning,
                              outcome.theirs ? tr("Nothing was written because it was changed meanwhile.")
                                             : tr("Nothing was written because it expired or was deleted."));
        break;
    case WriteOutcome::Kind::Failed:
        message().showMessage(severityOf(outcome.error), notWrittenText(outcome.error.value_or(Error())));
        break;
    case WriteOutcome::Kind::Unknown:
        message().showMessage(
            Severity::Warning,
            tr("The cluster did not answer, so the TTL may or may not have changed. Reloading…"),
            outcome.error.value_or(Error()).toString());
        break;
    }
    check();
    emit written();
}

// --- renewing ---

void TimeToLivePanel::toggleRenewal(bool on)
{
    m_waiting = Waiting::Nothing;
    if (!on) {
        m_renewal.stop();
        say(tr("Keep-alive stopped"));
    } else if (hasTypedTtl()) {
        startRenewal();
    } else {
        m_waiting = Waiting::KeepAlive;
        findWholeTtl();
    }
    check();
}

void TimeToLivePanel::startRenewal()
{
    const auto seconds = field().seconds();
    if (m_entry && m_entry->timeToLive && seconds && m_target.refusal().isEmpty()) {
        message().dismiss();
        m_finding.cancel();
        m_wholeSeconds = seconds;
        propose(seconds);
        m_renewal.start(*m_entry, *seconds);
        say(tr("Keeping alive, TTL %1").arg(formatDuration(std::chrono::seconds(*seconds))));
    }
}

void TimeToLivePanel::renewalEnded(Renewal::End end, const WriteOutcome &outcome)
{
    m_renewal.stop();
    say({});
    QString why;
    switch (end) {
    case Renewal::End::Gone:
        why = tr("Keep-alive stopped: it expired or was deleted.");
        break;
    case Renewal::End::Replaced:
        why = tr("Keep-alive stopped: it was replaced.");
        break;
    case Renewal::End::Unlimited:
        why = tr("Keep-alive stopped: its TTL was removed.");
        break;
    case Renewal::End::Failed:
        why = outcome.kind == WriteOutcome::Kind::Unknown
                  ? tr("Keep-alive stopped: the cluster did not answer. It may expire.")
                  : tr("Keep-alive stopped, so it will expire. %1")
                        .arg(errorText(outcome.error.value_or(Error{.kind = ErrorKind::Conflict})));
        break;
    }
    message().showMessage(Severity::Warning, why);
    check();
    emit written();
}

// --- what can be done ---

ExpiryPanel::Situation TimeToLivePanel::situation() const
{
    return {.exists = m_entry.has_value(),
            .expires = m_entry && m_entry->timeToLive,
            .canRefresh = m_keys.store().features().quietRefresh,
            .isRefreshing = m_renewal.isActive() || m_waiting == Waiting::KeepAlive,
            .isWriting = m_writing.isActive() || m_waiting == Waiting::Refresh,
            .findsWholeTtl = true};
}

} // namespace etcdscope
