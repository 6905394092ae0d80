// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ignorerules.h"
#include "core/values/secretrules.h"
#include "core/values/valuetext.h"

#include <QSet>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

/// A value as a text, with the places of its ignored fields and secrets. The text of a binary format is that
/// of the editor. Make it on a worker.
class RuledValue final
{
public:
    struct Part
    {
        SecretSpan span = {};
        QByteArray field = {}; ///< its path, for messages
        QByteArray id = {};    ///< is the same for its counterpart in another value
        bool isSecret = false;
        qsizetype nameBegin = -1;        ///< of a field that is a member of a map
        std::optional<Datum> datum = {}; ///< empty for a piece of a string
        bool canBeNamed = false;         ///< it is a number or a boolean, and no secret
    };
    /// The whole value or anything in it, except what lies inside of a Part.
    struct Member
    {
        QByteArray id = {};   ///< as Part::id, but with the words of its side
        SecretSpan span = {}; ///< from its name, if it has one
        bool hasName = false;
        std::string scalar = {};
    };

    /// A key that does not exist.
    RuledValue() = default;
    /// Whatever `encoding` or `ofOtherSide` calls a secret is one. Both need their Encoding::secrets.
    RuledValue(const QByteArray &value, const Encoding &encoding, const Encoding &ofOtherSide,
               const IgnoreRules &rules);

    [[nodiscard]] const std::vector<Part> &parts() const { return m_parts; } ///< in order, without overlap
    [[nodiscard]] const std::vector<Member> &members() const { return m_members; }
    [[nodiscard]] const QByteArray &text() const { return m_shown.text; }
    [[nodiscard]] TextSyntax syntax() const { return m_shown.syntax; }
    [[nodiscard]] bool isText() const { return m_isText; } ///< false for a binary format
    [[nodiscard]] QByteArray bytesOf(const Part &part) const;
    /// Null unless exactly one part has this id.
    [[nodiscard]] const Part *find(const QByteArray &id) const;
    /// False if the value may have ignored parts that parts() lacks.
    [[nodiscard]] bool isUnderstood() const { return m_isUnderstood; }
    [[nodiscard]] QString format() const { return encodingName(m_shown.value.encoding); }
    /// The sorted values of the ignored fields as a query sees them, also behind aliases and in nested JSON.
    [[nodiscard]] const QByteArrayList &fieldValues() const { return m_fieldValues; }
    /// Whether the value has this field of IgnoreRules::fields.
    [[nodiscard]] bool hasField(const FieldPath &path) const { return m_foundFields.contains(path); }

    /// The text with a mark in place of each part. Fields that `other` lacks are left out.
    [[nodiscard]] QByteArray outline(const RuledValue &other) const;
    /// Returns the value with another text. Empty if the format cannot be written.
    [[nodiscard]] std::optional<QByteArray> encoded(const QByteArray &text) const;
    /// Returns encoded() with the parts of `target` and the words of its side. A part that has no counterpart
    /// there becomes empty. `beforeGap`, if given, gets the new text up to the first such part.
    [[nodiscard]] std::optional<QByteArray> spliced(const RuledValue &target, const WordPairs &words,
                                                    size_t side,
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
