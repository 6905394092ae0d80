// SPDX-License-Identifier: Apache-2.0
#include "core/text/charset.h"

#include "core/base/utf8.h"
#include "core/text/codepagewindows.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <memory>

#ifndef Q_OS_WIN
#include <iconv.h>
#endif

namespace etcdscope {

namespace {

struct KnownCharset
{
    Charset charset;
    const char *name;
    const char *iconvName; // a code page such as CP932, because iconv libraries disagree on "Shift-JIS"
};

constexpr std::array<KnownCharset, 12> knownCharsets{{
    {Charset::Utf8, "UTF-8", "UTF-8"},
    {Charset::Utf16Le, "UTF-16LE", "UTF-16LE"},
    {Charset::Utf16Be, "UTF-16BE", "UTF-16BE"},
    {Charset::Windows1252, "Windows-1252", "CP1252"},
    {Charset::Latin1, "Latin-1", "ISO-8859-1"},
    {Charset::Windows1250, "Windows-1250", "CP1250"},
    {Charset::Windows1251, "Windows-1251", "CP1251"},
    {Charset::Gbk, "GBK", "CP936"},
    {Charset::Gb18030, "GB 18030", "GB18030"},
    {Charset::Big5, "Big5", "CP950"},
    {Charset::ShiftJis, "Shift-JIS", "CP932"},
    {Charset::EucKr, "EUC-KR", "CP949"},
}};

const KnownCharset &known(Charset charset)
{
    return *std::ranges::find(knownCharsets, charset, &KnownCharset::charset);
}

bool isBinaryByte(uchar c)
{
    return c < ' ' && (c < '\t' || c > '\r') && c != 0x1b;
}

Recoded checkedUtf8(QByteArrayView bytes)
{
    const qsizetype at = firstInvalidUtf8(bytes);
    if (at < 0)
        return {bytes.toByteArray()};
    const auto lead = uchar(bytes[at]);
    const QByteArrayView rest = bytes.sliced(at + 1);
    const int wanted = lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
    const bool isCutOff = lead >= 0xc2 && lead <= 0xf4 && rest.size() < wanted &&
                          std::ranges::all_of(rest, [](char c) { return (c & 0xc0) == 0x80; });
    return {bytes.first(at).toByteArray(), at, isCutOff};
}

#ifdef Q_OS_WIN

Recoded converted(QByteArrayView input, Charset charset, bool isToUtf8)
{
    if (isToUtf8)
        return decodeCodePage(input, charset);
    const Recoded valid = checkedUtf8(input);
    Recoded result = encodeCodePage(valid.bytes, charset);
    return result.ok() ? Recoded{result.bytes, valid.failedAt, valid.isCutOff} : result;
}

#else

struct CloseConverter
{
    void operator()(void *converter) const { iconv_close(static_cast<iconv_t>(converter)); }
};

/// Returns null if the system lacks the charset. Converters are cached, because opening one loads a module.
iconv_t converterFor(Charset charset, bool isToUtf8)
{
    thread_local std::array<std::unique_ptr<void, CloseConverter>, 2 * knownCharsets.size()> converters;
    auto &converter = converters[2 * size_t(charset) + (isToUtf8 ? 1 : 0)];
    if (!converter) {
        const char *const name = known(charset).iconvName;
        iconv_t opened = isToUtf8 ? iconv_open("UTF-8", name) : iconv_open(name, "UTF-8");
        if (reinterpret_cast<std::intptr_t>(opened) != -1)
            converter.reset(opened);
    }
    return static_cast<iconv_t>(converter.get());
}

Recoded converted(QByteArrayView input, Charset charset, bool isToUtf8)
{
    iconv_t converter = converterFor(charset, isToUtf8);
    if (input.isEmpty() || !converter)
        return {.failedAt = input.isEmpty() ? -1 : 0};
    Recoded result{QByteArray(3 * input.size() + 4, Qt::Uninitialized)};
    char *from = const_cast<char *>(input.data());
    char *to = result.bytes.data();
    auto left = size_t(input.size());
    auto room = size_t(result.bytes.size());
    if (iconv(converter, &from, &left, &to, &room) == size_t(-1)) {
        result.isCutOff = errno == EINVAL;
        result.failedAt = input.size() - qsizetype(left);
    }
    result.bytes.chop(qsizetype(room));
    return result;
}

#endif

} // namespace

QList<Charset> allCharsets()
{
    QList<Charset> all;
    for (const KnownCharset &one : knownCharsets)
        all.append(one.charset);
    return all;
}

QString charsetName(Charset charset)
{
    return QString::fromLatin1(known(charset).name);
}

std::optional<Charset> charsetNamed(QStringView name)
{
    for (const KnownCharset &one : knownCharsets) {
        if (name.compare(QLatin1String(one.name), Qt::CaseInsensitive) == 0)
            return one.charset;
    }
    return std::nullopt;
}

Recoded recodeToUtf8(QByteArrayView bytes, Charset from)
{
    return from == Charset::Utf8 ? checkedUtf8(bytes) : converted(bytes, from, true);
}

Recoded recodeFromUtf8(QByteArrayView utf8, Charset to)
{
    if (to == Charset::Utf8)
        return checkedUtf8(utf8);
    Recoded result = converted(utf8, to, false);
    // iconv silently replaces some characters with look-alikes, such as the yen sign with a backslash in
    // Shift-JIS, and drops Unicode tag characters. Only converting the result back reveals that.
    const QByteArray back = converted(result.bytes, to, true).bytes;
    const QByteArrayView taken = result.ok() ? utf8 : utf8.first(result.failedAt);
    qsizetype same = std::ranges::mismatch(taken, QByteArrayView(back)).in1 - taken.begin();
    if (same == taken.size())
        return result;
    while (same > 0 && (taken[same] & 0xc0) == 0x80)
        --same;
    return {converted(taken.first(same), to, false).bytes, same};
}

std::optional<Charset> markedCharset(QByteArrayView bytes)
{
    if (bytes.startsWith("\xef\xbb\xbf"))
        return Charset::Utf8;
    if (bytes.startsWith("\xff\xfe"))
        return Charset::Utf16Le;
    if (bytes.startsWith("\xfe\xff"))
        return Charset::Utf16Be;
    return std::nullopt;
}

bool hasZerosOfUtf16(QByteArrayView bytes)
{
    const qsizetype units = std::min<qsizetype>(bytes.size() / 2, 32);
    qsizetype withZero = 0;
    for (qsizetype at = 0; at < 2 * units; at += 2) {
        const auto other = uchar(bytes[at] | bytes[at + 1]);
        withZero += (bytes[at] == 0 || bytes[at + 1] == 0) && other < 0x7f && !isBinaryByte(other) ? 1 : 0;
    }
    return withZero >= 2 && 2 * withZero >= units;
}

bool needsCharset(QByteArrayView bytes)
{
    return std::ranges::any_of(bytes, isBinaryByte) ? hasZerosOfUtf16(bytes) : !bytes.isValidUtf8();
}

} // namespace etcdscope
