// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"
#include "core/history/revisions/keychange.h"
#include "core/history/revisions/keytimeline.h"
#include "ui/widgets/cutlabel.h"

#include <QObject>
#include <QStringList>

#include <vector>

namespace etcdscope {

class KeySpace;
class LogHistory;

/// What a History is about.
struct HistoryScope
{
    QByteArray name = {}; ///< the key, or the prefix of the folder; empty = all keys
    bool isKey = false;

    friend bool operator==(const HistoryScope &, const HistoryScope &) = default;
};

/// Finds the changes for a History, and says what they may lack. The changes of a key are found by reads and
/// those of a folder by a replay, so there is a subclass for each. Destroying it ends all reading.
class ChangeSource : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeSource)

public:
    /// The revisions that the user has asked for; 0 = any.
    struct Wanted
    {
        qint64 after = 0;
        qint64 upTo = 0;
        qint64 selected = 0;
    };
    struct Status
    {
        QStringList notes = {};
        QString link = {}; ///< the label for followLink(); empty = there is nothing to do
    };

    [[nodiscard]] const HistoryScope &scope() const { return m_scope; }
    /// Oldest first. A "place" is an index into this list.
    [[nodiscard]] virtual const std::vector<KeyVersion> &changes() const = 0;
    /// Whether older changes may still come.
    [[nodiscard]] virtual bool isReading() const = 0;
    [[nodiscard]] virtual HistorySpan span() const = 0;
    /// The revision after which no change is missing; 0 while that is not known.
    [[nodiscard]] virtual qint64 startRevision() const { return span().oldest; }
    [[nodiscard]] virtual Status status(const Wanted &wanted) const = 0;
    virtual void followLink(const Wanted &wanted) = 0;
    /// Describes the whole list. If empty, the number of rows will do.
    [[nodiscard]] virtual QList<Fact> facts() const { return {}; }
    /// The place to select at first. There must be a change.
    [[nodiscard]] virtual size_t initialPlace() const { return changes().size() - 1; }
    /// Whether reading the same changes again could delay other clients.
    [[nodiscard]] virtual bool isCostly() const { return false; }
    /// Catches up with what has happened while the History was hidden.
    virtual void refresh() {}
    /// Null except for a key in a data directory.
    [[nodiscard]] virtual LogHistory *log() const { return nullptr; }

    /// Returns the version that the change has replaced. Null if it is not listed, or if the store has to be
    /// asked, because a folder's list may have gaps.
    [[nodiscard]] const KeyVersion *versionBefore(size_t place) const;
    /// Loading means that the store has it. A value in a WAL is Unknown here.
    [[nodiscard]] PastValue stateAfter(const KeyVersion &version) const;
    [[nodiscard]] KeyChange changeAt(size_t place) const;

signals:
    /// The last `count` of changes() are new, and the others have kept their places.
    void changesAppended(size_t count);
    void changesReplaced();
    void stateChanged();

protected:
    ChangeSource(KeySpace &keys, HistoryScope scope);

    KeySpace &m_keys;

private:
    [[nodiscard]] bool isStored(const KeyVersion &version) const;

    const HistoryScope m_scope;
};

} // namespace etcdscope
