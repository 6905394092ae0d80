// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotsaving.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/base/async/background.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <atomic>

namespace etcdscope {

struct SnapshotSaving::Shared
{
    SnapshotProgress progress;
    std::atomic<Step> step = Step::Reading;
};

SnapshotSaving::SnapshotSaving(const QString &source, const RecoveryChoice &choice, const QString &path,
                               QObject *parent)
    : Job(Type::Snapshot, State::Running, parent)
    , m_shared(std::make_shared<Shared>())
{
    m_shared->progress.stop = m_stopSource.token();
    inBackground(
        this, [source, choice, path, shared = m_shared] { return save(source, choice, path, *shared); },
        [this](const Outcome &outcome) {
            m_outcome = outcome;
            if (!outcome.fault && !outcome.error)
                setState(State::Finished);
            else
                setState(m_stopSource.isStopped() ? State::Stopped : State::Failed);
        });
}

SnapshotSaving::Outcome SnapshotSaving::save(const QString &source, const RecoveryChoice &choice,
                                             const QString &path, Shared &shared)
{
    StoredFiles files = readStoredFiles(source, choice, shared.progress);
    if (files.fault)
        return {.fault = files.fault};

    shared.progress.done = 0;
    shared.step = Step::Writing;
    Outcome outcome{.step = Step::Writing, .source = files.contents->facts};
    const Result<WrittenSnapshot> written = writeSnapshot(
        *files.contents, files.member ? files.member->replay->usersWithoutPassword() : QByteArrayList(), path,
        shared.progress);
    if (!written) {
        outcome.error = written.error();
        return outcome;
    }
    outcome.written = written.value();
    if (files.member) // the member list in the database may be stale
        outcome.written.members = files.member->members;

    files = {}; // free the source's memory first, because checking the new file needs as much again
    shared.step = outcome.step = Step::Checking;
    if (const Result<void> checked = checkWrittenSnapshot(path, outcome.written, shared.progress); !checked)
        outcome.error = checked.error();
    return outcome;
}

SnapshotSaving::Step SnapshotSaving::step() const
{
    return m_shared->step;
}

qint64 SnapshotSaving::progress() const
{
    return m_shared->progress.done;
}

qint64 SnapshotSaving::total() const
{
    return m_shared->progress.total;
}

void SnapshotSaving::stop()
{
    if (state() != State::Running)
        return;
    m_stopSource.stop();
    setState(State::Stopping);
}

} // namespace etcdscope
