// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/filenames.h"

#include "core/base/utf8.h"

#include <QByteArrayView>
#include <QChar>
#include <QCryptographicHash>
#include <QRegularExpression>
#include <QString>

#include <algorithm>
#include <cctype>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView nameMark("%key");
constexpr QByteArrayView nameFileEnding(".name");
constexpr qsizetype nameHashDigits = 32;

/// Folds a path so that two results are equal if a file system that ignores case and Unicode normalization
/// would confuse them. toUpper() is needed because Windows compares in upper case.
QByteArray foldedPath(const QByteArray &path)
{
    return wholeText(path).normalized(QString::NormalizationForm_D).toUpper().toCaseFolded().toUtf8();
}

/// Whether the name is a Windows device (with any extension), is special to git, or begins with our `%key`.
bool isReservedName(const QByteArray &name)
{
    const QByteArray lower = name.toLower();
    const bool isOfGit =
        gitFileNames().contains(QLatin1StringView(lower)) || lower == "git~1"; // .git in 8.3 form
    return isOfGit || isWindowsDeviceName(name) || lower.startsWith(nameMark);
}

/// Whether the name looks like the 8.3 alias that Windows gives a long name, such as `SETTIN~1.JSO`. Writing
/// to it could hit that other file. An encoded name is safe, because no alias contains '='.
bool mayBeShortName(const QByteArray &name)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A(?=[^.]{2,8}(\.|\z))[^.]*~[0-9]+(\.[^.]{1,3})?\z)"));
    return name.contains('~') && wholeText(name).contains(form);
}

/// Percent-encodes the bytes that some file system would refuse or change, and '%' if `escapesPercent`.
QByteArray escapedSegment(const QByteArray &segment, bool escapesPercent)
{
    const QString text = wholeText(segment);
    // Git on macOS converts names to NFC. So if a name is not in NFC, escape its non-ASCII characters.
    const bool isComposed = text == text.normalized(QString::NormalizationForm_C);
    QByteArray name;
    for (qsizetype at = 0; at < segment.size();) {
        char32_t character = 0;
        const int length = utf8Length(segment, at, &character);
        const QByteArray bytes = segment.mid(at, std::max(length, 1));
        at += bytes.size();
        const bool isPlainText = length > 0 && QChar::isPrint(character) && (length == 1 || isComposed);
        const bool isReserved = QByteArray("<>:\"\\|?*").contains(bytes) || (escapesPercent && bytes == "%");
        const bool isTrailingDotOrSpace = at == segment.size() && (bytes == "." || bytes == " ");
        const bool isKept = isPlainText && !isReserved && !isTrailingDotOrSpace;
        name += isKept ? bytes : QByteArray('%' + bytes.toHex('%').toUpper());
    }
    return name;
}

} // namespace

const QStringList &gitFileNames()
{
    static const QStringList names{u".git"_s,     u".gitattributes"_s, u".gitignore"_s,
                                   u".gitkeep"_s, u".gitmodules"_s,    u".git-blame-ignore-revs"_s,
                                   u".mailmap"_s};
    return names;
}

std::optional<QByteArray> segmentOfName(const QByteArray &name)
{
    static const QRegularExpression encoded(uR"(\A%key[0-9]*=)"_s);
    static const QRegularExpression badEscape(u"%(?![0-9a-fA-F]{2})"_s);
    if (!name.startsWith(nameMark) || !QString::fromLatin1(name).contains(encoded))
        return name;
    const QByteArray escaped = name.mid(name.indexOf('=') + 1);
    if (QString::fromLatin1(escaped).contains(badEscape))
        return std::nullopt;
    const QByteArray segment = QByteArray::fromPercentEncoding(escaped);
    return segment.contains('/') ? std::nullopt : std::optional(segment);
}

QByteArray hashedNameOf(const QByteArray &key)
{
    return nameMark.toByteArray() + '-' +
           QCryptographicHash::hash(key, QCryptographicHash::Sha256).toHex().left(nameHashDigits);
}

bool isHashedName(const QByteArray &name)
{
    return name.size() == nameMark.size() + 1 + nameHashDigits && name.startsWith(nameMark) &&
           name[nameMark.size()] == '-' && std::all_of(name.end() - nameHashDigits, name.end(), [](uchar c) {
               return std::isxdigit(c) != 0;
           });
}

QByteArray nameFileOf(const QByteArray &hashedName)
{
    return hashedName + nameFileEnding.toByteArray();
}

bool isNameFile(const QByteArray &name)
{
    return name.endsWith(nameFileEnding) && isHashedName(name.chopped(nameFileEnding.size()));
}

void FileNames::reserve(const QByteArray &path)
{
    m_taken.insert(foldedPath(path));
}

void FileNames::reserveFolder(const QByteArray &path, const QByteArray &prefix)
{
    reserve(path);
    if (!m_folders.contains(prefix))
        m_folders.insert(prefix, path + '/');
}

QByteArrayList FileNames::assignPathsToKeys(const QByteArrayList &keys)
{
    QList<std::optional<QByteArray>> folders;
    for (const QByteArray &key : keys)
        folders += folderOf(key);
    QByteArrayList paths;
    for (qsizetype i = 0; i < keys.size(); ++i) {
        const std::optional<QByteArray> path =
            folders[i] ? allocatePath(*folders[i], keys[i].mid(keys[i].lastIndexOf('/') + 1)) : std::nullopt;
        paths += path ? *path : hashedNameOf(keys[i]);
    }
    return paths;
}

std::optional<QByteArray> FileNames::folderOf(const QByteArray &key)
{
    // A key with more levels gets a flat `%key-HASH` name, as each file access checks all parent folders.
    constexpr qsizetype maxDepth = 32;
    if (key.size() > maxPath || key.count('/') > maxDepth)
        return std::nullopt;
    QByteArray folder;
    for (qsizetype begin = 0, end = key.indexOf('/'); end >= 0;
         begin = end + 1, end = key.indexOf('/', begin)) {
        const QByteArray prefix = key.left(end + 1);
        if (!m_folders.contains(prefix)) {
            const std::optional<QByteArray> path = allocatePath(folder, key.mid(begin, end - begin));
            if (!path)
                return std::nullopt;
            m_folders.insert(prefix, *path + '/');
        }
        folder = m_folders.value(prefix);
    }
    return folder;
}

std::optional<QByteArray> FileNames::allocatePath(const QByteArray &folder, const QByteArray &segment)
{
    QByteArray name = segment;
    const bool isSpecialName = segment.isEmpty() || isReservedName(segment) ||
                               (m_rules == PathRules::Windows && mayBeShortName(segment));
    if (isSpecialName || escapedSegment(segment, false) != segment ||
        m_taken.contains(foldedPath(folder + name))) {
        const QByteArray mark = nameMark.toByteArray();
        const QByteArray rest = '=' + escapedSegment(segment, true);
        int &number = m_lastNumber[foldedPath(folder + mark + rest)];
        do
            name = mark + (++number == 1 ? QByteArray() : QByteArray::number(number)) + rest;
        while (m_taken.contains(foldedPath(folder + name)));
    }
    QByteArray path = folder + name;
    if (name.size() > maxName || path.size() > maxPath)
        return std::nullopt;
    reserve(path);
    return path;
}

} // namespace etcdscope
