// SPDX-License-Identifier: Apache-2.0
#include "ui/kubernetes/objectadvice.h"

#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kubernetes/objectfaulttext.h"

#include <QStringList>

#include <algorithm>

namespace etcdscope {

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
