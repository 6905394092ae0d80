// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/storedfiles.h"
#include "core/base/async/call.h"
#include "core/client/snapshot/snapshotfault.h"
#include "core/store/recovery.h"
#include "core/store/services.h"

#include <QObject>

#include <memory>
#include <optional>

namespace etcdscope {

struct SnapshotProgress;

/// Opens what readStoredFiles() reads: a snapshot, a database or a data directory, packed or not. A worker
/// starts to read it at once. The caller owns the object, and destroying it cancels the work.
///
///     connect(opening, &SnapshotOpening::finished, this, [opening] {
///         if (!opening->fault())
///             show(std::make_unique<Session>(settings, opening->services()));
///     });
class SnapshotOpening final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotOpening)

public:
    explicit SnapshotOpening(const QString &path, const RecoveryChoice &choice = {},
                             QObject *parent = nullptr, FileOpening open = nullptr);

    /// How much of the file is read, from 0 to 1.
    [[nodiscard]] double progress() const;
    /// Whether progress() is that of unpacking, after which it starts again.
    [[nodiscard]] bool isUnpacking() const;
    /// After finished(): why the file could not be opened.
    [[nodiscard]] const std::optional<SnapshotFault> &fault() const { return m_files.fault; }
    /// After finished() without a fault. Null for a snapshot. memberFilesOf() gives the same of the services.
    [[nodiscard]] const std::shared_ptr<const MemberFiles> &member() const { return m_files.member; }
    /// After finished() without a fault. See snapshotServices(). They may outlive this object.
    [[nodiscard]] Services services() const;

signals:
    /// Emitted once, from the event loop. A slot may destroy this object.
    void finished();

private:
    const std::shared_ptr<SnapshotProgress> m_progress;
    StoredFiles m_files;
    Call<void> m_reading;
};

} // namespace etcdscope
