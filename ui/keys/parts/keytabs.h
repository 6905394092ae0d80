// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stage.h"

#include <QByteArrayList>
#include <QHash>
#include <QObject>

#include <chrono>
#include <optional>

namespace etcdscope {

class CommandPlaces;
class KeyPanel;
class KeyTabBar;
class OpenKey;

/// Switches, closes and reopens the key tabs, and undoes a discard. Closing a tab never
/// discards its edit. Owned by the view.
class KeyTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTabs)

public:
    using Clock = std::chrono::steady_clock;

    /// All are borrowed.
    KeyTabs(KeyPanel &panel, OpenKey &key, const CommandPlaces &actions, QObject *parent);

    /// Opens the key in its tab, or in the preview tab. `listed` is the key as its row has it, see
    /// OpenKey::open().
    void open(const QByteArray &key, const std::optional<Entry> &listed = {});
    /// Goes this many tabs to the right. Requires a tab.
    void step(int offset);
    void close(const QByteArrayList &keys);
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
    /// The view shall show this key, and call open() for it.
    void showRequested(const QByteArray &key, bool focusesValue);
    void lastClosed();
    /// The open key has got this name while the panel shows something else.
    void openKeyRenamed(const QByteArray &key);
    /// The tabs, canReopen() or canUndoDiscard() may have changed.
    void changed();

private:
    struct ClosedKey
    {
        QByteArray key;
        Clock::time_point time;
    };

    void update();
    void followRenames(const Stage::Renames &renames);

    OpenKey &m_key;
    KeyTabBar &m_bar;
    QHash<QByteArray, std::optional<Entry>> m_entries; // of the tabs, as they were read last
    QList<ClosedKey> m_closed;                         // the latest last
    QByteArrayList m_discarded;                        // the same
};

} // namespace etcdscope
