// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/ttl/expirypanel.h"

#include "ui/text/format.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/popover.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/sheets/formkeys.h"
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
#include <QVBoxLayout>

namespace etcdscope {

ExpiryPanel::ExpiryPanel(WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_target(target)
    , m_left(new QLabel(this))
    , m_opener(newLinkButton(QStringLiteral("timeToLiveOpen"), {}, this))
    , m_popover(new Popover(*this, *m_opener, parent))
    , m_note(makeSentences(QStringLiteral("timeToLiveNote"), m_popover))
    , m_stage(new QCheckBox(tr("Stage"), m_popover))
    , m_field(new TimeToLiveField(false, m_popover))
    , m_set(new QPushButton(tr("Set TTL"), m_popover))
    , m_remove(new QPushButton(tr("Remove TTL"), m_popover))
    , m_refresh(new QPushButton(tr("Refresh TTL"), m_popover))
    , m_keep(new QCheckBox(tr("Keep alive while open"), m_popover))
    , m_newExpiry(new FieldNote(m_field))
    , m_fieldProblem(makeSentences(QStringLiteral("timeToLiveProblem"), m_popover))
    , m_message(new MessageBar(parent))
{
    setObjectName(QStringLiteral("timeToLive"));
    m_left->setObjectName(QStringLiteral("timeToLiveLeft"));
    m_left->setTextFormat(Qt::PlainText);
    m_opener->setAccessibleDescription(m_set->text());
    setButtonRole(*m_set, ButtonRole::Main);
    m_popover->setObjectName(QStringLiteral("timeToLivePopover"));
    m_popover->setAccessibleName(m_set->text());
    m_note->hide();
    m_newExpiry->setObjectName(QStringLiteral("timeToLiveNewExpiry"));
    m_field->setObjectName(QStringLiteral("timeToLiveField"));
    m_fieldProblem->hide();
    m_set->setObjectName(QStringLiteral("timeToLiveSet"));
    m_remove->setObjectName(QStringLiteral("timeToLiveRemove"));
    m_remove->setToolTip(tr("Removes the expiry"));
    m_refresh->setObjectName(QStringLiteral("timeToLiveRefresh"));
    m_refresh->setToolTip(tr("Restarts the TTL without notifying watchers"));
    m_stage->setObjectName(QStringLiteral("timeToLiveStage"));
    m_stage->setToolTip(tr("Stages the TTL change"));
    m_keep->setObjectName(QStringLiteral("timeToLiveKeep"));
    m_keep->setToolTip(tr("Refreshes after each third of the TTL until you open another key"));
    m_message->setObjectName(QStringLiteral("timeToLiveMessage"));
    for (QPushButton *const button : {m_set, m_remove, m_refresh})
        button->setAutoDefault(false);
    buildLayout();
    m_tick.setInterval(1'000);
    connect(&m_tick, &QTimer::timeout, this, &ExpiryPanel::tick);
    connect(&m_tick, &QTimer::timeout, this, &ExpiryPanel::check);
    connect(m_field, &QComboBox::editTextChanged, this, &ExpiryPanel::check);
    connect(m_opener, &QPushButton::clicked, this,
            [this] { m_popover->isHidden() ? open() : m_popover->dismiss(); });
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
    connect(m_field->lineEdit(), &QLineEdit::textEdited, this, [this] { say({}); });
    connect(m_set, &QPushButton::clicked, this, [this] { write(Act::Set); });
    new FormKeys(*m_popover, [this] { m_set->click(); });
    connect(m_remove, &QPushButton::clicked, this, [this] { write(Act::Remove); });
    connect(m_refresh, &QPushButton::clicked, this, [this] { write(Act::Refresh); });
    connect(m_keep, &QCheckBox::toggled, this, &ExpiryPanel::toggleRenewal);
    connect(&target, &WriteTarget::changed, this, &ExpiryPanel::check);
}

void ExpiryPanel::buildLayout()
{
    auto *const label = new QLabel(tr("New TTL:"), m_popover);
    label->setBuddy(m_field);
    auto *const first = new QHBoxLayout;
    first->addWidget(label);
    first->addWidget(m_field, 1);
    first->addWidget(m_set);
    auto *const options = new QHBoxLayout;
    options->addWidget(m_stage);
    options->addWidget(m_keep);
    options->addStretch(1);
    auto *const buttons = new QHBoxLayout;
    buttons->addWidget(m_remove);
    buttons->addWidget(m_refresh);
    buttons->addStretch(1);
    auto *const form = new QVBoxLayout(m_popover);
    form->setContentsMargins(12, 12, 12, 12);
    form->setSpacing(8);
    form->addLayout(first);
    form->addWidget(m_newExpiry);
    form->addWidget(m_fieldProblem);
    form->addLayout(options);
    form->addLayout(buttons);
    form->addWidget(m_note);
    orderTabsByLayout(*m_popover);
    auto *const layout = new QHBoxLayout(this);
    layout->setContentsMargins(4, 0, 0, 0);
    layout->addWidget(m_left);
    layout->addWidget(m_opener);
}

void ExpiryPanel::open()
{
    if (!situation().isRefreshing)
        say({});
    m_popover->open();
    check();
    if (m_field->isEnabled()) {
        m_field->setFocus(Qt::OtherFocusReason);
        m_field->lineEdit()->selectAll();
    }
    onOpened();
}

void ExpiryPanel::reset()
{
    m_popover->dismiss();
    m_message->dismiss();
    say({});
}

/// A typed "01:30" is a time of day, but can be meant as a duration.
void ExpiryPanel::showNewExpiry()
{
    const bool isPending = m_field->isEnabled() && m_note->isHidden(); // or it has just been set
    const std::optional<qint64> seconds = isPending ? m_field->seconds() : std::nullopt;
    const QString text =
        seconds ? tr("New expiry: %1").arg(formatExactTime(QDateTime::currentDateTime().addSecs(*seconds)))
                : QString();
    if (text != m_newExpiry->text())
        m_newExpiry->explain(text);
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
    m_note->setVisible(!text.isEmpty());
    showNewExpiry();
}

void ExpiryPanel::addRow(QLayout *row)
{
    static_cast<QVBoxLayout *>(m_popover->layout())->insertLayout(3, row);
    orderTabsByLayout(*m_popover);
}

void ExpiryPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    tick();
    check();
}

void ExpiryPanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_tick.stop();
    if (!event->spontaneous())
        m_popover->hide();
}

void ExpiryPanel::showLeft(const QString &text, std::optional<qint64> left, bool warns)
{
    m_left->setText(text);
    m_left->setVisible(!text.isEmpty());
    m_left->setToolTip(plainToolTip(
        left ? tr("At %1 (local clock)").arg(formatExactTime(QDateTime::currentDateTime().addMSecs(*left)))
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
    const bool mayRefresh =
        now.findsWholeTtl && m_field->currentText().isEmpty() ? notNow.isEmpty() : notSo.isEmpty();
    if (!now.exists)
        m_popover->dismiss();
    // A control that is disabled with the focus would pass it on to the page, which closes the popover.
    const bool hasFocus = m_popover->isVisible() && m_popover->isAncestorOf(window()->focusWidget());
    if (hasFocus && now.isWriting)
        (m_field->isEnabled() ? static_cast<QWidget *>(m_field) : m_popover)->setFocus(Qt::OtherFocusReason);
    else if (hasFocus && !refusal.isEmpty() && m_field->isEnabled())
        m_popover->setFocus(Qt::OtherFocusReason);
    m_opener->setText(now.isRefreshing ? tr("Keeping Alive…") : now.expires ? tr("Set TTL…") : tr("no TTL"));
    m_opener->setVisible(now.exists);
    m_opener->setEnabled(now.expires || refusal.isEmpty());
    m_opener->setToolTip(plainToolTip(now.expires         ? QString()
                                      : refusal.isEmpty() ? tr("Set TTL…")
                                                          : refusal));
    m_set->setEnabled(now.exists && notSo.isEmpty());
    m_set->setToolTip(plainToolTip(notSo));
    m_remove->setVisible(now.expires);
    m_remove->setEnabled(notNow.isEmpty());
    m_refresh->setVisible(now.expires && now.canRefresh);
    m_refresh->setEnabled(mayRefresh);
    const QSignalBlocker quiet(m_keep);
    m_keep->setChecked(now.isRefreshing);
    if (now.isRefreshing && m_field->hasFocus())
        m_keep->setFocus(Qt::OtherFocusReason);
    m_keep->setVisible((now.expires && now.canRefresh) || now.isRefreshing);
    m_keep->setEnabled(now.isRefreshing || mayRefresh);
    m_field->setEnabled(now.exists && refusal.isEmpty() && !now.isRefreshing);
    if (m_popover->isVisible())
        showNewExpiry();
    m_field->setAccessibleDescription(problem.isEmpty() ? m_newExpiry->text() : problem);
    if (!isVisible() || (!now.expires && m_popover->isHidden()))
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start();
}

bool ExpiryPanel::stages() const
{
    return m_stage->isChecked();
}

} // namespace etcdscope
