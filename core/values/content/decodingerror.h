// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>
#include <QtGlobal>

namespace etcdscope {

enum class DecryptionProblem;

/// What can be wrong with bytes that are read as a format: JSON, or one that a ValueDecoder reads.
enum class DecodingProblem {
    UnexpectedEnd,
    ExpectedValue,
    ExpectedName, ///< a member's name, or the end of an empty object
    ExpectedColon,
    ExpectedComma,    ///< a comma or the end of the array or object
    TrailingContent,  ///< something after the one value of the text
    ControlCharacter, ///< a raw control character inside a string
    InvalidEscape,
    InvalidUtf8,
    InvalidNumber,
    TooDeep,       ///< nested deeper than the decoder follows
    TooLarge,      ///< the decoded text would be out of proportion to the value
    Repetitive,    ///< references repeat the same parts until the tree is out of proportion to the value
    UnknownType,   ///< a type byte or an opcode that the format does not have
    InvalidLength, ///< a length or an offset that does not fit
    Malformed,     ///< `detail` may have a library's words for it
    NoSchema,      ///< the schema cannot be used; `detail` says why
    Encrypted,     ///< by Kubernetes; `detail` is "provider:key"
    CannotStore,   ///< when writing: the format has no way to say `detail`
    OnlyScalars,   ///< when writing: nothing but numbers and texts can be changed safely
    SharedPart,    ///< when writing: the changed part stands in several places of the value
    NotANumber,    ///< when writing: `detail` was typed in place of a number
    NotAnInteger,  ///< when writing: `detail` was typed in place of an integer of a binary format
    NotABoolean,   ///< when writing: `detail` was typed in place of true or false
    TooPrecise,    ///< when writing: the number `detail` does not fit the 16-bit or 32-bit float that it
                   ///< replaces
    ReadOnly,      ///< when writing: the decoder has no encode()
    // Of INI, .env and YAML:
    ExpectedEquals,
    UnclosedQuote,
    UnclosedSection,
    UnknownAlias,
    // Of Kubernetes objects:
    MissingKind,     ///< it does not say its apiVersion and kind
    InvalidQuantity, ///< `detail` is the text, such as "2GB"
    InvalidTime,     ///< `detail` is the text
    WrongType,       ///< a field of protobuf has another wire type than in our table
    InvalidBase64,
    ExpectedText,
    ExpectedList,
    ExpectedMap,
    UnknownField,   ///< when writing: the type has no field `detail`
    DuplicateField, ///< when writing: the name `detail` stands twice in one map
    NumberedField,  ///< when writing: the field `detail` is not in our table, and was changed
    ChangedKind,    ///< when writing: `detail` is "kind" or "apiVersion"
    NeedsQuotes,    ///< when writing: `detail` has no quotes, and may be meant as a text or as something else
};

/// The first problem and its place. Line and column count from 1; the column counts characters (code points).
/// Both are 0 for a binary format, where only the offset says something.
struct DecodingError
{
    DecodingProblem problem = DecodingProblem::UnexpectedEnd;
    qsizetype offset = 0;
    qsizetype line = 0;
    qsizetype column = 0;
    QString detail = {};     ///< not translated
    QString step = {};       ///< the name of the format or compression in whose bytes `offset` counts
    qsizetype mostBytes = 0; ///< with TooLarge: the limits that were in force
    qsizetype mostItems = 0;
    QString field = {};                ///< in a Kubernetes object, if it is known: "spec.containers[0].image"
    DecryptionProblem decryption = {}; ///< with Encrypted: why it was not decrypted
};

/// An error in a text, with the line and column of `offset`.
[[nodiscard]] DecodingError errorInText(DecodingProblem problem, qsizetype offset, const QByteArray &text);

} // namespace etcdscope
