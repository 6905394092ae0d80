// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/health/findinglist.h"

#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QLabel>
#include <QPaintEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyle>

#include <utility>

namespace etcdscope {

class FindingRow final : public QWidget
{
public:
    explicit FindingRow(QWidget *parent)
        : QWidget(parent)
        , m_headline(makeSentences(QStringLiteral("findingHeadline"), this))
        , m_advice(makeSentences(QStringLiteral("findingAdvice"), this))
        , m_details(newDisclosure(FindingList::tr("Details"), QStringLiteral("findingDetails")))
        , m_fix(newDisclosure(FindingList::tr("How to Fix"), QStringLiteral("findingFix")))
        , m_usage(new QPushButton(FindingText{{}, {}, FindingText::Step::ShowUsage}.button(), this))
        , m_button(new QPushButton(this))
    {
        makeBold(m_headline);
        m_usage->setObjectName(QStringLiteral("findingUsage"));
        m_button->setObjectName(QStringLiteral("findingStep"));
        m_advice->setForegroundRole(QPalette::PlaceholderText);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // its buttons must not widen the pane
        m_steps->setSpacing(6);
        for (QPushButton *one : {m_button, m_usage})
            m_steps->addWidget(one, 0, Qt::AlignLeft);
        m_steps->addStretch(1);
        auto *const links = new QHBoxLayout;
        for (QPushButton *one : {m_details.button, m_fix.button})
            links->addWidget(one);
        links->addStretch(1);
        auto *const layout = new QVBoxLayout(this);
        layout->setContentsMargins(isRightToLeft() ? 12 : 36, 10, isRightToLeft() ? 36 : 12, 10);
        layout->setSpacing(5);
        layout->addWidget(m_headline);
        layout->addWidget(m_advice);
        layout->addLayout(m_steps);
        layout->addLayout(links);
        layout->addWidget(m_details.text);
        layout->addWidget(m_fix.text);
    }

    [[nodiscard]] QPushButton *button() const { return m_button; }
    [[nodiscard]] QPushButton *usageButton() const { return m_usage; }

    void setFinding(const FindingText &text, bool hasButton, bool offersUsage)
    {
        m_headline->setText(text.headline);
        m_advice->setText(text.source.isEmpty() ? text.advice : text.advice + u'\n' + text.source);
        m_advice->setVisible(!m_advice->text().isEmpty());
        for (const auto &[part, words] : {std::pair{m_details, text.details}, {m_fix, text.fix}}) {
            part.text->setText(words);
            part.button->setVisible(!words.isEmpty());
            part.button->setChecked(part.button->isChecked() && !words.isEmpty());
        }
        m_button->setText(text.button());
        m_button->setAccessibleDescription(text.headline);
        m_button->setVisible(hasButton && text.step != FindingText::Step::None);
        m_usage->setVisible(offersUsage && text.step == FindingText::Step::Recover);
        fitSteps();
        if (std::exchange(m_severity, text.finding.severity) != text.finding.severity)
            update();
    }

protected:
    void resizeEvent(QResizeEvent *) override { fitSteps(); }

    void paintEvent(QPaintEvent *) override
    {
        const Tone tone = severityTone(m_severity);
        QPainter painter(this);
        painter.fillRect(rect(), palette().base());
        painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
        const QRect place(12, m_headline->y(), 16, fontMetrics().height());
        paintGlyph(painter, QStyle::visualRect(layoutDirection(), rect(), place), statusGlyph(tone),
                   toneText(palette(), tone));
    }

private:
    /// A text that its button shows and hides.
    struct Disclosure
    {
        QPushButton *button;
        QLabel *text;
    };

    void fitSteps()
    {
        const int needed = m_button->sizeHint().width() + m_steps->spacing() + m_usage->sizeHint().width();
        const bool fits = m_usage->isHidden() || m_button->isHidden() ||
                          needed <= rect().marginsRemoved(layout()->contentsMargins()).width();
        m_steps->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    }

    Disclosure newDisclosure(const QString &title, const QString &name)
    {
        const Disclosure part{new QPushButton(title, this),
                              makeSentences(name + QLatin1String("Text"), this)};
        part.button->setObjectName(name);
        part.button->setCheckable(true);
        setButtonRole(*part.button, ButtonRole::Link);
        part.text->hide();
        connect(part.button, &QPushButton::toggled, part.text, &QWidget::setVisible);
        return part;
    }

    QLabel *m_headline;
    QLabel *m_advice;
    Disclosure m_details;
    Disclosure m_fix;
    QPushButton *m_usage;
    QPushButton *m_button;
    QBoxLayout *m_steps = new QHBoxLayout;
    Severity m_severity = Severity::Note;
};

FindingList::FindingList(QWidget *parent)
    : QWidget(parent)
    , m_layout(newColumn(this))
{
    setObjectName(QStringLiteral("findings"));
}

void FindingList::setFindings(std::vector<FindingText> findings)
{
    m_findings = std::move(findings);
    showRows();
}

void FindingList::showRows()
{
    constexpr size_t most = 50;
    const size_t count = std::min(m_findings.size(), most);
    while (m_rows.size() > count) {
        m_rows.back()->hide();
        m_rows.back()->deleteLater();
        m_rows.pop_back();
    }
    for (size_t i = 0; i < count; ++i) {
        if (i == m_rows.size()) {
            m_rows.push_back(new FindingRow(this));
            m_layout->insertWidget(int(i), m_rows[i]);
            orderTabsByLayout(*parentWidget());
            connect(m_rows[i]->button(), &QPushButton::clicked, this,
                    [this, i] { emit stepChosen(FindingText(m_findings[i])); });
            connect(m_rows[i]->usageButton(), &QPushButton::clicked, this, [this] {
                emit stepChosen({{}, {}, FindingText::Step::ShowUsage});
            });
        }
        FindingText shown = m_findings[i];
        if (i > 0 && shown.advice == m_findings[i - 1].advice)
            shown.advice.clear();
        m_rows[i]->setFinding(shown, i > 0 || !m_listsProblems, m_listsProblems);
    }
}

} // namespace etcdscope
