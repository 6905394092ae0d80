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

/// What one member has under a key.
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
    int variant = -1;      ///< the first member that agrees with this one in everything; -1 = Unknown
    int valueVariant = -1; ///< the first member with the same value; -1 = not Present
};

struct DifferingKey
{
    QByteArray key = {};
    std::vector<KeyOnMember> members = {}; ///< in the order of DifferingKeys::members

    /// The variant that more than half of all voters have, read or not; -1 = there is none.
    [[nodiscard]] int majority() const;
    /// Whether there is a majority, and this member is known to differ from it.
    [[nodiscard]] bool isOdd(size_t member) const;
};

struct ComparedMember
{
    quint64 id = 0;
    QString name = {};
    QUrl address = {};
    Position newest = {};            ///< its revision when it was last asked for it
    bool isBehind = false;           ///< it has not reached the revision of another member within a second
    std::optional<Error> error = {}; ///< why it was not read, or not to the end
    qint64 oddKeys = 0;              ///< in how many keys it differs from a majority
};

/// What a MemberDiff has found so far. A plain value that has names of keys, but none of their values.
struct DifferingKeys
{
    // Further keys are only counted.
    static constexpr size_t maxKeys = 10'000;
    static constexpr qsizetype maxKeyBytes = 8 * 1024 * 1024;

    std::vector<ComparedMember> members = {}; ///< all voters
    std::vector<DifferingKey> keys = {};      ///< the first of them, in byte order
    qint64 count = 0;                         ///< of the keys that differ
    qint64 compared = 0;
    /// The revision at which the comparison began, and the one at which it ended. They differ after a
    /// compaction. Both are invalid if each member was read at its own revision.
    Position at = {};
    Position lastAt = {};
    Position hashesDifferAt = {};    ///< invalid = the hashes are not known to differ
    bool isLimitedByRights = false;  ///< the user may read only some keys
    bool isFinished = false;         ///< the last key was reached
    std::optional<Error> error = {}; ///< why it has failed, unless that is said by the members' errors

    /// All keys of all voters were compared, and no member has later changes that another lacks.
    [[nodiscard]] bool isComplete() const;
};

/// What the members have answered to the same question.
struct ComparedPages
{
    std::vector<DifferingKey> keys = {};
    qint64 compared = 0;
    std::vector<qint64> used = {}; ///< how many entries of each page were compared
    /// The comparison goes on after this key; empty = the range is at its end.
    std::optional<QByteArray> last = {};
};

/// Compares pages that begin at the same key, as far as all of them reach. A member that was not read has no
/// page. ListedPage::position is the revision that was asked for. A page with `more` is not empty.
[[nodiscard]] ComparedPages comparePages(const std::vector<std::optional<ListedPage>> &pages);

} // namespace etcdscope
