// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keymessages.h"

#include "core/base/printable.h"
#include "core/client/net/v2hazard.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/text/errortext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"

#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

KeyMessages::KeyMessages(OpenKey &key, MessageBar &bar, QObject *parent)
    : QObject(parent)
    , m_key(key)
    , m_bar(bar)
{
    connect(&bar, &MessageBar::closed, this, &KeyMessages::closed);
    const DraftStore *const drafts = &key.keys().drafts();
    connect(drafts, &DraftStore::changed, this, [this](const QByteArray &name) { m_discarded.remove(name); });
    connect(drafts, &DraftStore::discarded, this, [this](const QByteArray &name) { m_discarded += name; });
}

QString KeyMessages::statusText(const WriteOutcome &outcome, bool isDeletion, const OpenKey &open)
{
    const QString key = printable(outcome.key);
    if (outcome.kind == WriteOutcome::Kind::Done)
        return (isDeletion ? tr("Deleted at %1: %2") : tr("Saved at %1: %2"))
            .arg(positionText(open.features(), outcome.position.value), key);
    if (outcome.key == open.key())
        return {};
    if (outcome.kind == WriteOutcome::Kind::Conflict)
        return (isDeletion ? tr("Not deleted because it was changed meanwhile: %1")
                           : tr("Not saved because it was changed meanwhile: %1"))
            .arg(key);
    if (outcome.kind == WriteOutcome::Kind::Unknown)
        return (isDeletion ? tr("Unknown whether this key was deleted: %1")
                           : tr("Unknown whether this key was saved: %1"))
            .arg(key);
    return (isDeletion ? tr("Not deleted. Open the key to see why: %1")
                       : tr("Not saved. Open the key to see why: %1"))
        .arg(key);
}

QString KeyMessages::at(qint64 position) const
{
    return positionText(m_key.features(), position);
}

QString KeyMessages::cause() const
{
    return PendingText::keyChangedSentence(m_key.author(), m_key.base(), m_key.current(), m_key.features());
}

void KeyMessages::reset()
{
    m_bar.dismiss();
    m_shown = {};
    m_closed = {};
}

void KeyMessages::repeat()
{
    m_shown = {};
    m_closed = {};
}

void KeyMessages::dismissPassing()
{
    if (m_shown.topic == Topic::Passing)
        reset();
}

void KeyMessages::closed()
{
    const Message message = std::exchange(m_shown, {});
    m_closed += message;
    if (message.topic == Topic::Failed || message.topic == Topic::Unknown)
        m_key.forgetTrouble();
    if (message.topic == Topic::Discarded)
        m_discarded.remove(m_key.key());
    update(m_comparing);
}

/// What there is to say, the most important first.
QList<KeyMessages::Message> KeyMessages::pending() const
{
    QList<Message> messages;
    const qint64 now = m_key.current() ? m_key.current()->modRevision : 0;
    const WriteOutcome *trouble = m_key.trouble();
    if (trouble && trouble->kind == WriteOutcome::Kind::Unknown)
        messages.append(Message{Topic::Unknown, now});
    else if (m_key.isOvertaken() && !m_comparing)
        messages.append(Message{now == 0 ? Topic::Deleted : Topic::Overtaken, now, cause()});
    // Saving again would now meet the other change, so that one has to be looked at before the old failure.
    if (trouble && trouble->kind == WriteOutcome::Kind::Failed && !(m_comparing && m_key.isOvertaken()))
        messages.append(Message{Topic::Failed, 0});
    if (m_discarded.contains(m_key.key()) && m_shown.topic != Topic::Passing)
        messages.append(Message{Topic::Discarded, 0});
    return messages;
}

void KeyMessages::update(bool comparing)
{
    m_comparing = comparing;
    const QList<Message> messages = pending();
    m_closed.removeIf([&messages](const Message &message) { return !messages.contains(message); });
    const auto next = std::ranges::find_if(
        messages, [this](const Message &message) { return !m_closed.contains(message); });
    if (next != messages.end()) {
        if (*next != m_shown) {
            m_shown = *next;
            say(m_shown);
        }
    } else if (m_shown.topic != Topic::Passing) {
        m_bar.dismiss();
        m_shown = {};
    }
}

void KeyMessages::say(const Message &message)
{
    switch (message.topic) {
    case Topic::Failed:
        sayFailed(*m_key.trouble());
        break;
    case Topic::Unknown:
        sayUnknown(*m_key.trouble());
        break;
    case Topic::Overtaken:
        m_bar.showMessage(Severity::Warning, tr("%1 Your edit is kept.").arg(message.cause));
        offer(tr("Resolve Conflicts"), "resolveButton", &KeyMessages::resolveRequested);
        break;
    case Topic::Deleted:
        m_bar.showMessage(Severity::Warning, tr("%1 Your edit is kept.").arg(message.cause));
        offer(tr("Recreate…"), "createAgainButton", &KeyMessages::overwriteRequested);
        offer(tr("Discard My Edit"), "putAsideButton", &KeyMessages::putAsideRequested);
        break;
    case Topic::Discarded:
        m_bar.showMessage(Severity::Note, tr("Your edit was discarded."));
        offer(tr("Undo"), "bringBackButton", &KeyMessages::bringBackRequested);
        break;
    case Topic::None:
    case Topic::Passing:
        break;
    }
}

void KeyMessages::sayFailed(const WriteOutcome &outcome)
{
    const Error error = outcome.error.value_or(Error());
    m_bar.showMessage(severityOf(error), notWrittenText(error),
                      isDeclined(error) ? QString() : error.toString());
    if (error.kind == ErrorKind::ReadOnly && v2HazardOf(error) != V2Hazard::NewerMember)
        offer(tr("Allow Writing…"), "unlockButton", &KeyMessages::unlockRequested);
    else if (m_key.draft())
        offer(tr("Save Again…"), "saveAgainButton", &KeyMessages::saveAgainRequested);
}

void KeyMessages::sayUnknown(const WriteOutcome &outcome)
{
    const qint64 compared = m_key.base().modRevision;
    QString state;
    if (!outcome.theirs)
        state = tr("The key does not exist or could not be read.");
    else if (outcome.theirs->modRevision == compared)
        state = tr("The key has not changed so far.");
    else
        state = tr("The key is now at %1.").arg(at(outcome.theirs->modRevision));
    m_bar.showMessage(Severity::Warning,
                      tr("The cluster did not answer, so your edit may or may not be saved. %1 Saving again "
                         "is safe: it only works if the key is still at %2.")
                          .arg(state, at(compared)),
                      outcome.error.value_or(Error()).toString());
    if (m_key.draft())
        offer(tr("Save Again…"), "saveAgainButton", &KeyMessages::saveAgainRequested);
}

void KeyMessages::sayNotWritten(const QString &sentence)
{
    m_shown = {Topic::Passing, 0};
    m_bar.showMessage(Severity::Warning, sentence.arg(PendingText::keyChangedSentence(
                                             m_key.author(), {}, m_key.current(), m_key.features())));
}

void KeyMessages::offer(const QString &text, const char *name, void (KeyMessages::*request)())
{
    connect(m_bar.addButton(text, QLatin1String(name)), &QPushButton::clicked, this, request);
}

} // namespace etcdscope
