// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/querymatcher.h"
#include "core/values/content/coding.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/formatrules.h"
#include "core/values/validation/checkmode.h"
#include "core/values/validation/problem.h"

#include <QByteArrayView>

#include <memory>
#include <optional>

namespace etcdscope {

/// The value of the key that is being matched. It is decoded lazily, and each form of it is cached.
class QueriedValue final
{
    Q_DISABLE_COPY_MOVE(QueriedValue)

public:
    /// How the value is parsed. Json and Line are fast paths that avoid decodeValue().
    enum class Form {
        Json,    ///< an object or an array with nothing around it
        Line,    ///< a line of ASCII that can be in no other format
        Decoded, ///< parsed by decodeValue(), see decoded()
    };

    /// A value up to this size may be a binary ID that looks like text by chance.
    static constexpr qsizetype maxIdBytes = 32;

    QueriedValue(FormatRules rules, StopToken stop, CheckMode mode = {});
    ~QueriedValue() = default;

    /// Borrows `key` until the next call.
    void reset(const QueriedKey &key);
    [[nodiscard]] const QueriedKey &key() const { return *m_key; }
    [[nodiscard]] bool isKnown() const { return m_key->value || m_key->decoded != nullptr; }
    [[nodiscard]] bool isParsed() const { return m_form.has_value(); }
    /// Why tree() is unavailable: LacksFact (no value), Encrypted or Undecodable.
    [[nodiscard]] std::optional<QueryVerdict> whyUnreadable();
    /// Why fields() is unavailable: as whyUnreadable(), and also Undecodable for text with a syntax error.
    [[nodiscard]] std::optional<QueryVerdict> whyFieldsUnreadable();
    /// See etcdscope::needsCharset(). Only the bytes of such a value can be searched.
    [[nodiscard]] bool needsCharset();

    // The methods below require isKnown().
    [[nodiscard]] QByteArrayView bytes() const;
    [[nodiscard]] const Encoding &chosenEncoding() const;
    /// Only the format and wrappers of chosenEncoding(). It is cheaper, because it copies nothing.
    [[nodiscard]] const Encoding &chosenFormat() const { return m_rules.formatOf(m_key->key); }
    [[nodiscard]] Form form();
    /// The parsed value, as @value and a plain-text search see it. Field lookups use fields() instead.
    [[nodiscard]] const FieldTree &tree();
    /// The tree in which a field is looked up, see expandedFields().
    [[nodiscard]] const FieldTree &fields();
    /// The format that fields() are read in, such as "toml" for a value whose encoding() is "text".
    [[nodiscard]] const QByteArray &fieldFormat();
    /// See checkedProblems() and FormatRules::appProblems(). Empty if whyNotValidated() has a value.
    [[nodiscard]] const Problems &problems();
    /// Why the validator could not check the value for @problem, if so. It does not need isKnown().
    [[nodiscard]] std::optional<QueryVerdict> whyNotValidated();
    /// The same as a Problem::Kind::NotChecked. Valid after problems().
    [[nodiscard]] const std::optional<Problem> &notChecked() const { return m_notChecked; }
    /// Whether problems() may be incomplete, because other keys of this key's app definition were not read.
    [[nodiscard]] bool hasUnreadAppDefinitionKeys() const;
    [[nodiscard]] const DecodedValue &decoded();
    [[nodiscard]] const Datum &datum();
    /// The format and the wrappers that the value turned out to have.
    [[nodiscard]] const Encoding &encoding();
    /// If the value is a Kubernetes Secret, returns the object with its data masked.
    [[nodiscard]] std::optional<Datum> secretWithMasks();
    /// Like secretWithMasks(), but returns std::nullopt while the user has turned masking off.
    [[nodiscard]] std::optional<Datum> secretForDisplay();
    /// The rules that find secrets outside Kubernetes Secrets. Null = nothing is masked.
    [[nodiscard]] const SecretRules *secrets() const;
    /// The value's text as the editor shows it, without masks.
    [[nodiscard]] ValueText displayText();

private:
    [[nodiscard]] bool mayBeConfigLine() const;

    FormatRules m_rules;
    DecodingLimits m_limits;
    const QueriedKey *m_key = nullptr;
    mutable std::optional<Encoding> m_chosen;
    std::optional<Form> m_form;
    std::optional<DecodedValue> m_decoded;
    FieldTree m_tree;
    bool m_hasTree = false;
    std::optional<DecodedValue> m_expanded;
    FieldTree m_fields; // built from m_expanded
    bool m_hasFields = false;
    std::optional<Problems> m_problems;
    std::optional<Problem> m_notChecked;
    const CheckMode m_checkMode;
};

} // namespace etcdscope
