// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/diskfolder.h"
#include "core/transfer/import/folderlisting.h"
#include "core/transfer/keysource.h"
#include "core/values/valueexit.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>
#include <QString>

#include <atomic>
#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// What an export into a folder has to do, and how much of that is done. The lists have paths below the
/// folder.
struct FolderPlan
{
    qint64 keys = 0;        ///< that have a file afterwards
    qint64 expiring = 0;    ///< of these; a file has no lease or time to live
    qint64 directories = 0; ///< empty ones of v2, which get no file
    qint64 skipped = 0;     ///< links, pipes and devices in the folder, which are left alone
    qint64 created = 0;
    QByteArrayList replaced = {};  ///< files with other bytes than their keys
    QByteArrayList unmatched = {}; ///< files whose keys would be exported, but do not exist
    bool mayDelete = true; ///< false if the source is salvaged: the keys of `unmatched` may only be lost

    qint64 written = 0;
    qint64 deleted = 0;
    ValueExit exit = {}; ///< of all `keys`

    [[nodiscard]] qint64 writes() const { return created + replaced.size(); }
};

/// Makes a folder have a file for each key. It first compares all keys with the folder, which changes
/// nothing, and then gets the same keys again and writes those that differ. A key that has a file keeps it,
/// whatever its name is. All functions block; one worker at a time uses the object. After a failure it cannot
/// go on.
class FolderWriter final
{
public:
    using Failure = std::optional<TransferFailure>;

    struct Order
    {
        QString path;           ///< of a folder that exists
        QByteArray prefix = {}; ///< of all keys; it is no part of the files' names
        /// Whether the source would give this key if it existed. Otherwise its file is not unmatched. Null =
        /// yes.
        std::function<bool(const QByteArray &key)> isListed = {};
        FormatRules rules = {}; ///< for FolderPlan::exit
    };

    explicit FolderWriter(Order order);

    /// deleteUnmatched() does nothing from now on.
    void forbidDeleting() { m_plan.mayDelete = false; }

    // With `isStopped` set, these end soon. A null part is the end of the keys. The file of a key in
    // SourcePart::leftOut is left alone.

    [[nodiscard]] Failure compare(const SourcePart *part, const std::atomic<bool> &isStopped);
    [[nodiscard]] Failure write(const SourcePart &part, const std::atomic<bool> &isStopped);
    [[nodiscard]] Failure deleteUnmatched(const std::atomic<bool> &isStopped);

    [[nodiscard]] const FolderPlan &plan() const { return m_plan; }

private:
    struct Target
    {
        QByteArray path;
        DiskFolder::Existing existing = DiskFolder::Existing::Refuse;
    };

    /// Notes that the key exists, and returns its file; null if it has none. `key` is without the prefix.
    const FolderListing::Item *noteKey(const QByteArray &key);
    [[nodiscard]] Failure compareKey(const SourcePart &part, qsizetype i);
    [[nodiscard]] Failure finishPlan();

    const Order m_order;
    const DiskFolder m_folder;
    std::optional<FolderListing> m_listing;
    std::vector<bool> m_hasKey; // for each file of the listing
    QByteArrayList m_newKeys;
    QHash<QByteArray, Target> m_targets; // by the keys without the prefix
    FolderPlan m_plan;
};

} // namespace etcdscope
