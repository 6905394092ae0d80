// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/filekind.h"

#include <QDateTime>
#include <QList>
#include <QString>

class QSettings;

namespace etcdscope {

/// A recently opened file or folder. Its kind and size are stored, so listing it touches no slow disk.
struct RecentFile
{
    QString path;
    RecognisedFile::Kind kind = RecognisedFile::Kind::Unknown;
    qint64 size = 0;
    QDateTime opened;

    /// "Snapshot · 212 MiB"
    [[nodiscard]] QString description() const;
};

/// Newest first.
[[nodiscard]] QList<RecentFile> recentFiles(QSettings &settings);
void addRecentFile(QSettings &settings, const RecentFile &file);
void removeRecentFile(QSettings &settings, const QString &path);

} // namespace etcdscope
