// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

#include <optional>

namespace etcdscope {

class SessionView;
class WorkKeySource;

/// The one message of a tab about a locked keychain. It says what is not being kept, and offers Unlock. It
/// goes away with WorkKeySource::unlocked(), whichever tab the user has unlocked in. Owned by the view.
class KeychainNotice final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeychainNotice)

public:
    /// From the least to the most severe.
    enum class Effect {
        OtherDataUnread, ///< a file that this tab does not write cannot be read
        NotEncrypted,
        HistoryNotKept, ///< the tab may only write encrypted files
        NotKept,        ///< the tab's own file cannot be read, so nothing is written
    };

    /// `view` becomes the parent. `keys` is borrowed, and may be null.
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
