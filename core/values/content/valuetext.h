// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/difference.h"
#include "core/values/content/valuedecoder.h"

#include <optional>

namespace etcdscope {

/// In bytes; more than an editor takes. A longer text may be cut.
inline constexpr qsizetype longestText = 17 * 1024 * 1024;

/// A value as a person reads and edits it.
struct ValueText
{
    DecodedValue value = {}; ///< without its datum, which is costly to keep and to destroy
    QByteArray text = {};    ///< after an error: the innermost text, or the readable part of an object
    TextSyntax syntax = TextSyntax::Plain;
    bool isEditable = false;
    QString subject = {};              ///< of a Kubernetes object: "Pod default/web"
    QByteArrayList unknownFields = {}; ///< of a Kubernetes object, see ApiObject
    bool isKindUnknown = false;
    QByteArrayList hidden =
        {};                   ///< of maskedValueText(): what each mask stands for; an empty one is not known
    bool isUnescaped = false; ///< `text` is JSON without its optional escapes, see formattedText()
    bool isExpanded = false;  ///< `text` has the JSON of strings laid out, and is not editable
};

/// Decodes a value and lays it out. Call it on a worker.
[[nodiscard]] ValueText textOfValue(const QByteArray &value, const Encoding &encoding = {},
                                    DecodingLimits limits = {});

/// Whether JSON inside the strings of JSON is laid out too.
enum class NestedJson { AsStrings, Expanded };

/// Returns textOfValue() for the formatted view, where JSON has characters in place of its optional escapes.
/// valueOfText() puts the escapes back.
[[nodiscard]] ValueText formattedText(const QByteArray &value, const Encoding &encoding = {},
                                      const DecodingLimits &limits = {},
                                      NestedJson nested = NestedJson::AsStrings);

/// Returns the value after its text was edited. Only the edited parts differ from the former bytes. A text
/// format gives bytes also if it is no longer valid. For the others that is an error, whose place is in
/// `edited`. So is a character that the character set does not have.
[[nodiscard]] EncodedValue valueOfText(const ValueText &former, const QByteArray &edited);

/// Returns the text by which a value is compared with another: decoded, and with one member a line. Returns
/// std::nullopt if the value has no text in this encoding, which has a format. Call it on a worker.
[[nodiscard]] std::optional<QByteArray> comparedText(const QByteArray &value, const Encoding &encoding);
/// Compares two values as a person reads them: minified JSON by member, and binary formats decoded. Where
/// that would show no difference, or one side cannot be decoded, it is differenceOf(). Call it on a worker.
[[nodiscard]] Difference readableDifference(const QByteArray &left, const QByteArray &right,
                                            const Encoding &encoding = {});

/// Returns the cause if an API server can read the object `saved`, and cannot read `edited`. Such an edit
/// must be refused, in whatever view it was made: of `encoding`, only the keys for decryption count. Call it
/// on a worker.
[[nodiscard]] std::optional<DecodingError> objectDamageOf(const QByteArray &saved, const QByteArray &edited,
                                                          const Encoding &encoding = {});
/// Returns objectDamageOf(), or else the error of `edited` if `saved` is valid in a format and `edited` is
/// not. Call it on a worker.
[[nodiscard]] std::optional<DecodingError> damageOf(const QByteArray &saved, const QByteArray &edited,
                                                    const Encoding &encoding = {});

} // namespace etcdscope
