// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/findinglist.h"

#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"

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
        auto *const texts = new QVBoxLayout;
        texts->setSpacing(1);
        for (QLabel *label : {m_headline, m_advice, m_details.text, m_fix.text}) {
            label->setMinimumWidth(200); // a long name must not widen the board
            texts->addWidget(label);
        }
        auto *const layout = new QHBoxLayout(this);
        layout->setContentsMargins(0, 6, 8, 7);
        layout->addSpacing(36);
        layout->addLayout(texts, 1);
        for (QPushButton *one : {m_details.button, m_fix.button, m_usage, m_button})
            layout->addWidget(one, 0, Qt::AlignTop);
    }

    [[nodiscard]] QPushButton *button() const { return m_button; }
    [[nodiscard]] QPushButton *usageButton() const { return m_usage; }

    void setFinding(const FindingText &text)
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
        painter.fillRect(rect(), tone == Tone::Information ? palette().color(QPalette::Base)
                                                           : toneBackground(palette(), tone));
        painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), {0, 0, 3, height()}),
                         toneText(palette(), tone));
        painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
        paintGlyph(painter, QStyle::visualRect(layoutDirection(), rect(), {12, 0, 16, height()}), glyph,
                   toneText(palette(), tone));
    }

private:
    /// A text that its button shows and hides.
    struct Disclosure
    {
        QPushButton *button;
        QLabel *text;
    };

    Disclosure newDisclosure(const QString &title, const QString &name)
    {
        const Disclosure part{new QPushButton(title, this),
                              makeSentences(name + QLatin1String("Text"), this)};
        part.button->setObjectName(name);
        part.button->setCheckable(true);
        part.text->setContentsMargins(0, 6, 0, 0);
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
    Severity m_severity = Severity::Note;
};

FindingList::FindingList(QWidget *parent)
    : QWidget(parent)
    , m_layout(new QVBoxLayout(this))
{
    setObjectName(QStringLiteral("findings"));
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(0);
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
        m_rows[i]->setFinding(shown);
        m_rows[i]->usageButton()->setVisible(m_offersUsage && shown.step == FindingText::Step::Recover);
    }
}

} // namespace etcdscope
