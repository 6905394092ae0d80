// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/filekind.h"
#include "core/base/async/call.h"

#include <QByteArrayList>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QStringList>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

class Connections;
class LogSet;
class MainWindow;
class Session;
class SessionView;
class SnapshotOpening;
class StartPage;

/// Opens what the user chooses, drops on the window or passes as an argument: one file, or several logs.
/// - A snapshot or a data directory becomes a session. Damaged files are salvaged.
/// - Logs are added to the current tab's timeline, or else get a new tab. They can also be pasted.
/// - Connections are imported.
/// - An EncryptionConfiguration decrypts the objects in the current tab.
/// - A file or folder of keys opens an import preview, and a recording is replayed. Both use the current
///   tab's cluster, or wait until the user opens one. Neither writes to the cluster.
///
/// If reading takes more than a moment, the start page shows the progress and a snapshot's newest keys, and
/// offers to cancel. Closing that page cancels too.
class FileOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileOpener)

public:
    FileOpener(MainWindow &window, Connections &connections);
    ~FileOpener() override;

    /// Starts to read the file or folder. Cancels a file that is still being read or waits for a cluster.
    void open(const QString &path);
    /// Like open(), for one or more paths. Several files can be opened together only if they are etcd logs.
    void openAll(const QStringList &paths);
    /// Like open(), but reads `path` as a snapshot or data directory without detecting its type.
    void openSnapshot(const QString &path);

signals:
    /// The receiver takes ownership of the session, which is not open yet.
    void snapshotSessionCreated(std::unique_ptr<etcdscope::Session> &session);
    /// The file has opened without a session of its own, for example as a log or an import preview.
    void fileShownWithoutSession();
    /// The file can be added to the recent files. `path` is the path that the user chose.
    void opened(const QString &path, const etcdscope::RecognisedFile &file);
    void failed(const QString &text, const QString &details);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showFileDialog(bool forFolder);
    void beginOpening(const QString &path);
    void openRecognisedFile(const RecognisedFile &file);
    void openLogs(const QList<RecognisedFile> &files);
    void pasteLog();
    /// `add` adds logs to the LogSet. It returns an error message, or an empty text on success.
    void addToTimeline(const std::function<QString(LogSet &)> &add);
    void readSnapshot(const RecognisedFile &file);
    void showFirstKeys(const QByteArrayList &keys);
    void finishSnapshot();
    void showProgress();
    void showProgressAtStart();
    void openWaitingFile();
    [[nodiscard]] bool openFileInTab(SessionView &view) const;
    void stop();

    MainWindow &m_window;
    Connections &m_connections;
    QString m_path; // the path that the user chose, made absolute
    QString m_name;
    RecognisedFile m_file;
    Call<void> m_recognising;
    Call<void> m_readingFirstKeys;
    QByteArrayList m_firstKeys; // until the start page has them
    std::unique_ptr<SnapshotOpening> m_opening;
    QPointer<StartPage> m_page; // set while that page shows the progress or the waiting file
    QTimer m_progress;
    bool m_isWaiting = false; // m_file waits for the user to open a cluster
    QMetaObject::Connection m_workspaceAdded;
};

} // namespace etcdscope
