// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/etcdctloptions.h"
#include "core/connections/profiles/profileimport.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// No global option of etcdctl that concerns security is dropped, in whatever form it is given.
class TestEtcdctlOptions : public QObject
{
    Q_OBJECT

    /// Everything that decides who is reached, whether with TLS, and as whom.
    static QString securityOf(const ProfileImport &read)
    {
        using enum ProfileImport::Note::Kind;
        const Profile &profile = read.profile;
        QStringList words = profile.endpoints;
        const auto add = [&words](const char *name, const QString &value) {
            if (!value.isEmpty())
                words += QLatin1String(name) + u'=' + value;
        };
        add(profile.srv.scheme == SrvScheme::Https ? "tls-srv" : "srv", profile.srv.domain);
        add("service", profile.srv.serviceName);
        add("name", profile.tls.serverName);
        add("ca", profile.tls.authorityFile);
        add("cert", profile.tls.certificateFile);
        add("key", profile.tls.keyFile);
        add("user", profile.user);
        add(profile.usesToken ? "token" : "password", read.password.value_or(QString()));
        const QMap<ProfileImport::Note::Kind, QString> names{{VerificationWanted, u"verified-anyway"_s},
                                                             {TlsRequired, u"tls-required"_s},
                                                             {FilesWithoutTls, u"unencrypted"_s}};
        for (const ProfileImport::Note &note : read.notes)
            words += note.isGap() ? u"refused"_s : names.value(note.kind);
        words.removeAll(QString());
        return words.join(u' ');
    }

private slots:
    void eachIsHonouredOrRefused_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *options, const char *expected) {
            QTest::newRow(options) << QString::fromLatin1(options) << QString::fromLatin1(expected);
        };
        row("endpoints=a cacert=/c cert=/e key=/k", "https://a ca=/c cert=/e key=/k");
        row("peers=https://a ca-file=/c cert-file=/e key-file=/k", "https://a ca=/c cert=/e key=/k");
        row("endpoint=http://a ca-file=/c", "http://a ca=/c unencrypted");
        row("endpoints=http://a cert=/e", "http://a cert=/e unencrypted");
        row("user=ann password=p", "user=ann password=p");
        row("username=ann:p", "user=ann password=p");
        row("auth-jwt-token=t", "token=t");
        row("endpoints=https://a insecure-skip-tls-verify=true", "https://a verified-anyway");
        row("endpoints=https://a insecure-skip-tls-verify=yes", "https://a refused");

        row("endpoints=a insecure-transport=true", "a");
        row("endpoints=a insecure-transport=false", "https://a");
        row("endpoints=a insecure-transport=0 api=2", "https://a");
        row("endpoints=unix:///s insecure-transport=false", "unixs:///s");
        row("endpoints=http://a insecure-transport=false", "refused");
        row("endpoints=a insecure-transport=no", "https://a refused");
        row("insecure-transport=false", "tls-required");
        row("discovery-srv=d insecure-transport=false", "tls-srv=d");

        row("discovery-srv=d discovery-srv-name=s", "srv=d service=s");
        row("discovery-srv=d insecure-discovery=true", "srv=d");
        row("discovery-srv=d insecure-discovery=false", "tls-srv=d name=d");
        row("discovery-srv=d insecure-discovery=no", "tls-srv=d name=d refused");
        row("discovery-srv=d insecure-discovery=false endpoints=a", "https://a tls-srv=d name=d");
        row("discovery-srv=d insecure-discovery=false endpoints=http://a", "tls-srv=d name=d refused");
        row("discovery-srv=d api=2", "tls-srv=d name=d");
        row("discovery-srv=d api=2 insecure-discovery=true", "srv=d");
        row("endpoints=a insecure-discovery=false", "a");
    }

    void eachIsHonouredOrRefused()
    {
        QFETCH(const QString, options);
        QFETCH(const QString, expected);
        QProcessEnvironment environment;
        QString exports;
        QString command = u"etcdctl get k"_s;
        for (const QString &option : options.split(u' ')) {
            const QString name = u"ETCDCTL_"_s + option.section(u'=', 0, 0).toUpper().replace(u'-', u'_');
            const QString value = option.section(u'=', 1);
            environment.insert(name, value);
            exports += u"export %1=%2\n"_s.arg(name, value);
            if (name == u"ETCDCTL_API")
                command.prepend(u"%1=%2 "_s.arg(name, value));
            else
                command += u" --"_s + option;
        }
        QCOMPARE(securityOf(ProfileImport::fromText(command, PathRules::Posix)), expected);
        QCOMPARE(securityOf(ProfileImport::fromText(exports, PathRules::Posix)), expected);
        QCOMPARE(securityOf(ProfileImport::fromEnvironment(environment)), expected);
    }

    void theDefaultEndpointOfAnSshHostGetsTls()
    {
        const QString text = u"ssh node etcdctl --insecure-transport=false get k"_s;
        QCOMPARE(securityOf(ProfileImport::fromText(text)), u"https://127.0.0.1:2379"_s);
    }

    /// The lists have all global flags of etcdctl for both APIs.
    void onlyHarmlessFlagsAreIgnored()
    {
        const QString harmless =
            u"debug hex keepalive-time keepalive-timeout max-recv-bytes max-request-bytes "
            u"no-sync o output w write-out"_s;
        const QString others =
            u"auth-jwt-token C ca-file cacert cert cert-file command-timeout d D dial-timeout discovery-srv "
            u"discovery-srv-name endpoint endpoints insecure-discovery insecure-skip-tls-verify "
            u"insecure-transport key key-file password peers timeout total-timeout u user username"_s;
        for (const QString &name : harmless.split(u' ') + others.split(u' ')) {
            const std::optional<EtcdctlOptionInfo> info = etcdctlFlag(name);
            QVERIFY2(info && (info->option == EtcdctlOption::Output) == harmless.split(u' ').contains(name),
                     qPrintable(name));
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestEtcdctlOptions, QCoreApplication)
#include "tst_etcdctloptions.moc"
