// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QObject>

class QHBoxLayout;
class QToolButton;
class QWidget;

namespace etcdscope {

class CommandPlaces;
class FrameRow;
class KeyFacts;
class KeyLabel;
class LeaseNote;
class LeasePanel;
class Link;
class LockObserver;
class OpenKey;
class Remark;
class TimeToLivePanel;
class WriteTarget;

/// The row above the value of the open key: its path, its metadata, its TTL or lease, and its buttons. Also
/// has the notes about the key's lease and lock. The key page owns it, and places the row and the notes.
class KeyHeader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyHeader)

public:
    /// All are borrowed. `key` is of `link`.
    KeyHeader(OpenKey &key, WriteTarget &target, const CommandPlaces &actions, Link &link, QWidget &page);

    [[nodiscard]] FrameRow *row() const { return m_row; }
    [[nodiscard]] QWidget *lockNote() const;
    /// The notes about the TTL or lease, as far as the store has these.
    [[nodiscard]] QList<QWidget *> expiryNotes() const;
    /// The place in the row for the controls of the value's editor.
    [[nodiscard]] QHBoxLayout &valueTools() const { return *m_valueTools; }
    void setValueToolsVisible(bool isVisible);
    /// In a narrow row, the History button gives up its text for the path.
    void setNarrow(bool isNarrow);

    /// The path. It names the previous key until updateTitle() is called.
    [[nodiscard]] const KeyLabel &title() const { return *m_title; }
    void updateTitle();
    /// Shows the present metadata, TTL, lease and lock of the open key.
    void updateMetadata();
    [[nodiscard]] bool canEditTimeToLive() const { return m_lease || m_timeToLive; }
    /// Gives the focus to the field for the key's TTL, if canEditTimeToLive().
    void editTimeToLive();

signals:
    /// The user has clicked a folder in the path.
    void folderRequested(const QByteArray &prefix);

private:
    void fillRow(const CommandPlaces &actions);
    [[nodiscard]] QString stateText() const;

    OpenKey &m_key;
    const LockObserver *m_locks; // null if the store has no locks
    QToolButton *m_history;
    KeyLabel *m_title;
    KeyFacts *m_facts;
    TimeToLivePanel *m_timeToLive = nullptr; // where keys have one
    LeasePanel *m_lease = nullptr;           // where keys have leases
    LeaseNote *m_leaseNote = nullptr;        // in place of m_lease, in a snapshot
    Remark *m_lock = nullptr;
    FrameRow *m_row = nullptr;
    QWidget *m_valueToolBox = nullptr;
    QHBoxLayout *m_valueTools = nullptr;
};

} // namespace etcdscope
