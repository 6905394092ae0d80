// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/cluster/access/accountsheet.h"
#include "ui/cluster/access/realm.h"
#include "ui/workspace/itempage.h"

#include <QList>
#include <QModelIndex>
#include <QWidget>

class QAction;
class QButtonGroup;

namespace etcdscope {

class AccessQuestion;
class PermissionMatrix;

/// The actions for the selected user or role. The workspace owns them.
struct AccountActions
{
    QAction *password = nullptr;
    QAction *assign = nullptr;
    QAction *permit = nullptr;
    QAction *exclude = nullptr;
    QAction *remove = nullptr;

    [[nodiscard]] QList<QAction *> all() const { return {password, assign, permit, exclude, remove}; }
};

/// The page of a user or a role: the question first, the matrix below.
class AccountPage final : public ItemPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AccountPage)

public:
    /// `realm` is borrowed.
    AccountPage(Realm &realm, const AccountActions &actions);

    void showAccount(const Account &account);
    [[nodiscard]] QByteArray askedKey() const;

signals:
    /// The receiver takes the sheet.
    void sheetMade(etcdscope::AccountSheet *sheet);

private:
    void refresh();
    void edit(const QModelIndex &cell);

    Realm &m_realm;
    Account m_account;
    QWidget *m_password;
    AccessQuestion *m_question;
    QButtonGroup *m_columns;
    PermissionMatrix *m_matrix;
};

} // namespace etcdscope
