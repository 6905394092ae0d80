// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlschain.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/releases.h"
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/clusterfixture.h"
#include "ui/text/cluster/findingtext.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QSslCertificate>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The check-up of real servers on the board, and the words of findings.
class TestCheckUpBoard : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void notesLeaveTheBoardCalm()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        QVERIFY(!w->has("clusterNotes"));
        const Releases &releases = Releases::builtInCatalog();
        const QVersionNumber version =
            releases.parseKnownVersion(QString::fromUtf8(state().members.at(0).status->version));
        if (releases.nextUpgradeVersion(version).isNull())
            QSKIP("there is no upgrade for this etcd");
        ETCDSCOPE_SOON(
            w->hasNote("upgrade is to etcd " + releases.nextUpgradeVersion(version).toString().toUtf8()));
        QCOMPARE(w->hasNote("of support"), !releases.isSupported(version, QDate::currentDate()));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy") && tabWord().isEmpty());
        QVERIFY(!w->hasNote("TLS") && state().authentication == AuthenticationState::Unknown);

        QVERIFY(w->says("clusterNotes", releases.date.toString(Qt::ISODate).toUtf8()));
        w->part("clusterNotes")->findChildren<QAbstractButton *>(u"findingStep"_s).constLast()->click();
        const QString link = QGuiApplication::clipboard()->text();
        QVERIFY(link.startsWith(u"https://") && w->says("clusterNotes", link.toUtf8()));
    }

    // An advertised URL of another scheme than the endpoint's is never dialled.
    void onlyAnOpenClusterIsCalledOpen_data() { bothTransports(); }
    void onlyAnOpenClusterIsCalledOpen()
    {
        QFETCH(const Transport, transport);
        const TlsCertificates certificates;
        EtcdServer server(
            {.arguments = {u"--advertise-client-urls=http://192.0.2.1:2379"_s}, .tls = &certificates});
        QVERIFY(server.start());
        SessionSettings settings = sessionOn(server.url().toString())->settings();
        settings.transport = transport;
        settings.readOnly = true;
        settings.tls.authorityFile = certificates.caFile();
        SessionSettings withLogin = settings;
        withLogin.login.user = u"ada"_s;
        withLogin.login.password = u"pw"_s;
        SessionSettings withCertificate = settings;
        withCertificate.tls.certificateFile = certificates.clientFile();
        withCertificate.tls.keyFile = certificates.clientKeyFile();

        for (const SessionSettings &anybody : {settings, withLogin}) {
            open(anybody);
            QVERIFY(w->trigger("view.cluster"));
            ETCDSCOPE_SOON(w->hasNote("need no authentication") && w->hasNote("without TLS"));
        }
        open(withCertificate);
        ETCDSCOPE_SOON(state().showsCertificate && state().authentication == AuthenticationState::Unknown);
        ETCDSCOPE_SOON(state().clientCertificates.size() == 1);
        enableAuthentication(server);
        open(withLogin);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(state().authentication == AuthenticationState::On && w->hasNote("without TLS"));
        QVERIFY(!w->hasNote("need no authentication"));
    }

    void theWholeChainIsDated()
    {
        TlsCertificates certificates;
        TlsCertificates strangers; // its authority has the same name, and another key
        const QString folder = QFileInfo(certificates.caFile()).path() + u'/';
        const auto openssl = [&folder](const QString &line) {
            QProcess process;
            process.setWorkingDirectory(folder);
            process.start(u"openssl"_s, QProcess::splitCommand(line));
            return process.waitForFinished() && process.exitCode() == 0;
        };
        const QString newKey = u"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes "_s;
        QVERIFY(openssl(
            uR"(req -x509 -key ca.key -days 900 -subj "/CN=Etcdscope test authority" -out renewed.pem)"_s));
        QVERIFY(openssl(
            newKey +
            u"-CA ca.pem -CAkey ca.key -days 20 -subj /CN=middle -keyout middle.key -out middle.pem"_s));
        QVERIFY(openssl(
            newKey +
            u"-CA middle.pem -CAkey middle.key -days 400 -subj /CN=leaf -keyout leaf.key -out leaf.pem "
            "-addext subjectAltName=IP:127.0.0.1"_s));
        const auto read = [](const QString &path) { return QSslCertificate::fromPath(path).value(0); };
        const QSslCertificate leaf = read(folder + u"leaf.pem"_s);
        const QSslCertificate middle = read(folder + u"middle.pem"_s);
        const QSslCertificate renewed = read(folder + u"renewed.pem"_s);
        const QSslCertificate former = read(certificates.caFile());
        QCOMPARE(chainOf(leaf, {middle}, {read(strangers.caFile())}), (QList{leaf, middle}));
        QCOMPARE(chainOf(leaf, {renewed, middle}, {former}), (QList{leaf, middle, former}));

        const auto write = [&folder](const QString &name, const QByteArray &bytes) {
            QFile file(folder + name);
            return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
        };
        const QSslCertificate expired = read(strangers.issueClient(u"expired"_s, -1) + u".pem"_s);
        QVERIFY(write(u"chain.pem"_s, leaf.toPem() + middle.toPem()) &&
                write(u"trusted.pem"_s, expired.toPem() + former.toPem() + renewed.toPem()));
        EtcdServer server(
            {.arguments = {u"--cert-file=%1chain.pem"_s.arg(folder), u"--key-file=%1leaf.key"_s.arg(folder)},
             .tls = &certificates});
        QVERIFY(server.start());
        SessionSettings settings = sessionOn(server.url().toString())->settings();
        settings.tls.authorityFile = folder + u"trusted.pem"_s;
        open(settings);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("findings", "intermediate CA certificate expires in") &&
                       w->says("findings", "“middle”"));
        QVERIFY(w->says("clusterVerdict", "Degraded"));
        QVERIFY(w->trigger("cluster.showMember"));
        QVERIFY(w->lists("memberFigures", "Certificate expires", "leaf"));
        QVERIFY(w->lists("memberFigures", "Root CA", QByteArray::number(renewed.expiryDate().date().year())));
        QVERIFY(w->lists("memberFigures", "Unused CA", "expired"));
    }

    void theStepNamesWhatTheGuideAsksFor()
    {
        const auto advice = [](const QString &version) {
            return FindingText::of({.kind = ClusterFinding::Kind::UpgradeStep, .words = version}, {}, false)
                .advice;
        };
        QVERIFY(advice(u"3.4.23"_s).contains(u"etcd 3.5 comes after that") &&
                advice(u"3.4.23"_s).contains(u"rolling upgrade to 3.5"));
        QVERIFY(advice(u"3.5.31"_s).contains(u"at least 3.5.32") &&
                advice(u"3.5.31"_s).contains(u"check v2store"));
        QVERIFY(!advice(u"3.5.32"_s).contains(u"at least"));
        QVERIFY(advice(u"3.6.10"_s).contains(u"Before 3.7, all members need at least 3.6.11"));
    }

    void everyFindingHoldsWithoutAWindow()
    {
        ClusterState state;
        MemberState &one = state.members.emplace_back();
        one.member.id = 1;
        one.now[Figure::DatabaseInUse] = 1;
        one.now[Figure::Quota] = 10;
        state.listError = Error{.kind = ErrorKind::Unauthenticated};
        const QRegularExpression ofWindow(u"\\btab\\b|\\bpage\\b|figures below|shown|…”"_s);
        for (const bool hasLogin : {false, true}) {
            state.hasLogin = hasLogin;
            for (int kind = 0; kind <= int(ClusterFinding::Kind::UpgradeStep); ++kind) {
                const FindingText text = FindingText::withoutWindow(
                    {.kind = ClusterFinding::Kind(kind), .memberId = 1, .words = u"3.5.1"_s}, state, false);
                const QString all = text.headline + u' ' + text.advice;
                QVERIFY2(!text.headline.isEmpty() && !all.contains(ofWindow), qPrintable(all));
            }
        }
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCheckUpBoard, QApplication)
#include "tst_checkupboard.moc"
