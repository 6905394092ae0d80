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
/// "25 values are encrypted and were skipped."
[[nodiscard]] QString querySkippedSentence(const QueryTally &tally);
/// "No value has the field metadata.label.team. Did you mean metadata.labels.team?"
[[nodiscard]] QString queryMissingSentence(const Query &query, const QueryTally &tally);
/// The query with the field that queryMissingSentence() proposes; empty if it proposes none.
[[nodiscard]] QString queryWithNearestField(const Query &query, const QueryTally &tally);

/// The parts of queryMissingSentence() for one field, for a caller that makes links of them.
struct MissingField
{
    QString sentence = {};    ///< "No value has the field metadata.label.team."
    QStringList nearest = {}; ///< as a query writes them
    QStringList queries = {}; ///< for each of `nearest`, the query with that field
};

[[nodiscard]] QList<MissingField> queryMissingFields(const Query &query, const QueryTally &tally);
/// "Did you mean a or b?" Takes up to three names.
[[nodiscard]] QString didYouMeanSentence(const QStringList &names);
/// Said if a query names a field, and all values are plain text or bytes.
[[nodiscard]] QString queryWithoutFieldsSentence(const QueryTally &tally);
/// Whether typing on at the end can mend the mistake. False if there is none.
[[nodiscard]] bool isUnfinished(const Query &query);

} // namespace etcdscope
