// SPDX-License-Identifier: Apache-2.0
#include "core/keys/index/indexfile.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/wholefile.h"
#include "core/base/varint.h"
#include "core/keys/index/keytree.h"

#include <QDataStream>
#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <string>
#include <utility>

#include <zstd.h>

// The first frame has the facts of the image. The others have the directories, the root first, in the order
// in which their own rows come. A row is made of varints: 1 + 2 * new bytes + is a directory, the bytes
// shared with the label before, and then the new bytes. A key goes on with its revision (as the difference
// from the key before), version and lease. A 0 ends the directory.

namespace etcdscope {

namespace {

constexpr QByteArrayView formatName("etcdscope key names ");
constexpr QByteArrayView formatLine("etcdscope key names 3\n");
constexpr size_t frameBytes = 256 * 1024; // a frame ends after the row that reaches this
constexpr size_t largestFrame = frameBytes + longestLabel + 64;
constexpr quint32 mostPlaces = 100'000;

/// Compresses what is appended to `content`, a frame at a time, and keeps the first error.
class FrameWriter
{
public:
    explicit FrameWriter(const QString &path)
        : m_file(path, WholeFile::Rights::Owner)
        , m_result(m_file.append(formatLine))
    {
        ZSTD_CCtx_setParameter(m_zstd.get(), ZSTD_c_compressionLevel, 1);
        ZSTD_CCtx_setParameter(m_zstd.get(), ZSTD_c_checksumFlag, 1);
    }

    void addNumber(quint64 number) { wire::appendVarint(content, number); }

    void endFrame()
    {
        m_packed.resize(4 + ZSTD_compressBound(content.size()));
        const size_t size = ZSTD_compress2(m_zstd.get(), m_packed.data() + 4, m_packed.size() - 4,
                                           content.data(), content.size());
        qToLittleEndian(quint32(size), m_packed.data());
        if (m_result && ZSTD_isError(size))
            m_result = Error::local(QString::fromLatin1(ZSTD_getErrorName(size)));
        else if (m_result && !content.empty())
            m_result = m_file.append({m_packed.data(), qsizetype(4 + size)});
        content.clear();
    }

    [[nodiscard]] Result<void> commit()
    {
        endFrame();
        return m_result ? m_file.commit() : m_result;
    }

    std::string content;

private:
    WholeFile::Writer m_file;
    Result<void> m_result;
    std::string m_packed;
    std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> m_zstd{ZSTD_createCCtx(), ZSTD_freeCCtx};
};

/// After anything was wrong, `ok` is false and fill() gives nothing.
class FrameReader
{
public:
    explicit FrameReader(QFile &file)
        : m_file(file)
    {
    }

    /// Goes on to the next frame if this one is used up. Returns how many bytes of it are left.
    size_t fill()
    {
        if (ok && m_at == m_content.size())
            readFrame();
        return ok ? m_content.size() - m_at : 0;
    }

    void readFrame()
    {
        const QByteArray head = m_file.read(4);
        const qint64 size = head.size() == 4 ? qFromLittleEndian<quint32>(head.data()) : 0;
        const QByteArray packed = m_file.read(std::min<qint64>(size, ZSTD_COMPRESSBOUND(largestFrame)));
        const auto unpacked = ZSTD_getFrameContentSize(packed.data(), packed.size());
        ok = unpacked > 0 && unpacked <= largestFrame && packed.size() == size;
        m_content.resize(ok ? unpacked : 0);
        m_at = 0;
        ok = ok && ZSTD_decompressDCtx(m_zstd.get(), m_content.data(), unpacked, packed.data(),
                                       packed.size()) == unpacked;
    }

    [[nodiscard]] quint64 takeNumber()
    {
        const char *at = m_content.data() + m_at;
        quint64 number = 0;
        ok = ok && wire::readVarint(at, m_content.data() + m_content.size(), number) == wire::Outcome::Ok;
        m_at = size_t(at - m_content.data());
        return number;
    }

    [[nodiscard]] std::string_view take(quint64 size)
    {
        ok = ok && size <= m_content.size() - m_at;
        return ok ? std::string_view(m_content).substr(std::exchange(m_at, m_at + size), size) : "";
    }

    [[nodiscard]] bool isAtEnd() const { return m_at == m_content.size() && m_file.atEnd(); }

    bool ok = true;

private:
    QFile &m_file;
    std::string m_content;
    size_t m_at = 0;
    std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> m_zstd{ZSTD_createDCtx(), ZSTD_freeDCtx};
};

QByteArray factsOf(const IndexImage &image)
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_4);
    const KeyIndex::NewestChange &newest = image.contents.newest;
    out << image.clusterId << image.term << image.trueAt << image.user << qint8(image.separator) << newest.key
        << newest.modRevision << newest.version << newest.isDelete << quint32(image.places.size());
    for (const auto &[range, at] : image.places)
        out << range.begin << range.end << quint8(range.extent) << at.value;
    out << quint8(image.sample.size());
    for (const KeyIndex::NewestChange &one : image.sample)
        out << one.key << one.modRevision << one.version;
    return bytes;
}

bool readFacts(std::string_view bytes, IndexImage &image)
{
    QDataStream in(QByteArray(bytes.data(), qsizetype(bytes.size())));
    in.setVersion(QDataStream::Qt_6_4);
    KeyIndex::NewestChange &newest = image.contents.newest;
    qint8 separator = 0;
    quint32 places = 0;
    in >> image.clusterId >> image.term >> image.trueAt >> image.user >> separator >> newest.key >>
        newest.modRevision >> newest.version >> newest.isDelete >> places;
    image.separator = char(separator);
    image.places.resize(std::min(places, mostPlaces));
    for (auto &[range, at] : image.places) {
        quint8 extent = 0;
        in >> range.begin >> range.end >> extent >> at.value;
        range.extent = KeyRange::Extent(extent);
        if (!at.isValid() || range.extent > KeyRange::Extent::OpenEnd)
            return false;
    }
    quint8 sampled = 0;
    in >> sampled;
    image.sample.resize(std::min<size_t>(sampled, largestSample));
    for (KeyIndex::NewestChange &one : image.sample)
        in >> one.key >> one.modRevision >> one.version;
    return in.status() == QDataStream::Ok && in.atEnd() && places > 0 && image.trueAt >= 0;
}

/// Appends the directories in it to `directories`.
void writeDirectory(FrameWriter &out, const KeyTree &tree, DirectoryId id,
                    std::vector<DirectoryId> &directories)
{
    QByteArrayView before;
    qint64 revision = 0;
    for (int number = 0; number < tree.endOf(id).block; ++number) {
        const KeyBlock &block = tree.block(id, number);
        for (int row = 0; row < block.size(); ++row) {
            const KeyRecord &record = block.at(row);
            if (record.isDirectory ? tree.directory(record.directory()).keyCount == 0 : record.isGoing)
                continue;
            const QByteArrayView label = block.label(row);
            const qsizetype shared = std::ranges::mismatch(label, before).in1 - label.begin();
            out.addNumber(1 + 2 * (label.size() - shared) + record.isDirectory);
            out.addNumber(shared);
            out.content.append(label.begin() + shared, label.end());
            before = label;
            if (record.isDirectory) {
                directories.push_back(record.directory());
            } else {
                const qint64 step = record.modRevision - std::exchange(revision, record.modRevision);
                out.addNumber(quint64(step) << 1 ^ quint64(step >> 63));
                out.addNumber(record.version);
                out.addNumber(record.lease);
            }
            if (out.content.size() >= frameBytes)
                out.endFrame();
        }
    }
    out.addNumber(0);
}

/// Builds a tree from its directories. It is as sound as one that was listed, whatever the file says.
class TreeReader
{
public:
    TreeReader(FrameReader &in, KeyTree &tree, char separator)
        : m_in(in)
        , m_tree(tree)
        , m_separator(separator)
    {
    }

    void read()
    {
        for (size_t i = 0; i < m_directories.size() && m_in.ok; ++i)
            readDirectory(Place(m_directories[i]));
        for (size_t i = m_directories.size() - 1; i > 0 && m_in.ok; --i) {
            const KeyTree::Directory &inner = m_tree.directory(m_directories[i].id);
            m_tree.directory(inner.parent).keyCount += inner.keyCount;
            m_in.ok = inner.rowCount > 0;
        }
    }

private:
    struct Place
    {
        DirectoryId id = rootDirectory;
        qsizetype prefixSize = 0;
        bool isSlot = false;
    };

    void readDirectory(const Place &place)
    {
        quint64 revision = 0;
        quint32 keys = 0;
        m_used = m_last = 0;
        for (bool isFirst = true; m_in.fill() > 0; isFirst = false) {
            const quint64 head = m_in.takeNumber();
            if (head == 0)
                break;
            const bool isDirectory = (head - 1) & 1;
            const quint64 shared = m_in.takeNumber();
            const std::string_view rest = m_in.take((head - 1) / 2);
            const std::string_view before(m_labels.data() + m_last, m_used - m_last);
            m_in.ok = m_in.ok && shared <= before.size() && shared + rest.size() <= longestLabel &&
                      (isFirst || (!rest.empty() &&
                                   (shared == before.size() || uchar(rest[0]) > uchar(before[shared]))));
            if (!m_in.ok)
                return;
            const std::string_view label = addLabel(shared, rest);
            m_in.ok = isOnePiece(label, shared, place, isDirectory);
            KeyRecord &record = m_rows.emplace_back().record;
            record.labelOffset = quint32(m_last);
            record.labelSize = quint32(label.size());
            record.isDirectory = isDirectory;
            if (isDirectory) {
                record.version = m_tree.createDirectory(place.id);
                m_directories.push_back({record.directory(), place.prefixSize + qsizetype(label.size()),
                                         startsSlot(label, place)});
            } else {
                const quint64 step = m_in.takeNumber();
                record.modRevision = qint64(revision += step >> 1 ^ -(step & 1));
                record.version = qint64(m_in.takeNumber());
                record.lease = qint64(m_in.takeNumber());
                ++keys;
            }
            if (m_rows.size() == KeyBlock::mostRows || m_used >= KeyBlock::mostBytes)
                fileRows(place.id);
        }
        fileRows(place.id);
        m_tree.directory(place.id).keyCount = keys;
    }

    std::string_view addLabel(size_t shared, std::string_view rest)
    {
        const size_t size = shared + rest.size();
        if (m_labels.size() < m_used + size)
            m_labels.resize(m_used + size);
        char *const label = m_labels.data() + m_used;
        std::memcpy(label, m_labels.data() + m_last, shared);
        for (size_t i = 0; i < rest.size(); ++i) // mostly one or two
            label[shared + i] = rest[i];
        m_last = std::exchange(m_used, m_used + size);
        return {label, size};
    }

    [[nodiscard]] bool startsSlot(std::string_view label, const Place &place) const
    {
        return place.prefixSize == 0 && isInSlot(label, m_separator);
    }

    /// Whether keyPiece() would cut a key as the label is cut. Of the shared bytes, only the last one can be
    /// a separator.
    [[nodiscard]] bool isOnePiece(std::string_view label, size_t shared, const Place &place,
                                  bool isDirectory) const
    {
        if (place.isSlot)
            return !isDirectory;
        if (startsSlot(label, place))
            return isDirectory && qsizetype(label.size()) == slotLabelSize;
        const size_t end =
            std::min<size_t>(label.size(), longestPrefix - std::min(longestPrefix, place.prefixSize));
        for (size_t i = std::max<size_t>(shared - (shared > 0), place.prefixSize == 0); i < end; ++i) {
            if (label[i] == m_separator)
                return isDirectory && i + 1 == label.size();
        }
        return !isDirectory;
    }

    void fileRows(DirectoryId id)
    {
        if (m_rows.empty())
            return;
        for (NewKeyRow &row : m_rows)
            row.label = {m_labels.data() + row.record.labelOffset, qsizetype(row.record.labelSize)};
        growHeap(m_used + m_rows.size() * sizeof(KeyRecord));
        m_tree.insertRows(id, m_tree.endOf(id), m_rows);
        m_rows.clear();
        m_used -= m_last; // the next label begins like the last
        std::memmove(m_labels.data(), m_labels.data() + std::exchange(m_last, 0), m_used);
    }

    /// glibc grows the heap of a thread by one system call for each page, which took a fifth of the time. A
    /// large piece that is freed at once makes it grow in one step.
    void growHeap(size_t needed)
    {
        constexpr qsizetype piece = 100 * 1024; // below the size from which glibc gives memory back
        if ((m_heapLeft -= qsizetype(needed)) >= 0)
            return;
        void *const volatile memory = std::malloc(piece);
        std::free(memory);
        m_heapLeft = piece;
    }

    FrameReader &m_in;
    KeyTree &m_tree;
    const char m_separator;
    std::vector<Place> m_directories{Place()};
    std::vector<NewKeyRow> m_rows; // not yet in the tree
    std::string m_labels;          // of m_rows, up to m_used
    size_t m_last = 0;             // where the last label begins
    size_t m_used = 0;
    qsizetype m_heapLeft = 0;
};

} // namespace

Result<void> writeIndexFile(const QString &path, const IndexImage &image)
{
    FrameWriter out(path);
    out.content = factsOf(image).toStdString();
    out.endFrame();
    std::vector<DirectoryId> directories{rootDirectory};
    for (size_t i = 0; i < directories.size(); ++i)
        writeDirectory(out, *image.contents.tree, directories[i], directories);
    return out.commit();
}

Result<IndexImage> readIndexFile(const QString &path)
{
    if (!QFileInfo(path).isFile()) // opening a pipe would wait for ever
        return Error::local(QStringLiteral("it is not a regular file"));
    QFile file(path);
    if (!openFile(file, QIODevice::ReadOnly))
        return Error::local(file.errorString());
    if (const QByteArray format = file.read(formatLine.size()); format != formatLine)
        return Error{.kind = format.startsWith(formatName) ? ErrorKind::Unsupported : ErrorKind::Local,
                     .detail = QStringLiteral("the file has another format")};
    IndexImage image{.contents = {std::make_shared<KeyTree>()}};
    FrameReader in(file);
    in.ok = readFacts(in.take(in.fill()), image);
    TreeReader(in, *image.contents.tree, image.separator).read();
    if (!in.ok || !in.isAtEnd())
        return Error::local(QStringLiteral("the file is damaged before byte %1").arg(file.pos()));
    return image;
}

} // namespace etcdscope
