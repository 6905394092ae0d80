// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/layout/formlayout.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QBoxLayout>
#include <QEvent>
#include <QGuiApplication>
#include <QPlainTextEdit>

#include <utility>

namespace etcdscope {

namespace {

QLabel *labelOf(const QString &text, QWidget *field)
{
    if (text.isEmpty())
        return nullptr;
    QLabel *const label = plainLabel(text, field->parentWidget());
    label->setBuddy(field);
    return label;
}

} // namespace

void addColon(QLabel &label)
{
    const QString text = label.text();
    if (text.isEmpty() || QStringView(u":：?？").contains(text.back()))
        return;
    QWidget *const field = label.buddy();
    if (field && field->accessibleName().isEmpty() && !qobject_cast<QLabel *>(field) &&
        !qobject_cast<QAbstractButton *>(field))
        field->setAccessibleName(withoutMnemonic(text));
    label.setText(FieldNote::tr("%1:", "the label of a field").arg(text));
}

FieldNote::FieldNote(QWidget *field)
    : QLabel(field->parentWidget())
    , m_field(field)
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    QSizePolicy wide(QSizePolicy::Expanding, QSizePolicy::Minimum);
    wide.setHeightForWidth(true);
    setSizePolicy(wide);
    setTextInteractionFlags(Qt::TextSelectableByMouse);
    setFocusPolicy(Qt::NoFocus);
    setObjectName(field->objectName() + QStringLiteral(".note"));
    updateLook();
    hide();
}

void FieldNote::explain(const QString &text)
{
    showText(text, Tone::Muted);
}

void FieldNote::complain(const QString &text)
{
    showText(text, Tone::Error);
}

void FieldNote::warn(const QString &text)
{
    showText(text, Tone::Warning);
}

void FieldNote::showText(const QString &text, Tone tone)
{
    setText(text);
    m_field->setAccessibleDescription(text.isEmpty() ? m_field->property("hint").toString() : text);
    setVisible(!text.isEmpty());
    if (std::exchange(m_tone, tone) != tone)
        updateLook();
}

void FieldNote::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::ParentChange || event->type() == QEvent::ApplicationPaletteChange)
        updateLook();
    QLabel::changeEvent(event);
}

void FieldNote::updateLook()
{
    QPalette colours = QGuiApplication::palette();
    colours.setColor(QPalette::WindowText, toneText(colours, m_tone, QPalette::Window));
    setPalette(colours);
}

void setFieldHint(QWidget &field, const QString &text)
{
    field.setProperty("hint", text);
    field.setToolTip(plainToolTip(text));
    field.setAccessibleDescription(text);
}

void alignLabels(const QWidget &parent)
{
    QList<QGridLayout *> forms = parent.findChildren<QGridLayout *>();
    forms.removeIf([](const QGridLayout *grid) { return !dynamic_cast<const FormLayout *>(grid); });
    int widest = 0;
    for (const QGridLayout *const form : std::as_const(forms)) {
        for (int row = 0; row < form->rowCount(); ++row) {
            const QLayoutItem *const item = form->itemAtPosition(row, 0);
            if (item && item->widget() && item->widget()->isVisibleTo(&parent))
                widest = std::max(widest, item->widget()->sizeHint().width());
        }
    }
    for (QGridLayout *const form : std::as_const(forms)) {
        // Setting the same width also requests a layout, and a caller may answer that by aligning again.
        if (form->columnMinimumWidth(0) != widest)
            form->setColumnMinimumWidth(0, widest);
    }
}

FormLayout::FormLayout(QWidget *parent)
    : QGridLayout(parent)
{
    setColumnStretch(1, 1);
    setHorizontalSpacing(12);
    setVerticalSpacing(8);
}

void FormLayout::addRow(const QString &label, QWidget *field)
{
    addRow(labelOf(label, field), field);
}

void FormLayout::addRow(const QString &label, QWidget *field, QWidget *beside)
{
    auto *const both = new QHBoxLayout;
    both->setSpacing(8);
    both->addWidget(field);
    both->addWidget(beside);
    both->addStretch();
    QLabel *const words = labelOf(label, field);
    addRow(words, both);
    bindLabelToField(words, field);
}

void FormLayout::bindLabelToField(QLabel *label, QWidget *field)
{
    m_labels.insert(field, label);
    field->installEventFilter(this);
    if (label && field->isHidden() && field->testAttribute(Qt::WA_WState_ExplicitShowHide))
        label->hide();
}

bool FormLayout::eventFilter(QObject *field, QEvent *event)
{
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent) {
        if (QLabel *const label = m_labels.value(field); label && label->parentWidget())
            label->setVisible(event->type() == QEvent::ShowToParent);
    }
    return false;
}

void FormLayout::addRow(QLabel *label, QWidget *field)
{
    addWidget(field, nextRow(label), 1);
    bindLabelToField(label, field);
    const bool hasLines = qobject_cast<QLabel *>(field) || qobject_cast<QAbstractScrollArea *>(field);
    if (label && hasLines) // align the label with the field's first line
        setAlignment(label, Qt::AlignLeft | Qt::AlignTop);
    if (const auto *const text = qobject_cast<QPlainTextEdit *>(field); label && text)
        label->setContentsMargins(0, text->frameWidth() + int(text->document()->documentMargin()) - 1, 0, 0);
}

void FormLayout::addRow(QLabel *label, QLayout *fields)
{
    addLayout(fields, nextRow(label), 1);
}

int FormLayout::nextRow(QLabel *label)
{
    const int row = m_rows++;
    setRowStretch(row, 0);
    setRowStretch(row + 1, 1);
    if (label && !label->font().bold()) // a bold label is a heading, and gets no colon
        addColon(*label);
    if (label)
        addWidget(label, row, 0, Qt::AlignLeft | Qt::AlignVCenter);
    return row;
}

} // namespace etcdscope
