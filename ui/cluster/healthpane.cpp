// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/healthpane.h"

#include "ui/cluster/clustermapview.h"
#include "ui/cluster/findinglist.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/pageframe.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QStringList>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

/// A collapsible section: a button that shows and hides `body`. While hidden, a summary is beside the button.
class PaneSection final : public QWidget
{
public:
    PaneSection(const QString &title, const QString &buttonName, QWidget *body)
        : m_button(new QToolButton(this))
        , m_summary(new CutLabel(this))
    {
        m_button->setObjectName(buttonName);
        m_button->setText(title);
        m_button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        m_button->setAutoRaise(true);
        m_button->setCheckable(true);
        m_button->setFocusPolicy(Qt::TabFocus);
        m_summary->setForegroundRole(QPalette::PlaceholderText);
        m_summary->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        auto *const row = new QHBoxLayout;
        row->setContentsMargins(4, 2, 12, 2);
        row->setSpacing(8);
        row->addWidget(m_button);
        row->addWidget(m_summary, 1);
        QVBoxLayout *const layout = newColumn(this);
        layout->addLayout(row);
        layout->addWidget(body);
        layout->addWidget(newLine(this));
        const auto follow = [this, body](bool isOpen) {
            m_button->setArrowType(isOpen ? Qt::DownArrow : isRightToLeft() ? Qt::LeftArrow : Qt::RightArrow);
            body->setVisible(isOpen);
            setSummary(m_button->accessibleDescription());
        };
        connect(m_button, &QToolButton::toggled, this, follow);
        follow(false);
    }

    [[nodiscard]] QToolButton *button() const { return m_button; }

    void setSummary(const QString &text)
    {
        m_button->setAccessibleDescription(text);
        m_summary->setText(m_button->isChecked() ? QString() : text);
    }

private:
    QToolButton *m_button;
    QLabel *m_summary;
};

HealthPane::HealthPane(const ClusterState &state, QWidget *parent)
    : QWidget(parent)
    , m_state(state)
    , m_title(new CutLabel(this))
    , m_problems(new FindingList(this))
    , m_notes(new FindingList(this))
    , m_recent(makeSentences(QStringLiteral("clusterRecentText"), this))
    , m_evidence(makeSentences(QStringLiteral("checkEvidence"), this))
    , m_map(new ClusterMapView(this))
    , m_setMetrics(new QPushButton(tr("Set Metrics URLs…"), this))
{
    setObjectName(QStringLiteral("clusterHealth"));
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *const heading = new FrameRow(FrameRow::Kind::Second, this);
    heading->parts().setContentsMargins(12, 0, 8, 1);
    heading->parts().addWidget(m_title, 1);
    m_title->setObjectName(QStringLiteral("clusterProblemCount"));
    m_title->setForegroundRole(QPalette::PlaceholderText);
    m_problems->offerUsage();
    m_notes->setObjectName(QStringLiteral("clusterNotes"));

    auto *const recent = new QWidget(this);
    auto *const timeline = new QPushButton(tr("Show Timeline"), recent);
    timeline->setObjectName(QStringLiteral("clusterRecentLink"));
    auto *const lines = new QVBoxLayout(recent);
    lines->setContentsMargins(36, 2, 12, 10);
    lines->addWidget(m_recent);
    lines->addWidget(timeline, 0, Qt::AlignLeft);

    m_checkSection = new PaneSection(tr("Checks"), QStringLiteral("checksToggle"), newChecks());
    m_noteSection = new PaneSection(tr("Notes"), QStringLiteral("notesLink"), m_notes);
    m_recentSection = new PaneSection(tr("Recent events"), QStringLiteral("recentToggle"), recent);
    m_recentSection->setObjectName(QStringLiteral("clusterRecent"));
    auto *const content = new QWidget(this);
    auto *const sections = new QWidget(content);
    m_mapPanel = newMapPanel();
    m_mapLine = newLine(content);
    m_parts = newColumn(content);
    m_parts->addWidget(m_mapPanel);
    m_parts->addWidget(m_mapLine);
    m_parts->addWidget(sections, 1);
    m_column = newColumn(sections);
    m_column->addWidget(m_problems);
    for (PaneSection *section : {m_checkSection, m_noteSection, m_recentSection})
        m_column->addWidget(section);
    m_column->addStretch(1);
    framePage(*this, {.facts = heading, .content = content});
    m_recentSection->hide();
    showMap({});

    connect(m_problems, &FindingList::stepChosen, this, &HealthPane::stepChosen);
    connect(m_notes, &FindingList::stepChosen, this, &HealthPane::stepChosen);
    connect(m_setMetrics, &QPushButton::clicked, this, &HealthPane::metricsRequested);
    connect(timeline, &QPushButton::clicked, this, &HealthPane::timelineRequested);
    connect(m_checkSection->button(), &QToolButton::clicked, this, [this] { m_hasUserChosen = true; });
}

QWidget *HealthPane::newMapPanel()
{
    auto *const panel = new QWidget(this);
    m_setMetrics->setObjectName(QStringLiteral("clusterMapMetrics"));
    setButtonRole(*m_setMetrics, ButtonRole::Link);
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
    m_checks->setContentsMargins(28, 0, 12, 6);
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
            m_hasUserChosen = true;
            m_opened = isChecked ? std::optional(i) : std::nullopt;
            m_checks->removeWidget(m_evidence);
            m_checks->insertWidget(int(i) + 1, m_evidence);
            showEvidence(Health::of(m_state));
        });
    }
    m_evidence->setContentsMargins(8, 4, 0, 8);
    m_checks->addWidget(m_evidence);
    return body;
}

const std::vector<FindingText> &HealthPane::problems() const
{
    return m_problems->findings();
}

void HealthPane::addNote(QWidget *note)
{
    // Insert the note above the checks, which could push it out of sight when they are expanded.
    m_column->insertWidget(m_column->indexOf(m_checkSection), note);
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
    const auto count = std::ranges::count_if(
        problems, [](const FindingText &one) { return one.finding.severity != Severity::Note; });
    m_title->setText(count > 0                                     ? tr("%n problem(s)", nullptr, int(count))
                     : health.verdict == Health::Verdict::Checking ? QString()
                                                                   : tr("No health problems found"));
    m_noteSection->setSummary(QString::number(notes.size()));
    m_noteSection->setVisible(!notes.empty());
    const bool hasNewRows =
        problems.size() > m_problems->findings().size() || notes.size() > m_notes->findings().size();
    m_problems->setFindings(std::move(problems));
    m_notes->setFindings(std::move(notes));
    if (hasNewRows)
        emit findingRowsAdded();
    showChecks(health);
    showEvidence(health);
    autoExpandChecks();
}

void HealthPane::showRecent(const QString &events, const QString &latest)
{
    m_recent->setText(events + u'\n' + tr("Latest: %1").arg(latest));
    m_recentSection->setSummary(events);
    m_recentSection->setVisible(!events.isEmpty());
}

void HealthPane::setTall(bool isTall, int mapWidth)
{
    m_isTall = isTall;
    m_parts->setDirection(isTall ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_mapPanel->setMinimumWidth(isTall ? 0 : mapWidth);
    m_mapLine->setMinimumSize(1, 1);
    m_mapLine->setMaximumSize(isTall ? QSize(QWIDGETSIZE_MAX, 1) : QSize(1, QWIDGETSIZE_MAX));
    autoExpandChecks();
}

void HealthPane::autoExpandChecks()
{
    if (!m_hasUserChosen && !m_checkSection->isAncestorOf(QApplication::focusWidget()))
        m_checkSection->button()->setChecked(m_isTall && problems().empty());
}

void HealthPane::showChecks(const Health &health)
{
    using enum Health::Outcome;
    m_checkSection->setSummary(HealthText::outcomeCounts(health));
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
