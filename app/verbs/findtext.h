// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

class Query;
struct QueryTally;

// What `etcdscope find` says on standard error.

/// The sentence about the mistake, then the query, and a caret below the place.
[[nodiscard]] QString markedMistake(const Query &query);
/// How a query without matches was understood, and what was searched.
[[nodiscard]] QString nothingFoundSentence(const Query &query, const QueryTally &tally, Position at);
/// What else to try with a query without matches.
[[nodiscard]] QStringList adviceSentences(const Query &query);

} // namespace etcdscope
