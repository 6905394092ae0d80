// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdserver.h"

#include <QByteArray>
#include <QJsonArray>
#include <QProcess>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

namespace etcdscope {

/// What a program has printed.
struct Printed
{
    bool ok = false;
    QByteArray output = {};
    QByteArray errors = {};
};

/// Runs a program to its end.
Printed runToEnd(const QString &program, const QStringList &arguments, const QByteArray &input = {},
                 const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment());

/// A real kube-apiserver on loopback, and its controllers. It encrypts Secrets with aesgcm, ConfigMaps with
/// aescbc and gadgets.example.org with secretbox. The processes end with this object. It blocks, as a fixture
/// may.
class ApiServer final
{
    Q_DISABLE_COPY_MOVE(ApiServer)

public:
    /// The programs are looked for in the folder ETCDSCOPE_KUBERNETES, or else in PATH.
    [[nodiscard]] static bool isInstalled();

    ApiServer() = default;
    ~ApiServer();

    /// Waits until it is ready. On failure the end of its log goes to the test's output.
    [[nodiscard]] bool start(const EtcdServer &etcd);
    void stop();
    void startControllers();
    void stopControllers();

    Printed kubectl(const QStringList &arguments, const QByteArray &input = {}) const;
    /// "pods", "deployments.apps" and all others that are stored.
    [[nodiscard]] QStringList resources() const;
    /// As `kubectl get -o json --show-managed-fields` prints them. Empty `nameSpace` = the whole cluster.
    [[nodiscard]] QJsonArray objects(const QString &nameSpace = {}) const;

    [[nodiscard]] QString encryptionFile() const { return path("encryption.yaml"); }
    [[nodiscard]] QString path(const char *name) const { return m_folder.filePath(QLatin1String(name)); }

private:
    [[nodiscard]] bool writeFiles() const;
    void launch(QProcess &process, const char *program, const QStringList &arguments) const;

    QTemporaryDir m_folder;
    quint16 m_port = 0;
    QProcess m_server;
    QProcess m_controllers;
};

} // namespace etcdscope
