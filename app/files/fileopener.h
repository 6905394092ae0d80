// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/common/filekind.h"
#include "core/base/call.h"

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
/// - A snapshot or a data directory becomes a session. What is damaged is salvaged.
/// - Logs join the timeline in front, or else get a tab of their own. They can also be pasted.
/// - Connections are imported.
/// - An EncryptionConfiguration decrypts the tab in front.
/// - A file or folder of keys, or a recording, goes to the cluster in front, or else waits for the next one.
///   That writes nothing.
///
/// If reading takes more than a moment, the start page shows the progress and offers to cancel. Closing that
/// page cancels too.
class FileOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileOpener)

public:
    /// Both are borrowed and must outlive this object.
    FileOpener(MainWindow &window, Connections &connections);
    ~FileOpener() override;

    /// Starts to read the file or folder. A file that is still being read, or that waits, is cancelled.
    void open(const QString &path);
    /// The same for one file, or for several that must be logs.
    void openAll(const QStringList &paths);
    /// The same for a file that is said to be a snapshot, or for a data directory.
    void openSnapshot(const QString &path);

signals:
    /// The slot takes the session, which is not open yet.
    void ready(std::unique_ptr<etcdscope::Session> &session);
    /// The file makes no session, and the window shows what the user can do with it.
    void offered();
    /// This is worth opening again. `path` is what the user has chosen.
    void opened(const QString &path, const etcdscope::RecognisedFile &file);
    /// `text` is for the user, and `details` are technical.
    void failed(const QString &text, const QString &details);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void ask(bool forFolder);
    void begin(const QString &path);
    void take(const RecognisedFile &file);
    void takeLogs(const QList<RecognisedFile> &files);
    void pasteLog();
    /// `add` returns why it has added nothing, or an empty text.
    void addToTimeline(const std::function<QString(LogSet &)> &add);
    void readSnapshot(const RecognisedFile &file);
    void finishSnapshot();
    void showProgress();
    void showProgressAtStart();
    void lookForCluster();
    [[nodiscard]] bool handTo(SessionView &view) const;
    void stop();

    MainWindow &m_window;
    Connections &m_connections;
    QString m_path; // as it was chosen
    QString m_name;
    RecognisedFile m_file;
    Call<RecognisedFile> m_recognising;
    Call<void> m_recognisingAll;
    std::unique_ptr<SnapshotOpening> m_opening;
    QPointer<StartPage> m_page; // while it shows the progress, or that the file waits
    QTimer m_progress;
    bool m_isWaiting = false; // for a cluster to hand m_file to
    QMetaObject::Connection m_workspaceAdded;
};

} // namespace etcdscope
