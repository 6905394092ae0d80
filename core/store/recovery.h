// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QString>

#include <algorithm>
#include <vector>

namespace etcdscope {

/// Options for reading a data directory or a damaged snapshot. Changing them requires reopening the files.
struct RecoveryChoice
{
    /// Which requests of the write-ahead log are applied on top of the database, in memory.
    enum class Apply {
        None,
        Agreed, ///< the committed ones; with only one voting member, also those after the stored commit index
        All,    ///< also those that are not known to be committed
    };
    /// Which keys of a damaged database are shown. An uncertain key may have been changed or deleted in the
    /// lost part. A tab or a subcommand gets only one kind, so that no view or export can mix them.
    enum class Keys {
        Certain,
        Uncertain,
        Best, ///< Certain, unless there are none and there are uncertain ones
        Both, ///< certain and uncertain keys together; only for writing a new snapshot
    };

    bool salvages = false;        ///< read what is left of a damaged database, instead of failing
    bool readsLoosePages = false; ///< also search unreferenced bbolt pages for lost revisions
    Apply apply = Apply::None;
    Keys keys = Keys::Best;
    /// Skip a data directory's database, so `apply` rebuilds the keys from the WAL.
    bool ignoresDatabase = false;

    friend bool operator==(const RecoveryChoice &, const RecoveryChoice &) = default;
};

/// What is missing from a database that was read in spite of damage.
struct DatabaseLoss
{
    /// An inclusive range of revisions whose changes may be lost.
    struct Gap
    {
        qint64 first = 0;
        qint64 last = 0;
    };

    /// Keys whose mod revision is at most this are uncertain: a lost revision may have changed or deleted
    /// them. 0 = there are none. Use isCertain() for a key, because it also checks `doubted`.
    qint64 uncertainUpTo = 0;

    RecoveryChoice::Keys shown = RecoveryChoice::Keys::Both; ///< which keys the store has; never Best
    qint64 certainKeys = 0;
    qint64 uncertainKeys = 0;

    std::vector<Gap> gaps = {}; ///< at most the first thousand; keys created in a gap may be missing entirely
    /// The newest revisions are lost, so no stored key is certain. The member's true revision is then
    /// unknown, and the last gap may extend beyond its `last`.
    bool isEndLost = false;
    bool isGarbled = false;     ///< bytes were changed, not only lost, so no stored key is certain
    bool usesOlderMeta = false; ///< bbolt's other meta page was used, so the last commit may be missing
    qint64 missingBytes = 0;    ///< how many bytes a truncated file lacks
    qint64 badPages = 0;
    qint64 looseVersions = 0;           ///< key versions that were found on unreferenced pages
    QByteArrayList damagedBuckets = {}; ///< bbolt buckets other than "key" that are incomplete
    QString detail = {};                ///< describes the first damage found; technical and untranslated

    qint64 zeroedValues = 0; ///< values with a sector of zeros, which may be damage; not counted in `gaps`
    /// Further revision ranges whose keys are uncertain, sorted and disjoint: those of values with zeroed
    /// sectors, and gaps in the compacted history. These do not raise `uncertainUpTo`.
    std::vector<Gap> doubted = {};

    /// Whether a key with this mod revision certainly had the shown value at the shown revision.
    [[nodiscard]] bool isCertain(qint64 modRevision) const
    {
        const auto next = std::ranges::lower_bound(doubted, modRevision, {}, &Gap::last);
        return modRevision > uncertainUpTo && (next == doubted.end() || next->first > modRevision);
    }
};

} // namespace etcdscope
