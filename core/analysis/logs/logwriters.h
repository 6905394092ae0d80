// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logline.h"

#include <QByteArrayList>
#include <QHash>
#include <QString>
#include <QStringList>

#include <limits>
#include <map>
#include <vector>

namespace etcdscope {

/// Works out which member wrote each log line. A writer is one run of one member in one file. Few lines name
/// their member, and the name may come later or in another file. So writers are just numbers until
/// resolveMembers() is called.
class LogWriters final
{
public:
    /// `member` is the name that the user has entered for lines that identify no member. It may be empty.
    void beginFile(const QString &path, const QString &member);
    /// Returns the number of the line's writer. Call this for every understood line, in order.
    [[nodiscard]] int assignWriter(const LogLine &line);
    /// Call this once, after the last file and before any of the functions below.
    void resolveMembers();

    /// Returns the same number for all writers that are known to be the same member.
    [[nodiscard]] int memberOf(int writer) const { return m_writers[writer].member; }
    [[nodiscard]] quint64 idOf(int writer) const { return m_writers[writer].id; }
    [[nodiscard]] int fileOf(int writer) const { return m_writers[writer].file; }
    [[nodiscard]] QString nameOf(int writer) const;
    [[nodiscard]] QString nameOfId(quint64 id) const;
    [[nodiscard]] QString fileNameOf(int writer) const;
    /// The names of the members that wrote a file. Files are numbered from 0, in the order of beginFile().
    [[nodiscard]] QStringList membersIn(int file) const;
    /// By nameOf(): the time of the member's last line in a run that lasted over `minDuration` milliseconds.
    [[nodiscard]] QHash<QString, qint64> endsOfRuns(qint64 minDuration) const;
    /// Maps a file to an earlier file that overlaps it, see LogFileFacts::overlaps. Two files do not overlap
    /// if one only begins at the time where the other ends.
    [[nodiscard]] std::map<int, int> overlappingFiles() const;

private:
    struct Writer
    {
        int file = 0;
        QByteArray origin = {};
        QByteArray name = {};
        quint64 id = 0;
        int member = 0;
        bool hasStarted = false;
        // The time of the earliest line. If that has only whole seconds, the end of its second.
        qint64 begin = std::numeric_limits<qint64>::max();
        qint64 end = 0;
        qint64 zonedEnd = 0; // etcd 3.4 mixes lines in local time into its JSON log, and they may seem later
    };

    [[nodiscard]] QString knownNameOf(const Writer &writer) const;

    std::vector<Writer> m_writers;
    QStringList m_fileNames;
    QByteArrayList m_givenNames;      // the `member` of beginFile(), by file
    QHash<QByteArray, int> m_current; // by host, Pod or container: its latest writer in this file
    int m_unknown = 0;                // the writer that gets this file's lines beyond maxLogWriters
    QHash<quint64, QByteArray> m_names;
};

} // namespace etcdscope
