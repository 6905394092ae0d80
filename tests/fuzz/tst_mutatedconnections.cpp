// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/etcdlink.h"
#include "core/connections/profiles/foreignconnections.h"
#include "core/connections/profiles/profiledocument.h"
#include "core/connections/profiles/profileimport.h"
#include "places.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QJsonDocument>
#include <QTest>

using namespace etcdscope;

/// Mutations of the texts and files from which connections are imported. They are only read, never opened.
class TestMutatedConnections : public QObject
{
    Q_OBJECT

private slots:
    void pastedCommands()
    {
        const QByteArray seed = "export ETCDCTL_API=3 H='127.0.0.1' # lab\n"
                                "etcdctl --endpoints=https://${H}:2379,\"https://[::1]:2479/p\" \\\n"
                                " --cacert ~/ca.crt --user 'ada:p w' --dial-timeout=1m2.5s get $(id) | cat";
        parseMutations(seed, [](const QByteArray &text) {
            return ProfileImport::fromText(QString::fromUtf8(text)).password.has_value();
        });
    }

    void pastedSessionsAndSettings()
    {
        for (const char *seed : {
                 "[root@n ~]# kubectl exec p -- sh -c \"e() { etcdctl –cacert=‘/c’ \\ --endpoints=[a:1, b] "
                 "$@; }\"\nOK",
                 "PS C:\\e> $env:A = 'C:\\p'\nPS C:\\e> .\\etcdctl.exe `\n>> --key \"$env:A\\k\" put k v",
                 "set A=b\netcdctl ^\n --auth-jwt-token=%ABC% --endpoints unix:///s",
                 "spec:\n- command:\n  - etcd\n  - --listen-client-urls=http://[::]:1\n  args: "
                 "[\"--etcd-servers=a\"]\n"
                 "- name: ETCDCTL_USER\n  value: 'a:b'\nExecStart=/etcd --trusted-ca-file /c",
             }) {
            parseMutations(QByteArray(seed), [](const QByteArray &text) {
                return ProfileImport::fromText(QString::fromUtf8(text)).profile != Profile();
            });
        }
    }

    void links()
    {
        parseMutations(
            QByteArray("etcds://a:1,[::1]:2//k%00?api=v2&base-path=/e&version-prefix=/v&via=b"),
            [](const QByteArray &text) { return EtcdLink::parse(QString::fromUtf8(text)).has_value(); });
    }

    void ourOwnFile()
    {
        QFile file(QStringLiteral(ETCDSCOPE_SOURCE_FOLDER "/tests/data/formats/1e44c42/profiles.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        parseMutations(QJsonDocument::fromJson(file.readAll()).toJson(QJsonDocument::Compact),
                       [](const QByteArray &bytes) { return bool(ProfileDocument::fromBytes(bytes)); });
    }

    void exportsOfOtherPrograms_data()
    {
        QTest::addColumn<QByteArray>("seed");
        QTest::newRow("dbx") << QByteArray(
            R"({"connections":[{"name":"a","db_type":"etcd","etcd_endpoints":"a:2379,https://u:p@b:2379",)"
            R"("ssl":true,"transport_layers":[{"type":"ssh","profile_id":"p"}]}],)"
            R"("tunnelProfiles":[{"id":"p","type":"ssh","host":"c","port":2222,"user":"me"}]})");
        QTest::newRow("etcd-workbench") << QByteArray(
            R"([{"name":"a","connection":{"host":"::1","port":2379,"namespace":"/app/",)"
            R"("tls":{"domain":"etcd","cert":[[45]]},"ssh":{"host":"c","port":22,"user":"me"}}}])");
        QTest::newRow("TableCraft") << QByteArray(
            R"({"datasources":[{"name":"a","pluginId":"etcd","folder":"b/c","config":{"endpoints":)"
            R"("a:2379, [::1]:2479","namespace":"AP8=","namespaceEncoding":"base64","keyDelimiter":":"}}]})");
    }

    void exportsOfOtherPrograms()
    {
        QFETCH(const QByteArray, seed);
        parseMutations(seed, [](const QByteArray &bytes) {
            const std::optional<ForeignConnections> read = ForeignConnections::read(bytes);
            return read && !read->profiles.isEmpty();
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedConnections, QCoreApplication)
#include "tst_mutatedconnections.moc"
