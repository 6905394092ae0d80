// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/key/expirypanel.h"

#include "ui/text/format.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/formkeys.h"
#include "ui/workspace/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QFont>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QPalette>
#include <QPushButton>
#include <QShowEvent>
#include <QSignalBlocker>
#include <QSizePolicy>
#include <QVBoxLayout>

namespace etcdscope {

ExpiryPanel::ExpiryPanel(WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_target(target)
    , m_left(new QLabel(this))
    , m_note(new QLabel(this))
    , m_stage(new QCheckBox(tr("Stage"), this))
    , m_field(new TimeToLiveField(false, this))
    , m_set(new QPushButton(this))
    , m_remove(new QPushButton(tr("Remove TTL"), this))
    , m_refresh(new QPushButton(tr("Refresh TTL"), this))
    , m_keep(new QCheckBox(tr("Keep refreshing while open"), this))
    , m_fieldProblem(new QLabel(this))
    , m_message(new MessageBar(this))
{
    setObjectName(QStringLiteral("timeToLive"));
    m_left->setObjectName(QStringLiteral("timeToLiveLeft"));
    m_left->setTextFormat(Qt::PlainText);
    m_note->setObjectName(QStringLiteral("timeToLiveNote"));
    m_note->setTextFormat(Qt::PlainText);
    m_note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_note->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_field->setObjectName(QStringLiteral("timeToLiveField"));
    m_fieldProblem->setObjectName(QStringLiteral("timeToLiveProblem"));
    m_fieldProblem->setTextFormat(Qt::PlainText);
    m_fieldProblem->setWordWrap(true);
    m_fieldProblem->hide();
    m_set->setObjectName(QStringLiteral("timeToLiveSet"));
    m_remove->setObjectName(QStringLiteral("timeToLiveRemove"));
    m_remove->setToolTip(tr("Removes the TTL, so it no longer expires"));
    m_refresh->setObjectName(QStringLiteral("timeToLiveRefresh"));
    m_refresh->setToolTip(tr("Restarts the TTL without notifying watchers"));
    m_stage->setObjectName(QStringLiteral("timeToLiveStage"));
    m_stage->setToolTip(tr("Stages the change of the TTL instead of writing it"));
    m_keep->setObjectName(QStringLiteral("timeToLiveKeep"));
    m_keep->setToolTip(tr("Refreshes after each third of the TTL until you open something else"));
    m_message->setObjectName(QStringLiteral("timeToLiveMessage"));
    for (QPushButton *const button : {m_set, m_remove, m_refresh})
        button->setAutoDefault(false);
    buildLayout();
    m_tick.setInterval(1'000);
    connect(&m_tick, &QTimer::timeout, this, &ExpiryPanel::tick);
    connect(m_field, &QComboBox::editTextChanged, this, &ExpiryPanel::check);
    m_typingRest.setSingleShot(true);
    m_typingRest.setInterval(1'000);
    connect(&m_typingRest, &QTimer::timeout, this, &ExpiryPanel::explainField);
    connect(m_field, &QComboBox::editTextChanged, this, [this] {
        if (m_fieldProblem->isVisible())
            explainField();
        m_typingRest.start();
    });
    connect(m_field->lineEdit(), &QLineEdit::returnPressed, this, &ExpiryPanel::explainField);
    connect(m_field->lineEdit(), &QLineEdit::returnPressed, m_set, &QPushButton::click);
    connect(m_set, &QPushButton::clicked, this, [this] { write(Act::Set); });
    new FormKeys(*this, [this] { m_set->click(); });
    connect(m_remove, &QPushButton::clicked, this, [this] { write(Act::Remove); });
    connect(m_refresh, &QPushButton::clicked, this, [this] { write(Act::Refresh); });
    connect(m_keep, &QCheckBox::toggled, this, &ExpiryPanel::toggleRenewal);
    connect(&target, &WriteTarget::changed, this, &ExpiryPanel::check);
}

void ExpiryPanel::buildLayout()
{
    auto *const above = new QHBoxLayout;
    above->setSpacing(8);
    above->addWidget(m_left);
    above->addWidget(m_note, 1);
    above->addWidget(m_stage);
    above->addWidget(m_keep);
    auto *const below = new QHBoxLayout;
    below->setSpacing(8);
    below->addWidget(m_field);
    below->addWidget(m_set);
    below->addWidget(m_remove);
    below->addWidget(m_refresh);
    below->addStretch(1);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 8, 12, 8);
    layout->setSpacing(4);
    layout->addLayout(above);
    layout->addLayout(below);
    layout->addWidget(m_field->makeEndNote(TimeToLiveField::Shown::OnceInUse));
    layout->addWidget(m_fieldProblem);
    layout->addWidget(m_message);
}

/// Says why the buttons are grey. It waits for a pause or for Return, because half a word is no mistake.
void ExpiryPanel::explainField()
{
    const QString problem = m_field->currentText().trimmed().isEmpty() ? QString() : m_field->problem();
    m_fieldProblem->setText(problem);
    m_fieldProblem->setVisible(!problem.isEmpty());
}

void ExpiryPanel::say(const QString &text)
{
    m_note->setText(text);
    m_note->setToolTip(plainToolTip(text));
}

void ExpiryPanel::addRow(QLayout *row)
{
    static_cast<QVBoxLayout *>(layout())->insertLayout(1, row);
    orderTabsByLayout(*this);
}

void ExpiryPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_tick.start();
    tick();
}

void ExpiryPanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_tick.stop();
}

void ExpiryPanel::showLeft(const QString &text, std::optional<qint64> left, bool warns)
{
    m_left->setText(text);
    m_left->setToolTip(
        plainToolTip(left ? tr("At %1 by this computer's clock")
                                .arg(formatExactTime(QDateTime::currentDateTime().addMSecs(*left)))
                          : QString()));
    QPalette look = palette();
    if (warns)
        look.setColor(QPalette::WindowText, toneText(look, Tone::Warning, QPalette::Window));
    m_left->setPalette(look);
    QFont font = this->font();
    font.setBold(warns);
    m_left->setFont(font);
}

void ExpiryPanel::check()
{
    const Situation now = situation();
    const QString refusal = m_target.refusal();
    const QString problem = m_field->problem();
    const QString busy = now.isWriting ? tr("It is being saved.") : QString();
    const QString notNow = !refusal.isEmpty() ? refusal : busy;
    const QString notSo = !notNow.isEmpty() ? notNow : problem;
    if (now.isWriting && m_remove->hasFocus()) // the button is about to be disabled
        m_field->setFocus(Qt::OtherFocusReason);
    m_set->setText(now.expires ? tr("Change") : tr("Set TTL"));
    m_set->setEnabled(now.exists && notSo.isEmpty());
    m_set->setToolTip(plainToolTip(notSo));
    m_remove->setVisible(now.expires);
    m_remove->setEnabled(notNow.isEmpty());
    m_refresh->setVisible(now.expires && now.canRefresh);
    m_refresh->setEnabled(notSo.isEmpty());
    const QSignalBlocker quiet(m_keep);
    m_keep->setChecked(now.isRefreshing);
    m_keep->setVisible((now.expires && now.canRefresh) || now.isRefreshing);
    m_keep->setEnabled(now.isRefreshing || notSo.isEmpty());
    m_field->setEnabled(now.exists && refusal.isEmpty() && !now.isRefreshing);
    m_field->setAccessibleDescription(problem);
}

bool ExpiryPanel::stages() const
{
    return m_stage->isChecked();
}

void ExpiryPanel::focusField()
{
    field().setFocus(Qt::OtherFocusReason);
    field().lineEdit()->selectAll();
}

} // namespace etcdscope
