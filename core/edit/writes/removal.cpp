// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/removal.h"

#include "core/base/async/chained.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

Call<Position> removeWithJournal(Journal &journal, RunTag::Kind kind, const std::vector<Entry> &former,
                                 qint64 missing, std::function<Call<Position>()> send)
{
    std::vector<Write> removals;
    std::ranges::transform(former, std::back_inserter(removals), &Write::remove);
    const auto writes = std::make_shared<const WriteList>(
        std::vector<std::vector<Write>>{removals, std::vector(size_t(missing), Write::removeUnread({}))});
    const RunTag tag = journal.newRun(kind);
    const auto note = [&journal, tag, writes, missing](const Result<Position> &position) {
        if (position || position.error().mayHaveHappened()) {
            journal.add(writes->at(0), tag, position ? *position : Position(),
                        position ? JournalEntry::Outcome::Done : JournalEntry::Outcome::Unknown);
            if (missing > 0)
                journal.addMissing(tag, missing);
        }
        journal.endWrites(tag.id);
        return position;
    };
    return chained<Position>(
        journal.beginWrites(tag, writes), &journal,
        [send = std::move(send), note](const Result<void> &) { return send().transform(note); });
}

} // namespace etcdscope
