// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsoncomments.h"

#include <QByteArrayView>

#include <algorithm>

namespace etcdscope {

namespace {

/// Whether `comment`, which includes its // or /*, is commented-out JSON rather than prose.
bool isCommentedOutJson(QByteArrayView comment)
{
    const QByteArrayView content = comment.sliced(2).trimmed();
    return !content.isEmpty() && QByteArrayView("\"{[0123456789").contains(content.front());
}

} // namespace

QByteArray withoutJsonComments(QByteArray text, bool removesAllCommas)
{
    qsizetype comma = -1;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const char c = text[at];
        const QByteArrayView rest = QByteArrayView(text).sliced(at);
        if (rest.startsWith("//") || rest.startsWith("/*")) {
            const bool isBlock = rest[1] == '*';
            const qsizetype close = isBlock ? rest.indexOf("*/", 2) : rest.indexOf('\n');
            if (isBlock && close < 0)
                break;
            const qsizetype end = close < 0 ? text.size() : at + close + (isBlock ? 2 : 0);
            if (!removesAllCommas && isCommentedOutJson(rest.first(end - at)))
                comma = -1;
            std::replace_if(
                text.begin() + at, text.begin() + end, [](char one) { return one != '\n'; }, ' ');
            at = end - 1;
        } else if (c == '"') {
            for (++at; at < text.size() && text[at] != '"';)
                at += text[at] == '\\' ? 2 : 1;
            comma = -1;
        } else if (uchar(c) > ' ') {
            if (comma >= 0 && (c == '}' || c == ']'))
                text[comma] = ' ';
            comma = c == ',' ? at : -1;
        }
    }
    return text;
}

} // namespace etcdscope
