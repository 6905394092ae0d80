// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/query.h"
#include "core/query/querytally.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace etcdscope {

// What the window and the verbs say about a query, as translated plain text. Nothing here needs a widget or
// a display. Each result is whole sentences, or empty if there is nothing to say.

/// "Expected a value after “=” (at character 9)."
[[nodiscard]] QString queryMistakeSentence(const Query &query);
/// How it was understood, as a clause without a full stop: "kind is “Pod” and last is above 9,000".
[[nodiscard]] QString queryMeaning(const Query &query);
/// The same for the requests of a write-ahead log, where plain text also finds users, roles and ids.
[[nodiscard]] QString requestQueryMeaning(const Query &query);
/// "25 values are encrypted and were skipped." Also names the values that an order could not compare.
[[nodiscard]] QString querySkippedSentence(const QueryTally &tally);

/// A likely reason why a complete search has found less than was meant.
struct QueryHint
{
    QString sentence = {};      ///< "No value has the field metadata.label.team."
    QStringList proposals = {}; ///< up to three, as they are shown: "metadata.labels.team"
    QStringList queries = {};   ///< the whole query for each of `proposals`
};

[[nodiscard]] QList<QueryHint> queryHints(const Query &query, const QueryTally &tally);
/// All hints: "No value has the field metadata.label.team. Did you mean metadata.labels.team?"
[[nodiscard]] QString queryMissingSentence(const Query &query, const QueryTally &tally);

/// A query or a part of it for a sentence: cut if it is long, and with its control characters escaped.
[[nodiscard]] QString shownQueryText(const QString &text);
/// "Did you mean a or b?" Takes up to three names.
[[nodiscard]] QString didYouMeanSentence(const QStringList &names);
/// Whether typing on at the end can mend the mistake. False if there is none.
[[nodiscard]] bool isUnfinished(const Query &query);

} // namespace etcdscope
