// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/survivorcomparison.h"
#include "core/base/async/call.h"

#include <QObject>
#include <QStringList>

#include <memory>
#include <vector>

namespace etcdscope {

struct SnapshotProgress;

/// Collects the survivors of a lost quorum, and keeps their comparison up to date. Reading, one folder at a
/// time, and comparing run on workers. The caller owns the list, and destroying it cancels the work.
class SurvivorList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SurvivorList)

public:
    enum class Refusal { NoMember, SeveralMembers, SeveralInArchive, Unreadable };

    explicit SurvivorList(QObject *parent = nullptr);

    /// Adds a survivor, or replaces the one with the same path. Running members are matched by member ID.
    void add(const Survivor &survivor);
    /// Reads a data directory or an archive of one, and adds it. If `path` contains up to five data
    /// directories, adds all of them.
    void queueDataDirectoryRead(const QString &path);
    void remove(const Survivor &survivor);
    void stopReading();

    [[nodiscard]] QString pathBeingRead() const { return m_waiting.value(0); }
    /// The progress of reading the current folder, from 0 to 1.
    [[nodiscard]] double progress() const;
    /// Whether comparison() is out of date, because a folder is being read or a comparison is running.
    [[nodiscard]] bool isBusy() const { return !m_waiting.isEmpty() || m_comparing.isActive(); }
    [[nodiscard]] const SurvivorComparison &comparison() const { return m_comparison; }

signals:
    /// comparison(), pathBeingRead() or isBusy() has changed.
    void changed();
    /// `detail` is technical and untranslated, and may be empty.
    void dataDirectoryRejected(const QString &path, etcdscope::SurvivorList::Refusal why,
                               const QString &detail);

private:
    void readNext();
    void compare();

    std::vector<Survivor> m_survivors;
    SurvivorComparison m_comparison;
    QStringList m_waiting;
    std::shared_ptr<SnapshotProgress> m_progress;
    Call<void> m_reading;
    Call<void> m_comparing;
};

} // namespace etcdscope
