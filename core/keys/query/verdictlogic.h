// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/querymatcher.h"

namespace etcdscope {

// Three-valued logic: every verdict other than Yes and No means "unknown".

[[nodiscard]] inline QueryVerdict verdictIf(bool holds)
{
    return holds ? QueryVerdict::Yes : QueryVerdict::No;
}

[[nodiscard]] inline QueryVerdict notVerdict(QueryVerdict verdict)
{
    const bool isOpen = verdict != QueryVerdict::Yes && verdict != QueryVerdict::No;
    return isOpen ? verdict : verdictIf(verdict == QueryVerdict::No);
}

/// Logical or. If both are unknown, LacksFact wins, because the caller may be able to fetch that fact.
[[nodiscard]] inline QueryVerdict eitherVerdict(QueryVerdict one, QueryVerdict other)
{
    const bool otherWins =
        one == QueryVerdict::No || other == QueryVerdict::Yes || other == QueryVerdict::LacksFact;
    return one != QueryVerdict::Yes && otherWins ? other : one;
}

[[nodiscard]] inline QueryVerdict bothVerdicts(QueryVerdict one, QueryVerdict other)
{
    return notVerdict(eitherVerdict(notVerdict(one), notVerdict(other)));
}

} // namespace etcdscope
