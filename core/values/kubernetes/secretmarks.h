// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <string_view>

namespace etcdscope {

// These recognise a Kubernetes Secret without decoding it, even if it is damaged or half typed. They do not
// look inside compressed or Base64 data. They run on any thread.

/// Whether the raw bytes look like a Secret, even a truncated one. Also true for some objects that only refer
/// to a Secret.
[[nodiscard]] bool looksLikeSecret(QByteArrayView bytes);
[[nodiscard]] bool isProtobufSecret(std::string_view bytes);
/// Whether the bytes are an object with `data` that is truncated before its kind is complete. Such a value
/// may be a Secret, because `data` comes before `kind` when the members are sorted.
[[nodiscard]] bool endsBeforeKind(std::string_view bytes);

/// Whether `value` exposes the data of a Secret. In a folder like "/registry/secrets/", every unencrypted
/// value counts.
[[nodiscard]] bool isClearSecret(const QByteArray &key, const QByteArray &value);
/// Like isClearSecret(), but also true for an encrypted value, unless `key` names a kind other than Secret.
[[nodiscard]] bool isAnySecret(const QByteArray &key, const QByteArray &value);
/// Whether the text of a transaction writes or compares a Secret, in whatever quotes and escapes.
[[nodiscard]] bool quotesSecret(const QString &transaction);

} // namespace etcdscope
