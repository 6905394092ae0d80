// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/maintenance/snapshotsave.h"

#include "core/base/async/background.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/wholefile.h"

#include <QThreadPool>

#include <optional>
#include <utility>

namespace etcdscope {

struct SnapshotSave::File
{
    std::optional<WholeFile::Writer> writer;
    Result<void> written; // of the last piece
};

SnapshotSave::SnapshotSave(std::unique_ptr<SnapshotStream> stream, const QString &path)
    : Job(Type::Snapshot, State::Running)
    , m_file(std::make_shared<File>())
    , m_receiver(std::move(stream),
                 [file = m_file, path](const SnapshotReceiver::Piece &piece) {
                     if (!file->writer)
                         file->writer.emplace(path, WholeFile::Rights::Owner);
                     file->written = file->writer->append(piece.bytes);
                     return file->written.ok();
                 })
    , m_path(path)
{
    connect(&m_receiver, &SnapshotReceiver::finished, this, &SnapshotSave::takeOutcome);
}

SnapshotSave::~SnapshotSave()
{
    dropFile();
}

void SnapshotSave::stop()
{
    if (isActive() && !m_isNaming)
        end(State::Stopped);
}

void SnapshotSave::takeOutcome(SnapshotReceiver::Outcome outcome)
{
    switch (outcome) {
    case SnapshotReceiver::Outcome::Whole:
        m_isChecked = true;
        return finishFile();
    case SnapshotReceiver::Outcome::NotReceived:
        return fail(Failure::NotReceived, m_receiver.error());
    case SnapshotReceiver::Outcome::Damaged:
        return fail(Failure::Damaged);
    case SnapshotReceiver::Outcome::NotWritten:
        return failToWrite(m_file->written.error());
    }
}

/// In two steps, because the long first one can still be stopped.
void SnapshotSave::finishFile()
{
    inBackground(
        this,
        [file = m_file, isNaming = m_isNaming] {
            return isNaming ? file->writer->commit() : file->writer->synchronize();
        },
        [this](const Result<void> &done) {
            if (!isActive())
                return;
            if (!done)
                return failToWrite(done.error());
            std::exchange(m_isNaming, true) ? end(State::Finished) : finishFile();
        });
}

void SnapshotSave::failToWrite(const Error &error)
{
    fail(meansFullDisk(error) ? Failure::DiskFull : Failure::NotWritten, error);
}

void SnapshotSave::fail(Failure failure, const Error &error)
{
    m_failure = failure;
    m_error = error;
    end(State::Failed);
}

void SnapshotSave::end(State state)
{
    m_receiver.stop();
    dropFile();
    setState(state);
}

/// Removing a large file takes a while.
void SnapshotSave::dropFile()
{
    if (m_file)
        QThreadPool::globalInstance()->start([file = std::move(m_file)] {});
}

} // namespace etcdscope
