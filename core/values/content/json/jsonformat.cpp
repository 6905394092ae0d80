// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsonformat.h"

#include "core/values/content/compare/linematch.h"

namespace etcdscope {

namespace {

QByteArray firstLineEnding(const QByteArray &text)
{
    const qsizetype cr = text.indexOf('\r');
    const qsizetype lf = text.indexOf('\n');
    if (cr < 0 || (lf >= 0 && lf < cr))
        return "\n";
    return lf == cr + 1 ? "\r\n" : "\r";
}

/// Replaces each two-space indentation level of `json`, a result of rewriteJson(), with `indent`.
QByteArray withIndent(QByteArrayView json, const QByteArray &indent)
{
    QByteArray result;
    for (const LineSpan &span : splitLines(json)) {
        QByteArrayView line = json.sliced(span.offset, span.length);
        for (; line.startsWith("  "); line = line.sliced(2))
            result.append(indent);
        result.append(line);
    }
    return result;
}

} // namespace

EncodedValue formatJson(const QByteArray &value, const Encoding &encoding, JsonLayout layout,
                        const QByteArray &indent)
{
    const Encoding json = Encoding{"json", encoding.wrappers}.withKeysOf(encoding);
    const DecodedValue decoded = decodeValue(value, json, {.needsTree = false});
    if (decoded.error)
        return {.error = decoded.error};
    const QByteArray &content = decoded.layers.last();
    const QByteArray mark = content.startsWith("\xef\xbb\xbf") ? content.first(3) : QByteArray();
    auto [rewritten, error] = rewriteJson(content.sliced(mark.size()), layout);
    if (error) {
        error->step = encodingName({"json"});
        return {.error = error};
    }
    if (layout == JsonLayout::Minified)
        return valueOfContent(decoded, mark + rewritten);
    QByteArray text = withIndent(rewritten, indent);
    if (content.endsWith('\n') || content.endsWith('\r'))
        text += '\n';
    return valueOfContent(decoded, mark + text.replace('\n', firstLineEnding(content)));
}

} // namespace etcdscope
