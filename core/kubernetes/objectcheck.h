// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/job.h"
#include "core/base/async/stoptoken.h"
#include "core/kubernetes/objectreport.h"
#include "core/transfer/keysource.h"
#include "core/values/content/encryption/encryption.h"

#include <QByteArrayList>

#include <deque>
#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class KeySpace;
class ObjectTally;
struct CheckContext;

/// Finds the objects that break or block a Kubernetes API server, and counts how objects are encrypted. It
/// reads all keys below the prefixes at one revision, from a server or a snapshot, and judges them on
/// workers. It writes nothing. Destroying it cancels its work.
class ObjectCheck final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ObjectCheck)

public:
    /// A deletion counts as stuck this long after the deletionTimestamp, which includes the grace period.
    static constexpr qint64 stuckAfterSeconds = 300;

    struct Options
    {
        QByteArrayList prefixes = {}; ///< the API server prefixes; see findApiServerPrefixes()
        std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
        qint64 now = 0; ///< in seconds since 1970; 0 = the present
    };

    /// Starts at once, but never emits finished() from the constructor. Reads only within the ranges of the
    /// key space's feed, which need not be loaded. `keys` may be closed at any time.
    ObjectCheck(KeySpace &keys, const Options &options);
    /// A source of keys other than a KeySpace, such as a file.
    struct Source
    {
        std::function<std::unique_ptr<KeySource>(const KeyRanges &ranges, Position at)> open;
        KeyRanges readable;
        bool isSalvaged = false;
    };
    ObjectCheck(const Source &source, const Options &options);
    ~ObjectCheck() override;

    /// Valid after finished(). After a stop or a failure it has what was found until then.
    [[nodiscard]] const ObjectReport &report() const { return m_report; }
    [[nodiscard]] const std::optional<TransferFailure> &failure() const { return m_failure; }

    [[nodiscard]] qint64 progress() const override { return m_judged; } ///< the number of keys checked
    [[nodiscard]] qint64 total() const override { return m_expected; }
    [[nodiscard]] bool needsSession() const override { return false; }
    void stop() override;

private:
    /// One batch of keys. A worker is checking it, or its result waits for the results of earlier batches.
    struct Turn
    {
        Call<void> work = {};
        std::shared_ptr<ObjectTally> tally = {};
        qint64 keys = 0;
    };

    void open(const KeyRanges &ranges);
    void readNextPart();
    void checkPartOnWorker(const SharedPart &part);
    void mergeFinishedParts();
    void copyNamespacesAndCrdsToContext();
    void fail(const TransferFailure &failure);
    void end(State state);

    const Source m_keys;
    StopSource m_stopSource;                       // of m_context, which all workers share
    const std::shared_ptr<CheckContext> m_context; // modified only while no worker is running
    const std::unique_ptr<ObjectTally> m_tally;
    KeyRanges m_readable;
    KeyRanges m_unread;
    KeyRanges m_containers; // the Namespaces and CRDs, which are read first
    Position m_at;
    std::unique_ptr<KeySource> m_source;
    Call<SharedPart> m_reading;
    std::deque<Turn> m_turns;
    ObjectReport m_report;
    std::optional<TransferFailure> m_failure;
    qint64 m_judged = 0;
    qint64 m_expected = 0;
    bool m_isRead = false; // m_source has no more keys
    bool m_hasContainers = false;
};

/// The name under which a fault is printed, such as "kubernetes-stuck".
[[nodiscard]] QByteArray objectCheckId(ObjectFault fault);

} // namespace etcdscope
