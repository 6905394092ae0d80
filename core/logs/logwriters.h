// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logline.h"

#include <QByteArrayList>
#include <QHash>
#include <QString>
#include <QStringList>

#include <limits>
#include <map>
#include <vector>

namespace etcdscope {

/// Who wrote the lines of some logs. A writer is one run of one member in one file. Few lines name their
/// member, and the name may come later or in another file, so writers are numbers until resolve().
class LogWriters final
{
public:
    /// `member` is the name for its writers of which nothing is known; it may be empty.
    void beginFile(const QString &path, const QString &member);
    /// Takes every line that was understood, in order.
    [[nodiscard]] int writerOf(const LogLine &line);
    /// Once, after the last file and before any of the functions below.
    void resolve();

    /// The same number for all writers that are known to be one member.
    [[nodiscard]] int memberOf(int writer) const { return m_writers[writer].member; }
    [[nodiscard]] quint64 idOf(int writer) const { return m_writers[writer].id; }
    [[nodiscard]] int fileOf(int writer) const { return m_writers[writer].file; }
    /// As LogEvent::member.
    [[nodiscard]] QString nameOf(int writer) const;
    [[nodiscard]] QString nameOfId(quint64 id) const;
    [[nodiscard]] QString fileNameOf(int writer) const;
    /// Files are numbered from 0 as they were begun.
    [[nodiscard]] QStringList membersIn(int file) const;
    /// For each file that has one, an earlier file as in LogFileFacts::overlaps. Touching is no overlap.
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
        qint64 begin = std::numeric_limits<qint64>::max(); // it has certainly begun to write by then
        qint64 end = 0;
    };

    [[nodiscard]] QString knownNameOf(const Writer &writer) const;

    std::vector<Writer> m_writers;
    QStringList m_fileNames;
    QByteArrayList m_givenNames;      // by file
    QHash<QByteArray, int> m_current; // by origin, in this file
    int m_unknown = 0;                // of this file, for writers beyond the limit
    QHash<quint64, QByteArray> m_names;
};

} // namespace etcdscope
