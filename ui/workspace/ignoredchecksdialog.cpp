// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/ignoredchecksdialog.h"

#include "core/values/preferences/preferences.h"
#include "ui/text/problemtext.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/plaintext.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>

namespace etcdscope {

void IgnoredChecksDialog::open(Preferences &preferences, QWidget *parent)
{
    auto *const dialog = new IgnoredChecksDialog(preferences, parent->window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(&preferences, &QObject::destroyed, dialog, [dialog] { delete dialog; });
    dialog->QDialog::open();
}

IgnoredChecksDialog::IgnoredChecksDialog(Preferences &preferences, QWidget *parent)
    : QDialog(parent)
    , m_preferences(preferences)
    , m_list(new QTreeWidget(this))
    , m_pattern(new QLineEdit(this))
    , m_check(new QComboBox(this))
{
    setObjectName(QStringLiteral("ignoredChecksDialog"));
    setWindowTitle(tr("Ignored Checks"));
    m_list->setObjectName(QStringLiteral("ignoredChecks"));
    m_list->setAccessibleName(windowTitle());
    m_list->setHeaderLabels({tr("Key pattern"), tr("Check")});
    m_list->setRootIsDecorated(false);
    m_list->header()->setSortIndicator(-1, Qt::AscendingOrder);
    m_list->setSortingEnabled(true);
    setTextWhileEmpty(*m_list, tr("No checks are ignored."));
    new ColumnPolicy(*m_list, *m_list->header(), {{.min = 40}, {.max = ColumnRule::unlimited}});
    m_pattern->setObjectName(QStringLiteral("ignoredPattern"));
    m_pattern->setAccessibleName(tr("Key pattern"));
    m_pattern->setPlaceholderText(QStringLiteral("/config/*"));
    m_check->setObjectName(QStringLiteral("ignoredCheck"));
    m_check->setAccessibleName(tr("Check"));
    for (const Problem::Kind kind : allChecks())
        m_check->addItem(ProblemText::checkName(kind), checkId(kind));

    auto *const add = new QPushButton(tr("Add"), this);
    add->setObjectName(QStringLiteral("ignoredAdd"));
    add->setEnabled(false);
    add->setDefault(true);
    auto *const buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    QPushButton *const remove = buttons->addButton(tr("Remove"), QDialogButtonBox::ActionRole);
    remove->setObjectName(QStringLiteral("ignoredRemove"));
    remove->setEnabled(false);
    auto *const newRule = new QHBoxLayout;
    newRule->addWidget(m_pattern, 1);
    newRule->addWidget(m_check);
    newRule->addWidget(add);
    auto *const layout = new QVBoxLayout(this);
    QLabel *const purpose = makeSentences(QStringLiteral("ignoredChecksPurpose"), this);
    purpose->setText(tr("These checks are skipped for the keys that match. Add a rule below."));
    layout->addWidget(purpose);
    layout->addWidget(m_list);
    layout->addLayout(newRule);
    layout->addWidget(buttons);
    resize(620, 340);

    connect(m_pattern, &QLineEdit::textChanged, add,
            [add](const QString &text) { add->setEnabled(!text.isEmpty()); });
    connect(m_list, &QTreeWidget::currentItemChanged, remove,
            [remove](const QTreeWidgetItem *item) { remove->setEnabled(item); });
    connect(add, &QPushButton::clicked, this, [this] {
        m_preferences.setIgnored({m_pattern->text(), m_check->currentData().toByteArray()}, true);
        m_pattern->clear();
    });
    connect(remove, &QPushButton::clicked, this, [this] {
        const QTreeWidgetItem *const item = m_list->currentItem();
        m_preferences.setIgnored({item->text(0), item->data(1, Qt::UserRole).toByteArray()}, false);
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(&preferences, &Preferences::changed, this, &IgnoredChecksDialog::reload);
    reload();
}

void IgnoredChecksDialog::reload()
{
    m_list->clear();
    for (const IgnoredCheck &rule : m_preferences.rules().ignoredChecks()) {
        const int known = m_check->findData(rule.check);
        auto *const item = new QTreeWidgetItem(
            m_list, {rule.pattern, known < 0 ? QString::fromUtf8(rule.check) : m_check->itemText(known)});
        item->setData(1, Qt::UserRole, rule.check);
    }
}

} // namespace etcdscope
