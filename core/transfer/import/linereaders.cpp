// SPDX-License-Identifier: Apache-2.0
#include "core/text/textinput.h"
#include "core/transfer/import/settingstext.h"
#include "core/transfer/import/textreaders.h"

#include <algorithm>
#include <cctype>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

class SettingsReader final : public KeyReader
{
public:
    SettingsReader(QString path, const ImportChoice &choice, ImportFormat format)
        : KeyReader(choice)
        , m_path(std::move(path))
        , m_isChosen(choice.format.has_value())
    {
        m_facts.used.format = format;
    }

    std::optional<ImportedKey> next() override
    {
        if (!m_settings && !m_fault)
            begin();
        if (m_fault)
            return std::nullopt;
        const bool isEnv = m_facts.used.format == ImportFormat::Env;
        std::optional<ImportedKey> setting = isEnv ? m_settings->nextOfEnv() : m_settings->nextOfProperties();
        m_facts.bytesRead = m_text.size() - m_settings->bytesLeft();
        m_facts.doubtfulLine = m_settings->doubtfulLine();
        if (m_other) {
            const std::optional<ImportedKey> other =
                isEnv ? m_other->nextOfProperties() : m_other->nextOfEnv();
            if (setting ? !other || other->key != setting->key || other->value != setting->value
                        : other.has_value())
                return fail({ImportFault::Cause::EnvOrProperties,
                             std::min(lineOf(setting, *m_settings), lineOf(other, *m_other))});
        }
        return m_settings->fault() ? fail(*m_settings->fault()) : setting;
    }

private:
    static constexpr qint64 maxFileBytes = 64 * 1024 * 1024;

    static qint64 lineOf(const std::optional<ImportedKey> &setting, const SettingsText &text)
    {
        return setting        ? setting->line
               : text.fault() ? text.fault()->line
                              : std::numeric_limits<qint64>::max();
    }

    void begin()
    {
        WholeText whole = readWholeText(
            m_path, {.charset = m_facts.used.charset, .limit = maxFileBytes, .isCancelled = m_isCancelled});
        m_facts.text = whole.facts;
        m_facts.used.charset = whole.facts.charset;
        if (whole.fault)
            fail({.cause = ImportFault::Cause::Text, .line = whole.fault->line, .text = *whole.fault});
        m_text = std::move(whole.utf8);
        m_facts.bytes = m_text.size();
        m_settings.emplace(m_text, m_facts.used.isLiteral);
        if (!m_isChosen && !certainSettingsFormat(m_text.left(64 * 1024), unpackedName(m_path)))
            m_other.emplace(m_text, m_facts.used.isLiteral);
    }

    const QString m_path;
    const bool m_isChosen;
    QByteArray m_text;
    std::optional<SettingsText> m_settings;
    std::optional<SettingsText> m_other; // by the rules of the other format, where nothing decides
};

/// Lines of hex: a key, its value, the next key. An empty value is an empty line.
class WorkbenchReader final : public KeyReader
{
public:
    WorkbenchReader(QString path, const ImportChoice &choice)
        : KeyReader(choice)
        , m_path(std::move(path))
    {
        m_facts.used.format = ImportFormat::Workbench;
    }

    std::optional<ImportedKey> next() override
    {
        if (!m_input)
            m_input.emplace(m_path,
                            TextOptions{.charset = m_facts.used.charset, .isCancelled = m_isCancelled});
        ImportedKey key;
        while (key.key.isEmpty()) {
            if (!readBytes(key.key))
                return std::nullopt;
        }
        key.line = m_input->line();
        if (readBytes(key.value))
            return key;
        return m_fault ? std::nullopt : fail({ImportFault::Cause::KeyWithoutValue, key.line});
    }

private:
    static constexpr qsizetype maxLineBytes = 64 * 1024 * 1024;

    bool readBytes(QByteArray &bytes)
    {
        const bool isRead = !m_fault && m_input->readLine(bytes, maxLineBytes);
        m_facts.text = m_input->facts();
        m_facts.used.charset = m_facts.text.charset;
        m_facts.bytes = m_input->size();
        m_facts.bytesRead = m_input->bytesRead();
        if (!isRead && !m_fault && m_input->fault())
            fail({.cause = ImportFault::Cause::Text,
                  .line = m_input->fault()->line,
                  .text = *m_input->fault()});
        if (!isRead)
            return false;
        bytes = std::move(bytes).trimmed();
        if (bytes.size() % 2 != 0 ||
            !std::ranges::all_of(bytes, [](uchar c) { return std::isxdigit(c) != 0; }))
            fail({ImportFault::Cause::NotHex, m_input->line()});
        bytes = QByteArray::fromHex(bytes);
        return !m_fault;
    }

    const QString m_path;
    std::optional<TextInput> m_input;
};

} // namespace

std::unique_ptr<KeyReader> envReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<SettingsReader>(path, choice, ImportFormat::Env);
}

std::unique_ptr<KeyReader> propertiesReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<SettingsReader>(path, choice, ImportFormat::Properties);
}

std::unique_ptr<KeyReader> workbenchReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<WorkbenchReader>(path, choice);
}

} // namespace etcdscope
