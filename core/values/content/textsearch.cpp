// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/textsearch.h"

#include <QByteArrayMatcher>
#include <QStringMatcher>

#include <algorithm>

namespace etcdscope {

namespace {

template<class Matcher, class View>
std::vector<qsizetype> collect(const Matcher &matcher, View text, qsizetype length, qsizetype most)
{
    std::vector<qsizetype> found;
    if (length == 0)
        return found;
    for (qsizetype at = matcher.indexIn(text, 0); at >= 0 && qsizetype(found.size()) < most;
         at = matcher.indexIn(text, at + length))
        found.push_back(at);
    return found;
}

} // namespace

std::vector<qsizetype> occurrencesOf(const QString &needle, QStringView text, Qt::CaseSensitivity sensitivity,
                                     qsizetype most)
{
    // Ignoring case, the matcher of Qt 6.8 misses characters such as emoji. Folding keeps all positions.
    if (sensitivity == Qt::CaseInsensitive &&
        std::ranges::any_of(needle, [](QChar unit) { return unit.isSurrogate(); }))
        return occurrencesOf(needle.toCaseFolded(), text.toString().toCaseFolded(), Qt::CaseSensitive, most);
    return collect(QStringMatcher(needle, sensitivity), text, needle.size(), most);
}

std::vector<qsizetype> occurrencesOf(const QByteArray &needle, QByteArrayView bytes, qsizetype most)
{
    return collect(QByteArrayMatcher(needle), bytes, needle.size(), most);
}

} // namespace etcdscope
