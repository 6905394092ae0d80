// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/secretmarks.h"

#include "core/values/kubernetes/objectkey.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <optional>

namespace etcdscope {

namespace {

/// Finds the member `kind` with the value `Secret` in JSON, YAML or CBOR.
bool namesKindSecret(std::string_view bytes)
{
    constexpr std::string_view word = "Secret";
    for (size_t at = bytes.find(word); at != std::string_view::npos; at = bytes.find(word, at + 1)) {
        std::string_view before = bytes.substr(0, at);
        // In CBOR, the header of a 6-byte string such as "Secret" is the byte 'F' or 'f'.
        if (before.ends_with("kindF") || before.ends_with("kindf"))
            return true;
        before = before.substr(0, before.find_last_not_of("\"': \t\r\n") + 1);
        const size_t end = at + word.size();
        if (before.ends_with("kind") && (end == bytes.size() || std::isalnum(uchar(bytes[end])) == 0))
            return true;
    }
    return false;
}

} // namespace

bool endsBeforeKind(std::string_view bytes)
{
    const std::string_view start = bytes.substr(0, 64);
    const auto has = [](std::string_view text, std::string_view part) {
        return text.find(part) != std::string_view::npos;
    };
    const bool isObject = QByteArrayView(start).startsWith(kubernetesCborMagic) ||
                          (has(start, "apiVersion") && has(start, "v1"));
    if (!isObject || !(has(bytes, "data") || has(bytes, "stringData")))
        return false;
    const size_t name = bytes.rfind("kind");
    if (name == std::string_view::npos)
        return true;
    // Skip to the kind's value. 'F' and 'f' are the CBOR headers of a 6-byte string such as "Secret".
    const size_t kind = bytes.find_first_not_of("\"': \t\r\nFf", name + 4);
    return kind == std::string_view::npos || std::string_view("Secret").starts_with(bytes.substr(kind));
}

/// Looks for the kind "Secret" near the start. In case the kind is damaged, also looks for the usual Secret
/// type "Opaque" near the end.
bool isProtobufSecret(std::string_view bytes)
{
    constexpr size_t edge = 32;
    return bytes.substr(0, edge).find("\x12\x06Secret") != std::string_view::npos ||
           (bytes.starts_with("k8s") &&
            bytes.find("\x1a\x06Opaque", bytes.size() - std::min(bytes.size(), edge)) !=
                std::string_view::npos);
}

bool looksLikeSecret(QByteArrayView bytes)
{
    const std::string_view text(bytes.data(), size_t(bytes.size()));
    const auto hasData = [bytes] { return bytes.contains("data") || bytes.contains("stringData"); };
    return isProtobufSecret(text) || endsBeforeKind(text) || (namesKindSecret(text) && hasData());
}

bool isClearSecret(const QByteArray &key, const QByteArray &value)
{
    if (value.isEmpty() || isEncrypted(value))
        return false;
    if (key.contains("/secrets/") && usualResourceFolder(key).endsWith("/secrets/"))
        return true;
    if (!looksLikeSecret(value))
        return false;
    // A valid JSON object of another kind exposes a Secret only if it has `data` or `stringData`. Otherwise
    // it only refers to one, as a Gateway does.
    const std::optional<StoredObject> object = storedObject(value);
    const bool isOtherKind = object && !object->isDamaged && object->kind != "Secret";
    return !isOtherKind || !value.startsWith('{') || value.contains("\"data\":") ||
           value.contains("\"stringData\":");
}

bool isAnySecret(const QByteArray &key, const QByteArray &value)
{
    if (!isEncrypted(value))
        return isClearSecret(key, value);
    const std::optional<StoredObject> named = objectNamedBy(key);
    return !named || named->kind == "Secret";
}

bool quotesSecret(const QString &transaction)
{
    static const QRegularExpression marks(QStringLiteral(
        R"re(kind[\\"':\s]*F?Secret|k8s\\.{0,60}Secret|\b(put|val|value)[\s("']+/(registry|kubernetes\.io)/secrets/)re"));
    return transaction.contains(marks);
}

} // namespace etcdscope
