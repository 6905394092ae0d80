// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace etcdscope {

// Translated plain text about a query, for the window and the subcommands. Empty if there is nothing to say.

/// "Expected a value after “=” (at character 9)."
[[nodiscard]] QString queryMistakeSentence(const Query &query);
/// Paraphrases the query, as a clause without a full stop: "kind is “Pod” and last is above 9,000".
[[nodiscard]] QString queryMeaning(const Query &query);
/// Like queryMeaning(), for a search in etcd's WAL, where plain text also matches users, roles and IDs.
[[nodiscard]] QString requestQueryMeaning(const Query &query);
/// Says what a search skipped or could not compare: "25 values are encrypted and were skipped."
[[nodiscard]] QString querySkippedSentence(const QueryTally &tally);

/// A likely reason why a finished search found fewer matches than the user expected.
struct QueryHint
{
    QString sentence = {};      ///< "No value has the field metadata.label.team."
    QStringList proposals = {}; ///< up to three suggestions, for display: "metadata.labels.team"
    QStringList queries = {};   ///< the whole query for each of `proposals`
};

[[nodiscard]] QList<QueryHint> queryHints(const Query &query, const QueryTally &tally);
/// Joins all queryHints(): "No value has the field metadata.label.team. Did you mean metadata.labels.team?"
[[nodiscard]] QString queryHintsText(const Query &query, const QueryTally &tally);

/// Prepares query text for use in a sentence: shortens a long text, and escapes control characters.
[[nodiscard]] QString shownQueryText(const QString &text);
/// "Did you mean a or b?" Takes up to three names.
[[nodiscard]] QString didYouMeanSentence(const QStringList &names);
/// Whether the query has a syntax error that more typing at its end could fix.
[[nodiscard]] bool isUnfinished(const Query &query);

} // namespace etcdscope
