// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/keyspace.h"
#include "core/edit/savedwork.h"
#include "core/edit/workkeeper.h"

#include <QObject>

namespace etcdscope {

/// Saves only the journal of a key space in its work file. The WorkKeeper gets separate edits and templates,
/// so those in the file stay there, and the tab's are not saved. Deleted when the key space closes.
class HistoryKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryKeeper)

public:
    /// Give keeper() a WorkKeySource that has a key before it starts, or it writes the file unencrypted.
    HistoryKeeper(KeySpace &keys, const QString &path, QObject *parent);

    [[nodiscard]] WorkKeeper &keeper() { return m_keeper; }
    /// The file's contents. They can include edits from a time when the connection still saved edits.
    [[nodiscard]] SavedWork storedWork() const;
    void removeStoredEdits();
    /// Deletes the work file, and moves the edits that it had into the tab.
    void stop();

private:
    KeySpace &m_keys;
    PendingChanges m_stored;
    TemplateStore m_templates;
    WorkKeeper m_keeper;
};

} // namespace etcdscope
