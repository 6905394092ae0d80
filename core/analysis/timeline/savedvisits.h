// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/connections/session/logmark.h"
#include "core/history/revisions/visit.h"
#include "core/keys/feed/revisionclock.h"

#include <QByteArray>
#include <QSet>
#include <QUuid>

#include <vector>

namespace etcdscope {

/// A Visit, plus the data needed to detect a later restore. The file stores `history` only if it is Restored.
struct SavedVisit : Visit
{
    QUuid id = QUuid::createUuid();
    quint64 clusterId = 0;
    QByteArray scope = {}; ///< a hash of the key ranges that `keyCount` covers; empty = not comparable
    RevisionClock::Mark first = {};
    RevisionClock::Mark last = {};
    LogMark log = {};
};

/// The file that records when earlier sessions saw a connection's cluster. Usable on any thread.
struct SavedVisits
{
    static constexpr size_t maxVisits = 50;
    static constexpr qint64 maxBytes = 1024 * 1024;

    std::vector<SavedVisit> visits = {}; ///< newest first

    /// Adds or updates the visit `own`, unless it has no revision yet. Marks the visits whose ids are in
    /// `restored` as Restored.
    void merge(const SavedVisit &own, const QSet<QUuid> &restored);
    [[nodiscard]] QByteArray toBytes() const;
    /// Fails with ErrorKind::Unsupported for the file of a newer release, and with Local for a damaged one.
    [[nodiscard]] static Result<SavedVisits> fromBytes(const QByteArray &bytes);
};

} // namespace etcdscope
