// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/externaltext.h"

#include "core/base/utf8.h"
#include "core/values/content/compare/linematch.h"
#include "core/values/content/textconversion.h"
#include "core/values/content/valuedetector.h"
#include "core/values/kubernetes/storedobject.h"

#include <vector>

namespace etcdscope {

namespace {

/// Undoes an editor's conversion of line endings. Changed lines get the ending of the original first line.
QByteArray restoreLineEndings(const QByteArray &original, const QByteArray &saved)
{
    const TextForm before = toTextForm(original);
    const TextForm after = toTextForm(saved);
    const bool isConverted = !after.isMixed && (before.isMixed || before.ending != after.ending);
    if (!isConverted || !before.exact || !after.exact || !before.text.contains(u'\n'))
        return saved;
    std::vector<LineEnding> endings(size_t(after.text.count(u'\n')), before.ending);
    if (before.isMixed) {
        const QByteArray left = before.text.toUtf8();
        const QByteArray right = after.text.toUtf8();
        const LineMatch match = matchLines(left, splitLines(left), right, splitLines(right));
        for (const LineRun &run : match.runs) {
            for (qsizetype i = 0; i < run.count && run.right + i < qsizetype(endings.size()); ++i)
                endings[run.right + i] = before.endings[run.left + i];
        }
    }
    return toBytes(after.text, before.ending, endings);
}

} // namespace

ValueText externalText(const QByteArray &value, const Encoding &encoding)
{
    constexpr qsizetype readableLine = 60;
    ValueText result = textOfValue(value, encoding);
    const Encoding used = result.value.encoding;
    const QByteArray content = result.value.layers.last();
    const bool isManifest = used.format == "kubernetes" && detectValue(content).format == ValueFormat::Json &&
                            !storedObject(content);
    const bool isMinified = used.format == "json" && !result.value.error && content.size() > readableLine &&
                            !content.trimmed().contains('\n');
    if ((decoderOf(used.format).isText && !isMinified) || isManifest)
        result = textOfValue(value, Encoding{"text", used.wrappers}.withKeysOf(used));
    result.isEditable = result.isEditable && used.format != "binary" && firstInvalidUtf8(result.text) < 0;
    return result;
}

std::optional<QByteArray> restoreTextStyle(const QByteArray &original, const QByteArray &saved)
{
    const Charset charset = markedCharset(saved).value_or(Charset::Utf8);
    const Recoded recoded = charset == Charset::Utf8 ? Recoded{saved} : recodeToUtf8(saved, charset);
    QByteArray text = recoded.bytes;
    const bool isUnmarkedUtf16 = text.contains('\0') && !original.contains('\0');
    if (!recoded.ok() || isUnmarkedUtf16 || firstInvalidUtf8(text) >= 0)
        return std::nullopt;
    const QByteArray mark("\xEF\xBB\xBF");
    if (text.startsWith(mark))
        text.remove(0, mark.size());
    if (original.startsWith(mark))
        text.prepend(mark);
    if (text.endsWith('\n') && !original.endsWith('\n') && !original.endsWith('\r'))
        text.chop(text.endsWith("\r\n") ? 2 : 1);
    return restoreLineEndings(original, text);
}

} // namespace etcdscope
