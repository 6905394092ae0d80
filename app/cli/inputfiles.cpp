// SPDX-License-Identifier: Apache-2.0
#include "app/cli/inputfiles.h"

#include "app/cli/spool.h"
#include "core/base/async/onworker.h"
#include "core/base/files/filepaths.h"
#include "core/transfer/import/filenames.h"
#include "core/transfer/import/folderlisting.h"
#include "core/values/validation/validator.h"
#include "ui/text/format.h"
#include "ui/text/importfaulttext.h"

#include <QFileInfo>

namespace etcdscope {

using namespace Qt::StringLiterals;
using Cause = InputAccount::Omission::Cause;

namespace {

/// Whether the file belongs to git. Pass a file's path, not its key: a real etcd key named `.gitignore` is
/// exported under an escaped file name, and must still be read.
bool isGitFile(QByteArrayView path)
{
    static const Exclusions names(gitFileNames());
    return names.matches(path);
}

InputAccount::Omission gitFile()
{
    return {Cause::Chosen, InputFiles::tr("Left out: it belongs to git.")};
}

InputAccount::Omission irregularFile()
{
    return {Cause::Unread, InputFiles::tr("Not read: it is not a regular file.")};
}

Result<QByteArray> readValue(const InputFiles::File &file)
{
    Result<QByteArray> value = file.piped ? Result<QByteArray>(*file.piped)
                                          : file.folder.read(file.path, FolderListing::maxBytes + 1);
    if (value && value->size() > FolderListing::maxBytes)
        return Error::local(InputFiles::tr("it is larger than %1").arg(formatSize(FolderListing::maxBytes)));
    return value;
}

} // namespace

InputAccount::Omission InputFiles::excludedOmission()
{
    return {Cause::Chosen, tr("Left out: it matches --exclude.")};
}

void InputFiles::skip(const QByteArray &key, const InputAccount::Omission &omission)
{
    skipped[key] = omission;
    unknown.insert(unknown.end(), {KeyRange::single(key), KeyRange::prefix(key + '/')});
}

void InputFiles::add(const QString &path, const QByteArray &key, const Exclusions &exclusions,
                     const SnapshotProgress &progress)
{
    const QFileInfo target(realPath(path));
    if (isGitFile(key)) {
        skipped[key] = gitFile();
    } else if (exclusions.matches(key)) {
        skip(key, excludedOmission());
    } else if (spoolingOf(path)) {
        addPipe(path, key, progress);
    } else if (target.isDir()) {
        addFolder(path, key.isEmpty() || key.endsWith('/') ? key : QByteArray(key + '/'), exclusions);
    } else if (target.isFile()) {
        files.insert({key, {DiskFolder(target.path()), target.fileName().toUtf8()}});
        listed.push_back(KeyRange::single(key));
    } else {
        skip(key, QFileInfo::exists(path)
                      ? irregularFile()
                      : InputAccount::Omission{Cause::Unread, tr("Not read: it was not found.")});
    }
}

void InputFiles::addPipe(const QString &path, const QByteArray &key, const SnapshotProgress &progress)
{
    if (files.contains(key))
        return;
    const Result<QByteArray> value = readPipe(path, FolderListing::maxBytes + 1, progress);
    if (!value)
        return skip(key, {Cause::Unread, tr("Not read: %1.").arg(value.error().detail)});
    if (value->isEmpty()) // the command that writes to the pipe has probably failed
        return skip(key, {Cause::Unread, tr("Not read: the pipe is empty.")});
    files.insert({key, {DiskFolder(path), {}, *value}});
    listed.push_back(KeyRange::single(key));
}

void InputFiles::skipPipeOfUnknownFormat(const QByteArray &key)
{
    const auto file = files.find(key);
    if (file == files.end() || !file->second.piped)
        return;
    const ValidationResult result =
        validate({.value = *file->second.piped, .encoding = {.key = key}, .mode = {.isFile = true}});
    if (result.syntax != TextSyntax::Plain)
        return;
    files.erase(file);
    skip(key,
         {Cause::Unread, tr("Not checked: its format is unknown. Pass it as - with --stdin-name, such as "
                            "--stdin-name app.yaml.")});
}

InputAccount::Omission InputFiles::omissionOfEntry(DiskFolder::Type type) const
{
    if (needsEveryEntry)
        return irregularFile();
    return {Cause::NoVerdict,
            type == DiskFolder::Type::Link
                ? tr("Not checked: it is a link. To check its target, name it after --files.")
                : tr("Not checked: it is not a regular file.")};
}

void InputFiles::addFolder(const QString &path, const QByteArray &prefix, const Exclusions &exclusions)
{
    const DiskFolder folder(path);
    const auto isLeftOut = [&](const FolderListing::Item &item) {
        return isGitFile(item.path) || exclusions.matches(QByteArray(prefix + item.key));
    };
    const FolderListing listing = FolderListing::of(folder, {}, isLeftOut);
    if (listing.fault)
        fault = path + u": "_s + importFaultText(*listing.fault);
    for (const FolderListing::Item &item : listing.files)
        files.insert(files.end(), {prefix + item.key, {folder, item.path}});
    for (const FolderListing::Item &item : listing.skipped) {
        if (!isGitFile(item.path))
            skip(prefix + item.key, isLeftOut(item) ? excludedOmission() : omissionOfEntry(item.status.type));
        else if (!files.contains(prefix + item.key))
            skipped[prefix + item.key] = gitFile();
    }
    listed.push_back(KeyRange::prefix(prefix));
}

InputFileSource::InputFileSource(std::shared_ptr<const InputFiles> files, KeyRanges ranges,
                                 InputAccount &account)
    : m_files(std::move(files))
    , m_ranges(std::move(ranges))
    , m_account(account)
    , m_next(m_files->files.begin())
{
}

Call<SharedPart> InputFileSource::next()
{
    if (m_next == m_files->files.end())
        return answered<SharedPart>(SharedPart());
    struct Read
    {
        decltype(m_next) next;
        std::shared_ptr<SourcePart> part = std::make_shared<SourcePart>();
        std::map<QByteArray, QString> errors = {};
    };
    const auto work = [files = m_files, ranges = m_ranges, first = m_next] {
        constexpr qsizetype maxKeys = 1'000;
        constexpr qsizetype maxBytes = 1024 * 1024;
        Read read{first};
        EntryBatch &keys = read.part->keys;
        for (; read.next != files->files.end() && keys.size() < maxKeys && keys.byteSize() < maxBytes;
             ++read.next) {
            const auto &[key, file] = *read.next;
            if (!ranges.contains(key))
                continue;
            if (const Result<QByteArray> value = readValue(file))
                keys.append(key, *value, {.kind = Entry::Kind::Value});
            else
                read.errors[key] = value.error().detail;
        }
        read.part->seconds.resize(size_t(keys.size()));
        return read;
    };
    return onWorker<Read>(this, work).transform([this](const Result<Read> &read) {
        m_next = read->next;
        m_account.addToTotal(qint64(read->errors.size()));
        for (const auto &[key, detail] : read->errors)
            m_account.addSkipped(key, {Cause::Unread, InputFiles::tr("Not read: %1.").arg(detail)});
        return Result<SharedPart>(read->part);
    });
}

} // namespace etcdscope
