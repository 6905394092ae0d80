// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/common/filekind.h"

#include <QDateTime>
#include <QList>
#include <QString>

class QSettings;

namespace etcdscope {

/// A file or folder as it was when the user last opened it. Listing it touches no disk that may be slow.
struct RecentFile
{
    QString path;
    RecognisedFile::Kind kind = RecognisedFile::Kind::Unknown;
    qint64 size = 0;
    QDateTime opened;

    /// "Snapshot · 212 MiB"
    [[nodiscard]] QString description() const;
};

/// The latest one first.
[[nodiscard]] QList<RecentFile> recentFiles(QSettings &settings);
/// Keeps the latest few.
void addRecentFile(QSettings &settings, const RecentFile &file);
void removeRecentFile(QSettings &settings, const QString &path);

} // namespace etcdscope
