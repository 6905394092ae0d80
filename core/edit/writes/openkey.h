// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/author.h"
#include "core/edit/writes/deletioncauses.h"
#include "core/edit/writes/draft.h"
#include "core/edit/writes/guard/consent.h"
#include "core/edit/writes/keywriter.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/store/accessrights.h"
#include "core/store/keystore.h"
#include "core/store/leases.h"

#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <map>
#include <optional>

namespace etcdscope {

class KeySpace;

/// The key that a panel shows: its value in the cluster, the person's edit, and changes by others.
///
/// Each edit becomes a draft of the key space at once. The draft stays until save() succeeds, discard() is
/// called, or the person types the former value again. A write continues when another key is opened. If the
/// write does not succeed, trouble() says so as soon as its key is open again.
///
/// While the feed is behind or overloaded, the index learns of changes late. Then the key is read every few
/// seconds.
class OpenKey final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OpenKey)

public:
    enum class State {
        Nothing, ///< no key is open
        Reading, ///< the key is being read for the first time
        Present, ///< the key exists; see current()
        Absent,  ///< the key did not exist when it was read last
        Failed,  ///< the key could not be read; see error()
    };

    /// `keys` is borrowed and must outlive this object.
    explicit OpenKey(KeySpace &keys, QObject *parent = nullptr);
    ~OpenKey() override;

    /// Opens another key. If several keys are opened quickly one after the other, only the first and the last
    /// one are read. That happens when the user holds down an arrow key.
    /// `known` is the key as it was read earlier. It is shown at once if the live tree confirms its revision.
    void open(const QByteArray &key, const std::optional<Entry> &known = {});
    void close();
    /// Reads the key again.
    void reload();
    /// While nobody can see the key, changes by others are not read. Showing it catches up.
    void setShown(bool isShown);

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// The key as it was read last; empty = it did not exist, or was not read yet.
    [[nodiscard]] const std::optional<Entry> &current() const { return m_current; }
    /// The position at which current() was read.
    [[nodiscard]] Position readAt() const { return m_readAt; }
    /// The time at which current() was read, as steadyNow().
    [[nodiscard]] qint64 readTime() const { return m_readTime; }
    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] StoreFeatures features() const;
    /// Whether the key was deleted while it was open.
    [[nodiscard]] bool wasDeleted() const { return m_wasDeleted; }
    /// Who has deleted the key, or else has changed it since the draft began.
    [[nodiscard]] Author author() const;

    /// The unsaved edit, or null.
    [[nodiscard]] const Draft *draft() const;
    /// The staged change of the key if it has a value, or null. Further edits begin with that value.
    [[nodiscard]] const Write *staged() const { return m_staged ? &m_staged->write : nullptr; }
    /// Whether value() is anything to show.
    [[nodiscard]] bool hasValue() const { return m_state == State::Present || draft() || staged(); }
    /// The key as it was when the edit began, or else as it is now. save() compares the key with it.
    [[nodiscard]] Entry base() const;
    /// The value of the draft, or else the staged value, or else the value in the cluster.
    [[nodiscard]] QByteArray value() const;
    /// Whether somebody else has changed the key since the draft began.
    [[nodiscard]] bool isOvertaken() const;
    [[nodiscard]] bool isWriting() const;
    /// The outcome of the last write of this key if it did not succeed, or null.
    [[nodiscard]] const WriteOutcome *trouble() const;
    void forgetTrouble();

    /// Sets the user's rights, if they are known. They only serve to explain; every write is
    /// tried nevertheless.
    void setRights(const std::optional<AccessRights> &rights);
    /// Whether the user may write the key. True if the rights are unknown.
    [[nodiscard]] bool mayWrite() const { return !m_rights || m_rights->mayWrite(m_key); }

    /// Creates a draft when the person begins to type. So a change by somebody else cannot replace the text.
    /// edit() follows with the new value.
    void startEdit();
    /// Puts a new value into the draft. If the value equals that of the cluster, the draft is removed.
    /// With Draft::unencodedText it always stays.
    void edit(const QByteArray &value, const std::optional<QByteArray> &unencodedText = {});
    /// Removes the draft. bringBack() restores it, also after other keys were open.
    void discard();
    [[nodiscard]] bool canBringBack() const;
    void bringBack();
    /// Accepts the present key of the cluster as the base of the draft. The next save() overwrites that key.
    void rebase();

    /// The write that save() would send. Requires a draft. With `overwrites`, it is as after rebase().
    [[nodiscard]] Write saving(bool overwrites = false) const;
    /// Writes the draft if the key in the cluster still equals base(). Creates the key if it did not exist.
    /// Returns the id of the run; 0 = nothing is written.
    quint64 save(const Consent &consent = {});
    /// Writes current() again if the cluster still has it, so that watchers get an event. The lease stays.
    void writeAgain();
    /// Moves the draft to the stage. Returns false if it stays; see PendingChanges::stageEdits().
    bool stage(bool isVerbatim = false);
    /// Deletes a key if the cluster still has it with the revision of `entry`.
    void remove(const Entry &entry, const Consent &consent = {});
    /// Deletes a key that the user may not read, whatever its value is.
    void removeUnread(const QByteArray &key, const Consent &consent = {});

signals:
    /// Another key was opened, or everything about the open key may have changed.
    void opened();
    /// value() has changed, and edit() was not the reason.
    void valueReplaced();
    /// The draft was edited outside of the editor; see PendingChanges::replaceEdit().
    void draftReplaced();
    /// Anything but value() has changed, such as current(), draft(), isOvertaken() or isWriting().
    void factsChanged();
    /// Somebody else has changed the key, and value() now has the new value, as there was no draft.
    void followed(qint64 fromRevision);
    /// A write that this object started has ended, for the open key or for an earlier one.
    void written(const etcdscope::WriteOutcome &outcome, bool isDeletion);

private:
    /// A write that was started here.
    struct Writing
    {
        Write write;
        Call<WriteOutcome> outcome;
        SharedChange staged; ///< the write includes this change
    };

    void findStaged();
    [[nodiscard]] bool isCurrent(const Entry &entry) const;
    void startReading();
    void received(Result<ReadResult> result);
    [[nodiscard]] bool isOfAnotherHistory(const ReadResult &read) const;
    void take(const std::optional<Entry> &entry, Position at);
    [[nodiscard]] bool settleUnknown();
    void followSameValue();
    void compareWithIndex();
    void feedChanged();
    void pollIfBehind();
    [[nodiscard]] Entry former() const;
    void askForLease();
    void setState(State state);
    quint64 write(const Write &write, const Consent &consent);
    void writeFinished(const WriteOutcome &outcome);
    void takeOutcome(const WriteOutcome &outcome, const std::optional<QByteArray> &wrote);

    KeySpace &m_keys;
    std::optional<AccessRights> m_rights;
    QByteArray m_key;
    State m_state = State::Nothing;
    std::optional<Entry> m_current;
    std::optional<Error> m_error;
    SharedChange m_staged;
    Position m_readAt;
    qint64 m_readTime = 0;
    bool m_wasDeleted = false;
    Entry m_last;                         // the key before it was deleted
    std::optional<Author> m_leaseVerdict; // what the lease of the deleted key tells
    Call<DeletionCause> m_askingLease;
    bool m_readAgain = false;
    bool m_isShown = true;
    bool m_isInDoubt = false; // the feed was interrupted, and a restored backup can have the same revisions
    Call<ReadResult> m_reading;
    QTimer m_settle; // until no other key is opened any more
    QTimer m_again;  // between two reads of a key that changes all the time
    QTimer m_poll;   // until the next read while the index is behind
    QElapsedTimer m_sinceChoice;
    std::map<QByteArray, Writing> m_writing; // by key
    QHash<QByteArray, WriteOutcome> m_troubles;
};

} // namespace etcdscope
