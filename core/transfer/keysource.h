// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/querytally.h"
#include "core/store/api.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/transfer/import/importchoice.h"
#include "core/values/preferences/formatrules.h"

#include <QBitArray>
#include <QByteArrayList>
#include <QHash>
#include <QObject>
#include <QString>

#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

class KeySpace;
class Query;
class ValueExit;
struct StoreFeatures;

/// Which keys are to be read: those of an exported file, or some of a key space.
struct SourceChoice
{
    QString file = {};          ///< empty = a key space
    QByteArray stamp = {};      ///< see SourceFacts::stamp; empty = the source may be as it likes
    KeyRanges ranges = {};      ///< of a key space
    Position at = {};           ///< invalid = now; otherwise it requires StoreFeatures::history
    QByteArrayList hidden = {}; ///< keys and directories that no listing has, see StoreFeatures::hiddenKeys
    ImportChoice import = {};   ///< of a file, which may also be a folder
    QueryText query = {};       ///< only the keys that match; one with a mistake is an error
    /// How the query reads values; std::nullopt = by the rules of the key space, or by none in a file.
    std::optional<FormatRules> rules = {};
    /// In place of the query: the keys that an earlier reading has found, see SourceFacts::picks. It needs
    /// the same position or stamp.
    std::optional<QBitArray> picks = {};
    std::shared_ptr<const std::set<QByteArray>> names = {}; ///< in place of the query: only these keys
    bool namesOnly = false;        ///< the values, leases and seconds of the parts need not be right
    bool listsLeftOut = false;     ///< see SourcePart::leftOut
    bool findsAppProblems = false; ///< see SourcePart::appProblems; not with `namesOnly`

    [[nodiscard]] bool isFiltered() const { return !query.isEmpty() || picks || names || findsAppProblems; }
};

/// Where and when the keys of a source were read.
struct SourceFacts
{
    static constexpr qsizetype maxNames = 5; ///< of keys that a message names

    Api api = Api::V3;
    quint64 clusterId = 0; ///< 0 = unknown
    Position position = {};
    QByteArray prefix = {};       ///< of a file: what all its keys begin with
    qint64 keys = -1;             ///< how many the head of a file announces; -1 = unknown
    QByteArray stamp = {};        ///< changes with a file, or with the names in a store without history
    QByteArrayList notFound = {}; ///< those of SourceChoice::hidden that do not exist
    ImportFacts import = {};      ///< of a file
    QueryTally tally = {};        ///< of SourceChoice::query, as far as the source was read
    QByteArrayList skipped = {};  ///< the first maxNames keys of QueryTally::skipped()
    /// Of a source that isFiltered(): a bit for each key that was looked at, set if it is wanted.
    std::optional<QBitArray> picks = {};
    Completeness completeness = Completeness::Complete; ///< of the store, or as the head of a file says
    /// The part of the wanted keys that lay outside the user's permissions or the session's scope.
    KeyRanges unread = {};
    bool isPositionKnown = true; ///< if not, `position` only serves to read the same keys again

    /// Whether SourcePart::ended may stand for a time to live that is not known.
    [[nodiscard]] bool mayLackTtls() const
    {
        return import.unknownTtls > 0 || completeness != Completeness::Complete;
    }
    /// For a progress bar: the keys that were looked at, when `given` were handed out.
    [[nodiscard]] qint64 lookedAt(qint64 given) const { return picks ? picks->size() : given; }
};

/// Some keys of a source. The only directories among them are empty ones. A key in a directory with a time
/// to live has that time in `seconds`, unless its own is shorter. TtlOwners tells the two apart again.
struct SourcePart
{
    static constexpr qint64 ended = -1; ///< the key's lease does not exist any more

    EntryBatch keys;
    /// For each key: the full time to live of its lease, or what is left of its own; 0 = it does not expire.
    std::vector<qint64> seconds;
    /// The places of the keys whose values the source does not know, ascending. Their values are empty.
    std::vector<qsizetype> withoutValue = {};
    QByteArrayList leftOut = {}; ///< with SourceChoice::listsLeftOut: keys that exist, but do not match
    bool mayLackLeases = false;  ///< of a damaged database, where `ended` may be a lease that is lost
    /// With SourceChoice::findsAppProblems: what FormatRules::withAppProblems() needs for these keys.
    std::shared_ptr<const StoredAppProblems> appProblems = {};
    /// The v2 directories that have a TTL and contain keys of this part, by their names.
    QHash<QByteArray, Entry> expiringDirectories = {};
    /// As `seconds`, but without the TTLs of `expiringDirectories`. It has only the keys in those.
    QHash<QByteArray, qint64> ownSeconds = {};

    /// The TTL of key `i` itself, as `seconds`.
    [[nodiscard]] qint64 ownSecondsOf(qsizetype i) const
    {
        return ownSeconds.value(QByteArray::fromRawData(keys.key(i).data(), keys.key(i).size()),
                                seconds[size_t(i)]);
    }
    /// Call it on a worker when the values leave the program.
    void passThrough(ValueExit &exit, const FormatRules &rules) const;
    /// Whether the key has a lease of which the source knows nothing, not even that it has ended.
    [[nodiscard]] bool isTtlUnknown(qsizetype i) const
    {
        return mayLackLeases && seconds[size_t(i)] == ended;
    }
};

using SharedPart = std::shared_ptr<const SourcePart>;

/// Why a transfer has stopped.
struct TransferFailure
{
    enum class Cause {
        Source,       ///< see `error`
        Destination,  ///< see `error`
        Closed,       ///< the session of one side was closed
        File,         ///< it cannot be read or written; see `error.detail`
        Import,       ///< see `import`
        RepeatedKey,  ///< `key` stands in `firstLine` and again, with another value or expiry, in `line`
        Changed,      ///< the source has other keys than in the preview
        OtherHistory, ///< one side was restored from a backup, or is another cluster now
        Unconfirmed,  ///< nothing shows that the destination still has the history of the preview
    };

    Cause cause = Cause::Source;
    Error error = {};
    qint64 line = 0; ///< from 1
    qint64 firstLine = 0;
    QByteArray key = {};
    ImportFault import = {};
};

/// Hands out keys with their values, a part of about 1 MiB at a time, and reads only a little ahead. A key
/// space gives them in byte order and at one position, as far as it has a history. A file gives them as they
/// stand, each once, and fails at a key that stands twice with different values, unless
/// ImportChoice::lastWins is set. Destroying the source cancels its work.
class KeySource : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeySource)

public:
    /// `keys` may be closed at any time; null for a file. Keys that its session does not show are left out.
    [[nodiscard]] static std::unique_ptr<KeySource> open(const SourceChoice &choice, KeySpace *keys);

    /// Answers null after the last part; a part may be empty. After an error see failure(); the source cannot
    /// go on. Only one call at a time.
    [[nodiscard]] virtual Call<SharedPart> next() = 0;
    /// Valid after the first answer; SourceFacts::import also after a failure.
    [[nodiscard]] const SourceFacts &facts() const { return m_facts; }
    [[nodiscard]] const TransferFailure &failure() const { return m_failure; }

protected:
    KeySource() = default;

    SourceFacts m_facts;
    TransferFailure m_failure;
};

/// Whether a key space has to send its values so that `query` can be judged.
[[nodiscard]] bool readsValues(const Query &query, const StoreFeatures &features);
/// How many keys the index counts in the directory `prefix`; 0 if that is no directory. For a progress bar.
[[nodiscard]] qint64 estimatedKeys(KeySpace &keys, const QByteArray &prefix);
/// The cluster id. A snapshot has none, so its revision and its number of keys stand for it.
[[nodiscard]] quint64 identityOf(KeySpace &keys);

} // namespace etcdscope
