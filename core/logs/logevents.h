// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <QHash>

#include <utility>
#include <vector>

namespace etcdscope {

class LogWriters;

/// Turns lines, which come in any order, into a bounded list of events.
class LogEvents final
{
public:
    struct Entry
    {
        LogEvent::Kind kind = LogEvent::Kind::Started;
        int writer = 0;
        qint64 begin = 0;
        qint64 end = 0;
        quint64 leaderId = 0;
        quint64 alarmedId = 0;
        qint64 term = 0;
        qint64 count = 1;
        double slowestSeconds = 0;
        QByteArray words = {};
        qint64 revision = 0;
        qint64 bytes = 0;
        bool hasFraction = false; ///< see LogLine
        bool isInOwnTerm = false; ///< a leader is lost in the term in which it was elected
        QByteArray cause = {};
    };

    void add(Entry entry);
    /// Once, with resolved writers. Fills `events` and `droppedEvents`.
    void finish(const LogWriters &writers, LogDigest &digest);

private:
    void keepNewest(size_t count);

    std::vector<Entry> m_entries;
    QHash<std::pair<int, size_t>, size_t> m_latest; // by writer, and kind or hash of the problem
    qint64 m_dropped = 0;
};

} // namespace etcdscope
