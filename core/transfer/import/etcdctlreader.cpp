// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonkeyreader.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Reads range responses as etcdctl and the JSON gateway print them, or only the items of their `kvs`.
class EtcdctlReader final : public JsonKeyReader
{
public:
    EtcdctlReader(const QString &path, const ImportChoice &choice, bool isScout = false)
        : JsonKeyReader(path, choice)
        , m_isScout(isScout)
    {
    }

private:
    std::optional<ImportedKey> read() override
    {
        while (!m_json.fault()) {
            if (m_place == Place::Outside) {
                if (!nextRecord(m_json))
                    break;
                m_top.begin();
                m_isAnswer = false;
                m_keysOfAnswer = 0;
                m_place = Place::InAnswer;
            } else if (m_place == Place::InKeys) {
                if (m_json.next())
                    return m_pair.read() ? keyOf(m_pair) : std::nullopt;
                m_place = Place::InAnswer;
            } else if (m_json.next()) {
                readMember();
            } else {
                m_place = Place::Outside;
                if (!m_isAnswer)
                    return keyOf(m_top);
                finishResponse();
            }
        }
        m_facts.isPartial = m_facts.isPartial || m_owed > 0;
        return std::nullopt;
    }

    void readMember()
    {
        if (m_json.name() == "kvs") {
            m_isAnswer = true;
            ++m_answer;
            m_place = enterList() ? Place::InKeys : Place::InAnswer;
        } else if (m_json.name() == "header") {
            m_isAnswer = true;
            JsonRecord header(m_json, {"cluster_id", "revision"});
            if (header.read() && m_facts.head.revision == 0) {
                // jq may have rounded the 64-bit cluster id. That is harmless: it then matches no cluster.
                m_facts.head.clusterId = header.text("cluster_id").toULongLong();
                m_facts.head.revision = wholeJsonNumber(header.text("revision")).value_or(0);
            }
        } else {
            m_top.readCurrentMember();
        }
    }

    /// Detects missing pages of a paged dump. A response's `count` includes the keys beyond its limit. So the
    /// next response must count the keys that were left out (m_owed), or one more if it repeats the last key.
    void finishResponse()
    {
        const qint64 count = std::max<qint64>(wholeJsonNumber(m_top.text("count")).value_or(0), 0);
        m_facts.isPartial = m_facts.isPartial || (m_owed > 0 && count != m_owed && count - 1 != m_owed);
        m_owed = m_top.text("more") == "true" ? std::max<qint64>(count - m_keysOfAnswer, 1) : 0;
        recordUnusedMembers(m_top.unused());
        ++m_answer;
    }

    std::optional<ImportedKey> keyOf(JsonRecord &record)
    {
        if (!record.find("key"))
            return record.failForMissingMember("key");
        ImportedKey key{
            .key = record.decoded("key"), .value = record.decoded("value"), .line = record.line()};
        setLease(key, record.text("lease"));
        const QStringList unused = record.unused();
        if (!record.find("value") && !unused.isEmpty())
            return record.failForMissingMember("value");
        recordUnusedMembers(unused);
        if (!key.value.isEmpty() && mayBePartlyBase64Decoded())
            updatePartlyBase64DecodedGuess(key.value.size() % 3 == 0 && key.value.size() <= 24,
                                           !key.value.isValidUtf8());
        ++m_keysOfAnswer;
        if (!key.value.isEmpty())
            m_answerWithValue = m_answer;
        if (m_answerWithValue != m_answer && !m_isScout && !scanResponseForAnyValue()) {
            m_facts.hasNoValues = true;
            key.lacksValue = !m_facts.used.emptiesKeys;
        }
        return key;
    }

    /// Whether a later key of this response has a value. If none has, the response probably comes from
    /// `--keys-only`, and its values are missing rather than empty. A second reader looks ahead. It only
    /// moves forward, so the file is read at most twice.
    bool scanResponseForAnyValue()
    {
        if (!m_scout) {
            m_scout = std::make_unique<EtcdctlReader>(m_path, m_facts.used, true);
            m_scout->cancelBy(m_stop);
        }
        while (m_scout->m_answerWithValue != m_answer && m_scout->m_answer <= m_answer && m_scout->next()) {
        }
        return m_scout->m_answerWithValue == m_answer;
    }

    static JsonRecord recordOf(JsonStream &json)
    {
        return {json,
                {"key", "value", "lease", "count", "more"},
                {"create_revision", "mod_revision", "version", "createRevision", "modRevision"}};
    }

    enum class Place { Outside, InAnswer, InKeys };

    const bool m_isScout;
    JsonRecord m_top = recordOf(m_json); // the top-level object: a response, or one key extracted by jq
    JsonRecord m_pair = recordOf(m_json);
    Place m_place = Place::Outside;
    bool m_isAnswer = false;
    // The number of the current range response. It grows at the start and the end of each, so that keys
    // outside any response get a number of their own.
    qint64 m_answer = 0;
    qint64 m_answerWithValue = -1;
    qint64 m_keysOfAnswer = 0;
    qint64 m_owed = 0; // how many keys the last response left out because of its limit
    std::unique_ptr<EtcdctlReader> m_scout;
};

} // namespace

std::unique_ptr<KeyReader> etcdctlReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<EtcdctlReader>(path, choice);
}

} // namespace etcdscope
