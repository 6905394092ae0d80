// SPDX-License-Identifier: Apache-2.0
#include "core/commands/shellcommand.h"
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"
#include "tests/support/opensslfolder.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/ui/connections/connectionsfixture.h"
#include "ui/connections/form/tlsgroup.h"
#include "ui/connections/secretdialog.h"

#include <QApplication>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QRegularExpression>
#include <QStringEncoder>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Certificates in the forms that people have, in the form and on an etcd that requires a client certificate.
class TestCertificateFiles : public QObject
{
    Q_OBJECT

    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static QString shell(const QString &command)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(u"sh"_s, {u"-c"_s, command});
        process.waitForFinished();
        return QString::fromUtf8(process.readAll());
    }

    [[nodiscard]] QString pathOf(const QByteArray &name) const
    {
        return name.isEmpty() ? QString() : m_files.path(name.constData());
    }

    TlsCertificates m_certificates;
    EtcdServer m_server{{.tls = &m_certificates, .requireClientCertificate = true}};
    OpensslFolder m_files;

private slots:
    void initTestCase()
    {
        QVERIFY(m_certificates.isValid() && m_server.start());
        m_server.etcdctl({"put", "/colour", "green"});
        const QByteArray authority = contentsOf(m_certificates.caFile());
        const QByteArray certificate = contentsOf(m_certificates.clientFile());
        const QByteArray key = contentsOf(m_certificates.clientKeyFile());
        m_files.write("ca.pem", authority);
        m_files.write("client.pem", certificate);
        m_files.write("client.key", key);
        m_files.write("ca.b64", authority.toBase64());
        QStringEncoder utf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        m_files.write("ca.txt", utf16(QString::fromLatin1(authority)));
        m_files.write("indented.key", "    " + QByteArray(key).replace("\n", "\n    "));
        m_files.write("bundle.pem", key + certificate);
        m_files.write("reversed.pem", authority + certificate);
        QVERIFY(m_files.run({"pkcs12 -export -legacy -in client.pem -inkey client.key -certfile ca.pem -out "
                             "all.p12 -passout pass:opens",
                             "req -new -key client.key -subj /CN=x -out request.pem"}));
    }

    void itConnectsAndCommandsStayTrue_data()
    {
        QTest::addColumn<QByteArray>("files"); // authority, certificate and key
        QTest::addColumn<QString>("wanted");   // the variable that a command needs first
        QTest::newRow("bundle") << "ca.pem,bundle.pem,"_ba << QString();
        QTest::newRow("PKCS#12") << "ca.pem,all.p12,"_ba << u"CLIENT_CERT_PEM"_s;
        QTest::newRow("PKCS#12 for all") << "all.p12,all.p12,all.p12"_ba << u"CA_PEM"_s;
        QTest::newRow("Base64") << "ca.b64,client.pem,client.key"_ba << u"CA_PEM"_s;
        QTest::newRow("UTF-16") << "ca.txt,client.pem,client.key"_ba << u"CA_PEM"_s;
        QTest::newRow("indented key") << "ca.pem,client.pem,indented.key"_ba << u"CLIENT_KEY_PEM"_s;
        QTest::newRow("authority first") << "ca.pem,reversed.pem,client.key"_ba << u"CLIENT_CERT_PEM"_s;
    }

    void itConnectsAndCommandsStayTrue()
    {
        QFETCH(QByteArray, files);
        QFETCH(QString, wanted);
        Profile profile;
        profile.name = u"test"_s;
        profile.endpoints = {m_server.url().toString()};
        profile.tls.authorityFile = pathOf(files.split(',').at(0));
        profile.tls.certificateFile = pathOf(files.split(',').at(1));
        profile.tls.keyFile = pathOf(files.split(',').at(2));
        ConnectionsFixture data;
        QWidget window;
        std::unique_ptr<Session> session;
        connect(&data.connections, &Connections::sessionRequested, &window,
                [&session](const SessionSettings &settings) {
                    session = std::make_unique<Session>(settings);
                    session->open();
                });
        data.connections.open(data.store.add(profile), &window);
        if (files.contains("p12")) {
            QTRY_VERIFY(window.findChild<SecretDialog *>());
            auto *const dialog = window.findChild<SecretDialog *>();
            auto *const field = dialog->findChild<QLineEdit *>(u"secrets.passphrase"_s);
            QVERIFY(field && field->accessibleName().endsWith(u"all.p12"));
            field->setText(u"closes"_s);
            static_cast<QDialog *>(dialog)->accept();
            QVERIFY(dialog->isVisible());
            field->setText(u"opens"_s);
            static_cast<QDialog *>(dialog)->accept();
        }
        QTRY_VERIFY_WITH_TIMEOUT(session && session->state() == Session::State::Open, 20'000);

        const EtcdctlAccess access = etcdctlAccess(*session);
        const QString get = etcdctlGet("/colour", access).value_or(QString());
        const QString curl =
            curlStart("GET", access) + u" -s --noproxy '*' "_s + access.endpoint + u"/version"_s;
        const QString variables = wanted.isEmpty()
                                      ? QString()
                                      : u"CA_PEM='%1' CLIENT_CERT_PEM='%2' CLIENT_KEY_PEM='%3'; "_s.arg(
                                            pathOf("ca.pem"), pathOf("client.pem"), pathOf("client.key"));
        QVERIFY2(shell(variables + get).contains(u"green"), qPrintable(get));
        QVERIFY2(shell(variables + curl).contains(u"etcdserver"), qPrintable(curl));
        for (const QString &command : wanted.isEmpty() ? QStringList() : QStringList{get, curl}) {
            const QString said = shell(command);
            QVERIFY2(said.contains(wanted) && said.contains(u"PEM file"), qPrintable(said));
        }
    }

    void theFormSaysWhatEachFileIs()
    {
        TlsGroup group;
        group.show();
        const auto field = [&group](const char *name) {
            return group.findChild<QLineEdit *>(QLatin1String(name));
        };
        const auto said = [&group] {
            QStringList texts;
            for (const QLabel *label : group.findChildren<QLabel *>())
                texts += label->isVisible() ? label->text() : QString();
            return texts.join(u'|');
        };
        field("form.authority")->setText(pathOf("client.pem"));
        field("form.certificate")->setText(pathOf("ca.pem"));
        QTRY_VERIFY2(said().contains(u"root is not a CA.") && said().contains(u"is a CA."),
                     qPrintable(said()));
        field("form.authority")->setText(pathOf("ca.pem"));
        field("form.certificate")->setText(pathOf("client.pem"));
        QTRY_VERIFY2(!said().contains(u" a CA."), qPrintable(said()));
        QTRY_VERIFY2(said().contains(u"has no key, so choose one"), qPrintable(said()));
        field("form.key")->setText(pathOf("indented.key"));
        QTRY_VERIFY2(said().contains(u"matches the certificate"), qPrintable(said()));
        field("form.key")->setText(pathOf("request.pem"));
        QTRY_VERIFY2(said().contains(u"signing request (CSR)"), qPrintable(said()));
        field("form.key")->setText(m_files.write("large", QByteArray(17 * 1024 * 1024, 'x')));
        QTRY_VERIFY2(said().contains(QRegularExpression(u"It has 17.*the limit is 16"_s)),
                     qPrintable(said()));

        field("form.key")->clear();
        field("form.authority")->setText(pathOf("all.p12"));
        field("form.certificate")->setText(pathOf("all.p12"));
        QTRY_COMPARE(said().count(u"This PKCS#12 file needs a passphrase."), 1);
        QVERIFY(field("form.passphrase")->isEnabled());
        field("form.passphrase")->setText(u"closes"_s);
        QTRY_COMPARE(said().count(u"The passphrase is wrong."), 1);
        field("form.passphrase")->setText(u"opens"_s);
        QTRY_VERIFY2(said().contains(u"root, issued by") && said().contains(u"from the certificate's file"),
                     qPrintable(said()));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCertificateFiles, QApplication)
#include "tst_certificatefiles.moc"
