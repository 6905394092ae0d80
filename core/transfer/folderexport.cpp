// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/folderexport.h"

#include "core/base/async/onworker.h"

#include <QThreadPool>

#include <optional>
#include <utility>

namespace etcdscope {

FolderExport::FolderExport(Step step, std::unique_ptr<KeySource> source, std::shared_ptr<FolderWriter> writer,
                           qint64 expectedKeys)
    : Job(Type::Export, State::Running)
    , m_step(step)
    , m_source(std::move(source))
    , m_writer(std::move(writer))
    , m_expectedKeys(expectedKeys)
{
    m_source ? readNext() : passPartToWriter(nullptr);
}

FolderExport::~FolderExport()
{
    // Destroy the writer on a worker, because freeing its many file names takes long.
    QThreadPool::globalInstance()->start([last = std::move(m_writer)] {});
}

void FolderExport::stop()
{
    if (!isActive() || m_stopSource.isStopped())
        return;
    m_stopSource.stop();
    m_reading.cancel();
    setState(m_isWorking ? State::Stopping : State::Stopped);
}

void FolderExport::readNext()
{
    m_reading = m_source->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (facts().completeness != Completeness::Complete)
            m_writer->forbidDeleting();
        if (part)
            return passPartToWriter(*part);
        m_failure = m_source->failure();
        setState(State::Failed);
    });
}

void FolderExport::passPartToWriter(const SharedPart &part)
{
    const auto work = [step = m_step, writer = m_writer, stop = m_stopSource.token(),
                       part]() -> FolderWriter::Failure {
        if (step == Step::Compare)
            return writer->compare(part.get(), stop);
        if (part)
            return writer->write(*part, stop);
        const FolderWriter::Failure failure =
            step == Step::WriteAndDelete ? writer->deleteUnmatched(stop) : std::nullopt;
        return failure ? failure : writer->flush(stop);
    };
    m_isWorking = true;
    m_working = onWorker(this, work,
                         [this, keys = part ? part->keys.size() : -1](const FolderWriter::Failure &failure) {
                             m_isWorking = false;
                             if (m_stopSource.isStopped())
                                 return setState(State::Stopped);
                             m_failure = failure.value_or(TransferFailure());
                             if (failure || keys < 0)
                                 return setState(failure ? State::Failed : State::Finished);
                             m_keysRead += keys;
                             readNext();
                         });
}

} // namespace etcdscope
