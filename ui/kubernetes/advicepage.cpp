// SPDX-License-Identifier: Apache-2.0
#include "ui/kubernetes/advicepage.h"

#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QAction>
#include <QFont>
#include <QFontMetrics>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

namespace etcdscope {

namespace {

QLabel *addAdviceTitle(QVBoxLayout &column, const QString &title)
{
    QLabel *const label = plainLabel(title, column.parentWidget());
    label->setFont(boldFont(label->font()));
    label->setContentsMargins(0, 8, 0, 0);
    column.addWidget(label);
    return label;
}

} // namespace

AdvicePage::AdvicePage(const Actions &actions)
    : ItemPage(QStringLiteral("advice"), actions.open,
               {actions.open, actions.history, actions.chooseFile, actions.copy})
    , m_actions(actions)
    , m_command(new QPlainTextEdit(this))
    , m_caution(new NoteLine(Glyph::Warning, QStringLiteral("adviceCaution"), this))
    , m_history(addButton(actions.history))
    , m_chooseFile(addButton(actions.chooseFile))
    , m_copy(addButton(actions.copy))
{
    auto *const content = new QWidget;
    auto *const column = new QVBoxLayout(content);
    column->setContentsMargins(16, 4, 16, 12);
    column->setSpacing(4);
    m_effect = addSection(*column, tr("Impact"), "adviceEffect");
    m_cause = addSection(*column, tr("Cause"), "adviceCause");
    m_nextStep = addSection(*column, tr("Next step"), "adviceNextStep");

    m_command->setObjectName(QStringLiteral("adviceCommand"));
    m_command->setAccessibleName(tr("Command"));
    m_command->setFont(monospaceFont());
    m_command->setReadOnly(true);
    m_command->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_command->setTabChangesFocus(true);
    m_command->setFixedHeight(3 * m_command->fontMetrics().lineSpacing() + 16);
    column->addWidget(m_command);
    column->addWidget(m_caution);

    const auto keyOf = [this](const QByteArray &row) { return m_advice.objects.listed.value(row.toInt()); };
    const auto cell = [keyOf](const QByteArray &row, int) {
        return ListCell{.text = shortName(keyOf(row)), .isFixed = true};
    };
    m_objectsTitle = addAdviceTitle(*column, {});
    m_objectsTitle->setObjectName(QStringLiteral("adviceObjectsTitle"));
    m_objects = new GroupedList({{tr("Objects")}}, GroupedList::Lines::One, cell, content);
    m_objects->setObjectName(QStringLiteral("adviceObjects"));
    m_objects->setAccessibleName(tr("Objects"));
    m_objects->setHeaderHidden(true);
    m_objects->setMinimumHeight(5 * listRowHeight(fontMetrics()));
    m_objects->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    column->addWidget(m_objects, 1);
    column->addStretch();
    QScrollArea *const scrolled = inScrollArea(content, this);
    scrolled->setBackgroundRole(QPalette::Base);
    body().addWidget(scrolled, 1);
    setFirstFocus(*this, &heading());

    connect(m_objects, &GroupedList::activated, this,
            [this, keyOf] { emit keyRequested(keyOf(m_objects->current())); });
    connect(&facts(), &FactsLabel::linkClicked, this, &AdvicePage::revisionRequested);
}

AdvicePage::Section AdvicePage::addSection(QVBoxLayout &column, const QString &title, const char *name)
{
    const Section section{addAdviceTitle(column, title),
                          makeSentences(QLatin1String(name), column.parentWidget())};
    section.second->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column.addWidget(section.second);
    return section;
}

void AdvicePage::setAdvice(const ObjectAdvice &advice)
{
    m_advice = advice;
    heading().setKey(advice.heading);
    facts().setFacts(advice.facts);
    const auto show = [](const Section &section, const QString &text) {
        section.second->setText(text);
        section.first->setVisible(!text.isEmpty());
        section.second->setVisible(!text.isEmpty());
    };
    show(m_effect, advice.effect);
    show(m_cause, advice.cause);
    show(m_nextStep, advice.nextStep);
    setAccessibleDescription(QStringList{advice.effect, advice.cause, advice.nextStep}.join(u' '));
    m_command->setPlainText(advice.command);
    m_command->setVisible(!advice.command.isEmpty());
    m_caution->setText(advice.caution);

    const CappedList<QByteArray> &objects = advice.objects;
    m_objectsTitle->setText(
        objects.count > objects.listed.size()
            ? tr("The first %1 of %2").arg(formatNumber(objects.listed.size()), formatNumber(objects.count))
            : ObjectAdvice::objectsText(objects.count));
    m_objects->setRows({});
    m_objects->setNumberedRows(size_t(objects.listed.size()));
    m_objectsTitle->setVisible(objects.count > 0);
    m_objects->setVisible(objects.count > 0);

    const auto offer = [](QAction *action, QPushButton *button, bool applies) {
        action->setVisible(applies);
        button->setVisible(applies);
    };
    offer(m_actions.history, m_history, advice.offersHistory);
    offer(m_actions.chooseFile, m_chooseFile, advice.offersFile);
    offer(m_actions.copy, m_copy, !advice.command.isEmpty());
    setFooterVisible(advice.offersHistory || advice.offersFile || !advice.command.isEmpty());
    m_actions.open->setEnabled(!advice.key.isEmpty());
    m_actions.open->setText(advice.key.endsWith('/') ? tr("Open Folder") : tr("Open Key"));
    m_actions.open->setIconText(m_actions.open->text());
}

} // namespace etcdscope
