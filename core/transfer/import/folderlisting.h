// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/diskfolder.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>

#include <atomic>
#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// What a folder has, and the keys that it stands for. No value is read.
struct FolderListing
{
    static constexpr qsizetype maxEntries = 100'000;     ///< files and folders
    static constexpr qint64 maxBytes = 64 * 1024 * 1024; ///< of a value, and of a key

    struct Item
    {
        QByteArray path;
        QByteArray key;
        DiskFolder::Status status;
    };

    using Filter = std::function<bool(const Item &)>;

    /// Blocks. Once `isCancelled` is set, it ends soon with a fault. What `isLeftOut` accepts is `skipped`
    /// too.
    [[nodiscard]] static FolderListing of(const DiskFolder &folder,
                                          const std::atomic<bool> *isCancelled = nullptr,
                                          const Filter &isLeftOut = {});

    std::vector<Item> files;          ///< in byte order of their keys, which all differ
    std::vector<Item> folders;        ///< each before those inside it
    std::vector<Item> skipped;        ///< links, pipes, devices, and whatever is called `.git`
    std::optional<ImportFault> fault; ///< then the lists are incomplete
};

/// Returns the fault for a file or folder that cannot be read.
[[nodiscard]] ImportFault unreadableInFolder(const QByteArray &path, const Error &error);

} // namespace etcdscope
