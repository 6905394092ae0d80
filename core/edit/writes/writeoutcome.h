// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/store/entry.h"

#include <QMetaType>

#include <optional>

namespace etcdscope {

/// What became of a group of writes in a WriteRun.
enum class KeyOutcome : quint8 {
    Pending, ///< nothing happened to the key
    Unknown, ///< the write was sent but not answered, and reading the key has not told what happened
    Done,
    Gone,     ///< left alone: somebody else deleted the key first
    Changed,  ///< left alone: somebody else changed the key first
    Occupied, ///< left alone: the key exists already
    Refused,  ///< the cluster refused the write
};

/// Why the cluster denies the user a write.
enum class Denial : quint8 {
    None,
    Key,   ///< the user may not write the key
    Lease, ///< the user may write the key, but not attach it to its lease
};

/// In milliseconds. A write without an answer may still be applied until etcd gives it up, by default after
/// 7 s.
constexpr int lateWriteTime = 8'000;

/// How the write of one key ended.
struct WriteOutcome
{
    enum class Kind {
        Done,     ///< written at `position`; a deletion that only reading has proved may be older
        Conflict, ///< not written, because the key was not as expected; `theirs` is the key as it is now
        Failed,   ///< certainly not written; `error` says why
        Unknown,  ///< no answer came, and reading the key did not tell what happened either
    };
    Kind kind = Kind::Failed;
    QByteArray key = {};
    Position position = {};
    /// For Conflict and Unknown: the key as it was read afterwards; empty = it did not exist.
    std::optional<Entry> theirs = {};
    std::optional<Error> error = {};
    bool settledByReading = false; ///< Done, but no answer came: the key was read to find that out
    quint64 run = 0;               ///< the id that KeyWriter::start() returned
};

} // namespace etcdscope

Q_DECLARE_METATYPE(etcdscope::WriteOutcome)
