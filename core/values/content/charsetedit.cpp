// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/charsetedit.h"

#include "core/base/utf8.h"
#include "core/text/charset.h"
#include "core/values/content/compare/linematch.h"
#include "core/values/content/decodingerror.h"
#include "core/values/content/textconversion.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QChar>
#include <QList>
#include <QString>
#include <QtGlobal>

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

QByteArrayView byteOrderMarkOf(QByteArrayView value, Charset charset)
{
    return charset != Charset::Utf8 && markedCharset(value) == charset ? value.first(2) : QByteArrayView();
}

QByteArrayView bytesOfSpan(QByteArrayView bytes, LineSpan span)
{
    return bytes.sliced(span.offset, span.length);
}

QList<LineSpan> utf8Characters(QByteArrayView text)
{
    QList<LineSpan> characters;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (at == 0 || (uchar(text[at]) & 0xc0U) != 0x80)
            characters.append({at, 0});
        ++characters.last().length;
    }
    return characters;
}

/// Splits a valid text in an ASCII-compatible character set into the byte sequences of its characters.
class StoredCharacters
{
public:
    StoredCharacters(QByteArrayView stored, Charset charset)
    {
        std::map<QByteArrayView, qsizetype> textSizes; // each byte sequence's size in UTF-8; 0 = incomplete
        qsizetype textAt = 0;
        for (qsizetype at = 0, size = 1; at + size <= stored.size();) {
            const QByteArrayView code = stored.sliced(at, size);
            const auto [known, isNew] = textSizes.try_emplace(code);
            if (isNew)
                known->second = recodeToUtf8(code, charset).bytes.size();
            if (known->second == 0) {
                ++size;
                continue;
            }
            codes.push_back(code);
            spans.append({textAt, known->second});
            textAt += known->second;
            at += std::exchange(size, 1);
        }
    }

    std::vector<QByteArrayView> codes;
    QList<LineSpan> spans; ///< where each of `codes` is in the UTF-8 form of the text
};

/// Encodes `edited`. Where the character set has two byte sequences for a character, it keeps the one in
/// `stored`. `text` is `stored` as UTF-8. Stops before the first character that the character set lacks.
QByteArray withFormerCodes(QByteArrayView stored, const QByteArray &text, const QByteArray &edited,
                           Charset charset)
{
    constexpr MatchLimits limits{.bytes = qsizetype(64) * 1024 * 1024, .lines = 8'000'000};
    const StoredCharacters former(stored, charset);
    const QList<LineSpan> wanted = utf8Characters(edited);
    QList<LineRun> runs = matchLines(text, former.spans, edited, wanted, limits).runs;
    runs.append({former.spans.size(), wanted.size(), 0});

    std::vector<QByteArrayView> codes(wanted.size());
    std::map<QByteArrayView, QByteArray> usual;
    // The stored bytes of characters that the diff saw as deleted. A moved character gets its bytes back.
    std::map<QByteArrayView, std::deque<QByteArrayView>> unmatched;
    qsizetype at = 0;
    for (const LineRun &run : std::as_const(runs)) {
        for (; at < run.left + run.count; ++at) {
            const QByteArrayView character = bytesOfSpan(text, former.spans[at]);
            if (!usual.contains(character))
                usual[character] = former.codes[at].toByteArray();
            if (at < run.left)
                unmatched[character].push_back(former.codes[at]);
            else
                codes[run.right + at - run.left] = former.codes[at];
        }
    }

    QByteArray bytes;
    for (qsizetype i = 0; i < wanted.size(); ++i) {
        const QByteArrayView character = bytesOfSpan(edited, wanted[i]);
        if (!codes[i].isEmpty()) {
            bytes += codes[i];
        } else if (std::deque<QByteArrayView> &moved = unmatched[character]; !moved.empty()) {
            bytes += moved.front();
            moved.pop_front();
        } else {
            QByteArray &code = usual[character];
            if (code.isEmpty())
                code = recodeFromUtf8(character, charset).bytes;
            if (code.isEmpty())
                break;
            bytes += code;
        }
    }
    return bytes;
}

} // namespace

Recoded textInCharset(QByteArrayView value, Charset charset)
{
    const qsizetype mark = byteOrderMarkOf(value, charset).size();
    Recoded text = recodeToUtf8(value.sliced(mark), charset);
    if (!text.ok())
        text.failedAt += mark;
    return text;
}

Recoded recodeEdit(const QByteArray &former, const QByteArray &edited, Charset charset)
{
    const QByteArrayView mark = byteOrderMarkOf(former, charset);
    const QByteArrayView stored = QByteArrayView(former).sliced(mark.size());
    const Recoded text = recodeToUtf8(stored, charset);
    const bool hasOtherCodes =
        text.ok() && QByteArrayView(recodeFromUtf8(text.bytes, charset).bytes) != stored;
    const QByteArray bytes = hasOtherCodes ? withFormerCodes(stored, text.bytes, edited, charset)
                                           : recodeFromUtf8(edited, charset).bytes;
    const QByteArray read = recodeToUtf8(bytes, charset).bytes;
    if (read != edited) {
        const qsizetype same = std::ranges::mismatch(edited, read).in1 - edited.begin();
        return {.failedAt = utf8Prefix(edited, same).size()};
    }
    return {.bytes = mark.toByteArray() + bytes};
}

DecodingError unstorableAt(const QByteArray &text, qsizetype offset, Charset charset)
{
    const char32_t point = wholeText(text.mid(offset, 4)).toUcs4().value(0);
    const QString number =
        QStringLiteral("U+") + QString::number(point, 16).toUpper().rightJustified(4, u'0');
    DecodingError error = errorInText(DecodingProblem::CannotStore, offset, text);
    error.detail =
        QChar::isPrint(point) ? QStringLiteral("%1 (%2)").arg(QString::fromUcs4(&point, 1), number) : number;
    error.step = charsetName(charset);
    return error;
}

std::optional<DecodingError> firstUnstorable(const QByteArray &text, Charset charset)
{
    const Recoded stored = recodeEdit({}, text, charset);
    return stored.ok() ? std::nullopt : std::optional(unstorableAt(text, stored.failedAt, charset));
}

} // namespace etcdscope
