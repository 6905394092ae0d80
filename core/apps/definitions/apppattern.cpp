// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apppattern.h"

namespace etcdscope {

bool matchesGlob(QByteArrayView name, QByteArrayView glob, bool ignoresCase)
{
    const auto isSame = [ignoresCase](QByteArrayView a, QByteArrayView b) {
        return a.size() == b.size() && (ignoresCase ? a.compare(b, Qt::CaseInsensitive) == 0 : a == b);
    };
    const qsizetype star = glob.indexOf('*');
    if (star < 0)
        return isSame(name, glob);
    const QByteArrayView tail = glob.sliced(star + 1);
    return name.size() >= glob.size() && isSame(name.first(star), glob.first(star)) &&
           isSame(name.last(tail.size()), tail);
}

std::optional<AppPattern> AppPattern::parse(const QByteArray &text)
{
    const bool isFolder = text.endsWith('/');
    AppPattern pattern{text.chopped(isFolder ? 1 : 0).split('/'), isFolder};
    for (qsizetype i = 0; i < pattern.segments.size(); ++i) {
        const QByteArray &segment = pattern.segments.at(i);
        const bool isRest = segment == "**" && i + 1 == pattern.segments.size() && !isFolder;
        if (segment.isEmpty() || (segment.count('*') > 1 && !isRest))
            return std::nullopt;
    }
    return pattern;
}

std::optional<AppPattern::Match> AppPattern::match(QByteArrayView key, bool ignoresCase) const
{
    QByteArray id;
    qsizetype at = 0;
    for (qsizetype i = 0; i < segments.size(); ++i) {
        const QByteArray &glob = segments[i];
        const bool isRest = glob == "**";
        const qsizetype slash = isRest ? -1 : key.indexOf('/', at);
        if ((slash >= 0) != (isFolder || i + 1 < segments.size()))
            return std::nullopt;
        const QByteArrayView name = key.sliced(at, (slash < 0 ? key.size() : slash) - at);
        if (isRest ? name.isEmpty() : !matchesGlob(name, glob, ignoresCase))
            return std::nullopt;
        if (glob.contains('*'))
            id.append(id.isEmpty() ? "" : "/").append(name);
        at = slash < 0 ? key.size() : slash + 1;
    }
    return Match{at, id.isEmpty() ? segments.last() : id};
}

bool AppPattern::canMatchInsideFolder(QByteArrayView folder) const
{
    qsizetype at = 0;
    for (const QByteArray &glob : segments) {
        if (at == folder.size() || glob == "**")
            return true;
        const qsizetype slash = folder.indexOf('/', at);
        if (slash < 0 || !matchesGlob(folder.sliced(at, slash - at), glob))
            return false;
        at = slash + 1;
    }
    return false;
}

QByteArray AppPattern::literalPrefix() const
{
    QByteArray head;
    for (qsizetype i = 0; i + 1 < segments.size() && !segments[i].contains('*'); ++i)
        head += segments[i] + '/';
    return head;
}

} // namespace etcdscope
