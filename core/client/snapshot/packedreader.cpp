// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/packedreader.h"

#include "core/client/snapshot/rawfile.h"
#include "core/text/unpacker.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <cstdio>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype entryPieceSize = 128 * 1024;

QString nameOfEntry(archive_entry *entry)
{
#ifdef Q_OS_WIN
    // libarchive converts narrow names through the C locale, which loses non-Latin characters.
    if (const wchar_t *const wide = archive_entry_pathname_w(entry))
        return QString::fromWCharArray(wide);
#endif
    const char *const utf8 = archive_entry_pathname_utf8(entry);
    return QString::fromUtf8(utf8 ? utf8 : archive_entry_pathname(entry));
}

} // namespace

PackedReader::PackedReader(const RawFile &file, const PackedStream::Progress &progress)
    : m_file(file)
    , m_stream(file, progress)
{
    const QByteArrayView head = m_stream.peek();
    if (m_stream.compression().isEmpty() && (head.startsWith("PK\3\4") || head.startsWith("PK\5\6")))
        m_format = Format::Zip;
    else if (packingOf(head) == u"tar")
        m_format = Format::Tar;
}

PackedReader::~PackedReader()
{
    if (m_archive)
        archive_read_free(m_archive);
}

QString PackedReader::formatName() const
{
    const QString &compression = m_stream.compression();
    if (m_format == Format::Single)
        return compression;
    if (m_format == Format::Zip)
        return QStringLiteral("zip");
    return QLatin1String(compression.isEmpty() ? "tar" : compression == u"gzip" ? "tar.gz" : "tar.zst");
}

std::optional<SnapshotFault> PackedReader::fault() const
{
    // Prefer the stream's fault, which is the real cause. libarchive sees it only as the end of its input.
    return m_stream.fault() ? m_stream.fault() : m_fault;
}

/// Enables exactly one format and no filter in libarchive, because filters can start other programs.
void PackedReader::openArchive()
{
    m_archive = archive_read_new();
    if (!m_archive) {
        m_fault = {SnapshotFault::Kind::Unreadable, QStringLiteral("libarchive cannot start")};
        return;
    }
    if (m_format == Format::Zip)
        archive_read_support_format_zip_seekable(m_archive);
    else
        archive_read_support_format_tar(m_archive);
#ifdef Q_OS_WIN
    // Read file names in the archive as UTF-8, not in the OEM code page.
    archive_read_set_format_option(m_archive, nullptr, "hdrcharset", "UTF-8");
#endif
    archive_read_set_callback_data(m_archive, this);
    archive_read_set_read_callback(m_archive, [](archive *, void *self, const void **bytes) -> la_ssize_t {
        const QByteArrayView piece = static_cast<PackedReader *>(self)->m_stream.read();
        *bytes = piece.data();
        return piece.size();
    });
    if (m_stream.compression().isEmpty()) {
        archive_read_set_skip_callback(m_archive, [](archive *, void *self, la_int64_t size) -> la_int64_t {
            auto *const reader = static_cast<PackedReader *>(self);
            const qint64 from = reader->m_stream.offset();
            return reader->m_stream.seek(from + std::min<qint64>(size, reader->m_file.size())) - from;
        });
        archive_read_set_seek_callback(
            m_archive, [](archive *, void *self, la_int64_t offset, int whence) -> la_int64_t {
                auto *const reader = static_cast<PackedReader *>(self);
                const qint64 size = reader->m_file.size();
                const qint64 from = whence == SEEK_END   ? size
                                    : whence == SEEK_CUR ? reader->m_stream.offset()
                                                         : 0;
                return reader->m_stream.seek(from + std::clamp<qint64>(offset, -size, size));
            });
    }
    if (archive_read_open1(m_archive) == ARCHIVE_OK)
        return;
    if (m_format == Format::Zip) // a zip that does not open has lost the central directory at its end
        m_fault = {SnapshotFault::Kind::Truncated, QStringLiteral("zip: the list of files is missing")};
    else
        setFaultFromLibarchive();
}

void PackedReader::setFaultFromLibarchive()
{
    using enum SnapshotFault::Kind;
    const QString words = QString::fromUtf8(archive_error_string(m_archive));
    const bool isCutOff = m_format == Format::Tar && m_stream.isExhausted();
    // libarchive has no error code for an unsupported compression method, so check the message.
    const bool isUnknown = words.startsWith(u"Unsupported ZIP compression");
    m_fault = {isCutOff    ? Truncated
               : isUnknown ? UnknownPacking
                           : Damaged,
               formatName() + QLatin1String(": ") + words};
}

std::optional<PackedReader::Entry> PackedReader::next()
{
    const bool isFirst = !std::exchange(m_isStarted, true);
    if (m_format == Format::Single) {
        if (isFirst && !formatName().isEmpty())
            return Entry{.size = m_stream.declaredSize()};
        return std::nullopt;
    }
    if (isFirst)
        openArchive();
    while (!m_fault) {
        archive_entry *entry = nullptr;
        const int status = archive_read_next_header(m_archive, &entry);
        if (status == ARCHIVE_EOF) {
            // Read the compressed stream to its end. Its checksum comes after the end of the tar.
            while (!m_stream.compression().isEmpty() && !m_stream.read().isEmpty()) {
            }
            break;
        }
        // Accept a warning, which libarchive gives for a file name in another character set.
        if (status != ARCHIVE_OK && status != ARCHIVE_WARN) {
            setFaultFromLibarchive();
        } else if (archive_entry_filetype(entry) == AE_IFREG) {
            const qint64 size = std::max<qint64>(archive_entry_size(entry), 0);
            m_sparseRest = archive_entry_sparse_count(entry) > 0 ? size : -1;
            return Entry{nameOfEntry(entry), size, archive_entry_is_encrypted(entry) != 0};
        }
    }
    return std::nullopt;
}

QByteArrayView PackedReader::read()
{
    if (m_format == Format::Single)
        return m_stream.read();
    if (m_fault)
        return {};
    m_piece.resize(entryPieceSize);
    qsizetype size = 0;
    while (size < m_piece.size()) { // read in small steps, because libarchive drops all data of a failed read
        const qsizetype count = archive_read_data(m_archive, m_piece.data() + size,
                                                  size_t(std::min<qsizetype>(4'096, m_piece.size() - size)));
        if (count < 0) {
            setFaultFromLibarchive();
            return {m_piece.constData(), size};
        }
        if (count == 0)
            break;
        size += count;
    }
    if (m_sparseRest >= 0) { // add the zeros of a trailing hole (`tar --sparse`), which libarchive omits
        std::fill(m_piece.begin() + size, m_piece.end(), '\0');
        size = std::min<qint64>(m_sparseRest, m_piece.size());
        m_sparseRest -= size;
    }
    return {m_piece.constData(), size};
}

} // namespace etcdscope
