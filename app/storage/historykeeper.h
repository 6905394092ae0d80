// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workkeeper.h"

#include <QObject>

namespace etcdscope {

/// Saves a tab's change history in its work file, but not its edits or templates. Any edits and templates
/// that the file already has stay in it unchanged. Deletes itself when the key space closes.
class HistoryKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryKeeper)

public:
    /// Before keeper() starts, give it a WorkKeySource with an encryption key, or the file is unencrypted.
    HistoryKeeper(KeySpace &keys, const QString &path, QObject *parent);

    [[nodiscard]] WorkKeeper &keeper() { return m_keeper; }
    /// The file's contents. They can include edits from a time when the connection still saved edits.
    [[nodiscard]] SavedWork storedWork() const;
    void removeStoredEdits();
    /// Deletes the work file, and moves the edits that it had into the tab.
    void stopAndMoveEditsToTab();

private:
    KeySpace &m_keys;
    PendingChanges m_stored;
    TemplateStore m_templates;
    WorkKeeper m_keeper;
};

} // namespace etcdscope
