// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QBitArray>
#include <QByteArray>
#include <QByteArrayList>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct ManifestFile;
struct ManifestTally;
struct NamespacePlan;

/// Notes on an exported manifest file: what it leaves out, which objects need attention, and how to apply it.
/// Objects of one kind with the same remark share a line. Those in `existing` are not mentioned.
[[nodiscard]] QStringList manifestFileLines(const NamespacePlan &plan, const ManifestFile &file,
                                            const QBitArray &existing);

/// Says that `wanted` does not exist, and lists the namespaces in `existing`, which must not be empty. If
/// there are many, it lists only the most similar names.
[[nodiscard]] QString unknownNamespaceSentence(const QByteArray &wanted, QByteArrayList existing);

[[nodiscard]] QString manifestsText(qint64 manifests);
/// The keys that an export has left out or changed; empty if there are none.
[[nodiscard]] QString exportLossSentences(const ManifestTally &tally);
/// What to know before the exported file is applied or passed on; may be empty.
[[nodiscard]] QString exportUseSentences(const ManifestTally &tally);

} // namespace etcdscope
