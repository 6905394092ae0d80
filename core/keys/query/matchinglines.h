// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/querymatcher.h"

#include <vector>

namespace etcdscope {

class PlainTextSearch;
class QueriedValue;
class QueryCondition;

/// See QueryMatcher::matchingLines(). `search` is null unless the query is plain text.
[[nodiscard]] std::vector<MatchingLine> matchingLines(QueriedValue &value, PlainTextSearch *search,
                                                      const std::vector<QueryCondition *> &reasons,
                                                      qsizetype maxLines);
/// See QueryMatcher::excerpt(). The value must match.
[[nodiscard]] MatchingLine matchingExcerpt(QueriedValue &value, PlainTextSearch &search);

} // namespace etcdscope
