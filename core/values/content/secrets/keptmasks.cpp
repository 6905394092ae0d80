// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/keptmasks.h"

#include "core/values/content/fieldvalues.h"
#include "core/values/content/secrets/maskedlines.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Occurrences may overlap, or "aa" could be missed behind a typed "a".
std::vector<qsizetype> occurrencesIn(QByteArrayView text, const QByteArray &bytes)
{
    std::vector<qsizetype> offsets;
    for (qsizetype at = text.indexOf(bytes); at >= 0; at = text.indexOf(bytes, at + 1))
        offsets.push_back(at);
    return offsets;
}

/// `masks` are in order and without overlap.
KeptMask locatedMask(const QByteArray &bytes, const QByteArray &text, const std::vector<SecretSpan> &masks)
{
    KeptMask located{bytes};
    for (const qsizetype at : occurrencesIn(text, bytes)) {
        if (isCovered({at, at + bytes.size()}, masks))
            located.masked += located.count;
        ++located.count;
    }
    return located;
}

} // namespace

void KeptMasks::keep(const QByteArray &key, const QByteArray &text, TextSyntax syntax,
                     const std::vector<SecretSpan> &masks, const std::vector<SecretSpan> &unrecognized)
{
    QMap<QByteArray, KeptMask> kept;
    for (const KeptMask &mask : of(key))
        kept.insert(mask.bytes, mask);
    const auto addLines = [&kept](const QByteArray &source, SecretSpan secret) {
        for (const SecretSpan line : linesOfSecret(source, secret)) {
            const QByteArray bytes = source.sliced(line.begin, line.end - line.begin);
            kept[bytes].bytes = bytes;
        }
    };
    std::vector<SecretSpan> escaped;
    for (const SecretSpan secret : unrecognized) {
        addLines(text, secret);
        if (mayHaveEscapes(QByteArrayView(text).sliced(secret.begin, secret.end - secret.begin)))
            escaped.push_back(secret);
    }
    // Lists and tables show a field without the escapes of its format.
    for (const QByteArray &plain : fieldValuesAt(text, syntax, escaped))
        addLines(plain, {0, plain.size()});
    if (kept.isEmpty())
        return;
    if (kept.size() > maxPerKey)
        kept = {{QByteArray(), KeptMask()}};
    const std::vector<SecretSpan> united = unitedSpans(masks);
    for (KeptMask &mask : kept) {
        if (mask.bytes.isEmpty())
            continue;
        if (const KeptMask located = locatedMask(mask.bytes, text, united); !located.masked.isEmpty())
            mask = located;
    }
    const QMutexLocker lock(&m_mutex);
    for (const KeptMask &mask : m_masks.value(key)) { // another thread may have added some meanwhile
        if (!kept.contains(mask.bytes) && !kept.contains({}))
            kept.insert(mask.bytes, mask);
    }
    m_masks.insert(key, kept.values());
    m_usedKeys.insert(key);
    m_wasUsed = true;
}

void KeptMasks::add(const QByteArray &key, const QList<KeptMask> &masks)
{
    const QMutexLocker lock(&m_mutex);
    for (const KeptMask &mask : masks) {
        QList<KeptMask> &kept = m_masks[key];
        if (std::ranges::count(std::as_const(kept), mask.bytes, &KeptMask::bytes) == 0)
            kept += mask;
        m_usedKeys.insert(key);
        m_wasUsed = true;
    }
}

void KeptMasks::release(const QByteArray &key)
{
    const QMutexLocker lock(&m_mutex);
    m_masks.remove(key);
}

QList<KeptMask> KeptMasks::of(const QByteArray &key) const
{
    return m_wasUsed ? all().value(key) : QList<KeptMask>();
}

KeptMasks::Masks KeptMasks::all() const
{
    const QMutexLocker lock(&m_mutex);
    return m_masks;
}

std::vector<SecretSpan> KeptMasks::spansIn(const QByteArray &key, QByteArrayView text) const
{
    std::vector<SecretSpan> spans;
    for (const QList<KeptMask> masks = of(key); const KeptMask &mask : masks) {
        if (mask.bytes.isEmpty())
            return {{0, text.size()}};
        const std::vector<qsizetype> offsets = occurrencesIn(text, mask.bytes);
        for (qint32 i = 0; i < std::ssize(offsets); ++i) {
            if (std::ssize(offsets) != mask.count || std::ranges::binary_search(mask.masked, i))
                spans.push_back({offsets[size_t(i)], offsets[size_t(i)] + mask.bytes.size()});
        }
    }
    return spans;
}

bool KeptMasks::wasUsedFor(const QByteArray &key) const
{
    if (!m_wasUsed)
        return false;
    const QMutexLocker lock(&m_mutex);
    return m_usedKeys.contains(key);
}

} // namespace etcdscope
