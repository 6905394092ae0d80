// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/coding.h"
#include "core/values/datum.h"
#include "core/values/encoding.h"

#include <QByteArray>
#include <QString>
#include <QtGlobal>

#include <optional>

namespace etcdscope {

/// A value as every list shows it: decoded, in one line, and with its secrets masked.
struct ValueLine
{
    enum class Kind {
        Text,      ///< `text` is the line
        Binary,    ///< the value has no line; `text` is the English name of its format, or empty
        Misfit,    ///< the value is not in the format that was chosen; `text` is the English name of that
        Encrypted, ///< it cannot be decrypted; `text` is the name of the key and the provider: "key2
                   ///< (aesgcm)"
    };
    /// A longer line is cut after this many bytes, and ends with "…".
    static constexpr qsizetype maxBytes = 256;

    Kind kind = Kind::Text;
    QString text = {};
    qint64 size = 0; ///< of the stored value, in bytes
    // Of a Kubernetes object, see identifiedObject(). Empty = it is none, or its kind is not known.
    QString objectKind = {}; ///< "Secret"
    QString object = {};     ///< "Secret shop/db"

    bool operator==(const ValueLine &) const = default;
};

/// What a line may cost on a worker, and what it may cost on the GUI thread.
[[nodiscard]] DecodingLimits lineLimits();
[[nodiscard]] DecodingLimits quickLineLimits();

/// Decodes the whole value, and then cuts it. Call it on a worker.
[[nodiscard]] ValueLine valueLine(const QByteArray &value, const Encoding &encoding = {},
                                  const DecodingLimits &limits = lineLimits());
/// Returns the same line if it takes no more than about a millisecond, and otherwise std::nullopt. `begin` is
/// the value, or the beginning of its `size` bytes. A beginning is only enough for plain text.
[[nodiscard]] std::optional<ValueLine> quickValueLine(const QByteArray &begin, qint64 size,
                                                      const Encoding &encoding = {});
/// Whether the value can be decoded within quickLineLimits(), and without reading a file.
[[nodiscard]] bool isQuickToDecode(const QByteArray &value, const Encoding &encoding);

/// Returns the line of a decoded value. A Kubernetes object begins with its kind and leaves out its
/// metadata: "Service · type: ClusterIP, …".
[[nodiscard]] QString datumLine(const Datum &datum);
/// Returns text in one line, with its whitespace simplified.
[[nodiscard]] QString textLine(const QByteArray &text);
/// Returns text in one line, with the marks of markedText(). If `other` is given, the line begins shortly
/// before their first difference.
[[nodiscard]] QString markedLine(const QByteArray &text, const QByteArray &other = {});
/// The same for a field whose type is string, in quotes where visibleString() has them.
[[nodiscard]] QString stringLine(const QByteArray &text, const QByteArray &other = {});

/// For a search hit: returns the line of a Secret and then all its fields, with masks. Empty for any other
/// value. Call it on a worker.
[[nodiscard]] QByteArray coveredSearchText(const QByteArray &value, const Encoding &encoding);

} // namespace etcdscope
