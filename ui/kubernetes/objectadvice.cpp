// SPDX-License-Identifier: Apache-2.0
#include "ui/kubernetes/objectadvice.h"

#include "core/commands/powershell.h"
#include "core/commands/quoting.h"
#include "core/commands/shellcommand.h"
#include "core/kubernetes/objectcheck.h"
#include "core/kubernetes/storedversions.h"
#include "ui/text/decodingtext.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kubernetes/objectfaulttext.h"
#include "ui/workspace/chosenshell.h"

#include <QDateTime>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

/// Quotes a DNS-style name for the chosen shell if needed: PowerShell would read some names as numbers.
QString plainNameWord(const QByteArray &name)
{
    return commandWord(QString::fromLatin1(name), chosenShell());
}

QByteArray qualifiedObjectName(const QByteArray &nameSpace, const QByteArray &name)
{
    return nameSpace.isEmpty() ? name : QByteArray(nameSpace + '/' + name);
}

} // namespace

QString ObjectAdvice::objectsText(qint64 objects)
{
    return tr("%1 object(s)", nullptr, int(objects)).arg(formatNumber(objects));
}

bool ObjectAdvice::isPlainName(const QByteArray &name)
{
    return !name.isEmpty() && !name.startsWith('-') && std::ranges::all_of(name, [](char c) {
        const bool isLetterOrDigit = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
        return isLetterOrDigit || c == '-' || c == '.';
    });
}

QString ObjectAdvice::rewriteCommand(const QByteArray &resource)
{
    if (!isPlainName(resource))
        return {};
    const QString pipe =
        QStringLiteral("kubectl get %1 -A -o json | kubectl replace -f -").arg(QString::fromLatin1(resource));
    // PowerShell's own pipe would damage all text outside of ASCII.
    return chosenShell() == Shell::PowerShell ? powerShellBytePipe(pipe) : pipe;
}

ObjectAdvice ObjectAdvice::of(const ObjectFinding &finding, const ObjectReport &report, Scope scope)
{
    const bool breaksLists = finding.fault <= ObjectFault::RemovedVersion;
    ObjectAdvice advice{.title = shortName(finding.key),
                        .summary = ObjectFaultText::summary(finding),
                        .glyph = breaksLists ? Glyph::Error : Glyph::Warning,
                        .heading = finding.key,
                        .key = finding.key,
                        .facts = {{ObjectFaultText::title(finding.fault), {}}},
                        .cause = ObjectFaultText::summary(finding),
                        .objects = finding.contents,
                        .offersHistory = scope.hasHistory && finding.hasOlderVersions &&
                                         finding.fault <= ObjectFault::Misnamed};
    if (const qint64 revision = finding.modified.value; revision > 0)
        advice.facts.append(
            {tr("changed at revision %1"), formatNumber(revision), scope.hasHistory ? revision : 0});
    if (finding.encryptedBy)
        advice.facts.append({tr("encrypted with %1"), encryptionKeyText(finding.encryptedBy)});
    if (breaksLists && finding.resource.isEmpty())
        advice.effect =
            tr("This is one of the API server's own records. An API server that cannot read it may "
               "fail to start.");
    else if (breaksLists)
        advice.effect =
            tr("An API server cannot read this object. Every list of %1 that includes it fails, for "
               "kubectl and for controllers.")
                .arg(shortName(finding.resource));

    if (finding.fault == ObjectFault::NotDecryptable)
        advice.explainUndecryptable(finding);
    else if (finding.fault == ObjectFault::RemovedVersion)
        advice.explainRemovedVersion(finding);
    else if (breaksLists)
        advice.explainUnreadable(finding);
    else if (finding.fault == ObjectFault::Misnamed)
        advice.explainMisnamed(finding);
    else if (finding.fault == ObjectFault::NamespaceGone)
        advice.explainMissingNamespace(finding);
    else if (finding.resource == "namespaces")
        advice.explainStuckNamespace(finding, report.isComplete);
    else
        advice.explainStuck(finding);

    if (scope.isSnapshot && finding.fault == ObjectFault::Stuck)
        advice.cause +=
            u'\n' +
            tr("A snapshot does not record when it was taken, so the deletion may have finished since.");
    if (scope.isSnapshot)
        advice.nextStep.prepend(
            tr("A snapshot cannot be changed. If the cluster has this problem too, do the following there.") +
            u'\n');
    return advice;
}

ObjectAdvice ObjectAdvice::ofDeletion(const ObjectFinding &finding)
{
    ObjectAdvice stuck;
    stuck.explainStuck(finding);
    return {.title = shortName(finding.key),
            .summary = stuck.summary,
            .glyph = Glyph::Information,
            .heading = finding.key,
            .key = finding.key,
            .effect = stuck.effect,
            .cause = stuck.summary,
            .nextStep = tr("Check again later. A deletion counts as stuck when it is %1 minutes overdue.")
                            .arg(ObjectCheck::stuckAfterSeconds / 60)};
}

void ObjectAdvice::explainUnreadable(const ObjectFinding &finding)
{
    const ObjectDefect defect = finding.head.defect.value_or(ObjectDefect());
    if (finding.fault == ObjectFault::InvalidQuantity) {
        cause = tr("%1: %2.", "a field, its problem")
                    .arg(shortName(defect.field), DecodingText::problem(defect.error));
        nextStep =
            tr("Open the key, correct the quantity, and save it. kubectl cannot do that, because the API "
               "server must read an object to change it.");
        return;
    }
    if (offersHistory)
        nextStep =
            tr("Show the history, and restore the newest version that is intact. If there is none, delete "
               "the key, and create the object again with kubectl.");
    else if (finding.isNoObject || finding.fault == ObjectFault::WrongKind)
        nextStep = tr("Open the key, and delete it. To keep the value, rename the key to a place outside of "
                      "the API server's prefix instead.");
    else
        nextStep =
            tr("Open the key, and save its value to a file. Then delete the key, and create the object "
               "again with kubectl.");
}

void ObjectAdvice::explainUndecryptable(const ObjectFinding &finding)
{
    offersFile = !finding.isKeyProven;
    if (offersFile)
        effect += u'\n' + tr("This applies if the API servers run with the chosen file.");
    if (finding.problem == DecryptionProblem::MissingKey) {
        offersHistory = false;
        nextStep = missingEncryptionKeyAdvice(finding.encryptedBy);
    } else if (finding.isKeyMisplaced) {
        offersHistory = false;
        nextStep = tr("The object is intact. List that key first for this resource, on every API server, and "
                      "restart them.");
    } else if (finding.isKeyProven) {
        nextStep = tr("If the key was renamed, rename it back. If it is a copy, delete it. If it is damaged, "
                      "restore an older version, or delete it and recreate the object.");
    } else {
        nextStep =
            tr("Choose the EncryptionConfiguration that the object was written with. Delete nothing while "
               "the right file may still exist.");
    }
}

void ObjectAdvice::explainRemovedVersion(const ObjectFinding &finding)
{
    const QString release =
        QString::fromLatin1(releaseThatRemoved(finding.head.apiVersion, finding.head.kind));
    if (release.isEmpty()) {
        nextStep = tr("Add that version to the CRD again, with storage: false. Rewrite all objects with this "
                      "command. Then you can remove the version.");
    } else {
        glyph = Glyph::Warning;
        effect += u'\n' +
                  tr("This applies from Kubernetes %1 on. The cluster's release is not known.").arg(release);
        nextStep = tr(
            "Rewrite all objects with this command on an older release that stores a newer version. If that "
            "is not possible, copy the object as a manifest, delete it, and create it in a current version.");
    }
    command = rewriteCommand(finding.resource);
    offersHistory = false;
}

void ObjectAdvice::explainMisnamed(const ObjectFinding &finding)
{
    const QByteArray name = qualifiedObjectName(finding.head.nameSpace, finding.head.name);
    effect = tr("An API server uses the name in the object, not the key. Watchers treat this key as the "
                "object of that name, so deleting it tells them that the other object is gone.");
    nextStep =
        tr("Stop the API servers. If %1 exists, this key is a copy: delete it. Otherwise rename it to that "
           "key. Then start the API servers again.")
            .arg(shortName(finding.folder + name));
    if (finding.head.name.isEmpty())
        nextStep = tr("Stop the API servers, delete this key, and start them again.");
    if (offersHistory)
        caution =
            tr("Look at the history first. If an edit has changed the name, restore the version before it "
               "instead.");
}

void ObjectAdvice::explainStuck(const ObjectFinding &finding)
{
    summary = ObjectFaultText::summary(ObjectFinding{.fault = ObjectFault::Stuck, .head = finding.head});
    cause = tr("Its deletion has been due since %1.")
                .arg(formatExactTime(QDateTime::fromSecsSinceEpoch(finding.head.deletedAt.value_or(0)))) +
            u'\n' + summary;
    effect = tr("The object is still listed, and its name cannot be used again.");

    // Write "resource/name", so that kubectl cannot mistake a name that begins with a dash for an option.
    QString target = commandWord(QString::fromUtf8(finding.resource + '/' + finding.name), chosenShell());
    const bool isPowerShell = chosenShell() == Shell::PowerShell;
    if (!finding.nameSpace.isEmpty())
        target += QLatin1String(" -n ") + plainNameWord(finding.nameSpace);
    if (!finding.head.finalizers.isEmpty()) {
        nextStep =
            tr("Find out why the controller behind each finalizer does not finish. If that controller is "
               "gone for good, remove the finalizers.");
        // PowerShell 5.1 would strip the double quotes of JSON, so give it YAML, which kubectl also accepts.
        command = QStringLiteral("kubectl patch %1 --type=merge -p '%2'")
                      .arg(target, QLatin1String(isPowerShell ? "metadata: {finalizers: null}"
                                                              : R"({"metadata":{"finalizers":null}})"));
        caution = tr("Removing finalizers skips their cleanup. Volumes, load balancers and other external "
                     "resources may be left behind.");
    } else if (finding.resource == "pods") {
        nextStep =
            tr("The node has not confirmed that the Pod has stopped. Bring its kubelet back. If the node "
               "is gone for good, force the deletion.");
        command = QStringLiteral("kubectl delete %1 --grace-period=0 --force").arg(target);
        caution = tr("If the node is still running, the Pod may keep running alongside its replacement.");
    } else {
        nextStep = tr("Delete it again.");
        command = QStringLiteral("kubectl delete %1").arg(target);
    }
    const bool isNameSafe =
        isPasteable(finding.name) && (!isPowerShell || isPowerShellArgument(finding.name));
    const bool isNamespaceSafe = finding.nameSpace.isEmpty() || isPlainName(finding.nameSpace);
    if (!isPlainName(finding.resource) || !isNameSafe || !isNamespaceSafe)
        command.clear();
}

void ObjectAdvice::explainStuckNamespace(const ObjectFinding &finding, bool isComplete)
{
    explainStuck(finding);
    effect = tr("Nothing can be created in the namespace, and its name cannot be used again.");
    if (finding.head.finalizers.isEmpty())
        return;
    const QString name = QString::fromLatin1(finding.name);
    if (finding.contents.count == 0 && isComplete) {
        nextStep =
            tr("It has no objects left. “kubectl describe namespace” shows what Kubernetes is waiting for, "
               "usually an unavailable APIService. If that cannot be fixed, remove the finalizers.");
        // Only the /finalize subresource can change a Namespace's spec.finalizers.
        command =
            QStringLiteral(R"(echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%1"}}' | )"
                           "kubectl replace --raw /api/v1/namespaces/%1/finalize -f -")
                .arg(name);
    } else {
        nextStep = tr("Resolve its remaining objects first; stuck ones are listed separately. The namespace "
                      "is then deleted automatically. This command shows what Kubernetes is waiting for.");
        command = QStringLiteral("kubectl describe namespace %1").arg(plainNameWord(finding.name));
        caution = tr("Do not remove the finalizers of the namespace now. Its objects would stay behind.");
    }
    if (finding.contents.count > 0) {
        summary = ObjectFaultText::summary(finding);
        cause += u'\n' + summary;
    }
    if (!isPlainName(finding.name))
        command.clear();
}

void ObjectAdvice::explainMissingNamespace(const ObjectFinding &finding)
{
    key.clear();
    title = shortName(finding.name);
    effect = tr("Its objects still appear in lists of all namespaces, and controllers may act on them. They "
                "cannot be changed.");
    cause =
        tr("The Namespace was removed before its objects were. That happens when its finalizers or its key "
           "are removed by hand.");
    nextStep =
        tr("Create the namespace again. Then you can use its objects, or delete the namespace with all of "
           "them.");
    if (isPlainName(finding.name))
        command = QStringLiteral("kubectl create namespace %1").arg(plainNameWord(finding.name));
}

QString ObjectAdvice::encryptionKeyText(const std::optional<EncryptedBy> &by)
{
    return by ? EncryptionText::name(*by) : tr("not encrypted");
}

QString ObjectAdvice::missingEncryptionKeyAdvice(const std::optional<EncryptedBy> &by)
{
    return tr("If the API servers use another file, choose that one. Otherwise add %1 at the end of the "
              "providers "
              "for this resource, on every API server, and restart them.")
        .arg(by ? encryptionKeyText(by) : QStringLiteral("“identity: {}”"));
}

ObjectAdvice ObjectAdvice::of(const EncryptionUse &use, const ObjectReport &report, Scope scope)
{
    const QString count = objectsText(use.keys.count);
    const bool needsFolder = use.resource.isEmpty() || report.prefixes.size() > 1;
    ObjectAdvice advice{.title = tr("%1 · %2").arg(shortName(needsFolder ? use.folder : use.resource),
                                                   encryptionKeyText(use.by)),
                        .heading = use.folder,
                        .key = use.folder,
                        .facts = {{QStringLiteral("%1"), encryptionKeyText(use.by)},
                                  {QStringLiteral("%1"), count},
                                  {tr("last written at revision %1"), formatNumber(use.newest.value),
                                   scope.hasHistory ? use.newest.value : 0}},
                        .objects = use.keys};
    QString status;
    QStringList effects;
    bool needsRewriting = false;
    switch (use.status) {
    case EncryptionUse::Status::Current:
        status = use.by ? tr("current key") : tr("not encrypted by this configuration");
        effects += tr("An API server with the chosen file stores this resource like this.");
        advice.glyph = use.by ? Glyph::Check : Glyph::Information;
        break;
    case EncryptionUse::Status::Outdated:
        status = tr("outdated: needs a rewrite");
        effects += use.writtenWith
                       ? tr("An API server with the chosen file encrypts this resource with %1. These "
                            "objects were written before that.")
                             .arg(encryptionKeyText(use.writtenWith))
                       : tr("An API server with the chosen file no longer encrypts this resource. "
                            "These objects were written before that.");
        advice.glyph = Glyph::Warning;
        needsRewriting = true;
        break;
    case EncryptionUse::Status::Missing:
        status = tr("unreadable with this configuration");
        effects += tr("An API server with the chosen file cannot read these objects, so listing them fails.");
        advice.nextStep = missingEncryptionKeyAdvice(use.by);
        advice.glyph = Glyph::Error;
        advice.offersFile = true;
        break;
    case EncryptionUse::Status::Unknown:
        // An API server writes a resource with one encryption key. If it has several, some objects are stale.
        needsRewriting = std::ranges::count(report.encryption, use.folder, &EncryptionUse::folder) > 1;
        status = tr("last written at revision %1").arg(formatNumber(use.newest.value));
        if (needsRewriting)
            effects += tr("This resource is stored in more than one way, so some objects were not rewritten "
                          "after a key rotation.");
        effects += scope.hasKeys ? tr("The chosen file does not specify how these objects are written now.")
                                 : tr("Without the EncryptionConfiguration, it is unknown whether these "
                                      "objects use the current key.");
        advice.glyph = Glyph::Information;
        advice.offersFile = !scope.hasKeys;
        break;
    }
    if (!use.by)
        effects += tr("Anyone who can read etcd or a snapshot can read these objects.");
    else if (use.by->provider == "kms")
        effects += tr("Only the key management service can decrypt them, so they were not checked.");
    advice.effect = effects.join(u'\n');
    advice.summary = tr("%1 · %2").arg(count, status);
    if (needsRewriting && isPlainName(use.resource)) {
        advice.nextStep = tr("Make sure that all API servers use the same file. Then rewrite all objects of "
                             "this resource and check again.");
        advice.command = rewriteCommand(use.resource);
        advice.caution =
            tr("Remove a provider or a key from the file only when no object needs it any more.");
    }
    return advice;
}

ObjectAdvice ObjectAdvice::of(const EncryptionFileFlaw &flaw)
{
    const QString cause = ObjectFaultText::summary(flaw);
    const QString title = tr("EncryptionConfiguration, line %1").arg(flaw.line);
    return {.title = title,
            .summary = cause,
            .glyph = Glyph::Error,
            .heading = title.toUtf8(),
            .effect = tr("An API server of Kubernetes 1.27 or later does not start with the chosen file."),
            .cause = cause,
            .nextStep = tr("Correct the file without removing any key. Choose it again here before you "
                           "restart an API server."),
            .offersFile = true};
}

ObjectAdvice ObjectAdvice::ofUnusedEncryptionKey(const EncryptedBy &key, Scope scope)
{
    return {
        .title = encryptionKeyText(key),
        .summary = tr("No object uses this key."),
        .glyph = Glyph::Information,
        .heading = encryptionKeyText(key).toUtf8(),
        .effect = tr("The chosen file has this key, but no object is encrypted with it, and nothing is "
                     "written with it."),
        .nextStep = scope.isSnapshot
                        ? tr("Check the cluster itself before you remove the key. It may have newer objects.")
                        : tr("If it is an old key, you can remove it from the file of every API server."),
        .caution = tr("Keep a copy of the key for older snapshots. Objects in another etcd, such as one for "
                      "events, were not counted.")};
}

} // namespace etcdscope
