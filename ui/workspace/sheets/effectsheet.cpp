// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheets/effectsheet.h"

#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/sheets/confirmationfield.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <utility>

namespace etcdscope {

EffectSheet::EffectSheet(WriteTarget &target, const QString &name, Kind kind)
    : Sheet(target, name, kind)
    , m_name(name)
{
    setFirstFocus(*this, &backButton());
}

void EffectSheet::setWords(const QString &question, const QString &button, bool destroys)
{
    title().setText(question);
    confirmButton().setText(m_button = button);
    setButtonRole(confirmButton(), destroys ? ButtonRole::Danger : ButtonRole::Main);
}

void EffectSheet::addRow(const QString &label, const char *name, QWidget *field)
{
    field->setObjectName(QLatin1String(name));
    const bool isLeftOut = field->isHidden() && field->testAttribute(Qt::WA_WState_ExplicitShowHide);
    if (!isLeftOut && !std::exchange(m_hasFields, true))
        setFirstFocus(*this, field);
    addField(label, field);
}

QLineEdit *EffectSheet::addLine(const QString &label, const char *name, const QString &text,
                                const QString &example)
{
    auto *const line = new QLineEdit(text, this);
    line->setPlaceholderText(example);
    addRow(label, name, line);
    m_lines += line;
    connect(line, &QLineEdit::textChanged, this, &EffectSheet::follow);
    return line;
}

PrefixField *EffectSheet::addPrefix(const QString &label, const char *name, KeySpace &keys,
                                    const QString &example)
{
    auto *const field = new PrefixField(QLatin1String(name), &keys, this);
    field->setPlaceholderText(example);
    addRow(label, name, field);
    addField({}, field->note());
    m_lines += field;
    connect(field, &PrefixField::changed, this, &EffectSheet::follow);
    return field;
}

TimeToLiveField *EffectSheet::addTimeToLive(const QString &label, const char *name,
                                            std::optional<qint64> seconds, bool mayBeEmpty)
{
    auto *const field = new TimeToLiveField(mayBeEmpty, this);
    field->setSeconds(seconds);
    field->lineEdit()->selectAll();
    addRow(label, name, field);
    addField({}, field->makeEndNote());
    connect(field, &QComboBox::editTextChanged, this, &EffectSheet::follow);
    return field;
}

QComboBox *EffectSheet::addChoice(const QString &label, const char *name, const QStringList &choices)
{
    auto *const box = new QComboBox(this);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setAccessibleName(withoutMnemonic(label));
    box->addItems(choices);
    addRow(label, name, box);
    connect(box, &QComboBox::currentIndexChanged, this, &EffectSheet::follow);
    return box;
}

QCheckBox *EffectSheet::addSwitch(const QString &label, const char *name, bool isOn)
{
    auto *const box = new QCheckBox(label, this);
    box->setChecked(isOn);
    addRow({}, name, box);
    connect(box, &QCheckBox::toggled, this, &EffectSheet::follow);
    return box;
}

void EffectSheet::showEffect(std::function<Effect()> effect, QWidget *preview)
{
    m_effect = std::move(effect);
    m_text = makeSentences(m_name + QLatin1String("Effect"), this);
    m_problem = new NoteLine(Glyph::Information, m_name + QLatin1String("Problem"), this);
    m_danger = new MessageBar(this);
    m_danger->setObjectName(m_name + QLatin1String("Danger"));
    m_danger->setClosable(false);
    m_typedName = new ConfirmationField(target(), m_name, this);
    add(m_problem);
    add(m_danger);
    add(m_text);
    add(m_typedName);
    if (preview)
        addWide(preview);
    follow();
}

ProblemList &EffectSheet::expectProblems()
{
    m_expectsProblems = true;
    return addProblemList(m_name + QLatin1String("Value"));
}

void EffectSheet::setProblems(const ProblemReport &report, const QString &anyway)
{
    m_expectsProblems = false;
    showProblems(report);
    confirmButton().setText(hasProblems() ? anyway : m_button);
    follow();
}

void EffectSheet::setSending(bool isSending)
{
    m_isSending = isSending;
    backButton().setText(isSending ? tr("Back") : tr("Cancel")); // what was sent cannot be cancelled
    if (isSending)
        backButton().setFocus(Qt::OtherFocusReason);
    follow();
}

void EffectSheet::follow()
{
    if (!m_effect)
        return;
    Effect now = m_isSending ? Effect{m_text->text(), tr("Waiting for the cluster…")} : m_effect();
    if (m_expectsProblems && now.problem.isEmpty()) {
        now.problem = tr("Checking values…");
        now.isChecking = true;
    }
    m_isChecking = now.isChecking;
    m_text->setText(now.text);
    m_text->setVisible(!now.text.isEmpty());
    m_problem->setText(now.problem);
    const QString alert = QString(now.danger + u'\n' + now.warning).trimmed();
    m_danger->setMessage(now.danger.isEmpty() ? Severity::Warning : Severity::Critical, alert);
    now.danger.isEmpty() ? m_typedName->ask(writes() && !now.isMinor ? 1 : 0, {}) : m_typedName->askForName();
    check();
}

QString EffectSheet::objection() const
{
    return m_problem->text();
}

QString EffectSheet::typed() const
{
    for (const QLineEdit *line : m_lines) {
        if (!m_isSending && line->isModified() && !line->text().isEmpty() &&
            line->echoMode() == QLineEdit::Normal)
            return tr("Your entry “%1” is kept.").arg(line->text());
    }
    return {};
}

} // namespace etcdscope
