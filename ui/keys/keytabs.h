// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QByteArrayList>
#include <QHash>
#include <QObject>

#include <optional>

class QAction;

namespace etcdscope {

class ActionRegistry;
class BulkRun;
class KeySpaceView;
class KeyTabBar;
class OpenKey;

/// The commands of the key tabs: switching, closing and reopening them, and Undo Discard. Closing a tab never
/// discards its edit. Owned by the view.
class KeyTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTabs)

public:
    /// All are borrowed.
    KeyTabs(KeySpaceView &view, OpenKey &key, ActionRegistry &registry);

    /// Opens the key in its tab, or in the preview tab. `listed` is the key as its row has it, see
    /// OpenKey::open().
    void open(const QByteArray &key, const std::optional<Entry> &listed = {});

signals:
    /// The view shall show this key, and call open() for it.
    void showRequested(const QByteArray &key, bool focusesValue);
    void lastClosed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addActions(KeySpaceView &view, ActionRegistry &registry);
    void updateActions();
    void step(int offset);
    void close(const QByteArrayList &keys);
    void undoDiscard();
    void followRename(const BulkRun &run);

    OpenKey &m_key;
    KeyTabBar &m_bar;
    QHash<QByteArray, std::optional<Entry>> m_entries; // of the tabs, as they were read last
    QByteArrayList m_closed;                           // the latest last
    QByteArrayList m_discarded;                        // the same
    QList<QAction *> m_needTabs;
    QList<QAction *> m_needCurrent;
    QAction *m_reopen = nullptr;
    QAction *m_undoDiscard = nullptr;
};

} // namespace etcdscope
