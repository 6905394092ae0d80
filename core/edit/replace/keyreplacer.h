// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/keys/query/queriedvalue.h"
#include "core/keys/query/textreplacer.h"
#include "core/store/accessrights.h"

#include <QHash>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Why Replace in Keys leaves a key alone.
enum class ReplaceSkip {
    // These values cannot be searched as text, so they are listed whether they match or not.
    Encrypted,
    NotText,
    Undecodable,
    TooSlow,
    // These keys have a match, but it cannot be replaced.
    Secret,
    BinaryFormat,
    Escaped, ///< the text matches only once its escapes are resolved
    TooLarge,
    Unstorable,   ///< the character set lacks a character of the replacement
    BreaksObject, ///< a Kubernetes API server could not read the result
    UnsavedEdit,
    StagedDeletion,
    StagedConflict,
    NotPermitted,
};

/// The matches in one key, or why the key is skipped. A skipped key has only write.key and `encoding`.
struct KeyMatches
{
    struct Match
    {
        TextReplacement replacement = {}; ///< in bytes of `text`
        qsizetype line = 0;               ///< from 1
        bool isChecked = true;
    };

    /// The write to stage, with the key's lease and TTL. Its value is still the staged or stored one.
    Write write = {};
    Encoding encoding = {}; ///< may stay automatic if the value is not compressed or wrapped
    QByteArray text = {};   ///< the value without its compression, as UTF-8
    QList<Match> matches = {};
    std::optional<ReplaceSkip> skip = {};
    bool isEscapedJson = false; ///< `text` is valid JSON and has a backslash

    [[nodiscard]] qsizetype checkedCount() const;
    /// Returns the value with the checked matches replaced, or an error if it cannot be encoded or would
    /// break a Kubernetes object. Call it on a worker.
    /// With `secrets`, the secrets of `text` stay masked even if a replacement hides their names; see
    /// KeptMasks.
    [[nodiscard]] EncodedValue replacedValue(const std::shared_ptr<const SecretRules> &secrets = {}) const;
};

/// A search, and the state of a key space when it began.
struct ReplaceContext
{
    TextSearch search = {};
    FormatRules rules = {};
    StagedChanges staged = {};
    QHash<QByteArray, QByteArray> drafts = {};
    std::optional<AccessRights> rights = {};
    StopToken stop = {};
};

/// Finds the matches in one key after another, on a worker.
class KeyReplacer final
{
public:
    explicit KeyReplacer(const ReplaceContext &context);

    [[nodiscard]] std::optional<KeyMatches> findMatches(const EntryBatch &batch, qsizetype i);

private:
    [[nodiscard]] std::optional<KeyMatches> search(QByteArrayView key, QByteArrayView value);
    [[nodiscard]] std::optional<KeyMatches> searchDecoded();
    [[nodiscard]] std::optional<KeyMatches> searchText(QByteArrayView text);
    [[nodiscard]] bool mayMatch(QByteArrayView text);
    [[nodiscard]] bool mayMatchUnescaped(QByteArrayView text);
    [[nodiscard]] bool mayMatchField();
    [[nodiscard]] std::optional<ReplaceSkip> reasonToSkip(const KeyMatches &found,
                                                          const SharedChange &staged) const;

    const ReplaceContext &m_context;
    TextReplacer m_replacer;
    QueriedKey m_key;
    QueriedValue m_value;
};

} // namespace etcdscope
