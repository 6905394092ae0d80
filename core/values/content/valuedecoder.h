// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"
#include "core/values/content/coding.h"
#include "core/values/content/encryption/encryption.h"

#include <QByteArrayList>

#include <optional>
#include <span>

namespace etcdscope {

/// A format of values. Its functions touch nothing but their arguments and schema files, and run on any
/// thread.
struct ValueDecoder
{
    /// What a quick look says about some bytes.
    enum class Guess {
        No,
        Maybe,  ///< they are in this format if decode() succeeds
        Surely, ///< they have its magic bytes, so an error of decode() is shown
    };

    const char *id;   ///< choices are saved by it
    const char *name; ///< in English; ui/text/formatname.cpp translates those with common words
    Guess (*recognises)(const QByteArray &bytes, bool isText) = nullptr; ///< null = never detected
    Datum (*decode)(Coding &coding) = nullptr;
    /// Returns the bytes of `wanted`. `former` is what decode() made of `coding.source`, or null for a new
    /// value. Parts that are equal in both keep their bytes. Null = the format is read-only.
    QByteArray (*encode)(Coding &coding, const Datum &wanted, const Datum *former) = nullptr;
    TextSyntax syntax = TextSyntax::Notation;
    bool isText = false; ///< the bytes themselves are the text
    /// decode() may spell what was encoded in another way, such as 1.0 for 1. All other formats are read back
    /// and compared before their bytes are used.
    bool normalises = false;
};

/// A compression, or Base64.
struct ValueWrapper
{
    const char *id;
    const char *name;
    ValueDecoder::Guess (*recognises)(const QByteArray &bytes);
    QByteArray (*unwrap)(Coding &coding);
    /// `former` are the wrapped bytes from before, whose options are kept as far as they show. It may be
    /// empty.
    QByteArray (*wrap)(const QByteArray &content, const QByteArray &former);
};

/// In the order in which they are tried.
[[nodiscard]] std::span<const ValueDecoder *const> valueDecoders();
[[nodiscard]] std::span<const ValueWrapper> valueWrappers();
/// The decoder "binary" if there is none with this id.
[[nodiscard]] const ValueDecoder &decoderOf(const QByteArray &id);
/// "gzip > JSON".
[[nodiscard]] QString encodingName(const Encoding &encoding);
/// The character set that the last wrapper names; UTF-8 if it names none.
[[nodiscard]] Charset charsetOf(const Encoding &encoding);
[[nodiscard]] Encoding withCharset(Encoding encoding, Charset charset);

struct DecodedValue
{
    Encoding encoding = {}; ///< always with a format, and with the keys of the encoding that was given
    /// The value, its clear text if it isDecrypted(), and then the content of each wrapper that could be
    /// undone.
    QByteArrayList layers = {};
    Datum datum = {};
    std::optional<DecodingError> error = {};
    std::optional<EncryptedBy> encryptedBy = {};             ///< whether or not it could be decrypted
    std::optional<DecryptionProblem> decryptionProblem = {}; ///< why it could not

    [[nodiscard]] bool isDecrypted() const { return encryptedBy && !decryptionProblem; }
    /// Whether every wrapper could be undone, so that the last layer is what the format has read.
    [[nodiscard]] bool isUnwrapped() const
    {
        return layers.size() > encoding.wrappers.size() + (isDecrypted() ? 1 : 0);
    }
};

/// As encodingName(), after the provider of a decrypted value: "aesgcm > JSON".
[[nodiscard]] QString layersName(const DecodedValue &value);

struct EncodedValue
{
    QByteArray bytes = {};
    std::optional<DecodingError> error = {};
};

/// Whether `value`, which was decoded with `chosen`, may be text that stays unread until the user chooses its
/// character set.
[[nodiscard]] bool needsCharset(const DecodedValue &value, const Encoding &chosen);

/// Undoes the wrappers and reads the format. A chosen encoding that does not fit is an error. Detection ends
/// with "text" or "binary", and takes a character set only from a byte order mark or an XML declaration. If a
/// character set is chosen but no format, it holds for texts without such a mark. Takes some 20 ms for 1 MiB.
///
/// A value that Kubernetes has encrypted is decrypted first, whatever the encoding is. The functions below
/// encrypt it again with the same key and a new nonce, so they never return its clear text.
[[nodiscard]] DecodedValue decodeValue(const QByteArray &value, const Encoding &encoding = {},
                                       const DecodingLimits &limits = {});
/// For a line of Base64 characters, such as an id or a token: true if decodeValue() would find no format
/// inside it. Much quicker than that function, and false when in doubt.
[[nodiscard]] bool isBase64ByChance(const QByteArray &line);
/// Returns the value that holds `wanted` instead of `former.datum`. For a new value, `former` has only an
/// encoding.
[[nodiscard]] EncodedValue encodeValue(const DecodedValue &former, const Datum &wanted);
/// Returns the value that holds `content` instead of the last layer of `former`. The same content gives the
/// very same bytes. Fails for a character that the character set does not have, with its place in `content`.
[[nodiscard]] EncodedValue valueOfContent(const DecodedValue &former, const QByteArray &content);
/// Puts the compressions, the Base64 and the encryption of `former` around `content`. Empty if encrypting
/// fails.
[[nodiscard]] QByteArray wrapValue(const DecodedValue &former, QByteArray content);

} // namespace etcdscope
