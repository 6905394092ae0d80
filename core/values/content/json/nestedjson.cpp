// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/nestedjson.h"

#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/json/jsonrewriter.h"
#include "core/values/content/valuetext.h"

namespace etcdscope {

namespace {

/// Returns the JSON that a string holds, indented, or nothing. `content` is without the quotation marks.
QByteArray indentedContentOf(QByteArrayView content)
{
    QByteArray json;
    for (qsizetype at = 0; at < content.size();) {
        const JsonCharacter character = JsonCharacter::read(content, at);
        // Unescape only ASCII. Other escapes are valid in the inner JSON, and reveal invisible characters.
        if (character.codePoint < 0x7f)
            json.append(char(character.codePoint));
        else
            json.append(character.spelling);
        at += character.spelling.size();
    }
    return UnescapedJson(rewriteJson(json, JsonLayout::Indented).bytes).text();
}

QByteArray expandedStrings(const QByteArray &indented, int levelsLeft)
{
    QByteArray result;
    qsizetype done = 0;
    JsonScanner scanner(indented);
    while (levelsLeft > 0 && result.size() < longestText && scanner.next() == JsonScanner::Event::Token) {
        const JsonToken &token = scanner.token();
        const QByteArrayView string = QByteArrayView(indented).sliced(token.offset, token.length);
        if (token.type != JsonTokenType::String || (string[1] != '{' && string[1] != '['))
            continue;
        const QByteArray inner = indentedContentOf(string.sliced(1).chopped(1));
        if (inner.isEmpty())
            continue;
        const QByteArray lineBreak = '\n' + QByteArray(2 * std::min<qsizetype>(scanner.depth(), 16), ' ');
        result += indented.sliced(done, token.offset - done);
        result += "json(" + expandedStrings(inner, levelsLeft - 1).replace('\n', lineBreak) + ')';
        done = token.offset + token.length;
    }
    return result + indented.sliced(done);
}

} // namespace

bool mayHaveNestedJson(QByteArrayView json)
{
    return json.contains("\"{") || json.contains("\"[");
}

QByteArray withNestedJsonExpanded(const QByteArray &indented)
{
    return expandedStrings(indented, 4);
}

} // namespace etcdscope
