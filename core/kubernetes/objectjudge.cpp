// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/objectjudge.h"

#include "core/kubernetes/storedversions.h"
#include "core/values/content/decodingerror.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool isBeyondOurLimits(const ObjectDefect &defect)
{
    return defect.kind == ObjectDefect::Kind::Undecodable &&
           (defect.error.problem == DecodingProblem::TooLarge ||
            defect.error.problem == DecodingProblem::TooDeep);
}

/// Compares only the kind of a built-in object, because some kinds have changed groups. Compares only the
/// group of a custom resource, because its key does not contain the kind.
bool hasKindOfFolder(const ObjectHead &head, const ResourcePath &path)
{
    if (path.builtIn)
        return QByteArrayView(head.kind) == path.kind();
    return QByteArrayView(head.apiVersion).first(std::max<qsizetype>(head.apiVersion.indexOf('/'), 0)) ==
           path.group();
}

bool hasNameOfKey(const ObjectHead &head, QByteArrayView key, const ResourcePath &path, bool isServed)
{
    if (isServed)
        return QByteArrayView(head.name) == path.name && QByteArrayView(head.nameSpace) == path.nameSpace;
    // No API server is known to serve this folder. Its keys may have extra levels, and its objects no name,
    // so only check that the key ends with the object's name.
    return !StoredObject{.nameSpace = head.nameSpace, .name = head.name}.contradicts(key);
}

bool hasRemovedVersion(const ObjectHead &head, const ResourcePath &path, const ObjectFolder &folder)
{
    if (path.builtIn)
        return !releaseThatRemoved(head.apiVersion, head.kind).isEmpty();
    return !folder.definedVersions.isEmpty() && !folder.definedVersions.contains(head.apiVersion);
}

Judgement::Outcome outcomeOfUndecrypted(DecryptionProblem problem, const ObjectFolder &folder)
{
    if (problem == DecryptionProblem::Kms)
        return Judgement::Outcome::Kms;
    return problem == DecryptionProblem::NoKeys || folder.isForeign ? Judgement::Outcome::WithoutKeys
                                                                    : Judgement::Outcome::Faulty;
}

} // namespace

ObjectFolder::ObjectFolder(const ResourcePath &path, const CheckContext &context)
    : key(path.folderKey())
    , resource(path.isApiServerInternal() ? QByteArray() : path.qualifiedResource())
    , isServed(path.builtIn || context.containers.contains(definitionsOf(path.prefix).append(resource)))
    , definedVersions(context.definedVersions.value(definitionsOf(path.prefix).append(resource)))
{
    const EncryptionKeys *const keys = context.encryptionKeys.get();
    isForeign = keys && context.prefixes.size() > 1 && !keys->keyForWriting(resource);
    // An EncryptionConfiguration lists resources with their API groups, so the group must be known.
    isConfigured = keys && !isForeign && (path.builtIn || !path.group().isEmpty());
}

Judgement diagnoseObject(QByteArrayView key, const QByteArray &value, const ResourcePath &path,
                         const ObjectFolder &folder, const CheckContext &context)
{
    Judgement judged{.encryptedBy = encryptedBy(value)};
    const auto faulty = [&judged](ObjectFault fault) {
        judged.outcome = Judgement::Outcome::Faulty;
        judged.fault = fault;
        return std::move(judged);
    };

    const bool needsListedKey = folder.isConfigured && judged.encryptedBy;
    const std::optional<QByteArray> byListedKey =
        needsListedKey ? context.encryptionKeys->decryptAs(folder.resource, value, key) : std::nullopt;
    const Decrypted clear =
        byListedKey ? Decrypted{*byListedKey} : clearValue(value, key, context.encryptionKeys.get());
    if (clear.problem) {
        judged.problem = clear.problem;
        judged.outcome = outcomeOfUndecrypted(*clear.problem, folder);
        judged.fault = ObjectFault::NotDecryptable;
        return judged;
    }
    judged.head = examineObject(clear.bytes, context.limits);
    const ObjectHead &head = judged.head;
    if (head.defect && isBeyondOurLimits(*head.defect) && beginsLikeObject(clear.bytes)) {
        judged.outcome = Judgement::Outcome::TooLarge;
        return judged;
    }
    if (head.defect && head.defect->kind == ObjectDefect::Kind::Undecodable) {
        judged.isNoObject = !judged.encryptedBy && !beginsLikeObject(clear.bytes);
        return faulty(ObjectFault::Undecodable);
    }
    if (folder.isServed && !hasKindOfFolder(head, path))
        return faulty(ObjectFault::WrongKind);
    if (head.defect)
        return faulty(ObjectFault::InvalidQuantity);
    if (path.kind() == QByteArrayView("CustomResourceDefinition"))
        judged.definedVersions = definedApiVersions(apiObject(clear.bytes, context.limits).datum);
    if (folder.isConfigured && !context.encryptionKeys->canRead(folder.resource, judged.encryptedBy)) {
        judged.problem = DecryptionProblem::MissingKey;
        return faulty(ObjectFault::NotDecryptable);
    }
    if (needsListedKey && !byListedKey) {
        judged.problem = DecryptionProblem::Rejected;
        judged.isKeyMisplaced = true;
        return faulty(ObjectFault::NotDecryptable);
    }
    if (hasRemovedVersion(head, path, folder))
        return faulty(ObjectFault::RemovedVersion);
    if (path.isApiServerInternal())
        return judged;
    if (!hasNameOfKey(head, key, path, folder.isServed))
        return faulty(ObjectFault::Misnamed);
    if (head.deletedAt && *head.deletedAt <= context.stuckBefore)
        return faulty(ObjectFault::Stuck);
    if (head.deletedAt)
        judged.outcome = Judgement::Outcome::Deleting;
    return judged;
}

} // namespace etcdscope
