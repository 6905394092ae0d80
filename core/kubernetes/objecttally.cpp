// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/objecttally.h"

#include "core/values/kubernetes/knownkeys.h"

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

/// Limits the memory of a finding: in a damaged object, any string may be a megabyte long.
ObjectHead shortenedHead(ObjectHead head)
{
    constexpr qsizetype maxBytes = 400; // more than any valid name or finalizer has
    constexpr qsizetype maxFinalizers = 20;
    const auto shorten = [](auto &text) {
        if (text.size() > maxBytes)
            text = text.left(maxBytes);
    };
    head.owners = {};
    head.finalizers = head.finalizers.mid(0, maxFinalizers);
    for (QByteArray *text : {&head.apiVersion, &head.kind, &head.nameSpace, &head.name, &head.uid})
        shorten(*text);
    for (QByteArray &finalizer : head.finalizers)
        shorten(finalizer);
    if (head.defect) {
        shorten(head.defect->field);
        shorten(head.defect->text);
        shorten(head.defect->error.detail);
    }
    return head;
}

std::pair<QByteArray, QByteArray> nameOfUse(const std::optional<EncryptedBy> &by)
{
    return by ? std::pair(by->provider, by->keyName) : std::pair<QByteArray, QByteArray>();
}

EncryptionUse::Status statusOfUse(const EncryptionUse &use, const ObjectFolder &folder, bool isRefused,
                                  const EncryptionKeys *keys)
{
    using enum EncryptionUse::Status;
    if (isRefused && !folder.isForeign)
        return Missing;
    if (!folder.isConfigured)
        return Unknown;
    if (!keys->canRead(folder.resource, use.by))
        return Missing;
    return use.by == use.writtenWith ? Current : Outdated;
}

} // namespace

void ObjectTally::add(const EntryBatch &batch, const CheckContext &context)
{
    Folder *folder = nullptr;
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (context.limits.stop.isStopped())
            return;
        const QByteArrayView key = batch.key(i);
        const std::optional<ResourcePath> path = ResourcePath::belowAny(context.prefixes, key);
        // Skip keys outside any resource folder, and v2 directories: an API server never lists them.
        if (!path || batch.at(i).kind != Entry::Kind::Value)
            continue;
        if (!folder || !key.startsWith(folder->facts.key)) {
            folder = &m_folders[path->folderKey()];
            folder->facts = ObjectFolder(*path, context);
        }
        const Judgement judged =
            diagnoseObject(key, batch.value(i).toByteArray(), *path, folder->facts, context);
        countCheckedObject(key, batch.at(i), *path, *folder, judged);
        countInNamespace(key, *path, folder->facts, judged, context);
    }
}

void ObjectTally::countCheckedObject(QByteArrayView key, const EntryBatch::Item &item,
                                     const ResourcePath &path, Folder &folder, const Judgement &judged)
{
    const auto finding = [&] {
        return ObjectFinding{.fault = judged.fault,
                             .key = key.toByteArray(),
                             .modified = {item.modRevision},
                             .hasOlderVersions = item.version > 1,
                             .folder = folder.facts.key,
                             .resource = folder.facts.resource,
                             .nameSpace = path.nameSpace.toByteArray(),
                             .name = path.name.toByteArray(),
                             .head = shortenedHead(judged.head),
                             .isNoObject = judged.isNoObject,
                             .encryptedBy = judged.encryptedBy,
                             .problem = judged.problem,
                             .isKeyMisplaced = judged.isKeyMisplaced};
    };
    const bool isFaulty = judged.outcome == Judgement::Outcome::Faulty;
    if (path.kind() == QByteArrayView("Namespace") ||
        path.kind() == QByteArrayView("CustomResourceDefinition"))
        m_containers.insert(key.toByteArray(), isFaulty && judged.fault == ObjectFault::Stuck);
    if (!judged.definedVersions.isEmpty())
        m_definedVersions.insert(key.toByteArray(), judged.definedVersions);
    if (judged.isNoObject)
        return folder.strangers.add(finding);

    Use &use = folder.uses[nameOfUse(judged.encryptedBy)];
    use.keys.add([key] { return key.toByteArray(); });
    use.newest = std::max(use.newest, Position{item.modRevision});
    use.decrypted += judged.encryptedBy && !judged.problem;
    use.refused +=
        judged.problem == DecryptionProblem::MissingKey || judged.problem == DecryptionProblem::Rejected;

    switch (judged.outcome) {
    case Judgement::Outcome::WithoutKeys:
        ++m_sums.notChecked.withoutKeys;
        break;
    case Judgement::Outcome::Kms:
        ++m_sums.notChecked.kms;
        break;
    case Judgement::Outcome::TooLarge:
        ++m_sums.notChecked.tooLarge;
        break;
    default:
        ++m_sums.checked;
    }
    if (judged.outcome == Judgement::Outcome::Deleting)
        m_sums.deleting.add(finding);
    if (isFaulty)
        m_sums.faults.at(size_t(judged.fault)).add(finding);
}

void ObjectTally::countInNamespace(QByteArrayView key, const ResourcePath &path, const ObjectFolder &folder,
                                   const Judgement &judged, const CheckContext &context)
{
    // If the resource is not built in and has no CRD, the key's namespace counts only if the object has it.
    if (path.nameSpace.isEmpty() || !path.isWellFormed() ||
        (!folder.isServed && QByteArrayView(judged.head.nameSpace) != path.nameSpace))
        return;
    QByteArray container = namespacesOf(path.prefix);
    if (!context.knownNamespaces.contains(container)) {
        m_sums.lacksNamespaces = true;
        return;
    }
    container.append(path.nameSpace);
    const auto found = context.containers.constFind(container);
    // A missing namespace is not reported for Events, which expire, or for objects with a worse fault.
    const bool isOrphan =
        found == context.containers.constEnd() && path.kind() != QByteArrayView("Event") &&
        (judged.outcome != Judgement::Outcome::Faulty || judged.fault == ObjectFault::Stuck);
    if (isOrphan || (found != context.containers.constEnd() && *found))
        m_contents[container].add([key] { return key.toByteArray(); });
}

void ObjectTally::append(const ObjectTally &later)
{
    const ObjectReport &sums = later.m_sums;
    m_sums.checked += sums.checked;
    m_sums.notChecked.withoutKeys += sums.notChecked.withoutKeys;
    m_sums.notChecked.kms += sums.notChecked.kms;
    m_sums.notChecked.tooLarge += sums.notChecked.tooLarge;
    m_sums.deleting.append(sums.deleting);
    m_sums.lacksNamespaces = m_sums.lacksNamespaces || sums.lacksNamespaces;
    for (size_t fault = 0; fault < objectFaultCount; ++fault)
        m_sums.faults.at(fault).append(sums.faults.at(fault));
    for (const auto &[key, theirs] : later.m_folders) {
        Folder &folder = m_folders[key];
        folder.facts = theirs.facts;
        folder.strangers.append(theirs.strangers);
        for (const auto &[name, more] : theirs.uses) {
            Use &use = folder.uses[name];
            use.keys.append(more.keys);
            use.newest = std::max(use.newest, more.newest);
            use.decrypted += more.decrypted;
            use.refused += more.refused;
        }
    }
    for (const auto &[container, keys] : later.m_contents)
        m_contents[container].append(keys);
    m_containers.insert(later.m_containers);
    m_definedVersions.insert(later.m_definedVersions);
}

ObjectReport ObjectTally::report(const CheckContext &context, bool isComplete) const
{
    ObjectReport report = m_sums;
    report.prefixes = context.prefixes;
    report.isComplete = isComplete;
    for (const auto &[key, folder] : m_folders) {
        if (folder.facts.isServed || !folder.uses.empty()) {
            report.faults.at(size_t(ObjectFault::Undecodable)).append(folder.strangers);
            report.checked += folder.strangers.count;
        }
    }
    for (ObjectFinding &finding : report.faults.at(size_t(ObjectFault::NotDecryptable)).listed)
        finding.isKeyProven =
            !finding.isKeyMisplaced &&
            m_folders.at(finding.folder).uses.at(nameOfUse(finding.encryptedBy)).decrypted > 0;
    reportNamespaces(report, context);
    reportEncryption(report, context);
    return report;
}

void ObjectTally::reportNamespaces(ObjectReport &report, const CheckContext &context) const
{
    for (ObjectFinding &finding : report.faults.at(size_t(ObjectFault::Stuck)).listed) {
        if (const auto contents = m_contents.find(finding.key); contents != m_contents.end())
            finding.contents = contents->second;
    }
    for (const auto &container : m_contents) {
        if (context.containers.contains(container.first))
            continue;
        report.faults.at(size_t(ObjectFault::NamespaceGone)).add([&container] {
            const qsizetype name = container.first.lastIndexOf('/') + 1;
            return ObjectFinding{.fault = ObjectFault::NamespaceGone,
                                 .key = container.first,
                                 .folder = container.first.first(name),
                                 .resource = "namespaces",
                                 .name = container.first.sliced(name),
                                 .contents = container.second};
        });
    }
}

void ObjectTally::reportEncryption(ObjectReport &report, const CheckContext &context) const
{
    const EncryptionKeys *const keys = context.encryptionKeys.get();
    report.fileFlaw = keys ? keys->flaw() : std::nullopt;
    QList<EncryptedBy> unused = keys && report.isComplete ? keys->names() : QList<EncryptedBy>();
    for (const auto &[key, folder] : m_folders) {
        const QByteArray &resource = folder.facts.resource;
        const std::optional<EncryptedBy> written =
            folder.facts.isConfigured ? keys->keyForWriting(resource) : std::nullopt;
        const bool hasEncrypted = folder.uses.size() > folder.uses.count({});
        if (!hasEncrypted && !written && resource != "secrets")
            continue;
        for (const auto &[name, counted] : folder.uses) {
            EncryptionUse use{.folder = key,
                              .resource = resource,
                              .keys = counted.keys,
                              .newest = counted.newest,
                              .writtenWith = written};
            if (name != nameOfUse(std::nullopt))
                use.by = EncryptedBy{name.first, name.second};
            use.status = statusOfUse(use, folder.facts, counted.refused == counted.keys.count, keys);
            unused.removeAll(use.by.value_or(EncryptedBy()));
            report.encryption.push_back(std::move(use));
        }
    }
    for (const EncryptedBy &by : std::as_const(unused)) {
        if (!keys->isUsedForWriting(by) && !report.unusedKeys.contains(by))
            report.unusedKeys += by;
    }
}

} // namespace etcdscope
