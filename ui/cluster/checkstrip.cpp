// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/checkstrip.h"

#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QFont>
#include <QIcon>
#include <QLabel>
#include <QPushButton>
#include <QStyle>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace etcdscope {

CheckStrip::CheckStrip(const ClusterState &state, QWidget *parent)
    : QWidget(parent)
    , m_state(state)
    , m_row(new QWidget(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    for (size_t i = 0; i <= size_t(Health::Kind::Hashes); ++i) {
        QToolButton *const button = m_buttons.emplace_back(new QToolButton(m_row));
        button->setObjectName(QLatin1String("check.") + Health::idOf(Health::Kind(i)));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setAutoRaise(true);
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, [this, i](bool isChecked) {
            m_opened = isChecked ? std::optional(i) : std::nullopt;
            showEvidence(Health::of(m_state));
        });
    }
    m_notes = new QPushButton(m_row);
    m_notes->setObjectName(QStringLiteral("notesLink"));
    m_notes->setCheckable(true);
    setButtonRole(*m_notes, ButtonRole::Link);
    connect(m_notes, &QPushButton::toggled, this, &CheckStrip::notesToggled);

    m_purpose = makeSentences(QStringLiteral("checkPurpose"), this);
    m_purpose->setContentsMargins(12, 2, 12, 6);
    const auto cell = [this](const QByteArray &id, int column) {
        const size_t row = id.toUInt();
        return ListCell{.text = row < m_cells.size() ? m_cells[row].value(column) : QString()};
    };
    m_evidence = new GroupedList({{tr("Member"), 26}, {tr("Result"), 18}, {tr("Age"), 14}, {tr("Evidence")}},
                                 GroupedList::Lines::One, cell, this);
    m_evidence->setObjectName(QStringLiteral("checkEvidence"));
    m_evidence->setAccessibleName(tr("Evidence"));

    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_row);
    layout->addWidget(m_purpose);
    layout->addWidget(m_evidence);
    layout->addWidget(newLine(this));
    showHealth(Health::of(state), 0);
}

void CheckStrip::showHealth(const Health &health, int noteCount)
{
    using enum Health::Outcome;
    for (const Health::Check &check : health.checks) {
        QToolButton *const button = m_buttons[size_t(check.kind)];
        const QString name = HealthText::name(check.kind);
        const QString result = HealthText::outcome(check.outcome);
        const auto passed = std::ranges::count(check.members, Passed, &Health::MemberResult::outcome);
        QString text = name;
        if (check.outcome == NotChecked)
            text = passed > 0 && m_state.isListed
                       ? tr("%1: %2 of %3").arg(name).arg(passed).arg(check.members.size())
                       : tr("%1: %2").arg(name, result);
        if (text == button->text() && result == button->accessibleDescription())
            continue;
        button->setText(text);
        button->setAccessibleDescription(result);
        button->setToolTip(plainToolTip(HealthText::purpose(check.kind)));
        button->setIcon(check.outcome == Passed   ? glyphIcon(Glyph::Check, Tone::Good)
                        : check.outcome == Failed ? glyphIcon(Glyph::Error)
                                                  : QIcon());
        QFont weight;
        weight.setBold(check.outcome == Failed);
        button->setFont(weight);
        button->setVisible(check.outcome != NotApplicable);
    }
    m_notes->setText(tr("%n note(s)", nullptr, noteCount));
    m_notes->setVisible(noteCount > 0);
    arrange();
    showEvidence(health);
}

void CheckStrip::showEvidence(const Health &health)
{
    for (size_t i = 0; i < m_buttons.size(); ++i)
        m_buttons[i]->setChecked(m_opened == i);
    m_purpose->setVisible(m_opened.has_value());
    m_evidence->setVisible(m_opened.has_value());
    if (!m_opened)
        return;
    const Health::Check &check = health.checks[*m_opened];
    m_purpose->setText(HealthText::purpose(check.kind));
    m_cells.clear();
    if (check.failure)
        m_cells.push_back({tr("Cluster"), HealthText::outcome(check.outcome), HealthText::age(health.time),
                           FindingText::of(*check.failure, m_state, false).headline});
    for (const Health::MemberResult &one : check.members)
        m_cells.push_back({HealthText::subject(one, m_state), HealthText::outcome(one.outcome),
                           HealthText::age(one.time), HealthText::evidence(check.kind, one, m_state)});
    m_evidence->setNumberedRows(m_cells.size());
    m_evidence->refresh();
    m_evidence->fitToRows();
}

/// Places the buttons like words in a paragraph, with the link at the end of the last line.
void CheckStrip::arrange()
{
    constexpr int margin = 4;
    const int line = fieldHeight(fontMetrics());
    std::vector<QWidget *> parts(m_buttons.begin(), m_buttons.end());
    parts.push_back(m_notes);
    QPoint next(margin, margin);
    for (QWidget *part : parts) {
        if (!part->isVisibleTo(m_row))
            continue;
        const int needed = part->sizeHint().width();
        const int rightmost = width() - 2 * margin - needed;
        if (next.x() > std::max(rightmost, margin))
            next = {margin, next.y() + line};
        const QRect place(part == m_notes ? rightmost : next.x(), next.y(), needed, line);
        part->setGeometry(QStyle::visualRect(layoutDirection(), rect(), place));
        next.rx() += needed + margin;
    }
    m_row->setFixedHeight(next.y() + line + margin);
}

void CheckStrip::resizeEvent(QResizeEvent *)
{
    arrange();
}

} // namespace etcdscope
