// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/write.h"
#include "core/store/entry.h"

#include <QHash>
#include <QObject>

#include <memory>
#include <optional>

namespace etcdscope {

class KeptMasks;

/// An edit that is not saved yet.
struct Draft
{
    QByteArray key;
    Entry base;         ///< the key as it was when the edit began; saving compares the key with it
    bool isNew = false; ///< the key did not exist; `base` has only the expiry that it had before
    QByteArray value;
    /// For a new key that was unstaged: how it was to expire.
    LeaseChoice lease = {};
    TimeToLive timeToLive = {};
    /// Decoded text that has an error and cannot be encoded. `value` is from before that error, and must not
    /// be saved.
    std::optional<QByteArray> unencodedText = {};

    /// The write that saves the edit.
    [[nodiscard]] Write write() const;
    /// Returns the edit as one of `now`, which it then overwrites; empty = it creates the key again.
    [[nodiscard]] Draft rebased(const std::optional<Entry> &now) const;
};

/// The fields of the New Key form, as typed. They need not be valid.
struct NewKeyDraft
{
    QString name = {};
    QByteArray value = {};
    QString timeToLive = {};
    QString lease = {};
    qint32 kind = 0; ///< key, in-order key or directory

    [[nodiscard]] bool isEmpty() const { return name.isEmpty() && value.isEmpty(); }
    bool operator==(const NewKeyDraft &) const = default;
};

/// The unsaved edits of one key space, at most one for each key. Only the user removes a draft. Changes in
/// the cluster, another selection or a lost connection never do. PendingChanges owns the store, and only that
/// class changes it.
class DraftStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DraftStore)

public:
    explicit DraftStore(QObject *parent = nullptr);

    [[nodiscard]] const Draft *find(const QByteArray &key) const;
    [[nodiscard]] bool contains(const QByteArray &key) const { return m_drafts.contains(key); }
    [[nodiscard]] qsizetype size() const { return m_drafts.size(); }
    [[nodiscard]] QList<QByteArray> keys() const { return m_drafts.keys(); }

    /// Adds or replaces the draft of `draft.key`.
    void put(const Draft &draft);
    /// Adds a draft from an earlier run of the program. Returns false, and changes nothing, if the key
    /// already has a draft.
    bool restore(const Draft &draft);
    void remove(const QByteArray &key);
    /// As put(), for an edit that was made outside of the key's editor. The editor shows it as one undo step.
    void replace(const Draft &draft);
    /// Asks all editors for the text that they still hold back. Call it before saving, staging or discarding.
    /// The editors hand the text to PendingChanges, so a pointer from find() does not survive this call.
    void collect(const QByteArray &key) const { emit collecting(key); }

    /// Removes the draft, and remembers it in memory for undoDiscard().
    void discard(const QByteArray &key);
    /// Remembers a draft that is about to be replaced, as if it had been discarded. replace() does that by
    /// itself if the base changes.
    void remember(const Draft &draft);
    /// The latest discarded or remembered draft with this value, or null.
    [[nodiscard]] const Draft *findDiscarded(const QByteArray &key, const QByteArray &value) const;
    [[nodiscard]] bool canUndoDiscard(const QByteArray &key) const { return m_discarded.contains(key); }
    /// Brings back the draft of this key that was discarded last. A present draft counts as discarded then.
    void undoDiscard(const QByteArray &key);

    [[nodiscard]] const NewKeyDraft &newKey() const { return m_newKey; }
    void setNewKey(const NewKeyDraft &draft);
    /// As restore(). Returns false if the form has other text already.
    bool restoreNewKey(const NewKeyDraft &draft);

    /// The masks that the edits and staged changes keep. Editors add to them. Never null.
    [[nodiscard]] const std::shared_ptr<KeptMasks> &masks() const { return m_masks; }

    /// Sets whether the drafts are saved in a file and so survive the end of the program.
    void setKept(bool kept);
    [[nodiscard]] bool isKept() const { return m_kept; }

signals:
    /// A draft was added or removed, or has another value.
    void changed(const QByteArray &key);
    /// A draft from an earlier run of the program was added.
    void restored(const QByteArray &key);
    void keptChanged();
    /// After changed(), if replace() or undoDiscard() was the reason.
    void replaced(const QByteArray &key);
    /// After changed(), if discard() was the reason.
    void discarded(const QByteArray &key);
    /// See collect(). Receivers update the draft before they return.
    void collecting(const QByteArray &key) const;
    void newKeyChanged();
    void newKeyRestored();

private:
    QHash<QByteArray, Draft> m_drafts;
    QHash<QByteArray, QList<Draft>> m_discarded; // the latest last
    NewKeyDraft m_newKey;
    const std::shared_ptr<KeptMasks> m_masks;
    bool m_kept = false;
};

} // namespace etcdscope
