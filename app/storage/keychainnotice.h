// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

#include <optional>

namespace etcdscope {

class SessionView;
class WorkKeySource;

/// A tab's single message about a locked keychain. It says what cannot be saved, and offers Unlock. Unlocking
/// in any tab dismisses the message in all tabs. Owned by the view.
class KeychainNotice final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeychainNotice)

public:
    /// What the locked keychain means for the tab, from the least to the most severe.
    enum class Effect {
        OtherDataUnread, ///< a file that this tab does not write cannot be read
        NotEncrypted,
        HistoryNotKept, ///< the history may only be saved encrypted, so it is not saved
        NotKept,        ///< the tab's own file cannot be read, so nothing is written
    };

    KeychainNotice(SessionView &view, WorkKeySource *keys);

    /// Shows the most severe effect so far. Returns false, and shows nothing, if the keychain is not locked.
    bool showIfLocked(Effect effect);

private:
    void show(const QString &cause, const QString &details = {});
    void unlock();

    SessionView &m_view;
    WorkKeySource *const m_keys;
    std::optional<Effect> m_effect;
};

} // namespace etcdscope
