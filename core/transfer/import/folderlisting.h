// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/transfer/import/diskfolder.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// The files and folders below a folder, each with the key that it maps to. Values are not read.
struct FolderListing
{
    static constexpr qsizetype maxEntries = 100'000;     ///< at most this many files and folders are listed
    static constexpr qint64 maxBytes = 64 * 1024 * 1024; ///< the maximum size of one value, and of one key

    struct Item
    {
        QByteArray path;
        QByteArray key;
        DiskFolder::Status status;
    };

    using Filter = std::function<bool(const Item &)>;

    /// Lists the folder recursively, and blocks. Once `stop` is set, it soon returns with a fault.
    /// Items for which `isLeftOut` returns true go into `skipped`.
    [[nodiscard]] static FolderListing of(const DiskFolder &folder, const StopToken &stop = {},
                                          const Filter &isLeftOut = {});

    std::vector<Item> files;          ///< in byte order of their keys, which all differ
    std::vector<Item> folders;        ///< parents come before their subfolders
    std::vector<Item> skipped;        ///< links, pipes, devices, and whatever is called `.git`
    std::optional<ImportFault> fault; ///< if set, the lists are incomplete
};

[[nodiscard]] ImportFault unreadableInFolder(const QByteArray &path, const Error &error);

} // namespace etcdscope
