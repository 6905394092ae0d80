// SPDX-License-Identifier: Apache-2.0
#include "tests/checks/layers/modulefile.h"

#include <QRegularExpression>

namespace etcdscope {

ModuleFile::ModuleFile(const QString &cmake)
{
    static const QRegularExpression comment(QStringLiteral("#[^\n]*"));
    static const QRegularExpression separators(QStringLiteral("[\\s()\"]+"));
    static const QRegularExpression module(
        QStringLiteral("^(?:etcdscope_)?((?:core|ui|app)[/_]\\w[\\w/]*)$"));
    const QStringList words = QString(cmake).remove(comment).split(separators, Qt::SkipEmptyParts);
    for (const QString &word : words) {
        if (word.contains(QLatin1String("::")) || word == QLatin1String("etcdscope_proto"))
            libraries << word;
        else if (const QRegularExpressionMatch match = module.match(word); match.hasMatch())
            uses << match.captured(1).replace(u'_', u'/');
    }
}

} // namespace etcdscope
