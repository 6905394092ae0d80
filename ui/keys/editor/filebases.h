// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QObject>

#include <map>
#include <optional>
#include <utility>

namespace etcdscope {

class OpenKey;
class ValueFiles;

/// Remembers from which revision a value was saved to a file. Loading that file into the same key gives an
/// edit based on that revision, so a write by somebody else in between is a conflict. Owned by `files`.
class FileBases final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileBases)

public:
    FileBases(OpenKey &key, ValueFiles &files);

private:
    struct File
    {
        Entry base;
        QByteArray value; ///< as it was saved or loaded last
    };

    void rebaseDraft(const QString &path);
    void updateBases();

    OpenKey &m_key;
    std::map<QByteArray, std::map<QString, File>> m_files; // by key, then by path
};

} // namespace etcdscope
