// SPDX-License-Identifier: Apache-2.0
#include "app/cli/find.h"

#include "app/cli/console.h"
#include "app/cli/findfields.h"
#include "app/cli/findtext.h"
#include "app/cli/keyverbs.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/terminaltext.h"
#include "app/cli/verbsource.h"
#include "core/base/async/call.h"
#include "core/base/error.h"
#include "core/base/printable.h"
#include "core/base/result.h"
#include "core/connections/session/link.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "core/transfer/directoryttls.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/keysource.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/query/keptqueries.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/query/searchtext.h"

#include <QByteArray>
#include <QCommandLineParser>
#include <QCoreApplication>
#include <QObject>
#include <QProcessEnvironment>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

enum class FindOutput { Lines, Null, Json, Count };

bool comesWithName(const QuerySubject &column)
{
    return column.kind != QuerySubject::Kind::Lease && column.kind != QuerySubject::Kind::TimeToLive &&
           !column.needsValue();
}

/// Prints the matches batch by batch. The next batch is read only after the previous one is written, so a
/// slow reader of the output slows down the reading from the server.
class FindRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Find)
    Q_DISABLE_COPY_MOVE(FindRun)

public:
    /// If `kept` is not empty, it names a saved query that replaces `query`.
    FindRun(Query query, QString kept, FindOutput output, QList<QuerySubject> columns, SourceRequest request,
            Console &console)
        : m_query(std::move(query))
        , m_kept(std::move(kept))
        , m_output(output)
        , m_columns(std::move(columns))
        , m_console(console)
        , m_source(std::move(request), console)
    {
        connect(&m_source, &VerbSource::opened, this, &FindRun::search);
    }

private:
    [[nodiscard]] bool loadSavedQuery()
    {
        QStringList names;
        for (const KeptQuery &kept : keptQueries(m_source.link().keys().preferences())) {
            names += kept.name;
            if (kept.name == m_kept)
                m_query = Query(kept.text);
        }
        if (names.isEmpty())
            m_console.fail(tr("This connection has no saved queries."));
        else if (!names.contains(m_kept))
            m_console.fail(
                tr("There is no saved query “%1”. Saved queries: %2").arg(m_kept, names.join(u", "_s)));
        else if (m_query.mistake())
            m_console.fail(markedMistake(m_query));
        return names.contains(m_kept) && !m_query.mistake();
    }

    void search()
    {
        if (!m_kept.isEmpty() && !loadSavedQuery())
            return;
        KeySpace &keys = m_source.link().keys();
        FormatRules rules = keys.preferences().rules();
        const bool showsProblems = m_columns.contains(QuerySubject{QuerySubject::Kind::Problem});
        const bool usesApps = !m_columns.isEmpty() || m_query.uses(QuerySubject::Kind::Problem);
        // --fields stops at a broken app definition file, because that app's secrets would not be masked.
        if (usesApps && !addUserDefinitions(rules, m_console, !m_columns.isEmpty()))
            return;
        m_search = {.query = m_query.text(), .rules = rules};
        m_keys = KeySource::open(
            {.ranges = m_source.readableRanges(),
             .at = m_source.requestedRevision(),
             .query = m_query.text(),
             .rules = rules,
             .namesOnly = m_output != FindOutput::Json && std::ranges::all_of(m_columns, comesWithName),
             .findsAppProblems = showsProblems},
            &keys);
        if (!m_columns.isEmpty()) {
            rules = withSecrets(rules, keys.preferences().secretPatterns());
            // Pass no leases with --rev, because the TTL of a lease is not known for a past revision.
            m_fields.emplace(m_columns, rules,
                             m_source.requestedRevision().isValid() ? nullptr : keys.leases());
        }
        m_console.showProgress([this] {
            return tr("Searched %1, found %2…", "numbers of keys")
                .arg(formatNumber(m_keys->facts().lookedAt(m_matches)), formatNumber(m_matches));
        });
        readNext();
    }

    void readNext()
    {
        m_reading = m_keys->next();
        m_reading.then(this, [this](const Result<SharedPart> &part) {
            if (!part)
                return m_console.fail(m_source.failureText(part.error()));
            if (*part && m_fields)
                return printFields(*part);
            if (*part)
                return print(textOf(*part), [this] { readNext(); });
            m_console.markIncomplete(unreadValuesText(m_keys->facts().tally));
            m_source.searchOtherApi(m_search, [this] { print(lastLine(), [this] { finishWithNotes(); }); });
        });
    }

    [[nodiscard]] QByteArray lastLine()
    {
        if (m_output != FindOutput::Json)
            return m_output == FindOutput::Count ? QByteArray::number(m_matches) + '\n' : QByteArray();
        const QByteArray line = m_heldLine.isEmpty() ? headOfJson() : m_heldLine;
        // Without its count, the file is known to be incomplete wherever it is read later.
        return m_console.incompleteCauses().isEmpty() ? withKeyCount(line, m_jsonLines) : line;
    }

    void printFields(const SharedPart &part)
    {
        m_matches += part->keys.size();
        m_formatting = m_fields->linesOf(part);
        m_formatting.then(this, [this](const Result<QByteArray> &lines) {
            lines ? print(*lines, [this] { readNext(); })
                  : m_console.fail(m_source.failureText(lines.error()));
        });
    }

    [[nodiscard]] QByteArray textOf(const SharedPart &found)
    {
        const SourcePart &part = *found;
        m_matches += part.keys.size();
        if (m_output == FindOutput::Json)
            return jsonOf(*m_ttlOwners.withDirectories(found));
        QByteArray text;
        const char end = m_output == FindOutput::Null ? '\0' : '\n';
        for (qsizetype i = 0; m_output != FindOutput::Count && i < part.keys.size(); ++i) {
            const QByteArrayView key = part.keys.key(i);
            if (m_console.isTerminal()) {
                text.append(printable(key).toUtf8()).append(end);
            } else {
                text.append(key).append(end);
                m_brokenKeys += key.contains(end);
            }
        }
        return text;
    }

    [[nodiscard]] QByteArray headOfJson() const
    {
        SourceFacts facts = m_keys->facts();
        if (const auto &status = m_source.link().pulse().status())
            facts.clusterId = status->clusterId;
        const KeyRanges &ranges = m_source.readableRanges();
        if (ranges.size() == 1 && ranges.front() == KeyRange::prefix(ranges.front().begin))
            facts.prefix = ranges.front().begin;
        return openHeadLine(facts);
    }

    /// Holds the newest line back, because the last line gets the count.
    [[nodiscard]] QByteArray jsonOf(const SourcePart &part)
    {
        QByteArray text = m_heldLine.isEmpty() ? headOfJson() : m_heldLine;
        for (qsizetype i = 0; i < part.keys.size(); ++i)
            appendKeyLine(text, part, i);
        m_jsonLines += part.keys.size();
        m_heldLine = text.sliced(text.lastIndexOf('\n', -2) + 1);
        return text.chopped(m_heldLine.size());
    }

    void print(const QByteArray &text, const std::function<void()> &proceed)
    {
        const bool isEscaped = m_output == FindOutput::Json && m_console.isTerminal();
        m_console.write(isEscaped ? withEscapedControls(text) : text,
                        [this, proceed](Console::Reader reader) {
                            if (reader == Console::Reader::Gone && m_matches > 0) // as after `| head`
                                m_console.finish(ExitStatus::Success);
                            else
                                proceed();
                        });
    }

    void finishWithNotes()
    {
        const SourceFacts &facts = m_keys->facts();
        QStringList sentences{queryHintsText(m_query, facts.tally), querySkippedSentence(facts.tally)};
        if (facts.tally.encrypted > 0)
            sentences += m_source.link().keys().preferences().rules().encryptionKeys()
                             ? tr("The EncryptionConfiguration has no key that decrypts those values.")
                             : tr("To search encrypted values, add --encryption-config.");
        if (facts.tally.remarks.contains(QueryRemark{QueryRemark::Kind::UnknownCharset}))
            sentences += tr("Make that choice in the window, and name its connection with --profile.");
        if (m_source.isSnapshot() && !m_source.requestedRevision().isValid())
            sentences += snapshotTimeText(m_query);
        if (m_matches == 0) {
            // If the database is damaged, matching keys may be lost. Say only that no readable key matches.
            sentences.prepend(m_source.link().keys().store().features().completeness != Completeness::Complete
                                  ? tr("Nothing found among the keys that could be read.")
                                  : nothingFoundSentence(m_query, facts.tally, facts.position));
            sentences += m_source.omissionNotes();
            if (m_kept.isEmpty()) // --kept refuses the options that the advice names
                sentences += adviceSentences(m_query);
        }
        if (m_fields)
            sentences += m_fields->remarks();
        if (m_brokenKeys > 0)
            sentences +=
                m_output == FindOutput::Null
                    ? tr("%Ln key(s) contain a null byte. Use --json to tell the keys apart.", nullptr,
                         m_brokenKeys)
                    : tr("%Ln key(s) contain a line break. Use --null or --json to tell the keys apart.",
                         nullptr, m_brokenKeys);
        for (const QString &sentence : std::as_const(sentences))
            m_console.printNote(sentence);
        m_console.finish(m_matches > 0 ? ExitStatus::Success : ExitStatus::Nothing);
    }

    Query m_query;
    const QString m_kept;
    const FindOutput m_output;
    const QList<QuerySubject> m_columns;
    Console &m_console;
    VerbSource m_source;
    SourceChoice m_search; // for the other API
    std::unique_ptr<KeySource> m_keys;
    std::optional<FindFields> m_fields;
    Call<SharedPart> m_reading;
    Call<QByteArray> m_formatting;
    qint64 m_matches = 0;
    int m_brokenKeys = 0; // printed keys that contain the output's separator: a line feed or a null byte
    TtlOwners m_ttlOwners;
    qint64 m_jsonLines = 0; // the matches, and the expiring v2 directories that contain them
    QByteArray m_heldLine;
};

QString conflictAmong(QStringList options, const QCommandLineParser &parser)
{
    options.removeIf([&parser](const QString &name) { return !parser.isSet(name); });
    if (options.size() < 2)
        return {};
    return FindRun::tr("%1 cannot be used together with %2.", "two options")
        .arg(u"--"_s + options[0], u"--"_s + options[1]);
}

QString findUsageProblem(const QCommandLineParser &parser)
{
    const qsizetype queries = parser.positionalArguments().size() - 1;
    if (parser.isSet(u"kept"_s)) {
        const bool hasOwn = std::ranges::any_of(
            queryOptions(), [&parser](const QCommandLineOption &option) { return parser.isSet(option); });
        if (queries > 0 || hasOwn || parser.value(u"kept"_s).isEmpty())
            return FindRun::tr(
                "--kept needs the name of a saved query, and replaces the query and its options.");
    } else if (queries == 0) {
        return withShellQuotes(FindRun::tr("A query is needed. The empty query '' finds all keys."));
    }
    if (queries > 1) // do not echo the arguments: one may be a password
        return withShellQuotes(FindRun::tr("Only one query can be given. Put it in quotes: 'kind = Pod'"));
    const QString problem = queryOptionsProblem(parser);
    return problem.isEmpty() ? conflictAmong({u"json"_s, u"count"_s, u"null"_s, u"fields"_s}, parser)
                             : problem;
}

StartedVerb startFind(const QCommandLineParser &parser, Console &console)
{
    if (const QString problem = findUsageProblem(parser); !problem.isEmpty())
        return Error::local(problem);
    Query query(queryTextIn(parser, parser.positionalArguments().value(1)));
    if (query.mistake()) {
        console.fail(markedMistake(query));
        return {nullptr};
    }
    const Result<QList<QuerySubject>> columns =
        parser.isSet(u"fields"_s) ? FindFields::parseFieldNames(parser.values(u"fields"_s).join(u','))
                                  : QList<QuerySubject>();
    if (!columns)
        return columns.error();
    Result<SourceRequest> request = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (!request)
        return request.error();
    const FindOutput output = parser.isSet(u"json"_s)    ? FindOutput::Json
                              : parser.isSet(u"count"_s) ? FindOutput::Count
                              : parser.isSet(u"null"_s)  ? FindOutput::Null
                                                         : FindOutput::Lines;
    return {std::make_unique<FindRun>(std::move(query), parser.value(u"kept"_s), output, *columns,
                                      std::move(*request), console)};
}

} // namespace

QList<QCommandLineOption> queryOptions()
{
    return {{u"values"_s, FindRun::tr("Searches plain text in the values too, not only in the names.")},
            {u"text"_s, FindRun::tr("Treats the query as plain text, even if it looks like a condition.")},
            {u"regex"_s, FindRun::tr("Treats the query as a regular expression.")},
            {u"fuzzy"_s, FindRun::tr("Uses fuzzy matching.")},
            {u"pattern"_s, FindRun::tr("Treats the query as a pattern for the whole key, with * and ?.")},
            {u"words"_s, FindRun::tr("Finds all words of the query, in any order.")},
            {u"match-case"_s, FindRun::tr("Makes the search case-sensitive.")}};
}

QString queryOptionsProblem(const QCommandLineParser &parser)
{
    return conflictAmong({u"text"_s, u"regex"_s, u"fuzzy"_s, u"pattern"_s, u"words"_s}, parser);
}

QueryText queryTextIn(const QCommandLineParser &parser, const QString &text)
{
    using enum KeyPattern::Kind;
    return {.pattern = {.text = text,
                        .kind = parser.isSet(u"regex"_s)     ? RegularExpression
                                : parser.isSet(u"fuzzy"_s)   ? Fuzzy
                                : parser.isSet(u"pattern"_s) ? Wildcard
                                : parser.isSet(u"words"_s)   ? Words
                                                             : Substring,
                        .matchCase = parser.isSet(u"match-case"_s)},
            .inValues = parser.isSet(u"values"_s),
            .isLiteral = parser.isSet(u"text"_s)};
}

Verb findVerb()
{
    const QList<QCommandLineOption> own{
        {u"kept"_s, FindRun::tr("Runs the connection's saved query with this name."), u"NAME"_s},
        {u"fields"_s, FindRun::tr("Prints these fields after each key, separated by tabs: a,b,@modified"),
         u"LIST"_s},
        {u"json"_s, FindRun::tr("Prints the keys with their values, as the lines of an export.")},
        {u"count"_s, FindRun::tr("Only prints the number of keys.")},
        {{u"0"_s, u"null"_s}, FindRun::tr("Ends each key with a null byte instead of a line break.")}};
    const QString examples =
        u"  etcdscope find --prefix /users/ 'status = active and last > 9,000'\n"
        u"  etcdscope find --snapshot backup.db 'kind = Pod and spec.containers.image ~ nginx'\n"
        u"  etcdscope find --profile staging '@size > 1 MiB or @ttl < 10 min'\n"
        u"  etcdscope find --prefix /config/ 'has @problem'\n"_s;
    return {.name = u"find"_s,
            .arguments = u"QUERY"_s,
            .summary = FindRun::tr("Prints the keys that match a query."),
            .details = FindRun::tr("A query is plain text, or conditions on fields and key metadata:") +
                       u'\n' + withShellQuotes(examples) + u'\n' +
                       FindRun::tr("The default source is the ETCDCTL_ variables, then 127.0.0.1:2379.\nExit "
                                   "status: 0 if a key was found, 1 if none was, 2 after an error or if the "
                                   "input is incomplete."),
            .options = queryOptions() + own + QList{encryptionOption()} + sourceOptions(),
            .start = startFind};
}

} // namespace etcdscope
