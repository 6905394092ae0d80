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

/// Creates a session for the snapshot or data directory that `opening` has read. It is named after the
/// member, or else `fileName`. The name also says if it shows the uncertain keys of a damaged database.
[[nodiscard]] std::unique_ptr<Session> sessionOfFiles(const SnapshotOpening &opening,
                                                      const QString &fileName);
/// The file name to show. Every member's database is called "db", so that becomes "<data directory>/db".
[[nodiscard]] QString nameOfFile(const QString &path);

/// Rereads a tab's snapshot or data directory with other recovery options. A new request cancels the last.
class FileReopener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileReopener)

public:
    /// Shows a session in place of `replaced`, or else in a new tab.
    using Show = std::function<SessionView *(std::unique_ptr<Session> session, SessionView *replaced)>;

    FileReopener(MainWindow &window, Show show);
    ~FileReopener() override;

private:
    void reopenWithRecoveryChoice(QWidget &bars, RecoveryChoice choice);
    [[nodiscard]] SessionView *tabWith(const QString &path, const RecoveryChoice &choice) const;
    void finishReopening();
    void showReopenedSnapshot(SessionView &former, const SnapshotOpening &opening, bool replaces);
    void stop();

    MainWindow &m_window;
    const Show m_show;
    QPointer<SessionView> m_view; // the tab whose files are being read
    std::unique_ptr<SnapshotOpening> m_opening;
    bool m_replaces = false;
    QTimer m_progress;
};

} // namespace etcdscope
