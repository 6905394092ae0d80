// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/exclusions.h"
#include "app/verbs/inputaccount.h"
#include "core/transfer/import/diskfolder.h"
#include "core/transfer/keysource.h"

#include <map>
#include <optional>

namespace etcdscope {

struct SnapshotProgress;

/// Files that each hold the value of one key. Only pipes are read yet.
struct InputFiles
{
    Q_DECLARE_TR_FUNCTIONS(InputFiles)

public:
    struct File
    {
        DiskFolder folder;
        QByteArray path;
        std::optional<QByteArray> piped = {}; ///< the value itself, if it came from a pipe
    };

    [[nodiscard]] static InputAccount::Omission excluded();
    /// Adds a file or a pipe as `key`, or the files of a folder below `key`. A link is followed only if it is
    /// `path` itself. Blocks.
    void add(const QString &path, const QByteArray &key, const Exclusions &exclusions,
             const SnapshotProgress &progress);
    /// Adds the files of a folder with `prefix` before their paths. Blocks.
    void addFolder(const QString &path, const QByteArray &prefix, const Exclusions &exclusions);

    bool needsEveryEntry = true; ///< a link or a device in a folder makes the input incomplete
    std::map<QByteArray, File> files = {};
    std::map<QByteArray, InputAccount::Omission> skipped = {}; ///< a folder among them is not entered
    std::vector<KeyRange> listed = {};                         ///< the keys that the paths stand for
    std::vector<KeyRange> unknown = {}; ///< those of them that are skipped, but may be in the cluster
    QString fault = {};                 ///< why a folder cannot be listed; then the rest is incomplete

private:
    void addPipe(const QString &path, const QByteArray &key, const SnapshotProgress &progress);
    [[nodiscard]] InputAccount::Omission omissionOfEntry(DiskFolder::Type type) const;
    void skip(const QByteArray &key, const InputAccount::Omission &omission);
};

/// Reads the files within some ranges, in byte order of their keys. A file that cannot be read is no error of
/// the source, but is entered in the account.
class InputFileSource final : public KeySource
{
public:
    /// `account` is borrowed.
    InputFileSource(std::shared_ptr<const InputFiles> files, KeyRanges ranges, InputAccount &account);

    [[nodiscard]] Call<SharedPart> next() override;

private:
    const std::shared_ptr<const InputFiles> m_files;
    const KeyRanges m_ranges;
    InputAccount &m_account;
    std::map<QByteArray, InputFiles::File>::const_iterator m_next;
};

} // namespace etcdscope
