// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/job.h"
#include "core/cluster/health/divergence/differingkeys.h"
#include "core/store/keyranges.h"

#include <QByteArray>
#include <QTimer>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

class JobList;
struct ClusterState;

/// Finds the keys in which the voters of a cluster differ. It reads the same page directly from each voter,
/// at one revision, and compares value, revisions, version and lease. Only one page per member is in memory.
///
/// A member that fails is left out from there on. The job fails when fewer than two are left. After a
/// compaction it goes on at a newer revision. progress() counts keys.
class MemberDiff final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberDiff)

public:
    struct Plan
    {
        /// All voters. Those with an error are not asked.
        std::vector<ComparedMember> members = {};
        KeyRanges readable = KeyRange::all();
        Position hashesDifferAt = {};
        /// Read each member at its own newest revision. That finds the writes that a lagging member has
        /// missed, but also reports keys that are just being written.
        bool usesOwnRevisions = false;

        [[nodiscard]] static Plan of(const ClusterState &state);
    };

    /// A page ends when it has this many bytes, whatever its number of keys.
    static constexpr qsizetype maxPageBytes = 8 * 1024 * 1024;

    /// Starts at once. `store` is borrowed, and must support ListQuery::member.
    MemberDiff(KeyStore &store, Plan plan);
    ~MemberDiff() override;

    [[nodiscard]] static const MemberDiff *lastOf(const JobList &jobs);

    [[nodiscard]] const DifferingKeys &result() const { return m_result; }
    [[nodiscard]] qint64 progress() const override { return m_result.compared; }
    [[nodiscard]] qint64 total() const override { return m_total; }
    void stop() override;

    /// Reads the value that was compared; empty = the member does not have the key. ErrorKind::Compacted: the
    /// key has changed since, and that version is gone.
    [[nodiscard]] Call<std::optional<QByteArray>> valueOf(const DifferingKey &key, size_t member);

private:
    using Pages = std::vector<std::optional<ListedPage>>;

    [[nodiscard]] Call<ListedPage> read(size_t member, ListQuery query);
    void readPageFromEachMember(const std::function<ListQuery(size_t member)> &queryOf,
                                std::function<void(Pages)> then);
    void requestRevisions(Position target, int attemptsLeft);
    void chooseRevisions(const Pages &pages, Position target, int attemptsLeft);
    void requestPages();
    void compare(Pages pages);
    void addComparedPages(ComparedPages outcome);
    void end(State state);

    KeyStore &m_store;
    const bool m_usesOwnRevisions;
    DifferingKeys m_result;
    KeyRanges m_rest;             // the key ranges still to be compared
    std::vector<Position> m_at;   // the revision to read at, for each member
    std::vector<qint64> m_limits; // keys in the next page, by member
    qint64 m_total = 0;
    qsizetype m_keyBytes = 0; // the total size of the names in m_result.keys
    int m_compactions = 0;    // compactions met since the last compared page
    Call<void> m_step;
    QTimer m_pause;
};

} // namespace etcdscope
