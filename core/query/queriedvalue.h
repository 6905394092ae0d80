// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/query/fieldtree.h"
#include "core/query/querymatcher.h"
#include "core/validation/problem.h"
#include "core/values/coding.h"
#include "core/values/valuedecoder.h"
#include "core/values/valuetext.h"

#include <QByteArrayView>

#include <atomic>
#include <memory>
#include <optional>

namespace etcdscope {

/// The value of the key that is being judged. It is decoded only as far as somebody asks, and only once.
class QueriedValue final
{
    Q_DISABLE_COPY_MOVE(QueriedValue)

public:
    /// The quickest way that reads the value.
    enum class Form {
        Json,    ///< an object or an array with nothing around it
        Line,    ///< a line of ASCII that can be in no other format
        Decoded, ///< see decoded()
    };

    QueriedValue(FormatRules rules, std::shared_ptr<std::atomic<bool>> isCancelled);
    ~QueriedValue();

    /// Borrows `key` until the next call.
    void reset(const QueriedKey &key);
    [[nodiscard]] const QueriedKey &key() const { return *m_key; }
    [[nodiscard]] bool isKnown() const { return m_key->value || m_key->decoded != nullptr; }
    [[nodiscard]] bool isRead() const { return m_form.has_value(); }
    /// Why tree() cannot be had: LacksFact, Encrypted or Undecodable.
    [[nodiscard]] std::optional<QueryVerdict> obstacle();
    /// The same for fields, which a text with a syntax error hides too.
    [[nodiscard]] std::optional<QueryVerdict> obstacleToFields();
    /// For text in another character set, such as GBK, returns a copy in UTF-8, which lasts until reset().
    /// Returns this object for any other value.
    [[nodiscard]] QueriedValue &inUtf8();
    /// True for such a copy if only its ASCII characters are certain.
    [[nodiscard]] bool isCharsetGuessed() const { return m_isCharsetGuessed; }

    // The rest needs isKnown().
    [[nodiscard]] QByteArrayView bytes() const;
    [[nodiscard]] const Encoding &chosenEncoding() const;
    /// The same without the keys, for the many values that are never decoded.
    [[nodiscard]] const Encoding &chosenFormat() const { return m_rules.formatOf(m_key->key); }
    [[nodiscard]] Form form();
    /// The value as a whole, as @value and plain text see it.
    [[nodiscard]] const FieldTree &tree();
    /// The tree in which a field is looked up, see expandedFields().
    [[nodiscard]] const FieldTree &fields();
    /// The format that fields() are read in, such as "toml" for a value whose encoding() is "text".
    [[nodiscard]] const QByteArray &fieldFormat();
    /// See storedProblems() and FormatRules::appProblems(). It has none if problemObstacle() has a value.
    [[nodiscard]] const Problems &problems();
    /// Why the value was not checked. It does not need isKnown().
    [[nodiscard]] std::optional<QueryVerdict> problemObstacle();
    /// Whether an app may find more problems() once its other keys are read.
    [[nodiscard]] bool isAppUnread() const;
    [[nodiscard]] const DecodedValue &decoded();
    /// The tree of decoded().
    [[nodiscard]] const Datum &datum();
    /// The format and the wrappers that the value turned out to have.
    [[nodiscard]] const Encoding &encoding();
    /// The object with masks, if the value is a Secret.
    [[nodiscard]] std::optional<Datum> covered();
    /// The same for the screen: std::nullopt while the user has turned masking off.
    [[nodiscard]] std::optional<Datum> masked();
    /// The rules for the secrets of other applications; null = nothing is masked.
    [[nodiscard]] const SecretRules *secrets() const;
    /// As the editor shows it, without masks.
    [[nodiscard]] ValueText shown();

private:
    struct Utf8Copy;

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
    FieldTree m_fields; // of m_expanded
    bool m_hasFields = false;
    std::optional<Problems> m_problems;
    std::optional<QueryVerdict> m_problemObstacle;
    std::unique_ptr<Utf8Copy> m_utf8;
    bool m_hasTriedRecoding = false;
    bool m_isCharsetGuessed = false;
};

} // namespace etcdscope
