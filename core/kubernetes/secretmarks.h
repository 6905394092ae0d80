// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <string_view>

namespace etcdscope {

// These recognise a Kubernetes Secret without decoding it, also one that is damaged or half typed. They do
// not see through a compression or Base64. They run on any thread.

/// Whether the bytes themselves have the marks of a Secret, also of one that is cut short. It is also true
/// for some objects that only refer to a Secret.
[[nodiscard]] bool looksLikeSecret(QByteArrayView bytes);
[[nodiscard]] bool isProtobufSecret(std::string_view bytes);
/// With sorted members, `data` comes before `kind`. A value that ends before its kind is known may have been
/// a Secret.
[[nodiscard]] bool endsBeforeKind(std::string_view bytes);

/// Whether the values of a Secret can be read in `value`. Anything that is not encrypted counts if `key` lies
/// where an API server usually keeps its Secrets.
[[nodiscard]] bool isClearSecret(const QByteArray &key, const QByteArray &value);
/// The same, but also true for an encrypted value, unless its key names another kind.
[[nodiscard]] bool isAnySecret(const QByteArray &key, const QByteArray &value);
/// Whether the text of a transaction writes or compares a Secret, in whatever quotes and escapes.
[[nodiscard]] bool quotesSecret(const QString &transaction);

} // namespace etcdscope
