// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace etcdscope {

/// "1 key", "37,412 keys".
[[nodiscard]] QString keysText(qint64 keys);
/// Stands for the middle of a key that is too long to show: "…[5f3a09c1]…". The digits are a checksum of the
/// key, so two keys that differ only in the middle do not read the same.
[[nodiscard]] QString omissionMark(const QByteArray &key);
/// Returns the printable form of a key. A very long one has an omissionMark() in the middle.
[[nodiscard]] QString shortName(const QByteArray &key);

/// A key that the user typed.
struct TypedKey
{
    QByteArray bytes;
    QString problem; ///< a sentence for the user; empty when `bytes` is the key
    /// How the key will be shown, if that differs from what was typed: the user escaped a visible character
    /// or pasted an invisible one. Otherwise empty.
    QString shown;
};

/// Converts the printable form (core/base/printable.h) to a key. Blanks at both ends are removed; to keep
/// one, write `\x20`.
[[nodiscard]] TypedKey readTypedKey(const QString &text);

/// Returns a warning if the request to write `value` is larger than `limit` bytes; otherwise empty.
[[nodiscard]] QString requestLimitText(const QByteArray &key, const QByteArray &value, qint64 limit);

} // namespace etcdscope
