// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/storedfile.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/owneronly.h"
#include "core/base/files/wholefile.h"

#include <QFileInfo>

namespace etcdscope {

StoredFile::StoredFile(const QString &path)
    : m_path(path)
    , m_claim(path)
{
}

Result<QByteArray> StoredFile::readBytes(const QString &path, qint64 maxBytes)
{
    QFile file(path);
    if (!openFile(file, QIODevice::ReadOnly))
        return Error::local(file.errorString());
    if (file.size() > maxBytes)
        return Error::local(QStringLiteral("the file is too large"));
    return file.readAll();
}

Result<void> StoredFile::write(const QString &path, const QByteArray &bytes)
{
    (void)makeOwnerOnlyFolder(QFileInfo(path).path()); // if this fails, the write reports it
    return WholeFile(path, WholeFile::Rights::Owner).write(bytes);
}

FileClaim::Outcome StoredFile::acquireWriteLock()
{
    const auto guard = lock();
    (void)makeOwnerOnlyFolder(QFileInfo(m_path).path()); // if this fails, take() returns Impossible
    return m_claim.take();
}

void StoredFile::releaseWriteLock()
{
    const auto guard = lock();
    m_claim.giveBack();
}

Result<void> StoredFile::save(quint64 version, const std::function<Result<void>()> &writeFile)
{
    const auto guard = lock();
    if (m_hasConsent && version > m_saved) {
        m_saved = version;
        m_lastResult = acquireWriteLock() == FileClaim::Outcome::Ours
                           ? writeFile()
                           : Error::local(QStringLiteral("the file cannot be created or locked"));
    }
    return m_lastResult;
}

bool StoredFile::remove()
{
    const auto guard = lock();
    const bool isRemoved = removeFile(m_path) || !QFile::exists(m_path);
    m_claim.giveBack();
    return isRemoved;
}

} // namespace etcdscope
