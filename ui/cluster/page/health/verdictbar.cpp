// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/health/verdictbar.h"

#include "core/cluster/health/members/quorum.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QGridLayout>
#include <QPainter>
#include <QPushButton>
#include <QStyle>

#include <algorithm>
#include <array>

namespace etcdscope {

using namespace Qt::StringLiterals;

VerdictBar::VerdictBar(QWidget *parent)
    : QWidget(parent)
    , m_verdict(plainLabel({}, this))
    , m_sentence(new CutLabel(this))
    , m_age(plainLabel({}, this))
    , m_problems(new QPushButton(this))
    , m_checks(new QPushButton(this))
    , m_notes(new QPushButton(this))
    , m_remark(new CutLabel(this))
    , m_step(new QPushButton(this))
{
    setObjectName(u"clusterVerdict"_s);
    m_problems->setObjectName(u"clusterProblemCount"_s);
    m_checks->setObjectName(u"checksToggle"_s);
    m_notes->setObjectName(u"notesLink"_s);
    m_remark->setObjectName(u"clusterSummary"_s);
    m_step->setObjectName(u"findingStep"_s);
    QFont large = font();
    large.setPointSizeF(large.pointSizeF() * 4 / 3);
    m_sentence->setFont(large);
    large.setBold(true);
    m_verdict->setFont(large);
    m_age->setForegroundRole(QPalette::PlaceholderText);
    m_remark->setForegroundRole(QPalette::PlaceholderText);
    m_checks->setCheckable(true);
    m_notes->setCheckable(true);

    auto *const sentence = new QHBoxLayout;
    sentence->setSpacing(6);
    sentence->addWidget(m_verdict);
    sentence->addWidget(m_sentence, 1);
    auto *const links = new QHBoxLayout;
    links->setSpacing(8);
    links->addWidget(m_age);
    for (QPushButton *link : {m_problems, m_checks, m_notes}) {
        setButtonRole(*link, ButtonRole::Link);
        links->addWidget(link);
    }
    links->addWidget(m_remark, 1);
    auto *const grid = new QGridLayout(this);
    grid->setContentsMargins(isRightToLeft() ? 12 : 52, 10, isRightToLeft() ? 52 : 12, 10);
    grid->setVerticalSpacing(2);
    grid->addLayout(sentence, 0, 0);
    grid->addLayout(links, 1, 0);
    grid->addWidget(m_step, 0, 1, 2, 1);
    grid->setColumnStretch(0, 1);

    connect(m_step, &QPushButton::clicked, this, [this] { emit stepChosen(FindingText(m_worst)); });
    connect(m_problems, &QPushButton::clicked, this, &VerdictBar::closeDetails);
    connect(m_problems, &QPushButton::clicked, this, &VerdictBar::problemsRequested);
    connect(m_checks, &QPushButton::clicked, this, [this] { m_notes->setChecked(false); });
    connect(m_notes, &QPushButton::clicked, this, [this] { m_checks->setChecked(false); });
    connect(m_checks, &QPushButton::toggled, this, &VerdictBar::checksToggled);
    connect(m_notes, &QPushButton::toggled, this, &VerdictBar::notesToggled);
}

QString VerdictBar::quorumSentence(const ClusterState &state)
{
    const Quorum quorum = quorumOf(state.graph());
    const int spare = quorum.spare.value_or(0);
    if (state.members.size() == 1)
        return tr("The only member is up.");
    if (spare == 0)
        return tr("%1 of %n voting member(s) up.", nullptr, quorum.voters).arg(quorum.up);
    const bool hasLearners = size_t(quorum.voters) < state.members.size();
    return (hasLearners ? tr("%1 of %2 voting members are up, and %n may fail.", nullptr, spare)
                        : tr("%1 of %2 members are up, and %n may fail.", nullptr, spare))
        .arg(quorum.up)
        .arg(quorum.voters);
}

QString VerdictBar::checkCounts(const Health &health)
{
    using enum Health::Outcome;
    const auto countOf = [&health](Health::Outcome outcome) {
        return int(std::ranges::count(health.checks, outcome, &Health::Check::outcome));
    };
    QStringList parts{tr("%n check(s) passed", nullptr, countOf(Passed))};
    if (const int count = countOf(Failed))
        parts += tr("%1 failed", "a number of checks").arg(count);
    const auto incomplete = std::ranges::count_if(health.checks, [](const Health::Check &check) {
        return check.outcome == NotChecked &&
               std::ranges::count(check.members, Passed, &Health::MemberResult::outcome) > 0;
    });
    if (incomplete > 0)
        parts += tr("%1 incomplete", "a number of checks").arg(incomplete);
    if (const auto count = countOf(NotChecked) - incomplete)
        parts += tr("%1 not run", "a number of checks").arg(count);
    return parts.join(tr(", "));
}

void VerdictBar::showHealth(const ClusterState &state, const Health &health,
                            const std::vector<FindingText> &problems, int noteCount)
{
    using enum Health::Verdict;
    constexpr std::array tones{Tone::Muted, Tone::Muted, Tone::Good, Tone::Warning, Tone::Error};
    m_tone = tones.at(size_t(health.verdict));
    QPalette colours;
    colours.setColor(QPalette::WindowText, toneText(palette(), m_tone));
    m_verdict->setPalette(colours);
    const QString verdict = HealthText::verdict(health);
    m_verdict->setText(health.verdict == Checking ? verdict : tr("%1.", "a sentence").arg(verdict));

    m_worst = problems.empty() ? FindingText() : problems.front();
    m_sentence->setText(problems.empty() && health.verdict == Healthy ? quorumSentence(state)
                                                                      : m_worst.headline);
    m_step->setText(m_worst.button());
    m_step->setAccessibleDescription(m_worst.headline);
    m_step->setVisible(m_worst.step != FindingText::Step::None);
    setButtonRole(*m_step,
                  m_worst.finding.severity == Severity::Critical ? ButtonRole::Main : ButtonRole::Ordinary);

    const auto problemCount = std::ranges::count_if(
        problems, [](const FindingText &one) { return one.finding.severity != Severity::Note; });
    m_age->setText(tr("Checked %1", "2 s ago").arg(HealthText::age(health.time)));
    m_age->setVisible(health.time != 0);
    m_problems->setText(tr("%n problem(s)", nullptr, int(problemCount)));
    m_problems->setVisible(problemCount > 0);
    m_checks->setText(checkCounts(health));
    m_notes->setText(tr("%n note(s)", nullptr, noteCount));
    m_notes->setVisible(noteCount > 0);
    update();
}

void VerdictBar::setRemark(const QString &text)
{
    m_remark->setText(text);
}

void VerdictBar::closeDetails()
{
    m_checks->setChecked(false);
    m_notes->setChecked(false);
}

void VerdictBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().base());
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
    const QRect place(16, height() / 2 - 12, 24, 24);
    paintGlyph(painter, QStyle::visualRect(layoutDirection(), rect(), place), statusGlyph(m_tone),
               toneText(palette(), m_tone));
}

} // namespace etcdscope
