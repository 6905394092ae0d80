// SPDX-License-Identifier: Apache-2.0
#include "app/cli/keyverbs.h"
#include "core/base/printable.h"
#include "core/connections/session/link.h"
#include "core/history/revisions/keyhistory.h"
#include "core/store/readsteps.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/keysource.h"
#include "core/values/content/valuetext.h"
#include "core/values/content/viewers/hexdump.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/decodingtext.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"

#include <QCommandLineParser>
#include <QProcessEnvironment>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

class GetRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Get)

public:
    GetRun(const QCommandLineParser &parser, SourceRequest request, Console &console)
        : m_isRaw(parser.isSet(u"raw"_s))
        , m_isJson(parser.isSet(u"json"_s))
        , m_console(console)
        , m_source(std::move(request), console)
    {
        connect(&m_source, &VerbSource::opened, this,
                parser.isSet(u"history"_s) ? &GetRun::findVersions : &GetRun::readValue);
    }

private:
    [[nodiscard]] KeyStore &store() const { return m_source.link().keys().store(); }
    [[nodiscard]] QByteArray key() const { return m_source.readableRanges().front().begin; }

    void readValue()
    {
        m_reading = store()
                        .get(key(), {.at = m_source.requestedRevision()})
                        .then(this, [this](const Result<ReadResult> &read) {
                            if (!read)
                                return m_source.fail(read.error());
                            m_isFound = read->entry && read->entry->kind == Entry::Kind::Value;
                            if (!m_isFound)
                                return finishWithNotes();
                            printThen(m_console, outputOf(*read->entry), ExitStatus::Success,
                                      [this] { finishWithNotes(); });
                        });
    }

    void findVersions()
    {
        if (!store().features().history)
            return m_console.fail(tr("The v2 API keeps no older revisions, so --history cannot be used."));
        m_history = std::make_unique<KeyHistory>(store(), key());
        connect(m_history.get(), &KeyHistory::finished, this, [this](const std::optional<Error> &error) {
            if (error)
                return m_console.fail(m_source.failureText(*error));
            m_versions = m_history->versions();
            while (m_source.requestedRevision().isValid() && !m_versions.empty() &&
                   m_versions.back().modRevision > m_source.requestedRevision().value)
                m_versions.pop_back();
            m_isFound = !m_versions.empty();
            printVersions();
        });
        m_history->start();
    }

    void printVersions()
    {
        constexpr size_t maxVersions = 16; // values that are read, and held in memory, at a time
        if (m_versions.empty())
            return finishWithNotes();
        std::vector<Entry> versions;
        std::vector<ReadStep> steps;
        for (; !m_versions.empty() && versions.size() < maxVersions; m_versions.pop_back()) {
            const qint64 revision = versions.emplace_back(m_versions.back()).modRevision;
            steps.push_back(
                {.range = KeyRange::single(key()), .at = {std::max(revision, m_history->span().oldest)}});
        }
        m_readingVersions = readSteps(store(), std::move(steps), DeniedKeys::Fail);
        m_readingVersions.then(this, [this, versions](const Result<std::vector<Entry>> &entries) {
            if (!entries)
                return m_console.fail(m_source.failureText(entries.error()));
            QByteArray text;
            for (const Entry &version : versions) { // `entries` has no element for a deletion
                const auto entry = std::ranges::find(*entries, version.modRevision, &Entry::modRevision);
                const QString title =
                    entry == entries->end() ? tr("Revision %1: deleted") : tr("Revision %1");
                text += m_isJson ? QByteArray()
                                 : QString(u"# "_s + title.arg(version.modRevision) + u'\n').toUtf8();
                text += outputOf(entry == entries->end() ? version : *entry, entry == entries->end());
            }
            printThen(m_console, text, ExitStatus::Success, [this] { printVersions(); });
        });
    }

    /// Formats one version for stdout. If the value cannot be decoded, also prints the reason on stderr.
    [[nodiscard]] QByteArray outputOf(const Entry &entry, bool isDeletion = false)
    {
        if (m_isRaw || (isDeletion && !m_isJson))
            return safeLines(m_console, entry.value);
        QByteArray json = "{";
        appendExportedBytes(json, "key", entry.key);
        json += R"(,"modRevision":)" + QByteArray::number(entry.modRevision);
        if (isDeletion)
            return json + R"(,"deleted":true})" + '\n';

        const FormatRules &rules = m_source.link().keys().preferences().rules();
        const ValueText shown = textOfValue(entry.value, rules.ruleOf(entry.key).encoding);
        const DecodedValue &value = shown.value;
        if (value.decryptionProblem == DecryptionProblem::NoKeys)
            m_console.printNote(tr("The value is encrypted. To decrypt it, add --encryption-config."));
        else if (value.decryptionProblem && value.encryptedBy)
            m_console.printNote(EncryptionText::problem(*value.decryptionProblem, *value.encryptedBy));
        else if (value.error)
            m_console.printNote(DecodingText::notDecoded(*value.error));
        else if (shown.text.size() >= longestText)
            m_console.markIncomplete(
                tr("The text is very long and may be cut. For the exact bytes, use --raw."));
        const bool hasText = value.encoding.format != "binary" && !(value.error && shown.text.isEmpty());
        if (!m_isJson)
            return hasText ? safeLines(m_console, shown.text + (shown.text.endsWith('\n') ? "" : "\n"))
                           : hexDumpOf(value.layers.last());

        json += R"(,"createRevision":)" + QByteArray::number(entry.createRevision);
        json += R"(,"version":)" + (entry.version > 0 ? QByteArray::number(entry.version) : "null"_ba);
        if (entry.lease != 0)
            appendExportedBytes(json += ',', "lease", leaseText(entry.lease.stored()).toUtf8());
        appendExportedBytes(json += ',', "format", layersName(value).toUtf8());
        appendExportedBytes(json += ',', "value", entry.value);
        if (hasText)
            appendExportedBytes(json += ',', "text", shown.text);
        return json + "}\n";
    }

    [[nodiscard]] static QByteArray hexDumpOf(const QByteArray &bytes)
    {
        constexpr int rowBytes = 16;
        QByteArray text;
        for (qsizetype at = 0; at < bytes.size(); at += rowBytes)
            text +=
                hexDumpRow(bytes.mid(at, rowBytes), at, rowBytes, hexOffsetDigits(bytes.size())).toUtf8() +
                '\n';
        return text;
    }

    void finishWithNotes()
    {
        if (!m_isFound) {
            m_console.printNote(tr("The key %1 was not found.").arg(printable(key())));
            m_console.printNote(absenceText(store().features().completeness));
        }
        if (m_history && m_history->isCut())
            m_console.markIncomplete(tr("Only the newest %1 or so versions are read.")
                                         .arg(formatNumber(KeyHistory::mostVersions)));
        else if (m_history && m_history->span().oldest > 1)
            m_console.printNote(tr("The history before revision %1 has been compacted.")
                                    .arg(formatNumber(m_history->span().oldest)));
        if (m_history && m_history->mayMissLives())
            m_console.printNote(
                tr("The key may also have existed briefly at revisions that were not sampled."));
        m_source.searchOtherApi(
            {}, [this] { m_console.finish(m_isFound ? ExitStatus::Success : ExitStatus::Nothing); });
    }

    const bool m_isRaw;
    const bool m_isJson;
    Console &m_console;
    VerbSource m_source;
    std::unique_ptr<KeyHistory> m_history;
    std::vector<Entry> m_versions; // not printed yet, oldest first
    Call<ReadResult> m_reading;
    Call<std::vector<Entry>> m_readingVersions;
    bool m_isFound = false;
};

StartedVerb startGet(const QCommandLineParser &parser, Console &console)
{
    const QStringList words = parser.positionalArguments();
    Result<SourceRequest> request = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (words.size() != 2 || words.last().isEmpty() || parser.isSet(u"prefix"_s))
        request = Error::local(GetRun::tr("Give exactly one key. For the keys with a prefix, use find."));
    else if (parser.isSet(u"raw"_s) && (parser.isSet(u"json"_s) || parser.isSet(u"history"_s)))
        request = Error::local(GetRun::tr("--raw cannot be used together with --json or --history."));
    if (!request)
        return request.error();
    request->prefixes = {fromPrintable(words.last())};
    request->isOneKey = true;
    return {std::make_unique<GetRun>(parser, std::move(*request), console)};
}

} // namespace

Verb getVerb()
{
    const QList<QCommandLineOption> own{
        {u"raw"_s, GetRun::tr("Prints the exact bytes and nothing else.")},
        {u"history"_s, GetRun::tr("Prints all versions that are not compacted, newest first.")},
        {u"json"_s, GetRun::tr("Prints one JSON object per line.")},
        encryptionOption()};
    return {.name = u"get"_s,
            .arguments = u"KEY"_s,
            .summary = GetRun::tr("Prints the decoded value of a key."),
            .details = GetRun::tr("Secrets are not masked.\nExit status: 0 if the key was found, 1 if it was "
                                  "not, 2 after an error or if the input is incomplete."),
            .options = own + sourceOptions({u"prefix"_s}),
            .start = startGet};
}

} // namespace etcdscope
