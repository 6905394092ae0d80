// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"
#include "core/store/keyranges.h"
#include "core/store/services.h"

#include <QObject>
#include <QString>

#include <memory>

namespace etcdscope {

class FileComparison;
class KeySource;
class KeySpace;
class SnapshotOpening;

/// Opens a snapshot or an exported key file, detected by content, and compares the present keys with it.
/// Destroying the object cancels its work.
class BaselineFile final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BaselineFile)

public:
    /// Starts at once. An empty `folder` means all keys.
    BaselineFile(QString path, KeySpace &present, QByteArray folder);
    ~BaselineFile() override;

    [[nodiscard]] qint64 comparedKeyCount() const;
    /// After finished(): sentences about what the file does not cover. Empty if there is nothing to say.
    [[nodiscard]] QString limitsText() const;

signals:
    // Exactly one of these signals is emitted. A problem with the file itself gives unreadable(). For the
    // other errors, see FileComparison::finished().
    void finished(const etcdscope::Result<etcdscope::PastChanges> &changes);
    void unreadable(const QString &reason);

private:
    void readOpenedFile();
    void readSnapshot();
    void compare(std::unique_ptr<KeySource> file);
    [[nodiscard]] QString failureText() const;
    [[nodiscard]] QString name() const;

    const QString m_path;
    KeySpace &m_present;
    const QByteArray m_folder;
    const KeyRanges m_ranges;
    Position m_now;
    std::unique_ptr<SnapshotOpening> m_opening;
    Services m_services;                          // the snapshot's; its key store has moved to m_snapshot
    std::unique_ptr<KeySpace> m_snapshot;         // borrows from m_services
    std::unique_ptr<FileComparison> m_comparison; // borrows m_snapshot
};

} // namespace etcdscope
