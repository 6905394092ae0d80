// SPDX-License-Identifier: Apache-2.0
#include "app/connections/profileservices.h"
#include "app/tabs/rememberedtabs.h"
#include "core/commands/shellcommand.h"
#include "core/connections/profiles/knowncertificates.h"
#include "core/connections/profiles/profilejson.h"
#include "core/connections/session/profilesettings.h"
#include "tests/ui/connections/tunnel/tunnelfixture.h"
#include "ui/connections/form/profileform.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSettings>
#include <QTabWidget>

using namespace etcdscope;

/// The tunnel in the form, and in everything that is kept by the address of a cluster.
class TestTunnelForm : public QObject
{
    Q_OBJECT

private slots:
    void kubectlProposesOneFieldAfterTheOther();
    void kubectlRunsOnlyForItsOwnFields();
    void certificatesOfInstallersAreOffered();
    void filesOfANodeAreChosenAndSudoIsAskedAnew();
    void compressionIsAnOptionalField();
    void aTunnelIsSavedAndNeverDropped();
    void loopbackBehindATunnelIsAnotherCluster();
    void copiedCommandsDoNotGoToThisComputer();

private:
    static Profile behindSsh()
    {
        Profile profile;
        profile.endpoints = {QStringLiteral("127.0.0.1:2379")};
        profile.tunnel = {.kind = TunnelSettings::Kind::Ssh,
                          .host = QStringLiteral("ops@node"),
                          .jumpHosts = {QStringLiteral("[::1]:2222")},
                          .identityFile = QStringLiteral("/keys/ops")};
        return profile;
    }
};

void TestTunnelForm::kubectlProposesOneFieldAfterTheOther()
{
    useFakeKubectl();
    ProfileForm form(behindSsh(), ProfileForm::Purpose::Edit, {}, nullptr);
    form.show();
    QCOMPARE(form.profile().tunnel, behindSsh().tunnel);
    auto *groups = form.findChild<QTabWidget *>(QStringLiteral("form.pages"));
    groups->setCurrentIndex(1);
    const auto box = [&form](const char *name) { return form.findChild<QComboBox *>(QLatin1String(name)); };
    box("form.tunnel")->setCurrentIndex(2);
    QTRY_COMPARE(box("form.context")->count(), 3);
    box("form.context")->setCurrentIndex(0);
    QTRY_VERIFY(box("form.namespace")->accessibleDescription().contains(u"refused the login"));
    box("form.context")->setCurrentIndex(1);
    QTRY_COMPARE(box("form.namespace")->count(), 2);
    box("form.namespace")->setCurrentIndex(0);
    QTRY_COMPARE(box("form.target")->count(), 3);
    box("form.target")->setCurrentIndex(0); // etcd comes first
    QCOMPARE(form.profile().tunnel, toEtcdPod());
}

/// kubectl may start a login, which nobody expects who came for the TLS files.
void TestTunnelForm::kubectlRunsOnlyForItsOwnFields()
{
    useFakeKubectl();
    Profile profile = behindSsh();
    profile.tunnel = toEtcdPod();
    ProfileForm form(profile, ProfileForm::Purpose::Edit, {}, nullptr);
    form.show();
    QVERIFY(QTest::qWaitForWindowActive(&form));
    form.findChild<QTabWidget *>(QStringLiteral("form.pages"))->setCurrentIndex(1);
    auto *const context = form.findChild<QComboBox *>(QStringLiteral("form.context"));
    QTest::qWait(600); // longer than the pause after an edit
    QCOMPARE(context->accessibleDescription(), QString());
    QCOMPARE(context->count(), 0);
    context->setFocus();
    QTRY_COMPARE(context->count(), 3);
}

void TestTunnelForm::certificatesOfInstallersAreOffered()
{
    const QTemporaryDir root;
    QVERIFY(KnownCertificates::installed(root.path()).isEmpty());
    const QString kubeadm = root.filePath(QStringLiteral("etc/kubernetes/pki/etcd/"));
    const QString k3s = root.filePath(QStringLiteral("var/lib/rancher/k3s/server/tls/etcd/"));
    QVERIFY(QDir().mkpath(kubeadm) && QDir().mkpath(k3s));
    for (const char *name : {"ca.crt", "healthcheck-client.crt", "healthcheck-client.key"})
        writeFile(kubeadm + QLatin1String(name), {});
    for (const char *name : {"server-ca.crt", "client.crt", "client.key"})
        writeFile(k3s + QLatin1String(name), {});
    const auto found = KnownCertificates::installed(root.path());
    QCOMPARE(found.size(), 2);
    QCOMPARE(found[1].installer, QStringLiteral("k3s"));

    Profile profile = behindSsh();
    profile.tls.authorityFile = kubeadm + QLatin1String("ca.crt");
    ProfileForm form(profile, ProfileForm::Purpose::Edit, {}, nullptr);
    auto *use = form.findChild<QPushButton *>(QStringLiteral("form.useKnownFiles"));
    QVERIFY(!use->isHidden());
    use->click();
    QCOMPARE(form.profile().tls, found[0].files);
    QVERIFY(use->isHidden());
}

void TestTunnelForm::filesOfANodeAreChosenAndSudoIsAskedAnew()
{
    ProfileForm form(behindSsh(), ProfileForm::Purpose::Edit, {}, nullptr);
    auto *const onHost = form.findChild<QCheckBox *>(QStringLiteral("form.filesOnSshHost"));
    auto *const sudo = form.findChild<QCheckBox *>(QStringLiteral("form.sudo"));
    QVERIFY(!onHost->isHidden() && sudo->isHidden());
    onHost->click();
    QVERIFY(!form.profile().tls.isSet()); // or the endpoints would turn to https
    QTest::keyClick(form.findChild<QComboBox *>(QStringLiteral("form.installer")), Qt::Key_Down);
    QCOMPARE(form.profile().tls.keyFile, QStringLiteral("/etc/kubernetes/pki/etcd/healthcheck-client.key"));
    QVERIFY(form.profile().tls.isOnSshHost && !form.profile().tls.usesSudo);
    form.findChild<QLineEdit *>(QStringLiteral("form.key"))->setText(QStringLiteral("~/key"));
    sudo->click();
    const Profile agreed = form.profile();
    QCOMPARE(agreed.tls.keyFile, QStringLiteral("~/key"));
    QVERIFY(agreed.tls.usesSudo);
    QCOMPARE(profileFromJson(profileToJson(agreed)), agreed);

    ProfileForm again(agreed, ProfileForm::Purpose::Edit, {}, nullptr);
    QCOMPARE(again.profile().tls, agreed.tls);
    Profile pasted;
    pasted.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = QStringLiteral("other")};
    again.take(pasted, {});
    QVERIFY(again.profile().tls.isOnSshHost && !again.profile().tls.usesSudo);

    const QSignalSpy saved(&form, &ProfileForm::saved);
    form.findChild<QComboBox *>(QStringLiteral("form.tunnel"))->setCurrentIndex(0);
    form.findChild<QPushButton *>(QStringLiteral("form.save"))->click();
    QVERIFY(saved.isEmpty());
    QVERIFY(onHost->accessibleDescription().contains(u"need an SSH tunnel"));
}

void TestTunnelForm::compressionIsAnOptionalField()
{
    QVERIFY(!profileToJson(behindSsh()).contains(u"compression"));
    QVERIFY(profileFromJson({}).compression);
    ProfileForm form(behindSsh(), ProfileForm::Purpose::Edit, {}, nullptr);
    QVERIFY(form.profile().compression);
    form.findChild<QCheckBox *>(QStringLiteral("form.compression"))->click();
    QVERIFY(form.isChanged());
    QVERIFY(!sessionSettings(profileFromJson(profileToJson(form.profile())))->compression);
}

void TestTunnelForm::aTunnelIsSavedAndNeverDropped()
{
    Profile profile = behindSsh();
    QCOMPARE(profileFromJson(profileToJson(profile)), profile);
    profile.tunnel = toEtcdPod();
    QCOMPARE(profileFromJson(profileToJson(profile)), profile);
    QCOMPARE(profileOf(*sessionSettings(profile)).tunnel, profile.tunnel);

    QJsonObject json = profileToJson(profile);
    for (const QJsonValue &odd : {QJsonValue(7), QJsonValue(QJsonObject{{QStringLiteral("kind"), 7}})}) {
        json.insert(u"tunnel", odd);
        QVERIFY(profileFromJson(json).tunnel.isSet());
    }
    json.remove(u"tunnel");
    QVERIFY(!profileFromJson(json).tunnel.isSet());

    RememberedTab tab; // of a connection that was removed since
    tab.endpoints = profile.endpoints;
    tab.tunnel = profile.tunnel;
    QCOMPARE(tab.settings()->tunnel, profile.tunnel);
}

void TestTunnelForm::loopbackBehindATunnelIsAnotherCluster()
{
    Profile far = behindSsh();
    Profile local = far;
    local.tunnel = {};
    QVERIFY(SecretKeeper::isForOthers(local, far));
    QVERIFY(!SecretKeeper::isForOthers(far, far));

    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    ProfileServices services(settings);
    far.environment.kind = Environment::Kind::Production;
    (void)services.store.add(far);
    QVERIFY(services.productionAt(*sessionSettings(far)));
    QVERIFY(!services.productionAt(*sessionSettings(local)));
}

void TestTunnelForm::copiedCommandsDoNotGoToThisComputer()
{
    const Session session(*sessionSettings(behindSsh()));
    const auto printed = [](const QString &script) {
        QProcess shell;
        shell.start(
            QStringLiteral("sh"),
            {QStringLiteral("-c"),
             QLatin1String("env() { echo \"$@\" | sed 's/.* etcdctl //'; }; curl() { echo \"$@\"; }; ") +
                 script});
        shell.waitForFinished();
        return shell.readAllStandardOutput();
    };
    const QString set = QStringLiteral("TUNNEL_TO_127_0_0_1_2379=localhost:9; ");
    const QString remove = *etcdctlRemove("key", etcdctlAccess(session));
    QCOMPARE(printed(remove), QByteArray());
    QCOMPARE(printed(set + remove), QByteArray("--endpoints=http://localhost:9 del key\n"));
    const QString curl = curlStart("PUT", etcdctlAccess(session));
    QCOMPARE(printed(curl), QByteArray());
    QCOMPARE(printed(set + curl), QByteArray("-X PUT --connect-to ::localhost:9\n"));
}

ETCDSCOPE_TEST_MAIN(TestTunnelForm, QApplication)
#include "tst_tunnelform.moc"
