// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/snapfile.h"
#include "core/base/crc32c.h"
#include "core/client/snapshot/rawfile.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/madelog.h"
#include "tests/support/testclass.h"

#include <QTemporaryDir>
#include <QTest>

#include <utility>
#include <vector>

using namespace etcdscope;

class TestMutatedWal : public QObject
{
    Q_OBJECT

    /// True if the log has no fault.
    bool readLog(const testing::made::Log &made)
    {
        QStringList paths;
        for (const QString &name : made.names)
            paths += m_folder.filePath(name);
        if (!made.writeTo(m_folder.path()))
            return false;
        const auto log = testing::made::Log::readFiles(paths);
        [&log] {
            RaftLog::Reader reader(*log);
            qint64 previous = 0;
            for (qsizetype row = 0; row < log->size(); ++row) {
                const RaftLog::Entry entry = log->at(row);
                QVERIFY(reader.dataOf(row));
                QCOMPARE(log->rowOf(entry.index) == row, !entry.isOverwritten);
                QVERIFY(entry.isOverwritten || std::exchange(previous, entry.index) < entry.index);
            }
            for (const RaftLogFault &fault : log->facts().faults)
                QVERIFY(fault.row <= log->size() && fault.damagedBytes <= fault.bytes);
        }();
        for (const QString &path : std::as_const(paths))
            QFile::remove(path); // some file systems wait for the disk when a file is overwritten
        return log->facts().faults.empty();
    }

    QTemporaryDir m_folder;

private slots:
    void segments()
    {
        testing::made::Log made;
        made.entry(1, 1, "change", true);
        made.state(1, 1);
        made.cut();
        made.entry(2, 2, {});
        made.entry(3, 2, testing::made::put("/a", "one"));
        made.state(2, 2);
        made.snapshot(2, 2);
        made.entry(3, 3, testing::made::deletion("/a"));
        made.state(3, 3);
        parseMutations(made.segments.last() + QByteArray(64, '\0'), [&](const QByteArray &bytes) {
            made.segments.last() = bytes;
            return readLog(made);
        });
    }

    /// Three bytes say what to write next, so that records in any order have correct checksums.
    void records()
    {
        const QByteArray seed =
            QByteArray::fromHex("000101 000201 010101 000301 000302 020302 030000 020903 010903 000a03");
        parseMutations(seed, [this](const QByteArray &bytes) {
            testing::made::Log made;
            for (qsizetype at = 0; at + 3 <= bytes.size(); at += 3) {
                const qint64 index = uchar(bytes[at + 1]);
                const qint64 term = uchar(bytes[at + 2]);
                const int kind = uchar(bytes[at]) % 6;
                if (kind == 0)
                    made.entry(index, term, "data");
                else if (kind == 1)
                    made.state(term, index);
                else if (kind == 2)
                    made.snapshot(index, term);
                else if (kind == 3 && made.names.size() < 3)
                    made.cut();
                else if (kind == 4)
                    made.record(quint64(index % 7), bytes.mid(at + 3, term % 16));
                else
                    made.segments.last().append(8 * (index % 4), char(term));
            }
            return readLog(made);
        });
    }

    void v2StoresInSnapFiles()
    {
        const auto node = [](const QByteArray &name, const QByteArray &children) -> QByteArray {
            return '"' + name + "\":{\"Children\":{" + children + "}}";
        };
        QRandomGenerator random(testSeed(1));
        QByteArray file;
        for (int round = 0; round < 100; ++round) {
            SnappedStore expected{.hasKeys = random.bounded(2) == 0};
            QByteArrayList members;
            for (int left = random.bounded(1, 6); left > 0; --left) {
                const QByteArray id = QByteArray::number(random.generate64(), 16);
                const QByteArray role = random.bounded(2) == 0 ? "true" : "false";
                expected.members[id] = "{\"isLearner\":" + role + ",\"name\":\"" + id + "\"}";
                members += node(
                    id, "\"attributes\":{\"Value\":\"{\\\"name\\\":\\\"" + id +
                            "\\\"}\"},\"raftAttributes\":{\"Value\":\"{\\\"isLearner\\\":" + role + "}\"}");
            }
            const QByteArray root = node("0", node("members", members.join(','))) + ',' +
                                    node("1", expected.hasKeys ? node("key", "") : QByteArray());
            file = testing::made::bytes(2, testing::made::bytes(1, '{' + node("Root", root) + '}'));
            const std::optional<SnappedStore> found = parseSnapFile(file);
            QVERIFY(found && found->members == expected.members && found->hasKeys == expected.hasKeys);
        }
        parseMutations(file, [](const QByteArray &bytes) { return parseSnapFile(bytes).has_value(); });
    }

    void snapFiles()
    {
        const QByteArray data = QByteArray("members and their addresses;").repeated(6);
        const auto sealed = [](const QByteArray &bytes) {
            return testing::made::number(1, crc32c(bytes)) + testing::made::bytes(2, bytes);
        };
        const auto fits = [&](const QByteArray &bytes) {
            QFile written(m_folder.filePath(QStringLiteral("one.snap")));
            RawFile file;
            const bool isFitting = written.open(QIODevice::WriteOnly) &&
                                   written.write(bytes) == bytes.size() && written.flush() &&
                                   !file.open(written.fileName()) && snapFileMatchesChecksum(file, {});
            written.remove();
            return isFitting;
        };
        parseMutations(sealed(data), [&](const QByteArray &bytes) {
            // Hardly any mutation keeps the checksum, so some get a new one.
            const bool isSealed = bytes.size() % 4 == 1;
            const bool isFitting = fits(isSealed ? sealed(bytes) : bytes);
            [&] { QVERIFY(isSealed ? isFitting : !isFitting || bytes.endsWith(data)); }();
            return isFitting;
        });
    }

    void requests()
    {
        using namespace testing::made;
        const QByteArray txn = bytes(1, number(2, 3) + bytes(3, "/a") + bytes(7, "x")) +
                               bytes(2, bytes(2, bytes(1, "/a") + bytes(2, "y"))) +
                               bytes(3, bytes(4, bytes(2, bytes(3, bytes(1, "/b") + bytes(2, "/c")))));
        const QByteArrayList seeds{
            request(6, txn, "ann"), request(11, bytes(1, number(1, 9) + number(2, 60))),
            request(1203, bytes(1, "app") + bytes(2, bytes(2, "/a"))),
            bytes(2, "PUT") + bytes(3, "/0/members/1a/attributes") + bytes(4, R"({"name":"m"})")};
        const auto decode = [](const QByteArray &data, bool isConfChange) {
            // A QByteArray has a null byte after its end, which would hide a read of one byte too many.
            const std::vector<char> exact(data.begin(), data.end());
            const LoggedRequest result = decodeRequest({exact.data(), qsizetype(exact.size())}, isConfChange);
            [&] {
                QVERIFY(!result.name.isEmpty());
                for (const LoggedRequest::Step *step : result.keySteps())
                    QCOMPARE(data.mid(step->valueOffset, step->value.size()), step->value);
            }();
            return result.kind != LoggedRequest::Kind::Unknown;
        };
        for (const QByteArray &seed : seeds)
            parseMutations(seed, [&](const QByteArray &data) { return decode(data, false); });
        parseMutations(number(2, 3) + number(3, 4) + bytes(4, R"({"peerURLs":["u"]})"),
                       [&](const QByteArray &data) { return decode(data, true); });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedWal, QCoreApplication)
#include "tst_mutatedwal.moc"
