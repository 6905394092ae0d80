// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/folderwriter.h"

#include "core/base/printable.h"
#include "core/transfer/import/filenames.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

TransferFailure failureOfFolder(const ImportFault &fault)
{
    return {.cause = TransferFailure::Cause::Import, .import = fault};
}

TransferFailure failureOfFolder(const QByteArray &path, const Error &error)
{
    return {TransferFailure::Cause::File, Error::local(printable(path) + QLatin1String(": ") + error.detail)};
}

/// The failure for a folder that would have more entries than an import can read.
TransferFailure tooManyForFolder(qint64 entries)
{
    return failureOfFolder(
        {.cause = ImportFault::Cause::TooManyFiles, .size = entries, .limit = FolderListing::maxEntries});
}

} // namespace

FolderWriter::FolderWriter(Order order)
    : m_order(std::move(order))
    , m_folder(m_order.path)
{
}

FolderWriter::Failure FolderWriter::compare(const SourcePart *part, const StopToken &stop)
{
    if (!m_listing) {
        m_listing = FolderListing::of(m_folder, stop);
        m_hasKey.resize(m_listing->files.size());
    }
    if (m_listing->fault)
        return failureOfFolder(*m_listing->fault);
    if (!part)
        return finishPlan();
    part->passThrough(m_plan.exit, m_order.rules);
    for (const QByteArray &key : part->leftOut) {
        if (key.startsWith(m_order.prefix))
            markKeyAsExisting(key.sliced(m_order.prefix.size()));
    }
    for (qsizetype i = 0; i < part->keys.size() && !stop.isStopped(); ++i) {
        if (Failure failure = compareKey(*part, i))
            return failure;
    }
    return std::nullopt;
}

const FolderListing::Item *FolderWriter::markKeyAsExisting(const QByteArray &key)
{
    const auto file = std::ranges::lower_bound(m_listing->files, key, {}, &FolderListing::Item::key);
    if (file == m_listing->files.end() || file->key != key)
        return nullptr;
    m_hasKey[size_t(file - m_listing->files.begin())] = true;
    return &*file;
}

FolderWriter::Failure FolderWriter::compareKey(const SourcePart &part, qsizetype i)
{
    const QByteArrayView value = part.keys.value(i);
    if (!part.keys.key(i).startsWith(m_order.prefix))
        return std::nullopt;
    if (part.keys.at(i).kind == Entry::Kind::Directory) {
        ++m_plan.directories;
        return std::nullopt;
    }
    if (part.seconds[size_t(i)] != 0) {
        ++m_plan.expiring;
        return std::nullopt;
    }
    const QByteArray key = part.keys.key(i).sliced(m_order.prefix.size()).toByteArray();
    const FolderListing::Item *const file = markKeyAsExisting(key);
    if (++m_plan.keys > FolderListing::maxEntries)
        return tooManyForFolder(-1);
    if (!file) {
        m_newKeys += key;
        return std::nullopt;
    }
    const Result<QByteArray> former = m_folder.read(file->path, value.size() + 1);
    if (!former)
        return failureOfFolder(unreadableInFolder(file->path, former.error()));
    if (QByteArrayView(*former) != value) {
        m_plan.replaced += file->path;
        m_targets.insert(key, {file->path, DiskFolder::Existing::Replace});
    }
    return std::nullopt;
}

FolderWriter::Failure FolderWriter::finishPlan()
{
    FileNames names;
    QSet<QByteArray> entries; // the paths of all files and folders that will exist after the export
    const auto note = [&entries](const QByteArray &path) {
        entries.insert(path);
        if (isHashedName(path.mid(path.lastIndexOf('/') + 1)))
            entries.insert(nameFileOf(path));
        for (qsizetype end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1))
            entries.insert(path.left(end));
    };
    for (const FolderListing::Item &folder : m_listing->folders) {
        names.reserveFolder(folder.path, folder.key + '/');
        note(folder.path);
    }
    for (const FolderListing::Item &item : m_listing->skipped) {
        names.reserve(item.path);
        note(item.path);
        m_plan.skipped += item.path != ".git" && !item.path.endsWith("/.git");
    }
    for (size_t i = 0; i < m_listing->files.size(); ++i) {
        const FolderListing::Item &file = m_listing->files[i];
        names.reserve(file.path);
        note(file.path);
        if (!m_hasKey[i] && (!m_order.isListed || m_order.isListed(m_order.prefix + file.key)))
            m_plan.unmatched += file.path;
    }
    const QByteArrayList paths = names.assignPathsToKeys(m_newKeys);
    for (qsizetype i = 0; i < paths.size(); ++i) {
        m_targets.insert(m_newKeys[i], {paths[i]});
        note(paths[i]);
    }
    m_plan.created = paths.size();
    m_listing.reset();
    m_newKeys.clear();
    return entries.size() > FolderListing::maxEntries ? Failure(tooManyForFolder(entries.size()))
                                                      : std::nullopt;
}

FolderWriter::Failure FolderWriter::write(const SourcePart &part, const StopToken &stop)
{
    for (qsizetype i = 0; i < part.keys.size() && !stop.isStopped(); ++i) {
        if (!part.keys.key(i).startsWith(m_order.prefix) || part.keys.at(i).kind == Entry::Kind::Directory)
            continue;
        const QByteArray key = part.keys.key(i).sliced(m_order.prefix.size()).toByteArray();
        const auto target = m_targets.constFind(key);
        if (target == m_targets.constEnd() || part.seconds[size_t(i)] != 0) // a v2 key may have got a TTL
            continue;
        Result<void> written;
        if (target->existing == DiskFolder::Existing::Refuse && isHashedName(target->path))
            written = m_folder.write(nameFileOf(target->path), key, DiskFolder::Existing::Replace);
        if (written)
            written = m_folder.write(target->path, part.keys.value(i).toByteArray(), target->existing);
        if (!written)
            return failureOfFolder(target->path, written.error());
        ++m_plan.written;
    }
    return std::nullopt;
}

FolderWriter::Failure FolderWriter::deleteUnmatched(const StopToken &stop)
{
    while (m_plan.mayDelete && m_plan.deleted < m_plan.unmatched.size() && !stop.isStopped()) {
        const QByteArray path = m_plan.unmatched.at(m_plan.deleted);
        Result<void> removed = m_folder.remove(path);
        if (removed && isHashedName(path.mid(path.lastIndexOf('/') + 1)))
            removed = m_folder.remove(nameFileOf(path));
        if (!removed)
            return failureOfFolder(path, removed.error());
        ++m_plan.deleted;
    }
    return std::nullopt;
}

FolderWriter::Failure FolderWriter::flush(const StopToken &stop) const
{
    QByteArrayList changed = m_plan.unmatched.first(m_plan.deleted);
    for (const Target &target : m_targets) {
        changed += target.path;
        if (isHashedName(target.path))
            changed += nameFileOf(target.path);
    }
    QSet<QByteArray> folders; // they have the names of new and deleted files
    for (const QByteArray &path : std::as_const(changed)) {
        for (qsizetype end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1))
            folders.insert(path.left(end));
    }
    const Result<void> flushed = m_folder.flush(changed + folders.values(), stop);
    if (!flushed)
        return TransferFailure{TransferFailure::Cause::File, flushed.error()};
    return std::nullopt;
}

} // namespace etcdscope
