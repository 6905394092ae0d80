// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2listingreader.h"

#include "core/base/jsonparser.h"
#include "core/client/v2/timetolive.h"

#include <algorithm>
#include <charconv>
#include <compare>
#include <deque>

namespace etcdscope {

namespace {

struct ScannedNode
{
    QByteArrayView key; ///< a directory's key ends with '/'; the root's key is empty
    QByteArrayView value;
    qint64 createdIndex = 0;
    qint64 modifiedIndex = 0;
    qint64 timeToLive = 0; ///< below 0 when the node has expired but was not removed yet
    bool isDirectory = false;
    bool expires = false;
};

/// Collects the nodes of `{"action":"get","node":{...}}`. They point into the body, which is overwritten with
/// the decoded strings.
class NodeCollector final : public JsonParser
{
public:
    explicit NodeCollector(char *body)
        : m_body(body)
    {
    }

    std::deque<ScannedNode> nodes; // a growing vector would need up to three times the memory

private:
    bool take(const Token &token) override
    {
        if (token.kind == Kind::Name) {
            m_name = inBody(token);
        } else if (m_skipped > 0) {
            m_skipped += int(token.opens()) - int(token.kind == Kind::End);
        } else if (token.kind == Kind::End) {
            if (m_level-- % 2 == 0)
                closeNode();
        } else if (m_level == 0 || (m_level == 1 ? m_name == "node" : m_level % 2 == 1)) {
            return token.kind == Kind::Object && (m_level++ == 0 || openNode(token));
        } else if (m_level > 1 && m_name == "nodes" && token.kind == Kind::Array) {
            ++m_level;
        } else {
            m_skipped = int(token.opens());
            return m_level == 1 || readField(*m_open.back(), token);
        }
        return true;
    }

    /// Refuses nodes that are smaller than etcd writes them, since they would take many times the body's
    /// size.
    bool openNode(const Token &token)
    {
        constexpr size_t smallest = 32; // {"key":"/d","dir":true,"nodes":[
        constexpr size_t allowance = size_t(64) * 1024;
        m_open.push_back(&nodes.emplace_back());
        return nodes.size() * smallest <= size_t(token.source.data() - m_body) + allowance;
    }

    void closeNode()
    {
        if (ScannedNode &node = *m_open.back(); node.isDirectory && !node.key.isEmpty()) {
            m_body[node.key.end() - m_body] = '/'; // there is room, at least where the closing quote was
            node.key = {node.key.data(), node.key.size() + 1};
        }
        m_open.pop_back();
    }

    bool readField(ScannedNode &node, const Token &token)
    {
        const auto readNumber = [&token](qint64 &number) {
            const char *const end = token.source.data() + token.source.size();
            const std::from_chars_result read = std::from_chars(token.source.data(), end, number);
            return read.ec == std::errc() && read.ptr == end;
        };
        if (m_name == "key" || m_name == "value") {
            (m_name.front() == 'k' ? node.key : node.value) = inBody(token);
            return token.kind == Kind::String;
        }
        if (m_name == "modifiedIndex")
            return readNumber(node.modifiedIndex);
        if (m_name == "createdIndex")
            return readNumber(node.createdIndex);
        if (m_name == "ttl")
            return readNumber(node.timeToLive);
        if (m_name == "dir") {
            node.isDirectory = token.source == "true";
            return token.kind == Kind::Boolean;
        }
        node.expires = node.expires || m_name == "expiration";
        return true;
    }

    std::string_view inBody(const Token &token)
    {
        if (!token.isEscaped)
            return token.text;
        char *const place = m_body + (token.source.data() - m_body);
        return {place, token.text.copy(place, token.text.size())};
    }

    char *const m_body;
    std::vector<ScannedNode *> m_open;
    std::string_view m_name;
    qsizetype m_level = 0;   // 1 in the answer, even in a node, and otherwise in a list of nodes
    qsizetype m_skipped = 0; // the open levels of a value that is of no interest
};

EntryBatch::Item itemOf(const ScannedNode &node, qint64 now)
{
    EntryBatch::Item item;
    item.kind = node.isDirectory ? Entry::Kind::Directory : Entry::Kind::Value;
    item.createRevision = node.createdIndex;
    item.modRevision = node.modifiedIndex;
    if (node.expires)
        item.expires = now + v2::secondsLeftOf(node.timeToLive) * 1'000;
    return item;
}

} // namespace

V2Listed readV2Listing(QByteArray body, const ListQuery &query, qint64 now)
{
    V2Listed listed;
    NodeCollector collector(body.data());
    std::string_view rest(body.constData(), size_t(body.size()));
    if (collector.parse(rest) != JsonParser::Stop::Done || collector.nodes.empty()) {
        listed.problem =
            QStringLiteral("not a listing of etcd's v2 API, at byte %1").arg(rest.data() - body.constData());
        return listed;
    }
    std::vector<const ScannedNode *> wanted;
    wanted.reserve(collector.nodes.size());
    for (const ScannedNode &node : collector.nodes) {
        if (node.key.isEmpty() || !query.range.contains(node.key))
            continue;
        wanted.push_back(&node);
        listed.total += query.oneLevel || !node.isDirectory;
    }
    if (query.countOnly)
        return listed;
    std::ranges::sort(wanted, [&](const ScannedNode *a, const ScannedNode *b) {
        if (query.newestFirst && a->modifiedIndex != b->modifiedIndex)
            return a->modifiedIndex > b->modifiedIndex;
        return a->key.compare(b->key) < 0;
    });
    if (query.limit > 0 && size_t(query.limit) < wanted.size()) {
        wanted.resize(size_t(query.limit));
        listed.more = true;
    }
    for (const ScannedNode *node : wanted)
        listed.entries.append(node->key, query.keysOnly ? QByteArrayView() : node->value, itemOf(*node, now));
    return listed;
}

} // namespace etcdscope
