// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stage.h"
#include "ui/keys/editor/keytabbar.h"

#include <QByteArrayList>
#include <QHash>
#include <QObject>

#include <chrono>
#include <optional>

namespace etcdscope {

class CommandPlaces;
class KeyPanel;
class OpenKey;

/// Switches, closes and reopens the tabs of keys and folders, and undoes a discard. A closed tab's edit
/// stays. Owned by the view.
class KeyTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTabs)

public:
    using Clock = std::chrono::steady_clock;

    KeyTabs(KeyPanel &panel, OpenKey &key, const CommandPlaces &actions, QObject *parent);

    /// Opens the key in its tab, or in the preview tab. `listed` is the entry that the tree has cached.
    void open(const QByteArray &key, const std::optional<Entry> &listed = {});
    /// Shows the tab `offset` places to the right, wrapping around. At least one tab must exist.
    void showAdjacentTab(int offset);
    void close(const QList<KeyTab> &tabs);
    [[nodiscard]] bool canReopen() const { return !m_closed.isEmpty(); }
    /// When the key that reopen() brings back was closed. Requires canReopen().
    [[nodiscard]] Clock::time_point lastClosedAt() const { return m_closed.last().time; }
    void reopen();
    /// The keys that can be reopened, the latest last.
    [[nodiscard]] QByteArrayList closedKeys() const;
    /// Lets reopen() bring back these keys, as if they had just been closed.
    void addClosedKeys(const QByteArrayList &keys);
    [[nodiscard]] bool canUndoDiscard() const { return !m_discarded.isEmpty(); }
    void undoDiscard();

signals:
    /// Asks the navigator to show this key or folder. For a key, the navigator then calls open().
    void showRequested(const etcdscope::KeyTab &tab, bool focusesValue);
    void lastTabClosed();
    /// The open key was renamed to `key` while the panel showed something else.
    void openKeyRenamed(const QByteArray &key);
    /// The tabs, canReopen() or canUndoDiscard() may have changed.
    void changed();

private:
    struct ClosedKey
    {
        KeyTab tab;
        Clock::time_point time;
    };

    void updateUndoState();
    void renameTabs(const Stage::Renames &renames);

    OpenKey &m_key;
    KeyTabBar &m_bar;
    QHash<QByteArray, std::optional<Entry>> m_entries; // each tab's key as it was last read
    QList<ClosedKey> m_closed;                         // oldest first
    QByteArrayList m_discarded;                        // keys with a discarded edit, oldest first
};

} // namespace etcdscope
