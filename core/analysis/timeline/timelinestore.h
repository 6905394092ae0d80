// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>
#include <QTimer>

#include <memory>

namespace etcdscope {

class StoredFile;
struct SavedTimeline;

/// The file of one connection's timeline, which workers read and write. Of all stores with the same path, in
/// any process, only one is the writer. The others only read, and one of them takes over when the writer
/// ends. An unreadable file is renamed, never overwritten. A running write outlives this object.
class TimelineStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineStore)

public:
    enum class Problem { Damaged, Newer, NotWritten };

    explicit TimelineStore(const QString &path);
    ~TimelineStore() override;

    /// Starts to read the file. opened() follows within a second.
    void open();
    void save(SavedTimeline saved);
    /// Deletes the file, and writes no more.
    void withdrawConsent();

    [[nodiscard]] bool isWriter() const { return m_isWriter; }
    /// Whether this store is the file's writer, and its last write has not failed.
    [[nodiscard]] bool isSavingToDisk() const { return m_isWriter && !m_hasFailed; }

signals:
    /// Emitted once. `saved` is empty if there was no usable file. The receiver may move from it.
    void opened(etcdscope::SavedTimeline &saved);
    /// The previous writer has ended, and this store takes over. `saved` is the file as that writer left it.
    void tookOverAsFileWriter(const etcdscope::SavedTimeline &saved);
    void savingToDiskChanged();
    /// `detail` names the file. For Damaged and Newer the file was renamed, and `detail` has the new name.
    /// NotWritten is emitted once for consecutive failures.
    void problemFound(etcdscope::TimelineStore::Problem problem, const QString &detail);

private:
    struct Attempt;

    [[nodiscard]] static Attempt load(StoredFile &file, bool readsAnyway);
    void tryToBecomeWriter();
    void applyLoadAttempt(Attempt &attempt);
    void reportWriteFailure(const QString &detail);

    const std::shared_ptr<StoredFile> m_file;
    QTimer m_retry;
    int m_attempts = 0;
    bool m_isOpen = false;
    bool m_isWriter = false;
    bool m_hasFailed = false;
};

} // namespace etcdscope
