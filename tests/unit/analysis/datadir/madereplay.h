// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/logreplay.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/madelog.h"

#include <QByteArrayList>

#include <memory>

/// Requests to replay, and the replay of them. The numbers are those of etcd's messages.
namespace etcdscope::testing::replayed {

using made::bytes;
using made::number;

constexpr quint64 self = 0x8e9e05c52164694d;

/// Marks an entry of logOf() as a change of the members.
inline const QByteArray confMark = "conf:";

/// `type`: 0 = add or promote, 1 = remove, 3 = add a learner.
[[nodiscard]] inline QByteArray memberChange(int type, quint64 id, bool promotes = false)
{
    return confMark + number(2, type) + number(3, id) +
           bytes(4, R"({"peerURLs":["http://m)" + QByteArray::number(id) + R"("],"isPromote":)" +
                        (promotes ? "true}" : "false}"));
}

[[nodiscard]] inline QByteArray version(const QByteArray &text)
{
    return made::request(1300, bytes(1, text));
}

[[nodiscard]] inline QByteArray grant(qint64 id)
{
    return made::request(8, number(1, 60) + number(2, id));
}

[[nodiscard]] inline QByteArray revoke(qint64 id)
{
    return made::request(9, number(1, id));
}

/// `kind`: 1 = NOSPACE, 2 = CORRUPT.
[[nodiscard]] inline QByteArray alarm(int kind, bool isRaised)
{
    return made::request(10, number(1, isRaised ? 1 : 2) + number(2, self) + number(3, kind));
}

[[nodiscard]] inline QByteArray putBody(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
{
    return bytes(1, key) + bytes(2, value) + number(3, lease);
}

[[nodiscard]] inline QByteArray ifValue(const QByteArray &key, const QByteArray &value)
{
    return bytes(1, number(2, 3) + bytes(3, key) + bytes(7, value));
}

/// `operation`: 1 = range, 2 = put, 3 = delete, 4 = transaction.
[[nodiscard]] inline QByteArray then(int operation, const QByteArray &body)
{
    return bytes(2, bytes(operation, body));
}

[[nodiscard]] inline QByteArray otherwise(int operation, const QByteArray &body)
{
    return bytes(3, bytes(operation, body));
}

[[nodiscard]] inline QByteArray from(const QByteArray &user, int authRevision, int field,
                                     const QByteArray &body)
{
    return bytes(field, body) + bytes(100, number(1, 1) + bytes(2, user) + number(3, authRevision));
}

/// Root, and alice who may read and write from "a" to "b". The revision of authentication is then 7.
[[nodiscard]] inline QByteArrayList accounts()
{
    return {made::request(1100, bytes(1, "root") + bytes(4, QByteArray("hash").toBase64())),
            made::request(1104, bytes(1, "root") + bytes(2, "root")),
            made::request(1100, bytes(1, "alice") + bytes(2, "clear-secret")),
            made::request(1200, bytes(1, "app")),
            made::request(1203, bytes(1, "app") + bytes(2, number(1, 2) + bytes(2, "a") + bytes(3, "b"))),
            made::request(1104, bytes(1, "alice") + bytes(2, "app")),
            made::request(1000, {})};
}

/// A negative `commit` means all entries.
[[nodiscard]] inline made::Log logOf(const QByteArrayList &entries, qint64 firstIndex = 1, qint64 commit = -1)
{
    made::Log log(self);
    qint64 index = firstIndex;
    for (const QByteArray &entry : entries) {
        const bool isConfChange = entry.startsWith(confMark);
        log.entry(index++, 2, entry.mid(isConfChange ? confMark.size() : 0), isConfChange);
    }
    log.state(2, commit < 0 ? index - 1 : commit);
    return log;
}

/// Begins without a database. A test may fill `contents` before run().
struct Replay
{
    Replay() { contents->makeEmpty(); }

    Replay &run(const made::Log &log, RecoveryChoice::Apply apply = RecoveryChoice::Apply::All)
    {
        SnapshotProgress progress;
        if (contents->order.build(progress.stop))
            replay = LogReplay::run(*log.read(), *contents, apply, progress);
        return *this;
    }
    [[nodiscard]] LogReplay::Reach all() const
    {
        return replay->resultOfApplying(RecoveryChoice::Apply::All);
    }

    std::shared_ptr<SnapshotContents> contents = std::make_shared<SnapshotContents>();
    std::shared_ptr<const LogReplay> replay;
};

} // namespace etcdscope::testing::replayed
