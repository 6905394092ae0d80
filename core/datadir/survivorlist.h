// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/datadir/survivorcomparison.h"

#include <QObject>
#include <QStringList>

#include <atomic>
#include <memory>
#include <vector>

namespace etcdscope {

struct SnapshotProgress;

/// Collects the survivors of a lost quorum, and keeps their comparison up to date. Workers read the folders,
/// one at a time, and compare. The caller owns the list, and destroying it cancels the work.
class SurvivorList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SurvivorList)

public:
    enum class Refusal { NoMember, SeveralMembers, SeveralInArchive, Unreadable };

    explicit SurvivorList(QObject *parent = nullptr);
    ~SurvivorList() override;

    /// Adds a survivor, or replaces the one with the same path and id.
    void add(const Survivor &survivor);
    /// Reads a data directory or an archive of one, and adds it. Of a folder with up to five data
    /// directories, adds all.
    void read(const QString &path);
    void remove(const Survivor &survivor);
    /// Drops the folders that are not read yet.
    void stopReading();

    /// The folder that is being read; empty = none.
    [[nodiscard]] QString reading() const { return m_waiting.value(0); }
    /// How much of it is read, from 0 to 1.
    [[nodiscard]] double progress() const;
    /// comparison() lacks a survivor or a change.
    [[nodiscard]] bool isBusy() const { return !m_waiting.isEmpty() || m_comparing.isActive(); }
    [[nodiscard]] const SurvivorComparison &comparison() const { return m_comparison; }

signals:
    /// comparison(), reading() or isBusy() has changed.
    void changed();
    /// `detail` is technical and untranslated, and may be empty.
    void refused(const QString &path, etcdscope::SurvivorList::Refusal why, const QString &detail);

private:
    void readNext();
    void compare();

    std::vector<Survivor> m_survivors;
    SurvivorComparison m_comparison;
    QStringList m_waiting;
    std::shared_ptr<SnapshotProgress> m_progress;
    std::shared_ptr<std::atomic<bool>> m_isOutdated; // of the comparison that is being made
    Call<void> m_reading;
    Call<void> m_comparing;
};

} // namespace etcdscope
