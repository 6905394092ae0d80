// SPDX-License-Identifier: Apache-2.0
#include "app/cli/inputaccount.h"
#include "app/cli/keyinput.h"
#include "app/cli/keyverbs.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/sourcediff.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/unifiedtext.h"

#include <QCommandLineParser>
#include <QProcessEnvironment>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

class DiffRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Diff)

public:
    DiffRun(const QCommandLineParser &parser, const KeyInput::Request &against, SourceRequest source,
            Console &console)
        : m_isJson(parser.isSet(u"json"_s))
        , m_isNameOnly(parser.isSet(u"name-only"_s))
        , m_isQuiet(parser.isSet(u"quiet"_s))
        , m_reveals(parser.isSet(u"reveal-secrets"_s))
        , m_console(console)
        , m_account(parser, console)
        , m_old(against, console, m_account, [this] { startWhenBothInputsAreOpen(); })
        , m_new({.source = std::move(source),
                 .folderPrefix = against.folderPrefix,
                 .exclusions = against.exclusions},
                console, m_account, [this] { startWhenBothInputsAreOpen(); })
    {
    }

private:
    [[nodiscard]] KeyRanges comparedRanges() const
    {
        return m_old.readableRanges().within(m_new.readableRanges());
    }

    void startWhenBothInputsAreOpen()
    {
        if (++m_opened < 2)
            return;
        const std::optional<FormatRules> rules = m_new.rules();
        if (!rules)
            return;
        m_rules = withSecrets(*rules, m_new.keySpace()->preferences().secretPatterns(), m_reveals);
        if (m_old.keySpace()) {
            m_account.requireKeyWithPrefix();
            m_diff.compareExpiry();
        }
        m_keys = {m_old.open(comparedRanges()), m_new.open(comparedRanges())};
        m_console.showProgress([] { return tr("Comparing…"); });
        readNext();
    }

    /// An export without its head may have been through jq, which can drop the TTLs.
    [[nodiscard]] static bool recordsExpiry(const SourceFacts &file)
    {
        const std::optional<ImportFormat> format = file.import.used.format;
        return format == ImportFormat::EtcdctlJson || format == ImportFormat::V2Dump ||
               (format == ImportFormat::Export && file.position.isValid());
    }

    void readNext()
    {
        const std::optional<size_t> side = m_diff.neededSide();
        if (!side)
            return finishWithSummary();
        (*side == 0 ? m_old : m_new)
            .readNextPart(*m_keys[*side], [this, side = *side](const SharedPart &part) {
                if (recordsExpiry(m_old.sourceFacts()))
                    m_diff.compareExpiry();
                std::vector<UnequalKey> keys = m_diff.add(side, part);
                countDifferences(keys);
                if (keys.empty() || m_isQuiet)
                    return readNext();
                const auto work = [keys = std::move(keys), rules = m_rules, isJson = m_isJson,
                                   isNameOnly = m_isNameOnly] {
                    QByteArrayList texts;
                    for (const UnequalKey &key : keys)
                        texts += isNameOnly ? QByteArray(printable(key.key).toUtf8() + '\n')
                                 : isJson   ? jsonOf(key, rules)
                                            : textOf(key, rules);
                    return texts;
                };
                m_working = onWorker(this, work, [this](const QByteArrayList &texts) { print(texts); });
            });
    }

    /// Counts `keys` as different. First drops the keys whose --against file was skipped: they may be equal.
    void countDifferences(std::vector<UnequalKey> &keys)
    {
        std::erase_if(keys, [this](const UnequalKey &key) {
            const bool isUnknown =
                !key.values[0] && !m_old.keySpace() && m_old.sourceFacts().unread.contains(key.key);
            if (isUnknown)
                m_account.addSkipped(key.key, {InputAccount::Omission::Cause::Unread, unreadKeysText()});
            return isUnknown;
        });
        const auto unread = std::erase_if(
            keys, [this](const UnequalKey &key) { return !key.values[0] && m_account.isSkipped(key.key); });
        const auto onBothSides =
            std::ranges::count_if(keys, [](const UnequalKey &key) { return key.values[0] && key.values[1]; });
        m_account.addToTotal(-qint64(unread) - onBothSides);
        m_account.addFailed(qint64(keys.size()));
    }

    void print(const QByteArrayList &texts)
    {
        QByteArray all;
        for (const QByteArray &text : texts) {
            // Escape only the diff's body for the terminal. Its two header lines are escaped already.
            const qsizetype body =
                m_isJson || m_isNameOnly ? text.size() : text.indexOf('\n', text.indexOf('\n') + 1);
            all += text.first(body) + safeLines(m_console, text.sliced(body));
        }
        printThen(m_console, all, ExitStatus::Warning, [this] { readNext(); });
    }

    [[nodiscard]] static QByteArray textOf(const UnequalKey &key, const FormatRules &rules)
    {
        return unifiedText(UnifiedDiff::of(key, rules), key.values[0] ? key.key : QByteArray(),
                           key.values[1] ? key.key : QByteArray());
    }

    [[nodiscard]] static QByteArray jsonOf(const UnequalKey &key, const FormatRules &rules)
    {
        const UnifiedDiff diff = UnifiedDiff::of(key, rules);
        QByteArray json = "{";
        appendExportedBytes(json, "key", key.key);
        appendExportedBytes(json += ',', "change",
                            !key.values[0]   ? "added"
                            : !key.values[1] ? "removed"
                                             : "changed");
        appendExportedBytes(json += ',', "diff", diff.hunks);
        json += diff.isSameText ? R"(,"sameText":true)" : diff.isBinary ? R"(,"binary":true)" : "";
        json += diff.isMasked ? R"(,"masked":true)" : "";
        if (const auto &[before, after] = diff.lineEnds; !before.isEmpty())
            json += R"(,"lineEnds":[")" + before + R"(",")" + after + R"("])";
        if (const auto &[before, after] = diff.byteOrderMarks; !before.isEmpty())
            json += R"(,"byteOrderMarks":[")" + before + R"(",")" + after + R"("])";
        if (const auto &[before, after] = diff.ttls; !before.isEmpty())
            json +=
                R"(,"ttls":[)" +
                QByteArray(before + ',' + after).replace("none", "null").replace("unknown", R"("unknown")") +
                ']';
        for (size_t side = 0; side < key.values.size() && rules.secrets()->revealsAll(); ++side) {
            if (const std::optional<QByteArray> &value = key.values[side])
                appendExportedBytes(json += ',', side == 0 ? "oldValue" : "newValue", *value);
        }
        return json + "}\n";
    }

    void finishWithSummary()
    {
        if (!m_old.requestedRanges().minus(comparedRanges()).isEmpty())
            m_console.markIncomplete(VerbSource::hiddenKeysAdvice());
        m_account.addToTotal(-m_diff.equalKeys());
        m_account.addPassed(m_diff.equalKeys());
        m_account.finishWithSummary(tr("%1 in total: %2 same, %3 different, %4 not compared."));
    }

    const bool m_isJson;
    const bool m_isNameOnly;
    const bool m_isQuiet;
    const bool m_reveals;
    Console &m_console;
    int m_opened = 0;
    InputAccount m_account;
    KeyInput m_old;
    KeyInput m_new;
    FormatRules m_rules;
    std::array<std::unique_ptr<KeySource>, 2> m_keys;
    SourceDiff m_diff;
    Call<void> m_working;
};

StartedVerb startDiff(const QCommandLineParser &parser, Console &console)
{
    const QStringList paths = parser.values(u"against"_s);
    Result<SourceRequest> source = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (paths.size() != 1 || paths.first().isEmpty() || parser.positionalArguments().size() > 1)
        source = Error::local(DiffRun::tr("Give one snapshot, export or folder with --against."));
    else if (parser.isSet(u"name-only"_s) && parser.isSet(u"json"_s))
        source = Error::local(DiffRun::tr("%1 cannot be used together with %2.", "two options")
                                  .arg(u"--name-only"_s, u"--json"_s));
    const Result<KeyInput::Request> against =
        source ? KeyInput::requestFor(paths, false, parser, *source) : source.error();
    if (!against)
        return against.error();
    return {std::make_unique<DiffRun>(parser, *against, std::move(*source), console)};
}

} // namespace

Verb diffVerb()
{
    const QList<QCommandLineOption> own{
        {u"against"_s, DiffRun::tr("The old side: a snapshot, an export or a folder of files. - is stdin."),
         u"PATH"_s},
        {u"name-only"_s, DiffRun::tr("Only prints the keys that differ.")},
        {{u"q"_s, u"quiet"_s},
         DiffRun::tr("Prints no differences. The exit status says whether there are any.")},
        {u"reveal-secrets"_s, DiffRun::tr("Prints secrets instead of masks.")},
        {u"json"_s, DiffRun::tr("Prints one JSON object per line.")},
        InputAccount::summaryOption(),
        encryptionOption()};
    return {.name = u"diff"_s,
            .arguments = {},
            .summary = DiffRun::tr("Compares the keys with a snapshot, an export or a folder."),
            .details = u"  etcdscope diff --profile staging --prefix /config/ --against ./config\n\n"_s +
                       DiffRun::tr("Exit status: 0 if all keys are the same, 1 if some differ, 2 after an "
                                   "error or if some could not be read."),
            .options = own + KeyInput::options() + sourceOptions(),
            .start = startDiff};
}

} // namespace etcdscope
