// SPDX-License-Identifier: Apache-2.0
#include "core/maintenance/snapshotsave.h"

#include "core/base/background.h"
#include "core/base/wholefile.h"

#include <QByteArrayView>
#include <QThreadPool>

#include <algorithm>
#include <optional>

#include <cerrno>
#include <openssl/evp.h>

namespace etcdscope {

namespace {

constexpr qsizetype leastPiece = 1024 * 1024; // is worth a turn on the worker
constexpr qsizetype largestPiece = 4 * 1024 * 1024;

bool meansFullDisk(const Error &error)
{
#ifdef EDQUOT
    if (error.detail == qt_error_string(EDQUOT))
        return true;
#endif
    return error.detail == qt_error_string(ENOSPC) || error.detail == qt_error_string(EFBIG);
}

} // namespace

struct SnapshotSave::File
{
    /// The first `databaseBytes` of the piece belong to the database, the rest to its checksum.
    Result<void> writePiece(const QString &path, qsizetype databaseBytes)
    {
        if (!writer) {
            writer.emplace(path, WholeFile::Rights::Owner);
            if (!hash || EVP_DigestInit_ex(hash.get(), EVP_sha256(), nullptr) != 1)
                return Error::local(QStringLiteral("libcrypto has no SHA-256"));
        }
        EVP_DigestUpdate(hash.get(), piece.constData(), size_t(databaseBytes));
        checksum += QByteArrayView(piece).sliced(databaseBytes);
        return writer->append(piece);
    }

    [[nodiscard]] bool fitsChecksum() const
    {
        QByteArray found(SnapshotStream::checksumSize, '\0');
        return writer &&
               EVP_DigestFinal_ex(hash.get(), reinterpret_cast<uchar *>(found.data()), nullptr) == 1 &&
               found == checksum;
    }

    QByteArray piece;
    QByteArray checksum;
    std::optional<WholeFile::Writer> writer;
    std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> hash{EVP_MD_CTX_new(), EVP_MD_CTX_free};
};

SnapshotSave::SnapshotSave(std::unique_ptr<SnapshotStream> stream, const QString &path)
    : Job(Type::Snapshot, State::Running)
    , m_stream(std::move(stream))
    , m_file(std::make_shared<File>())
    , m_path(path)
{
    connect(m_stream.get(), &SnapshotStream::received, this, &SnapshotSave::pump);
    connect(m_stream.get(), &SnapshotStream::finished, this, [this](const std::optional<Error> &error) {
        m_hasAll = true;
        error ? fail(Failure::NotReceived, *error) : pump();
    });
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

void SnapshotSave::pump()
{
    QByteArray &pending = m_stream->pending();
    m_total = m_stream->databaseSize() + SnapshotStream::checksumSize;
    m_received = m_taken + pending.size();
    if (m_received > m_total)
        return fail(Failure::Damaged);
    m_stream->setPaused(m_isWorking && pending.size() >= largestPiece);
    if (m_isWorking || (!m_hasAll && pending.size() < leastPiece))
        return;

    if (!pending.isEmpty()) {
        const auto databaseBytes =
            qsizetype(std::clamp<qint64>(m_stream->databaseSize() - m_taken, 0, pending.size()));
        m_taken = m_received;
        m_file->piece.swap(pending);
        pending.resize(0); // keeps the memory
        onWorker([path = m_path, databaseBytes](File &file) { return file.writePiece(path, databaseBytes); });
    } else if (!m_isChecked) {
        if (!m_file->fitsChecksum())
            return fail(Failure::Damaged);
        m_isChecked = true;
        onWorker([](File &file) { return file.writer->synchronize(); });
    } else if (!m_isNaming) {
        m_isNaming = true;
        onWorker([](File &file) { return file.writer->commit(); });
    } else {
        end(State::Finished);
    }
}

void SnapshotSave::onWorker(const std::function<Result<void>(File &)> &work)
{
    m_isWorking = true;
    inBackground(
        this, [file = m_file, work] { return work(*file); },
        [this](const Result<void> &done) {
            m_isWorking = false;
            if (!isActive())
                return;
            done ? pump()
                 : fail(meansFullDisk(done.error()) ? Failure::DiskFull : Failure::NotWritten, done.error());
        });
}

void SnapshotSave::fail(Failure failure, const Error &error)
{
    m_failure = failure;
    m_error = error;
    end(State::Failed);
}

void SnapshotSave::end(State state)
{
    m_stream->disconnect(this);
    m_stream->setParent(this);
    m_stream.release()->deleteLater(); // it may be the sender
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
