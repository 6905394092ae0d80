// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/searchreading.h"

#include <QByteArray>
#include <QString>

namespace etcdscope {

class KeySpace;
class Query;
class QuerySearch;
class SearchResults;

/// How the text was read, what was searched and how much of it matches, as one line. It never says "none" of
/// what was not searched. `pattern` is that of the reading.
[[nodiscard]] QString scopeText(KeySpace &keys, const SearchResults &results, SearchReading::Kind reading,
                                const KeyPattern &pattern);

/// How many values there are to search.
[[nodiscard]] qint64 valuesToSearch(KeySpace &keys, const QuerySearch &search);

/// In the place of an empty list: a heading, and why nothing is there.
[[nodiscard]] QString noResultTitle(KeySpace &keys, const SearchResults &results);
[[nodiscard]] QString noResultText(KeySpace &keys, const SearchResults &results);

/// A prefix for a button or a line: printable, cut in the middle when it is long.
[[nodiscard]] QString shortPrefix(const QByteArray &prefix);

/// What a search leaves out in a store with StoreFeatures::hiddenKeys.
[[nodiscard]] QString hiddenKeysText();
/// What @ttl means at the last revision of a snapshot; empty if the query has no @ttl.
[[nodiscard]] QString snapshotTimeText(const Query &query);

/// How the typed text was understood; empty if it is searched as it is.
[[nodiscard]] QString readingText(SearchReading::Kind reading, const KeyPattern &pattern);

} // namespace etcdscope
