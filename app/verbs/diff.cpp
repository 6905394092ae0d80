// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/keyverbs.h"
#include "core/base/onworker.h"
#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "core/transfer/exportlines.h"
#include "core/transfer/sourcediff.h"

#include <QCommandLineParser>
#include <QProcessEnvironment>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

class DiffRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Diff)

public:
    DiffRun(const QCommandLineParser &parser, KeyInput::Request against, SourceRequest source,
            Console &console)
        : m_isJson(parser.isSet(u"json"_s))
        , m_reveals(parser.isSet(u"reveal-secrets"_s))
        , m_console(console)
        , m_old(std::move(against), console, [this] { start(); })
        , m_new({std::move(source)}, console, [this] { start(); })
    {
    }

private:
    [[nodiscard]] KeyRanges compared() const { return m_old.readable().within(m_new.readable()); }

    void start()
    {
        if (++m_opened < 2)
            return;
        m_rules = withSecrets(m_new.rules(), m_new.keySpace()->preferences().secretPatterns(), m_reveals);
        m_keys = {m_old.open(compared()), m_new.open(compared())};
        m_console.showProgress([] { return tr("Comparing…"); });
        readNext();
    }

    void readNext()
    {
        const std::optional<size_t> side = m_diff.neededSide();
        if (!side)
            return conclude();
        (*side == 0 ? m_old : m_new).read(*m_keys[*side], [this, side = *side](const SharedPart &part) {
            m_hasKeys = m_hasKeys || (part && !part->keys.isEmpty());
            std::vector<UnequalKey> keys = m_diff.add(side, part);
            if (keys.empty())
                return readNext();
            m_differs = true;
            const auto work = [keys = std::move(keys), rules = m_rules, isJson = m_isJson] {
                QByteArrayList texts;
                for (const UnequalKey &key : keys)
                    texts += isJson ? jsonOf(key, rules) : textOf(key, rules);
                return texts;
            };
            m_working = onWorker(this, work, [this](const QByteArrayList &texts) { print(texts); });
        });
    }

    void print(const QByteArrayList &texts)
    {
        QByteArray all;
        for (const QByteArray &text : texts) {
            // The two lines with the key are printable already.
            const qsizetype body = m_isJson ? text.size() : text.indexOf('\n', text.indexOf('\n') + 1);
            all += text.first(body) + safeLines(m_console, text.sliced(body));
        }
        m_printing = printThen(m_console, all, ExitStatus::Warning, [this] { readNext(); });
    }

    [[nodiscard]] static QByteArray textOf(const UnequalKey &key, const FormatRules &rules)
    {
        const UnifiedDiff diff = UnifiedDiff::of(key, rules);
        const QString name = printable(key.key);
        QString head = u"--- %1\n+++ %2\n"_s.arg(key.values[0] ? name : u"/dev/null"_s,
                                                 key.values[1] ? name : u"/dev/null"_s);
        if (diff.isSameText || diff.isBinary)
            head += (diff.isBinary ? tr("Binary values differ.")
                                   : tr("The bytes differ, but the decoded text is the same.")) +
                    u'\n';
        return head.toUtf8() + diff.hunks;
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
        for (size_t side = 0; side < key.values.size() && rules.secrets()->revealsAll(); ++side) {
            if (const std::optional<QByteArray> &value = key.values[side])
                appendExportedBytes(json += ',', side == 0 ? "oldValue" : "newValue", *value);
        }
        return json + "}\n";
    }

    void conclude()
    {
        QStringList gaps = m_old.gaps(compared()) + m_new.gaps(compared());
        if (!m_old.requested().minus(compared()).isEmpty())
            gaps += tr("The source shows only some of the keys. Choose those with --prefix.");
        for (const QString &gap : std::as_const(gaps))
            m_console.say(gap);
        if (m_new.keySpace()->store().features().hiddenKeys)
            m_console.say(tr("The v2 API does not list names that begin with “_”."));
        if (!m_hasKeys)
            m_console.say(tr("Neither side has any keys to compare."));
        if (!gaps.isEmpty())
            m_console.say(tr("Not all keys were compared."));
        m_console.finish(!gaps.isEmpty() ? ExitStatus::Error
                         : m_differs     ? ExitStatus::Warning
                                         : ExitStatus::Success);
    }

    const bool m_isJson;
    const bool m_reveals;
    Console &m_console;
    int m_opened = 0;
    bool m_hasKeys = false;
    bool m_differs = false;
    KeyInput m_old;
    KeyInput m_new;
    FormatRules m_rules;
    std::array<std::unique_ptr<KeySource>, 2> m_keys;
    SourceDiff m_diff;
    Call<void> m_working;
    Call<Console::Reader> m_printing;
};

std::unique_ptr<QObject> startDiff(const QCommandLineParser &parser, Console &console)
{
    const QStringList paths = parser.values(u"against"_s);
    Result<SourceRequest> source = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (paths.size() != 1 || paths.first().isEmpty() || parser.positionalArguments().size() > 1)
        source = Error::local(DiffRun::tr("Give one snapshot, export or folder with --against."));
    Result<KeyInput::Request> against =
        source ? KeyInput::requestFor(paths.first(), parser, *source) : source.error();
    if (!against) {
        refuseUsage(console, parser, against.error().detail);
        return nullptr;
    }
    return std::make_unique<DiffRun>(parser, std::move(*against), std::move(*source), console);
}

} // namespace

Verb diffVerb()
{
    const QList<QCommandLineOption> own{
        {u"against"_s, DiffRun::tr("The old side: a snapshot, an export or a folder of files."), u"PATH"_s},
        KeyInput::folderPrefixOption(),
        {u"reveal-secrets"_s, DiffRun::tr("Prints secrets instead of masks.")},
        {u"json"_s, DiffRun::tr("Prints one JSON object per line.")},
        encryptionOption()};
    return {.name = u"diff"_s,
            .arguments = {},
            .summary = DiffRun::tr("Compares the keys with a snapshot, an export or a folder."),
            .details = u"  etcdscope diff --profile staging --prefix /config/ --against ./config\n\n"_s +
                       DiffRun::tr("Exit status: 0 if all keys are the same, 1 if some differ, 2 after an "
                                   "error or if some could not be read."),
            .options = own + sourceOptions(),
            .start = startDiff};
}

} // namespace etcdscope
