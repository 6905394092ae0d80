// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QString>

#include <algorithm>
#include <vector>

namespace etcdscope {

/// How the files of a member, or a damaged snapshot, are to be read. Another choice means opening them again.
struct RecoveryChoice
{
    /// Which requests of the write-ahead log are applied on top of the database, in memory.
    enum class Apply {
        None,
        Agreed, ///< with one voter, those after the stored commit count too
        All,    ///< also those that are not known to be agreed
    };
    /// Which keys of a damaged database the store has. A tab or a verb has one kind alone, so that no view
    /// and no export can mix them.
    enum class Keys {
        Certain,
        Uncertain,
        Best, ///< Certain, unless there are none and there are uncertain ones
        Both, ///< only for a new snapshot, at the user's wish
    };

    bool salvages = false;        ///< damage does not end the opening
    bool readsLoosePages = false; ///< pages that nothing points to fill the gaps
    Apply apply = Apply::None;
    Keys keys = Keys::Best;
    bool ignoresDatabase = false; ///< of a data directory, so that `apply` rebuilds the keys from its log

    friend bool operator==(const RecoveryChoice &, const RecoveryChoice &) = default;
};

/// What is missing from a database that was read in spite of damage.
struct DatabaseLoss
{
    /// Changes with these revisions, both included, may be missing.
    struct Gap
    {
        qint64 first = 0;
        qint64 last = 0;
    };

    /// A key that was last changed at or before this revision may have been changed or deleted in a gap.
    /// 0 = no gap can do that. Ask isCertain() about a key, because `doubted` counts too.
    qint64 uncertainUpTo = 0;

    RecoveryChoice::Keys shown = RecoveryChoice::Keys::Both; ///< never Best
    qint64 certainKeys = 0;
    qint64 uncertainKeys = 0;

    std::vector<Gap> gaps = {}; ///< the first thousand; whole keys may be lost in them
    /// The newest changes are in a gap, so no stored key is certain. The last gap then reaches further than
    /// it says, and the member's revision is not known.
    bool isEndLost = false;
    bool isGarbled = false;     ///< bytes were changed, not only lost, so no stored key is certain
    bool usesOlderMeta = false; ///< the state may be that before the last commit
    qint64 missingBytes = 0;    ///< of a file that was cut short
    qint64 badPages = 0;
    qint64 looseVersions = 0;           ///< found on pages that nothing points to
    QByteArrayList damagedBuckets = {}; ///< other than "key"; what they hold is incomplete
    QString detail = {};                ///< of the first damage; technical and untranslated

    qint64 zeroedValues = 0; ///< have a sector of zeros, which may be a lost one; they make no gap
    /// Further revisions whose versions are uncertain, in order and apart: those of the zeroed values, and
    /// the gaps in the compacted history, which cannot hide a change of another key.
    std::vector<Gap> doubted = {};

    /// Whether the member had a key with this last change so at the revision shown.
    [[nodiscard]] bool isCertain(qint64 modRevision) const
    {
        const auto next = std::ranges::lower_bound(doubted, modRevision, {}, &Gap::last);
        return modRevision > uncertainUpTo && (next == doubted.end() || next->first > modRevision);
    }
};

} // namespace etcdscope
