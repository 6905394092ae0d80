// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/kubectlcolumns.h"

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/kubectlcells.h"

#include <QByteArrayList>
#include <QStringList>

#include <algorithm>
#include <array>
#include <span>
#include <vector>

namespace etcdscope {

namespace {

constexpr char kubectlMark[] = "@kubectl";

std::span<const KubectlColumn> allKubectlColumns()
{
    using namespace kubectlcells;
    constexpr auto created = "metadata.creationTimestamp";
    constexpr auto storageClass =
        "{metadata.annotations.volume.beta.kubernetes.io/storage-class|spec.storageClassName}";
    static const std::vector<KubectlColumn> columns{
#include "core/keys/query/fields/kubectlcolumns.inc"
        {"", "Age", age, created}, // the fallback for all other kinds
    };
    return columns;
}

/// Returns `kind`, or nothing for a custom resource, which may reuse a built-in name (Knative's Service).
QByteArray builtInKind(const QByteArray &apiVersion, const QByteArray &kind)
{
    return !apiVersion.contains('.') || apiVersion.contains(".k8s.io/") ? kind : QByteArray();
}

QByteArray builtInKindOf(const Datum &object)
{
    return builtInKind(kubectlcells::textAt(object, "apiVersion"), kubectlcells::textAt(object, "kind"));
}

QList<FieldPath> columnsOfKind(const QByteArray &kind)
{
    QList<FieldPath> paths;
    for (const KubectlColumn &column : allKubectlColumns()) {
        if (kind == column.kind && !kind.isEmpty())
            paths.append(FieldPath{kubectlMark, column.heading});
    }
    return paths;
}

/// Formats an age like kubectl: "90s", "3m20s", "5h" or "2y30d". Longer ages have coarser units.
QByteArray kubectlDuration(qint64 seconds)
{
    struct Step
    {
        qint64 below, unit, rest; // ages under `below` s are shown in `unit`, then `rest` (0 = none)
        const char *names;
    };
    constexpr qint64 minute = 60, hour = 60 * minute, day = 24 * hour, year = 365 * day;
    static constexpr std::array<Step, 9> steps{{{2 * minute, 1, 0, "s"},
                                                {10 * minute, minute, 1, "ms"},
                                                {3 * hour, minute, 0, "m"},
                                                {8 * hour, hour, minute, "hm"},
                                                {2 * day, hour, 0, "h"},
                                                {8 * day, day, hour, "dh"},
                                                {2 * year, day, 0, "d"},
                                                {8 * year, year, day, "yd"},
                                                {0, year, 0, "y"}}};
    if (seconds < 0) // a time in the future, caused by clock skew
        return seconds < -1 ? "<invalid>" : "0s";
    const Step &step = *std::find_if(steps.begin(), steps.end() - 1,
                                     [seconds](const Step &one) { return seconds < one.below; });
    const qint64 rest = step.rest == 0 ? 0 : seconds % step.unit / step.rest;
    QByteArray text = QByteArray::number(seconds / step.unit) + step.names[0];
    if (rest > 0)
        text += QByteArray::number(rest) + step.names[1];
    return text;
}

} // namespace

QList<FieldPath> kubectlColumns(const Datum &object)
{
    return findField(object, {"metadata", "uid"}) ? columnsOfKind(builtInKindOf(object)) : QList<FieldPath>();
}

QList<FieldPath> kubectlColumns(const FieldCatalog &sample)
{
    const FieldCatalog::Field kinds = sample.find({"kind"});
    if (2 * std::min(kinds.count, sample.find({"metadata", "uid"}).count) <= sample.sampledValueCount())
        return {};
    const QStringList versions = sample.find({"apiVersion"}).values;
    const QList<FieldPath> columns =
        kinds.values.size() == 1
            ? columnsOfKind(builtInKind(versions.value(0).toUtf8(), kinds.values.first().toUtf8()))
            : QList<FieldPath>();
    return columns.isEmpty() ? QList<FieldPath>{FieldPath{kubectlMark, "Age"}} : columns;
}

QByteArray kubectlHeading(const FieldPath &column)
{
    return column.size() == 2 && column.first() == kubectlMark ? column.last() : QByteArray();
}

QByteArray columnName(const FieldPath &column)
{
    return kubectlHeading(column).isEmpty() ? column.join('.') : column.last();
}

std::optional<QByteArray> kubectlCell(const Datum &object, const FieldPath &column)
{
    const QByteArray heading = kubectlHeading(column);
    const QByteArray kind = builtInKindOf(object);
    for (const KubectlColumn &one : allKubectlColumns()) {
        if (heading != one.heading || (*one.kind == '\0' ? !object.find("metadata") : kind != one.kind))
            continue;
        const QByteArray cell = one.cell(object, one);
        return cell.isEmpty() ? QByteArray(one.unset) : cell;
    }
    return std::nullopt;
}

QByteArray kubectlText(const FieldPath &column, const QByteArray &cell, qint64 now)
{
    const QByteArray heading = kubectlHeading(column);
    const std::span<const KubectlColumn> all = allKubectlColumns();
    const auto found =
        heading.isEmpty() ? all.end() : std::ranges::find(all, heading, &KubectlColumn::heading);
    if (found == all.end())
        return cell;
    if (const QByteArrayList parts = cell.split('.');
        found->cell == kubectlcells::podRestarts && parts.size() == 2)
        return parts[0] + " (" + kubectlDuration(now - parts[1].toLongLong()) + " ago)";
    bool isNumber = false;
    const qint64 number = cell.toLongLong(&isNumber);
    if (!isNumber || (found->cell != kubectlcells::age && found->cell != kubectlcells::jobDuration))
        return cell;
    return kubectlDuration(number < 0 ? now + number : number);
}

} // namespace etcdscope
