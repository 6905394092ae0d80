// SPDX-License-Identifier: Apache-2.0
#include "core/text/textinput.h"
#include "core/transfer/import/textreaders.h"
#include "core/values/content/errorcauses.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/notation.h"
#include "core/values/content/settingstext.h"

#include <algorithm>
#include <cctype>
#include <limits>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

class SettingsReader final : public KeyReader
{
public:
    SettingsReader(const QString &path, const ImportChoice &choice, bool isChosen)
        : KeyReader(path, choice)
        , m_isChosen(isChosen)
    {
    }

    std::optional<ImportedKey> next() override
    {
        if (!m_settings && !m_fault)
            begin();
        if (m_fault)
            return std::nullopt;
        const bool isEnv = m_facts.used.format == ImportFormat::Env;
        const std::optional<Setting> setting =
            isEnv ? m_settings->nextEnvSetting() : m_settings->nextProperty();
        m_facts.doubtfulLine = m_settings->ambiguousLine();
        m_facts.backtickLine = m_settings->firstLineWithBareBacktick();
        if (m_other) {
            const std::optional<Setting> other = isEnv ? m_other->nextProperty() : m_other->nextEnvSetting();
            if (setting ? !other || other->name != setting->name || other->value != setting->value
                        : other.has_value())
                return fail({ImportFault::Cause::EnvOrProperties,
                             std::min(lineOf(setting, *m_settings), lineOf(other, *m_other))});
        }
        if (const std::optional<SettingsText::Fault> &fault = m_settings->fault()) {
            using enum ImportFault::Cause;
            const std::array causes{isEnv ? NoAssignment : RowWithoutKey, NoAssignment, OpenQuote,
                                    TextAfterQuote, BadUnicodeEscape};
            return fail(fault->shell ? importFaultOf(*fault->shell)
                                     : ImportFault{causes[size_t(fault->cause)], fault->line});
        }
        if (!setting)
            return std::nullopt;
        return ImportedKey{.key = setting->name, .value = setting->value, .line = setting->line};
    }

private:
    static constexpr qint64 maxFileBytes = 64 * 1024 * 1024;

    using Setting = SettingsText::Setting;

    static qint64 lineOf(const std::optional<Setting> &setting, const SettingsText &text)
    {
        return setting        ? setting->line
               : text.fault() ? text.fault()->line
                              : std::numeric_limits<qint64>::max();
    }

    void begin()
    {
        m_text = m_facts.used.format == ImportFormat::Env ? readShellText(maxFileBytes)
                                                          : readAllText(maxFileBytes);
        const auto use =
            m_facts.used.isLiteral ? SettingsText::Use::LiteralImport : SettingsText::Use::Import;
        m_settings.emplace(m_text, use);
        if (!m_isChosen && !certainSettingsFormat(m_text.left(64 * 1024), unpackedName(m_path)))
            m_other.emplace(m_text, use);
    }

    const bool m_isChosen;
    QByteArray m_text;
    std::optional<SettingsText> m_settings;
    // Set if the file could be .env or .properties. It parses the other way, to find a line that differs.
    std::optional<SettingsText> m_other;
};

/// Reads TOML and INI with the value decoders. Tables and sections become nested keys, like JSON objects.
class SectionsReader final : public KeyReader
{
public:
    using KeyReader::KeyReader;

    std::optional<ImportedKey> next() override
    {
        if (m_lineStarts.empty() && !m_fault)
            begin();
        while (!m_fault && !m_levels.empty()) {
            Level &level = m_levels.back();
            if (level.next == level.table->items.size()) {
                m_levels.pop_back();
                continue;
            }
            const Datum &name = level.table->items[level.next++];
            const Datum &value = level.table->items[level.next++];
            const char joiner = m_facts.used.joiner;
            const bool isJoined =
                level.path.isEmpty() || level.path.endsWith(joiner) || name.text.starts_with(joiner);
            const QByteArray path = (isJoined ? level.path : QByteArray(level.path + joiner)) + name.bytes();
            const qint64 line = std::ranges::upper_bound(m_lineStarts, name.begin) - m_lineStarts.begin();
            const bool isTable = value.kind == Datum::Kind::Map && (m_isIni || !value.items.empty());
            m_facts.hasNested = m_facts.hasNested || isTable;
            if (path.isEmpty())
                return fail({ImportFault::Cause::RowWithoutKey, line});
            if (const auto fault =
                    m_repeated.add(level.path.size(), std::ssize(name.text) + std::ssize(value.text), line))
                return fail(*fault);
            if (!isTable || !m_facts.used.splitsNested)
                return ImportedKey{.key = path, .value = textOf(value, line), .line = line};
            m_levels.push_back({&value, path});
        }
        return std::nullopt;
    }

private:
    /// Larger files are refused. A node takes at least two bytes, so this stays below DecodingLimits::items.
    static constexpr qint64 maxFileBytes = qint64(5) * 1024 * 1024;

    struct Level
    {
        const Datum *table = nullptr;
        QByteArray path = {};
        size_t next = 0; ///< the index of the next item of `table`
    };

    void begin()
    {
        m_text = readAllText(maxFileBytes);
        if (m_fault)
            return;
        m_lineStarts = {0};
        for (qsizetype at = 0; (at = m_text.indexOf('\n', at) + 1) > 0;)
            m_lineStarts.push_back(quint32(at));
        const ValueDecoder &decoder = m_isIni ? iniDecoder : tomlDecoder;
        Coding coding(m_text, {}, {.stop = m_stop});
        m_root = decoder.decode(coding);
        m_levels = {{&m_root}};
        if (coding.error) {
            coding.error->step = QString::fromLatin1(decoder.name);
            nameCauseOfError(*coding.error, m_text);
            const bool isDeep = coding.error->problem == DecodingProblem::TooDeep;
            fail({.cause = isDeep ? ImportFault::Cause::JsonTooDeep : ImportFault::Cause::Undecodable,
                  .line = errorInText(coding.error->problem, coding.error->offset, m_text).line,
                  .limit = DecodingLimits::depth,
                  .decoding = *coding.error});
        }
    }

    /// Returns the bytes to import for `value`. A number stays as written, so that 1.10 does not become 1.1.
    QByteArray textOf(const Datum &value, qint64 line)
    {
        if (!value.isScalar())
            return notationLine(value);
        if (m_isIni && m_facts.doubtfulLine == 0) {
            const qsizetype lineEnd =
                size_t(line) < m_lineStarts.size() ? m_lineStarts[size_t(line)] : m_text.size();
            if (value.end > lineEnd ||
                !QByteArrayView(m_text).first(lineEnd).sliced(value.end).trimmed().isEmpty())
                m_facts.doubtfulLine = line;
        }
        return value.isNumber() ? m_text.mid(value.begin, value.end - value.begin) : value.bytes();
    }

    const bool m_isIni = m_facts.used.format == ImportFormat::Ini;
    QByteArray m_text;
    std::vector<quint32> m_lineStarts; // empty before begin()
    Datum m_root;
    RepeatedNames m_repeated;
    std::vector<Level> m_levels;
};

/// Reads etcd-workbench's `.ewkv`: alternating lines of keys and values in hex. A value line may be empty.
class WorkbenchReader final : public KeyReader
{
public:
    using KeyReader::KeyReader;

    std::optional<ImportedKey> next() override
    {
        if (!m_input)
            m_input = openImportedText(m_path, m_facts.used, {.stop = m_stop});
        ImportedKey key;
        while (key.key.isEmpty()) {
            if (!readHexLine(key.key))
                return std::nullopt;
        }
        key.line = m_input->line();
        if (readHexLine(key.value))
            return key;
        return m_fault ? std::nullopt : fail({ImportFault::Cause::KeyWithoutValue, key.line});
    }

private:
    static constexpr qsizetype maxLineBytes = 64 * 1024 * 1024;

    bool readHexLine(QByteArray &bytes)
    {
        const bool isRead = !m_fault && m_input->readLine(bytes, maxLineBytes);
        m_facts.text = m_input->facts();
        m_facts.used.charset = m_facts.text.charset;
        if (!isRead && !m_fault && m_input->fault())
            fail(importFaultOf(*m_input->fault()));
        if (!isRead)
            return false;
        bytes = std::move(bytes).trimmed();
        if (bytes.size() % 2 != 0 ||
            !std::ranges::all_of(bytes, [](uchar c) { return std::isxdigit(c) != 0; }))
            fail({ImportFault::Cause::NotHex, m_input->line()});
        bytes = QByteArray::fromHex(bytes);
        return !m_fault;
    }

    std::unique_ptr<TextInput> m_input;
};

} // namespace

std::unique_ptr<KeyReader> settingsReader(const QString &path, const ImportChoice &choice, bool isChosen)
{
    return std::make_unique<SettingsReader>(path, choice, isChosen);
}

std::unique_ptr<KeyReader> sectionsReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<SectionsReader>(path, choice);
}

std::unique_ptr<KeyReader> workbenchReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<WorkbenchReader>(path, choice);
}

} // namespace etcdscope
