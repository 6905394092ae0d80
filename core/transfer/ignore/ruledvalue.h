// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ignorerules.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/valuetext.h"

#include <QSet>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

/// The text of a value, with the positions of its ignored parts: ignored fields and secrets. For a binary
/// format, this is the text that the editor shows. Construct it on a worker.
class RuledValue final
{
public:
    struct Part
    {
        SecretSpan span = {};
        QByteArray field = {}; ///< the field path, for messages
        QByteArray id = {};    ///< identifies the same field or secret in the other side's value
        bool isSecret = false;
        qsizetype nameBegin = -1;        ///< the offset of the field's name; -1 unless it is a map member
        std::optional<Datum> datum = {}; ///< empty if the part is only a piece of a string
        bool canBeNamed = false;         ///< a number or a boolean that is no secret, so messages may show it
    };
    /// A node of the value's tree: the root, a map member or a list item. Nodes inside a Part are not listed.
    struct Member
    {
        QByteArray id = {};   ///< like Part::id, but without WordPairs::withNeutralWords()
        SecretSpan span = {}; ///< begins at the member's name, if it has one
        bool hasName = false;
        std::string scalar = {};
    };

    /// Represents a key that does not exist.
    RuledValue() = default;
    /// Secrets are found by the rules of both compared sides, so Encoding::secrets must be set in both.
    RuledValue(const QByteArray &value, const Encoding &encoding, const Encoding &ofOtherSide,
               const IgnoreRules &rules);

    [[nodiscard]] const std::vector<Part> &ignoredParts() const
    {
        return m_parts;
    } ///< in order, without overlap
    [[nodiscard]] const std::vector<Member> &members() const { return m_members; }
    [[nodiscard]] const QByteArray &text() const { return m_shown.text; }
    [[nodiscard]] TextSyntax syntax() const { return m_shown.syntax; }
    [[nodiscard]] bool isText() const { return m_isText; } ///< false for a binary format
    [[nodiscard]] QByteArray bytesOf(const Part &part) const;
    /// Null unless exactly one part has this id.
    [[nodiscard]] const Part *find(const QByteArray &id) const;
    /// False if the value may have ignored fields or secrets that were not located, as after a parse error.
    [[nodiscard]] bool areAllIgnoredPartsLocated() const { return m_isUnderstood; }
    [[nodiscard]] QString format() const { return encodingName(m_shown.value.encoding); }
    /// The sorted values of the ignored fields. Like a query, this follows YAML aliases and JSON in strings.
    [[nodiscard]] const QByteArrayList &ignoredFieldValues() const { return m_fieldValues; }
    [[nodiscard]] bool hasField(const FieldPath &path) const { return m_foundFields.contains(path); }

    /// Returns the text with a placeholder for each ignored field and secret, for comparing the sides.
    /// Ignored fields that `other` lacks are removed completely.
    [[nodiscard]] QByteArray textWithoutIgnoredParts(const RuledValue &other) const;
    [[nodiscard]] std::optional<QByteArray> encoded(const QByteArray &text) const;
    /// Returns this value, encoded, with its ignored fields and secrets replaced by those of `target`, and
    /// `words` translated for `side` (`stg` to `prod`). A field that `target` lacks becomes empty.
    /// `beforeGap`, if given, receives the new text up to the first such field.
    [[nodiscard]] std::optional<QByteArray>
    withIgnoredPartsFrom(const RuledValue &target, const WordPairs &words, size_t side,
                         std::optional<QByteArray> *beforeGap = nullptr) const;

private:
    class Finder;

    ValueText m_shown;
    std::vector<Part> m_parts;
    std::vector<Member> m_members;
    std::multimap<QByteArray, size_t> m_byId;
    QByteArrayList m_fieldValues;
    QSet<FieldPath> m_foundFields;
    bool m_isText = false;
    bool m_isUnderstood = true;
};

} // namespace etcdscope
