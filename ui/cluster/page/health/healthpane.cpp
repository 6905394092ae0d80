// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/health/healthpane.h"

#include "ui/cluster/page/health/findinglist.h"
#include "ui/cluster/page/members/clustermapview.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/pageframe.h"

#include <QLabel>
#include <QPushButton>
#include <QStringList>
#include <QToolButton>

#include <utility>

namespace etcdscope {

HealthPane::HealthPane(const ClusterState &state, QWidget *parent)
    : QWidget(parent)
    , m_state(state)
    , m_problems(new FindingList(this))
    , m_notes(new FindingList(this))
    , m_recent(new NoteLine(Glyph::Clock, QStringLiteral("clusterRecent"), this))
    , m_evidence(makeSentences(QStringLiteral("checkEvidence"), this))
    , m_map(new ClusterMapView(this))
    , m_setMetrics(newLinkButton(QStringLiteral("clusterMapMetrics"), tr("Set Metrics URLs…"), this))
{
    setObjectName(QStringLiteral("clusterHealth"));
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_problems->setListsProblems();
    m_notes->setObjectName(QStringLiteral("clusterNotes"));
    m_recent->setContentsMargins(12, 4, 12, 4);

    m_checkList = newChecks();
    auto *const content = new QWidget(this);
    auto *const sections = new QWidget(content);
    m_mapPanel = newMapPanel();
    m_mapLine = newLine(content);
    m_parts = newColumn(content);
    m_parts->addWidget(m_mapPanel);
    m_parts->addWidget(m_mapLine);
    m_parts->addWidget(sections, 1);
    m_column = newColumn(sections);
    // What the user has just opened comes first, where a long list of problems cannot push it out of sight.
    for (QWidget *part : QWidgetList{m_checkList, m_notes, m_problems, m_recent}) {
        m_column->addWidget(part);
        part->hide();
    }
    m_column->addStretch(1);
    framePage(*this, {.content = content});
    showMap({});

    connect(m_problems, &FindingList::stepChosen, this, &HealthPane::stepChosen);
    connect(m_notes, &FindingList::stepChosen, this, &HealthPane::stepChosen);
    connect(m_setMetrics, &QPushButton::clicked, this, &HealthPane::metricsRequested);
    connect(m_recent, &NoteLine::linkClicked, this, &HealthPane::timelineRequested);
}

QWidget *HealthPane::newMapPanel()
{
    auto *const panel = new QWidget(this);
    auto *const below = new QHBoxLayout;
    below->setContentsMargins(8, 0, 8, 4);
    below->addWidget(m_setMetrics);
    below->addStretch(1);
    QVBoxLayout *const layout = newColumn(panel);
    layout->addSpacing(4);
    layout->addWidget(m_map);
    layout->addLayout(below);
    layout->addStretch();
    return panel;
}

QWidget *HealthPane::newChecks()
{
    auto *const body = new QWidget(this);
    m_checks = new QVBoxLayout(body);
    m_checks->setContentsMargins(8, 6, 12, 6);
    m_checks->setSpacing(0);
    for (size_t i = 0; i <= size_t(Health::Kind::Last); ++i) {
        QToolButton *const button = m_buttons.emplace_back(new QToolButton(body));
        button->setObjectName(QLatin1String("check.") + Health::idOf(Health::Kind(i)));
        button->setToolTip(plainToolTip(HealthText::purpose(Health::Kind(i))));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setAutoRaise(true);
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        m_checks->addWidget(button, 0, Qt::AlignLeft);
        connect(button, &QToolButton::clicked, this, [this, i](bool isChecked) {
            m_opened = isChecked ? std::optional(i) : std::nullopt;
            m_checks->removeWidget(m_evidence);
            m_checks->insertWidget(int(i) + 1, m_evidence);
            showEvidence(Health::of(m_state));
        });
    }
    m_evidence->setContentsMargins(8, 4, 0, 8);
    m_checks->addWidget(m_evidence);
    return stacked({body, newLine(this)}, nullptr, this);
}

const std::vector<FindingText> &HealthPane::problems() const
{
    return m_problems->findings();
}

int HealthPane::noteCount() const
{
    return int(m_notes->findings().size());
}

void HealthPane::setChecksOpen(bool isOpen)
{
    m_checkList->setVisible(isOpen);
    emit detailsToggled();
}

void HealthPane::setNotesOpen(bool isOpen)
{
    m_areNotesOpen = isOpen;
    m_notes->setVisible(isOpen);
    emit detailsToggled();
}

bool HealthPane::isEmpty() const
{
    return m_column->isEmpty();
}

void HealthPane::addNote(QWidget *note)
{
    m_column->insertWidget(m_column->indexOf(m_recent), note);
}

void HealthPane::showMap(ClusterMap map)
{
    m_mapPanel->setVisible(!map.nodes.empty());
    m_mapLine->setVisible(!map.nodes.empty());
    m_setMetrics->setVisible(map.needsMetrics);
    m_map->setMap(std::move(map));
}

void HealthPane::showHealth(const Health &health, std::vector<FindingText> problems,
                            std::vector<FindingText> notes)
{
    m_problems->setVisible(!problems.empty());
    m_notes->setVisible(m_areNotesOpen && !notes.empty());
    const bool hasNewRows =
        problems.size() > m_problems->findings().size() || notes.size() > m_notes->findings().size();
    m_problems->setFindings(std::move(problems));
    m_notes->setFindings(std::move(notes));
    if (hasNewRows)
        emit findingRowsAdded();
    showChecks(health);
    showEvidence(health);
}

void HealthPane::showRecent(const QString &events, const QString &latest)
{
    m_recent->setText(events.isEmpty() ? QString() : events + u'\n' + tr("Latest: %1").arg(latest),
                      tr("Show Timeline"));
}

void HealthPane::setTall(bool isTall, int mapWidth)
{
    m_parts->setDirection(isTall ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_mapPanel->setMinimumWidth(isTall ? 0 : mapWidth);
    m_mapLine->setMinimumSize(1, 1);
    m_mapLine->setMaximumSize(isTall ? QSize(QWIDGETSIZE_MAX, 1) : QSize(1, QWIDGETSIZE_MAX));
}

void HealthPane::showChecks(const Health &health)
{
    using enum Health::Outcome;
    for (const Health::Check &check : health.checks) {
        QToolButton *const button = m_buttons[size_t(check.kind)];
        const QString text = HealthText::label(check, m_state);
        const QString result = HealthText::outcome(check.outcome);
        if (text == button->text() && result == button->accessibleDescription())
            continue;
        button->setText(text);
        button->setAccessibleDescription(result);
        button->setIcon(check.outcome == Passed   ? glyphIcon(Glyph::Check, Tone::Good)
                        : check.outcome == Failed ? glyphIcon(Glyph::Error)
                                                  : glyphIcon(Glyph::Information, Tone::Muted));
        QFont weight;
        weight.setBold(check.outcome == Failed);
        button->setFont(weight);
        button->setVisible(check.outcome != NotApplicable);
    }
}

void HealthPane::showEvidence(const Health &health)
{
    for (size_t i = 0; i < m_buttons.size(); ++i)
        m_buttons[i]->setChecked(m_opened == i);
    m_evidence->setVisible(m_opened.has_value());
    if (!m_opened)
        return;
    const Health::Check &check = health.checks[*m_opened];
    QStringList paragraphs{HealthText::purpose(check.kind)};
    const auto add = [&](const QString &who, Health::Outcome outcome, qint64 time, const QString &evidence) {
        const QString result = tr("%1: %2").arg(who, HealthText::outcome(outcome));
        const QString dated = time == 0 ? result : result + tr(" · ") + HealthText::age(time);
        paragraphs += QString(dated + u'\n' + evidence).trimmed();
    };
    if (check.failure)
        add(tr("Cluster"), check.outcome, health.time,
            FindingText::of(*check.failure, m_state, false).headline);
    for (const Health::MemberResult &one : check.members)
        add(HealthText::subject(one, m_state), one.outcome, one.time,
            HealthText::evidence(check.kind, one, m_state));
    m_evidence->setText(paragraphs.join(u"\n\n"));
}

} // namespace etcdscope
