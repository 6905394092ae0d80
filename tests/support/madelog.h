// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/raftlog.h"
#include "core/base/crc32c.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QFile>
#include <QTemporaryDir>
#include <QtEndian>

#include <memory>
#include <utility>
#include <vector>

/// Write-ahead logs and requests that a real member will not write on demand.
namespace etcdscope::testing::made {

[[nodiscard]] inline QByteArray varint(quint64 value)
{
    QByteArray bytes;
    for (; value >= 0x80; value >>= 7)
        bytes += char(value | 0x80);
    bytes += char(value);
    return bytes;
}

[[nodiscard]] inline QByteArray number(quint64 field, quint64 value)
{
    return varint(field << 3) + varint(value);
}

[[nodiscard]] inline QByteArray bytes(quint64 field, const QByteArray &contents)
{
    return varint(field << 3 | 2) + varint(quint64(contents.size())) + contents;
}

/// `field` is that of etcd's InternalRaftRequest: 4 = put, 5 = delete, 6 = transaction.
[[nodiscard]] inline QByteArray request(quint64 field, const QByteArray &body, const QByteArray &user = {})
{
    return bytes(field, body) +
           bytes(100, number(1, 0x694d9a3be5f1c20a) + (user.isEmpty() ? user : bytes(2, user)));
}

[[nodiscard]] inline QByteArray put(const QByteArray &key, const QByteArray &value,
                                    const QByteArray &user = {})
{
    return request(4, bytes(1, key) + bytes(2, value), user);
}

[[nodiscard]] inline QByteArray deletion(const QByteArray &key, const QByteArray &end = {},
                                         const QByteArray &user = {})
{
    return request(5, bytes(1, key) + bytes(2, end), user);
}

/// The bytes of the segments are open to damage.
class Log final
{
public:
    explicit Log(quint64 member = 0x8e9e05c52164694d, quint64 cluster = 0xcdf818194e3a8c32)
        : m_metadata(number(1, member) + number(2, cluster))
    {
        cut();
        snapshot(0, 0);
    }

    /// Returns its offset.
    qint64 record(quint64 type, const QByteArray &data)
    {
        m_checksum = crc32c(data, m_checksum);
        const QByteArray body =
            number(1, type) + number(2, m_checksum) + (data.isEmpty() ? data : bytes(3, data));
        const auto padding = quint64(-body.size() & 7);
        QByteArray frame(8, '\0');
        qToLittleEndian(quint64(body.size()) | (padding == 0 ? 0 : (0x80 | padding) << 56), frame.data());
        const qint64 offset = segments.last().size();
        segments.last().append(frame).append(body).append(qsizetype(padding), '\0');
        return offset;
    }

    qint64 entry(qint64 index, qint64 term, const QByteArray &data, bool isConfChange = false)
    {
        m_lastIndex = index;
        return record(2, number(1, isConfChange ? 1 : 0) + number(2, term) + number(3, index) +
                             (data.isEmpty() ? data : bytes(4, data)));
    }

    qint64 state(qint64 term, qint64 commit)
    {
        m_state = number(1, term) + number(2, 0x8e9e05c52164694d) + number(3, commit);
        return record(3, m_state);
    }

    qint64 snapshot(qint64 index, qint64 term) { return record(5, number(1, index) + number(2, term)); }

    /// Begins the next segment.
    void cut()
    {
        names += QString::asprintf("%016llx-%016llx.wal", qint64(names.size()),
                                   names.isEmpty() ? 0 : m_lastIndex + 1);
        segments += QByteArray();
        record(4, {});
        record(1, m_metadata);
        if (!m_state.isEmpty())
            record(3, m_state);
    }

    /// The folder has to exist.
    [[nodiscard]] bool writeTo(const QString &folder) const
    {
        for (qsizetype i = 0; i < segments.size(); ++i) {
            QFile file(folder + u'/' + names[i]);
            if (!file.open(QIODevice::WriteOnly) || file.write(segments[i]) != segments[i].size())
                return false;
        }
        return true;
    }

    /// Its files are deleted, but stay open.
    [[nodiscard]] std::shared_ptr<const RaftLog> read() const
    {
        const QTemporaryDir folder;
        QStringList paths;
        for (const QString &name : names)
            paths += folder.filePath(name);
        return writeTo(folder.path()) ? readFiles(paths) : nullptr;
    }

    [[nodiscard]] static std::shared_ptr<const RaftLog> readFiles(const QStringList &paths)
    {
        std::vector<LogSegment> opened;
        for (const QString &path : paths) {
            auto file = std::make_shared<RawFile>();
            const bool isOpen = !file->open(path);
            opened.push_back({path.section(u'/', -1), isOpen ? std::move(file) : nullptr});
        }
        SnapshotProgress progress;
        return RaftLog::read(std::move(opened), progress);
    }

    QStringList names;
    QByteArrayList segments;

private:
    QByteArray m_metadata;
    QByteArray m_state;
    quint32 m_checksum = 0;
    qint64 m_lastIndex = 0;
};

} // namespace etcdscope::testing::made
