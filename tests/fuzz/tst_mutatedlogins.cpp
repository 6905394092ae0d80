// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/token.h"
#include "core/client/tunnel/sshquestion.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QString>
#include <QTest>

using namespace etcdscope;

/// Mutations of tokens, of the addresses of sockets, and of the prompts of ssh.
class TestMutatedLogins : public QObject
{
    Q_OBJECT

private slots:
    void tokens()
    {
        parseMutations("Bearer e30.eyJleHAiOjEwMDAwMDAwMDAsInVzZXJuYW1lIjoiYWRhIn0.c2ln",
                       [](const QByteArray &bytes) {
                           const QString token = cleanToken(QString::fromUtf8(bytes));
                           return TokenClaims::of(token).expiry.isValid() && isToken(token);
                       });
    }

    void sockets()
    {
        parseMutations("unixs:///run/etcd@1/localhost:2379", [](const QByteArray &bytes) {
            const auto url = EndpointSet::parseOne(QString::fromUtf8(bytes));
            return url && endpointText(*url).startsWith(u"unix");
        });
    }

    void prompts()
    {
        parseMutations("The authenticity of host 'a (10.0.0.1)' can't be established.\n"
                       "ED25519 key fingerprint is SHA256:abc.\nAre you sure (yes/no)? ",
                       [](const QByteArray &bytes) {
                           return !SshQuestion::of(QString::fromUtf8(bytes), {}).fingerprint.isEmpty();
                       });
    }

    void aServerCannotPoseAsSsh()
    {
        parseMutations("ops@node's password: ", [](const QByteArray &bytes) {
            const QString words = QString::fromUtf8(bytes);
            const SshQuestion question = SshQuestion::of(QLatin1String("(ops@node) ") + words, {});
            [&question] { QCOMPARE(question.kind, SshQuestion::Kind::OfServer); }();
            return SshQuestion::of(words, {}).kind == SshQuestion::Kind::Password;
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedLogins, QCoreApplication)
#include "tst_mutatedlogins.moc"
