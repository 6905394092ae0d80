// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/exactusage.h"

#include "core/analysis/usage/fileusage.h"
#include "core/analysis/usage/usagecollector.h"
#include "core/analysis/usage/usagereport.h"
#include "core/base/async/onworker.h"
#include "core/client/snapshot/checkedsnapshot.h"
#include "core/client/snapshot/scratchfile.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/snapshotfault.h"
#include "core/store/snapshotstream.h"

#include <QDateTime>
#include <QObject>

#include <optional>
#include <utility>

namespace etcdscope {

/// The state that workers use, one at a time. Other threads may only use `opening` and `measuring`.
struct ExactUsage::Work
{
    bool append(const SnapshotReceiver::Piece &piece)
    {
        if (!scratch)
            fault = scratch.emplace().create(piece.databaseSize);
        // Leave out the trailing checksum, so that the file has the DB size that the member reports.
        if (!fault)
            fault = scratch->append(piece.bytes.first(piece.databaseBytes));
        return !fault;
    }

    void measure(const StopToken &stop)
    {
        opening.stop = measuring.stop = stop;
        if (scratch) {
            const std::shared_ptr<SnapshotContents> received = SnapshotContents::create();
            received->facts.modified = askedAt;
            scratch->moveTo(received->file);
            fault = received->readOpenFile(opening);
            if (fault)
                return;
            contents = received;
        }
        report = std::make_shared<UsageReport>();
        report->memberId = choice.memberId;
        UsageCollector collector(choice.request, choice.separator, choice.rules, stop);
        fault = measureFile(*contents, collector, *report, measuring);
        report->isDamaged = contents->facts.completeness() != Completeness::Complete;
    }

    Choice choice;
    qint64 askedAt = QDateTime::currentMSecsSinceEpoch();
    std::optional<ScratchFile> scratch;
    std::shared_ptr<const SnapshotContents> contents;
    std::shared_ptr<UsageReport> report;
    std::optional<SnapshotFault> fault;
    SnapshotProgress opening;
    SnapshotProgress measuring;
};

ExactUsage::ExactUsage(std::shared_ptr<const SnapshotContents> contents, Choice choice)
    : UsageSurvey(Step::Reading)
    , m_work(std::make_shared<Work>())
{
    m_work->choice = std::move(choice);
    m_work->contents = std::move(contents);
    measure();
}

ExactUsage::ExactUsage(std::unique_ptr<SnapshotStream> stream, Choice choice)
    : UsageSurvey(Step::Receiving)
    , m_work(std::make_shared<Work>())
{
    m_work->choice = std::move(choice);
    m_receiver = std::make_unique<SnapshotReceiver>(
        std::move(stream),
        [work = m_work](const SnapshotReceiver::Piece &piece) { return work->append(piece); });
    connect(m_receiver.get(), &SnapshotReceiver::finished, this, &ExactUsage::measureReceivedOrFail);
}

ExactUsage::~ExactUsage()
{
    cancel();
}

void ExactUsage::measureReceivedOrFail(SnapshotReceiver::Outcome outcome)
{
    switch (outcome) {
    case SnapshotReceiver::Outcome::Whole:
        m_step = Step::Reading;
        measure();
        setState(State::Running);
        return;
    case SnapshotReceiver::Outcome::NotReceived:
        m_error = m_receiver->error();
        break;
    case SnapshotReceiver::Outcome::Damaged:
        m_fault = SnapshotFault{SnapshotFault::Kind::Damaged,
                                QStringLiteral("the checksum of the snapshot does not fit")};
        break;
    case SnapshotReceiver::Outcome::NotWritten:
        m_fault = m_work->fault;
        break;
    }
    end(State::Failed);
}

void ExactUsage::measure()
{
    m_measuring = onWorker(
        this,
        [shared = m_work](const StopToken &stop) {
            shared->measure(stop);
            return shared->fault;
        },
        [this](const std::optional<SnapshotFault> &fault) {
            m_fault = fault;
            if (!fault) {
                m_report = m_work->report;
                m_contents = m_work->contents;
            }
            end(fault ? State::Failed : State::Finished);
        });
}

void ExactUsage::cancel()
{
    if (m_receiver)
        m_receiver->stop();
    m_measuring.cancel();
    m_work.reset();
}

void ExactUsage::end(State state)
{
    cancel();
    setState(state);
}

std::shared_ptr<const SnapshotContents> ExactUsage::contentsOf(const SnapshotInfo &snapshot)
{
    const auto *const file = dynamic_cast<const CheckedSnapshot *>(&snapshot);
    return file ? file->contents() : nullptr;
}

ExactUsage::Room ExactUsage::checkDiskSpace(qint64 bytes)
{
    ScratchFile scratch;
    const bool isEnough = !scratch.create(bytes);
    return {.folder = scratch.folder(), .freeBytes = scratch.freeBytes(), .isEnough = isEnough};
}

void ExactUsage::stop()
{
    if (isActive())
        end(State::Stopped);
}

qint64 ExactUsage::progress() const
{
    if (step() == Step::Receiving)
        return m_receiver->receivedBytes();
    if (!m_work)
        return state() == State::Finished ? total() : 0;
    const auto partOf = [](const SnapshotProgress &progress, qint64 whole) {
        const qint64 all = progress.total;
        return all > 0 ? progress.done * whole / all : 0;
    };
    const qint64 opening = m_receiver ? total() * 2 / 3 : 0;
    return partOf(m_work->opening, opening) + partOf(m_work->measuring, total() - opening);
}

qint64 ExactUsage::total() const
{
    return step() == Step::Receiving ? m_receiver->totalBytes() : 1'000;
}

} // namespace etcdscope
