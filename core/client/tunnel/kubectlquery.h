// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelprocess.h"

#include <QTimer>

namespace etcdscope {

/// Asks the installed kubectl which values a field of a tunnel can have. Destroying it ends the program.
class KubectlQuery final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KubectlQuery)

public:
    explicit KubectlQuery(QObject *parent = nullptr);

    /// `field` is Context, Namespace or Target. The fields before it are taken from `settings`. One of the
    /// signals follows, once, unless another question or cancel() comes first.
    void ask(TunnelSettings::Field field, const TunnelSettings &settings);
    void cancel();

signals:
    /// Names that contain "etcd" come first.
    void answered(const QStringList &names);
    void failed(const etcdscope::TunnelFailure &failure);

private:
    void finish(TunnelSettings::Field field, bool succeeded);

    TunnelProcess::Pointer m_process;
    QTimer m_limit;
};

} // namespace etcdscope
