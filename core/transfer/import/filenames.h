// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/filepaths.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>
#include <QSet>
#include <QStringList>

#include <optional>

namespace etcdscope {

// Maps keys to relative paths in a folder, with '/' between the names; see docs/file-formats.md. A file name
// equals its segment of the key, unless it begins with a marker such as `%key=`: then it is percent-encoded.

/// The names of git's own files. `check` and `diff` leave them out of a folder, so no key gets such a name.
[[nodiscard]] const QStringList &gitFileNames();

/// Returns the key segment for a file name, or std::nullopt if it begins with `%key=` but is malformed.
[[nodiscard]] std::optional<QByteArray> segmentOfName(const QByteArray &name);

/// The file name `%key-HASH` for a key that is too long for a path. That file holds the value, and a second
/// file, named by nameFileOf(), holds the key.
[[nodiscard]] QByteArray hashedNameOf(const QByteArray &key);
[[nodiscard]] bool isHashedName(const QByteArray &name);
[[nodiscard]] QByteArray nameFileOf(const QByteArray &hashedName);
[[nodiscard]] bool isNameFile(const QByteArray &name);

/// Assigns paths to keys so that Linux, macOS, Windows and git can all store them. No path has a segment `..`
/// or `.git`, and no two paths differ only in case or Unicode normalization.
class FileNames final
{
public:
    static constexpr qsizetype maxName = 255;
    static constexpr qsizetype maxPath = 900; ///< macOS allows 1,024 bytes, including the folder's own path

    /// With the rules of Windows, a name that looks like an 8.3 alias (`SETTIN~1.JSO`) is encoded too.
    explicit FileNames(PathRules rules = systemPathRules)
        : m_rules(rules)
    {
    }

    /// Marks `path` as already in use, so that no key gets this path or one below it.
    void reserve(const QByteArray &path);
    /// Registers an existing folder, which is then used for the keys below `prefix`. `prefix` ends with '/'.
    void reserveFolder(const QByteArray &path, const QByteArray &prefix);

    /// Returns an unused path for each key. The keys must be distinct. If both `a` and `a/b` are keys, the
    /// folder is called `a`, and the file `%key=a`.
    [[nodiscard]] QByteArrayList assignPathsToKeys(const QByteArrayList &keys);

private:
    [[nodiscard]] std::optional<QByteArray> folderOf(const QByteArray &key);
    [[nodiscard]] std::optional<QByteArray> allocatePath(const QByteArray &folder, const QByteArray &segment);

    PathRules m_rules;
    QHash<QByteArray, QByteArray> m_folders; // the folder's path for each key prefix; both end with '/'
    QSet<QByteArray> m_taken;                // the paths in use, after foldedPath()
    // The last N that made a name unique as `%keyN=name`. The hash key is the foldedPath() of `%key=name`.
    QHash<QByteArray, int> m_lastNumber;
};

} // namespace etcdscope
