// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/querytext.h"

#include "core/keys/query/query.h"

#include <QJsonValue>
#include <QString>

#include <array>
#include <utility>

namespace etcdscope {

namespace {

/// The names of the pattern kinds in saved JSON. Substring is the default, and has no name.
constexpr std::array<std::pair<KeyPattern::Kind, QLatin1String>, 4> patternKindNames{
    {{KeyPattern::Kind::Fuzzy, QLatin1String("fuzzy")},
     {KeyPattern::Kind::RegularExpression, QLatin1String("regex")},
     {KeyPattern::Kind::Wildcard, QLatin1String("pattern")},
     {KeyPattern::Kind::Words, QLatin1String("words")}}};

} // namespace

QJsonObject QueryText::toJson() const
{
    QJsonObject object;
    object.insert(u"text", Query(*this).inEnglish().pattern.text);
    for (const auto &[kind, name] : patternKindNames) {
        if (kind == pattern.kind)
            object.insert(u"kind", name);
    }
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
    auto kind = KeyPattern::Kind::Substring;
    for (const auto &[known, name] : patternKindNames) {
        if (name == object.value(u"kind").toString())
            kind = known;
    }
    return {.pattern = {.text = object.value(u"text").toString(),
                        .kind = kind,
                        .matchCase = object.value(u"matchCase").toBool()},
            .inValues = object.value(u"inValues").toBool(),
            .isLiteral = object.value(u"literal").toBool()};
}

} // namespace etcdscope
