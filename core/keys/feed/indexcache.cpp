// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/indexcache.h"

#include "core/base/async/background.h"
#include "core/base/files/fileaccess.h"
#include "core/keys/index/keytree.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

IndexCache::IndexCache(const QString &path, std::function<QByteArray()> user, QObject *parent)
    : QObject(parent)
    , m_path(path)
    , m_user(std::move(user))
{
    inBackground(
        this, [path] { return QFile::exists(path) ? std::optional(readIndexFile(path)) : std::nullopt; },
        [this](std::optional<Result<IndexImage>> image) {
            if (!std::exchange(m_isReading, false))
                return;
            if (image && *image)
                m_image = std::move(**image);
            else if (image && image->error().kind != ErrorKind::Unsupported)
                reject(Flaw::Damaged, image->error().detail);
            emit read();
        });
}

IndexCache::~IndexCache()
{
    drop(false);
}

std::optional<IndexImage> IndexCache::take(const KeyRanges &ranges, char separator)
{
    if (!m_image || m_image->user != m_user() || m_image->separator != separator ||
        !std::ranges::equal(m_image->places, ranges, {}, &PinnedRange::range))
        return std::nullopt;
    m_taken = m_image->places;
    return std::exchange(m_image, std::nullopt);
}

void IndexCache::drop(bool wasWanted)
{
    m_isReading = false;
    if (!m_image)
        return;
    KeyIndex::dispose(std::exchange(m_image, std::nullopt)->contents);
    if (wasWanted)
        reject(Flaw::OtherKeys);
}

void IndexCache::reject(Flaw flaw, const QString &detail)
{
    m_taken.clear();
    QFile::remove(m_path);
    emit ignored(flaw, detail);
}

void IndexCache::keep(IndexImage image)
{
    const auto isSame = [](const PinnedRange &one, const PinnedRange &other) {
        return one.range == other.range && one.at == other.at;
    };
    if (!m_mayWrite || !m_confirmedUser || std::ranges::equal(image.places, m_taken, isSame))
        return KeyIndex::dispose(std::move(image.contents));
    image.user = *m_confirmedUser;
    QThreadPool::globalInstance()->start([path = m_path, image = std::move(image)]() mutable {
        if (image.contents.tree->directory(rootDirectory).keyCount < leastKeys) {
            removeFile(path);
            return;
        }
        KeyIndex index(image.separator);
        index.setContents(std::move(image.contents));
        image.sample = drawSample(index);
        image.contents = index.takeContents();
        QDir().mkpath(QFileInfo(path).path());
        if (const Result<void> written = writeIndexFile(path, image); !written)
            qWarning("The key names could not be kept: %s", qUtf8Printable(written.error().detail));
    });
}

} // namespace etcdscope
