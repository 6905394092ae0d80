// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/console.h"
#include "app/verbs/verbs.h"
#include "app/verbs/verbsource.h"
#include "core/transfer/keysource.h"
#include "core/values/secretrules.h"

#include <QCoreApplication>

namespace etcdscope {

// The subcommands get, diff and check, and what they share. docs/command-line.md describes them.
[[nodiscard]] Verb getVerb();
[[nodiscard]] Verb diffVerb();
[[nodiscard]] Verb checkVerb();

/// Writes UTF-8, or any bytes unless the output is a terminal, and then calls `proceed`. If the reader has
/// closed the pipe, the subcommand ends quietly with `ifClosed`.
[[nodiscard]] Call<Console::Reader> printThen(Console &console, const QByteArray &bytes, ExitStatus ifClosed,
                                              const std::function<void()> &proceed);
/// For a terminal, makes the text printable() but keeps spaces, tabs and line feeds.
[[nodiscard]] QByteArray safeLines(const Console &console, const QByteArray &text);
/// Adds the user's app definitions, and says which files are skipped.
[[nodiscard]] FormatRules withUserDefinitions(FormatRules rules, Console &console);
/// Adds the secrets of `patterns`, and those of the rules' apps. A subcommand recognizes no app, so any
/// folder may be an app's.
[[nodiscard]] FormatRules withSecrets(FormatRules rules, SecretPatterns patterns, bool reveals = false);

/// The keys of a cluster, a snapshot, a file or a folder, in byte order. A failure ends the subcommand.
class KeyInput final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(KeyInput)

public:
    struct Request
    {
        SourceRequest source = {};
        QString file = {}; ///< or a folder; if set, `source` only gives prefixes and encryption keys
        QByteArray folderPrefix = {};
    };
    [[nodiscard]] static QCommandLineOption folderPrefixOption();
    /// Tells a snapshot, a file of keys and a folder by their content. The detail of an error is a sentence.
    [[nodiscard]] static Result<Request> requestFor(const QString &argument, const QCommandLineParser &parser,
                                                    const SourceRequest &options);

    /// Calls `opened` from the event loop. The other functions need that.
    KeyInput(Request request, Console &console, const std::function<void()> &opened);

    [[nodiscard]] KeySpace *keySpace() const; ///< null for a file
    [[nodiscard]] FormatRules rules() const;
    [[nodiscard]] KeyRanges requested() const;
    [[nodiscard]] KeyRanges readable() const { return m_source ? m_source->ranges() : requested(); }
    [[nodiscard]] const SourceFacts &facts() const { return m_facts; } ///< of the last read()
    /// Sentences about keys of `ranges` that read() has missed.
    [[nodiscard]] QStringList gaps(const KeyRanges &ranges) const;

    /// After a read(), the source is at the same revision.
    [[nodiscard]] std::unique_ptr<KeySource> open(const KeyRanges &ranges) const;
    /// Passes on the next part of a source from open(), or null at its end.
    void read(KeySource &keys, const std::function<void(const SharedPart &)> &take);
    void fail(const TransferFailure &failure);

private:
    const Request m_request;
    Console &m_console;
    std::unique_ptr<VerbSource> m_source;
    SourceFacts m_facts;
    Call<SharedPart> m_reading;
};

} // namespace etcdscope
