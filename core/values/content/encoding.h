// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QString>

#include <memory>

namespace etcdscope {

class EncryptionKeys;
class SecretRules;

/// How the bytes of a value are to be read.
struct Encoding
{
    QByteArray format = {}; ///< the id of a ValueDecoder; empty = it is detected
    /// Ids of ValueWrappers, the outermost first. The last may be the charsetName() of a text that is not
    /// UTF-8. Without a format and without wrappers, both are detected.
    QByteArrayList wrappers = {};
    QString schemaFile = {}; ///< for protobuf and FlatBuffers; empty = fields by number
    QString message = {};    ///< the full name of a message or table in `schemaFile`
    /// With these keys, a value that Kubernetes has encrypted is decrypted first, and encrypted again when it
    /// is written. They are never saved.
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
    /// The etcd key of the value; empty = unknown. The encryption may be bound to it, and it names an object
    /// that cannot be decrypted. It is never saved, and not compared.
    QByteArray key = {};
    /// What is masked besides Kubernetes Secrets; null = nothing, as in subcommands. Not saved, and not
    /// compared.
    std::shared_ptr<const SecretRules> secrets = {};
    /// The ids of the validator's checks that are turned off for this key. Not saved, and not compared.
    QByteArrayList ignoredChecks = {};

    [[nodiscard]] bool isAutomatic() const { return format.isEmpty() && wrappers.isEmpty(); }
    /// Whether the value is in this format with nothing around it.
    [[nodiscard]] bool isBare(const char *id) const { return wrappers.isEmpty() && format == id; }
    /// Returns this format and these wrappers for the value that `other` was made for. Without it, an
    /// encoding that is built from parts does not decrypt.
    [[nodiscard]] Encoding withKeysOf(const Encoding &other) const
    {
        return {format,    wrappers,      schemaFile,         message, other.encryptionKeys,
                other.key, other.secrets, other.ignoredChecks};
    }
    /// Returns only what a user chooses and a rule keeps.
    [[nodiscard]] Encoding withoutKeys() const { return {format, wrappers, schemaFile, message}; }
    bool operator==(const Encoding &other) const
    {
        return format == other.format && wrappers == other.wrappers && schemaFile == other.schemaFile &&
               message == other.message && encryptionKeys == other.encryptionKeys;
    }
};

/// The text in which a person sees a format.
enum class TextSyntax {
    Plain,
    Json,
    Yaml,
    Notation,
    Facts, ///< headings, lines of a label, a tab and a value, and JSON
    // Formats that decodeValue() does not detect, see withConfigFields().
    Toml,
    Xml,
    Ini,
    Properties,
    Env,
};

} // namespace etcdscope
