// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/write.h"
#include "core/transfer/keysource.h"
#include "core/values/preferences/formatrules.h"

#include <QHash>

#include <array>
#include <optional>

namespace etcdscope {

/// A key of a source beside the key of the destination that it maps to.
struct KeyPair
{
    enum class Standing {
        New,         ///< the destination has no such key
        Same,        ///< it has the same value, and no other expiry
        Changed,     ///< it has another value or expiry
        Conflicting, ///< like Changed, but it was written after Mapping::unchangedSince
        Unfit,       ///< the destination cannot store this name or value
    };
    enum class Sort {
        Plain,
        Expiring,  ///< it has a lease or a time to live
        Ended,     ///< its lease is over
        Directory, ///< an empty one, for a destination without directories
        /// Like Expiring, and the destination has the same value for ever. So only its expiry can be copied.
        OnlyExpiry,
        InExpiringDirectory, ///< it has no TTL of its own, and expires with a v2 directory
        /// The destination has this directory with another TTL. A copy never changes that, because the TTL
        /// would delete whatever else the directory has.
        ExistingDirectory,
    };
    static constexpr size_t standings = 5;
    static constexpr size_t sorts = 7;

    Entry source;
    qint64 seconds = 0;   ///< as SourcePart::seconds; only the key's own, if the destination has directories
    QByteArray name = {}; ///< in the destination
    std::optional<Entry> there = {}; ///< as the destination has it
    Standing standing = Standing::New;
    Sort sort = Sort::Plain;
    bool isReversed = false; ///< in a comparison: only the destination has the key, and `source` is that key
    bool wasPassed = false;  ///< an earlier attempt of the copy has dealt with it
    qint64 thereSeconds = 0; ///< as `seconds`, of `there`
    /// Only one side expires, or their leases were granted for different times. Ids mean nothing in another
    /// cluster, and the time left differs at every moment.
    bool hasOtherExpiry = false;
    /// The source has only the name, and the destination a value. The pair counts as the Same.
    bool keepsValue = false;
    bool isTtlOwner = false; ///< a directory that is added to the keys of the source, see TtlOwners
};

/// How both values of a pair are read. `formats` are those of the survey's source and destination.
[[nodiscard]] Encoding encodingOfPair(const KeyPair &pair, const std::array<FormatRules, 2> &formats);

/// Which keys are copied, and under what names.
struct Mapping
{
    QByteArray from = {}; ///< keys that do not begin with this are no part of the copy
    QByteArray to = {};   ///< takes the place of `from`
    /// A key of the destination that was written later is Conflicting. Invalid = the position of the source
    /// if that is the same cluster, and otherwise the destination's position now.
    Position unchangedSince = {};
    /// `unchangedSince` is where the source was read. Otherwise it is not known which keys have changed
    /// since.
    bool knowsConflicts = false;
};

/// What the user has decided about the keys of a copy.
struct CopyChoices
{
    enum class Existing {
        Skip,
        OverwriteUnchanged, ///< all but the Conflicting
        Overwrite,
    };
    enum class Expiring {
        SameTime, ///< with new leases, or a time to live, as long as those of the source
        Forever,
        LeaveOut,
    };

    Existing existing = Existing::Skip;
    Expiring expiring = Expiring::SameTime;
    bool keepsDirectories = false; ///< Sort::Directory becomes a key with an empty value
    /// The keys that the user has checked or unchecked against `existing`, by their names in the destination.
    QHash<QByteArray, bool> byHand = {};

    /// Whether such a key is meant to be copied. It may still be skipped for its sort.
    [[nodiscard]] bool wants(KeyPair::Standing standing) const;
    [[nodiscard]] bool wants(const KeyPair &pair) const;
    [[nodiscard]] bool allows(KeyPair::Sort sort) const;
    [[nodiscard]] bool takes(const KeyPair &pair) const { return wants(pair) && allows(pair.sort); }
    /// Whether such a key is written, unless it is in `byHand`.
    [[nodiscard]] bool takes(KeyPair::Standing standing, KeyPair::Sort sort) const;
    /// Returns the write for a pair that is taken. If the key shall expire, it has a time to live, also for a
    /// store with leases.
    [[nodiscard]] Write writeOf(const KeyPair &pair) const;
};

/// How many pairs there are of each standing and sort.
class PairCounts final
{
public:
    void add(const KeyPair &pair)
    {
        ++m_counts[size_t(pair.standing)][size_t(pair.sort)];
        m_keptValues += pair.keepsValue;
        m_ttlOwners += pair.isTtlOwner;
    }
    [[nodiscard]] qint64 ttlOwners() const { return m_ttlOwners; }   ///< see KeyPair::isTtlOwner
    [[nodiscard]] qint64 keptValues() const { return m_keptValues; } ///< see KeyPair::keepsValue
    [[nodiscard]] qint64 of(KeyPair::Standing standing) const;
    [[nodiscard]] qint64 of(KeyPair::Standing standing, KeyPair::Sort sort) const
    {
        return m_counts[size_t(standing)][size_t(sort)];
    }
    [[nodiscard]] qint64 all() const;

private:
    std::array<std::array<qint64, KeyPair::sorts>, KeyPair::standings> m_counts{};
    qint64 m_keptValues = 0;
    qint64 m_ttlOwners = 0;
};

} // namespace etcdscope
