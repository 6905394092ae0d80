// SPDX-License-Identifier: Apache-2.0
#include "ui/locks/prefixrow.h"

#include "core/base/printable.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/plaintext.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace etcdscope {

PrefixRow::PrefixRow(QWidget *parent)
    : FrameRow(Kind::Actions, parent)
    , m_label(plainLabel({}, this))
    , m_link(new QPushButton(tr("Add Prefix…"), this))
    , m_field(new QLineEdit(this))
{
    m_link->setObjectName(QStringLiteral("locksPrefixLink"));
    setButtonRole(*m_link, ButtonRole::Link);
    m_field->setObjectName(QStringLiteral("locksPrefixes"));
    m_field->setAccessibleName(tr("Extra prefixes"));
    m_field->setPlaceholderText(tr("Space-separated prefixes"));
    parts().addWidget(m_label);
    parts().addWidget(m_link);
    parts().addWidget(m_field, 1);
    parts().addStretch(0);
    connect(m_link, &QPushButton::clicked, this, &PrefixRow::edit);
    connect(m_field, &QLineEdit::editingFinished, this, [this] { setText(m_field->text()); });
    showField(false);
}

void PrefixRow::setText(const QString &text)
{
    if (text.simplified() == m_text)
        return;
    m_text = text.simplified();
    m_field->setText(m_text);
    showField(true);
    emit changed();
}

QByteArrayList PrefixRow::prefixes() const
{
    QByteArrayList prefixes;
    for (const QString &word : m_text.split(u' ', Qt::SkipEmptyParts))
        prefixes += fromPrintable(word);
    return prefixes;
}

void PrefixRow::edit()
{
    showField(true);
    m_field->setFocus(Qt::OtherFocusReason);
}

void PrefixRow::showField(bool isShown)
{
    m_label->setText(isShown ? m_field->accessibleName() : tr("Missing a lock?"));
    m_field->setVisible(isShown);
    m_link->setVisible(!isShown);
}

} // namespace etcdscope
