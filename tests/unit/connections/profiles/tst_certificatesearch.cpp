// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/certificatesearch.h"
#include "tests/support/opensslfolder.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Folders as kubeadm, k3s and cfssl make them.
class TestCertificateSearch : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        if (QStandardPaths::findExecutable(u"openssl"_s).isEmpty())
            QSKIP("openssl is not on PATH");
        m_folder = std::make_unique<OpensslFolder>();
    }

    void kubeadm()
    {
        QVERIFY(QDir(m_folder->path("")).mkdir(u"etcd"_s));
        QVERIFY(authority("ca", "kubernetes") && authority("etcd/ca", "etcd-ca"));
        QVERIFY(issue("apiserver-kubelet-client", "ca", "clientAuth") &&
                issue("apiserver", "ca", "serverAuth"));
        QVERIFY(issue("apiserver-etcd-client", "etcd/ca", "clientAuth") &&
                issue("etcd/healthcheck-client", "etcd/ca", "clientAuth"));
        QVERIFY(issue("etcd/server", "etcd/ca", "serverAuth,clientAuth") &&
                issue("etcd/peer", "etcd/ca", "serverAuth,clientAuth"));
        QCOMPARE(
            found({""}, "etcd/server.crt"),
            u"etcd/ca.crt | apiserver-etcd-client.crt apiserver-etcd-client.key etcd/ca.crt | "
            "etcd/healthcheck-client.crt etcd/healthcheck-client.key etcd/ca.crt | etcd/peer.crt etcd/peer.key etcd/ca.crt"_s);
        // Without the server's certificate, the CA follows from the client that is chosen.
        QVERIFY(
            found({""}).startsWith(u" | apiserver-etcd-client.crt apiserver-etcd-client.key etcd/ca.crt | "
                                   "apiserver-kubelet-client.crt apiserver-kubelet-client.key ca.crt"));
    }

    void k3s()
    {
        QVERIFY(authority("server-ca", "etcd-server-ca") && authority("peer-ca", "etcd-peer-ca"));
        QVERIFY(issue("client", "server-ca", "clientAuth") &&
                issue("server-client", "server-ca", "serverAuth,clientAuth") &&
                issue("peer-server-client", "peer-ca", "serverAuth,clientAuth"));
        QCOMPARE(found({""}, "server-client.crt"), u"server-ca.crt | client.crt client.key server-ca.crt"_s);
    }

    void theContentsDecideAndNotTheNames()
    {
        QVERIFY(authority("ca", "shop") && issue("c", "ca", "clientAuth") && issue("s", "ca", "serverAuth"));
        for (const auto &[from, to] : {std::pair{"ca.crt", "client.pem"},
                                       {"ca.key", "client-key.pem"},
                                       {"c.crt", "ca.pem"},
                                       {"c.key", "notes.txt"}})
            QVERIFY(QFile::rename(m_folder->path(from), m_folder->path(to)));
        QCOMPARE(found({""}), u"client.pem | ca.pem notes.txt client.pem"_s);
    }

    void theKeyOfACaIsNeverProposed()
    {
        QVERIFY(authority("ca", "shop") && issue("client", "ca", "clientAuth"));
        QCOMPARE(found({"ca.crt", "ca.key"}), u"ca.crt"_s);
        QCOMPARE(found({"ca.key"}), QString());
        QVERIFY(m_folder->run({"pkcs8 -topk8 -in ca.key -out locked.key -passout pass:a"}));
        QCOMPARE(found({"client.crt", "locked.key", "ca.key"}), u" | client.crt  "_s);
        m_folder->write("both.pem", m_folder->read("ca.crt") + m_folder->read("ca.key"));
        QCOMPARE(found({"both.pem"}), QString());
        // A client certificate that was made for the key of the CA.
        QVERIFY(
            m_folder->run({"req -new -key ca.key -subj /CN=odd -out odd.csr",
                           "x509 -req -in odd.csr -CA ca.crt -CAkey ca.key -extfile usage -out odd.crt"}));
        QCOMPARE(found({"odd.crt", "ca.crt", "ca.key"}), u"ca.crt | odd.crt  ca.crt"_s);
    }

    void encryptedKeysGoByTheirNames()
    {
        QVERIFY(authority("ca", "shop") && issue("client", "ca", "clientAuth"));
        QVERIFY(
            m_folder->run({"pkcs8 -topk8 -in client.key -out client-key.pem -passout pass:a",
                           "pkcs12 -export -in client.crt -inkey client.key -out me.p12 -passout pass:a"}));
        QCOMPARE(found({"ca.crt", "client.crt", "client-key.pem"}),
                 u"ca.crt | client.crt client-key.pem ca.crt"_s);
        QCOMPARE(found({"ca.crt", "me.p12"}), u"ca.crt | me.p12 me.p12 ca.crt"_s);
    }

    void onlyWhatWasNamedIsRead()
    {
        QVERIFY(authority("ca", "shop") && issue("client", "ca", "clientAuth"));
        QCOMPARE(found({"client.crt"}), u" | client.crt  "_s);
#ifndef Q_OS_WIN
        QVERIFY(QDir(m_folder->path("")).mkdir(u"links"_s));
        QVERIFY(QFile::link(m_folder->path("ca.crt"), m_folder->path("links/ca.crt")));
        QVERIFY(QFile::link(m_folder->path("links"), m_folder->path("links/again")));
        QCOMPARE(found({"links"}), QString());
#endif
    }

    void aHugeFolderIsRefused()
    {
        for (int i = 0; i < 10'000; ++i)
            m_folder->write(QByteArray::number(i).constData(), "x");
        QElapsedTimer clock;
        clock.start();
        QVERIFY(CertificateSearch::searchPaths({m_folder->path("")}, {}).hasTooManyFiles);
        qInfo() << "refused in" << clock.elapsed() << "ms";
    }

private:
    [[nodiscard]] bool authority(const QByteArray &file, const QByteArray &name) const
    {
        return m_folder->run({"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=" +
                              name + " -keyout " + file + ".key -out " + file + ".crt"});
    }
    [[nodiscard]] bool issue(const QByteArray &file, const QByteArray &ca, const QByteArray &usage) const
    {
        m_folder->write("usage", "extendedKeyUsage=" + usage);
        return m_folder->run(
            {"req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=one -keyout " + file +
                 ".key -out " + file + ".csr",
             "x509 -req -in " + file + ".csr -CA " + ca + ".crt -CAkey " + ca + ".key -extfile usage -out " +
                 file + ".crt"});
    }
    /// "CA | certificate key CA | ...".
    [[nodiscard]] QString found(const QByteArrayList &names, const char *server = nullptr) const
    {
        QStringList paths;
        for (const QByteArray &name : names)
            paths += m_folder->path(name.constData());
        const CertificateSearch search = CertificateSearch::searchPaths(
            paths, server ? QSslCertificate::fromData(m_folder->read(server)) : QList<QSslCertificate>());
        QStringList parts{search.authorityFile};
        for (const CertificateSearch::Client &client : search.clients)
            parts += QStringList{client.certificateFile, client.keyFile, client.authorityFile}.join(u' ');
        return parts.join(u" | ").remove(m_folder->path("") + u'/');
    }

    std::unique_ptr<OpensslFolder> m_folder;
};

ETCDSCOPE_TEST_MAIN(TestCertificateSearch, QCoreApplication)
#include "tst_certificatesearch.moc"
