// SPDX-License-Identifier: Apache-2.0
#include "ui/text/kubernetes/manifestsentences.h"

#include "core/base/printable.h"
#include "core/kubernetes/manifestexport.h"
#include "core/kubernetes/namespaceplan.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kubernetes/remarktext.h"

#include <QByteArrayView>
#include <QCoreApplication>
#include <QMap>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

struct ManifestSentences
{
    Q_DECLARE_TR_FUNCTIONS(ManifestSentences)

public:
    static QString names(const QByteArrayList &first, qint64 total)
    {
        QStringList shown;
        for (const QByteArray &name : first)
            shown += shortName(name);
        const QString list = shown.join(tr(", "));
        return total > first.size() ? tr("%1 and %2 more").arg(list, formatNumber(total - first.size()))
                                    : list;
    }

    static QString names(const ManifestTally::Keys &keys) { return names(keys.first, keys.count); }

    /// Why the object is left out. Like remarkText(), but without the object's name, which the sentence has.
    static QString reasonAfterName(const PlannedObject &object)
    {
        return object.remark == PlannedObject::Remark::MadeByKubernetes && object.kind != "Lease"
                   ? tr("Created by Kubernetes")
                   : remarkText(object);
    }

    static QString helmNote()
    {
        return tr("Helm manages some of the objects. Use kubectl apply --server-side --field-manager=helm, "
                  "so that Helm 4 can upgrade them.");
    }

    static QStringList usageNotes(qint64 secrets, bool needsServerSide)
    {
        QStringList sentences;
        if (needsServerSide)
            sentences += tr("Use kubectl apply --server-side: an object is too large for a plain apply.");
        if (secrets > 0)
            sentences += tr("Anyone who has the file can read its %Ln Secret(s).", nullptr, int(secrets));
        return sentences;
    }
};

/// Objects that have the same kind and the same remark.
struct RemarkedObjects
{
    const PlannedObject *first = nullptr;
    QByteArrayList names = {};
};

/// Groups the plan's objects by kind and by `textOf(index)`. Objects with an empty text are skipped.
QList<RemarkedObjects> remarkedObjects(const NamespacePlan &plan,
                                       const std::function<QString(size_t)> &textOf)
{
    QList<RemarkedObjects> groups;
    QMap<std::pair<QByteArray, QString>, qsizetype> places;
    for (size_t i = 0; i < plan.objects.size(); ++i) {
        const PlannedObject &object = plan.objects[i];
        const std::pair subject(object.kind, textOf(i));
        if (subject.second.isEmpty())
            continue;
        if (!places.contains(subject)) {
            places.insert(subject, groups.size());
            groups.append({&object});
        }
        groups[places.value(subject)].names += object.name;
    }
    return groups;
}

/// Scores 16 for each letter pair of `wanted` that `name` contains, minus the difference in length.
qsizetype likenessOfNames(const QByteArray &wanted, const QByteArray &name)
{
    qsizetype pairs = 0;
    for (qsizetype i = 0; i + 1 < wanted.size(); ++i)
        pairs += name.contains(QByteArrayView(wanted).sliced(i, 2)) ? 1 : 0;
    return 16 * pairs - qAbs(name.size() - wanted.size());
}

} // namespace

QStringList manifestFileLines(const NamespacePlan &plan, const ManifestFile &file, const QBitArray &existing)
{
    constexpr qsizetype maxLeftOutNames = 3;
    const auto isImpossible = [&plan](size_t i) {
        return plan.objects[i].advice == PlannedObject::Advice::Impossible;
    };
    const auto isIn = [&file](size_t i) { return file.firstLines[i] >= 0; };
    QStringList lines;

    const auto whyLeftOut = [&](size_t i) {
        return isIn(i) || isImpossible(i) || existing.testBit(qsizetype(i))
                   ? QString()
                   : sharedRemarkText(plan.objects[i]);
    };
    for (const auto &[first, names] : remarkedObjects(plan, whyLeftOut))
        lines += ManifestSentences::tr("Left out: %1 %2 (%3).", "a kind, names, the reason")
                     .arg(printable(first->kind),
                          ManifestSentences::names(names.mid(0, maxLeftOutNames), names.size()),
                          names.size() == 1 ? ManifestSentences::reasonAfterName(*first)
                                            : sharedRemarkText(*first));

    const auto advice = [&](size_t i) { return isIn(i) ? remarkAdvice(plan.objects[i]) : QString(); };
    for (const auto &[first, names] : remarkedObjects(plan, advice))
        lines += ManifestSentences::tr("%1 %2: %3", "a kind, names, advice")
                     .arg(printable(first->kind), ManifestSentences::names(names, 0), remarkAdvice(*first));

    if (file.hasDefinitions)
        lines +=
            ManifestSentences::tr("Apply the file twice: kubectl finds a new kind only the second time. Its "
                                  "CustomResourceDefinitions replace those of the whole cluster.");
    if (file.hasHelmObjects)
        lines += ManifestSentences::helmNote();
    lines += ManifestSentences::usageNotes(file.secrets, file.needsServerSide);

    const auto obstacle = [&](size_t i) {
        return isImpossible(i) && !existing.testBit(qsizetype(i)) ? remarkAdvice(plan.objects[i]) : QString();
    };
    for (const auto &[first, names] : remarkedObjects(plan, obstacle))
        lines += ManifestSentences::tr("No manifest for %1 %2: %3", "a kind, names, the reason")
                     .arg(printable(first->kind), ManifestSentences::names(names, 0), remarkAdvice(*first));
    return lines;
}

QString unknownNamespaceSentence(const QByteArray &wanted, QByteArrayList existing)
{
    constexpr qsizetype maxListed = 20;
    constexpr qsizetype maxNearest = 5;
    if (existing.size() <= maxListed)
        return ManifestSentences::tr("There is no namespace “%1”. These exist: %2.")
            .arg(shortName(wanted), ManifestSentences::names(existing, 0));
    std::stable_sort(existing.begin(), existing.end(),
                     [lower = wanted.toLower()](const QByteArray &one, const QByteArray &other) {
                         return likenessOfNames(lower, one) > likenessOfNames(lower, other);
                     });
    return ManifestSentences::tr(
               "There is no namespace “%1”. Of the %2 that exist, these are the nearest: %3.")
        .arg(shortName(wanted), formatNumber(existing.size()),
             ManifestSentences::names(existing.mid(0, maxNearest), 0));
}

QString manifestsText(qint64 manifests)
{
    return ManifestSentences::tr("%Ln manifest(s)", nullptr, int(manifests));
}

QString exportLossSentences(const ManifestTally &tally)
{
    QStringList sentences;
    if (tally.encrypted.count > 0)
        sentences += ManifestSentences::tr("Left out %Ln object(s) that could not be decrypted: %1.", nullptr,
                                           int(tally.encrypted.count))
                         .arg(ManifestSentences::names(tally.encrypted));
    if (tally.unreadable.count > 0)
        sentences += ManifestSentences::tr("Left out %Ln key(s) without a readable Kubernetes object: %1.",
                                           nullptr, int(tally.unreadable.count))
                         .arg(ManifestSentences::names(tally.unreadable));
    if (tally.incomplete.count > 0)
        sentences += ManifestSentences::tr("%Ln object(s) lost fields that are not known or not UTF-8: %1.",
                                           nullptr, int(tally.incomplete.count))
                         .arg(ManifestSentences::names(tally.incomplete));
    return sentences.join(u' ');
}

QString exportUseSentences(const ManifestTally &tally)
{
    QStringList sentences = ManifestSentences::usageNotes(tally.secrets, tally.needsServerSide);
    if (tally.hasHelmObjects)
        sentences.prepend(ManifestSentences::helmNote());
    if (tally.hasDefinitions && tally.manifests > 1)
        sentences.prepend(
            ManifestSentences::tr("Apply the file twice: objects may come before their namespace or CRD."));
    return sentences.join(u' ');
}

} // namespace etcdscope
