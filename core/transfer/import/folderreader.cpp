// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/folderreader.h"

#include "core/base/printable.h"
#include "core/transfer/import/diskfolder.h"
#include "core/transfer/import/folderlisting.h"

#include <QCryptographicHash>

#include <optional>
#include <utility>

namespace etcdscope {

namespace {

class FolderFilesReader final : public KeyReader
{
public:
    FolderFilesReader(const QString &path, const ImportChoice &choice)
        : KeyReader(path, choice)
        , m_folder(path)
    {
        m_facts.used.format = ImportFormat::Folder;
    }

    std::optional<ImportedKey> next() override
    {
        if (!m_listing)
            list();
        if (m_fault || m_next == m_listing->files.size())
            return std::nullopt;
        const FolderListing::Item &file = m_listing->files[m_next++];
        Result<QByteArray> value = m_folder.read(file.path, FolderListing::maxBytes + 1);
        if (!value)
            return fail(unreadableInFolder(file.path, value.error()));
        if (value->size() > FolderListing::maxBytes) // the file has grown since it was listed
            return fail(tooLarge(file.path, -1));
        return ImportedKey{file.key, std::move(*value)};
    }

private:
    static ImportFault tooLarge(const QByteArray &path, qint64 size)
    {
        return {.cause = ImportFault::Cause::FileTooLarge,
                .detail = printable(path),
                .size = size,
                .limit = FolderListing::maxBytes};
    }

    void list()
    {
        using enum SkippedFile::Reason;
        constexpr qsizetype maxSkipped = 1'000;
        m_listing = FolderListing::of(m_folder, m_stop);
        m_fault = m_listing->fault;
        for (const FolderListing::Item &file : m_listing->files) {
            if (!m_fault && file.status.size > FolderListing::maxBytes)
                m_fault = tooLarge(file.path, file.status.size);
        }
        for (const FolderListing::Item &item : m_listing->skipped) {
            const SkippedFile::Reason reason = item.path == ".git" || item.path.endsWith("/.git") ? Git
                                               : item.status.type == DiskFolder::Type::Link       ? Link
                                                                                                  : Special;
            if (++m_facts.skippedCount <= maxSkipped)
                m_facts.skipped += SkippedFile{printable(item.path), reason, item.key};
        }
    }

    const DiskFolder m_folder;
    std::optional<FolderListing> m_listing;
    size_t m_next = 0;
};

} // namespace

std::unique_ptr<KeyReader> folderReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<FolderFilesReader>(path, choice);
}

QByteArray folderStamp(const QString &path)
{
    const FolderListing listing = FolderListing::of(DiskFolder(path));
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const FolderListing::Item &file : listing.files)
        hash.addData(QByteArray(file.path + '\0' + QByteArray::number(file.status.size) + ' ' +
                                QByteArray::number(file.status.changed) + '\0'));
    for (const FolderListing::Item &item : listing.skipped)
        hash.addData(QByteArray(item.path + '\0'));
    hash.addData(QByteArrayView(listing.fault ? "-" : "+"));
    return hash.result();
}

} // namespace etcdscope
