// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/transfer/import/diskfolder.h"
#include "core/transfer/import/folderlisting.h"
#include "core/transfer/keysource.h"
#include "core/values/content/secrets/valueexit.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// The work of an export into a folder, and how much of it is done. Paths are relative to the folder.
struct FolderPlan
{
    qint64 keys = 0;        ///< the keys that have a file after the export
    qint64 expiring = 0;    ///< keys with a lease or TTL; they get no file, which would make them permanent
    qint64 directories = 0; ///< empty v2 directories, which get no file
    qint64 skipped = 0;     ///< links, pipes and devices in the folder, which are left alone
    qint64 created = 0;
    QByteArrayList replaced = {}; ///< files whose content differs from the key's value
    QByteArrayList unmatched =
        {}; ///< files within the exported ranges for which no key exists, or only an expiring one
    /// False if the source is a damaged database, which may have lost the keys of the `unmatched` files.
    bool mayDelete = true;

    qint64 written = 0;
    qint64 deleted = 0;
    ValueExit exit = {}; ///< counts the exported values that contain secrets, for a warning

    [[nodiscard]] qint64 writes() const { return created + replaced.size(); }
};

/// Writes one file for each key into a folder, in two passes. compare() gets all keys and changes nothing.
/// write() then gets the same keys and writes those that differ. If a key already has a file, that file keeps
/// its name. All functions block, and only one worker at a time may use the object. After a failure it cannot
/// continue.
class FolderWriter final
{
public:
    using Failure = std::optional<TransferFailure>;

    struct Order
    {
        QString path;           ///< the folder, which must exist
        QByteArray prefix = {}; ///< the common prefix of the keys, which is left out of the file names
        /// Whether the export would include `key` if it existed. Only the file of such a key can be reported
        /// in FolderPlan::unmatched. Null means all keys.
        std::function<bool(const QByteArray &key)> isListed = {};
        FormatRules rules = {}; ///< for finding the secrets that FolderPlan::exit counts
    };

    explicit FolderWriter(Order order);

    void forbidDeleting() { m_plan.mayDelete = false; }

    // The next four functions return early once `stop` is set. Call compare() with a
    // null part after the last keys. The file of a key in SourcePart::leftOut is neither written nor deleted.

    [[nodiscard]] Failure compare(const SourcePart *part, const StopToken &stop);
    [[nodiscard]] Failure write(const SourcePart &part, const StopToken &stop);
    [[nodiscard]] Failure deleteUnmatched(const StopToken &stop);
    /// Waits until all that was written and deleted is on the disk. Call it last.
    [[nodiscard]] Failure flush(const StopToken &stop) const;

    [[nodiscard]] const FolderPlan &plan() const { return m_plan; }

private:
    struct Target
    {
        QByteArray path;
        DiskFolder::Existing existing = DiskFolder::Existing::Refuse;
    };

    /// Records that the key exists, and returns its file, or null if it has none. `key` has no prefix.
    const FolderListing::Item *markKeyAsExisting(const QByteArray &key);
    [[nodiscard]] Failure compareKey(const SourcePart &part, qsizetype i);
    [[nodiscard]] Failure finishPlan();

    const Order m_order;
    const DiskFolder m_folder;
    std::optional<FolderListing> m_listing;
    std::vector<bool> m_hasKey; // for each file of m_listing, whether its key exists
    QByteArrayList m_newKeys;
    QHash<QByteArray, Target> m_targets; // the files to write, by key without the prefix
    FolderPlan m_plan;
};

} // namespace etcdscope
