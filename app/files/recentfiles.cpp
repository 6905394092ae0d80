// SPDX-License-Identifier: Apache-2.0
#include "app/files/recentfiles.h"

#include "core/base/files/filepaths.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <QSettings>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr QLatin1String recentFilesSetting("start/recentFiles");
constexpr int maxRecentFiles = 6;

struct RecentKind
{
    RecognisedFile::Kind kind;
    const char *stored;
    const char *shown;
};

constexpr std::array recentKinds{
    RecentKind{RecognisedFile::Kind::Snapshot, "snapshot", QT_TRANSLATE_NOOP("RecentFile", "Snapshot")},
    RecentKind{RecognisedFile::Kind::DataDirectory, "dataDirectory",
               QT_TRANSLATE_NOOP("RecentFile", "Data directory")},
    RecentKind{RecognisedFile::Kind::Keys, "export", QT_TRANSLATE_NOOP("RecentFile", "File of keys")},
    RecentKind{RecognisedFile::Kind::KeyFolder, "keyFolder",
               QT_TRANSLATE_NOOP("RecentFile", "Folder of keys")},
    RecentKind{RecognisedFile::Kind::Recording, "recording",
               QT_TRANSLATE_NOOP("RecentFile", "Watch recording")},
    RecentKind{RecognisedFile::Kind::ServerLog, "log", QT_TRANSLATE_NOOP("RecentFile", "etcd log")},
};

void writeRecentFiles(QSettings &settings, const QList<RecentFile> &files)
{
    settings.remove(recentFilesSetting);
    settings.beginWriteArray(recentFilesSetting);
    for (int i = 0; i < std::min(int(files.size()), maxRecentFiles); ++i) {
        const auto kind = std::ranges::find(recentKinds, files[i].kind, &RecentKind::kind);
        settings.setArrayIndex(i);
        settings.setValue("path", files[i].path);
        settings.setValue("kind", QString::fromLatin1(kind == recentKinds.end() ? "" : kind->stored));
        settings.setValue("size", files[i].size);
        settings.setValue("opened", files[i].opened.toUTC().toString(Qt::ISODate));
    }
    settings.endArray();
}

} // namespace

QString RecentFile::description() const
{
    const auto found = std::ranges::find(recentKinds, kind, &RecentKind::kind);
    if (found == recentKinds.end())
        return formatSize(size);
    if (kind == RecognisedFile::Kind::KeyFolder) // the size of a folder is not measured
        return QCoreApplication::translate("RecentFile", found->shown);
    return QStringLiteral("%1 · %2").arg(QCoreApplication::translate("RecentFile", found->shown),
                                         formatSize(size));
}

QList<RecentFile> recentFiles(QSettings &settings)
{
    QList<RecentFile> files;
    const int count = std::min(settings.beginReadArray(recentFilesSetting), maxRecentFiles);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        RecentFile file{.path = settings.value("path").toString(),
                        .size = settings.value("size").toLongLong(),
                        .opened = QDateTime::fromString(settings.value("opened").toString(), Qt::ISODate)};
        for (const RecentKind &known : recentKinds) {
            if (settings.value("kind").toString() == QLatin1String(known.stored))
                file.kind = known.kind;
        }
        if (!file.path.isEmpty())
            files.append(file);
    }
    settings.endArray();
    return files;
}

void addRecentFile(QSettings &settings, const RecentFile &file)
{
    removeRecentFile(settings, file.path);
    writeRecentFiles(settings, QList<RecentFile>{file} + recentFiles(settings));
}

void removeRecentFile(QSettings &settings, const QString &path)
{
    QList<RecentFile> files = recentFiles(settings);
    if (files.removeIf([&path](const RecentFile &file) { return isSamePath(file.path, path); }) > 0)
        writeRecentFiles(settings, files);
}

} // namespace etcdscope
