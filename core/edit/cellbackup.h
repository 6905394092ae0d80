// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"

#include <QObject>

#include <optional>

namespace etcdscope {

class PendingChanges;

/// The edit that the text in an open table cell would make. It is no pending change yet, so only the work
/// file has it. After a crash, it comes back as an unsaved edit of its key.
class CellBackup final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CellBackup)

public:
    /// Returns the one backup of a key space. `pending` owns it.
    [[nodiscard]] static CellBackup &of(PendingChanges &pending);

    [[nodiscard]] const std::optional<Draft> &draft() const { return m_draft; }
    void setDraft(std::optional<Draft> draft);

signals:
    void changed();

private:
    explicit CellBackup(PendingChanges &pending);

    std::optional<Draft> m_draft;
};

} // namespace etcdscope
