// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/querytree.h"

#include "core/keys/query/language/querysyntax.h"

#include <QStringList>

#include <algorithm>

namespace etcdscope {

QString QuerySubject::text() const
{
    using namespace querysyntax;
    if (kind != Kind::Field)
        return factNames().at(qsizetype(kind) - 1);
    QStringList names;
    for (const QByteArray &bytes : path) {
        const QString name = QString::fromUtf8(bytes);
        const bool isWord = !name.isEmpty() && std::ranges::all_of(name, isNameCharacter);
        const bool isKeyword = path.size() == 1 && keywordAt(name, 0).keyword != Keyword::None;
        const bool isBare = isWord && name.front() != u'/' && name.front() != u'@' && !isKeyword;
        names += isBare ? name : inQuotes(name);
    }
    return names.join(u'.');
}

std::optional<QuerySubject> QuerySubject::read(const QString &text)
{
    using namespace querysyntax;
    const QString trimmed = text.trimmed();
    if (const ScannedKeyword word = keywordAt(trimmed, 0); word.isJoin() && word.end == trimmed.size())
        return QuerySubject{Kind::Field, {trimmed.toUtf8()}};
    const ScannedSubject found = subjectAt(trimmed, 0);
    if (found.state != ScannedSubject::State::Whole || found.end < trimmed.size())
        return std::nullopt;
    return found.subject;
}

} // namespace etcdscope
