// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/savedtimeline.h"
#include "core/analysis/timeline/savedvisits.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/history/watch/watchevent.h"
#include "core/keys/index/indexfile.h"
#include "core/transfer/copyjob.h"
#include "places.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QCryptographicHash>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <QtEndian>

#include <zlib.h>
#include <zstd.h>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Mutations of the files that Etcdscope writes and reads again. A checksum would stop nearly all of them, so
/// each mutation gets a correct one.
class TestMutatedFiles : public QObject
{
    Q_OBJECT

    static constexpr qsizetype sha256Size = 32;

    static QByteArray bytesIn(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static QByteArray releasedFile(const QString &name)
    {
        return bytesIn(QStringLiteral(ETCDSCOPE_SOURCE_FOLDER "/tests/data/formats/1e44c42/") + name);
    }

    static void replaceFile(const QString &path, const QByteArray &bytes)
    {
        QFile::remove(path); // ext4 writes a file to the disk when it is truncated
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    static QByteArray firstLine(const QByteArray &file) { return file.first(file.indexOf('\n') + 1); }

    static QByteArray withSha256(const QByteArray &body)
    {
        return QCryptographicHash::hash(body, QCryptographicHash::Sha256) + body;
    }

    static QByteArray littleEndian(quint64 number)
    {
        QByteArray bytes(4, '\0');
        qToLittleEndian(quint32(number), bytes.data());
        return bytes;
    }

    /// A frame of the file of key names.
    static QByteArray frameOf(const QByteArray &content)
    {
        QByteArray packed(qsizetype(ZSTD_compressBound(content.size())), '\0');
        packed.resize(
            qsizetype(ZSTD_compress(packed.data(), packed.size(), content.data(), content.size(), 1)));
        return littleEndian(packed.size()) + packed;
    }

    static QByteArrayList contentsOfFrames(QByteArrayView frames)
    {
        QByteArrayList contents;
        while (!frames.isEmpty()) {
            const QByteArrayView packed = frames.sliced(4, qFromLittleEndian<quint32>(frames.data()));
            QByteArray content(qsizetype(ZSTD_getFrameContentSize(packed.data(), packed.size())), '\0');
            ZSTD_decompress(content.data(), content.size(), packed.data(), packed.size());
            contents += content;
            frames = frames.sliced(4 + packed.size());
        }
        return contents;
    }

    static Entry formerEntry(const QByteArray &key)
    {
        return {.key = key, .value = "old", .modRevision = 300, .version = 2, .lease = -5, .timeToLive = 60};
    }

    QTemporaryDir m_folder;

private slots:
    void savedWork()
    {
        SavedWork work;
        work.drafts += Draft{
            .key = "/d", .base = formerEntry("/d"), .isNew = false, .value = "new", .unencodedText = "{"};
        work.newKey = {.name = u"/n"_s, .value = "half"};
        JournalRun &run = work.runs.emplace_back();
        run.append({.key = "/a", .before = formerEntry("/a"), .partner = "/b"});
        run.append({.key = "/b", .after = "old", .partner = "/a"});
        work.staged += sharedChange({.write = Write::save(formerEntry("/s"), "new"), .indexedRows = {"/r"}});
        work.staged += sharedChange({.write = Write::create("/t", "new")});
        work.templates.insert(u"name"_s, u"text"_s);
        work.origin = {.connection = u"lab"_s, .users = {"ada"}, .otherClusters = {u"other"_s}};
        work.openIntents = {1};
        const QByteArray file = work.toBytes();
        const QByteArray head = firstLine(file);
        parseMutations(file.sliced(head.size() + sha256Size), [&](const QByteArray &body) {
            const Result<SavedWork> read = SavedWork::fromBytes(head + withSha256(body));
            if (read && !SavedWork::fromBytes(read->toBytes()))
                QTest::qFail("what was read cannot be saved again", __FILE__, __LINE__);
            return bool(read);
        });
    }

    void encryptedWork()
    {
        const WorkKey key = WorkKey::generate();
        SavedWork work;
        work.drafts += Draft{.key = "/d", .base = formerEntry("/d"), .isNew = false, .value = "new"};
        work.origin.connection = u"lab"_s;
        const QByteArray file = work.encrypted(work.toBytes(), key);
        const QByteArray magic = firstLine(file);
        const qsizetype headerSize = file.size() - key.encrypt(work.toBytes(), {}).size();
        const auto isRead = [&](const QByteArray &bytes) {
            WorkKeys keys;
            keys.add(key);
            (void)WorkSummary::ofFile(bytes);
            return bool(SavedWork::fromFile(bytes, keys));
        };
        parseMutations(file.first(headerSize - 2).sliced(magic.size()), [&](const QByteArray &fields) {
            QByteArray header = magic + fields;
            const quint16 sum = qChecksum(header);
            header.append(char(sum >> 8)).append(char(sum));
            if (isRead(header + file.sliced(headerSize)) && header != file.first(headerSize))
                QTest::qFail("a changed header was accepted", __FILE__, __LINE__);
            if (isRead(header + fields))
                QTest::qFail("a forged cipher text was accepted", __FILE__, __LINE__);
            return isRead(header + key.encrypt(work.toBytes(), header));
        });
    }

    void encryptedLog()
    {
        const WorkKey key = WorkKey::generate();
        WorkKeys keys;
        keys.add(key);
        WriteAheadFile log(m_folder.filePath(u"encrypted.work"_s));
        const std::vector<std::vector<Write>> groups{{Write::save(formerEntry("/b"), "new")}};
        QVERIFY(log.append({.number = 1,
                            .tag = {.id = 1},
                            .writes = std::make_shared<WriteList>(groups),
                            .maxBytes = 10'000,
                            .secrets = {.key = key}}));
        const QByteArray file = bytesIn(log.path());
        const QByteArray head = file.first(firstLine(file).size() + WorkKey::idSize);
        const auto recordsWith = [&](const QByteArray &body) {
            const uLong crc = crc32_z(0, reinterpret_cast<const Bytef *>(body.data()), body.size());
            replaceFile(log.path(), file + littleEndian(body.size()) + littleEndian(crc) + body);
            const auto records = log.read(&keys);
            return records ? records->size() : 0;
        };
        const QByteArray plain = key.decrypt(file.sliced(head.size() + 8), head).value_or(QByteArray());
        QVERIFY(!plain.isEmpty());
        parseMutations(plain, [&](const QByteArray &body) {
            if (recordsWith(body) != 1)
                QTest::qFail("a forged record was accepted, or the sound one is lost", __FILE__, __LINE__);
            return recordsWith(key.encrypt(body, head)) == 2;
        });
    }

    void savedTimeline()
    {
        const QByteArray file = releasedFile(u"../timeline-1/cluster.timeline"_s);
        const QByteArray head = firstLine(file);
        parseMutations(file.sliced(head.size() + sha256Size), [&](const QByteArray &body) {
            const Result<SavedTimeline> read = SavedTimeline::fromBytes(head + withSha256(body));
            if (read && !SavedTimeline::fromBytes(read->toBytes()))
                QTest::qFail("what was read cannot be saved again", __FILE__, __LINE__);
            return bool(read);
        });
    }

    void savedVisits()
    {
        SavedVisit visit;
        visit.id = {};
        visit.scope = "12345678";
        const QByteArray file = SavedVisits{{visit, visit}}.toBytes();
        const QByteArray head = firstLine(file);
        parseMutations(file.sliced(head.size() + sha256Size), [&](const QByteArray &body) {
            const Result<SavedVisits> read = SavedVisits::fromBytes(head + withSha256(body));
            if (read && !SavedVisits::fromBytes(read->toBytes()))
                QTest::qFail("what was read cannot be saved again", __FILE__, __LINE__);
            return bool(read);
        });
    }

    void writeAheadLog()
    {
        WriteAheadFile log(m_folder.filePath(u"a.work"_s));
        const std::vector<std::vector<Write>> groups{{Write::remove(formerEntry("/a"))},
                                                     {Write::save(formerEntry("/b"), "new")}};
        QVERIFY(log.append({.number = 1,
                            .tag = {.id = 1},
                            .writes = std::make_shared<WriteList>(groups),
                            .maxBytes = 10'000}));
        const QByteArray file = bytesIn(log.path());
        const QByteArray head = firstLine(file);
        parseMutations(file.sliced(head.size() + 8), [&](const QByteArray &body) {
            const uLong crc = crc32_z(0, reinterpret_cast<const Bytef *>(body.data()), body.size());
            replaceFile(log.path(), file + littleEndian(body.size()) + littleEndian(crc) + body);
            const auto records = log.read();
            if (!records || records->empty()) {
                QTest::qFail("the sound record before it is lost", __FILE__, __LINE__);
                return false;
            }
            SavedWork().recover(*records);
            return records->size() == 2;
        });
    }

    void keyNames_data()
    {
        QTest::addColumn<int>("frame");
        QTest::newRow("facts") << 0;
        QTest::newRow("rows") << 1;
    }

    void keyNames()
    {
        QFETCH(const int, frame);
        const QByteArray file = releasedFile(u"../af243ec/keys.names"_s);
        const QByteArray head = firstLine(file);
        QByteArrayList contents = contentsOfFrames(file.sliced(head.size()));
        QCOMPARE(contents.size(), 2);
        const QString path = m_folder.filePath(u"a.names"_s);
        parseMutations(QByteArray(contents[frame]), [&](const QByteArray &content) {
            contents[frame] = content;
            replaceFile(path, head + frameOf(contents[0]) + frameOf(contents[1]));
            const Result<IndexImage> image = readIndexFile(path);
            if (!image)
                return false;
            KeyIndex index(image->separator);
            index.setContents(image->contents);
            qint64 keys = 0;
            index.visit({}, [&keys](QByteArrayView, const KeyIndex::Row &) { return ++keys > 0; });
            if (keys != index.keyCount())
                QTest::qFail("the index has other keys than it counts", __FILE__, __LINE__);
            return true;
        });
    }

    void copyJob()
    {
        const QByteArray released = releasedFile(u"copy.job"_s);
        CopyJob withQuery = CopyJob::fromBytes(released).value();
        withQuery.source.query = {{u"a = 1"_s}};
        withQuery.source.picks = QBitArray(100, true);
        CopyJob withChoice = withQuery;
        withChoice.source.import.lastWins = true;
        for (const QByteArray &file : {released, CopyJob::fromBytes(released).value().toBytes(),
                                       withQuery.toBytes(), withChoice.toBytes()}) {
            const QByteArray head = firstLine(file);
            parseMutations(file.mid(head.size() + sha256Size), [&](const QByteArray &body) {
                return CopyJob::fromBytes(head + withSha256(body)).has_value();
            });
        }
    }

    void recording()
    {
        const QByteArrayList lines = releasedFile(u"recording.jsonl"_s).trimmed().split('\n');
        QVERIFY(lines.size() > 1);
        for (const QByteArray &seed : lines)
            parseMutations(seed,
                           [](const QByteArray &line) { return WatchEvent::fromLine(line).has_value(); });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedFiles, QCoreApplication)
#include "tst_mutatedfiles.moc"
