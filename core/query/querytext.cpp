// SPDX-License-Identifier: Apache-2.0
#include "core/query/querytext.h"

#include "core/query/query.h"

#include <QJsonValue>
#include <QString>

namespace etcdscope {

QJsonObject QueryText::toJson() const
{
    QJsonObject object;
    object.insert(u"text", Query(*this).inEnglish().pattern.text);
    if (pattern.kind != KeyPattern::Kind::Substring)
        object.insert(u"kind", QLatin1String(pattern.kind == KeyPattern::Kind::Fuzzy ? "fuzzy" : "regex"));
    if (pattern.matchCase)
        object.insert(u"matchCase", true);
    if (inValues)
        object.insert(u"inValues", true);
    if (isLiteral)
        object.insert(u"literal", true);
    return object;
}

QueryText QueryText::fromJson(const QJsonObject &object)
{
    const QString kind = object.value(u"kind").toString();
    return {.pattern = {.text = object.value(u"text").toString(),
                        .kind = kind == u"fuzzy"   ? KeyPattern::Kind::Fuzzy
                                : kind == u"regex" ? KeyPattern::Kind::RegularExpression
                                                   : KeyPattern::Kind::Substring,
                        .matchCase = object.value(u"matchCase").toBool()},
            .inValues = object.value(u"inValues").toBool(),
            .isLiteral = object.value(u"literal").toBool()};
}

} // namespace etcdscope
