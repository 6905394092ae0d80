// SPDX-License-Identifier: Apache-2.0
#include "app/storage/keychainnotice.h"

#include "core/base/async/chained.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr const char *keychainTopic = "keychain";

QString effectText(KeychainNotice::Effect effect, bool keepsSecrets)
{
    if (effect == KeychainNotice::Effect::OtherDataUnread)
        return KeychainNotice::tr("Earlier local data for this cluster cannot be opened.");
    if (effect == KeychainNotice::Effect::HistoryNotKept)
        return KeychainNotice::tr("Until it is unlocked, the change history is not read from disk or saved "
                                  "there, and lasts until this tab is closed.");
    if (effect == KeychainNotice::Effect::NotKept)
        return KeychainNotice::tr("Stored edits cannot be opened, and new edits, staged changes and undo are "
                                  "not kept on disk.");
    return keepsSecrets ? KeychainNotice::tr("Edits are kept on disk unencrypted, including secret values.")
                        : KeychainNotice::tr("Edits are kept on disk unencrypted, and those with a secret "
                                             "value are not kept.");
}

} // namespace

KeychainNotice::KeychainNotice(SessionView &view, WorkKeySource *keys)
    : QObject(&view)
    , m_view(view)
    , m_keys(keys)
{
    if (keys) {
        connect(keys, &WorkKeySource::keychainUnlocked, this, [this] {
            m_effect.reset();
            m_view.messages().dismiss(keychainTopic);
        });
    }
}

bool KeychainNotice::showIfLocked(Effect effect)
{
    if (!m_keys || !m_keys->isKeychainLocked())
        return false;
    m_effect = std::max(effect, m_effect.value_or(effect));
    show(tr("The keychain is locked or not set up."));
    return true;
}

void KeychainNotice::show(const QString &cause, const QString &details)
{
    if (!m_effect)
        return;
    m_view.messages().show(
        keychainTopic, {.severity = m_effect >= Effect::HistoryNotKept ? Severity::Warning : Severity::Note,
                        .text = cause + u' ' + effectText(*m_effect, m_view.session().settings().keepSecrets),
                        .details = details,
                        .buttons = {{.text = tr("Unlock Keychain…"),
                                     .objectName = QStringLiteral("session.unlockKeychain"),
                                     .clicked = [this] { unlock(); }}}});
}

void KeychainNotice::unlock()
{
    letFinish(m_keys->unlockKeychain(), this, [this](const Result<void> &unlocked) {
        if (!unlocked)
            show(tr("The keychain was not unlocked."), unlocked.error().detail);
    });
}

} // namespace etcdscope
