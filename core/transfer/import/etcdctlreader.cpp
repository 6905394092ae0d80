// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonkeyreader.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Answers to a range request, as etcdctl and the JSON gateway print them, or only their `kvs`.
class EtcdctlReader final : public JsonKeyReader
{
public:
    EtcdctlReader(const JsonOrigin &origin, const ImportChoice &choice, bool isScout = false)
        : JsonKeyReader(origin, choice)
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
                endAnswer();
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
                // An id that jq has rounded is that of no cluster, which is as good as unknown.
                m_facts.head.clusterId = header.text("cluster_id").toULongLong();
                m_facts.head.revision = wholeJsonNumber(header.text("revision")).value_or(0);
            }
        } else {
            m_top.add();
        }
    }

    /// `count` is that of the whole range. So the next page has what this one owes, or one more if it begins
    /// with the last key of this one.
    void endAnswer()
    {
        const qint64 count = std::max<qint64>(wholeJsonNumber(m_top.text("count")).value_or(0), 0);
        m_facts.isPartial = m_facts.isPartial || (m_owed > 0 && count != m_owed && count - 1 != m_owed);
        m_owed = m_top.text("more") == "true" ? std::max<qint64>(count - m_keysOfAnswer, 1) : 0;
        noteUnused(m_top.unused());
        ++m_answer;
    }

    std::optional<ImportedKey> keyOf(JsonRecord &record)
    {
        if (!record.find("key"))
            return record.failWithout("key");
        ImportedKey key{
            .key = record.decoded("key"), .value = record.decoded("value"), .line = record.line()};
        setLease(key, record.text("lease"));
        const QStringList unused = record.unused();
        if (!record.find("value") && !unused.isEmpty())
            return record.failWithout("value");
        noteUnused(unused);
        if (!key.value.isEmpty() && canBeHalfDecoded())
            noteHalfDecoded(key.value.size() % 3 == 0 && key.value.size() <= 24, !key.value.isValidUtf8());
        ++m_keysOfAnswer;
        if (!key.value.isEmpty())
            m_answerWithValue = m_answer;
        if (m_answerWithValue != m_answer && !m_isScout && !findValueAhead()) {
            m_facts.hasNoValues = true;
            key.lacksValue = !m_facts.used.emptiesKeys;
        }
        return key;
    }

    /// An empty value looks like one that `--keys-only` has left out, unless another key of the answer has a
    /// value. The scout only goes forward, so the file is read twice at most.
    bool findValueAhead()
    {
        if (!m_scout) {
            m_scout = std::make_unique<EtcdctlReader>(m_origin, m_facts.used, true);
            m_scout->cancelBy(m_isCancelled);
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
    JsonRecord m_top = recordOf(m_json); // an answer, or a key that jq has taken out of one
    JsonRecord m_pair = recordOf(m_json);
    Place m_place = Place::Outside;
    bool m_isAnswer = false;
    qint64 m_answer = 0; // grows before and after each; keys that stand between two count as one answer
    qint64 m_answerWithValue = -1;
    qint64 m_keysOfAnswer = 0;
    qint64 m_owed = 0; // keys that the last answer has left out
    std::unique_ptr<EtcdctlReader> m_scout;
};

} // namespace

std::unique_ptr<KeyReader> etcdctlReader(const JsonOrigin &origin, const ImportChoice &choice)
{
    return std::make_unique<EtcdctlReader>(origin, choice);
}

} // namespace etcdscope
