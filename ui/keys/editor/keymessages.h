// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QObject>
#include <QSet>

namespace etcdscope {

class MessageBar;
class OpenKey;
struct WriteOutcome;

/// Says in a message bar what the open key needs an answer to: a write that failed or was not answered, an
/// edit that somebody else overtook. Says each thing once, and not again after the person closed it. When
/// there are several, the next one comes after the first was closed or is over.
class KeyMessages final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyMessages)

public:
    KeyMessages(OpenKey &key, MessageBar &bar, QObject *parent = nullptr);

    /// What the status line says about a write. Empty when the message bar of the open key says it instead.
    [[nodiscard]] static QString statusText(const WriteOutcome &outcome, bool isDeletion,
                                            const OpenKey &open);

    /// Another key is open: what was said is done with.
    void reset();
    /// Looks again at what there is to say. `comparing`: what overtook the edit is on screen already.
    void update(bool comparing);
    /// A write has ended anew: what was closed is worth saying again.
    void repeat();

    /// Says who has overtaken the edit.
    [[nodiscard]] QString cause() const;
    /// After a conflict without an edit. `%1` in `sentence` stands for who has changed the key.
    void sayNotWritten(const QString &sentence);
    /// Takes back what only spoke of the last step.
    void dismissPassing();

signals:
    void resolveRequested();
    void overwriteRequested();
    void putAsideRequested();
    void bringBackRequested();
    void saveAgainRequested();
    /// The session refused the write, being read-only.
    void unlockRequested();

private:
    enum class Topic { None, Passing, Overtaken, Deleted, Discarded, Failed, Unknown };
    struct Message
    {
        Topic topic = Topic::None;
        qint64 revision = 0;
        QString cause = {};
        friend bool operator==(const Message &, const Message &) = default;
    };

    [[nodiscard]] QList<Message> pending() const;
    [[nodiscard]] QString at(qint64 position) const;
    void say(const Message &message);
    void sayFailed(const WriteOutcome &outcome);
    void sayUnknown(const WriteOutcome &outcome);
    void offer(const QString &text, const char *name, void (KeyMessages::*request)());
    void closed();

    QSet<QByteArray> m_discarded; // keys that offer Undo, until they are edited again
    OpenKey &m_key;
    MessageBar &m_bar;
    Message m_shown;
    QList<Message> m_closed;
    bool m_comparing = false;
};

} // namespace etcdscope
