// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/exclusions.h"
#include "app/verbs/verbsource.h"
#include "core/transfer/keysource.h"

#include <QCoreApplication>
#include <QPointer>

namespace etcdscope {

class InputAccount;
class SortedFileSource;
struct InputFiles;
struct PipeCopy;
struct SnapshotProgress;

/// The keys of a cluster, a snapshot, a file or a folder, in byte order. It enters every key that it meets in
/// an InputAccount, and everything that it could not read. A failure ends the subcommand.
class KeyInput final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(KeyInput)
    Q_DISABLE_COPY_MOVE(KeyInput)

public:
    struct Request
    {
        SourceRequest source = {};
        QStringList paths = {}; ///< if there are some, `source` only gives prefixes and encryption keys
        bool areValues =
            false; ///< each file is a value, with its path as the key; otherwise there is one path
        QByteArray folderPrefix = {}; ///< is put before the keys of files; other keys are of no interest
        Exclusions exclusions = {};
        bool isForCheck = false; ///< then a link in a folder leaves the input complete
        QString stdinName = {};  ///< with `areValues`, the path that `-` stands for
    };
    /// --folder-prefix and --exclude.
    [[nodiscard]] static QList<QCommandLineOption> options();
    /// Without `arguments`, the request is for `source`. The detail of an error is a sentence.
    [[nodiscard]] static Result<Request> requestFor(const QStringList &arguments, bool areValues,
                                                    const QCommandLineParser &parser,
                                                    const SourceRequest &source);

    /// Calls `opened` from the event loop. The other functions need that. `account` is borrowed.
    KeyInput(Request request, Console &console, InputAccount &account, std::function<void()> opened);
    ~KeyInput() override;

    [[nodiscard]] KeySpace *keySpace() const; ///< null for files
    /// With the user's app definitions. If one is broken, it ends the subcommand instead.
    [[nodiscard]] std::optional<FormatRules> rules() const;
    [[nodiscard]] const Exclusions &exclusions() const { return m_request.exclusions; }
    [[nodiscard]] KeyRanges requested() const;
    [[nodiscard]] KeyRanges readable() const { return m_source ? m_source->ranges() : requested(); }
    /// Where a key that was not read does not exist: readable(), without files that were not given.
    [[nodiscard]] KeyRanges known() const;
    [[nodiscard]] const SourceFacts &facts() const { return m_facts; } ///< of the last read()

    /// The first source is the one for read(). After a read(), another is at the same revision.
    [[nodiscard]] std::unique_ptr<KeySource> open(const KeyRanges &ranges);
    /// Passes on the next part without its excluded keys, or null at the end. The caller owes the account a
    /// result for each value.
    void read(KeySource &keys, const std::function<void(const SharedPart &)> &take);
    void fail(const TransferFailure &failure);

private:
    void openPath(const QString &path);
    void openSource(SourceRequest request);
    void listFiles();
    [[nodiscard]] SharedPart enter(const SharedPart &part);
    void enterUnreadFiles(const KeyRanges &ranges);
    void enterGaps(const std::function<void()> &proceed);

    const Request m_request;
    Console &m_console;
    InputAccount &m_account;
    const std::function<void()> m_opened;
    std::shared_ptr<PipeCopy> m_pipe;
    std::shared_ptr<SnapshotProgress> m_listing; // cancels the reading of pipes in listFiles()
    // One of the next three is set.
    std::unique_ptr<VerbSource> m_source;
    std::shared_ptr<const InputFiles> m_files;
    QString m_keyFile;
    QPointer<SortedFileSource> m_fileSource; // the first source of m_keyFile
    SourceFacts m_facts;
    bool m_isOpen = false;
    bool m_hasKeys = false;
    Call<void> m_opening;
    Call<SharedPart> m_reading;
};

} // namespace etcdscope
