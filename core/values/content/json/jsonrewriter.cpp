// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsonrewriter.h"

#include <algorithm>

namespace etcdscope {

namespace {

// 20 KB of brackets 10,000 deep would otherwise become 200 MB of spaces.
constexpr qsizetype deepestIndent = 64;
constexpr qsizetype indentWidth = 2;

/// The most an input may grow to: an array of digits six levels deep grows to 7.5 times its size.
qsizetype largestResult(qsizetype size)
{
    return 16 * size + 1024 * 1024;
}

bool opens(JsonTokenType type)
{
    return type == JsonTokenType::ObjectStart || type == JsonTokenType::ArrayStart;
}
bool closes(JsonTokenType type)
{
    return type == JsonTokenType::ObjectEnd || type == JsonTokenType::ArrayEnd;
}

} // namespace

RewrittenJson rewriteJson(const QByteArray &json, JsonLayout layout, const StopToken &stop)
{
    const bool indented = layout == JsonLayout::Indented;
    const qsizetype limit = largestResult(json.size());
    QByteArray result;
    result.reserve(json.size() * (indented ? 3 : 1)); // what is reserved and not used is never touched
    JsonScanner scanner(json);
    for (auto previous = JsonTokenType::Colon; !stop.isStopped(); previous = scanner.token().type) {
        const JsonScanner::Event event = scanner.next();
        if (event == JsonScanner::Event::Error)
            return {.error = scanner.error()};
        if (event == JsonScanner::Event::End)
            break;
        const JsonToken &token = scanner.token();
        // An empty pair of brackets stays in one line.
        if (indented && (previous == JsonTokenType::Comma || opens(previous) != closes(token.type))) {
            // An opening bracket stands on the level of its parent, and is counted by depth() already.
            const qsizetype level = scanner.depth() - (opens(token.type) ? 1 : 0);
            result.append('\n').append(indentWidth * std::min(level, deepestIndent), ' ');
        }
        result.append(json.constData() + token.offset, token.length);
        if (indented && token.type == JsonTokenType::Colon)
            result.append(' ');
        if (result.size() > limit) {
            DecodingError error = errorInText(DecodingProblem::TooLarge, token.offset, json);
            error.mostBytes = limit;
            return {.error = error};
        }
    }
    return {result};
}

} // namespace etcdscope
