// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/net/endpointset.h"

#include <QWidget>

#include <functional>

class QBoxLayout;
class QGridLayout;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace etcdscope {

class MessageBar;

/// The page of a tab without a session, from which the user opens one. It connects to nothing by itself.
class StartPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StartPage)

public:
    explicit StartPage(QWidget *parent = nullptr);

    /// Shows the saved connections above everything else, which becomes smaller. Takes ownership of
    /// `connections`. `focusFirst` gives the focus to the connections, if there are any, and returns whether
    /// it did.
    void setConnections(QWidget *connections, std::function<bool()> focusFirst);

    /// Offers these addresses, each with one click. The latest one comes first.
    void setRecent(const QStringList &addresses);

    /// Gives the focus to the connections, or else to the field for an endpoint.
    void focusFirst();

    /// Whether a playground is starting. Meanwhile the page offers to cancel it.
    void setPlaygroundStarting(bool starting);
    /// Shows how much of the snapshot with this name is read, from 0 to 1, and offers to cancel that. An
    /// empty name ends this.
    void setSnapshotReading(const QString &name, double share = 0);

    /// Shows why something has failed, until the next attempt.
    void showProblem(const QString &text, const QString &details = {});

signals:
    /// For `older`, see SessionSettings::olderEndpoints.
    void openRequested(const etcdscope::EndpointSet &endpoints, const QList<QUrl> &older);
    void playgroundRequested();
    void playgroundCancelled();
    void fileRequested();
    void snapshotCancelled();

protected:
    void changeEvent(QEvent *event) override;

private:
    QWidget *buildQuickOpen();
    QWidget *buildPlayground();
    QWidget *buildSnapshot();
    void submit();
    void openAddress(const QString &typed);
    void validate(const QString &text);

    QLineEdit *m_field;
    QPushButton *m_open;
    QLabel *m_hint;
    QWidget *m_recent;
    QPushButton *m_playground;
    QPushButton *m_cancel;
    QProgressBar *m_progress;
    QLabel *m_snapshotNote = nullptr;
    QPushButton *m_snapshot = nullptr;
    QPushButton *m_snapshotCancel = nullptr;
    QProgressBar *m_snapshotProgress = nullptr;
    MessageBar *m_problem;
    QWidget *m_hero; // introduces the program, while there are no connections to show
    QWidget *m_column;
    QBoxLayout *m_parts;
    QGridLayout *m_layout;
    std::function<bool()> m_focusConnections;
};

} // namespace etcdscope
