// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/history/visit.h"
#include "core/keys/revisionclock.h"
#include "core/session/logmark.h"

#include <QByteArray>
#include <QSet>
#include <QUuid>

#include <vector>

namespace etcdscope {

/// A visit with all that is needed to judge it later. Of its `history`, only Restored is stored.
struct SavedVisit : Visit
{
    QUuid id = QUuid::createUuid();
    quint64 clusterId = 0;
    QByteArray scope = {}; ///< a digest of the ranges that `keyCount` is of; empty = it cannot be compared
    RevisionClock::Mark first = {};
    RevisionClock::Mark last = {};
    LogMark log = {};
};

/// The file of a connection's visits, in the format "visits 1". Its functions may run on any thread.
struct SavedVisits
{
    static constexpr size_t maxVisits = 50;
    static constexpr qint64 maxBytes = 1024 * 1024;

    std::vector<SavedVisit> visits = {}; ///< newest first

    /// Adds `own` or replaces its older state, unless it has no revision. Marks the visits in `restored`.
    void merge(const SavedVisit &own, const QSet<QUuid> &restored);
    [[nodiscard]] QByteArray toBytes() const;
    /// Fails with ErrorKind::Unsupported for the file of a newer release, and with Local for a damaged one.
    [[nodiscard]] static Result<SavedVisits> fromBytes(const QByteArray &bytes);
};

} // namespace etcdscope
