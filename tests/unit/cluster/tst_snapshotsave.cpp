// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/wholefile.h"
#include "core/cluster/maintenance/snapshotsave.h"
#include "tests/support/testclass.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Snapshots that a real server does not send.
class TestSnapshotSave : public QObject
{
    Q_OBJECT

    struct Stream final : SnapshotStream
    {
        Stream() { m_databaseSize = 4; }
        void setPaused(bool) override {}
    };

private slots:
    void onlyAWholeSnapshotReplacesTheFile()
    {
        const QByteArray sum = QCryptographicHash::hash("data", QCryptographicHash::Sha256);
        const QByteArray whole = "data" + sum;
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.db"_s);
        QVERIFY(WholeFile(path, WholeFile::Rights::Usual).write("former"));
        for (const QByteArray &sent :
             QByteArrayList{"", "data", "date" + sum, whole.chopped(1), whole + 'x', whole}) {
            auto *const stream = new Stream;
            const SnapshotSave save(std::unique_ptr<SnapshotStream>(stream), path);
            stream->pending() = sent;
            emit stream->finished(std::nullopt);
            QTRY_COMPARE(save.state(), sent == whole ? Job::State::Finished : Job::State::Failed);
            QVERIFY(sent == whole || save.failure() == SnapshotSave::Failure::Damaged);
            QCOMPARE(QFile(path).size(), sent == whole ? 36 : 6);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestSnapshotSave, QCoreApplication)
#include "tst_snapshotsave.moc"
