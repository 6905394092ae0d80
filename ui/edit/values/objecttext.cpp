// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/objecttext.h"

#include "core/base/printable.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/content/valuetext.h"
#include "core/values/kubernetes/objectkey.h"
#include "ui/text/decodingtext.h"
#include "ui/text/encryptiontext.h"

#include <QStringList>

namespace etcdscope {

namespace {

QString briefObjectName(const QByteArray &name)
{
    constexpr qsizetype longestName = 200;
    return printable(name.left(longestName));
}

/// Returns where an error is and what is wrong: "spec.limits.memory: “2GB” is not a quantity".
QString placeAndCause(const DecodingError &error)
{
    const QString place = error.field.isEmpty() ? DecodingText::place(error) : error.field;
    return ObjectText::tr("%1: %2", "a place in a value, and what is wrong there")
        .arg(place, DecodingText::problem(error));
}

} // namespace

QString ObjectText::remarks(const ValueText &shown)
{
    QStringList sentences;
    if (shown.value.isDecrypted())
        sentences += tr("Decrypted with %1.").arg(EncryptionText::name(*shown.value.encryptedBy));
    if (shown.isExpanded)
        sentences += tr("JSON in strings is expanded, so this view is read-only.");
    const QString release = QString::fromLatin1(newestKubernetes());
    if (shown.isKindUnknown) {
        sentences +=
            tr("This kind is unknown to Kubernetes %1, so fields outside metadata are shown by number.")
                .arg(release);
    } else if (!shown.unknownFields.isEmpty()) {
        constexpr qsizetype maxListed = 3;
        const bool isCut = shown.unknownFields.size() > maxListed;
        sentences += tr("%Ln field(s) newer than Kubernetes %1, shown by number: %2", nullptr,
                        int(shown.unknownFields.size()))
                         .arg(release, briefObjectName(shown.unknownFields.mid(0, maxListed).join(", ")) +
                                           (isCut ? QStringLiteral(", …") : QString()));
    }
    return sentences.join(u' ');
}

QString ObjectText::notDecrypted(const DecodedValue &value, const QByteArray &key)
{
    if (!value.encryptedBy || !value.decryptionProblem)
        return {};
    QString why = EncryptionText::problem(*value.decryptionProblem, *value.encryptedBy);
    const std::optional<StoredObject> named = objectNamedBy(key);
    if (!named)
        return why;
    const QByteArray path =
        named->nameSpace.isEmpty() ? named->name : QByteArray(named->nameSpace + '/' + named->name);
    return tr("%1: %2", "a Kubernetes object, and sentences about it")
        .arg(briefObjectName(named->kind.isEmpty() ? path : named->kindAndName()), why);
}

QString ObjectText::defect(const ObjectDefect &defect)
{
    if (defect.error.problem == DecodingProblem::TooLarge || defect.error.problem == DecodingProblem::TooDeep)
        return {};
    return tr("The API server cannot read this object (%1). Listing its kind fails until it is fixed or "
              "deleted.")
        .arg(placeAndCause(defect.error));
}

QString ObjectText::refusal(const DecodingError &damage)
{
    return tr("Edit refused: the API server could no longer read the object, and listing its kind would fail "
              "(%1).")
        .arg(placeAndCause(damage));
}

QString ObjectText::bypassWarning()
{
    return tr("This write bypasses the Kubernetes API server: nothing validates it, and controllers act on "
              "it. Prefer kubectl.");
}

QString ObjectText::repairWarning()
{
    return tr("This write repairs an object that the Kubernetes API server cannot read. It bypasses that "
              "server, so nothing validates it, and controllers act on it.");
}

} // namespace etcdscope
