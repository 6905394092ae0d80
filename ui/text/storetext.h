// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/completeness.h"

#include <QByteArray>
#include <QString>

namespace etcdscope {

class Link;
class KeyStore;
class LiveFeed;
struct StoreFeatures;

/// "revision 48,201"; "index 97" if the store cannot read older data.
[[nodiscard]] QString positionText(const StoreFeatures &features, qint64 position);

/// "v3 keys": the name of a key space, for sessions with several.
[[nodiscard]] QString spaceName(const KeyStore &store);
/// "12 s behind", "catching up" or "lag unknown"; empty unless the feed is live but not current.
[[nodiscard]] QString lagText(const LiveFeed &feed);
/// Explains lagText(), or why the feed is polling, in sentences.
[[nodiscard]] QString lagReason(const LiveFeed &feed);
/// Why a store without StoreFeatures::changes offers no editing.
[[nodiscard]] QString unchangeableText();

/// What the user must know about salvaged keys, as sentences; empty for Completeness::Complete.
[[nodiscard]] QString salvagedText(Completeness completeness);
/// That a key which was not found may have existed; empty for Completeness::Complete.
[[nodiscard]] QString absenceText(Completeness completeness);
/// "keys-uncertain.jsonl" for "keys.jsonl": the name to suggest for a file with such keys.
[[nodiscard]] QString salvagedFileName(const QString &name, Completeness completeness);

/// Return why the store cannot have this key or value; empty when it can.
[[nodiscard]] QString keyProblem(const StoreFeatures &features, const QByteArray &key);
[[nodiscard]] QString valueProblem(const StoreFeatures &features, const QByteArray &value);

/// "41 s", "3 min 20 s": whole seconds, rounded up. "expiring" when no time is left.
[[nodiscard]] QString timeLeftText(qint64 milliseconds);
/// Whether so little time is left that the user should be warned.
[[nodiscard]] bool isNearEnd(qint64 milliseconds);

/// Returns the local time of day of a moment of steadyNow(): "14:21:07".
[[nodiscard]] QString timeOfDayText(qint64 moment);

/// A lease as etcdctl prints it: 16 hexadecimal digits.
[[nodiscard]] QString leaseText(qint64 lease);

/// "as etcd-2 has it, may be stale"; empty unless the link reads from one member alone.
[[nodiscard]] QString localReadText(Link &link);

} // namespace etcdscope
