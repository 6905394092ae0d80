// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/exclusions.h"
#include "app/cli/verbsource.h"
#include "core/transfer/keysource.h"

#include <QCoreApplication>
#include <QPointer>

namespace etcdscope {

class InputAccount;
class SortedFileSource;
struct InputFiles;
struct PipeCopy;

/// Reads the input of `check` or `diff` in key order, from a cluster, a snapshot, a file or a folder. It
/// reports each key, and anything that it could not read, to an InputAccount. A failure ends the subcommand.
class KeyInput final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(KeyInput)
    Q_DISABLE_COPY_MOVE(KeyInput)

public:
    struct Request
    {
        SourceRequest source = {};
        QStringList paths = {}; ///< if given, they are read instead of the cluster in `source`
        /// Each of `paths` is one value, with its path as the key. If false, there is at most one path.
        bool areValues = false;
        QByteArray folderPrefix = {}; ///< is prepended to keys from files; keys outside it are not read
        Exclusions exclusions = {};
        bool isForCheck = false; ///< for `check`, where a link in a folder is not an error
        QString stdinName = {};  ///< with `areValues`, the file name to use for `-`
    };
    [[nodiscard]] static QList<QCommandLineOption> options();
    /// Builds a Request for the paths in `arguments`, or for `source` if there are none. The detail of an
    /// error is a sentence for the user.
    [[nodiscard]] static Result<Request> requestFor(const QStringList &arguments, bool areValues,
                                                    const QCommandLineParser &parser,
                                                    const SourceRequest &source);

    /// Calls `opened` from the event loop when the input is ready. Call the other functions only after that.
    KeyInput(Request request, Console &console, InputAccount &account, std::function<void()> opened);
    ~KeyInput() override;

    [[nodiscard]] KeySpace *keySpace() const; ///< null for files
    /// The format rules, with the user's app definitions. If a definition is broken, ends the subcommand.
    [[nodiscard]] std::optional<FormatRules> rules() const;
    [[nodiscard]] const Exclusions &exclusions() const { return m_request.exclusions; }
    [[nodiscard]] KeyRanges requestedRanges() const;
    [[nodiscard]] KeyRanges readableRanges() const
    {
        return m_source ? m_source->readableRanges() : requestedRanges();
    }
    /// The key ranges that the input covers completely: a key that it lacks there does not exist.
    [[nodiscard]] KeyRanges fullyCoveredRanges() const;
    [[nodiscard]] const SourceFacts &sourceFacts() const { return m_facts; }

    /// Opens a reader for `ranges`. Read the first one with readNextPart(); later ones then use its revision.
    [[nodiscard]] std::unique_ptr<KeySource> open(const KeyRanges &ranges);
    /// Calls `take` with the next batch, without excluded keys, or with null at the end. The caller must then
    /// report a result for each value to the InputAccount.
    void readNextPart(KeySource &keys, const std::function<void(const SharedPart &)> &take);
    void fail(const TransferFailure &failure);

private:
    void openPath(const QString &path);
    void openSource(SourceRequest request);
    void listFiles();
    [[nodiscard]] SharedPart countAndFilterKeys(const SharedPart &part);
    void countUnreadFiles(const KeyRanges &ranges);
    void reportUnreadKeys(const std::function<void()> &proceed);

    const Request m_request;
    Console &m_console;
    InputAccount &m_account;
    const std::function<void()> m_opened;
    std::shared_ptr<PipeCopy> m_pipe;
    // Exactly one of the next three members is set, depending on the kind of input.
    std::unique_ptr<VerbSource> m_source;
    std::shared_ptr<const InputFiles> m_files;
    QString m_keyFile;
    QPointer<SortedFileSource> m_fileSource; // the first source that was opened for m_keyFile
    SourceFacts m_facts;
    bool m_isOpen = false;
    Call<void> m_opening;
    Call<SharedPart> m_reading;
};

} // namespace etcdscope
