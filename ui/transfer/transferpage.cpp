// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/transferpage.h"

#include "ui/transfer/placeform.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/card.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/formlayout.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/pageframe.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

namespace etcdscope {

TransferPage::TransferPage(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_message(new MessageBar(this))
    , m_card(new Card(this))
    , m_forms(new QWidget(this))
    , m_strip(new QWidget(this))
    , m_summary(new CutLabel(m_strip))
    , m_edit(new QPushButton(tr("Edit"), m_strip))
    , m_sides(new QHBoxLayout)
    , m_column(newColumn(new QWidget(this)))
    , m_status(makeSentences(name + QLatin1String("Status"), this))
    , m_progress(new JobBar(name + QLatin1String("Progress"), this))
{
    setObjectName(name);
    m_message->setObjectName(name + QLatin1String("Message"));
    m_progress->setFixedHeight(4);
    m_forms->setObjectName(QStringLiteral("transferForms"));
    QVBoxLayout *const forms = newColumn(m_forms, 8);
    forms->addLayout(m_sides);
    m_sides->setSpacing(24);

    m_summary->setObjectName(name + QLatin1String("Summary"));
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_edit->setObjectName(name + QLatin1String("Edit"));
    m_edit->setAutoDefault(true);
    m_edit->hide();
    m_strip->hide();
    QHBoxLayout *const strip = newRow(m_strip, 8);
    strip->addWidget(m_summary, 1);
    strip->addWidget(m_edit);
    auto *const both = new QVBoxLayout;
    both->addWidget(m_forms);
    both->addWidget(m_strip);
    m_card->add(both);
    auto *const state = new QVBoxLayout;
    state->setSpacing(2);
    state->addStretch();
    state->addWidget(m_status);
    state->addWidget(m_progress);
    state->addStretch();
    delete m_card->buttons().takeAt(0); // the state takes the place of the stretch
    m_card->buttons().addLayout(state, 1);
    m_stop = addButton(tr("Stop"), "Stop");
    m_stop->hide();
    m_column->addWidget(m_card);
    framePage(*this, {.notices = {m_message}, .content = m_column->parentWidget()});
    connect(m_progress, &JobBar::progressRefreshed, this, &TransferPage::showProgress);
    connect(m_stop, &QPushButton::clicked, this, &TransferPage::stop);
    connect(m_edit, &QPushButton::clicked, this, [this] {
        expandForms();
        setFocus(Qt::OtherFocusReason);
    });
}

void TransferPage::addForm(PlaceForm *form)
{
    if (m_sides->count() == 0)
        setFirstFocus(*this, form);
    m_sides->addWidget(form, 1);
    m_card->setColumns(m_sides->count());
}

void TransferPage::addBelowForms(QWidget *fields)
{
    m_forms->layout()->addWidget(fields);
}

void TransferPage::addChoice(const QString &label, QWidget *field)
{
    QLabel *const words = plainLabel(label, m_strip);
    words->setBuddy(field);
    addColon(*words);
    m_strip->layout()->addWidget(words);
    m_strip->layout()->addWidget(field);
    m_strip->show();
}

void TransferPage::collapseForms(const QString &summary)
{
    m_summary->setText(summary);
    setCollapsed(true);
}

void TransferPage::expandForms()
{
    m_summary->clear();
    setCollapsed(false);
}

void TransferPage::setCollapsed(bool collapses)
{
    if (collapses == isCollapsed())
        return;
    const bool hasChoices = m_strip->layout()->count() > 2;
    m_strip->setVisible(collapses || hasChoices);
    m_edit->setVisible(collapses);
    m_forms->setVisible(!collapses);
    QMargins margins = m_card->layout()->contentsMargins();
    margins.setTop(collapses ? 4 : margins.left());
    margins.setBottom(collapses ? 8 : margins.left());
    m_card->layout()->setContentsMargins(margins);
    if (!m_card->isHidden())
        setFirstFocus(*this, collapses ? m_edit : m_sides->itemAt(0)->widget());
}

void TransferPage::setBody(QWidget *body)
{
    m_column->addWidget(body, 1);
}

void TransferPage::replaceCardWithFooter()
{
    layout()->addWidget(&footer());
    m_card->hide();
}

QWidget &TransferPage::footer() const
{
    return *m_card->buttons().parentWidget();
}

QPushButton *TransferPage::addButton(const QString &text, const char *name)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(objectName() + QLatin1String(name));
    button->setAutoDefault(true); // Enter presses it while it has the focus
    m_card->buttons().addWidget(button);
    return button;
}

void TransferPage::setObjection(QPushButton &button, const QString &objection)
{
    button.setEnabled(objection.isEmpty());
    button.setToolTip(plainToolTip(objection));
}

void TransferPage::beginWork(Job &job, const QString &words)
{
    m_job = &job;
    m_words = words;
    m_stop->show();
    if (isAncestorOf(QApplication::focusWidget()))
        m_stop->setFocus(Qt::OtherFocusReason);
    m_progress->setJob(&job);
    setFormsLocked(true);
    m_doneBefore = job.progress();
    m_worked.start();
    showProgress();
    emit stateChanged();
}

void TransferPage::endWork()
{
    m_job = nullptr;
    setFormsLocked(false);
    if (m_stop->hasFocus())
        setFocus(Qt::OtherFocusReason);
    m_stop->hide();
    m_progress->setJob(nullptr);
    m_status->clear();
    emit stateChanged();
}

void TransferPage::setFormsLocked(bool isLocked)
{
    m_forms->setEnabled(!isLocked);
    m_strip->setEnabled(!isLocked);
}

void TransferPage::showProgress()
{
    const qint64 done = m_job->progress();
    m_status->setText(
        m_words.arg(TransferText::progress(done, m_job->total(), done - m_doneBefore, m_worked.elapsed())));
}

void TransferPage::stop()
{
    m_job->stop();
}

void TransferPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && isWorking())
        stop();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
