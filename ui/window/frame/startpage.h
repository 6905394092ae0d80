// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/endpointset.h"

#include <QByteArrayList>
#include <QWidget>

class QBoxLayout;
class QProgressBar;
class QPushButton;

namespace etcdscope {

class ConnectCard;
class ConnectionsPage;
class MessageBar;
class StartCard;
struct ProfileImport;

/// The page of a tab without a session: three ways in, and below them the connections. It connects to nothing
/// by itself.
class StartPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StartPage)

public:
    explicit StartPage(QWidget *parent = nullptr);

    /// Takes ownership. While the list is empty, the page introduces the program.
    void setConnections(ConnectionsPage *connections);

    /// Gives the focus to the field, see ConnectCard.
    void focusFirst();
    /// Installs `filter` as an event filter of the page and of its field, which keeps its key presses.
    void installKeyFilter(QObject &filter);

    /// Whether a playground is starting. Meanwhile the page offers to cancel it.
    void setPlaygroundStarting(bool starting);
    /// Shows how much of the file with this name is read or unpacked, from 0 to 1, and offers to cancel that.
    /// An empty name ends this.
    void setFileReading(const QString &name, double share = 0, bool isUnpacking = false);
    /// Lists some keys of the file that is being read in place of the connections, and says that the list is
    /// incomplete. It offers no command. An empty list ends this.
    void setFirstKeys(const QByteArrayList &keys);
    /// Says that a file waits for a cluster, and offers to cancel that. An empty text ends this.
    void setFileWaiting(const QString &text);

    /// Shows why something has failed, until the next attempt.
    void showProblem(const QString &text, const QString &details = {});

signals:
    /// For `older`, see SessionSettings::olderEndpoints.
    void openRequested(const etcdscope::EndpointSet &endpoints, const QList<QUrl> &older);
    /// See ConnectCard.
    void linkRequested(const QString &link);
    void commandRequested(const etcdscope::ProfileImport &read);
    void playgroundRequested();
    void playgroundCancelled();
    void fileRequested();
    void folderRequested();
    void fileCancelled();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QWidget *buildHero();
    void buildFileCard();
    [[nodiscard]] StartCard *buildPlaygroundCard();
    void arrange();

    QWidget *m_content;
    QBoxLayout *m_column;
    QBoxLayout *m_cards;
    MessageBar *m_problem;
    MessageBar *m_waiting;
    QWidget *m_hero = nullptr;
    QWidget *m_firstKeys = nullptr; // exists only while it is shown
    ConnectCard *m_connect;
    StartCard *m_fileCard = nullptr;
    QPushButton *m_file = nullptr;
    QPushButton *m_folder = nullptr;
    QProgressBar *m_fileProgress = nullptr;
    QPushButton *m_fileCancel = nullptr;
    QPushButton *m_playground = nullptr;
    QProgressBar *m_progress = nullptr;
    QPushButton *m_cancel = nullptr;
    ConnectionsPage *m_connections = nullptr;
};

} // namespace etcdscope
