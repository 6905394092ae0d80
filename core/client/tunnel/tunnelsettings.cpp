// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/tunnelsettings.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace etcdscope {

namespace {

QRegularExpression wholly(const char *pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(pattern)));
}

/// ssh hands users and hosts to a shell, for jump hosts and for ProxyCommand (CVE-2023-51385).
bool isDestination(const QString &text)
{
    static const QRegularExpression form =
        wholly(R"((\w[\w.@-]*@)?(\w[\w.-]*|\[[0-9A-Fa-f:.]+\])(:[1-9][0-9]{0,4})?)");
    return form.match(text).hasMatch();
}

} // namespace

TunnelSettings::Field TunnelSettings::wrongField() const
{
    static const QRegularExpression line = wholly(R"([^\x00-\x1f]+)");
    static const QRegularExpression label = wholly("[a-z0-9][a-z0-9-]*");
    static const QRegularExpression resource = wholly("([a-z][a-z.]*/)?[a-z0-9][a-z0-9.-]*");
    if (kind == Kind::Ssh) {
        if (!isDestination(host))
            return Field::Host;
        if (!std::ranges::all_of(jumpHosts, isDestination))
            return Field::JumpHosts;
        const bool isPath = QDir::isAbsolutePath(identityFile) || identityFile.startsWith(u"~/");
        if (!identityFile.isEmpty() && !(isPath && line.match(identityFile).hasMatch()))
            return Field::IdentityFile;
    } else if (kind == Kind::Kubectl) {
        if (!line.match(context).hasMatch())
            return Field::Context;
        if (!label.match(nameSpace).hasMatch())
            return Field::Namespace;
        if (!resource.match(target).hasMatch())
            return Field::Target;
    }
    return Field::None;
}

QString TunnelSettings::farEnd() const
{
    if (kind == Kind::Kubectl)
        return QStringList{context, nameSpace, target}.join(u'/');
    return kind == Kind::Ssh ? host : QString();
}

} // namespace etcdscope
