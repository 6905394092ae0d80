// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"
#include "app/cli/find.h"
#include "app/cli/findtext.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/spool.h"
#include "app/cli/streams.h"
#include "app/cli/terminaltext.h"
#include "app/cli/verbs.h"
#include "app/cli/verbsource.h"
#include "app/cli/waloutput.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestfilter.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/async/call.h"
#include "core/base/async/onworker.h"
#include "core/base/error.h"
#include "core/base/files/filepaths.h"
#include "core/base/result.h"
#include "core/values/content/encryption/encryption.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/datadir/requesttext.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"

#include <QByteArray>
#include <QCommandLineParser>
#include <QCoreApplication>
#include <QLocale>
#include <QObject>
#include <QTimer>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// A torn tail loses nothing, because etcd has never acknowledged that write.
bool losesRequests(const MemberFault &fault)
{
    return fault.kind == MemberFault::Kind::LogNotRead || fault.kind == MemberFault::Kind::ArchiveDamaged ||
           (fault.log && fault.log->kind != RaftLogFault::Kind::TornTail);
}

/// Prints the requests in batches, so that output for a slow reader does not pile up in memory.
class WalRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Wal)
    Q_DISABLE_COPY_MOVE(WalRun)

public:
    WalRun(QString path, RequestFilter filter, bool isJson, Console &console)
        : m_path(std::move(path))
        , m_filter(std::move(filter))
        , m_isJson(isJson)
        , m_console(console)
        , m_opening(m_path, {.salvages = true}, nullptr, spoolingOf(m_path))
    {
        m_console.showProgress([this] {
            const double done = m_opening.progress();
            return done == 0 ? QString() : tr("Reading the files: %1%").arg(int(done * 100));
        });
        // Nothing is written while the files are read and searched, so poll for a closed output pipe.
        connect(&m_pipeCheck, &QTimer::timeout, this, [this] {
            if (const auto reader = writeToStandardOutput({}); reader && *reader == Console::Reader::Gone)
                m_console.finish(ExitStatus::Success);
        });
        m_pipeCheck.start(50);
        connect(&m_opening, &SnapshotOpening::finished, this, &WalRun::search);
    }

    ~WalRun() override { m_console.showProgress({}); }

private:
    void search()
    {
        if (m_opening.fault())
            return m_console.fail(verbFaultSentence(*m_opening.fault(), m_path));
        m_files = m_opening.member();
        if (!m_files || m_files->log->facts().segments == 0)
            return m_console.fail(
                tr("%1 has no WAL. Name a data directory, which has member/wal.").arg(nameOfInput(m_path)));
        m_reader.emplace(*m_files->log);
        m_console.showProgress([this] {
            return tr("Searched %1, found %2…", "numbers of requests")
                .arg(formatNumber(m_progress->rows), formatNumber(m_progress->matches));
        });
        m_searching = onWorker(
            this,
            [files = m_files, filter = m_filter, progress = m_progress](const StopToken &stop) {
                std::optional<FilteredRequests> found = filterRequests(*files->log, filter, progress, stop);
                auto outcomes =
                    found && !found->rows.empty() ? RequestOutcomes::match(*files, stop) : nullptr;
                return std::pair(std::move(found).value_or(FilteredRequests()), std::move(outcomes));
            },
            [this](auto result) {
                m_pipeCheck.stop();
                m_found = std::move(result.first);
                m_outcomes = std::move(result.second);
                printNext();
            });
    }

    void printNext()
    {
        constexpr qsizetype partBytes = 256 * 1024;
        if (m_printed == m_found.rows.size())
            return finishWithNotes();
        QByteArray text = m_printed == 0 && !m_isJson ? walTableHead() : QByteArray();
        for (; m_printed < m_found.rows.size() && text.size() < partBytes; ++m_printed) {
            const qsizetype row = m_found.rows[m_printed];
            const RaftLog::Entry entry = m_files->log->at(row);
            const std::optional<QByteArrayView> data = m_reader->dataOf(row);
            if (!data)
                return m_console.fail(
                    tr("Entry %1 can no longer be read. Its file has changed, or the disk fails.")
                        .arg(formatNumber(entry.index)));
            const WalRow line{entry, decodeRequest(*data, entry.isConfChange), m_files->statusOf(entry),
                              m_outcomes->at(row)};
            m_hasUser = m_hasUser || !line.request.user.isEmpty();
            text += m_isJson ? walJsonLine(line) : walTableLine(line, m_matches);
        }
        m_console.write(m_isJson && m_console.isTerminal() ? withEscapedControls(text) : text,
                        [this](Console::Reader reader) {
                            if (reader == Console::Reader::Listening)
                                return printNext();
                            printFileProblems(); // the pipe is closed, as after `| head`
                            m_console.finish(ExitStatus::Success);
                        });
    }

    /// Prints notes on damaged or in-use files. Call it after the rows, so that they stay in view.
    void printFileProblems()
    {
        m_console.printNote(MemberFilesText::inUse(*m_files));
        for (const MemberFaultText &fault : MemberFilesText::faults(*m_files))
            m_console.printNote(QString(fault.headline + u' ' + fault.detail).trimmed());
        if (m_found.unreadable > 0 || std::ranges::any_of(m_files->faults, losesRequests))
            m_console.markIncomplete(tr("A part of the WAL could not be read, so requests may be missing."));
        m_console.markIncomplete(unreadValuesText(m_found.tally));
    }

    void finishWithNotes()
    {
        const Query &query = m_filter.query;
        const RaftLog::Facts &facts = m_files->log->facts();
        const qint64 first = std::max(facts.firstIndex, m_filter.firstIndex);
        const qint64 last = std::min(facts.lastIndex, m_filter.lastIndex);
        if (m_files->log->size() == 0) {
            m_console.printNote(tr("The WAL has no readable entries."));
        } else if (m_found.rows.empty() && first > last) {
            m_console.printNote(tr("The WAL has only the entries %1 to %2.")
                                    .arg(formatNumber(facts.firstIndex), formatNumber(facts.lastIndex)));
        } else if (m_found.rows.empty()) {
            m_console.printNote(
                tr("Nothing found in the entries %1 to %2.").arg(formatNumber(first), formatNumber(last)));
            m_console.printNote(unfoundLeasesText(*m_files->log, m_filter));
            if (facts.firstIndex > std::max<qint64>(1, m_filter.firstIndex))
                m_console.printNote(tr("Older entries are not in the WAL."));
            if (query.kind() != Query::Kind::Empty)
                m_console.printNote(tr("The query means: %1.").arg(requestQueryMeaning(query)));
            for (const QString &advice : adviceSentences(query))
                m_console.printNote(advice);
        } else if (!m_isJson) {
            m_console.printNote(
                m_hasUser
                    ? tr("The WAL has no timestamps.")
                    : tr("The WAL has no timestamps, and names users only while authentication is on."));
        }
        m_console.printNote(skippedRequestsText(m_found));
        if (m_found.tally.encrypted > 0 && !m_filter.rules.encryptionKeys())
            m_console.printNote(tr("To search encrypted values, add --encryption-config."));
        printFileProblems();
        m_console.finish(m_found.rows.empty() ? ExitStatus::Nothing : ExitStatus::Success);
    }

    const QString m_path;
    const RequestFilter m_filter;
    const RequestStepTest m_matches = requestStepTest(m_filter);
    const bool m_isJson;
    Console &m_console;
    SnapshotOpening m_opening;
    const std::shared_ptr<RequestFilterProgress> m_progress = std::make_shared<RequestFilterProgress>();
    std::shared_ptr<const MemberFiles> m_files;
    std::optional<RaftLog::Reader> m_reader;
    FilteredRequests m_found;
    std::shared_ptr<const RequestOutcomes> m_outcomes;
    size_t m_printed = 0; // how many rows of m_found are printed
    bool m_hasUser = false;
    QTimer m_pipeCheck;
    Call<void> m_searching;
};

std::optional<RequestGroup> requestGroupIn(const QCommandLineParser &parser)
{
    const QStringList names{u"all"_s, u"deletes"_s, u"writes"_s, u"leases"_s, u"members"_s, u"access"_s};
    const QStringList given = parser.values(u"only"_s);
    const qsizetype place = given.size() > 1 ? -1 : names.indexOf(given.value(0, names.front()));
    return place < 0 ? std::nullopt : std::optional(RequestGroup(place));
}

QStringList walArguments(const QCommandLineParser &parser)
{
    return parser.values(u"snapshot"_s) + parser.positionalArguments().mid(1);
}

bool readIndexOption(const QCommandLineParser &parser, const QString &name, qint64 &index)
{
    bool isNumber = true;
    if (parser.isSet(name))
        index = QLocale(QLocale::English).toLongLong(parser.value(name), &isNumber);
    return isNumber && index >= 0;
}

QString walUsageProblem(const QCommandLineParser &parser)
{
    if (parser.values(u"snapshot"_s).size() > 1 || walArguments(parser).value(0).isEmpty())
        return WalRun::tr("Name one data directory, as the first argument or with --snapshot.");
    if (walArguments(parser).size() > 2)
        return withShellQuotes(WalRun::tr("Only one query can be given. Put it in quotes: 'kind = Pod'"));
    if (!requestGroupIn(parser))
        return WalRun::tr("--only needs one of these: %1").arg(u"deletes, writes, leases, members, access"_s);
    return queryOptionsProblem(parser);
}

StartedVerb startWal(const QCommandLineParser &parser, Console &console)
{
    if (const QString problem = walUsageProblem(parser); !problem.isEmpty())
        return Error::local(problem);
    RequestFilter filter{.query = Query(queryTextIn(parser, walArguments(parser).value(1))),
                         .group = *requestGroupIn(parser)};
    if (!readIndexOption(parser, u"from-index"_s, filter.firstIndex) ||
        !readIndexOption(parser, u"to-index"_s, filter.lastIndex) || filter.firstIndex > filter.lastIndex)
        return Error::local(
            WalRun::tr("--from-index and --to-index need entry indexes, the lower one first."));
    if (filter.query.mistake()) {
        console.fail(markedMistake(filter.query));
        return {nullptr};
    }
    if (parser.isSet(encryptionOption())) {
        const QString path = pathOfArgument(parser.value(encryptionOption()));
        const EncryptionKeys::Reading reading = EncryptionKeys::read(path);
        if (reading.error) {
            console.fail(EncryptionText::fileError(path, *reading.error));
            return {nullptr};
        }
        filter.rules.setEncryptionKeys(reading.keys);
    }
    return {std::make_unique<WalRun>(pathOfArgument(walArguments(parser).constFirst()), std::move(filter),
                                     parser.isSet(u"json"_s), console)};
}

} // namespace

Verb walVerb()
{
    const QList<QCommandLineOption> own{
        {u"snapshot"_s, WalRun::tr("Another way to give FOLDER: a data directory, or an archive of it."),
         u"FOLDER"_s},
        {u"from-index"_s, WalRun::tr("Only prints entries with this index or a higher one."), u"N"_s},
        {u"to-index"_s, WalRun::tr("Only prints entries with this index or a lower one."), u"N"_s},
        {u"only"_s, WalRun::tr("Only prints deletes, writes, leases, members or access."), u"GROUP"_s}};
    const QCommandLineOption json(u"json"_s, WalRun::tr("Prints one JSON object per line, with the values."));
    const QString examples = u"  etcdscope wal /var/lib/etcd --only deletes /config/limits.json\n"
                             u"  etcdscope wal member.tar.gz --json '@kind = Secret'\n"_s;
    return {.name = u"wal"_s,
            .arguments = u"FOLDER [QUERY]"_s,
            .summary = WalRun::tr("Prints the requests in the write-ahead log of a member."),
            .details =
                WalRun::tr("The query is that of find. Plain text also finds a user:") + u'\n' +
                withShellQuotes(examples) + u'\n' +
                WalRun::tr("Passwords, their hashes and tokens are never printed.\n"
                           "Exit status: 0 if a request was found, 1 if none was, 2 after an error or if "
                           "the input is incomplete."),
            .options = own + queryOptions() + QList{json, encryptionOption()},
            .start = startWal};
}

} // namespace etcdscope
