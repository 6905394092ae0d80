// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/objectfacts.h"

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/fieldfinder.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/queriedvalue.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/objectkey.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"
#include "core/values/validation/opposites.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <string_view>

namespace etcdscope {

namespace {

QueryCell newestManagerCell(QueriedValue &value)
{
    if (const std::optional<QueryVerdict> obstacle = value.whyFieldsUnreadable())
        return {.obstacle = obstacle};
    const FieldTree &tree = value.fields();
    FieldFinder entries({"metadata", "managedFields"});
    QueryCell newest;
    std::string_view newestTime;
    for (const quint32 entry : entries.find(tree, true)) {
        if (tree[entry].kind != FieldTree::Node::Kind::Map)
            continue;
        std::string_view manager;
        std::string_view time;
        for (quint32 name = entry + 1; name < tree[entry].next; name = tree[tree[name].next].next) {
            if (tree[name].text == "manager")
                manager = tree[tree[name].next].text;
            else if (tree[name].text == "time" && tree[tree[name].next].text != "null")
                time = tree[tree[name].next].text;
        }
        // The times are in UTC and in whole seconds, so comparing them as text is chronological.
        if (!manager.empty() && time >= newestTime) {
            newest.text = QByteArrayView(manager).toByteArray();
            newestTime = time;
        }
    }
    return newest;
}

/// Identifies a JSON or CBOR object that was edited by hand or is damaged, if its key is that of an object.
/// storedObject() recognises only the exact form that an API server writes.
std::optional<StoredObject> alteredObject(QByteArrayView key, const QByteArray &value)
{
    if (!value.startsWith('{') && !value.startsWith(kubernetesCborMagic))
        return std::nullopt;
    std::optional<StoredObject> named = objectNamedBy(key);
    if (!named || !value.contains("apiVersion"))
        return std::nullopt;
    const ObjectHead head = examineObject(value);
    if (!head.defect || head.defect->kind != ObjectDefect::Kind::Undecodable)
        return StoredObject{.kind = head.kind, .nameSpace = head.nameSpace, .name = head.name};
    named->isDamaged = true;
    return named;
}

std::optional<StoredObject> objectInValue(QueriedValue &value)
{
    const QByteArrayView key = value.key().key;
    QByteArray bytes = QByteArray::fromRawData(value.bytes().data(), value.bytes().size());
    if (isEncrypted(bytes)) {
        const Decrypted clear = clearValue(bytes, key, value.chosenEncoding().encryptionKeys.get());
        if (!clear.problem)
            bytes = clear.bytes;
    }
    std::optional<StoredObject> object = identifiedObject(key, bytes);
    return object ? object : alteredObject(key, bytes);
}

} // namespace

QueryCell objectFact(QueriedValue &value, QuerySubject::Kind fact)
{
    using enum QuerySubject::Kind;
    if (fact == Manager)
        return newestManagerCell(value);
    const QByteArrayView key = value.key().key;
    if (!value.isKnown() && !value.key().isValueLost)
        return {.obstacle = QueryVerdict::LacksFact};
    const std::optional<StoredObject> object = value.isKnown() ? objectInValue(value) : objectNamedBy(key);
    if (!object)
        return {};
    const std::optional<QueryVerdict> obstacle = !value.isKnown()              ? QueryVerdict::LacksFact
                                                 : !object->provider.isEmpty() ? QueryVerdict::Encrypted
                                                 : object->isDamaged
                                                     ? std::optional(QueryVerdict::Undecodable)
                                                     : std::nullopt;
    if (object->name.isEmpty()) { // an API server's internal records, such as masterleases, have no name
        const std::optional<ResourcePath> path = ResourcePath::guessed(key);
        return {.obstacle = path && path->isApiServerInternal() ? std::nullopt : obstacle};
    }
    const QByteArray &text = fact == ObjectKind ? object->kind
                             : fact == Name     ? object->name
                                                : object->nameSpace;
    if (!text.isEmpty())
        return {.text = text};
    return {.obstacle = fact == ObjectKind ? obstacle : std::nullopt};
}

FieldPath fieldOfObjectFact(QuerySubject::Kind fact)
{
    switch (fact) {
    case QuerySubject::Kind::ObjectKind:
        return {"kind"};
    case QuerySubject::Kind::Namespace:
        return {"metadata", "namespace"};
    case QuerySubject::Kind::Name:
        return {"metadata", "name"};
    case QuerySubject::Kind::Manager:
        return {"metadata", "managedFields", "manager"};
    default:
        return {};
    }
}

QStringList knownKinds(const FieldCatalog &catalog)
{
    QStringList builtIn;
    for (const BuiltInResource &resource : BuiltInResource::all())
        builtIn += QString::fromLatin1(resource.kind);
    builtIn.sort(Qt::CaseInsensitive);
    QStringList kinds =
        catalog.find({"apiVersion"}).count > 0 ? catalog.find({"kind"}).values : QStringList();
    kinds += builtIn;
    kinds.removeDuplicates();
    return kinds;
}

QStringList kindsNear(const QString &typed, bool matchCase, const FieldCatalog &catalog)
{
    const QStringList kinds = knownKinds(catalog);
    if (kinds.contains(typed, matchCase ? Qt::CaseSensitive : Qt::CaseInsensitive))
        return {};
    const QString wanted = typed.toLower();
    if (const BuiltInResource *const resource = BuiltInResource::inFolder(wanted.toUtf8()))
        return {QString::fromLatin1(resource->kind)};
    QStringList nearest;
    qsizetype fewest = wanted.size() > 2 ? 2 : 1;
    for (const QString &kind : kinds) {
        const QString lower = kind.toLower();
        const bool isShortened = wanted.size() > 3 && lower != wanted && lower.startsWith(wanted);
        const qsizetype edits = isShortened ? 1 : typosBetween(wanted.toUtf8(), lower.toUtf8(), fewest);
        if (edits < fewest)
            nearest.clear();
        if (edits <= fewest) {
            fewest = edits;
            nearest += kind;
        }
    }
    return nearest.mid(0, 3);
}

} // namespace etcdscope
