// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"
#include "core/keys/index/indexfile.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/index/keytree.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <set>

using namespace etcdscope;

class TestIndexFile : public QObject
{
    Q_OBJECT

    /// Has the lease of each key that it was told of.
    struct Leased final : KeyListener
    {
        void keyChanged(const Change &change) override
        {
            const QByteArray key = change.key.toByteArray();
            wasMisled |= change.leaseBefore != leases[key];
            leases[key] = change.lease.stored();
            if (change.isGone)
                leases.erase(key);
        }
        void keysForgotten() override { leases.clear(); }
        bool awaitsKeysIn(QByteArrayView directory) const override
        {
            return QByteArrayView("/3/1").startsWith(directory) || directory.startsWith("/3/1");
        }

        std::map<QByteArray, qint64> leases;
        bool wasMisled = false;
    };

    static void fill(KeyIndex &index, int count)
    {
        std::set<QByteArray> keys{"/",
                                  "//",
                                  "a",
                                  "a/",
                                  "a/b",
                                  "a-b",
                                  QByteArray("\0\xff/\0", 4),
                                  QByteArray(3'000, '/'),
                                  QByteArray(300'000, 'x')};
        QRandomGenerator random(testSeed(1));
        for (int i = 0; i < count; ++i)
            keys.insert('/' + QByteArray::number(random.bounded(9)) + '/' + QByteArray::number(i));
        EntryBatch batch;
        for (const QByteArray &key : keys)
            batch.append(key, {},
                         {.modRevision = random.bounded(2, 1'000'000),
                          .version = random.bounded(1, 300),
                          .lease = random.bounded(3) ? 0 : qint64(random.generate64())});
        index.insertListing(batch, 0, batch.size());
    }

    static QByteArray allOf(const KeyIndex &index, DirectoryId directory = rootDirectory)
    {
        QByteArray text = QByteArray::number(index.keyCount(directory)) + '{';
        for (int i = 0; i < index.rowCount(directory); ++i) {
            const KeyIndex::Row row = index.row(directory, i);
            text += row.label.toByteArray() + ' ' + QByteArray::number(row.modRevision) + ' ' +
                    QByteArray::number(row.version) + ' ' + QByteArray::number(row.lease.stored()) + '\n';
            if (row.isDirectory())
                text +=
                    index.rowOf(row.directory) == RowRef{directory, i} ? allOf(index, row.directory) : "lost";
        }
        return text + '}';
    }

    static IndexImage imageOf(KeyIndex &index)
    {
        return {index.takeContents(), {{KeyRange::prefix("a"), {7}}}, 11, 3, 1'000, "ada"};
    }

    QTemporaryDir m_folder;
    const QString m_path = m_folder.filePath(QStringLiteral("a.names"));

private slots:
    void everythingComesBack()
    {
        KeyIndex index;
        fill(index, 60'000);
        const QByteArray before = allOf(index);
        const QByteArray newest = index.newestChange().key;
        QVERIFY(writeIndexFile(m_path, imageOf(index)));
        QCOMPARE(index.keyCount(), 0);
        QVERIFY(isOwnerOnly(m_path));
        const Result<IndexImage> image = readIndexFile(m_path);
        QVERIFY(image && image->clusterId == 11 && image->term == 3 && image->user == "ada" &&
                image->places.at(0).range == KeyRange::prefix("a") && image->places[0].at.value == 7);
        index.setContents(image->contents);
        QVERIFY(allOf(index) == before);
        QCOMPARE(index.newestChange().key, newest);
    }

    void typedKeysOutsideTheirSlotAreDamage()
    {
        KeyIndex index;
        const IndexImage old = imageOf(index);
        const auto row = [](QByteArrayView label) {
            return NewKeyRow{label, {.modRevision = 5, .version = 1}};
        };
        const std::vector rows{row("\1\2a"), row("\1\2b"), row("plain")};
        old.contents.tree->insertRows(rootDirectory, {}, rows);
        QVERIFY(writeIndexFile(m_path, old));
        const Result<IndexImage> image = readIndexFile(m_path);
        QVERIFY(!image && image.error().kind == ErrorKind::Local);
    }

    void everyDamageIsNoticed()
    {
        KeyIndex index;
        fill(index, 20);
        const QByteArray before = allOf(index);
        QVERIFY(writeIndexFile(m_path, imageOf(index)));
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::ReadWrite));
        const QByteArray whole = file.readAll();
        const auto read = [&](const QByteArray &bytes) {
            file.resize(0);
            file.write(bytes);
            file.flush();
            return readIndexFile(m_path);
        };
        for (qsizetype at = 0; at < whole.size(); ++at) {
            QVERIFY(!read(whole.first(at)));
            QByteArray flipped = whole;
            flipped[at] = char(flipped[at] ^ 1 << at % 8);
            if (const Result<IndexImage> image = read(flipped)) { // zstd has some bits that mean nothing
                index.setContents(image->contents);
                QVERIFY(allOf(index) == before);
            }
        }
        QVERIFY(!read(whole + '\0'));
        QVERIFY(read(whole));
    }

    void listenersHearOfLeasedAndAwaitedKeys()
    {
        KeyIndex source;
        fill(source, 1'000);
        KeyIndex index;
        Leased told;
        index.addListener(told);
        index.setContents(source.takeContents());
        QVERIFY(index.tellSome(500));
        EntryBatch changes;
        for (const char *key : {"/", "a"})
            changes.append(key, {}, {.modRevision = 2'000'000, .version = 400, .lease = 5});
        for (const char *key : {"//", "a/b"})
            changes.append(key, {}, {.isDelete = true, .modRevision = 2'000'001});
        index.applyChanges(changes, 0, changes.size());
        while (index.tellSome(100)) {
        }
        std::map<QByteArray, qint64> leases;
        index.visit({}, [&](QByteArrayView key, const KeyIndex::Row &row) {
            if (row.lease != 0 || key.startsWith("/3/1"))
                leases.emplace(key.toByteArray(), row.lease.stored());
            return true;
        });
        QVERIFY(told.leases.size() < 600);
        std::erase_if(told.leases,
                      [](const auto &one) { return one.second == 0 && !one.first.startsWith("/3/1"); });
        QVERIFY(told.leases == leases);
        QVERIFY(!told.wasMisled);
    }
};

ETCDSCOPE_TEST_MAIN(TestIndexFile, QCoreApplication)
#include "tst_indexfile.moc"
