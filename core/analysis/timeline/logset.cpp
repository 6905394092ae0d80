// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/logset.h"

#include "core/analysis/logs/logfile.h"
#include "core/base/async/onworker.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace etcdscope {

LogSet::LogSet(QObject *parent)
    : QObject(parent)
{
}

void LogSet::addFiles(const QStringList &paths)
{
    for (const QString &path : paths) {
        const QString whole = QDir::cleanPath(QFileInfo(path).absoluteFilePath());
        if (std::ranges::find(m_wanted, whole, &LogSource::path) == m_wanted.end())
            m_wanted.push_back({.path = whole});
        else if (std::ranges::find(m_sources, whole, &LogSource::path) != m_sources.end())
            m_wantedRepeats.append(whole);
    }
    if (!paths.isEmpty())
        read();
}

void LogSet::addText(const QString &name, const QByteArray &text)
{
    QString unique = name;
    for (int number = 2; std::ranges::find(m_wanted, unique, &LogSource::path) != m_wanted.end(); ++number)
        unique = name + u' ' + QString::number(number);
    m_wanted.push_back({.path = unique, .text = text});
    read();
}

void LogSet::updateSourceSettings(const LogSource &source)
{
    const auto found = std::ranges::find(m_wanted, source.path, &LogSource::path);
    if (found == m_wanted.end() || (found->member == source.member && found->utcOffset == source.utcOffset &&
                                    found->year == source.year))
        return;
    found->member = source.member;
    found->utcOffset = source.utcOffset;
    found->year = source.year;
    read();
}

void LogSet::remove(const QString &path)
{
    if (std::erase_if(m_wanted, [path](const LogSource &source) { return source.path == path; }) > 0)
        read();
}

void LogSet::stop()
{
    if (!isReading())
        return;
    m_reading.cancel();
    m_wanted = m_sources;
    m_wantedRepeats.clear();
    emit changed();
}

double LogSet::progress() const
{
    const qint64 total = isReading() ? m_totalBytes->load() : 0;
    return total > 0 ? std::min(1.0, double(m_bytesRead->load()) / double(total)) : 0;
}

void LogSet::read()
{
    m_reading.cancel();
    if (m_wanted.empty())
        return finish(nullptr);
    m_bytesRead = std::make_shared<std::atomic<qint64>>();
    m_totalBytes = std::make_shared<std::atomic<qint64>>();
    m_reading = onWorker(
        this,
        [sources = m_wanted, bytesRead = m_bytesRead, total = m_totalBytes](const StopToken &stop) {
            for (const LogSource &source : sources)
                *total += sizeOfLog(source);
            return std::make_shared<const LogDigest>(
                digestOfSources(sources, {.stop = stop, .bytesRead = bytesRead}));
        },
        [this](const std::shared_ptr<const LogDigest> &digest) { finish(digest); });
    emit changed();
}

void LogSet::finish(const std::shared_ptr<const LogDigest> &digest)
{
    m_digest = digest;
    m_sources.clear();
    m_copies.clear();
    m_repeats = std::exchange(m_wantedRepeats, {});
    for (size_t i = 0; i < m_wanted.size(); ++i) {
        if (m_sources.size() < digest->files.size() && digest->files[m_sources.size()].source == i)
            m_sources.push_back(m_wanted[i]);
        else
            m_copies.append(m_wanted[i].path);
    }
    m_wanted = m_sources;
    emit changed();
}

} // namespace etcdscope
