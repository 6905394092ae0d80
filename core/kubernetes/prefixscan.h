// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keyranges.h"

#include <QByteArrayList>

namespace etcdscope {

class EntryBatch;
class KeyIndex;
class KeyStore;

/// Looks for the prefixes of API servers in `ranges`, see findApiServerPrefixes().
///
/// It takes the first names of each folder, level by level, and skips the rest. Where a name looks like that
/// of an object, it reads a value. The names come from `index`, which must have all keys of `ranges`, or from
/// the store if that is null. Both are borrowed until the call ends.
[[nodiscard]] Call<QByteArrayList> scanForPrefixes(KeyStore &store, const KeyIndex *index,
                                                   const KeyRanges &ranges);

/// Returns `prefixes` plus the API server prefixes of the objects in `keys`, which must have their values. A
/// prefix that overlaps a known one is skipped.
[[nodiscard]] QByteArrayList withPrefixesIn(const EntryBatch &keys, QByteArrayList prefixes);

} // namespace etcdscope
