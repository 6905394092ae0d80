// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copyoptions.h"

#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"

#include <QCheckBox>
#include <QComboBox>

namespace etcdscope {

/// The entries are in the order of the values of CopyChoices.
CopyOptions::CopyOptions(QWidget *parent)
    : QWidget(parent)
    , m_existing(new QComboBox(this))
    , m_expiring(new QComboBox(this))
    , m_directories(new QCheckBox(tr("Empty &directories become keys"), this))
{
    m_existing->setObjectName(QStringLiteral("copyExisting"));
    m_existing->addItems({tr("Skip"), tr("Overwrite, skip conflicts"), tr("Overwrite always")});
    m_existing->setToolTip(tr("A conflict is a key that was modified after the preview or, within one "
                              "cluster, after the source revision."));
    m_expiring->setObjectName(QStringLiteral("copyExpiring"));
    m_expiring->addItems({tr("Keep TTL"), tr("Copy without a TTL"), tr("Skip")});
    m_directories->setObjectName(QStringLiteral("copyDirectories"));
    m_directories->setToolTip(
        tr("The v3 API has no directories. Such a key ends with “/” and has an empty value."));
    auto *const form = new FormLayout(this);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("Ex&isting keys"), m_existing);
    form->addRow(tr("Expirin&g keys"), m_expiring);
    form->addRow(QString(), m_directories);
    setFirstFocus(*this, m_existing);
    for (const QComboBox *const box : {m_existing, m_expiring})
        connect(box, &QComboBox::currentIndexChanged, this, &CopyOptions::changed);
    connect(m_directories, &QCheckBox::toggled, this, &CopyOptions::changed);
}

CopyChoices CopyOptions::choices() const
{
    return {CopyChoices::Existing(m_existing->currentIndex()),
            CopyChoices::Expiring(m_expiring->currentIndex()), m_directories->isChecked()};
}

void CopyOptions::setChoices(const CopyChoices &choices)
{
    setExisting(choices.existing);
    m_expiring->setCurrentIndex(int(choices.expiring));
    m_directories->setChecked(choices.keepsDirectories);
}

void CopyOptions::setExisting(CopyChoices::Existing existing)
{
    m_existing->setCurrentIndex(int(existing));
}

void CopyOptions::setHasDirectories(bool hasDirectories)
{
    m_directories->setVisible(hasDirectories);
}

} // namespace etcdscope
