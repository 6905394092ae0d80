// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct ManifestFile;
struct ManifestTally;
struct NamespacePlan;

// What is said about a whole file of manifests, as translated plain text. Nothing here needs a widget.

/// Lines on what the file lacks, on the objects that need attention, and on how it is applied. Objects of a
/// kind with the same remark share a line. Each object without a manifest is named.
[[nodiscard]] QStringList manifestFileLines(const NamespacePlan &plan, const ManifestFile &file);

/// Names the namespaces that exist, or among many those that are most like `wanted`. There must be one.
[[nodiscard]] QString unknownNamespaceSentence(const QByteArray &wanted, QByteArrayList existing);

/// "3 manifests".
[[nodiscard]] QString manifestsText(qint64 manifests);
/// The keys that an export has left out or changed; empty if there are none.
[[nodiscard]] QString exportLossSentences(const ManifestTally &tally);
/// What to know before the exported file is applied or passed on; may be empty.
[[nodiscard]] QString exportUseSentences(const ManifestTally &tally);

} // namespace etcdscope
