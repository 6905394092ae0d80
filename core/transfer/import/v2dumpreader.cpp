// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonkeyreader.h"

#include <algorithm>
#include <deque>
#include <map>

namespace etcdscope {

namespace {

/// Reads responses of the v2 API, or only their nodes. readV2Listing() is not used, because it needs the
/// whole response in memory and does not say what is wrong with it.
class V2DumpReader final : public JsonKeyReader
{
public:
    V2DumpReader(const QString &path, const ImportChoice &choice, bool isScout = false)
        : JsonKeyReader(path, choice)
        , m_hasScouted(isScout)
        , m_isScout(isScout)
    {
        m_facts.head.isV2 = true;
    }

private:
    struct Node
    {
        JsonRecord record;
        qint64 number = 0;       ///< the node's position in the file, counted from 0
        qint64 inherited = 0;    ///< the shortest time to live of the directories above
        qint64 secondsBelow = 0; ///< the TTL that this node's children inherit
        bool isInNodes = false;
        bool hasChildren = false;
    };

    std::optional<ImportedKey> read() override
    {
        while (!m_json.fault()) {
            if (m_open.empty()) {
                if (!nextRecord(m_json))
                    break;
                enterNode();
            } else if (m_json.next()) {
                m_open.back().isInNodes ? enterNode() : readMember(m_open.back());
            } else if (m_open.back().isInNodes) {
                m_open.back().isInNodes = false;
            } else {
                std::optional<ImportedKey> key = keyOf(m_open.back());
                m_open.pop_back();
                if (key)
                    return key;
            }
        }
        return std::nullopt;
    }

    void enterNode()
    {
        const qint64 inherited = m_open.empty() ? 0 : m_open.back().secondsBelow;
        if (!m_open.empty())
            m_open.back().hasChildren = true;
        const JsonRecord record(m_json, {"key", "value", "dir", "ttl", "expiration"},
                                {"action", "prevNode", "createdIndex", "modifiedIndex"});
        m_open.push_back({record, m_nodes++, inherited, inherited});
        m_open.back().record.begin();
    }

    void readMember(Node &node)
    {
        if (m_json.name() == "node" && m_open.size() == 1) {
            enterNode();
        } else if (m_json.name() == "nodes") {
            node.isInNodes = enterList();
            const bool isLate = node.record.find("expiration") && !node.record.find("ttl");
            node.secondsBelow = isLate ? shorterTtl(node.inherited, findTtlListedAfterChildren(node.number))
                                       : effectiveTtlOf(node);
            proposePrefix(node.record.find("key") ? directoryKey(node) : QByteArray());
        } else {
            node.record.readCurrentMember();
        }
    }

    std::optional<ImportedKey> keyOf(Node &node)
    {
        JsonRecord &record = node.record;
        ImportedKey key{.key = record.text("key"),
                        .value = record.text("value"),
                        .isDirectory = record.text("dir") == "true",
                        .seconds = effectiveTtlOf(node),
                        .line = record.line()};
        static_cast<void>(record.find("expiration"));
        recordUnusedMembers(record.unused());
        if (node.hasChildren && key.seconds != node.secondsBelow) {
            if (!m_isScout)
                return record.fail(ImportFault::Cause::BadMember, "ttl");
            m_lateSeconds[node.number] = key.seconds;
        }
        if (node.hasChildren || (key.isDirectory && directoryKey(node) == "/"))
            return std::nullopt;
        if (!record.find("key") || (!key.isDirectory && !record.find("value")))
            return record.failForMissingMember(record.find("key") ? "value" : "key");
        if (key.isDirectory) {
            key.key = directoryKey(node);
            key.value.clear();
        }
        return key;
    }

    static QByteArray directoryKey(Node &node)
    {
        const QByteArray key = node.record.text("key");
        return key.endsWith('/') ? key : key + '/';
    }

    static qint64 shorterTtl(qint64 one, qint64 other)
    {
        return one == 0 ? other : other == 0 ? one : std::min(one, other);
    }

    static qint64 effectiveTtlOf(Node &node)
    {
        const JsonRecord::Member *const ttl = node.record.find("ttl");
        if (!ttl)
            return node.inherited;
        const std::optional<qint64> seconds = wholeJsonNumber(ttl->text);
        if (!seconds || *seconds > maxTtl)
            node.record.fail(causeOfBadTtl(ttl->text, ImportFault::Cause::BadMember), "ttl");
        return shorterTtl(node.inherited, seconds > 0 ? *seconds : ended);
    }

    /// Returns the TTL of a directory whose "ttl" member comes after its "nodes", as `jq -S` sorts them. The
    /// children inherit that TTL, so the first call reads the whole file with a second reader.
    qint64 findTtlListedAfterChildren(qint64 node)
    {
        if (!m_hasScouted) {
            V2DumpReader scout(m_path, m_facts.used, true);
            scout.cancelBy(m_isCancelled);
            while (scout.next()) {
            }
            if (scout.fault())
                m_json.fail(*scout.fault());
            m_lateSeconds.swap(scout.m_lateSeconds);
            m_hasScouted = true;
        }
        const auto found = m_lateSeconds.find(node);
        return found == m_lateSeconds.end() ? 0 : found->second;
    }

    std::deque<Node> m_open;
    qint64 m_nodes = 0;
    std::map<qint64, qint64> m_lateSeconds; // the results of findTtlListedAfterChildren(), by Node::number
    bool m_hasScouted;
    const bool m_isScout;
};

} // namespace

std::unique_ptr<KeyReader> v2DumpReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<V2DumpReader>(path, choice);
}

} // namespace etcdscope
