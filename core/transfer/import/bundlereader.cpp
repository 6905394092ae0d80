// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonkeyreader.h"

namespace etcdscope {

namespace {

/// Reads the exports of the tools dbx and TableCraft: one object with a list, in which each key and value is
/// `{"encoding", "data"}`.
class BundleReader final : public JsonKeyReader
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
                m_bundleLine = m_json.line();
                m_json.enter();
                ++m_bundles;
                m_namespace.reset();
                m_hasList = false;
                m_place = Place::InBundle;
            } else if (m_place == Place::InList) {
                if (m_json.next())
                    return readEntry();
                m_place = Place::InBundle;
            } else if (m_json.next()) {
                readMember();
            } else {
                m_place = Place::Outside;
                if (!m_hasList)
                    m_json.fail(ImportFault::Cause::MissingMember, shownMember(m_listName), m_bundleLine);
            }
        }
        return std::nullopt;
    }

    void readMember()
    {
        if (m_json.name() == m_listName) {
            m_hasList = true;
            m_place = enterList() ? Place::InList : Place::InBundle;
            if (m_hasNamespaces && !m_namespace)
                m_namespace = namespaceAhead();
            if (m_namespace)
                proposePrefix(*m_namespace);
        } else if (m_json.name() == "namespace" && m_hasNamespaces) {
            m_namespace = bytesOf(m_json).value_or(QByteArray());
        } else if (m_json.name() == "prefix" && m_json.kind() == JsonStream::Kind::String) {
            proposePrefix(m_json.readValue());
        } else if (m_json.name() == "version") {
            if (const QByteArray version = m_json.readValue(); wholeJsonNumber(version) != 1)
                m_json.fail(ImportFault::Cause::UnknownVersion, shownMember(version));
        }
    }

    std::optional<ImportedKey> readEntry()
    {
        std::optional<QByteArray> name;
        std::optional<QByteArray> value;
        QByteArray lease;
        for (m_entry.begin(); m_json.next();) {
            if (m_json.name() == "key" || m_json.name() == "value") {
                std::optional<QByteArray> &bytes = m_json.name() == "key" ? name : value;
                if (bytes)
                    return m_entry.fail(ImportFault::Cause::MemberTwice, m_json.name());
                bytes = bytesOf(m_json);
            } else if ((m_json.name() == "metadata" || m_json.name() == "revision") &&
                       m_json.kind() == JsonStream::Kind::Object) {
                JsonRecord details(m_json, {"lease"});
                details.read();
                lease = details.text("lease");
            } else {
                m_entry.readCurrentMember();
            }
        }
        if (!name || !value)
            return m_entry.failForMissingMember(name ? "value" : "key");
        ImportedKey key{
            .key = m_namespace.value_or(QByteArray()) + *name, .value = *value, .line = m_entry.line()};
        setLease(key, lease);
        recordUnusedMembers(m_entry.unused());
        return key;
    }

    /// Decodes the current member, a string or `{"encoding", "data"}`. Returns std::nullopt for JSON null.
    static std::optional<QByteArray> bytesOf(JsonStream &json)
    {
        if (json.kind() == JsonStream::Kind::Null)
            return std::nullopt;
        if (json.kind() == JsonStream::Kind::String)
            return json.readValue();
        JsonRecord record(json, {"encoding", "data"});
        record.read();
        if (!record.find("encoding") || !record.find("data"))
            return record.failForMissingMember(record.find("data") ? "encoding" : "data");
        const QByteArray encoding = record.text("encoding");
        if (encoding != "utf8" && encoding != "base64")
            return record.fail(ImportFault::Cause::UnknownEncoding, encoding);
        return encoding == "utf8" ? record.text("data") : record.decoded("data");
    }

    /// Finds the bundle's "namespace" with a second stream, because a tool such as `jq -S` may have moved it
    /// after the keys. Errors of that stream are ignored, since `m_json` will report them.
    QByteArray namespaceAhead()
    {
        QByteArray found;
        while (m_scoutedBundles < m_bundles && nextRecord(m_scout)) {
            if (++m_scoutedBundles < m_bundles)
                continue;
            for (m_scout.enter(); m_scout.next();) {
                if (m_scout.name() == "namespace")
                    found = bytesOf(m_scout).value_or(QByteArray());
            }
        }
        return found;
    }

    enum class Place { Outside, InBundle, InList };

    const bool m_hasNamespaces = m_facts.used.format == ImportFormat::TableCraft;
    const QByteArray m_listName = m_hasNamespaces ? "records" : "entries";
    JsonRecord m_entry{m_json, {}, {"formatHint"}};
    Place m_place = Place::Outside;
    std::optional<QByteArray> m_namespace;
    bool m_hasList = false;
    qint64 m_bundleLine = 0;
    qint64 m_bundles = 0;
    JsonStream m_scout{[this] { return openText(); }};
    qint64 m_scoutedBundles = 0;
};

} // namespace

std::unique_ptr<KeyReader> bundleReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<BundleReader>(path, choice);
}

} // namespace etcdscope
