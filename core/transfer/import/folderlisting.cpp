// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/folderlisting.h"

#include "core/base/printable.h"
#include "core/transfer/import/filenames.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Reads the key of a file named `%key-HASH` from the file `%key-HASH.name` beside it.
std::optional<ImportFault> readHashedKey(const DiskFolder &folder, const QByteArray &name,
                                         FolderListing::Item &item)
{
    const QByteArray path = nameFileOf(item.path);
    const Result<DiskFolder::Status> status = folder.status(path);
    if (status && status->size > FolderListing::maxBytes)
        return ImportFault{.cause = ImportFault::Cause::NameTooLong,
                           .detail = printable(item.path),
                           .size = status->size,
                           .limit = FolderListing::maxBytes};
    const Result<QByteArray> key = folder.read(path, FolderListing::maxBytes);
    if (!key)
        return unreadableInFolder(path, key.error());
    if (hashedNameOf(*key) != name)
        return ImportFault{.cause = ImportFault::Cause::BadFileName, .detail = printable(path)};
    item.key += *key;
    return std::nullopt;
}

/// Adds the entry `name` of a folder to `listing`. `above` has that folder's path and key. Both are empty for
/// the top folder, and otherwise end with '/'.
std::optional<ImportFault> listName(const DiskFolder &folder, const FolderListing::Item &above,
                                    const QByteArray &name, const FolderListing::Filter &isLeftOut,
                                    FolderListing &listing)
{
    using Type = DiskFolder::Type;
    const QByteArray path = above.path + name;
    const Result<DiskFolder::Status> status = folder.status(path);
    if (!status)
        return unreadableInFolder(path, status.error());
    if (status->type == Type::Missing || (status->type == Type::File && isNameFile(name)))
        return std::nullopt;
    FolderListing::Item item{path, above.key, *status};
    if (isHashedName(name)) {
        if (std::optional<ImportFault> fault = readHashedKey(folder, name, item))
            return fault;
    } else if (const std::optional<QByteArray> segment = segmentOfName(name)) {
        item.key += *segment;
    } else {
        return ImportFault{.cause = ImportFault::Cause::BadFileName, .detail = printable(path)};
    }
    const bool isLinkOrSpecial = status->type == Type::Link || status->type == Type::Special;
    const bool isSkipped = name == ".git" || isLinkOrSpecial || (isLeftOut && isLeftOut(item));
    (isSkipped                    ? listing.skipped
     : status->type == Type::File ? listing.files
                                  : listing.folders)
        .push_back(item);
    return std::nullopt;
}

std::optional<ImportFault> listAll(const DiskFolder &folder, const StopToken &stop,
                                   const FolderListing::Filter &isLeftOut, FolderListing &listing)
{
    qsizetype room = FolderListing::maxEntries;
    for (size_t next = 0; next <= listing.folders.size(); ++next) {
        FolderListing::Item above;
        if (next > 0)
            above = {listing.folders[next - 1].path + '/', listing.folders[next - 1].key + '/', {}};
        const Result<QByteArrayList> names = folder.names(above.path, room + 1);
        if (!names)
            return unreadableInFolder(next > 0 ? above.path.chopped(1) : QByteArray(), names.error());
        room -= names->size();
        if (room < 0)
            return ImportFault{
                .cause = ImportFault::Cause::TooManyFiles, .size = -1, .limit = FolderListing::maxEntries};
        for (const QByteArray &name : *names) {
            if (stop.isStopped())
                return ImportFault{.cause = ImportFault::Cause::FolderUnreadable};
            if (std::optional<ImportFault> fault = listName(folder, above, name, isLeftOut, listing))
                return fault;
        }
    }
    return std::nullopt;
}

} // namespace

FolderListing FolderListing::of(const DiskFolder &folder, const StopToken &stop, const Filter &isLeftOut)
{
    FolderListing listing;
    listing.fault = listAll(folder, stop, isLeftOut, listing);
    if (listing.fault)
        return listing;
    std::ranges::stable_sort(listing.files, {}, &Item::key);
    if (const auto twice = std::ranges::adjacent_find(listing.files, {}, &Item::key);
        twice != listing.files.end())
        listing.fault = ImportFault{.cause = ImportFault::Cause::SameKey,
                                    .detail = printable(twice[0].path),
                                    .otherPath = printable(twice[1].path)};
    return listing;
}

ImportFault unreadableInFolder(const QByteArray &path, const Error &error)
{
    return {.cause = ImportFault::Cause::FolderUnreadable,
            .detail = printable(path),
            .systemReason = error.detail};
}

} // namespace etcdscope
