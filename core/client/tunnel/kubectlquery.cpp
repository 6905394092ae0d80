// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/kubectlquery.h"

#include <algorithm>

namespace etcdscope {

KubectlQuery::KubectlQuery(QObject *parent)
    : QObject(parent)
{
    m_limit.setSingleShot(true);
    m_limit.setInterval(30'000);
    connect(&m_limit, &QTimer::timeout, this, [this] {
        cancel();
        emit failed({.kind = TunnelSettings::Kind::Kubectl, .cause = TunnelFailure::Cause::NoAnswer});
    });
}

void KubectlQuery::ask(TunnelSettings::Field field, const TunnelSettings &settings)
{
    const QString context = QLatin1String("--context=") + settings.context;
    QStringList arguments{QStringLiteral("config"), QStringLiteral("get-contexts")};
    if (field == TunnelSettings::Field::Namespace)
        arguments = {QStringLiteral("get"), QStringLiteral("namespaces"), context};
    else if (field == TunnelSettings::Field::Target)
        arguments = {QStringLiteral("get"), QStringLiteral("services,pods"), context,
                     QLatin1String("--namespace=") + settings.nameSpace};
    m_process =
        TunnelProcess::run(TunnelSettings::Kind::Kubectl, arguments << QStringLiteral("--output=name"));
    connect(m_process.get(), &TunnelProcess::ended, this,
            [this, field](bool succeeded) { finish(field, succeeded); });
    m_limit.start();
}

void KubectlQuery::cancel()
{
    m_limit.stop();
    m_process.reset();
}

void KubectlQuery::finish(TunnelSettings::Field field, bool succeeded)
{
    const TunnelProcess::Pointer process = std::move(m_process);
    m_limit.stop();
    const QByteArray output = process->isOpen() ? process->readAllStandardOutput() : QByteArray();
    QStringList names = QString::fromUtf8(output).remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
    if (!succeeded && names.isEmpty()) { // a user may be allowed to list pods, but not services
        emit failed(process->failure());
        return;
    }
    if (field == TunnelSettings::Field::Namespace)
        names.replaceInStrings(QStringLiteral("namespace/"), QString());
    std::ranges::stable_partition(names, [](const QString &name) { return name.contains(u"etcd"); });
    emit answered(names);
}

} // namespace etcdscope
