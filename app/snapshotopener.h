// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>
#include <QString>
#include <QTimer>

#include <memory>

namespace etcdscope {

class MainWindow;
class Session;
class SnapshotOpening;
class StartPage;

/// Makes a session of a snapshot file, one file at a time. If that takes more than a moment, the start page
/// shows the progress and offers to cancel. Closing that page cancels too.
class SnapshotOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotOpener)

public:
    /// `window` is borrowed and must outlive this object.
    explicit SnapshotOpener(MainWindow &window);
    ~SnapshotOpener() override;

    /// Lets the user choose the file.
    void ask();
    /// Starts to read the file. A file that is still being read is cancelled.
    void open(const QString &path);

signals:
    /// The slot takes the session, which is not open yet.
    void ready(std::unique_ptr<etcdscope::Session> &session);
    /// `text` is for the user, and `details` are technical.
    void failed(const QString &text, const QString &details);

private:
    void showProgress();
    void finish();
    void stop();

    MainWindow &m_window;
    std::unique_ptr<SnapshotOpening> m_opening;
    QString m_name;
    QPointer<StartPage> m_page; // while it shows the progress
    QTimer m_progress;
};

} // namespace etcdscope
