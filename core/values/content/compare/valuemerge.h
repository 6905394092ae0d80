// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/merge.h"
#include "core/values/content/encoding.h"

namespace etcdscope {

/// Two changes of a value, compared as a person reads them.
struct ValueMerge
{
    Merge shown = {};      ///< of the decoded texts; of the bytes where one side cannot be decoded
    QByteArray bytes = {}; ///< the value with the changes of both sides; mine where they conflict
    bool isWhole = false;  ///< `bytes` has all changes of both
};

/// Merges texts as mergeTexts() does, and JSON and binary formats by member. My changes are written into
/// their value like an edit, so all other bytes stay theirs. If the format refuses that, `bytes` is mine and
/// the changes count as conflicts. If mine or theirs is encrypted, so is `bytes`. Call it on a worker.
///
/// The result is a new value: a write of it must not be Write::isVerbatim.
[[nodiscard]] ValueMerge mergeValues(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                                     const Encoding &encoding = {});

} // namespace etcdscope
