// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/values/content/datum.h"
#include "core/values/content/decodingerror.h"
#include "core/values/content/encoding.h"

#include <QByteArrayView>

#include <memory>
#include <optional>

namespace etcdscope {

/// What a hostile value may cost. Beyond a limit, decoding ends with TooLarge or TooDeep.
struct DecodingLimits
{
    static constexpr int depth = 200;

    qsizetype bytes = 64 * 1024 * 1024; ///< after decompression; also of all texts in the tree
    qsizetype items = 3'000'000;        ///< in the tree; each takes 72 bytes
    bool needsTree = true; ///< false: JSON is only checked, and then has no limits but those of JsonScanner
    StopToken stop = {};   ///< once it is set, decoding ends soon with some error
    /// A YAML alias becomes a copy of its anchor, and `<<` merges maps. Such a tree must not be encoded.
    bool followsAliases = false;
    bool isOnlyForNotation = false; ///< only notationOf() reads the tree; see appendItem()
};

/// One run of a decoder or an encoder: the stored bytes, the limits, and the first error. All reads are
/// checked. After an error they return zero or nothing, so a decoder only has to ask ok() in its loops.
class Coding final
{
public:
    explicit Coding(QByteArray bytes, Encoding chosen = {}, DecodingLimits bounds = {})
        : source(std::move(bytes))
        , encoding(std::move(chosen))
        , limits(std::move(bounds))
    {
    }

    [[nodiscard]] bool ok() const { return !error; }
    /// Keeps the first error. Returns Null, for the caller to return.
    Datum fail(DecodingProblem problem, qsizetype offset, const QString &detail = {});
    /// Fails with CannotStore. Returns no bytes, for the caller to return.
    QByteArray refuse(const Datum &wanted);
    /// Counts an item with `bytes` of text against the limits. Returns ok().
    [[nodiscard]] bool admit(int depth, qsizetype offset, qsizetype bytes = 0);

    /// For a format whose parts can refer to each other. From now on, admit() fails with Repetitive when the
    /// tree is out of proportion to `source`.
    void limitRepetition() { m_limitsRepetition = true; }

    // These read at `at` and move it.
    [[nodiscard]] QByteArrayView take(qsizetype &at, quint64 size);
    [[nodiscard]] quint64 takeBig(qsizetype &at, int size);
    [[nodiscard]] quint64 takeLittle(qsizetype &at, int size);

    /// The bytes that `part` was decoded from.
    [[nodiscard]] QByteArrayView sourceOf(const Datum &part) const
    {
        return QByteArrayView(source).sliced(part.begin, part.end - part.begin);
    }

    const QByteArray source;
    const Encoding encoding;
    const DecodingLimits limits;
    std::optional<DecodingError> error;

private:
    qsizetype m_items = 0;
    qsizetype m_bytes = 0;
    bool m_limitsRepetition = false;
};

/// Both return the lowest `size` bytes of a number.
[[nodiscard]] QByteArray bigEndian(quint64 number, int size);
[[nodiscard]] QByteArray littleEndian(quint64 number, int size);

/// Returns `datum` with its place.
[[nodiscard]] inline Datum placed(Datum datum, qsizetype begin, qsizetype end)
{
    datum.begin = quint32(begin);
    datum.end = quint32(end);
    return datum;
}

} // namespace etcdscope
