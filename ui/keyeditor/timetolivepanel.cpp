// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/timetolivepanel.h"

#include "core/base/steadytime.h"
#include "core/edit/keyspace.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/timetolivefield.h"
#include "ui/workspace/writetarget.h"

namespace etcdscope {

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
        reset();
    }
    const bool isFirst = isOther || !m_entry;
    m_key = key;
    m_entry = entry;
    m_expires = entry && entry->timeToLive ? readAt + *entry->timeToLive * 1'000 : 0;
    if (isFirst && entry) {
        field().setSeconds(entry->timeToLive.value_or(60));
        m_usualSeconds = field().seconds();
    }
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

// --- writing ---

void TimeToLivePanel::write(Act act)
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
    change.isTyped = std::exchange(m_usualSeconds, seconds) != seconds && change.quiet;
    m_writing = m_keys.writer().outcomeOf(m_keys.writer().start(change));
    m_writing.then(this, [this, act](const Result<WriteOutcome> &outcome) {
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
    const auto seconds = field().seconds();
    if (!on) {
        m_renewal.stop();
        say(tr("Keep-alive stopped"));
    } else if (m_entry && m_entry->timeToLive && seconds) {
        message().dismiss();
        m_renewal.start(*m_entry, *seconds);
        say(tr("Keeping alive, TTL %1").arg(formatDuration(std::chrono::seconds(*seconds))));
    } else {
        m_renewal.stop();
    }
    check();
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
            .isRefreshing = m_renewal.isActive(),
            .isWriting = m_writing.isActive()};
}

} // namespace etcdscope
