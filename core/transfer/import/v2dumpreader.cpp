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
        qint64 number = 0;           ///< the node's position in the file, counted from 0
        qint64 announcedSeconds = 0; ///< the TTL with which the directory was returned before its children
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
                Node &node = m_open.back();
                std::optional<ImportedKey> directory;
                if (node.isInNodes && !node.hasChildren)
                    directory = announceDirectory(node);
                node.isInNodes ? enterNode() : readMember(node);
                if (directory)
                    return directory;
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
        if (!m_open.empty())
            m_open.back().hasChildren = true;
        const JsonRecord record(m_json, {"key", "value", "dir", "ttl", "expiration"},
                                {"action", "prevNode", "createdIndex", "modifiedIndex"});
        m_open.push_back({record, m_nodes++});
        m_open.back().record.begin();
    }

    void readMember(Node &node)
    {
        if (m_json.name() == "node" && m_open.size() == 1) {
            enterNode();
        } else if (m_json.name() == "nodes") {
            node.isInNodes = enterList();
            proposePrefix(node.record.find("key") ? directoryKey(node) : QByteArray());
        } else {
            node.record.readCurrentMember();
        }
    }

    /// Returns a directory that has a TTL. It must be created before its children, so it comes first.
    std::optional<ImportedKey> announceDirectory(Node &node)
    {
        JsonRecord &record = node.record;
        const bool isLate = record.find("ttl") ? !record.find("key") : record.find("expiration") != nullptr;
        const ImportedKey directory = isLate ? findLateDirectory(node.number) : directoryOfNode(node);
        node.announcedSeconds = directory.seconds;
        return directory.seconds == 0 ? std::nullopt : std::optional(directory);
    }

    std::optional<ImportedKey> keyOf(Node &node)
    {
        JsonRecord &record = node.record;
        ImportedKey key{.key = record.text("key"),
                        .value = record.text("value"),
                        .isDirectory = record.text("dir") == "true",
                        .seconds = ttlOfNode(node),
                        .line = record.line()};
        static_cast<void>(record.find("expiration"));
        recordUnusedMembers(record.unused());
        if (node.hasChildren && key.seconds != node.announcedSeconds) {
            if (!m_isScout)
                return record.fail(ImportFault::Cause::BadMember, "ttl");
            m_lateDirectories[node.number] = directoryOfNode(node);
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

    static ImportedKey directoryOfNode(Node &node)
    {
        return {.key = directoryKey(node),
                .isDirectory = true,
                .seconds = ttlOfNode(node),
                .line = node.record.line()};
    }

    static qint64 ttlOfNode(Node &node)
    {
        const JsonRecord::Member *const ttl = node.record.find("ttl");
        if (!ttl)
            return 0;
        const std::optional<qint64> seconds = wholeJsonNumber(ttl->text);
        if (!seconds || *seconds > maxTtl)
            node.record.fail(causeOfBadTtl(ttl->text, ImportFault::Cause::BadMember), "ttl");
        return seconds > 0 ? *seconds : ended;
    }

    /// Returns a directory whose "ttl" or "key" member comes after its "nodes", as `jq -S` sorts the TTL. The
    /// first call reads the whole file with a second reader.
    ImportedKey findLateDirectory(qint64 node)
    {
        if (!m_hasScouted) {
            V2DumpReader scout(m_path, m_facts.used, true);
            scout.cancelBy(m_stop);
            while (scout.next()) {
            }
            if (scout.fault())
                m_json.fail(*scout.fault());
            m_lateDirectories.swap(scout.m_lateDirectories);
            m_hasScouted = true;
        }
        const auto found = m_lateDirectories.find(node);
        return found == m_lateDirectories.end() ? ImportedKey() : found->second;
    }

    std::deque<Node> m_open;
    qint64 m_nodes = 0;
    std::map<qint64, ImportedKey> m_lateDirectories; // the results of findLateDirectory(), by Node::number
    bool m_hasScouted;
    const bool m_isScout;
};

} // namespace

std::unique_ptr<KeyReader> v2DumpReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<V2DumpReader>(path, choice);
}

} // namespace etcdscope
