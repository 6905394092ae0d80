// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>
#include <QTimer>

#include <memory>

namespace etcdscope {

class StoredFile;
struct SavedTimeline;

/// The file of one connection's timeline. Workers read and write it. Of all stores with the same path, in
/// this program and in others, one writes; the others only read, and one of them takes over when it ends. A
/// file that cannot be read is renamed, never overwritten. A write that is under way outlives the object.
class TimelineStore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineStore)

public:
    enum class Problem { Damaged, Newer, NotWritten };

    explicit TimelineStore(const QString &path);
    ~TimelineStore() override;

    /// opened() follows within a second.
    void open();
    /// Does nothing unless isWriter().
    void save(SavedTimeline saved);
    /// Deletes the file, and writes no more.
    void withdrawConsent();

    [[nodiscard]] bool isWriter() const { return m_isWriter; }
    /// It is the writer, and the last write has not failed.
    [[nodiscard]] bool isKept() const { return m_isWriter && !m_hasFailed; }

signals:
    /// Comes once. `saved` is empty if there was no usable file. The receiver may move from it.
    void opened(etcdscope::SavedTimeline &saved);
    /// The former writer has ended, and has left `saved`.
    void tookOver(const etcdscope::SavedTimeline &saved);
    void keptChanged();
    /// `detail` names the file, for Damaged and Newer by its new name. NotWritten comes once for a run of
    /// failures.
    void problemFound(etcdscope::TimelineStore::Problem problem, const QString &detail);

private:
    struct Attempt;

    [[nodiscard]] static Attempt load(StoredFile &file, bool readsAnyway);
    void claim();
    void take(Attempt &attempt);
    void noteFailure(const QString &detail);

    const std::shared_ptr<StoredFile> m_file; // shared with the workers
    QTimer m_retry;
    int m_attempts = 0;
    bool m_isOpen = false;
    bool m_isWriter = false;
    bool m_hasFailed = false;
};

} // namespace etcdscope
