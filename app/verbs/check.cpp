// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/keyverbs.h"
#include "core/base/onworker.h"
#include "core/base/printable.h"
#include "core/objects/objectcheck.h"
#include "core/objects/prefixscan.h"
#include "core/transfer/appsource.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/problemscan.h"
#include "ui/text/format.h"
#include "ui/text/objects/objectfaulttext.h"
#include "ui/text/problemtext.h"
#include "ui/text/query/querysentences.h"

#include <QCommandLineParser>
#include <QProcessEnvironment>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Validates all values, and notes where API servers keep objects. Then it checks those at the same revision.
class CheckRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Check)

public:
    CheckRun(const QCommandLineParser &parser, KeyInput::Request request, Console &console)
        : m_isJson(parser.isSet(u"json"_s))
        , m_console(console)
        , m_input(std::move(request), console, [this] { start(); })
    {
    }

private:
    void start()
    {
        const SourceChoice choice{.ranges = m_input.readable()};
        m_rules = m_input.rules();
        m_keys =
            std::make_unique<AppSource>(m_input.open(choice.ranges), choice, m_input.keySpace(), m_rules);
        m_console.showProgress([this] { return tr("Keys checked: %1").arg(formatNumber(m_tally.searched)); });
        readNext();
    }

    void readNext()
    {
        m_input.read(*m_keys, [this](const SharedPart &part) {
            if (!part)
                return m_prefixes.isEmpty() ? conclude() : checkObjects();
            const auto work = [part, rules = m_rules.withAppProblems(m_keys->problems()),
                               known = m_prefixes] {
                return std::pair(ProblemScan::of(part->keys, rules), withPrefixesIn(part->keys, known));
            };
            m_working = onWorker(this, work, [this](const std::pair<ProblemScan, QByteArrayList> &found) {
                m_tally.merge(found.first.tally);
                m_prefixes = found.second;
                QByteArray text;
                for (const auto &[key, problem] : found.first.rows)
                    text += lineOf(key, checkId(problem.kind), ProblemText::sentence(problem), problem.line);
                m_printing = printThen(m_console, text, ExitStatus::Warning, [this] { readNext(); });
            });
        });
    }

    void checkObjects()
    {
        m_objects = std::make_unique<ObjectCheck>(
            ObjectCheck::Source{[this](const KeyRanges &ranges, Position) { return m_input.open(ranges); },
                                m_input.readable(), m_input.facts().completeness != Completeness::Complete},
            ObjectCheck::Options{m_prefixes, m_rules.encryptionKeys()});
        connect(m_objects.get(), &Job::finished, this, [this] {
            if (const std::optional<TransferFailure> &failure = m_objects->failure())
                return m_input.fail(*failure);
            const ObjectReport &report = m_objects->report();
            QByteArray text;
            if (const std::optional<EncryptionFileFlaw> &flaw = report.fileFlaw)
                text += lineOf({}, "encryption-config", ObjectFaultText::summary(*flaw), flaw->line);
            for (const CappedList<ObjectFinding> &findings : report.faults) {
                for (const ObjectFinding &one : findings.listed)
                    text += lineOf(
                        one.key, objectCheckId(one.fault),
                        ObjectFaultText::title(one.fault) + u": "_s + ObjectFaultText::summary(one), 0);
                if (findings.count > findings.listed.size())
                    m_console.say(tr("%1: only %2 of %3 are listed.")
                                      .arg(ObjectFaultText::title(findings.listed.first().fault),
                                           formatNumber(findings.listed.size()),
                                           formatNumber(findings.count)));
            }
            if (report.lacksNamespaces)
                m_console.say(
                    tr("Namespaces could not be read, so the check for missing namespaces was skipped."));
            m_printing = printThen(m_console, text, ExitStatus::Warning, [this] { conclude(); });
        });
    }

    [[nodiscard]] QByteArray lineOf(const QByteArray &key, const QByteArray &check, const QString &sentence,
                                    qint64 line)
    {
        m_hasProblems = true;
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

    void conclude()
    {
        QStringList sentences = m_input.gaps(m_input.readable()) << querySkippedSentence(m_tally);
        if (m_tally.encrypted > 0 && !m_rules.encryptionKeys())
            sentences += tr("To check encrypted values, add --encryption-config.");
        if (m_tally.searched == 0)
            sentences += tr("There are no keys to check.");
        for (const QString &sentence : std::as_const(sentences))
            m_console.say(sentence);
        m_console.finish(m_hasProblems ? ExitStatus::Warning : ExitStatus::Success);
    }

    const bool m_isJson;
    Console &m_console;
    KeyInput m_input;
    FormatRules m_rules;
    std::unique_ptr<AppSource> m_keys;
    std::unique_ptr<ObjectCheck> m_objects;
    QByteArrayList m_prefixes;
    QueryTally m_tally;
    Call<void> m_working;
    Call<Console::Reader> m_printing;
    bool m_hasProblems = false;
};

std::unique_ptr<QObject> startCheck(const QCommandLineParser &parser, Console &console)
{
    const QStringList paths = parser.positionalArguments().mid(1);
    const Result<SourceRequest> source = readSourceOptions(
        parser, paths.isEmpty() ? QProcessEnvironment::systemEnvironment() : QProcessEnvironment());
    Result<KeyInput::Request> request = source ? Result(KeyInput::Request{*source}) : source.error();
    if (paths.size() > 1 || paths.contains(QString()) ||
        (!paths.isEmpty() && (isSourceGiven(parser, {}) || parser.isSet(u"rev"_s))))
        request = Error::local(CheckRun::tr("Give either one file or folder, or the options of a source."));
    else if (source && (!paths.isEmpty() || parser.isSet(KeyInput::folderPrefixOption())))
        request = KeyInput::requestFor(paths.value(0), parser, *source);
    if (!request) {
        refuseUsage(console, parser, request.error().detail);
        return nullptr;
    }
    return std::make_unique<CheckRun>(parser, std::move(*request), console);
}

} // namespace

Verb checkVerb()
{
    const QList<QCommandLineOption> own{KeyInput::folderPrefixOption(),
                                        {u"json"_s, CheckRun::tr("Prints one JSON object per line.")},
                                        encryptionOption()};
    return {.name = u"check"_s,
            .arguments = u"[PATH]"_s,
            .summary = CheckRun::tr("Prints the problems of values and Kubernetes objects."),
            .details = CheckRun::tr(
                "PATH is a folder of files or an export, which is checked instead of a cluster.\nExit "
                "status: 0 if there is no problem, 1 if there are some, 2 after an error."),
            .options = own + sourceOptions(),
            .start = startCheck};
}

} // namespace etcdscope
