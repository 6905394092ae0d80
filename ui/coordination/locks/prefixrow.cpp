// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/locks/prefixrow.h"

#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/fields/prefixfield.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace etcdscope {

PrefixRow::PrefixRow(KeySpace &keys, QWidget *parent)
    : QWidget(parent)
    , m_label(plainLabel({}, this))
    , m_link(newLinkButton(QStringLiteral("locksPrefixLink"), tr("Add Prefix…"), this))
    , m_field(new PrefixField(QStringLiteral("locksPrefixes"), &keys, this))
{
    m_field->setMode(PrefixField::Mode::Prefixes);
    m_field->setAccessibleName(tr("Extra prefixes"));
    m_field->setPlaceholderText(tr("Space-separated prefixes"));
    m_field->note()->setContentsMargins(16, 4, 8, 4);
    auto *const row = new FrameRow(FrameRow::Kind::Actions, this);
    row->parts().addWidget(m_label);
    row->parts().addWidget(m_link);
    row->parts().addWidget(m_field, 1);
    row->parts().addStretch(0);
    QVBoxLayout *const column = newColumn(this);
    column->addWidget(m_field->note());
    column->addWidget(row);
    connect(m_link, &QPushButton::clicked, this, &PrefixRow::edit);
    connect(m_field, &QLineEdit::editingFinished, this, &PrefixRow::commit);
    connect(m_field, &PrefixField::changed, this, [this] {
        if (m_field->text().simplified() == m_text) // the server's answer can come after Enter
            commit();
    });
    showField(false);
}

void PrefixRow::setText(const QString &text)
{
    m_field->setText(text.simplified());
    commit();
}

void PrefixRow::commit()
{
    m_text = m_field->text().simplified();
    if (m_field->prefixes() == m_prefixes)
        return;
    m_prefixes = m_field->prefixes();
    showField(true);
    emit changed();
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
