// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportlines.h"
#include "core/transfer/import/jsonkeyreader.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Reads our own JSON export. Header objects and key objects may come in any order, in arrays or not.
class ExportReader final : public JsonKeyReader
{
public:
    using JsonKeyReader::JsonKeyReader;

private:
    std::optional<ImportedKey> read() override
    {
        while (nextRecord(m_json) && m_record.read()) {
            const bool isFirst = std::exchange(m_isAtStart, false);
            // Skip an empty first object: `jq '{key, value}'` turns the header into an object of nulls.
            if (isFirst && m_record.unused().isEmpty())
                continue;
            if (m_record.find("key") || m_record.find("keyBase64") ||
                m_record.text("format") != "etcdscope-export")
                return readKey();
            readHead();
        }
        m_facts.isPartial = m_awaitedCounts > 0;
        return std::nullopt;
    }

    void readHead()
    {
        if (const QByteArray version = m_record.text("version");
            !version.isEmpty() && wholeJsonNumber(version) != 1)
            m_record.fail(ImportFault::Cause::UnknownVersion, version);
        const quint64 cluster = m_record.text("cluster").toULongLong(nullptr, 16);
        const qint64 revision = wholeJsonNumber(m_record.text("revision")).value_or(0);
        FileHead &head = m_facts.head;
        const bool isFirst = !std::exchange(m_hasHead, true);
        head.isV2 = head.isV2 || m_record.text("api") == "v2";
        head.clusterId = isFirst || cluster == head.clusterId ? cluster : 0;
        head.revision = isFirst ? revision : std::min(head.revision, revision);
        head.keys = isFirst ? 0 : head.keys;
        if (m_record.text("countAtEnd") == "true" && !m_record.find("keys"))
            ++m_awaitedCounts;
        else
            addKeyCount();
        head.completeness = std::max(head.completeness, completenessOfMark(m_record.text("salvaged")));
        for (const KeyRange &range :
             unreadRangesOfHead(QJsonDocument::fromJson(m_record.text("unread")).array()))
            head.unread = head.unread.with(range);
        proposePrefix(bytesOf("prefix", "prefixBase64").value_or(QByteArray()));
    }

    void addKeyCount()
    {
        const qint64 keys = std::min(wholeJsonNumber(m_record.text("keys")).value_or(-1), maxCount);
        qint64 &sum = m_facts.head.keys;
        sum = keys < 0 || sum < 0 ? -1 : std::min(sum + keys, maxCount);
    }

    std::optional<ImportedKey> readKey()
    {
        using enum ImportFault::Cause;
        // PowerShell's JSON and the `env` list of Kubernetes call the key "name".
        const char *const keyName = m_record.find("key") || m_record.find("keyBase64") ? "key" : "name";
        const JsonRecord::Member *const plainKey = m_record.find(keyName);
        if (plainKey && plainKey->kind != JsonStream::Kind::String &&
            plainKey->kind != JsonStream::Kind::Number)
            return m_record.fail(BadMember, keyName);
        const std::optional<QByteArray> name = bytesOf(keyName, "keyBase64");
        const std::optional<QByteArray> value = bytesOf("value", "valueBase64");
        const bool isDirectory = m_record.text("directory") == "true";
        if (!name || (!value && !isDirectory))
            return m_record.failForMissingMember(name ? "value" : "key");
        ImportedKey key{.key = *name,
                        .value = value.value_or(QByteArray()),
                        .isDirectory = isDirectory,
                        .line = m_record.line()};
        if (isDirectory && (!key.key.endsWith('/') || !key.value.isEmpty()))
            return m_record.fail(BadMember, "directory");
        if (!key.value.isEmpty() && mayBePartlyBase64Decoded()) {
            const std::optional<QByteArray> decoded = m_hasHead ? std::nullopt : fromPaddedBase64(key.value);
            updatePartlyBase64DecodedGuess(decoded.has_value(),
                                           decoded && (key.value.endsWith('=') || decoded->isValidUtf8()));
        }
        readExpiry(key);
        if (m_record.find("keys") && m_awaitedCounts > 0) {
            --m_awaitedCounts;
            addKeyCount();
        }
        recordUnusedMembers(m_record.unused());
        return key;
    }

    void readExpiry(ImportedKey &key)
    {
        if (const JsonRecord::Member *const lease = m_record.find("lease")) {
            bool isId = true;
            key.lease = lease->kind == JsonStream::Kind::Number ? wholeJsonNumber(lease->text).value_or(1)
                                                                : qint64(lease->text.toULongLong(&isId, 16));
            if (!isId)
                m_record.fail(ImportFault::Cause::BadMember, "lease");
        }
        if (const JsonRecord::Member *const ttl = m_record.find("ttl")) {
            const qint64 seconds = wholeJsonNumber(ttl->text).value_or(-1);
            if (seconds < 0 || seconds > maxTtl)
                m_record.fail(causeOfBadTtl(ttl->text, ImportFault::Cause::BadMember), "ttl");
            key.seconds = seconds == 0 ? ended : seconds;
        } else if (key.lease != 0) {
            key.seconds = ended;
            ++m_facts.unknownTtls;
        }
    }

    std::optional<QByteArray> bytesOf(const char *plainName, const char *encodedName)
    {
        const JsonRecord::Member *const plain = m_record.find(plainName);
        const JsonRecord::Member *const encoded = m_record.find(encodedName);
        if (!encoded)
            return plain ? std::optional(plain->text) : std::nullopt;
        if (plain)
            return m_record.fail(ImportFault::Cause::MemberTwice, plainName);
        // Missing padding is accepted here, because the member's name says that it is Base64.
        const QByteArray &text = encoded->text;
        std::optional<QByteArray> bytes = fromPaddedBase64(text + QByteArray(-text.size() & 3, '='));
        if (!bytes || text.size() % 4 == 1 || encoded->kind != JsonStream::Kind::String)
            return m_record.fail(ImportFault::Cause::BadBase64, encodedName);
        return bytes;
    }

    static constexpr qint64 maxCount = qint64(1) << 60; // caps a header's key count, to avoid overflow

    JsonRecord m_record{m_json,
                        {"key", "value", "keyBase64", "valueBase64", "directory", "lease", "ttl", "format",
                         "version", "api", "cluster", "revision", "prefix", "prefixBase64", "keys", "name",
                         "salvaged", "unread", "countAtEnd"}};
    qint64 m_awaitedCounts = 0; // headers of `find --json` whose last line has not come yet
    bool m_isAtStart = true;
    bool m_hasHead = false;
};

/// Reads `consul kv export`, and responses of Consul's HTTP API, which have the same names capitalized.
class ConsulReader final : public JsonKeyReader
{
public:
    using JsonKeyReader::JsonKeyReader;

private:
    std::optional<ImportedKey> read() override
    {
        if (!nextRecord(m_json) || !m_record.read())
            return std::nullopt;
        const JsonRecord::Member *const name = m_record.find("key");
        if (!name)
            return m_record.failForMissingMember("key");
        if (name->kind != JsonStream::Kind::String)
            return m_record.fail(ImportFault::Cause::BadMember, "key");
        if (const QByteArray flags = m_record.text("flags"); !flags.isEmpty() && flags != "0")
            recordUnusedMembers({QStringLiteral("flags")});
        // A missing value is fine, as Consul writes an empty one as null, unless a member may be a typo.
        if (!m_record.find("value") && !m_record.unused().isEmpty())
            return m_record.failForMissingMember("value");
        recordUnusedMembers(m_record.unused());
        return ImportedKey{.key = name->text, .value = m_record.decoded("value"), .line = m_record.line()};
    }

    JsonRecord m_record{m_json,
                        {"key", "value", "flags"},
                        {"LockIndex", "CreateIndex", "ModifyIndex", "Session", "namespace", "partition"}};
};

/// Reads responses of APISIX 3's Admin API: an item with a key and its value, or a `list` of items.
class ApisixReader final : public JsonKeyReader
{
public:
    using JsonKeyReader::JsonKeyReader;

private:
    std::optional<ImportedKey> read() override
    {
        while (!m_json.fault()) {
            if (m_place == Place::Outside) {
                if (!nextRecord(m_json))
                    break;
                m_answer.begin();
                m_hasList = false;
                m_place = Place::InAnswer;
            } else if (m_place == Place::InList) {
                if (m_json.next())
                    return m_item.read() ? keyOf(m_item) : std::nullopt;
                m_place = Place::InAnswer;
            } else if (!m_json.next()) {
                m_place = Place::Outside;
                if (!m_hasList)
                    return keyOf(m_answer);
                m_total = std::max(m_total, wholeJsonNumber(m_answer.text("total")).value_or(0));
            } else if (m_json.name() == "list") {
                m_hasList = true;
                // APISIX, which is written in Lua, encodes an empty list as `{}`.
                const bool isEmpty = m_json.kind() == JsonStream::Kind::Object && m_json.readValue() == "{}";
                m_place = !isEmpty && enterList() ? Place::InList : Place::InAnswer;
            } else {
                m_answer.readCurrentMember();
            }
        }
        m_facts.isPartial = m_keys < m_total; // pages are missing
        return std::nullopt;
    }

    std::optional<ImportedKey> keyOf(JsonRecord &item)
    {
        const JsonRecord::Member *const name = item.find("key");
        if (!name || !item.find("value"))
            return item.failForMissingMember(name ? "value" : "key");
        if (name->kind != JsonStream::Kind::String)
            return item.fail(ImportFault::Cause::BadMember, "key");
        recordUnusedMembers(item.unused());
        ++m_keys;
        return ImportedKey{.key = name->text, .value = item.text("value"), .line = item.line()};
    }

    enum class Place { Outside, InAnswer, InList };

    JsonRecord m_answer{m_json, {"key", "value", "total"}, {"createdIndex", "modifiedIndex"}};
    JsonRecord m_item{m_json, {"key", "value"}, {"createdIndex", "modifiedIndex"}};
    Place m_place = Place::Outside;
    bool m_hasList = false;
    qint64 m_keys = 0;
    qint64 m_total = 0;
};

} // namespace

std::unique_ptr<KeyReader> apisixReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<ApisixReader>(path, choice);
}

std::unique_ptr<KeyReader> exportReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<ExportReader>(path, choice);
}

std::unique_ptr<KeyReader> consulReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<ConsulReader>(path, choice);
}

} // namespace etcdscope
