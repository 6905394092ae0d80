// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"
#include "core/values/content/datum.h"
#include "core/values/content/encoding.h"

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
        Binary,    ///< the value cannot be shown as a line; `text` is its format's English name, or empty
        Misfit,    ///< the value does not decode in the chosen format; `text` is that format's English name
        Encrypted, ///< it cannot be decrypted; `text` names the key and the provider: "key2 (aesgcm)"
    };
    /// A longer line is cut after this many bytes, and ends with "…".
    static constexpr qsizetype maxBytes = 256;

    Kind kind = Kind::Text;
    QString text = {};
    qint64 size = 0; ///< of the stored value, in bytes
    // These two come from identifiedObject(). They are empty unless the value is a known Kubernetes object.
    QString objectKind = {};     ///< "Secret"
    QString object = {};         ///< "Secret shop/db"
    bool hasSyntaxError = false; ///< set only for the key tree, and only if the whole value was read

    bool operator==(const ValueLine &) const = default;
};

/// The limits for decoding a value into a list's one-line summary: on a worker, and on the GUI thread.
[[nodiscard]] DecodingLimits lineLimits();
[[nodiscard]] DecodingLimits quickLineLimits();

/// Returns the one-line summary of a value. It decodes the whole value, so call it on a worker.
[[nodiscard]] ValueLine valueLine(const QByteArray &value, const Encoding &encoding = {},
                                  const DecodingLimits &limits = lineLimits());
/// Like valueLine(), but returns std::nullopt if that would take over about a millisecond. `begin` is the
/// value or just its start, and `size` is its full size. A start is only enough for plain text.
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
/// Like markedLine(), for a string field. Adds quotes if it is empty or looks like a number, boolean or null.
[[nodiscard]] QString stringLine(const QByteArray &text, const QByteArray &other = {});

/// Returns the text that a search hit shows for a Kubernetes Secret: its one-line summary, then all its
/// fields, with masks. Empty for any other value. Call it on a worker.
[[nodiscard]] QByteArray maskedSearchText(const QByteArray &value, const Encoding &encoding);

} // namespace etcdscope
