// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/filebases.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/edit/values/valuefiles.h"

#include <QFileInfo>

namespace etcdscope {

FileBases::FileBases(OpenKey &key, ValueFiles &files)
    : QObject(&files)
    , m_key(key)
{
    connect(&files, &ValueFiles::savingFile, this, [this](const QString &path) {
        m_files[m_key.key()][QFileInfo(path).absoluteFilePath()] = {m_key.base(), m_key.value()};
    });
    connect(&files, &ValueFiles::fileLoaded, this, &FileBases::rebaseDraft);
    connect(&key, &OpenKey::factsChanged, this, &FileBases::updateBases);
    connect(&key, &OpenKey::opened, this, &FileBases::updateBases);
}

/// If the key now has the same value as a file saved from it, treat the file as saved from this revision.
void FileBases::updateBases()
{
    const auto files = m_files.find(m_key.key());
    if (files == m_files.end() || !m_key.current())
        return;
    for (auto &[path, file] : files->second) {
        if (file.value == m_key.current()->value)
            file.base = *m_key.current();
    }
}

void FileBases::rebaseDraft(const QString &path)
{
    // If this key was never saved to this file, there is no base, and the file simply replaces the value.
    std::map<QString, File> &files = m_files[m_key.key()];
    const auto found = files.find(QFileInfo(path).absoluteFilePath());
    if (found == files.end() || !m_key.draft())
        return;
    File &file = found->second;
    Draft draft = *m_key.draft();
    file.value = draft.value;
    if (!draft.isNew && file.base.modRevision < draft.base.modRevision) {
        draft.base = file.base;
        draft.isNew = file.base.modRevision == 0;
        m_key.keys().pending().replaceEdit(draft);
    }
}

} // namespace etcdscope
