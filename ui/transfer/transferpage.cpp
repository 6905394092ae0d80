// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/transferpage.h"

#include "ui/transfer/transfertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/card.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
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
    , m_column(newColumn(new QWidget(this)))
    , m_status(makeSentences(name + QLatin1String("Status"), this))
    , m_progress(new JobBar(name + QLatin1String("Progress"), this))
{
    setObjectName(name);
    m_message->setObjectName(name + QLatin1String("Message"));
    m_progress->setFixedHeight(4);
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
}

void TransferPage::setForm(QWidget *form)
{
    m_form = form;
    m_card->add(form);
    setFirstFocus(*this, form);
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
    return m_card->buttonRow();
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
    if (m_card->isAncestorOf(QApplication::focusWidget()) ||
        footer().isAncestorOf(QApplication::focusWidget()))
        m_stop->setFocus(Qt::OtherFocusReason);
    m_progress->setJob(&job);
    if (m_form)
        m_form->setEnabled(false);
    m_doneBefore = job.progress();
    m_worked.start();
    showProgress();
    emit stateChanged();
}

void TransferPage::endWork()
{
    m_job = nullptr;
    if (m_form)
        m_form->setEnabled(true);
    if (m_stop->hasFocus())
        setFocus(Qt::OtherFocusReason);
    m_stop->hide();
    m_progress->setJob(nullptr);
    m_status->clear();
    emit stateChanged();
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
