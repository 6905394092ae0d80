// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/coding.h"

#include "core/values/content/notation.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

Datum Coding::fail(DecodingProblem problem, qsizetype offset, const QString &detail)
{
    if (!error)
        error = DecodingError{.problem = problem,
                              .offset = std::clamp<qsizetype>(offset, 0, source.size()),
                              .detail = detail,
                              .mostBytes = limits.bytes,
                              .mostItems = limits.items};
    return {};
}

QByteArray Coding::refuse(const Datum &wanted)
{
    if (!error) // the place is one in the text that the person has typed
        error = DecodingError{.problem = DecodingProblem::CannotStore,
                              .offset = wanted.begin,
                              .detail = QString::fromUtf8(notationLine(wanted, 40))};
    return {};
}

bool Coding::admit(int depth, qsizetype offset, qsizetype bytes)
{
    constexpr qsizetype freeSize = 256; // a tiny value counts as so many bytes more
    constexpr qsizetype itemsPerByte = 32;
    constexpr qsizetype textPerByte = 1'024;
    const qsizetype size = source.size() + freeSize;
    m_bytes += bytes;
    if (depth > DecodingLimits::depth)
        fail(DecodingProblem::TooDeep, offset);
    else if (++m_items > limits.items || m_bytes > limits.bytes || limits.stop.isStopped())
        fail(DecodingProblem::TooLarge, offset);
    else if (m_limitsRepetition && (m_items > itemsPerByte * size || m_bytes > textPerByte * size))
        fail(DecodingProblem::Repetitive, offset);
    return ok();
}

QByteArrayView Coding::take(qsizetype &at, quint64 size)
{
    if (at < 0 || at > source.size() || size > quint64(source.size() - at))
        fail(DecodingProblem::UnexpectedEnd, at);
    if (!ok())
        return {};
    return {source.constData() + std::exchange(at, at + qsizetype(size)), qsizetype(size)};
}

quint64 Coding::takeBig(qsizetype &at, int size)
{
    quint64 number = 0;
    for (const char byte : take(at, size))
        number = number << 8 | uchar(byte);
    return number;
}

quint64 Coding::takeLittle(qsizetype &at, int size)
{
    const QByteArrayView bytes = take(at, size);
    quint64 number = 0;
    for (qsizetype i = 0; i < bytes.size(); ++i)
        number |= quint64(uchar(bytes[i])) << (8 * i);
    return number;
}

QByteArray bigEndian(quint64 number, int size)
{
    QByteArray bytes = littleEndian(number, size);
    std::ranges::reverse(bytes);
    return bytes;
}

QByteArray littleEndian(quint64 number, int size)
{
    QByteArray bytes;
    for (int i = 0; i < size; ++i)
        bytes += char(number >> (8 * i));
    return bytes;
}

} // namespace etcdscope
