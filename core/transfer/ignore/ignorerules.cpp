// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/ignorerules.h"

#include "core/keys/query/language/querytree.h"

#include <QRegularExpression>

namespace etcdscope {

QStringList IgnoreRules::entriesOf(const QString &list)
{
    return list.trimmed().split(QRegularExpression(QStringLiteral("\\s*[,，]\\s*")), Qt::SkipEmptyParts);
}

IgnoreRules IgnoreRules::read(const QString &keys, const QString &fields, const QString &words, bool secrets)
{
    IgnoreRules rules{.secrets = secrets};
    for (const QString &pattern : entriesOf(keys))
        rules.keys.set({pattern.endsWith(u'/') ? QString(pattern + u'*') : pattern});
    for (const QString &field : entriesOf(fields)) {
        if (const auto subject = QuerySubject::read(field); subject && !subject->path.isEmpty())
            rules.fields += subject->path;
        else
            rules.mistake = field;
    }
    for (const QString &pair : entriesOf(words)) {
        const QByteArrayList both = pair.toUtf8().split('=');
        if (both.size() != 2 || !rules.words.add(both[0].trimmed(), both[1].trimmed()))
            rules.mistake = pair;
    }
    return rules;
}

} // namespace etcdscope
