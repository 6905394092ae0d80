// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/directoryttls.h"

#include <algorithm>
#include <memory>

namespace etcdscope {

namespace {

/// Returns the directories that contain `key`, from the outermost one that is in `expiring` down.
std::vector<Entry> directoriesAbove(QByteArrayView key, const QHash<QByteArray, Entry> &expiring)
{
    std::vector<Entry> above;
    if (expiring.isEmpty())
        return above;
    for (qsizetype end = key.indexOf('/'); end >= 0 && end + 1 < key.size();
         end = key.indexOf('/', end + 1)) {
        const QByteArray name = key.first(end + 1).toByteArray();
        if (!above.empty() || expiring.contains(name))
            above.push_back(expiring.value(name, Entry{.key = name, .kind = Entry::Kind::Directory}));
    }
    return above;
}

} // namespace

void InheritedTtls::appendSeconds(SourcePart &part, qint64 ownSeconds) const
{
    const QByteArrayView key = part.keys.key(part.keys.size() - 1);
    qint64 seconds = ownSeconds;
    for (const Entry &directory : directoriesAbove(key, m_directories)) {
        if (!directory.timeToLive)
            continue;
        const qint64 inherited = *directory.timeToLive;
        seconds = seconds == 0 ? inherited : std::min(seconds, inherited);
        part.expiringDirectories.insert(directory.key, directory);
        part.ownSeconds.insert(key.toByteArray(), ownSeconds);
    }
    part.seconds.push_back(seconds);
}

std::vector<Entry> TtlOwners::takeDirectoriesAbove(const SourcePart &part, qsizetype i)
{
    // A file may have a directory as an entry of its own, and keys in it further down.
    if (part.keys.at(i).kind == Entry::Kind::Directory)
        m_taken.insert(part.keys.key(i).toByteArray());
    std::vector<Entry> above = directoriesAbove(part.keys.key(i), part.expiringDirectories);
    std::erase_if(above, [this](const Entry &directory) { return m_taken.contains(directory.key); });
    for (const Entry &directory : above)
        m_taken.insert(directory.key);
    return above;
}

SharedPart TtlOwners::withDirectories(const SharedPart &part)
{
    if (!part || part->expiringDirectories.isEmpty())
        return part;
    const auto whole = std::make_shared<SourcePart>();
    for (qsizetype i = 0; i < part->keys.size(); ++i) {
        for (const Entry &directory : takeDirectoriesAbove(*part, i)) {
            if (!directory.timeToLive)
                continue;
            whole->keys.append(directory.key, {},
                               {.kind = Entry::Kind::Directory, .modRevision = directory.modRevision});
            whole->seconds.push_back(*directory.timeToLive);
        }
        whole->keys.append(part->keys.key(i), part->keys.value(i), part->keys.at(i));
        whole->seconds.push_back(part->ownSecondsOf(i));
    }
    return whole;
}

} // namespace etcdscope
