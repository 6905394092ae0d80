// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usageculprit.h"

#include "core/values/kubernetes/resourcepath.h"

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

/// Free pages, leases or unexplained bytes are not reported below this size, as even an empty file has some.
constexpr qint64 leastNamelessCulprit = 128 * 1'024;

/// Returns the largest part of `figures`: current, old or deleted. Overhead is split by record count.
UsageCulprit largestPartOf(const UsageFigures &figures)
{
    using enum UsageCulprit::Kind;
    // Each deleted key also has a tombstone record.
    const double perRecord =
        double(figures.overheadBytes) / double(std::max<qint64>(1, figures.versions() + figures.deletedKeys));
    const qint64 ofDeleted = qRound64(perRecord * double(figures.deletedRevisions + figures.deletedKeys));
    const qint64 ofOld = qRound64(perRecord * double(figures.oldRevisions - figures.deletedRevisions));
    const qint64 ofCurrent = figures.overheadBytes - ofDeleted - ofOld;

    const bool areManyKeys = figures.keys > 1 && ofCurrent > figures.currentBytes;
    const std::array<UsageCulprit, 3> parts{
        {{.kind = areManyKeys ? ManyKeys : CurrentValues, .bytes = figures.currentBytes + ofCurrent},
         {.kind = OldRevisions, .bytes = figures.oldBytes + ofOld},
         {.kind = DeletedKeys, .bytes = figures.deletedBytes + ofDeleted}}};
    UsageCulprit largest = *std::ranges::max_element(parts, {}, &UsageCulprit::bytes);
    largest.figures = figures;
    return largest;
}

/// Whether `folder` holds the whole Kubernetes cluster, so that naming it as the largest consumer is useless.
/// True for a standard prefix, and for a custom prefix if there is no other custom one.
bool isOnlyApiServerPrefix(const UsageReport &report, const QByteArray &folder)
{
    const QByteArrayList &usual = usualApiServerPrefixes();
    if (usual.contains(folder))
        return true;
    return report.apiServerPrefixes.size() == usual.size() + 1 &&
           std::ranges::any_of(report.apiServerPrefixes, [&](const QByteArray &prefix) {
               return !usual.contains(prefix) && prefix.startsWith(folder);
           });
}

} // namespace

UsageCulprit culpritOf(const UsageReport &report)
{
    const qint64 whole =
        report.fileBytes > 0 ? report.fileBytes - report.reservedBytes : report.total.storedBytes();
    const auto standsOut = [whole](qint64 bytes) { return bytes > 0 && bytes * 3 >= whole; };

    const UsageRow *row = &report.root;
    while (!row->children.empty() && !row->children.front().name.isEmpty() &&
           standsOut(row->children.front().figures.storedBytes()))
        row = &row->children.front();
    if (report.isKubernetes && isOnlyApiServerPrefix(report, row->name))
        row = &report.root; // the API server's prefix, such as /registry/, holds all objects
    UsageCulprit culprit = largestPartOf(row == &report.root ? report.total : row->figures);
    culprit.name = row->name;
    culprit.isFolder = row->kind == UsageRow::Kind::Folder;
    if (row == &report.root && !standsOut(culprit.bytes))
        culprit = {};

    const auto consider = [&](UsageCulprit::Kind kind, qint64 bytes) {
        if (standsOut(bytes) && bytes >= leastNamelessCulprit && bytes > culprit.bytes)
            culprit = {.kind = kind, .bytes = bytes};
    };
    consider(UsageCulprit::Kind::FreePages, report.freeBytes.value_or(0) - report.reservedBytes);
    consider(UsageCulprit::Kind::Leases, report.leaseBytes);
    if (!report.isExact)
        consider(report.isPartial ? UsageCulprit::Kind::Uncounted : UsageCulprit::Kind::Unexplained,
                 report.unexplainedBytes());
    culprit.share = whole > 0 ? std::min(1.0, double(culprit.bytes) / double(whole)) : 0;
    return culprit;
}

} // namespace etcdscope
