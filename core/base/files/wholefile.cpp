// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/wholefile.h"

#include "core/base/diagnosticlog.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/owneronly.h"

#include <QFileInfo>
#include <QSaveFile>

#ifdef Q_OS_LINUX
#include <fcntl.h>
#endif

namespace etcdscope {

#ifndef Q_OS_WIN

namespace {

constexpr QFileDevice::Permissions ownerOnly = QFileDevice::ReadOwner | QFileDevice::WriteOwner;

} // namespace

WholeFile::Writer::Writer(const QString &path, Rights rights)
    : m_file(std::make_unique<QSaveFile>(path))
    , m_isOpen(m_file->open(QIODevice::WriteOnly) &&
               (rights != Rights::Owner || m_file->setPermissions(ownerOnly)))
{
}

WholeFile::Writer::~Writer() = default;

Result<void> WholeFile::Writer::append(QByteArrayView bytes)
{
    // A write that fills the disk is only short. The next one tells the reason.
    qint64 written = m_isOpen ? 1 : -1;
    while (written > 0 && !bytes.isEmpty()) {
        written = m_file->write(bytes.data(), bytes.size());
        bytes = bytes.sliced(std::max<qint64>(written, 0));
    }
    // commit() of Qt 6.4 does not see that its own flush failed, on a full disk for example.
    if (written <= 0 || !m_file->flush())
        return Error::local(m_file->errorString());
#ifdef Q_OS_LINUX
    ::sync_file_range(m_file->handle(), 0, 0,
                      SYNC_FILE_RANGE_WRITE); // the disk works while the next piece comes
#endif
    return {};
}

Result<void> WholeFile::Writer::replaceStart(QByteArrayView bytes)
{
    return m_isOpen && m_file->seek(0) ? append(bytes) : Error::local(m_file->errorString());
}

Result<void> WholeFile::Writer::synchronize()
{
    return synchronizeFile(*m_file);
}

Result<void> WholeFile::Writer::commit()
{
#ifdef Q_OS_DARWIN
    if (const Result<void> written = m_isOpen ? synchronize() : Result<void>(); !written)
        return written; // QSaveFile only calls fsync()
#endif
    return m_file->commit() ? Result<void>() : Error::local(m_file->errorString());
}

#endif

Result<void> WholeFile::write(const QByteArray &bytes, bool durable) const
{
    Writer writer(m_path, m_rights);
    Result<void> written = writer.append(bytes);
    if (written && durable)
        written = writer.synchronize();
    if (written)
        written = writer.commit();
    if (!written)
        logState(LogCategory::Storage, this, {"could not write a file of", bytes.size(), "bytes"});
    return written;
}

Result<QString> WholeFile::setAside(const QString &ending) const
{
    const QString stem = m_path + u'.' + ending;
    constexpr int mostNames = 100;
    for (int number = 1; number <= mostNames; ++number) {
        const QString name = number == 1 ? stem : stem + QStringLiteral("-%1").arg(number);
        if (QFileInfo::exists(name) || QFileInfo(name).isSymLink())
            continue;
        if (const Result<void> renamed = renameFile(m_path, name); !renamed)
            return renamed.error();
        logState(LogCategory::Storage, this, {"set an unreadable file aside"});
        if (m_rights == Rights::Owner && !QFileInfo(name).isDir())
            restrictToOwner(name);
        return name;
    }
    return Error::local(QStringLiteral("no free name"));
}

} // namespace etcdscope
