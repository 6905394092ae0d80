// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/change.h"
#include "core/store/entry.h"

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// A change of one key: the key as the person saw it, and what it shall become. The store compares before it
/// writes, so that a change by somebody else is never overwritten unseen.
struct Write
{
    enum class Wanted {
        Value,     ///< the key has `value`
        Copy,      ///< the key has the value of the first key of its group; WriteRun reads that value
        Directory, ///< the key is a new explicit directory
        Unchanged, ///< the key keeps its value; only its lease or its time to live changes, or nothing
        Gone,      ///< the key is deleted
    };
    /// What the store compares with `expected`. Of a directory, it can only compare the existence.
    enum class Guard {
        Revision,
        /// The revision, and also the value if the store can compare both and the request has room for it.
        /// After a backup was restored, the same revision can have another value.
        RevisionAndValue,
        Value,   ///< only the value; the revision may be newer
        Nothing, ///< for a user who may write the key but not read it: a comparison needs the right to read
    };

    QByteArray key = {};
    std::optional<Entry> expected = {}; ///< the key as the person saw it; empty = it did not exist
    Wanted wanted = Wanted::Value;
    QByteArray value = {};
    LeaseChoice lease = {};
    TimeToLive timeToLive = {};
    bool quiet = false;   ///< do not notify watchers, see PutStep::quiet
    bool isTyped = false; ///< the value comes from an editor
    Guard guard = Guard::Revision;
    Position seenAt = {}; ///< the position at which the key did not exist; invalid = unknown
    /// A renaming is two writes: one deletes the old key, one creates the new key. Each names the other key
    /// here.
    QByteArray partner = {};
    /// The value is copied to a new key, or restored from an older version. The validator skips it.
    bool isVerbatim = false;
    // These three are not saved.
    bool isTypedInForm = false; ///< the user typed the change into a table cell or into Replace in Keys
    bool isUndo = false;        ///< it takes back a write of this program, and is no redo
    bool hadExpiry = false;     ///< it brings back a key that had a lease or a time to live

    /// Changes the value of a key. The key keeps its lease and its time to live.
    [[nodiscard]] static Write save(const Entry &base, const QByteArray &value);
    [[nodiscard]] static Write create(const QByteArray &key, const QByteArray &value,
                                      LeaseChoice lease = LeaseChoice::detach(),
                                      TimeToLive timeToLive = TimeToLive::none());
    [[nodiscard]] static Write remove(const Entry &base);

    /// Writes or deletes a key that the user may not read, whatever its value is. The journal does not keep
    /// such a write, because the former value is unknown.
    [[nodiscard]] static Write writeUnread(const QByteArray &key, const QByteArray &value,
                                           LeaseChoice lease = LeaseChoice::detach(),
                                           TimeToLive timeToLive = TimeToLive::none());
    [[nodiscard]] static Write removeUnread(const QByteArray &key);

    /// Changes only the time to live of a key or a directory. The journal does not keep a quiet renewal,
    /// because there is nothing to undo.
    [[nodiscard]] static Write setTimeToLive(const Entry &base, TimeToLive timeToLive, bool quiet = false);
    /// Changes only the lease of a key.
    [[nodiscard]] static Write setLease(const Entry &base, LeaseChoice lease);
    /// Creates an empty directory. Its name ends with a separator.
    [[nodiscard]] static Write makeDirectory(const QByteArray &directory,
                                             TimeToLive timeToLive = TimeToLive::none());

    /// Whether the write compares the key but does not change it. A copy needs this: the new key is written
    /// only if its original still is as the person saw it.
    [[nodiscard]] bool onlyCompares() const;
    /// Whether the key is an explicit directory.
    [[nodiscard]] bool isDirectory() const;
    /// Whether the write gives the key another lease or time to live, or none.
    [[nodiscard]] bool changesExpiry() const;
    /// Whether a key that had a lease or a time to live gets a value, and neither of them.
    [[nodiscard]] bool losesExpiry() const;
    /// Lets a write that brings back `former` give it its lease or its time to live again.
    void restoreExpiry(const Entry &former);
    /// Returns the lease that the key has afterwards; 0 = none.
    [[nodiscard]] qint64 leaseAfter() const;
    /// Returns the value that the key has afterwards; empty = the key is gone.
    [[nodiscard]] std::optional<QByteArray> valueAfter() const;
};

/// The work of a WriteRun: groups of writes. The writes of one group happen together, in one transaction, or
/// not at all. For example, renaming a key is a group of two writes: one deletes the old key, one creates the
/// new key. A subclass may keep a million groups in a compact form and create their writes in at().
class Writes
{
public:
    virtual ~Writes() = default;

    /// The number of groups.
    [[nodiscard]] virtual quint32 size() const = 0;
    /// Returns one group. It is never empty, and it is the same at every call. May be called on any thread.
    [[nodiscard]] virtual std::vector<Write> at(quint32 group) const = 0;
    /// Whether Write::expected has the former values. Without them, the journal keeps nothing.
    [[nodiscard]] virtual bool hasValues() const { return true; }
};

/// Writes that are kept in memory as they are.
class WriteList final : public Writes
{
public:
    explicit WriteList(std::vector<std::vector<Write>> groups)
        : m_groups(std::move(groups))
    {
    }

    /// Each write is a group.
    [[nodiscard]] static std::shared_ptr<const Writes> apart(std::vector<Write> writes);

    [[nodiscard]] quint32 size() const override { return quint32(m_groups.size()); }
    [[nodiscard]] std::vector<Write> at(quint32 group) const override { return m_groups[group]; }

private:
    const std::vector<std::vector<Write>> m_groups;
};

} // namespace etcdscope
