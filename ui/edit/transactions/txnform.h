// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QFrame>
#include <QList>
#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class KeySpace;
class TxnRow;

/// A transaction as three lists of rows: If, Then and Else. It has no fields for rare options, such as the
/// limit of a get.
class TxnForm final : public QFrame
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TxnForm)

public:
    TxnForm(KeySpace &keys, QWidget *parent);

    /// Does not emit changed().
    void setTransaction(const Transaction &transaction);
    /// Sets `problem` if a field cannot be read.
    [[nodiscard]] Transaction transaction(QString &problem) const;

signals:
    void changed();

private:
    enum List { If, Then, Else };

    void addRow(List list, TxnRow *row);
    void addEmptyRow(List list);
    [[nodiscard]] QList<TxnRow *> rowsOf(List list) const;

    KeySpace &m_keys;
    QList<QVBoxLayout *> m_lists;
    QList<QPushButton *> m_adders;
};

} // namespace etcdscope
