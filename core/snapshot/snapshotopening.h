// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/snapshotfault.h"
#include "core/store/services.h"

#include <QObject>

#include <memory>
#include <optional>

namespace etcdscope {

struct SnapshotContents;
struct SnapshotProgress;

/// Opens a snapshot of etcdctl, or the file member/snap/db of a stopped member, packed or not. A worker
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
    explicit SnapshotOpening(const QString &path, QObject *parent = nullptr);
    ~SnapshotOpening() override;

    /// How much of the file is read, from 0 to 1.
    [[nodiscard]] double progress() const;
    /// Whether progress() is that of unpacking, after which it starts again.
    [[nodiscard]] bool isUnpacking() const;
    /// After finished(): why the file could not be opened.
    [[nodiscard]] const std::optional<SnapshotFault> &fault() const { return m_fault; }
    /// After finished() without a fault. See snapshotServices(). They may outlive this object.
    [[nodiscard]] Services services() const;

signals:
    /// Emitted once, from the event loop. A slot may destroy this object.
    void finished();

private:
    const std::shared_ptr<SnapshotProgress> m_progress;
    const std::shared_ptr<SnapshotContents> m_contents; // the worker's until finished()
    std::optional<SnapshotFault> m_fault;
};

} // namespace etcdscope
