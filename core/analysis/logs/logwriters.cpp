// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logwriters.h"

#include <QFileInfo>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t maxLogWriters = 50'000;
constexpr qsizetype maxWriterName = 256;
constexpr qsizetype maxMembersOfFile = 64;

} // namespace

void LogWriters::beginFile(const QString &path, const QString &member)
{
    m_givenNames.append(member.toUtf8());
    m_current.clear();
    m_unknown = int(m_writers.size());
    m_writers.push_back({.file = int(m_fileNames.size()), .member = -1});
    m_fileNames.append(QFileInfo(path).fileName());
}

int LogWriters::assignWriter(const LogLine &line)
{
    const QByteArray origin = line.origin.left(maxWriterName);
    const QByteArray name = line.member.left(maxWriterName);
    const bool isStart = line.kind == LogLine::Kind::Started;
    int number = m_current.value(origin, -1);
    const auto isAnother = [&](const Writer &writer) {
        const bool isRestart = isStart && (writer.hasStarted || writer.id != 0);
        const bool hasOtherName = !name.isEmpty() && !writer.name.isEmpty() && name != writer.name;
        const bool hasOtherId = line.memberId != 0 && writer.id != 0 && line.memberId != writer.id;
        return isRestart || hasOtherName || hasOtherId;
    };
    if (number < 0 || isAnother(m_writers[number])) {
        if (m_writers.size() >= maxLogWriters) {
            m_current.remove(origin);
            return m_unknown;
        }
        number = int(m_writers.size());
        m_writers.push_back({.file = int(m_fileNames.size() - 1), .origin = origin});
        m_current.insert(origin, number);
    }
    Writer &writer = m_writers[number];
    writer.hasStarted = writer.hasStarted || isStart;
    if (!name.isEmpty())
        writer.name = name;
    if (line.memberId != 0)
        writer.id = line.memberId;
    if (line.time) {
        writer.begin = std::min(writer.begin, *line.time + (line.hasFraction ? 0 : 999));
        writer.end = std::max(writer.end, *line.time);
        writer.zonedEnd = std::max(writer.zonedEnd, line.isZoneAssumed ? 0 : *line.time);
    }
    return number;
}

void LogWriters::resolveMembers()
{
    // Lines with the same origin (host, Pod or container) belong together across files. Lines without an
    // origin belong together only within their file.
    using Source = std::pair<int, QByteArray>;
    const auto sourceOf = [](const Writer &writer) {
        return Source(writer.origin.isEmpty() ? writer.file : -1, writer.origin);
    };
    std::map<Source, quint64> ids; // the member id of each source; 0 if it has several
    for (const Writer &writer : m_writers) {
        if (writer.id == 0)
            continue;
        // A renamed member has several names. Use the last in byte order, so that file order is irrelevant.
        if (writer.name > m_names.value(writer.id))
            m_names.insert(writer.id, writer.name);
        if (quint64 &id = ids.try_emplace(sourceOf(writer), writer.id).first->second; id != writer.id)
            id = 0;
    }
    std::map<std::tuple<quint64, QByteArray, Source>, int> members;
    for (Writer &writer : m_writers) {
        const bool isUnknown = writer.member < 0;
        const auto known = ids.find(sourceOf(writer));
        const bool mayInheritId = !isUnknown && writer.id == 0 && known != ids.end();
        if (mayInheritId && (writer.name.isEmpty() || writer.name == m_names.value(known->second)))
            writer.id = known->second;
        if (writer.name.isEmpty())
            writer.name = m_names.value(writer.id);
        if (writer.name.isEmpty() && writer.id == 0 && writer.origin.isEmpty()) {
            writer.name = m_givenNames[writer.file];
            writer.id = writer.name.isEmpty() ? 0 : m_names.key(writer.name);
        }
        const bool isNamed = writer.id != 0 || !writer.name.isEmpty();
        const std::tuple key(writer.id, writer.id != 0 ? QByteArray() : writer.name,
                             isNamed ? Source() : sourceOf(writer));
        writer.member = members.try_emplace(key, int(members.size())).first->second;
    }
}

QString LogWriters::knownNameOf(const Writer &writer) const
{
    if (!writer.name.isEmpty())
        return QString::fromUtf8(writer.name);
    return writer.id != 0 ? nameOfId(writer.id) : QString::fromUtf8(writer.origin);
}

QString LogWriters::nameOf(int writer) const
{
    const QString name = knownNameOf(m_writers[writer]);
    return name.isEmpty() ? fileNameOf(writer) : name;
}

QString LogWriters::nameOfId(quint64 id) const
{
    const QByteArray name = m_names.value(id);
    return name.isEmpty() ? QString::number(id, 16) : QString::fromUtf8(name);
}

QString LogWriters::fileNameOf(int writer) const
{
    return m_fileNames[m_writers[writer].file];
}

QStringList LogWriters::membersIn(int file) const
{
    QStringList names;
    for (const Writer &writer : m_writers) {
        const QString name = writer.file == file ? knownNameOf(writer) : QString();
        if (!name.isEmpty() && names.size() < maxMembersOfFile && !names.contains(name))
            names.append(name);
    }
    return names;
}

QHash<QString, qint64> LogWriters::endsOfRuns(qint64 minDuration) const
{
    QHash<QString, qint64> ends;
    for (int writer = 0; writer < int(m_writers.size()); ++writer) {
        const Writer &run = m_writers[writer];
        if (const qint64 end = run.zonedEnd != 0 ? run.zonedEnd : run.end; end - minDuration > run.begin)
            ends.insert(nameOf(writer), std::max(ends.value(nameOf(writer)), end));
    }
    return ends;
}

std::map<int, int> LogWriters::overlappingFiles() const
{
    std::map<QString, std::map<int, Writer>> members; // each member's time range in each file
    for (const Writer &writer : m_writers) {
        if (writer.end == 0)
            continue;
        Writer &runs = members[knownNameOf(writer)].try_emplace(writer.file, writer).first->second;
        runs.begin = std::min(runs.begin, writer.begin);
        runs.end = std::max(runs.end, writer.end);
        runs.id = runs.id == writer.id ? runs.id : 0;
    }
    std::map<int, int> overlaps;
    const auto compare = [&overlaps](const std::map<int, Writer> &some, const std::map<int, Writer> &others) {
        for (const auto &[file, one] : some) {
            for (const auto &[otherFile, other] : others) {
                const bool mayBeSameMember = one.id == other.id || one.id == 0 || other.id == 0;
                if (file != otherFile && mayBeSameMember && one.begin < other.end && other.begin < one.end)
                    overlaps.try_emplace(std::max(file, otherFile), std::min(file, otherFile));
            }
        }
    };
    for (const auto &[name, files] : members)
        compare(files, files);
    if (const auto nameless = members.find({}); nameless != members.end()) {
        for (const auto &[name, files] : members)
            compare(nameless->second, files);
    }
    return overlaps;
}

} // namespace etcdscope
