// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/journal.h"

#include <vector>

namespace etcdscope {

/// The entries of all runs, oldest first.
[[nodiscard]] inline std::vector<JournalEntry> entriesOf(const Journal &journal)
{
    std::vector<JournalEntry> entries;
    for (const auto &[id, run] : journal.runs()) {
        for (qsizetype i = 0; i < run.size(); ++i)
            entries.push_back(run.at(i));
    }
    return entries;
}

} // namespace etcdscope
