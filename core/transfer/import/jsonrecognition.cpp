// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonreaders.h"
#include "core/transfer/import/jsonrecord.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <algorithm>
#include <initializer_list>
#include <map>
#include <vector>

namespace etcdscope {

namespace {

/// The members of a JSON object down to a few levels, for detecting the format. They are looked up by
/// lower-case paths such as "kvs > key". Arrays add nothing to a path; the first match in an array is used.
class JsonShape final
{
public:
    explicit JsonShape(JsonStream &json) { read(json, {}, 4); }

    [[nodiscard]] bool has(const char *path) const { return m_members.contains(path); }
    [[nodiscard]] bool is(const char *path, JsonStream::Kind kind) const
    {
        return has(path) && m_members.at(path).kind == kind;
    }
    [[nodiscard]] QByteArray text(const char *path) const
    {
        return has(path) ? m_members.at(path).text : QByteArray();
    }
    [[nodiscard]] bool hasOnly(std::initializer_list<QByteArrayView> names) const
    {
        return std::ranges::all_of(
            m_names, [&](QByteArrayView name) { return std::ranges::find(names, name) != names.end(); });
    }

private:
    struct Member
    {
        JsonStream::Kind kind;
        QByteArray text;
    };

    void read(JsonStream &json, const QByteArray &path, int levels)
    {
        const bool isObject = json.kind() == JsonStream::Kind::Object;
        for (json.enter(); json.next();) {
            const QByteArray name = json.name().left(40).toLower();
            const QByteArray inner = !isObject ? path : path.isEmpty() ? name : path + " > " + name;
            const JsonStream::Kind kind = json.kind();
            const bool isNested = kind == JsonStream::Kind::Object || kind == JsonStream::Kind::Array;
            if (isObject && path.isEmpty())
                m_names += name;
            const QByteArray text = isNested ? QByteArray() : json.readValue();
            // Store no text after a fault, because the string may be cut off.
            m_members.insert({inner, {kind, json.fault() ? QByteArray() : text}});
            if (isNested && levels > 1)
                read(json, inner, levels - 1);
        }
    }

    std::map<QByteArray, Member> m_members;
    QByteArrayList m_names;
};

bool hasEtcdRevisions(const JsonShape &shape)
{
    return shape.has("mod_revision") || shape.has("create_revision");
}

/// Whether the objects are items of etcdctl's `kvs`, still in Base64. A key that begins with '/' counts as
/// plain, although "/app/one" happens to be valid Base64.
bool areEncodedPairs(const std::vector<JsonShape> &shapes)
{
    return std::ranges::all_of(shapes,
                               [](const JsonShape &shape) {
                                   const QByteArray text = shape.text("key");
                                   const std::optional<QByteArray> key = fromPaddedBase64(text);
                                   if (!key || text.startsWith('/'))
                                       return false;
                                   if (hasEtcdRevisions(shape) || text.isEmpty())
                                       return true;
                                   return (key->size() >= 5 || key->startsWith('/')) &&
                                          fromPaddedBase64(shape.text("value")) &&
                                          std::ranges::all_of(*key,
                                                              [](char c) { return c >= ' ' && c < 0x7f; });
                               }) &&
           !shapes.front().text("key").isEmpty();
}

bool isRangeAnswer(const JsonShape &shape)
{
    const bool hasKeys = shape.is("kvs", JsonStream::Kind::Array) && shape.has("kvs > key");
    const bool hasHeader = shape.has("header > cluster_id") || shape.has("header > raft_term");
    return shape.hasOnly({"header", "kvs", "count", "more"})
               ? hasKeys || hasHeader
               : hasKeys && (hasHeader || shape.has("kvs > mod_revision"));
}

bool isV2Shape(const JsonShape &shape)
{
    const bool hasNode = shape.has("node > key") || shape.text("node > dir") == "true";
    if (hasNode && (shape.has("node > modifiedindex") || shape.has("node > createdindex")))
        return true;
    if (shape.text("node > dir") == "true" && shape.has("node > nodes > key"))
        return true;
    if (shape.text("action") == "get" && hasNode && shape.hasOnly({"action", "node"}))
        return true;
    const bool isDirectoryNode = shape.text("dir") == "true" && shape.has("nodes > key");
    return isDirectoryNode || (shape.has("key") && shape.has("modifiedindex") && shape.has("createdindex"));
}

bool isApisixShape(const JsonShape &shape)
{
    if (shape.has("list") && shape.hasOnly({"list", "total"}))
        return shape.has("list > key") ? shape.text("list > key").startsWith('/') && shape.has("list > value")
                                       : shape.text("total") == "0";
    // Require an object as the value. A node of etcd's v2 API has the same members, but a string value.
    return shape.has("key") && shape.is("value", JsonStream::Kind::Object) && shape.has("modifiedindex");
}

/// Detects the JSON format. Each needs several matching members, as plain settings may also be named "key".
ImportFormat formatOfShapes(const std::vector<JsonShape> &shapes, bool isList)
{
    using enum ImportFormat;
    const JsonShape &first = shapes.front();
    const QByteArray format = first.text("format");
    if (format == "etcdscope-export")
        return Export;
    if (format == "dbx-etcd-bundle" ||
        (first.has("entries > key > data") && first.has("entries > key > encoding")))
        return Dbx;
    if (format == "tablecraft-keyspace" ||
        (first.has("records > key > data") && first.has("records > key > encoding")))
        return TableCraft;
    // Look at all objects, because etcdctl may print warnings as JSON before the response.
    if (std::ranges::any_of(shapes, isRangeAnswer))
        return EtcdctlJson;
    if (isApisixShape(first))
        return Apisix;
    if (isV2Shape(first))
        return V2Dump;
    const bool isPair = first.has("key") || first.has("keybase64");
    const bool hasValue = first.has("value") || first.has("valuebase64") || first.text("directory") == "true";
    const bool isConsulItem =
        first.is("flags", JsonStream::Kind::Number) && hasValue && first.hasOnly({"key", "flags", "value"});
    if (isPair && first.has("flags") && (isList || isConsulItem))
        return Consul;
    const bool isExportItem = hasValue && first.hasOnly({"key", "keybase64", "value", "valuebase64",
                                                         "directory", "lease", "ttl", "keys"});
    const bool isSingleRecord = isPair && (hasEtcdRevisions(first) || isExportItem);
    const bool isRecord = isList ? isPair || hasValue || shapes.size() == 1 : isSingleRecord;
    if (!isRecord)
        return Json;
    return areEncodedPairs(shapes) ? EtcdctlJson : Export;
}

QByteArrayView afterJsonComments(QByteArrayView text)
{
    for (text = text.trimmed(); text.startsWith('#') || text.startsWith("//") || text.startsWith("/*");) {
        const QByteArrayView end = text.startsWith("/*") ? QByteArrayView("*/") : QByteArrayView("\n");
        const qsizetype at = text.indexOf(end);
        text = at < 0 ? QByteArrayView() : text.sliced(at + end.size()).trimmed();
    }
    return text;
}

} // namespace

std::optional<JsonRecognition> recogniseJson(const QByteArray &start)
{
    constexpr size_t enough = 16;
    const QByteArrayView text = afterJsonComments(QByteArrayView(start).sliced(start.startsWith('\x1e')));
    if (!text.startsWith('{') && !text.startsWith('['))
        return std::nullopt;
    JsonStream json([text] { return std::make_unique<TextInput>(text.toByteArray()); });
    std::vector<JsonShape> shapes;
    for (bool isAtTop = true; shapes.size() < enough && !json.fault(); isAtTop = json.depth() == 0) {
        if (!json.next()) {
            if (isAtTop)
                break;
        } else if (json.kind() == JsonStream::Kind::Array) {
            json.enter();
        } else if (json.kind() == JsonStream::Kind::Object) {
            shapes.emplace_back(json);
        }
    }
    const bool isWellFormed = (!json.fault() || json.fault()->cause == ImportFault::Cause::JsonCutOff) &&
                              text.size() + 1 >= QByteArrayView(start).trimmed().size();
    if (shapes.empty() && !isWellFormed) // not JSON after all, such as an INI section or a log line
        return std::nullopt;
    const bool isList = text.startsWith('[') || shapes.size() > 1;
    return JsonRecognition{shapes.empty() ? ImportFormat::Export : formatOfShapes(shapes, isList),
                           isWellFormed};
}

} // namespace etcdscope
