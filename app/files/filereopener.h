// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/recovery.h"

#include <QObject>
#include <QPointer>
#include <QString>
#include <QTimer>

#include <functional>
#include <memory>

class QWidget;

namespace etcdscope {

class MainWindow;
class Session;
class SessionView;
class SnapshotOpening;

/// A session over the files that `opening` has read without a fault. Its name is `fileName` or that of the
/// member, and says if the keys are uncertain.
[[nodiscard]] std::unique_ptr<Session> sessionOfFiles(const SnapshotOpening &opening,
                                                      const QString &fileName);
/// The database of every member is called "db", so the name of its data directory is added.
[[nodiscard]] QString nameOfFile(const QString &path);

/// Answers OpenTabs::reopenFiles(). One tab's files are read at a time, and a newer request cancels the older
/// one.
class FileReopener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileReopener)

public:
    /// Shows a session in place of `replaced`, or else in a new tab.
    using Show = std::function<SessionView *(std::unique_ptr<Session> session, SessionView *replaced)>;

    /// `window` is borrowed and must outlive this object.
    FileReopener(MainWindow &window, Show show);
    ~FileReopener() override;

private:
    void start(QWidget &part, RecoveryChoice choice);
    [[nodiscard]] SessionView *tabWith(const QString &path, const RecoveryChoice &choice) const;
    void finish();
    void showAgain(SessionView &former, const SnapshotOpening &opening, bool replaces);
    void stop();

    MainWindow &m_window;
    const Show m_show;
    QPointer<SessionView> m_view; // whose files are being read
    std::unique_ptr<SnapshotOpening> m_opening;
    bool m_replaces = false;
    QTimer m_progress;
};

} // namespace etcdscope
