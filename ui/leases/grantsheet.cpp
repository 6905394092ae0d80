// SPDX-License-Identifier: Apache-2.0
#include "ui/leases/grantsheet.h"

#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/timetolivefield.h"
#include "ui/workspace/typedtext.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace etcdscope {

GrantSheet::GrantSheet(WriteTarget &target)
    : Sheet(target, QStringLiteral("grant"), Kind::Form)
    , m_timeToLive(new TimeToLiveField(false, this))
    , m_id(new QLineEdit(this))
    , m_keep(new QCheckBox(tr("Keep &alive in this tab"), this))
{
    title().setText(tr("Grant a lease in %1").arg(target.text()));
    confirmButton().setText(tr("Grant"));
    m_timeToLive->setObjectName(QStringLiteral("grantTimeToLive"));
    m_timeToLive->lineEdit()->selectAll();
    m_id->setObjectName(QStringLiteral("grantId"));
    m_id->setFont(monospaceFont());
    m_id->setPlaceholderText(tr("automatic"));
    m_keep->setObjectName(QStringLiteral("grantKeep"));
    QLabel *const problem = makeSentences(QStringLiteral("grantProblem"), this);
    addField(tr("&TTL"), m_timeToLive);
    addField({}, m_timeToLive->makeEndNote());
    addField(tr("&ID (hex)"), m_id);
    addField({}, m_keep);
    add(problem);
    setFirstFocus(*this, m_timeToLive);

    const auto changed = [this, problem] {
        problem->setText(objection());
        problem->setVisible(!problem->text().isEmpty());
        check();
    };
    connect(m_timeToLive, &QComboBox::editTextChanged, this, changed);
    connect(m_id, &QLineEdit::textChanged, this, changed);
    changed();
}

qint64 GrantSheet::id() const
{
    return readLease(m_id->text()).value_or(0);
}

QString GrantSheet::objection() const
{
    if (!m_id->text().trimmed().isEmpty() && id() <= 0)
        return tr("The ID must be a hexadecimal number from 1 to 7fffffffffffffff.");
    return m_timeToLive->problem();
}

void GrantSheet::confirm()
{
    emit accepted(m_timeToLive->seconds().value_or(1), id(), m_keep->isChecked());
}

} // namespace etcdscope
