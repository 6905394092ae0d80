// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsfile.h"
#include "core/client/snapshot/packedsnapshot.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/opensslfolder.h"
#include "tests/support/testclass.h"
#include "tests/unit/client/snapshot/archivefile.h"

#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Mutations of what snapshots and certificates come wrapped in.
class TestMutatedPackings : public QObject
{
    Q_OBJECT

    OpensslFolder m_files;

private slots:
    void certificates()
    {
        QVERIFY(
            m_files.run({"req -x509 -days 2 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=x "
                         "-keyout x.key -out x.pem",
                         "pkcs12 -export -in x.pem -inkey x.key -out x.p12 -passout pass:p -iter 1 -nomac"}));
        const QByteArray pem = m_files.read("x.pem");
        for (const QByteArray &seed : {QByteArray("ca: |\n  " + QByteArray(pem).replace("\n", "\n  ")),
                                       QByteArray("tls.crt: " + pem.toBase64()), m_files.read("x.p12")}) {
            parseMutations(seed, [](const QByteArray &bytes) {
                const TlsFile file = parseTlsFile(bytes, u"p"_s);
                return !file.noCertificateError();
            });
        }
    }

    void snapshots()
    {
        const QByteArray database = databaseWith("value");
        const QByteArray tar = archiveOf("pax", {{"notes", "text"}, {"member/snap/db", database}});
        QByteArray gzip = gzipOf(tar);
        gzip[3] = '\x08'; // a name follows the head, and no checksum covers it
        gzip.insert(10, QByteArray(40, 'n') + '\0');
        const QByteArray zip = archiveOf("zip", {{"notes", "text"}, {"db", database}});
        for (const QByteArray &seed : {gzip, zip, tar, zstdOf(tar)}) {
            const bool hasChecksum = seed == gzip || seed == zip;
            parseMutations(seed, [&](const QByteArray &bytes) {
                const QString path = m_files.write("packed", bytes);
                SnapshotContents contents;
                SnapshotProgress progress;
                if (!holdsPackedSnapshot(path) || contents.read(path, progress))
                    return false;
                QByteArray unpacked(contents.file.size(), '\0');
                if (!contents.file.read(0, unpacked.data(), unpacked.size()) ||
                    (hasChecksum && unpacked != database))
                    QTest::qFail("other bytes were unpacked", __FILE__, __LINE__);
                return true;
            });
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedPackings, QCoreApplication)
#include "tst_mutatedpackings.moc"
