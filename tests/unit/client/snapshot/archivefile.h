// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/unit/client/snapshot/boltfile.h"

#include <QByteArray>

#include <archive.h>
#include <archive_entry.h>
#include <zlib.h>
#include <zstd.h>

#include <vector>

namespace etcdscope {

struct ArchivedFile
{
    QByteArray name; ///< a folder if it ends with a slash
    QByteArray bytes = {};
};

/// `format` is one of libarchive, such as "zip", "gnutar" or "pax".
[[nodiscard]] inline QByteArray archiveOf(const char *format, const std::vector<ArchivedFile> &files,
                                          const char *password = nullptr)
{
    QByteArray result;
    archive *const writer = archive_write_new();
    archive_write_set_format_by_name(writer, format);
    archive_write_set_bytes_in_last_block(writer, 1);
    if (password) {
        archive_write_set_options(writer, "zip:encryption=zipcrypt");
        archive_write_set_passphrase(writer, password);
    }
    const auto append = [](archive *, void *to, const void *bytes, size_t size) {
        static_cast<QByteArray *>(to)->append(static_cast<const char *>(bytes), qsizetype(size));
        return la_ssize_t(size);
    };
    archive_write_open(writer, &result, nullptr, append, nullptr);
    for (const ArchivedFile &file : files) {
        archive_entry *const entry = archive_entry_new();
        archive_entry_set_pathname(entry, file.name.constData());
        archive_entry_set_mode(entry, (file.name.endsWith('/') ? AE_IFDIR : AE_IFREG) | 0700);
        archive_entry_set_size(entry, file.bytes.size());
        archive_write_header(writer, entry);
        archive_write_data(writer, file.bytes.constData(), size_t(file.bytes.size()));
        archive_entry_free(entry);
    }
    archive_write_free(writer);
    return result;
}

/// With `level` 0 the bytes stand in it as they are.
[[nodiscard]] inline QByteArray gzipOf(QByteArray bytes, int level = 1)
{
    z_stream stream{};
    deflateInit2(&stream, level, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
    QByteArray packed(qsizetype(deflateBound(&stream, uLong(bytes.size()))) + 64, '\0');
    stream.next_in = reinterpret_cast<Bytef *>(bytes.data());
    stream.avail_in = uInt(bytes.size());
    stream.next_out = reinterpret_cast<Bytef *>(packed.data());
    stream.avail_out = uInt(packed.size());
    deflate(&stream, Z_FINISH);
    packed.resize(qsizetype(stream.total_out));
    deflateEnd(&stream);
    return packed;
}

[[nodiscard]] inline QByteArray zstdOf(const QByteArray &bytes)
{
    QByteArray packed(qsizetype(ZSTD_compressBound(size_t(bytes.size()))), '\0');
    packed.resize(qsizetype(
        ZSTD_compress(packed.data(), size_t(packed.size()), bytes.data(), size_t(bytes.size()), 1)));
    return packed;
}

/// A database of etcd with this one value, at revision 2.
[[nodiscard]] inline QByteArray databaseWith(const QByteArray &value)
{
    BoltFile file;
    const quint64 keys = file.addLeaf({BoltFile::put(2, "/key", value)});
    return file.finish(
        {BoltFile::bucket("key", keys), BoltFile::bucket("meta", std::vector<BoltFile::Item>())});
}

} // namespace etcdscope
