// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsidentity.h"
#include "tests/support/testclass.h"
#include "tests/ui/connections/connectionsfixture.h"
#include "ui/connections/importdialog.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QDir>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTemporaryFile>

#include <sys/stat.h>

using namespace etcdscope;

/// The connections of other programs, without their secrets.
class TestForeignConnections : public QObject
{
    Q_OBJECT

    using Remark = ProfileStore::Imported::Remark;

private slots:
    void dbx();
    void dbxWithAPassphrase();
    void etcdWorkbench();
    void tableCraft();
    void anExportIsPasted();
    void aHostileFileDoesNoHarm();
    void tablePro();
    void etcdkeeper();

private:
    static QByteArray json(QByteArray text) { return text.replace('\'', '"'); }
    static QString way(const Profile &profile)
    {
        return (profile.tunnel.jumpHosts + QStringList{profile.tunnel.host} + profile.endpoints).join(u' ');
    }
};

void TestForeignConnections::dbx()
{
    const QByteArray file =
        json("{'connections': [{'name': 'far', 'db_type': 'etcd', 'host': 'x', 'port': 1, "
             "'etcd_endpoints': 'a:2379,https://u:SECRET@b:2379', 'ssl': true, 'username': 'root', "
             "'password': 'SECRET', 'ca_cert_path': '/ca.pem', 'is_production': true, "
             "'transport_layers': [{'type': 'ssh', 'profile_id': 'p'}, {'type': 'ssh', 'host': 'off', "
             "'enabled': false}, {'type': 'ssh', 'host': 'node', 'port': 22, 'user': 'ops', "
             "'password': 'SECRET'}]}, {'name': 'sql', 'db_type': 'mysql'}, {'name': 'web', 'db_type': "
             "'etcd', 'host': 'a', 'transport_layers': [{'type': 'http_tunnel'}]}, {'name': 'evil', "
             "'db_type': 'etcd', 'host': 'a', 'transport_layers': [{'type': 'ssh', 'host': "
             "'-oProxyCommand=id'}]}], 'tunnelProfiles': [{'id': 'p', 'type': 'ssh', 'host': "
             "'bastion', 'port': 2222, 'user': 'me'}]} ");
    ConnectionsFixture data;
    const auto imported = data.store.import(file);
    QVERIFY(imported);
    QCOMPARE(imported->added.size(), 1);
    const Profile far = data.named(QStringLiteral("far"));
    QCOMPARE(way(far), QStringLiteral("me@bastion:2222 ops@node https://a:2379 https://b:2379"));
    QCOMPARE(far.user, QStringLiteral("root"));
    QCOMPARE(far.tls.authorityFile, QStringLiteral("/ca.pem"));
    QVERIFY(far.isFromOthers && far.environment.isProduction() && !far.keepWork && far.keepHistory);
    QVERIFY(!data.store.exported().contains("SECRET"));
    QCOMPARE(imported->notes.size(), 3);
    QCOMPARE(imported->notes[0].remark, Remark::NotEtcd);
    QCOMPARE(imported->notes[1].remark, Remark::RouteMissing);
    QCOMPARE(imported->notes[2].remark, Remark::Unreadable);
    QVERIFY(data.store.import(file)->added.isEmpty());
    QVERIFY(!data.store.import("[1]"));
}

void TestForeignConnections::dbxWithAPassphrase()
{
    ConnectionsFixture data;
    QWidget window;
    data.connections.import(&window);
    auto *dialog = window.findChild<ImportDialog *>();
    QTemporaryFile file;
    QVERIFY(file.open());
    file.write(json("{'format': 'dbx-encrypted', 'version': 1, "
                    "'salt': 'LPYLH0XuGdsMdsP67o2olg==', 'iv': '1Bo5v3GwobNYPBNc', 'data': '"
                    "bA4+GvosFIkVkuzx+m+PgqC7V5n/t4DFqIIZKsZbHLatcIfvuj"
                    "KC0gl8lhysb98/rFYQCYMerpL8NrzMd3PCCm2tUPyVHem9jZc5'}"));
    file.close();
    dialog->takePath(file.fileName());
    QTRY_VERIFY(dialog->findChild<MessageBar *>()->text().contains(u"is encrypted"));
    const auto enter = [dialog](const QString &passphrase) {
        dialog->findChild<QLineEdit *>(QStringLiteral("import.passphrase"))->setText(passphrase);
        dialog->findChild<QPushButton *>(QStringLiteral("import.continue"))->click();
    };
    enter(QStringLiteral("wrong"));
    QTRY_VERIFY(dialog->findChild<MessageBar *>()->text().contains(u"passphrase is wrong"));
    enter(QStringLiteral("open sesame"));
    QTRY_COMPARE(data.named(QStringLiteral("sealed")).endpoints,
                 QStringList{QStringLiteral("http://h:2379")});
}

void TestForeignConnections::etcdWorkbench()
{
    ConnectionsFixture data;
    const auto imported = data.store.import(
        json("[{'name': 'bench', 'connection': {'host': '::1', 'port': 2379, 'namespace': '/app/', "
             "'user': {'username': 'root', 'password': 'SECRET'}, 'tls': {'domain': 'etcd', 'cert': "
             "[[45]]}, 'ssh': {'host': 'node', 'port': 22, 'user': 'ops', 'identity': {'password': "
             "'SECRET'}}}}] ")
            .toBase64());
    QVERIFY(imported);
    const Profile bench = data.named(QStringLiteral("bench"));
    QCOMPARE(way(bench), QStringLiteral("ops@node https://[::1]:2379"));
    QCOMPARE(bench.prefixes, QByteArrayList{"/app/"});
    QCOMPARE(bench.tls.serverName, QStringLiteral("etcd"));
    QCOMPARE(imported->notes.size(), 1);
    QCOMPARE(imported->notes[0].remark, Remark::FilesMissing);
    QVERIFY(!data.store.exported().contains("SECRET"));
}

void TestForeignConnections::tableCraft()
{
    const QByteArray sources =
        "'version': 1, 'datasources': [{'id': '1', 'name': 'sql', 'pluginId': 'mysql', 'config': {}}, "
        "{'id': '2', 'name': 'near', 'pluginId': 'etcd', 'folder': null, 'config': {'authMode': 'none', "
        "'user': 'unused'}, 'ssh': {'enabled': false, 'host': 'off'}}, "
        "{'id': '3', 'name': 'far', 'pluginId': 'etcd', 'folder': 'Work/EU', 'readOnly': true, 'config': "
        "{'host': 'unused', 'endpoints': 'a:2379, [::1]:2479', 'tlsMode': 'verify-full', 'tlsCa': "
        "'~/ca.pem', "
        "'user': 'root', 'password': 'SECRET', 'namespace': 'AP8=', 'namespaceEncoding': 'base64', "
        "'keyDelimiter': ':'}, 'ssh': {'enabled': true, 'host': 'node', 'port': 2222, 'user': 'ops', "
        "'auth': 'key', 'keyPath': '/id'}}]";
    ConnectionsFixture data;
    const auto imported =
        data.store.import(json("{'format': 'table-craft-datasources', 'folders': ['Work'], " + sources +
                               ", 'secrets': {'data': 'SECRET'}}"));
    QVERIFY(imported && imported->notes.size() == 1);
    QCOMPARE(imported->notes[0].remark, Remark::NotEtcd);
    const Profile near = data.named(QStringLiteral("near"));
    QCOMPARE(way(near), QStringLiteral(" http://localhost:2379"));
    QCOMPARE(near.user, QString());
    const Profile far = data.named(QStringLiteral("far"));
    QCOMPARE(way(far), QStringLiteral("ops@node:2222 https://a:2379 https://[::1]:2479"));
    QCOMPARE(far.tunnel.identityFile, QStringLiteral("/id"));
    QCOMPARE(far.tls.authorityFile, QDir::home().filePath(QStringLiteral("ca.pem")));
    QCOMPARE(far.prefixes, QByteArrayList{QByteArray::fromHex("00ff")});
    QCOMPARE(far.folder.join(u'>'), QStringLiteral("Work>EU"));
    QCOMPARE(far.user, QStringLiteral("root"));
    QVERIFY(far.readOnly && far.separator == ':');
    QVERIFY(!data.store.exported().contains("SECRET"));

    ConnectionsFixture other; // TableCraft's own file
    const auto own = other.store.import(json('{' + sources + '}'));
    QVERIFY(own && own->added.size() == 2);
}

void TestForeignConnections::anExportIsPasted()
{
    ConnectionsFixture data;
    QWidget window;
    data.connections.import(&window);
    window.findChild<QPlainTextEdit *>(QStringLiteral("import.text"))
        ->setPlainText(QString::fromLatin1(
            json("{'datasources': [{'name': 'pasted', 'pluginId': 'etcd', 'config': {'host': 'h'}}]}")));
    window.findChild<QPushButton *>(QStringLiteral("import.continue"))->click();
    QCOMPARE(data.named(QStringLiteral("pasted")).endpoints, QStringList{QStringLiteral("http://h:2379")});
    QCOMPARE(window.findChild<QPlainTextEdit *>(QStringLiteral("import.text"))->toPlainText(), QString());
}

void TestForeignConnections::aHostileFileDoesNoHarm()
{
    const QTemporaryDir folder;
    const QByteArray pipe = QFile::encodeName(folder.filePath(QStringLiteral("pipe")));
    QCOMPARE(mkfifo(pipe.constData(), 0600), 0);
    ConnectionsFixture data;
    const auto imported = data.store.import(json(
        "{'datasources': [{'name': 'a\\nb\\u202ec', 'pluginId': 'etcd', 'readOnly': 'true', 'folder': '" +
        QByteArray("f/").repeated(3'000) + "', 'config': {'tlsMode': 'require', 'tlsCa': '" + pipe +
        "'}}, {'pluginId': 'etcd', 'config': {'namespace': '!!!', 'namespaceEncoding': 'base64'}}, "
        "{'pluginId': 'etcd', 'config': {'endpoints': 'http://h:1', 'tlsMode': 'verify-full'}}, "
        "{'pluginId': 'etcd', 'config': {'port': -1}}]}"));
    QVERIFY(imported);
    QCOMPARE(imported->added.size(), 1);
    const Profile taken = data.named(QStringLiteral("a b c"));
    QVERIFY(taken.readOnly);
    QCOMPARE(taken.folder.size(), 32);
    const auto identity = loadTlsIdentity(taken.tls, {});
    QVERIFY(!identity && identity.error().tlsCause == TlsCause::FileUnreadable);
}

void TestForeignConnections::tablePro()
{
    ConnectionsFixture data;
    const auto imported = data.store.import(
        json("{'formatVersion': 1, 'connections': [{'name': 'pro', 'type': 'etcd', 'host': 'h', "
             "'port': 2379, 'groupName': 'Work', 'startupCommands': 'SECRET', 'additionalFields': "
             "{'etcdTlsMode': 'VerifyCA', 'etcdCaCertPath': '/ca.pem'}, 'sshConfig': {'enabled': true, "
             "'host': 'node', 'port': 22, 'username': 'ops', 'jumpHosts': [{'host': 'bastion', 'port': "
             "22, 'username': 'me', 'privateKeyPath': '/id'}]}}], 'credentials': {'0': {'password': "
             "'SECRET'}}} "));
    QVERIFY(imported && imported->notes.size() == 1);
    QCOMPARE(imported->notes[0].remark, Remark::JumpKeyDropped);
    const Profile pro = data.named(QStringLiteral("pro"));
    QCOMPARE(way(pro), QStringLiteral("me@bastion ops@node https://h:2379"));
    QCOMPARE(pro.folder, QStringList{QStringLiteral("Work")});
    QVERIFY(!data.store.exported().contains("SECRET"));
}

void TestForeignConnections::etcdkeeper()
{
    const ProfileImport read = ProfileImport::fromText(
        QStringLiteral("./etcdkeeper -p 8080 -usetls -cacert /ca.pem -sep=:\n"
                       "ace-mode=text; etcd-endpoint=10.0.0.4%3A2379; etcd-version=2; session=SECRET"));
    QCOMPARE(read.profile.endpoints, QStringList{QStringLiteral("https://10.0.0.4:2379")});
    QCOMPARE(read.profile.tls.authorityFile, QStringLiteral("/ca.pem"));
    QCOMPARE(read.profile.separator, ':');
    QCOMPARE(read.profile.api, Profile::ApiChoice::V2);
    QVERIFY(read.notes.isEmpty() && !read.password);
    QCOMPARE(
        ProfileImport::fromText(QStringLiteral("etcdctl get /etcdkeeper --endpoints=a:1")).profile.endpoints,
        QStringList{QStringLiteral("a:1")});
}

ETCDSCOPE_TEST_MAIN(TestForeignConnections, QApplication)
#include "tst_foreignconnections.moc"
