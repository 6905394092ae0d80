// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>

namespace etcdscope {

/// What the name of a key says below one of the usual prefixes of a Kubernetes API server. It borrows the
/// key.
struct ResourcePath
{
    QByteArrayView prefix = {};    ///< "/registry/"
    QByteArrayView folder = {};    ///< "pods", "services/specs" or "example.com/widgets"
    QByteArrayView nameSpace = {}; ///< empty for an object of the whole cluster

    [[nodiscard]] static std::optional<ResourcePath> of(QByteArrayView key);
    [[nodiscard]] static bool isPrefix(QByteArrayView name);

    /// As kubectl names it: "pods", "services" or "widgets.example.com".
    [[nodiscard]] QByteArray resource() const;

    /// The inverse of resource().
    [[nodiscard]] static QByteArray folderOf(const QByteArray &resource);
    /// Regular expressions for `prefix`, and for `folder` with the slash after it.
    [[nodiscard]] static QString prefixExpression();
    [[nodiscard]] static QString folderExpression();
};

} // namespace etcdscope
