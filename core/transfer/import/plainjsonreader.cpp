// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonkeyreader.h"

#include <vector>

namespace etcdscope {

namespace {

/// Reads JSON objects of names and values. A string is unescaped. Any other value that is not split into
/// nested keys keeps its exact source bytes.
class PlainJsonReader final : public JsonKeyReader
{
public:
    using JsonKeyReader::JsonKeyReader;

private:
    std::optional<ImportedKey> read() override
    {
        while (!m_json.fault()) {
            if (m_json.depth() == 0) {
                if (!m_json.next())
                    break;
                if (m_json.kind() == JsonStream::Kind::Object)
                    m_json.enter();
                else
                    m_json.fail(ImportFault::Cause::NoObject);
            } else if (m_json.next()) {
                const qsizetype parent = m_pathSizes.empty() ? 0 : m_pathSizes.back();
                ImportedKey key = readMember();
                if (const auto fault =
                        m_repeated.add(parent, key.key.size() - parent + key.value.size(), key.line))
                    m_json.fail(*fault);
                return key;
            } else if (!m_pathSizes.empty()) {
                m_pathSizes.pop_back();
            }
        }
        return std::nullopt;
    }

    /// Returns the key for the current member. If nested objects are split, this descends to the first leaf.
    ImportedKey readMember()
    {
        for (;;) {
            appendName();
            const qint64 line = m_json.line();
            const bool isObject = m_json.kind() == JsonStream::Kind::Object;
            if (!isObject || !m_facts.used.splitsNested) {
                const QByteArray value = m_json.readValue();
                m_facts.hasNested = m_facts.hasNested || (isObject && value.contains(':'));
                return {.key = m_path, .value = value, .line = line};
            }
            m_json.enter();
            if (!m_json.next())
                return {.key = m_path, .value = "{}", .line = line};
            m_facts.hasNested = true;
            m_pathSizes.push_back(m_path.size());
        }
    }

    void appendName()
    {
        const char joiner = m_facts.used.joiner;
        m_path.truncate(m_pathSizes.empty() ? 0 : m_pathSizes.back());
        if (!m_pathSizes.empty() && !m_path.endsWith(joiner) && !m_json.name().startsWith(joiner))
            m_path += joiner;
        if (m_path.size() + m_json.name().size() > JsonStream::maxValueBytes)
            m_json.fail(ImportFault::Cause::LongValue, {}, 0, JsonStream::maxValueBytes);
        else
            m_path += QByteArrayView(m_json.name());
    }

    RepeatedNames m_repeated;
    QByteArray m_path;
    std::vector<qsizetype> m_pathSizes; // the length of m_path for each open nested object
};

} // namespace

std::unique_ptr<KeyReader> plainJsonReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<PlainJsonReader>(path, choice);
}

} // namespace etcdscope
