// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

struct MemberFiles;
struct SnapshotFacts;
struct WrittenSnapshot;

/// The error message if saving at `path` could change the files from which `opened` is recovered. Empty if
/// saving is safe. Symbolic links are followed.
[[nodiscard]] QString recoveredFilesRefusal(const SnapshotFacts &opened, const QString &path);

class SavedSnapshotText final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::SaveSnapshotDialog)

public:
    [[nodiscard]] static QString summary(const WrittenSnapshot &written, const QString &path);
    /// One sentence for each way in which `written` differs from `source`. `member` is null for a snapshot.
    [[nodiscard]] static QStringList notes(const WrittenSnapshot &written, const SnapshotFacts &source,
                                           const MemberFiles *member);
};

} // namespace etcdscope
