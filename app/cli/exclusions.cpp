// SPDX-License-Identifier: Apache-2.0
#include "app/cli/exclusions.h"

#include <QDir>

namespace etcdscope {

using namespace Qt::StringLiterals;

Exclusions::Exclusions(const QStringList &patterns)
{
    QStringList choices;
    for (const QString &given : patterns) {
        const QString pattern = QDir::cleanPath(given); // drops the "./" and the final "/" of "./vendor/"
        const bool isAnchored = pattern.startsWith(u'/');
        QString expression = QRegularExpression::escape(pattern.mid(isAnchored ? 1 : 0));
        expression.replace(uR"(\*\*\/)"_s, u"(?:.*/)?"_s).replace(uR"(\*\*)"_s, u".*"_s);
        expression.replace(uR"(\*)"_s, u"[^/]*"_s).replace(uR"(\?)"_s, u"[^/]"_s);
        if (!expression.isEmpty())
            choices += (isAnchored ? u"^/?"_s : u"(?:^|/)"_s) + expression + uR"((?:/|\z))"_s;
    }
    m_expression = QRegularExpression(choices.join(u'|'), QRegularExpression::DotMatchesEverythingOption);
}

bool Exclusions::matches(QByteArrayView key) const
{
    return !isEmpty() && m_expression.match(QString::fromUtf8(key)).hasMatch();
}

} // namespace etcdscope
