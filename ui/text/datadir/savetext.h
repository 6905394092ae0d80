// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

struct MemberFiles;
struct SnapshotFacts;
struct WrittenSnapshot;

/// Why saving at `path` could change the files that `opened` is recovered from, as sentences. Empty if it
/// cannot. Links are followed.
[[nodiscard]] QString recoveredFilesRefusal(const SnapshotFacts &opened, const QString &path);

/// What the window and the command line say of a snapshot that they have saved.
class SavedSnapshotText final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::SaveSnapshotDialog)

public:
    [[nodiscard]] static QString summary(const WrittenSnapshot &written, const QString &path);
    /// One for each way in which it differs from `source`. `member` is null for a snapshot.
    [[nodiscard]] static QStringList notes(const WrittenSnapshot &written, const SnapshotFacts &source,
                                           const MemberFiles *member);
};

} // namespace etcdscope
