// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/kubernetes/apiserver.h"

#include "core/base/childprocess.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTest>
#include <QUuid>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

QString kubernetesProgram(const char *name)
{
    const QString folder = qEnvironmentVariable("ETCDSCOPE_KUBERNETES");
    return QStandardPaths::findExecutable(QLatin1String(name),
                                          folder.isEmpty() ? QStringList() : QStringList{folder});
}

bool writeWhole(const QString &path, const QByteArray &contents)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(contents) == contents.size();
}

QByteArray randomWord()
{
    return QUuid::createUuid().toByteArray(QUuid::Id128);
}

QByteArray encryptionOf(const QByteArray &resource, const QByteArray &provider)
{
    return "- resources: [" + resource + "]\n  providers:\n  - " + provider + ": {keys: [{name: " + provider +
           "-key, secret: " + randomWord().toBase64() + "}]}\n  - identity: {}\n";
}

void endProcess(QProcess &process)
{
    process.kill();
    process.waitForFinished();
}

} // namespace

Printed runToEnd(const QString &program, const QStringList &arguments, const QByteArray &input,
                 const QProcessEnvironment &environment)
{
    QProcess process;
    dieWithThisProgram(process);
    process.setProcessEnvironment(environment);
    process.start(program, arguments);
    process.write(input);
    process.closeWriteChannel();
    const bool hasEnded = process.waitForFinished(180'000);
    return {hasEnded && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0,
            process.readAllStandardOutput(), process.readAllStandardError()};
}

bool ApiServer::isInstalled()
{
    return !kubernetesProgram("kube-apiserver").isEmpty() &&
           !kubernetesProgram("kube-controller-manager").isEmpty() && !kubernetesProgram("kubectl").isEmpty();
}

ApiServer::~ApiServer()
{
    stopControllers();
    stop();
}

bool ApiServer::writeFiles() const
{
    const QByteArray token = randomWord();
    const QByteArray connection = "apiVersion: v1\nkind: Config\ncurrent-context: test\n"
                                  "contexts: [{name: test, context: {cluster: test, user: test}}]\n"
                                  "clusters: [{name: test, cluster: {certificate-authority: apiserver.crt, "
                                  "server: 'https://127.0.0.1:" +
                                  QByteArray::number(m_port) + "'}}]\nusers: [{name: test, user: {token: '" +
                                  token + "'}}]\n";
    return writeWhole(path("tokens.csv"), token + ",test,1,system:masters\n") &&
           writeWhole(path("kubeconfig"), connection) &&
           writeWhole(encryptionFile(),
                      "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n" +
                          encryptionOf("secrets", "aesgcm") + encryptionOf("configmaps", "aescbc") +
                          encryptionOf("gadgets.example.org", "secretbox")) &&
           runToEnd(u"openssl"_s, {u"genrsa"_s, u"-out"_s, path("accounts.key"), u"2048"_s}).ok;
}

void ApiServer::launch(QProcess &process, const char *program, const QStringList &arguments) const
{
    dieWithThisProgram(process);
    process.setWorkingDirectory(m_folder.path());
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.setStandardOutputFile(path(program));
    process.start(kubernetesProgram(program), QStringList{u"--bind-address=127.0.0.1"_s} + arguments);
    process.waitForStarted();
}

bool ApiServer::start(const EtcdServer &etcd)
{
    if (m_port == 0) {
        QTcpServer probe;
        m_port = probe.listen(QHostAddress::LocalHost) ? probe.serverPort() : 0;
        if (m_port == 0 || !writeFiles())
            return false;
    }
    // The advertised address may not be a loopback address. It is only stored, and comes from RFC 5737.
    launch(m_server, "kube-apiserver",
           {u"--secure-port=%1"_s.arg(m_port), u"--advertise-address=192.0.2.1"_s, u"--cert-dir=."_s,
            u"--etcd-servers="_s + etcd.url().toString(), u"--etcd-compaction-interval=0"_s,
            u"--token-auth-file=tokens.csv"_s, u"--authorization-mode=RBAC"_s,
            u"--service-cluster-ip-range=10.96.0.0/16"_s, u"--service-account-issuer=test"_s,
            u"--service-account-key-file=accounts.key"_s,
            u"--service-account-signing-key-file=accounts.key"_s,
            u"--encryption-provider-config="_s + encryptionFile()});
    for (const QDeadlineTimer patience(180'000); !patience.hasExpired() && !m_server.waitForFinished(500);) {
        if (kubectl({u"get"_s, u"--raw=/readyz"_s}).ok)
            return true;
    }
    if (QFile log(path("kube-apiserver")); log.open(QIODevice::ReadOnly))
        qWarning().noquote() << log.readAll().right(4'000);
    return false;
}

void ApiServer::stop()
{
    endProcess(m_server);
}

void ApiServer::startControllers()
{
    // No kubelet runs, so the controllers that watch for dead nodes would evict the Pods.
    launch(m_controllers, "kube-controller-manager",
           {u"--kubeconfig=kubeconfig"_s, u"--secure-port=0"_s, u"--leader-elect=false"_s,
            u"--root-ca-file=apiserver.crt"_s, u"--flex-volume-plugin-dir=plugins"_s, u"--kube-api-qps=500"_s,
            u"--kube-api-burst=500"_s, u"--controllers=*,-nodelifecycle,-horizontalpodautoscaling"_s});
}

void ApiServer::stopControllers()
{
    endProcess(m_controllers);
}

Printed ApiServer::kubectl(const QStringList &arguments, const QByteArray &input) const
{
    QProcessEnvironment environment; // without the user's own clusters and proxies
    environment.insert(u"HOME"_s, m_folder.path());
    environment.insert(u"KUBECONFIG"_s, path("kubeconfig"));
    return runToEnd(kubernetesProgram("kubectl"), arguments, input, environment);
}

QStringList ApiServer::resources() const
{
    QStringList names =
        QString::fromUtf8(kubectl({u"api-resources"_s, u"--verbs=watch"_s, u"-o"_s, u"name"_s}).output)
            .split(u'\n', Qt::SkipEmptyParts);
    names.removeAll(u"events.events.k8s.io"_s); // another view of the same objects
    return names;
}

QJsonArray ApiServer::objects(const QString &nameSpace) const
{
    const Printed printed = kubectl({u"get"_s, resources().join(u','), u"--all-namespaces"_s,
                                     u"--show-managed-fields"_s, u"-o"_s, u"json"_s});
    if (!printed.ok)
        qWarning().noquote() << printed.errors;
    QJsonArray found;
    const QJsonArray all = QJsonDocument::fromJson(printed.output)[u"items"].toArray();
    for (const QJsonValue object : all) {
        const char16_t *const field = object[u"kind"] == "Namespace"_L1 ? u"name" : u"namespace";
        if (nameSpace.isEmpty() || object[u"metadata"][QStringView(field)] == nameSpace)
            found += object;
    }
    return found;
}

} // namespace etcdscope
