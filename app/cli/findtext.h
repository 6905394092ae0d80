// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

class Query;
struct QueryTally;

/// The message for a query's syntax error, followed by the query and a caret below the error.
[[nodiscard]] QString markedMistake(const Query &query);
/// The message for a query without matches: what was searched, and how the query was interpreted.
[[nodiscard]] QString nothingFoundSentence(const Query &query, const QueryTally &tally, Position at);
/// Why a search is incomplete if it could not read values that might match. Empty otherwise. As in `check`, a
/// value that was read but has no verdict for @problem, such as a template, does not count.
[[nodiscard]] QString unreadValuesText(const QueryTally &tally);
/// What else to try after a query without matches. Each sentence names options that fit those of the query.
[[nodiscard]] QStringList adviceSentences(const Query &query);

} // namespace etcdscope
