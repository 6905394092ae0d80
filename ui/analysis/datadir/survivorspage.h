// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/survivorcomparison.h"
#include "ui/widgets/lists/listcell.h"

#include <QTimer>
#include <QWidget>

#include <optional>
#include <utility>
#include <vector>

class QLabel;
class QMenu;
class QProgressBar;
class QPushButton;

namespace etcdscope {

class GroupedList;
class LiveSurvivors;
class MessageBar;
class NoteLine;
class OpenTabs;
class Session;
class SurvivorList;

/// Lists the members that survived a lost quorum, and the writes that recovering from the selected one loses.
class SurvivorsPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SurvivorsPage)

public:
    /// `session` is borrowed. Its members or its data directory are the first survivors.
    SurvivorsPage(OpenTabs &openTabs, Session &session, QWidget *parent);
    ~SurvivorsPage() override;

    [[nodiscard]] const SurvivorComparison &comparison() const;
    /// The selected survivor. Empty while the comparison is not complete.
    [[nodiscard]] std::optional<size_t> selectedSurvivorIndex() const;
    [[nodiscard]] bool hasLeader() const;

signals:
    /// selectedSurvivorIndex() or hasLeader() may have changed.
    void changed();

private:
    void layOut();
    void chooseFilesToAdd(bool isFolder);
    void listOpenTabs();
    void showSurvivors();
    void showLostWrites();
    void showProgress();
    [[nodiscard]] std::optional<size_t> rowOf(const QByteArray &id) const;
    [[nodiscard]] ListCell survivorCell(const QByteArray &id, int column) const;
    [[nodiscard]] ListCell keyCell(const QByteArray &id, int column) const;

    OpenTabs &m_openTabs;
    SurvivorList *m_list;
    LiveSurvivors *m_live = nullptr; // null for a data directory
    // Each key that the selected recovery loses, and the name of the member that has its change.
    std::vector<std::pair<LostKey, QString>> m_lostKeys;
    QByteArray m_usersChoice; // the ID of the row that the user selected; empty = select the best survivor
    bool m_isSelecting = false;
    MessageBar *m_message;
    QLabel *m_headline;
    GroupedList *m_table;
    QMenu *m_tabs;
    QPushButton *m_remove;
    QProgressBar *m_progress;
    QPushButton *m_stop;
    NoteLine *m_doubts;
    QLabel *m_lossTitle;
    QLabel *m_loss;
    NoteLine *m_keysOffer;
    GroupedList *m_keys;
    QTimer m_clock;
};

} // namespace etcdscope
