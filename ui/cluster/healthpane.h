// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health.h"
#include "ui/text/cluster/findingtext.h"

#include <QWidget>

#include <optional>
#include <vector>

class QLabel;
class QToolButton;
class QVBoxLayout;

namespace etcdscope {

class FindingList;
class PaneSection;

/// The problems of a cluster, followed by three sections that fold: checks, notes and recent events. A click
/// on a check shows its evidence for each member.
class HealthPane final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthPane)

public:
    /// `state` is borrowed.
    HealthPane(const ClusterState &state, QWidget *parent);

    /// Both lists are sorted worst first.
    void showHealth(const Health &health, std::vector<FindingText> problems, std::vector<FindingText> notes);
    [[nodiscard]] const std::vector<FindingText> &problems() const;
    /// `events` is such as "1 restart, 2 leader changes"; empty hides the section. `latest` is a moment in
    /// words.
    void showRecent(const QString &events, const QString &latest);
    /// Takes a line, and puts it below the sections.
    void addNote(QWidget *note);
    /// A tall pane shows the checks while there is no problem, until the user opens or closes them.
    void setTall(bool isTall);

signals:
    void stepChosen(const etcdscope::FindingText &finding);
    void timelineRequested();
    /// New buttons need their place in the tab order.
    void rowsAdded();

private:
    [[nodiscard]] QWidget *newChecks();
    void showChecks(const Health &health);
    void showEvidence(const Health &health);
    void foldChecks();

    const ClusterState &m_state;
    QLabel *m_title;
    FindingList *m_problems;
    FindingList *m_notes;
    QLabel *m_recent;
    QLabel *m_evidence;
    QVBoxLayout *m_column = nullptr;
    QVBoxLayout *m_checks = nullptr;
    PaneSection *m_checkSection = nullptr;
    PaneSection *m_noteSection = nullptr;
    PaneSection *m_recentSection = nullptr;
    std::vector<QToolButton *> m_buttons; // in the order of Health::Kind
    std::optional<size_t> m_opened;
    bool m_isTall = true;
    bool m_hasUserChosen = false;
};

} // namespace etcdscope
