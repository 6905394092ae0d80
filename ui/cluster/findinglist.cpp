// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/findinglist.h"

#include "ui/widgets/flatstyle.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPaintEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyle>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

class FindingRow final : public QWidget
{
public:
    explicit FindingRow(QWidget *parent)
        : QWidget(parent)
        , m_headline(plainLabel({}, this))
        , m_advice(makeSentences(QStringLiteral("findingAdvice"), this))
        , m_usage(new QPushButton(FindingText{{}, {}, FindingText::Step::ShowUsage}.button(), this))
        , m_button(new QPushButton(this))
    {
        makeBold(m_headline);
        m_headline->setMinimumWidth(1); // a long name must not widen the board
        m_advice->setMinimumWidth(200);
        m_usage->setObjectName(QStringLiteral("findingUsage"));
        m_button->setObjectName(QStringLiteral("findingStep"));
        auto *const layout = new QHBoxLayout(this);
        layout->setContentsMargins(0, 3, 8, 4);
        layout->addSpacing(36);
        layout->addStrut(m_button->sizeHint().height());
        layout->addWidget(m_headline);
        layout->addWidget(m_advice, 1);
        layout->addWidget(m_usage);
        layout->addWidget(m_button);
    }

    [[nodiscard]] QPushButton *button() const { return m_button; }
    [[nodiscard]] QPushButton *usageButton() const { return m_usage; }

    void setFinding(const FindingText &text)
    {
        m_headline->setText(text.headline);
        m_advice->setText(text.source.isEmpty() ? text.advice : text.advice + u'\n' + text.source);
        m_button->setText(text.button());
        m_button->setAccessibleDescription(text.headline);
        m_button->setVisible(text.step != FindingText::Step::None);
        if (std::exchange(m_severity, text.finding.severity) != text.finding.severity)
            update();
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        constexpr std::array looks{std::pair{Glyph::Error, Tone::Error},
                                   std::pair{Glyph::Warning, Tone::Warning},
                                   std::pair{Glyph::Information, Tone::Information}};
        const auto [glyph, tone] = looks[size_t(m_severity)];
        QPainter painter(this);
        painter.fillRect(rect(), palette().base());
        painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), {0, 0, 3, height()}),
                         toneText(palette(), tone));
        painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
        paintGlyph(painter, QStyle::visualRect(layoutDirection(), rect(), {12, 0, 16, height()}), glyph,
                   toneText(palette(), tone));
    }

private:
    QLabel *m_headline;
    QLabel *m_advice;
    QPushButton *m_usage;
    QPushButton *m_button;
    ClusterFinding::Severity m_severity = ClusterFinding::Severity::Note;
};

FindingList::FindingList(QWidget *parent, Length length)
    : QWidget(parent)
    , m_layout(new QVBoxLayout(this))
    , m_more(new QPushButton(this))
    , m_length(length)
    , m_showsAll(length == Length::All)
{
    setObjectName(QStringLiteral("findings"));
    m_more->setObjectName(QStringLiteral("findingsMore"));
    setButtonRole(*m_more, ButtonRole::Link);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(0);
    m_layout->addWidget(m_more, 0, Qt::AlignHCenter);
    connect(m_more, &QPushButton::clicked, this, [this] {
        m_showsAll = !m_showsAll;
        showRows();
    });
    showRows();
}

void FindingList::setFindings(std::vector<FindingText> findings)
{
    m_findings = std::move(findings);
    showRows();
}

void FindingList::showRows()
{
    constexpr size_t few = 4;
    constexpr size_t most = 50;
    const size_t count = std::min(m_findings.size(), m_showsAll ? most : few);
    while (m_rows.size() > count) {
        m_rows.back()->hide();
        m_rows.back()->deleteLater();
        m_rows.pop_back();
    }
    for (size_t i = 0; i < count; ++i) {
        if (i == m_rows.size()) {
            m_rows.push_back(new FindingRow(this));
            m_layout->insertWidget(int(i), m_rows[i]);
            setTabOrder(i == 0 ? m_more : m_rows[i - 1]->button(), m_rows[i]->usageButton());
            setTabOrder(m_rows[i]->usageButton(), m_rows[i]->button());
            connect(m_rows[i]->button(), &QPushButton::clicked, this,
                    [this, i] { emit stepChosen(FindingText(m_findings[i])); });
            connect(m_rows[i]->usageButton(), &QPushButton::clicked, this, [this] {
                emit stepChosen({{}, {}, FindingText::Step::ShowUsage});
            });
        }
        FindingText shown = m_findings[i];
        if (i > 0 && shown.advice == m_findings[i - 1].advice) // as when each member raises the same alarm
            shown.advice.clear();
        m_rows[i]->setFinding(shown);
        m_rows[i]->usageButton()->setVisible(m_offersUsage && shown.step == FindingText::Step::Recover);
    }
    m_more->setVisible(m_length == Length::Few && m_findings.size() > few);
    m_more->setText(m_showsAll ? tr("Show fewer") : tr("%1 more").arg(m_findings.size() - count));
}

} // namespace etcdscope
