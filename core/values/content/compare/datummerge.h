// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

namespace etcdscope {

enum class MergeSide { Base, Mine, Theirs };

struct MergedDatum
{
    Datum datum = {};    ///< has the changes of both sides; the preferred side where they conflict
    bool isWhole = true; ///< there was no conflict
};

/// Merges two changes of a decoded value. Members of maps are matched by name, and keep the order that they
/// have in `theirs`. Items of lists are matched like lines of a text. May be called on any thread.
[[nodiscard]] MergedDatum mergeDatum(const Datum &base, const Datum &mine, const Datum &theirs,
                                     MergeSide preferred = MergeSide::Mine);

} // namespace etcdscope
