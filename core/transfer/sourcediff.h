// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"
#include "core/values/content/compare/valuepair.h"

#include <array>

namespace etcdscope {

/// A key whose bytes or expiry differ between two sources.
struct UnequalKey
{
    QByteArray key;
    std::array<std::optional<QByteArray>, 2> values = {}; ///< old and new; std::nullopt = no such key
    std::array<qint64, 2> seconds = {}; ///< as SourcePart::seconds; both are 0 unless the expiry differs
};

/// Compares two sources that are sorted in byte order, and holds only one batch of keys of each. Side 0 is
/// the old one. It ignores directories.
class SourceDiff final
{
public:
    /// Says that a key without an expiry on the old side is permanent. Without this, the old side may just
    /// not store it, so the expiry is only compared where that side has one.
    void compareExpiry() { m_comparesExpiry = true; }
    /// The side (0 or 1) whose next batch must be passed to add(); std::nullopt after both have ended.
    [[nodiscard]] std::optional<size_t> neededSide() const;
    /// Takes the next part of neededSide(), or null at its end. Returns the differences that it reveals.
    [[nodiscard]] std::vector<UnequalKey> add(size_t side, SharedPart part);
    [[nodiscard]] qint64 equalKeys() const { return m_equalKeys; }

private:
    struct Side
    {
        SharedPart part = std::make_shared<SourcePart>(); ///< null after the end
        qsizetype next = 0;

        void moveTo(qsizetype index);
    };
    std::array<Side, 2> m_sides;
    qint64 m_equalKeys = 0;
    bool m_comparesExpiry = false;
};

/// The difference between the decoded values of a key.
struct UnifiedDiff
{
    QByteArray hunks = {}; ///< UTF-8; empty if `isBinary` or `isSameText` is set
    bool isBinary = false;
    bool isSameText = false; ///< the bytes differ, but they decode to the same text
    bool isMasked = false;
    // Differences that the hunks do not show, as {old, new}. A pair is empty if both sides agree.
    std::array<QByteArray, 2> lineEnds = {};       ///< "LF", "CRLF", "CR", or several, such as "LF+CRLF"
    std::array<QByteArray, 2> byteOrderMarks = {}; ///< the name of the character set, or "none"
    std::array<QByteArray, 2> ttls = {};           ///< seconds, "none" or "unknown"

    /// Diffs the key's two values, with secrets masked. A changed secret still shows. Call it on a worker.
    [[nodiscard]] static UnifiedDiff of(const UnequalKey &key, const FormatRules &rules);
    /// Like of(), but for the `patch` program: plain text is compared as it is stored, and each missing final
    /// line feed is marked. `existsOnBothSides` distinguishes an empty value from a missing key.
    [[nodiscard]] static UnifiedDiff patchOf(const ValuePair &pair, bool existsOnBothSides);
};

} // namespace etcdscope
