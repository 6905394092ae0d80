// SPDX-License-Identifier: Apache-2.0
#include "tests/checks/layers/spreadclasses.h"

#include "tests/checks/layers/sourcetext.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

namespace etcdscope {

namespace {

/// Tables of texts or commands. A class belongs here only if its sources share no state.
bool isStatelessTable(const QString &name)
{
    return name == u"FindingText" || name == u"KeyCommands" || name == u"Releases";
}

bool isForOnePlatform(const QString &path)
{
    static const QRegularExpression platform(QStringLiteral(R"((windows|mac|linux)\.cpp$)"));
    QString common = path;
    common.replace(platform, QStringLiteral(".cpp"));
    return common != path && QFile::exists(common);
}

/// The classes whose methods `code` defines. clang-format starts each definition in the first column. A
/// nested class counts as a class of its own.
QSet<QString> classesWithMethodsIn(const QString &code)
{
    static const QRegularExpression definition(
        QStringLiteral(
            R"(^(?=\S)(?:[^\n=(#]*?[ *&])?((?:[A-Z]\w*::)*[A-Z]\w*)::(?:~?\w+|operator[^\n(]*)\()"),
        QRegularExpression::MultilineOption);
    QSet<QString> names;
    for (const QRegularExpressionMatch &match : definition.globalMatch(code))
        names.insert(match.captured(1));
    return names;
}

} // namespace

QStringList spreadClasses(const QString &root)
{
    const QDir top(root);
    QMap<QString, QStringList> sourcesByClass;
    for (const char *const folder : {"app", "core", "ui"}) {
        QDirIterator sources(top.filePath(QLatin1String(folder)), {QStringLiteral("*.cpp")}, QDir::Files,
                             QDirIterator::Subdirectories);
        while (sources.hasNext()) {
            const QString path = sources.next();
            QFile file(path);
            if (isForOnePlatform(path) || !file.open(QIODevice::ReadOnly | QIODevice::Text))
                continue;
            for (const QString &name :
                 classesWithMethodsIn(SourceText(QString::fromUtf8(file.readAll())).code))
                sourcesByClass[name] += top.relativeFilePath(path);
        }
    }
    QStringList spread;
    for (auto entry = sourcesByClass.begin(); entry != sourcesByClass.end(); ++entry) {
        if (entry->size() < 2 || isStatelessTable(entry.key()))
            continue;
        entry->sort();
        spread += entry.key() + QLatin1String(": ") + entry->join(QLatin1String(", "));
    }
    return spread;
}

} // namespace etcdscope
