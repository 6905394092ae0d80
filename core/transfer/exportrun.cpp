// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportrun.h"

#include "core/base/async/onworker.h"
#include "core/base/files/wholefile.h"
#include "core/transfer/directoryttls.h"

#include <QThreadPool>

#include <atomic>
#include <thread>
#include <utility>

namespace etcdscope {

struct ExportRun::Writing
{
    /// A null part ends the file.
    Result<ExportCounts> write(SourceFacts facts, const SharedPart &read)
    {
        const SharedPart part = order.format->hasDirectories() ? owners.withDirectories(read) : read;
        facts.prefix = order.prefix;
        std::thread counting; // takes about as long as formatting, so it runs beside that
        if (part)
            counting = std::thread([&] { part->passThrough(exit, order.rules); });
        QByteArray text;
        if (!file) {
            file.emplace(order.path, WholeFile::Rights::Owner);
            text = order.format->head(facts, {});
        }
        for (qsizetype i = 0; part && i < part->keys.size() && !isDecided; ++i) {
            order.format->append(text, *part, i);
            ++counts.keys;
            counts.expiring += part->seconds[size_t(i)] != 0;
            counts.bytes += part->keys.value(i).size();
        }
        Result<void> written = file->append(text);
        if (written && !part)
            written = file->replaceStart(order.format->head(facts, counts));
        if (written && !part)
            written = file->synchronize();
        if (written && !part && !isDecided.exchange(true))
            written = file->commit();
        if (counting.joinable()) // Apple's library has no std::jthread
            counting.join();
        return written ? Result<ExportCounts>(counts) : written.error();
    }

    Order order;
    std::optional<WholeFile::Writer> file;
    ExportCounts counts;
    TtlOwners owners;
    ValueExit exit;
    std::atomic<bool> isDecided = false; // by whoever comes first: stop(), or giving the file its name
};

ExportRun::ExportRun(std::unique_ptr<KeySource> source, Order order)
    : Job(Type::Export, State::Running)
    , m_source(std::move(source))
    , m_writing(std::make_shared<Writing>())
    , m_expectedKeys(order.expectedKeys)
{
    m_writing->order = std::move(order);
    readNext();
}

ExportRun::~ExportRun()
{
    m_writing->isDecided = true;
    QThreadPool::globalInstance()->start(
        [last = std::move(m_writing)] {}); // deleting a large file takes long
}

const ValueExit &ExportRun::exit() const
{
    return m_writing->exit;
}

void ExportRun::stop()
{
    if (!isActive() || m_writing->isDecided.exchange(true))
        return;
    m_reading.cancel();
    m_written.cancel();
    setState(State::Stopped);
}

void ExportRun::fail(TransferFailure failure)
{
    m_failure = std::move(failure);
    setState(State::Failed);
}

void ExportRun::readNext()
{
    m_reading = m_source->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (part)
            write(*part);
        else
            fail(m_source->failure());
    });
}

void ExportRun::write(const SharedPart &part)
{
    m_written = onWorker<ExportCounts>(
        this, [writing = m_writing, facts = m_source->facts(), part] { return writing->write(facts, part); });
    m_written.then(this, [this, keys = part ? part->keys.size() : -1](const Result<ExportCounts> &counts) {
        if (!counts)
            return fail({TransferFailure::Cause::File, counts.error()});
        m_counts = *counts;
        if (keys < 0)
            return setState(State::Finished);
        m_keysRead += keys;
        readNext();
    });
}

} // namespace etcdscope
