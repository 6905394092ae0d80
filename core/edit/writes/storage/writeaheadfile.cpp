// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/writeaheadfile.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/owneronly.h"
#include "core/base/varint.h"

#include <QBuffer>
#include <QFile>
#include <QTemporaryFile>
#include <QtEndian>

#include <algorithm>
#include <string>

#include <zlib.h>

#ifdef Q_OS_LINUX
#include <cerrno>
#include <fcntl.h>
#endif

namespace etcdscope {

namespace {

constexpr QByteArrayView walMagic("etcdscope write-ahead log 1\n");
constexpr QByteArrayView encryptedWalMagic("etcdscope write-ahead log 2\n"); // the id of its key follows
constexpr size_t recordHead = 8; // bytes: the size of the record's body, and its CRC-32
// A new record starts after this many bytes, so that the disk writes one while the next is encoded.
constexpr size_t recordBytes = 1024 * 1024;
// Begins the records whose entries have JournalEntry::lacksValues. Older ones begin with their number,
// from 1.
constexpr char recordMark = 0;

// Encodes numbers as protobuf varints. QDataStream is slower for 100,000 keys than etcd is at deleting them.

struct RecordEncoder
{
    template<class T> void number(const T &field) { wire::appendVarint(out, quint64(field)); }
    void bytes(const QByteArray &field)
    {
        number(field.size());
        out.append(field.constData(), size_t(field.size()));
    }
    template<class T> bool isPresent(const std::optional<T> &field)
    {
        number(field.has_value());
        return field.has_value();
    }

    std::string out;
};

struct RecordDecoder
{
    template<class T> void number(T &field)
    {
        quint64 value = 0;
        const char *at = rest.begin();
        isDamaged = isDamaged || wire::readVarint(at, rest.end(), value) != wire::Outcome::Ok;
        rest = rest.sliced(at - rest.begin());
        field = T(value);
    }
    void bytes(QByteArray &field)
    {
        quint64 size = 0;
        number(size);
        isDamaged = isDamaged || size > quint64(rest.size());
        if (isDamaged)
            return;
        field = rest.first(qsizetype(size)).toByteArray();
        rest = rest.sliced(qsizetype(size));
    }
    template<class T> bool isPresent(std::optional<T> &field)
    {
        bool present = false;
        number(present);
        if (present)
            field.emplace();
        return present;
    }

    QByteArrayView rest;
    bool isDamaged = false;
};

// `Coder` is RecordEncoder or RecordDecoder, so one function both writes and reads the fields.

template<class Coder> void codeHead(Coder &coder, quint64 &number, JournalRun &run)
{
    coder.number(number);
    coder.number(run.tag.id);
    coder.number(run.tag.kind);
    coder.number(run.tag.undoes);
    coder.number(run.time);
    coder.number(run.missing);
}

template<class Coder> void codeEntry(Coder &coder, JournalEntry &entry)
{
    coder.bytes(entry.key);
    if (coder.isPresent(entry.before)) {
        Entry &before = *entry.before;
        qint64 lease = before.lease.stored();
        coder.bytes(before.value);
        coder.number(before.kind);
        coder.number(before.createRevision);
        coder.number(before.modRevision);
        coder.number(before.version);
        coder.number(lease);
        if (coder.isPresent(before.timeToLive))
            coder.number(*before.timeToLive);
        before.key = entry.key;
        before.lease = lease;
    }
    if (coder.isPresent(entry.after))
        coder.bytes(*entry.after);
    coder.number(entry.lease);
    coder.number(entry.timeToLive.kind);
    coder.number(entry.timeToLive.seconds);
    coder.bytes(entry.partner);
    coder.number(entry.isDirectory);
}

quint32 crcOf(QByteArrayView bytes)
{
    return quint32(crc32_z(0, reinterpret_cast<const Bytef *>(bytes.data()), size_t(bytes.size())));
}

Result<void> writeAll(QFile &file, QByteArrayView bytes)
{
    // When the disk fills up, write() is only short and gives no error. The next write() reports the error.
    while (!bytes.isEmpty()) {
        const qint64 written = file.write(bytes.data(), bytes.size());
        if (written <= 0)
            return Error::local(file.errorString());
        bytes = bytes.sliced(written);
    }
    return {};
}

QByteArray walHeader(const std::optional<WorkKey> &key)
{
    return key ? encryptedWalMagic.toByteArray() + key->id().toRfc4122() : walMagic.toByteArray();
}

QByteArray framedRecord(QByteArrayView body, const std::optional<WorkKey> &key)
{
    const QByteArray encrypted = key ? key->encrypt(body, walHeader(key)) : QByteArray();
    const QByteArrayView stored = key ? QByteArrayView(encrypted) : body;
    QByteArray record(recordHead, '\0');
    qToLittleEndian(quint32(stored.size()), record.data());
    qToLittleEndian(crcOf(stored), record.data() + 4);
    record.append(stored);
    return record;
}

/// Returns the decrypted body of the next record, or nothing if there is no whole one.
std::optional<QByteArray> readRecordBody(QIODevice &file, const std::optional<WorkKey> &key)
{
    const QByteArray head = file.read(recordHead);
    if (size_t(head.size()) < recordHead)
        return std::nullopt;
    const auto size = qFromLittleEndian<quint32>(head.constData());
    const QByteArray body = file.read(std::min<qint64>(size, file.size() - file.pos()));
    if (body.size() != size || crcOf(body) != qFromLittleEndian<quint32>(head.constData() + 4))
        return std::nullopt;
    return key ? key->decrypt(body, walHeader(key)) : body;
}

/// Returns the decrypted bodies of all whole records. `bytes` is the whole file, with its header.
QByteArrayList recordBodies(QByteArray bytes, const std::optional<WorkKey> &key)
{
    QBuffer buffer(&bytes);
    QByteArrayList bodies;
    const QByteArray header = walHeader(key);
    if (buffer.open(QIODevice::ReadOnly) && buffer.read(header.size()) == header) {
        while (const std::optional<QByteArray> body = readRecordBody(buffer, key))
            bodies += *body;
    }
    return bodies;
}

Result<void> writeRecord(QFile &file, const std::optional<WorkKey> &key, const WriteIntent &intent,
                         qint64 missing, const std::string &entries)
{
    quint64 number = intent.number;
    JournalRun run;
    run.tag = intent.tag;
    run.time = intent.time;
    run.missing = missing;
    RecordEncoder record;
    record.out += recordMark;
    codeHead(record, number, run);
    record.out += entries;
    Result<void> written = writeAll(file, framedRecord(record.out, key));
#ifdef Q_OS_LINUX
    if (entries.size() >= recordBytes)
        ::sync_file_range(file.handle(), 0, 0, SYNC_FILE_RANGE_WRITE);
#endif
    return written;
}

Result<void> writeIntent(QFile &file, const std::optional<WorkKey> &key, const WriteIntent &intent)
{
    const Writes &writes = *intent.writes;
    if (!writes.hasValues() || writes.size() == 0)
        return writeRecord(file, key, intent, writes.size(), {});
    RecordEncoder entries;
    qsizetype room = intent.maxBytes;
    qint64 missing = 0;
    for (quint32 group = 0; group < writes.size(); ++group) {
        const std::vector<Write> together = writes.at(group);
        const auto isWithheld = [&](const Write &half, const JournalEntry &entry) {
            const auto other = half.partner.isEmpty()
                                   ? together.end()
                                   : std::ranges::find(together, half.partner, &Write::key);
            return intent.secrets.withholds(entry) ||
                   (other != together.end() &&
                    intent.secrets.withholds(JournalEntry::of(*other).value_or(JournalEntry())));
        };
        for (const Write &write : together) {
            std::optional<JournalEntry> entry = JournalEntry::of(write);
            if (!entry)
                continue;
            if (write.guard == Write::Guard::Nothing || entry->bytes() > room) {
                ++missing;
                continue;
            }
            room -= entry->bytes();
            if (isWithheld(write, *entry))
                dropValues(*entry);
            codeEntry(entries, *entry);
            entries.number(entry->lacksValues);
        }
        if (entries.out.size() >= recordBytes) {
            if (Result<void> written = writeRecord(file, key, intent, 0, entries.out); !written)
                return written;
            entries.out.clear();
        }
    }
    return entries.out.empty() && missing == 0 ? Result<void>()
                                               : writeRecord(file, key, intent, missing, entries.out);
}

std::optional<WriteAheadFile::Record> decodeRecord(QByteArrayView body)
{
    WriteAheadFile::Record record;
    record.isOfOlderFormat = !body.startsWith(recordMark);
    RecordDecoder decoder{body.sliced(record.isOfOlderFormat ? 0 : 1)};
    codeHead(decoder, record.number, record.run);
    while (!decoder.rest.isEmpty() && !decoder.isDamaged) {
        JournalEntry entry{.outcome = JournalEntry::Outcome::Unfinished};
        codeEntry(decoder, entry);
        if (!record.isOfOlderFormat)
            decoder.number(entry.lacksValues);
        record.run.append(std::move(entry));
    }
    return decoder.isDamaged ? std::nullopt : std::optional(std::move(record));
}

} // namespace

WriteAheadFile::WriteAheadFile(const QString &workPath)
    : m_path(workPath + QLatin1String(".wal"))
{
}

Result<std::vector<WriteAheadFile::Record>> WriteAheadFile::read(WorkKeys *keys)
{
    const QMutexLocker lock(&m_mutex);
    m_size = 0;
    m_lastNumber = 0;
    m_key.reset();
    std::vector<Record> records;
    QFile file(m_path);
    if (!file.exists())
        return records;
    if (!openFile(file, QIODevice::ReadOnly))
        return Error::local(file.errorString());
    const QByteArray magic = file.read(walMagic.size());
    if (QByteArrayView(magic) == encryptedWalMagic) {
        const QUuid id = QUuid::fromRfc4122(file.read(WorkKey::idSize));
        if (id.isNull() || file.atEnd()) // only the header, or a part of it, was written
            return records;
        WorkKeys none;
        const Result<WorkKey> key = (keys ? *keys : none).require(id);
        if (!key)
            return key.error();
        m_key = *key;
    } else if (QByteArrayView(magic) != walMagic) {
        if (walMagic.startsWith(magic) || encryptedWalMagic.startsWith(magic) ||
            magic.count('\0') == magic.size())
            return records;
        return Error::local(QStringLiteral("this is no write-ahead log of this version of the program"));
    }
    for (;;) {
        m_size = file.pos();
        const std::optional<QByteArray> body = readRecordBody(file, m_key);
        std::optional<Record> record = body ? decodeRecord(*body) : std::nullopt;
        if (!record)
            return records;
        m_lastNumber = std::max(m_lastNumber, record->number);
        records.push_back(std::move(*record));
    }
}

Result<void> WriteAheadFile::encrypt(const WorkKey &key)
{
    const QMutexLocker lock(&m_mutex);
    return encryptLocked(key);
}

Result<void> WriteAheadFile::encryptLocked(const WorkKey &key)
{
    if (m_key)
        return {};
    if (QFile file(m_path); m_size > 0 && file.exists()) {
        const QByteArray plain = openFile(file, QIODevice::ReadOnly) ? file.read(m_size) : QByteArray();
        if (plain.size() != m_size)
            return Error::local(file.errorString());
        file.close();
        const QByteArrayList bodies = recordBodies(plain, std::nullopt);
        QByteArray bytes = walHeader(key);
        for (const QByteArray &body : bodies)
            bytes += framedRecord(body, key);
        const auto isSound = [&](const QByteArray &read) { return recordBodies(read, key) == bodies; };
        if (Result<void> replaced = replaceAfterReadingBack(m_path, bytes, isSound); !replaced)
            return replaced;
        m_size = bytes.size();
    }
    m_key = key;
    return {};
}

Result<void> WriteAheadFile::append(const WriteIntent &intent)
{
    const QMutexLocker lock(&m_mutex);
    if (m_isDiscarded)
        return {};
    if (intent.secrets.key) {
        if (Result<void> encrypted = encryptLocked(*intent.secrets.key); !encrypted)
            return encrypted;
    }
    QFile file(m_path);
    if (Result<void> opened = openOwnerOnly(file, QIODevice::ReadWrite | QIODevice::Unbuffered); !opened)
        return opened;
    if (file.size() < m_size) // somebody has removed the file
        m_size = 0;
    if ((file.size() > m_size && !file.resize(m_size)) || !file.seek(m_size))
        return Error::local(file.errorString());
    Result<void> written = m_size == 0 ? writeAll(file, walHeader(m_key)) : Result<void>();
    if (written)
        written = writeIntent(file, m_key, intent);
    if (written)
        written = synchronizeFile(file);
    if (!written) {
        m_size == 0 ? file.remove() : file.resize(m_size);
        return written;
    }
    if (m_size == 0)
        synchronizeFolderOf(m_path);
    m_size = file.pos();
    m_lastNumber = intent.number;
    return {};
}

void WriteAheadFile::discard()
{
    const QMutexLocker lock(&m_mutex);
    m_isDiscarded = true;
    removeFile(m_path);
}

void WriteAheadFile::removeUpTo(quint64 number)
{
    const QMutexLocker lock(&m_mutex);
    if (m_lastNumber <= number && removeFile(m_path))
        m_size = 0;
}

Result<void> WriteAheadFile::checkDiskSpace(qsizetype bytes) const
{
    // Allocate a temporary file, because the free space that a disk reports ignores quotas.
    QTemporaryFile probe(m_path);
    if (!probe.open())
        return Error::local(probe.errorString());
#ifdef Q_OS_LINUX
    const int problem = ::posix_fallocate(probe.handle(), 0, std::max<qsizetype>(bytes, 1));
    if (problem != 0 && problem != EOPNOTSUPP && problem != EINVAL)
        return Error::local(qt_error_string(problem));
#else
    if (!probe.resize(bytes))
        return Error::local(probe.errorString());
#endif
    return {};
}

} // namespace etcdscope
