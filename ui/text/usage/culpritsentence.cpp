// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/base/printable.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"
#include "ui/text/usage/usagesentences.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace etcdscope {

namespace {

struct CulpritText
{
    Q_DECLARE_TR_FUNCTIONS(CulpritText)
};

enum class CulpritName { None, Folder, Key, Object };

/// %1 is the share, %2 the name, and %3 the kind of a Kubernetes object.
QString culpritPattern(UsageCulprit::Kind kind, CulpritName name, std::optional<qint64> leases)
{
    using enum UsageCulprit::Kind;
    using enum CulpritName;
    switch (kind) {
    case CurrentValues:
        return name == None     ? CulpritText::tr("Current values fill %1.")
               : name == Folder ? CulpritText::tr("Current values in %2 fill %1.")
               : name == Key    ? CulpritText::tr("The value of %2 fills %1.")
                                : CulpritText::tr("The %3 %2 fills %1.");
    case OldRevisions:
        return name == None     ? CulpritText::tr("Old revisions fill %1.")
               : name == Folder ? CulpritText::tr("Old revisions in %2 fill %1.")
               : name == Key    ? CulpritText::tr("Old revisions of %2 fill %1.")
                                : CulpritText::tr("Old revisions of the %3 %2 fill %1.");
    case DeletedKeys:
        return name == None     ? CulpritText::tr("Deleted keys fill %1.")
               : name == Folder ? CulpritText::tr("Deleted keys in %2 fill %1.")
               : name == Key    ? CulpritText::tr("The deleted key %2 fills %1.")
                                : CulpritText::tr("The deleted %3 %2 fills %1.");
    case ManyKeys:
        return name == None     ? CulpritText::tr("Many small keys fill %1.")
               : name == Folder ? CulpritText::tr("Many small keys in %2 fill %1.")
                                : CulpritText::tr("The overhead of %2 fills %1.");
    case FreePages:
        return CulpritText::tr("Free pages take %1.");
    case Leases:
        return CulpritText::tr("%Ln lease(s) fill %1. They remain until they expire or are revoked.", nullptr,
                               int(leases.value_or(0)));
    case Uncounted:
        return CulpritText::tr("What is not counted here takes %1.");
    case Unexplained:
    case Nothing:
        break;
    }
    if (!leases)
        return CulpritText::tr("The estimate cannot explain %1. That may be deleted keys, space that a "
                               "compaction has just freed, or leases, which could not be counted.");
    return CulpritText::tr("The estimate cannot explain %1. That may be deleted keys, or space that a "
                           "compaction has just freed.");
}

QString culpritShare(const UsageReport &report, const UsageCulprit &culprit)
{
    const QString percent = percentText(culprit.share);
    if (report.fileBytes == 0)
        return CulpritText::tr("about %1 of what was counted").arg(percent);
    // The percentage includes overhead, unlike the Usage page's table. Say so if that is over a tenth of it.
    using enum UsageCulprit::Kind;
    const qint64 values = culprit.kind == CurrentValues  ? culprit.figures.currentBytes
                          : culprit.kind == OldRevisions ? culprit.figures.oldBytes
                          : culprit.kind == DeletedKeys  ? culprit.figures.deletedBytes
                                                         : culprit.bytes;
    const bool isKnown = report.isExact || culprit.kind == UsageCulprit::Kind::FreePages;
    const QString share =
        (isKnown ? CulpritText::tr("%1 of the database") : CulpritText::tr("about %1 of the database"))
            .arg(percent);
    return values * 10 < culprit.bytes * 9 ? CulpritText::tr("%1 (with overhead)").arg(share) : share;
}

} // namespace

CulpritSentence culpritSentence(const UsageReport &report, const UsageCulprit &culprit, qint64 quota)
{
    if (culprit.kind == UsageCulprit::Kind::Nothing) {
        if (report.isDamaged) // do not say "Nothing stands out": the unreadable keys may be large
            return {.before = CulpritText::tr(
                        "The database is damaged. Only the keys that could be read are counted.")};
        if (quota <= 0 || report.fileBytes == 0)
            return {.before = CulpritText::tr("Nothing stands out.")};
        return {.before = CulpritText::tr("Nothing stands out. The database uses %1 of its quota.")
                              .arg(percentText(double(report.fileBytes) / double(quota)))};
    }
    const std::optional<ResourcePath> path = ResourcePath::belowAny(report.apiServerPrefixes, culprit.name);
    std::optional<StoredObject> object;
    const bool isKubernetesKey = report.isKubernetes && !culprit.isFolder;
    if (isKubernetesKey && path && path->builtIn && path->isWellFormed())
        object = {.kind = path->kind().toByteArray(),
                  .nameSpace = path->nameSpace.toByteArray(),
                  .name = path->name.toByteArray()};
    const CulpritName name = culprit.name.isEmpty() ? CulpritName::None
                             : culprit.isFolder     ? CulpritName::Folder
                             : object               ? CulpritName::Object
                                                    : CulpritName::Key;
    // Split at %2 instead of passing the name to arg(), because a key name may contain "%1".
    QString text = culpritPattern(culprit.kind, name, report.leases).arg(culpritShare(report, culprit));
    if (object)
        text.replace(QStringLiteral("%3"), QString::fromLatin1(object->kind));
    const qsizetype place = text.indexOf(u"%2");
    if (place < 0)
        return {.before = text};
    return {.before = text.first(place),
            .name = printable(object ? object->kindAndName().sliced(object->kind.size() + 1) : culprit.name),
            .after = text.sliced(place + 2)};
}

} // namespace etcdscope
