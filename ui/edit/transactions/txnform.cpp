// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/txnform.h"

#include "core/edit/writes/keyspace.h"
#include "ui/edit/transactions/txnrow.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace etcdscope {

TxnForm::TxnForm(KeySpace &keys, QWidget *parent)
    : QFrame(parent)
    , m_keys(keys)
{
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 8, 8, 8);
    layout->setSpacing(6);
    for (const List list : {If, Then, Else}) {
        QLabel *const title = plainLabel(std::array{tr("If"), tr("Then"), tr("Else")}[list], this);
        makeBold(title);
        auto *const add = new QPushButton(list == If ? tr("Add Comparison") : tr("Add Operation"), this);
        add->setObjectName(QLatin1String(std::array{"txnAddIf", "txnAddThen", "txnAddElse"}[list]));
        add->setAccessibleDescription(title->text());
        setButtonRole(*add, ButtonRole::Link);
        connect(add, &QPushButton::clicked, this, [this, list] { addEmptyRow(list); });
        m_adders += add;
        m_lists += new QVBoxLayout;
        layout->addWidget(title);
        layout->addLayout(m_lists.last());
        layout->addWidget(add, 0, Qt::AlignLeft);
        if (list == Else && !keys.store().features().transactions) {
            title->hide();
            add->hide();
        }
    }
    layout->addStretch(1);
}

void TxnForm::addRow(List list, TxnRow *row)
{
    m_lists[list]->addWidget(row);
    row->show();
    connect(row, &TxnRow::changed, this, &TxnForm::changed);
    connect(row, &TxnRow::removalRequested, this, [this, list, row] {
        m_adders[list]->setFocus(Qt::OtherFocusReason);
        m_lists[list]->removeWidget(row);
        row->hide();
        row->deleteLater();
        emit changed();
    });
}

/// Most transactions are about the key that they compare first.
void TxnForm::addEmptyRow(List list)
{
    QString problem;
    const QByteArray key = rowsOf(If).isEmpty() ? QByteArray() : rowsOf(If).first()->condition(problem).key;
    const Step step = list == Then ? Step(PutStep{.key = key, .lease = LeaseChoice::detach()})
                                   : Step(ReadStep{KeyRange::single(key)});
    TxnRow *const row =
        list == If ? new TxnRow(m_keys, Condition{.key = key, .target = Condition::Target::Value}, this)
                   : new TxnRow(m_keys, step, this);
    addRow(list, row);
    row->setFocus(Qt::OtherFocusReason);
    emit changed();
}

QList<TxnRow *> TxnForm::rowsOf(List list) const
{
    QList<TxnRow *> rows;
    for (int i = 0; i < m_lists[list]->count(); ++i)
        rows += static_cast<TxnRow *>(m_lists[list]->itemAt(i)->widget());
    return rows;
}

void TxnForm::setTransaction(const Transaction &transaction)
{
    qDeleteAll(rowsOf(If) + rowsOf(Then) + rowsOf(Else));
    for (const Condition &condition : transaction.conditions)
        addRow(If, new TxnRow(m_keys, condition, this));
    for (const List list : {Then, Else}) {
        for (const Step &step : list == Then ? transaction.success : transaction.failure)
            addRow(list, new TxnRow(m_keys, step, this));
    }
}

Transaction TxnForm::transaction(QString &problem) const
{
    Transaction transaction;
    for (const TxnRow *const row : rowsOf(If))
        transaction.conditions.push_back(row->condition(problem));
    for (const List list : {Then, Else}) {
        for (const TxnRow *const row : rowsOf(list))
            (list == Then ? transaction.success : transaction.failure).push_back(row->step(problem));
    }
    return transaction;
}

} // namespace etcdscope
