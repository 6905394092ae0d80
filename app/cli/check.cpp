// SPDX-License-Identifier: Apache-2.0
#include "app/cli/filekind.h"
#include "app/cli/inputaccount.h"
#include "app/cli/keyinput.h"
#include "app/cli/keyverbs.h"
#include "app/cli/spool.h"
#include "core/base/async/onworker.h"
#include "core/base/files/filepaths.h"
#include "core/base/printable.h"
#include "core/kubernetes/objectcheck.h"
#include "core/kubernetes/prefixscan.h"
#include "core/transfer/appsource.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/import/recognition.h"
#include "core/transfer/problemscan.h"
#include "ui/text/format.h"
#include "ui/text/kubernetes/objectfaulttext.h"
#include "ui/text/problemtext.h"

#include <QCommandLineParser>
#include <QProcessEnvironment>
#include <QSet>

#include <algorithm>
#include <array>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Runs `etcdscope check`: validates all values, and then any Kubernetes objects at the same revision.
class CheckRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Check)

public:
    CheckRun(const QCommandLineParser &parser, KeyInput::Request request, Console &console)
        : m_isJson(parser.isSet(u"json"_s))
        , m_isStrict(parser.isSet(u"strict"_s))
        , m_isQuiet(parser.isSet(u"quiet"_s))
        , m_console(console)
        , m_account(parser, console)
        , m_input(std::move(request), console, m_account, [this] { start(); })
    {
    }

private:
    void start()
    {
        const std::optional<FormatRules> rules = m_input.rules();
        if (!rules)
            return;
        m_rules = *rules;
        if (m_input.keySpace())
            m_account.requireKeyWithPrefix();
        m_keys = std::make_unique<AppSource>(m_input.open(m_input.readableRanges()),
                                             SourceChoice{.ranges = m_input.fullyCoveredRanges()},
                                             m_input.keySpace(), m_rules);
        m_console.showProgress([this] { return tr("Keys checked: %1").arg(formatNumber(m_read)); });
        checkNextBatchOfKeys();
    }

    void checkNextBatchOfKeys()
    {
        m_input.readNextPart(*m_keys, [this](const SharedPart &part) {
            if (!part)
                return m_prefixes.isEmpty() ? finishWithSummary() : checkObjects();
            m_read += part->keys.size();
            const CheckMode mode{.isFile = !m_input.keySpace(), .isStrict = m_isStrict};
            const auto work = [part, mode, rules = m_rules.withAppProblems(m_keys->problems()),
                               known = m_prefixes] {
                return std::pair(ProblemScan::of(part->keys, rules, mode), withPrefixesIn(part->keys, known));
            };
            m_working = onWorker(this, work, [this](const std::pair<ProblemScan, QByteArrayList> &found) {
                countResults(found.first);
                m_prefixes = found.second;
                QByteArray text;
                for (const auto &[key, problem] : found.first.rows)
                    text += recordAndFormatProblem(key, checkId(problem.kind), ProblemText::sentence(problem),
                                                   problem.line);
                printThen(m_console, text, ExitStatus::Warning, [this] { checkNextBatchOfKeys(); });
            });
        });
    }

    void countResults(const ProblemScan &scan)
    {
        m_account.addPassed(scan.passed);
        const qsizetype before = m_failed.size();
        for (const auto &[key, problem] : scan.rows)
            m_failed += key;
        m_account.addFailed(m_failed.size() - before);
        for (const auto &[key, problem] : scan.unchecked) {
            const QString reason = problem.app.cause == AppFinding::Cause::Unread
                                       ? tr("Not checked: other keys of its app were not read.")
                                       : ProblemText::sentence(problem);
            m_account.addSkipped(key, {InputAccount::Omission::Cause::NoVerdict, reason});
            m_hasEncrypted = m_hasEncrypted || problem.error.problem == DecodingProblem::Encrypted;
        }
    }

    /// Counts the objects that a finding concerns as failed. Returns false if --exclude matches them all.
    [[nodiscard]] bool markObjectsAsFailed(const ObjectFinding &finding)
    {
        // A missing namespace has no key of its own, so the objects in it are counted.
        const bool isOfContents = finding.fault == ObjectFault::NamespaceGone;
        QByteArrayList keys = isOfContents ? finding.contents.listed : QByteArrayList{finding.key};
        keys.removeIf([this](const QByteArray &key) { return m_input.exclusions().matches(key); });
        const qsizetype before = m_failed.size();
        for (const QByteArray &key : std::as_const(keys)) {
            if (!m_failed.contains(key))
                m_account.changeToFailed(key);
            m_failed += key;
        }
        if (isOfContents && m_failed.size() > before)
            m_account.movePassedToFailed(finding.contents.count - finding.contents.listed.size());
        return !keys.isEmpty();
    }

    void checkObjects()
    {
        m_objects = std::make_unique<ObjectCheck>(
            ObjectCheck::Source{[this](const KeyRanges &ranges, Position) { return m_input.open(ranges); },
                                m_input.fullyCoveredRanges(),
                                m_input.sourceFacts().completeness != Completeness::Complete},
            ObjectCheck::Options{m_prefixes, m_rules.encryptionKeys()});
        connect(m_objects.get(), &Job::finished, this, [this] {
            if (const std::optional<TransferFailure> &failure = m_objects->failure())
                return m_input.fail(*failure);
            const ObjectReport &report = m_objects->report();
            QByteArray text;
            if (const std::optional<EncryptionFileFlaw> &flaw = report.fileFlaw)
                text += recordAndFormatProblem({}, "encryption-config", ObjectFaultText::summary(*flaw),
                                               flaw->line);
            for (const CappedList<ObjectFinding> &findings : report.faults) {
                const qsizetype before = m_failed.size();
                for (const ObjectFinding &one : findings.listed) {
                    if (markObjectsAsFailed(one))
                        text += recordAndFormatProblem(
                            one.key, objectCheckId(one.fault),
                            ObjectFaultText::title(one.fault) + u": "_s + ObjectFaultText::summary(one), 0);
                }
                // `findings.listed` is capped. Count the unlisted objects as failed too, unless all listed
                // ones were counted before: then the unlisted ones probably were as well.
                if (m_failed.size() > before)
                    m_account.movePassedToFailed(findings.count - findings.listed.size());
                if (findings.count > findings.listed.size())
                    printUnlessQuiet(tr("%1: only %2 of %3 are listed.")
                                         .arg(ObjectFaultText::title(findings.listed.first().fault),
                                              formatNumber(findings.listed.size()),
                                              formatNumber(findings.count)));
            }
            if (report.lacksNamespaces)
                printUnlessQuiet(
                    tr("Namespaces could not be read, so the check for missing namespaces was skipped."));
            printThen(m_console, text, ExitStatus::Warning, [this] { finishWithSummary(); });
        });
    }

    [[nodiscard]] QByteArray recordAndFormatProblem(const QByteArray &key, const QByteArray &check,
                                                    const QString &sentence, qint64 line)
    {
        m_hasProblems = true;
        if (m_isQuiet)
            return {};
        if (!m_isJson) {
            const QString message =
                line > 0 ? tr("Line %1: %2").arg(QString::number(line), sentence) : sentence;
            return printable(key).toUtf8() + '\t' + check + '\t' + printable(message.toUtf8()).toUtf8() +
                   '\n';
        }
        QByteArray json = "{";
        appendExportedBytes(json, "key", key);
        appendExportedBytes(json += ',', "check", check);
        appendExportedBytes(json += ',', "message", sentence.toUtf8());
        return json + R"(,"line":)" + (line > 0 ? QByteArray::number(line) : "null"_ba) + "}\n";
    }

    void printUnlessQuiet(const QString &sentence)
    {
        if (!m_isQuiet)
            m_console.printNote(sentence);
    }

    void finishWithSummary()
    {
        using enum ImportFormat;
        if (m_hasEncrypted && !m_rules.encryptionKeys())
            printUnlessQuiet(tr("To check encrypted values, add --encryption-config."));
        constexpr std::array configFormats{Json, Yaml, Toml, Ini, Env, Properties};
        if (std::ranges::count(configFormats, m_input.sourceFacts().import.used.format) > 0)
            printUnlessQuiet(
                tr("The file was read as a list of keys. To check it as one value, add --files."));
        m_account.finishWithSummary(tr("%1 in total: %2 checked, %3 failed, %4 not checked."), m_hasProblems);
    }

    const bool m_isJson;
    const bool m_isStrict;
    const bool m_isQuiet;
    Console &m_console;
    InputAccount m_account;
    KeyInput m_input;
    FormatRules m_rules;
    std::unique_ptr<AppSource> m_keys;
    std::unique_ptr<ObjectCheck> m_objects;
    QByteArrayList m_prefixes;
    QSet<QByteArray> m_failed;
    qint64 m_read = 0;
    Call<void> m_working;
    bool m_hasProblems = false;
    bool m_hasEncrypted = false;
};

/// Whether the path is a snapshot, a data directory or an export, which must not be checked as one value.
bool isDumpOfKeys(const QString &argument)
{
    using enum RecognisedFile::Kind;
    const QString path = pathOfArgument(argument);
    if (spoolingOf(path)) // a pipe can be read only once
        return false;
    const RecognisedFile::Kind kind = recogniseFile(path).kind;
    if (kind != Keys)
        return kind == Snapshot || kind == DataDirectory;
    // Count only unmistakable dumps. Any JSON file may look like an export without a header, and refusing it
    // would break a git hook that passes all changed files to `check`.
    const QByteArray head = TextInput(path).peek(64 * 1024);
    const std::optional<ImportFormat> format = recogniseFormat(head, path);
    return head.startsWith(R"({"format":"etcdscope-export")") || format == ImportFormat::EtcdctlJson ||
           format == ImportFormat::V2Dump;
}

StartedVerb startCheck(const QCommandLineParser &parser, Console &console)
{
    const QStringList paths = parser.positionalArguments().mid(1);
    const Result<SourceRequest> source = readSourceOptions(
        parser, paths.isEmpty() ? QProcessEnvironment::systemEnvironment() : QProcessEnvironment());
    const bool hasFilesOption = parser.isSet(u"files"_s);
    Result<KeyInput::Request> request =
        source ? KeyInput::requestFor(paths, hasFilesOption || paths.size() > 1, parser, *source)
               : source.error();
    if (paths.contains(QString()) ||
        (paths.isEmpty() ? hasFilesOption : isSourceGiven(parser, {}) || parser.isSet(u"rev"_s)))
        request = Error::local(CheckRun::tr("Give either files and folders, or the options of a source."));
    else if (paths.size() > 1 && !hasFilesOption && std::ranges::any_of(paths, isDumpOfKeys))
        request = Error::local(CheckRun::tr(
            "Give a snapshot or an export alone. To check each file as one value, add --files."));
    else if (parser.isSet(u"stdin-name"_s) && !(hasFilesOption && paths.contains(u"-"_s)))
        request = Error::local(CheckRun::tr("--stdin-name needs --files, and - as a PATH."));
    if (!request)
        return request.error();
    request->isForCheck = true;
    request->stdinName = parser.value(u"stdin-name"_s);
    return {std::make_unique<CheckRun>(parser, std::move(*request), console)};
}

} // namespace

Verb checkVerb()
{
    const QList<QCommandLineOption> own{
        {u"files"_s, CheckRun::tr("Checks each file as one value, with its path as the key.")},
        {u"stdin-name"_s, CheckRun::tr("With --files, the file name for -. Its extension gives the format."),
         u"NAME"_s},
        {{u"q"_s, u"quiet"_s},
         CheckRun::tr("Prints no problems. The exit status says whether there are any.")},
        {u"strict"_s,
         CheckRun::tr("Also fails for values that cannot be checked, and for comments in .json.")},
        {u"json"_s, CheckRun::tr("Prints one JSON object per line.")},
        InputAccount::summaryOption(),
        encryptionOption()};
    return {.name = u"check"_s,
            .arguments = u"[PATH...]"_s,
            .summary = CheckRun::tr("Prints the problems of values and Kubernetes objects."),
            .details =
                u"  etcdscope check --files app.json config/ --exclude '*.md'\n\n"_s +
                CheckRun::tr(
                    "One PATH is a folder of files, an export or a snapshot. Several imply --files.\nExit "
                    "status: 0 if there is no problem, 1 if there are some, 2 after an error or if some keys "
                    "could not be read."),
            .options = own + KeyInput::options() + sourceOptions(),
            .start = startCheck};
}

} // namespace etcdscope
