// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/exclusions.h"
#include "app/cli/inputaccount.h"
#include "core/transfer/import/diskfolder.h"
#include "core/transfer/keysource.h"

#include <map>
#include <optional>

namespace etcdscope {

struct SnapshotProgress;

/// A list of files that each hold one key's value. add() reads pipes, and InputFileSource reads the rest.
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

    [[nodiscard]] static InputAccount::Omission excludedOmission();
    /// Adds a file or a pipe as `key`, or the files of a folder below `key`. It follows a symbolic link at
    /// `path`, but not links inside the folder. Blocks.
    void add(const QString &path, const QByteArray &key, const Exclusions &exclusions,
             const SnapshotProgress &progress);
    void addFolder(const QString &path, const QByteArray &prefix, const Exclusions &exclusions);
    /// Takes back a pipe whose text has no recognizable format, since a broken file would pass as plain text.
    void skipPipeOfUnknownFormat(const QByteArray &key);

    /// If set, a link or a device in a folder is an error (exit status 2). If not, it is only "not checked".
    bool needsEveryEntry = true;
    std::map<QByteArray, File> files = {};
    std::map<QByteArray, InputAccount::Omission> skipped = {}; ///< a skipped folder is one entry
    std::vector<KeyRange> listed = {};                         ///< the key ranges that the given paths cover
    std::vector<KeyRange> unknown = {}; ///< the ranges of skipped files, where keys may or may not exist
    QString fault = {};                 ///< why a folder could not be listed; if set, `files` is incomplete

private:
    void addPipe(const QString &path, const QByteArray &key, const SnapshotProgress &progress);
    [[nodiscard]] InputAccount::Omission omissionOfEntry(DiskFolder::Type type) const;
    void skip(const QByteArray &key, const InputAccount::Omission &omission);
};

/// Reads the files whose keys lie in `ranges`, in key order. An unreadable file does not fail the source, but
/// is counted as skipped in the InputAccount.
class InputFileSource final : public KeySource
{
public:
    InputFileSource(std::shared_ptr<const InputFiles> files, KeyRanges ranges, InputAccount &account);

    [[nodiscard]] Call<SharedPart> next() override;

private:
    const std::shared_ptr<const InputFiles> m_files;
    const KeyRanges m_ranges;
    InputAccount &m_account;
    std::map<QByteArray, InputFiles::File>::const_iterator m_next;
};

} // namespace etcdscope
