// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/fieldsheet.h"

#include "core/base/printable.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace etcdscope {

FieldSheet::FieldSheet(WriteTarget &target, const QString &name, const Words &words,
                       const QByteArray &initial)
    : Sheet(target, name, Kind::Form)
    , m_field(new QLineEdit(printable(initial), this))
{
    title().setText(words.title);
    confirmButton().setText(words.button);
    m_field->setObjectName(name + QLatin1String("Field"));
    m_field->setFont(monospaceFont());
    m_field->selectAll();
    QLabel *const consequence = makeSentences(name + QLatin1String("Facts"), this);
    consequence->setText(words.consequence);
    addField(words.label, m_field);
    add(consequence);
    setFirstFocus(*this, m_field);
    connect(m_field, &QLineEdit::textChanged, this, &FieldSheet::check);
    check();
}

void FieldSheet::confirm()
{
    emit accepted(fromPrintable(m_field->text().trimmed()));
}

QString FieldSheet::objection() const
{
    return m_field->text().trimmed().isEmpty() ? tr("Fill in the field first.") : QString();
}

QString FieldSheet::typed() const
{
    return m_field->isModified() && objection().isEmpty()
               ? tr("Your entry “%1” is kept.").arg(m_field->text())
               : QString();
}

} // namespace etcdscope
