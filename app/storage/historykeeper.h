// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/keyspace.h"
#include "core/edit/savedwork.h"
#include "core/edit/workkeeper.h"

#include <QObject>

namespace etcdscope {

/// Saves the journal of a key space in its work file, and nothing else of the tab. The WorkKeeper gets stores
/// of its own for the rest, so edits that the file has already stay in it. Deleted when the key space closes.
class HistoryKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryKeeper)

public:
    /// Before keeper() starts, give it a source that has a key: without one it would write in the clear.
    HistoryKeeper(KeySpace &keys, const QString &path, QObject *parent);

    [[nodiscard]] WorkKeeper &keeper() { return m_keeper; }
    /// Has the edits from the time when the connection kept all its local data.
    [[nodiscard]] SavedWork storedWork() const;
    void removeStoredEdits();
    /// Deletes the file. Its edits move to the tab.
    void stop();

private:
    KeySpace &m_keys;
    PendingChanges m_stored;
    TemplateStore m_templates;
    WorkKeeper m_keeper;
};

} // namespace etcdscope
