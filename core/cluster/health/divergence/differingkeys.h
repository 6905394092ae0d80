// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/store/entry.h"
#include "core/store/listedpage.h"

#include <QByteArray>
#include <QString>
#include <QUrl>

#include <optional>
#include <vector>

namespace etcdscope {

struct KeyOnMember
{
    enum class State { Unknown, Missing, Present };

    State state = State::Unknown;
    Position at = {}; ///< the revision at which the member was read
    qint64 size = 0;  ///< of the value, in bytes
    qint64 createRevision = 0;
    qint64 modRevision = 0;
    qint64 version = 0;
    KeyLease lease = {};
    int variant = -1;      ///< index of the first member that equals this one in all fields; -1 = Unknown
    int valueVariant = -1; ///< index of the first member with the same value; -1 = not Present
};

struct DifferingKey
{
    QByteArray key = {};
    std::vector<KeyOnMember> members = {}; ///< in the order of DifferingKeys::members

    /// The KeyOnMember::variant of more than half of all voters, counting unread voters too; -1 = none.
    [[nodiscard]] int majorityVariant() const;
    /// Whether there is a majority, and this member is known to differ from it.
    [[nodiscard]] bool isOutlier(size_t member) const;
};

struct ComparedMember
{
    quint64 id = 0;
    QString name = {};
    QUrl address = {};
    Position newest = {};            ///< the member's revision when it was last queried
    bool isBehind = false;           ///< it did not catch up with the others' revision in about a second
    std::optional<Error> error = {}; ///< why it was not read, or not to the end
    qint64 oddKeys = 0;              ///< in how many keys it differs from a majority
};

/// What a MemberDiff has found so far. A plain value that has names of keys, but none of their values.
struct DifferingKeys
{
    // Limits of `keys`. Differing keys beyond them are counted, but not listed.
    static constexpr size_t maxKeys = 10'000;
    static constexpr qsizetype maxKeyBytes = 8 * 1024 * 1024;

    std::vector<ComparedMember> members = {}; ///< all voters
    std::vector<DifferingKey> keys = {};      ///< the first differing keys, in byte order
    qint64 count = 0;                         ///< all differing keys, listed or not
    qint64 compared = 0;
    /// The revision at which the comparison began, and the one at which it ended. They differ after a
    /// compaction. Both are invalid if each member was read at its own revision.
    Position at = {};
    Position lastAt = {};
    Position hashesDifferAt = {};    ///< the revision at which the members' hashes differed; invalid = none
    bool isLimitedByRights = false;  ///< the user may read only some keys
    bool isFinished = false;         ///< the last key was reached
    std::optional<Error> error = {}; ///< why the job has failed, unless the members' errors explain it

    /// All keys of all voters were compared, and no member has later changes that another lacks.
    [[nodiscard]] bool isComplete() const;
};

struct ComparedPages
{
    std::vector<DifferingKey> keys = {};
    qint64 compared = 0;
    std::vector<qint64> used = {}; ///< how many entries of each page were compared
    /// The comparison goes on after this key; empty = the range is at its end.
    std::optional<QByteArray> last = {};
};

/// Compares one page of each member. All pages begin at the same key, and the comparison stops where the
/// first incomplete page ends. A member that was not read has no page. ListedPage::position is the requested
/// revision. A page with `more` must not be empty.
[[nodiscard]] ComparedPages comparePages(const std::vector<std::optional<ListedPage>> &pages);

} // namespace etcdscope
