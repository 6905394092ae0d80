// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/owners.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/store/readsteps.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/objectkey.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// The folders directly in `parent`, each with its trailing slash. Visits only one key per folder.
QByteArrayList indexedFoldersIn(const KeyIndex &index, const QByteArray &parent)
{
    QByteArrayList folders;
    for (QByteArray from = parent; !from.isEmpty();) {
        QByteArray folder;
        index.visit(from, [&](QByteArrayView key, const KeyIndex::Row &) {
            if (!key.startsWith(parent))
                return false;
            folder = key.first(key.indexOf('/', parent.size()) + 1).toByteArray();
            return folder.isEmpty();
        });
        if (folder.isEmpty())
            break;
        folders += folder;
        from = folder.chopped(1) + char('/' + 1);
    }
    return folders;
}

/// Whether the index has a CRD of `group`. If not, an aggregated API server may store the group elsewhere.
bool isGroupDefined(const KeyIndex &index, const QByteArray &prefix, const QByteArray &group)
{
    const QByteArray folder = definitionsOf(prefix);
    bool isDefined = false;
    index.visit(folder, [&](QByteArrayView key, const KeyIndex::Row &) {
        if (!key.startsWith(folder))
            return false;
        isDefined = key.sliced(key.indexOf('.', folder.size()) + 1) == QByteArrayView(group);
        return !isDefined;
    });
    return isDefined;
}

ObjectOwner ownerAmong(const OwnerReference &reference, const OwnerKeys &places,
                       const std::vector<Entry> &entries, const EncryptionKeys *keys)
{
    using enum ObjectOwner::Status;
    ObjectOwner owner{reference, places.isExhaustive ? Gone : Unknown};
    for (const Entry &entry : entries) {
        if (!places.candidates.contains(entry.key))
            continue;
        const Decrypted clear = clearValue(entry.value, entry.key, keys);
        const ObjectHead head = clear.problem ? ObjectHead() : headOfObject(clear.bytes);
        if (head.uid.isEmpty())
            owner = {reference, Unverified, entry.key};
        else if (head.uid == reference.uid)
            return {reference, Found, entry.key};
        else if (head.kind == reference.kind && owner.status != Unverified)
            owner = {reference, Replaced, entry.key};
    }
    return owner;
}

} // namespace

std::optional<PlacedObject> placedObject(const QByteArray &key, const QByteArray &value,
                                         const EncryptionKeys *keys)
{
    const Decrypted clear = clearValue(value, key, keys);
    if (clear.problem || !storedObject(clear.bytes))
        return std::nullopt;
    std::optional<ResourcePath> path = pathOfObject(key, clear.bytes);
    if (!path)
        path = ResourcePath::guessed(key);
    return PlacedObject{examineObject(clear.bytes), path ? path->prefix.toByteArray() : QByteArray()};
}

OwnerKeys ownerKeys(KeySpace &keys, const PlacedObject &object, const OwnerReference &owner)
{
    if (object.prefix.isEmpty() || owner.name.isEmpty())
        return {};
    const QByteArray &nameSpace = object.head.nameSpace;
    const QByteArray namespaced = nameSpace + '/' + owner.name;
    const QByteArray group = owner.apiVersion.left(std::max<qsizetype>(owner.apiVersion.indexOf('/'), 0));
    // Deployments and some other kinds have moved out of the group "extensions", but kept their keys.
    const BuiltInResource *const builtIn = BuiltInResource::ofKind(owner.kind);
    if (builtIn && (builtIn->group == QByteArrayView(group) || group == "extensions")) {
        // Kubernetes does not allow a cluster-scoped object to have a namespaced owner.
        if (builtIn->isNamespaced && nameSpace.isEmpty())
            return {};
        const QByteArray key = object.prefix + builtIn->folder.toByteArray() + '/' +
                               (builtIn->isNamespaced ? namespaced : owner.name);
        // An OpenShift owner may be below the other prefix, so this key is not the only possible one.
        return {{key}, !group.endsWith(".openshift.io")};
    }
    if (group.isEmpty())
        return {};
    const KeyIndex &index = keys.index();
    const QByteArray groupFolder = object.prefix + group + '/';
    const bool isListed =
        keys.feed().isComplete() && keys.feed().ranges().covers(KeyRange::prefix(groupFolder));
    const QByteArrayList folders = indexedFoldersIn(index, groupFolder);
    OwnerKeys found{{}, isListed && (!folders.isEmpty() || isGroupDefined(index, object.prefix, group))};
    for (const QByteArray &folder : folders) {
        for (const QByteArray &key : {QByteArray(folder + namespaced), QByteArray(folder + owner.name)}) {
            if (!isListed || index.find(key))
                found.candidates += key;
        }
    }
    return found;
}

Call<std::vector<ObjectOwner>> findOwners(KeySpace &keys, const PlacedObject &object)
{
    using Owners = std::vector<ObjectOwner>;
    std::vector<OwnerKeys> places;
    std::vector<QByteArray> candidates;
    for (const OwnerReference &owner : object.head.owners) {
        places.push_back(ownerKeys(keys, object, owner));
        candidates.insert(candidates.end(), places.back().candidates.cbegin(),
                          places.back().candidates.cend());
    }
    const auto compare = [&keys, references = object.head.owners,
                          places](const Result<std::vector<Entry>> &entries) {
        if (!entries)
            return answered<Owners>(entries.error());
        return onWorker<Owners>(
            &keys, [references, places, read = *entries, secret = keys.preferences().rules().encryptionKeys(),
                    isSalvaged = keys.store().features().completeness != Completeness::Complete] {
                Owners owners;
                owners.reserve(references.size());
                for (size_t i = 0; i < references.size(); ++i)
                    owners.push_back(ownerAmong(references[i], places[i], read, secret.get()));
                for (ObjectOwner &owner : owners) {
                    using enum ObjectOwner::Status;
                    if (isSalvaged && (owner.status == Gone || owner.status == Replaced))
                        owner.status = Unknown;
                }
                return owners;
            });
    };
    return chained<Owners>(readKeys(keys.store(), candidates, {}, DeniedKeys::Fail), &keys, compare);
}

QueryText ownedObjectsQuery(const PlacedObject &object)
{
    const auto literal = [](const QByteArray &text) {
        return querysyntax::inQuotes(QString::fromUtf8(text));
    };
    QString text = QStringLiteral("metadata.ownerReferences.uid = ") + literal(object.head.uid);
    // Filter by @key. @namespace is read from the value, so it would read every value of the cluster.
    if (!object.head.nameSpace.isEmpty())
        text.prepend(QStringLiteral("@key ~ %1 and ").arg(literal('/' + object.head.nameSpace + '/')));
    if (!object.prefix.isEmpty())
        text.prepend(QStringLiteral("@key ~ %1 and ").arg(literal(object.prefix)));
    QueryText query;
    query.pattern.text = text;
    return query;
}

} // namespace etcdscope
