// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/pathprefix.h"

#include <QRegularExpression>

namespace etcdscope {

std::optional<QString> parsePathPrefix(const QString &text)
{
    static const QRegularExpression form(
        QStringLiteral("^(/(?!\\.{1,2}(/|$))([^/?#%\\\\\\s\\p{C}]|%[0-9A-Fa-f]{2})+)*$"),
        QRegularExpression::UseUnicodePropertiesOption);
    QString path = text.trimmed();
    while (path.endsWith(QLatin1Char('/')))
        path.chop(1);
    return form.match(path).hasMatch() ? std::optional(path) : std::nullopt;
}

} // namespace etcdscope
