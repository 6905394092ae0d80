// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/filepaths.h"

#include "core/base/utf8.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <array>
#include <string_view>

#ifdef Q_OS_WIN
#include "core/base/files/windowsfile.h"

#include <qt_windows.h>
#endif

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Also removes the long-path prefix `\\?\` from drive and UNC paths. A volume GUID path needs and keeps it.
QString withForwardSlashes(QString path)
{
    static const QRegularExpression longPrefix(uR"(^//\?/(?=[A-Za-z]:)|(?<=^//)\?/UNC/)"_s);
    return path.replace(u'\\', u'/').remove(longPrefix);
}

QString comparablePath(const QString &path, PathRules rules)
{
    // Use toCaseFolded(), which keeps the length, as Windows does. toUpper() would turn "ß" into "SS".
    return rules == PathRules::Windows ? withForwardSlashes(path).toCaseFolded() : path;
}

} // namespace

QString withHomeFolder(const QString &path, PathRules rules)
{
    const bool isAtHome = path.startsWith(u"~/") || (rules == PathRules::Windows && path.startsWith(u"~\\"));
    return isAtHome ? QString(QDir::homePath() + u'/' + path.mid(2)) : path;
}

QString typedPath(const QString &text, PathRules rules)
{
    if (rules == PathRules::Posix) {
        const QString typed = text.trimmed();
        return typed.startsWith(u"~/") ? QDir::home().filePath(typed.mid(2)) : typed;
    }
    // Windows file names cannot contain quotes. A path copied from a file's Properties starts with U+202A.
    QString path = QString(text).remove(u'"').remove(u'\u202a').trimmed();
    if (path.startsWith(u"file:", Qt::CaseInsensitive)) {
        static const QRegularExpression beforeDrive(uR"(^file:/*(localhost/)?(?=[A-Za-z]:))"_s,
                                                    QRegularExpression::CaseInsensitiveOption);
        static const QRegularExpression slashOfDrive(uR"(^/(?=[A-Za-z]:))"_s);
        path.replace(u'\\', u'/').replace(beforeDrive, u"file:///"_s);
        return QUrl(path).toLocalFile().remove(slashOfDrive);
    }
    static const QRegularExpression variable(uR"(^%([\w()]+)%(?=[\\/]|$))"_s);
    if (const QRegularExpressionMatch match = variable.match(path); match.hasMatch())
        path.replace(0, match.capturedLength(),
                     qEnvironmentVariable(match.captured(1).toLatin1().constData(), match.captured()));
    return withForwardSlashes(path == u"~" ? QDir::homePath() : withHomeFolder(path, rules));
}

QString pathOfArgument(const QString &argument, PathRules rules)
{
    return rules == PathRules::Windows ? typedPath(argument, rules) : argument;
}

bool isSamePath(const QString &one, const QString &other, PathRules rules)
{
    return comparablePath(one, rules) == comparablePath(other, rules);
}

bool isPathInside(const QString &path, const QString &folder, PathRules rules)
{
    const QString inner = comparablePath(path, rules);
    const QString outer = comparablePath(folder, rules);
    return inner == outer || inner.startsWith(outer.endsWith(u'/') ? outer : QString(outer + u'/'));
}

bool isWindowsDeviceName(const QByteArray &name)
{
    static constexpr std::array<std::string_view, 6> devices{"con", "prn", "aux", "nul", "conin$", "conout$"};
    const QByteArray stem =
        name.left(name.contains('.') ? name.indexOf('.') : name.size()).trimmed().toLower();
    const QString port =
        stem.startsWith("com") || stem.startsWith("lpt") ? wholeText(stem.mid(3)) : QString();
    return std::ranges::find(devices, std::string_view(stem.constData(), size_t(stem.size()))) !=
               devices.end() ||
           (port.size() == 1 && port.front().isNumber());
}

QString realPath(const QString &path)
{
#ifdef Q_OS_WIN
    const HANDLE file =
        path.isEmpty()
            ? INVALID_HANDLE_VALUE
            : ::CreateFileW(widePath(path).c_str(), 0, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                            nullptr, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr);
    if (file != INVALID_HANDLE_VALUE) {
        std::wstring name(32'768, L'\0');
        const DWORD size = ::GetFinalPathNameByHandleW(file, name.data(), DWORD(name.size()), 0);
        ::CloseHandle(file);
        // The lookup fails on some RAM disks. Then fall back to Qt's canonical path.
        if (size > 0 && size < name.size())
            return withForwardSlashes(QString::fromWCharArray(name.data(), size));
    }
#endif
    return QFileInfo(path).canonicalFilePath();
}

#ifdef Q_OS_WIN
unsigned long listWindowsFolder(const std::wstring &folder, qsizetype maxNames, QStringList &names)
{
    WIN32_FIND_DATAW found;
    const std::wstring pattern = folder + (folder.ends_with(L'\\') ? L"*" : L"\\*");
    const HANDLE search = ::FindFirstFileExW(pattern.c_str(), FindExInfoBasic, &found, FindExSearchNameMatch,
                                             nullptr, FIND_FIRST_EX_LARGE_FETCH);
    if (search == INVALID_HANDLE_VALUE) {
        const DWORD code = ::GetLastError();
        const DWORD attributes = ::GetFileAttributesW(folder.c_str());
        if (attributes == INVALID_FILE_ATTRIBUTES)
            return code == ERROR_FILE_NOT_FOUND ? ERROR_PATH_NOT_FOUND : code;
        if (!(attributes & FILE_ATTRIBUTE_DIRECTORY))
            return ERROR_DIRECTORY;
        return code == ERROR_FILE_NOT_FOUND ? 0 : code; // an empty drive has no entries, not even "."
    }
    DWORD code = 0;
    while (code == 0 && names.size() < maxNames) {
        if (const QString name = QString::fromWCharArray(found.cFileName); name != u"." && name != u"..")
            names += name;
        code = ::FindNextFileW(search, &found) ? 0 : ::GetLastError();
    }
    ::FindClose(search);
    return code == ERROR_NO_MORE_FILES ? 0 : code;
}
#endif

} // namespace etcdscope
