// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/keywriter.h"

#include <QObject>

namespace etcdscope {

class KeySpace;
class MessageBar;

/// Writes a new key for the New Key form, and waits for the outcome. If the key was not created, a message
/// says why and offers the next step. The form owns this object; a write goes on without it.
class KeyCreation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyCreation)

public:
    enum class Kind {
        Key,
        KeyInOrder, ///< the server names it
        Directory,
        UnreadKey, ///< overwrites a key that exists, for a user who may not read it
    };
    struct Request
    {
        Kind kind = Kind::Key;
        QByteArray key; ///< for KeyInOrder, its directory
        QByteArray value;
        LeaseChoice lease;
        QString typedLease; ///< for the message that this lease does not exist
        TimeToLive timeToLive;
    };

    /// All are borrowed. The outcome is shown in `message`.
    KeyCreation(KeySpace &keys, const StoreFeatures &features, MessageBar &message, QObject *parent);

    /// Starts the write. Secrets that are masked in the form stay masked in the new key. Call this only while
    /// isWriting() is false.
    void start(const Request &request, const Consent &consent);
    [[nodiscard]] bool isWriting() const { return m_outcome.isActive(); }

signals:
    /// isWriting() has changed. At the end of a write, this comes before created() or the message.
    void writingChanged();
    void created(const QByteArray &key, etcdscope::Position position);
    /// The user wants to see the key that exists already.
    void openRequested(const QByteArray &key);
    /// The user wants the form to be written again as an UnreadKey.
    void unreadWriteRequested();

private:
    [[nodiscard]] quint64 startRun(const Request &request, const Consent &consent);
    void finish(const WriteOutcome &outcome);
    void showConflict(const WriteOutcome &outcome);
    void showFailure(const Error &error);
    void showUnknown(const WriteOutcome &outcome);

    KeySpace &m_keys;
    const StoreFeatures m_features;
    MessageBar &m_message;
    Call<WriteOutcome> m_outcome;
    Kind m_kind = Kind::Key; // these two are of the last request
    QString m_typedLease;
};

} // namespace etcdscope
