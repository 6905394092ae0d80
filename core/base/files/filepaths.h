// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

// Inside the program, paths use '/' on every system. Use QDir::toNativeSeparators() to show them.

namespace etcdscope {

/// Whose rules a path follows. It is a parameter so that both kinds can be tested on any system.
enum class PathRules { Posix, Windows };

#ifdef Q_OS_WIN
inline constexpr PathRules systemPathRules = PathRules::Windows;
#else
inline constexpr PathRules systemPathRules = PathRules::Posix;
#endif

/// Replaces the `~` of `~/x` with the home folder. On Windows also that of `~\x`.
[[nodiscard]] QString withHomeFolder(const QString &path, PathRules rules = systemPathRules);

/// Turns a path that the user typed or pasted into a usable one: trims it, and expands `~/`. On Windows the
/// text may also have backslashes, the quotes of Explorer's "Copy as path", or a leading variable such as
/// `%TEMP%`, or be a file URL.
[[nodiscard]] QString typedPath(const QString &text, PathRules rules = systemPathRules);

/// Turns a command-line argument into a path. After a POSIX shell, it needs no change. Windows shells do not
/// expand `~`, and turn `"C:\a b\"` into `C:\a b"`, so there typedPath() cleans it up.
[[nodiscard]] QString pathOfArgument(const QString &argument, PathRules rules = systemPathRules);

/// Compares the texts, and does not ask the disk. On Windows neither case nor the kind of slash counts.
[[nodiscard]] bool isSamePath(const QString &one, const QString &other, PathRules rules = systemPathRules);
/// Whether `path` is `folder` or inside it, compared as by isSamePath().
[[nodiscard]] bool isPathInside(const QString &path, const QString &folder,
                                PathRules rules = systemPathRules);

/// Whether Windows takes this name of a file for a device: `NUL`, `com1`, and also `con.txt`.
[[nodiscard]] bool isWindowsDeviceName(const QByteArray &name);

/// The path of an existing file or folder with all links followed; empty if it does not exist. On Windows,
/// QFileInfo::canonicalFilePath() keeps junctions, mapped drives and short names such as `PROGRA~1`.
[[nodiscard]] QString realPath(const QString &path);

#ifdef Q_OS_WIN
/// Appends the names in a folder until there are `maxNames`. `folder` is spelled as by widePath(). Returns
/// Windows' error code, or 0. MinGW's std::filesystem cannot list a path beyond 260 characters.
[[nodiscard]] unsigned long listWindowsFolder(const std::wstring &folder, qsizetype maxNames,
                                              QStringList &names);
#endif

} // namespace etcdscope
