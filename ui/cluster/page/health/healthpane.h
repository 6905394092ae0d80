// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/health.h"
#include "ui/text/cluster/findingtext.h"

#include <QWidget>

#include <optional>
#include <vector>

class QBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace etcdscope {

class ClusterMapView;
class FindingList;
class NoteLine;
struct ClusterMap;

/// The map and the problems of a cluster, and its recent events. The checks and the notes are hidden until
/// they are asked for. A click on a check shows its evidence for each member.
class HealthPane final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthPane)

public:
    /// `state` is borrowed.
    HealthPane(const ClusterState &state, QWidget *parent);

    /// A map without nodes is hidden.
    void showMap(ClusterMap map);
    [[nodiscard]] ClusterMapView &mapView() const { return *m_map; }
    /// Both lists are sorted worst first.
    void showHealth(const Health &health, std::vector<FindingText> problems, std::vector<FindingText> notes);
    [[nodiscard]] const std::vector<FindingText> &problems() const;
    [[nodiscard]] int noteCount() const;
    void setChecksOpen(bool isOpen);
    void setNotesOpen(bool isOpen);
    /// Whether there is nothing to show but the map.
    [[nodiscard]] bool isEmpty() const;
    /// `events` is a summary such as "1 restart, 2 leader changes"; empty hides the line. `latest` is the
    /// formatted time of the last event.
    void showRecent(const QString &events, const QString &latest);
    /// Takes ownership of `note`, and shows it below the problems.
    void addNote(QWidget *note);
    /// A tall pane has the map above the problems. Otherwise the map is beside them, `mapWidth` wide.
    void setTall(bool isTall, int mapWidth);

signals:
    void stepChosen(const etcdscope::FindingText &finding);
    void timelineRequested();
    void metricsRequested();
    /// The checks or the notes were opened or closed.
    void detailsToggled();
    /// New findings were added. The owner has to put their buttons into the tab order.
    void findingRowsAdded();

private:
    [[nodiscard]] QWidget *newChecks();
    [[nodiscard]] QWidget *newMapPanel();
    void showChecks(const Health &health);
    void showEvidence(const Health &health);

    const ClusterState &m_state;
    FindingList *m_problems;
    FindingList *m_notes;
    NoteLine *m_recent;
    QLabel *m_evidence;
    ClusterMapView *m_map;
    QPushButton *m_setMetrics;
    QWidget *m_mapPanel = nullptr;
    QWidget *m_mapLine = nullptr;
    QBoxLayout *m_parts = nullptr; // holds the map, a separator line, and m_column
    QVBoxLayout *m_column = nullptr;
    QVBoxLayout *m_checks = nullptr;
    QWidget *m_checkList = nullptr;
    std::vector<QToolButton *> m_buttons; // in the order of Health::Kind
    std::optional<size_t> m_opened;
    bool m_areNotesOpen = false;
};

} // namespace etcdscope
