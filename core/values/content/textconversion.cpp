// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/textconversion.h"

#include "core/base/utf8.h"

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

/// Empty if there is no CR.
std::vector<LineEnding> endingsOf(QByteArrayView bytes)
{
    std::vector<LineEnding> endings;
    if (!bytes.contains('\r'))
        return endings;
    for (qsizetype at = 0; at < bytes.size(); ++at) {
        if (bytes[at] == '\n') {
            endings.push_back(LineEnding::Lf);
        } else if (bytes[at] == '\r') {
            const bool isPair = at + 1 < bytes.size() && bytes[at + 1] == '\n';
            endings.push_back(isPair ? LineEnding::CrLf : LineEnding::Cr);
            at += isPair ? 1 : 0;
        }
    }
    return endings;
}

QLatin1String charactersOf(LineEnding ending)
{
    return QLatin1String(ending == LineEnding::CrLf ? "\r\n" : ending == LineEnding::Cr ? "\r" : "\n");
}

qsizetype firstReserved(QByteArrayView bytes)
{
    qsizetype first = -1;
    for (const QByteArrayView character :
         {QByteArrayView("\xe2\x80\xa9"), QByteArrayView("\xef\xb7\x90"), QByteArrayView("\xef\xb7\x91")}) {
        const qsizetype at = (first < 0 ? bytes : bytes.first(first)).indexOf(character);
        if (at >= 0)
            first = at;
    }
    return first;
}

int sequenceLength(uchar lead)
{
    if (lead < 0x80)
        return 1;
    if (lead >= 0xc2 && lead <= 0xdf)
        return 2;
    if (lead >= 0xe0 && lead <= 0xef)
        return 3;
    if (lead >= 0xf0 && lead <= 0xf4)
        return 4;
    return 0;
}

} // namespace

QByteArrayView utf8Prefix(QByteArrayView bytes, qsizetype limit)
{
    if (bytes.size() <= limit)
        return bytes;
    qsizetype cut = limit;
    while (cut > 0 && limit - cut < 3 && (uchar(bytes[cut]) & 0xc0) == 0x80)
        --cut;
    const bool wholeSequence = sequenceLength(uchar(bytes[cut])) > limit - cut;
    return bytes.first(wholeSequence ? cut : limit);
}

TextForm toTextForm(const QByteArray &bytes)
{
    TextForm form;
    const auto refuse = [&form](TextObstacle obstacle, qsizetype offset) {
        if (offset < 0 || !form.exact)
            return;
        form.exact = false;
        form.obstacle = obstacle;
        form.obstacleOffset = offset;
    };
    refuse(TextObstacle::InvalidUtf8, firstInvalidUtf8(bytes));
    if (std::vector<LineEnding> endings = endingsOf(bytes); !endings.empty()) {
        form.ending = endings.front();
        form.isMixed = std::ranges::count(endings, form.ending) != std::ssize(endings);
        if (form.isMixed)
            form.endings = std::move(endings);
    }
    refuse(TextObstacle::ReservedCharacter, firstReserved(bytes));

    form.text = wholeText(bytes);
    if (form.text.contains(u'\r')) {
        form.text.replace(QStringLiteral("\r\n"), QStringLiteral("\n"));
        form.text.replace(u'\r', u'\n');
    }
    return form;
}

QString withLineEnding(QString text, LineEnding ending, const std::vector<LineEnding> &endings)
{
    if (endings.empty())
        return ending == LineEnding::Lf ? text : text.replace(u'\n', charactersOf(ending));
    QString ended;
    ended.reserve(text.size() + std::ssize(endings));
    qsizetype from = 0;
    auto own = endings.begin();
    for (qsizetype at = text.indexOf(u'\n'); at >= 0; at = text.indexOf(u'\n', from)) {
        ended += QStringView(text).sliced(from, at - from);
        ended += charactersOf(own == endings.end() ? ending : *own++);
        from = at + 1;
    }
    ended += QStringView(text).sliced(from);
    return ended;
}

QByteArray toBytes(const QString &text, LineEnding ending, const std::vector<LineEnding> &endings)
{
    if (!endings.empty())
        return withLineEnding(text, ending, endings).toUtf8();
    QByteArray bytes = text.toUtf8();
    return ending == LineEnding::Lf ? bytes : bytes.replace("\n", charactersOf(ending).data());
}

QString lineEndingName(LineEnding ending)
{
    return QLatin1String(ending == LineEnding::CrLf ? "CRLF" : ending == LineEnding::Cr ? "CR" : "LF");
}

QString fromDocumentText(QString rawText)
{
    rawText.replace(QChar(QChar::ParagraphSeparator), u'\n');
    return rawText;
}

} // namespace etcdscope
