// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/severity.h"

#include <QObject>
#include <QString>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

class MessageBar;
class OpenTabs;
class ValueEditor;
struct Encoding;
struct FileWork;

/// Loads a file into a value editor, and saves the value to a file, byte for byte. A worker reads and writes,
/// one file at a time. Progress, results and errors are shown in the message bar. Owned by the page of the
/// editor.
class ValueFiles final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueFiles)

public:
    static constexpr qint64 largestFile = 64 * 1024 * 1024;

    /// All are borrowed. Also loads files that the user drops on the editor.
    ValueFiles(OpenTabs &openTabs, ValueEditor &editor, MessageBar &bar, QObject *parent);

    /// Serves another editor from now on. The former one must still exist.
    void setEditor(ValueEditor &editor);

    void askLoad();
    void load(const QString &path);
    void askSave(const QString &suggestedName);
    void save(const QString &path);
    /// Saves a value that another view shows in place of the editor. So the result goes to the status line.
    void askSaveVersion(const QString &suggestedName, const QByteArray &bytes, const Encoding &encoding);
    /// Call this when the editor shows another value. A file that is still being read is dropped, and
    /// messages about the last file go. A file that is being written is still finished.
    void leave();
    /// Call this when the editor has no unsaved edit. Removes the message that a loaded file is not saved
    /// yet, and no other message.
    void dismissUnsavedMessage();

signals:
    /// The editor's value is about to be written to this file.
    void savingFile(const QString &path);
    /// The editor has the bytes of this file now.
    void fileLoaded(const QString &path);

private:
    void write(const QString &path, const QByteArray &bytes, const Encoding &encoding,
               const std::function<void(Severity, const QString &)> &report);
    void loaded(const QString &path, const FileWork &work);
    void showProgress();
    void fail(const QString &text);

    ValueEditor *m_editor = nullptr;
    MessageBar &m_bar;
    OpenTabs &m_openTabs;
    std::shared_ptr<FileWork> m_reading;
    Call<void> m_loading;
    QString m_readingPath;
    QString m_unsavedMessage;
    QTimer m_progress;
};

} // namespace etcdscope
