// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/accountpage.h"

#include "core/connections/session/session.h"
#include "ui/cluster/access/accessquestion.h"
#include "ui/cluster/access/accesstext.h"
#include "ui/cluster/access/permissionmatrix.h"
#include "ui/cluster/access/permissionsheet.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"

#include <QAction>
#include <QButtonGroup>
#include <QByteArrayList>
#include <QLabel>
#include <QTableView>
#include <QToolButton>

#include <utility>
#include <vector>

namespace etcdscope {

AccountPage::AccountPage(Realm &realm, const AccountActions &actions)
    : ItemPage(QStringLiteral("selectedAccount"), actions.remove, actions.all())
    , m_realm(realm)
    , m_password(addHeadButton(actions.password))
    , m_question(new AccessQuestion(realm, this))
    , m_columns(new QButtonGroup(this))
    , m_matrix(new PermissionMatrix(realm, this))
{
    auto *const tools = new FrameRow(FrameRow::Kind::Head, this);
    QLabel *const title = new CutLabel(tools);
    title->setText(tr("Permissions"));
    makeBold(title);
    tools->parts().addWidget(title, 1);
    tools->parts().addWidget(newHeadButton(actions.permit, tools));
    tools->parts().addLayout(
        newSegments(*m_columns, {{tr("By Role"), "matrixByRole"}, {tr("By User"), "matrixByUser"}}, tools));
    QTableView *const view = newMatrixView(*m_matrix, this);
    view->setObjectName(QStringLiteral("matrix"));
    view->setAccessibleName(title->text());
    body().addWidget(m_question);
    body().addWidget(newLine(this));
    body().addWidget(tools);
    body().addWidget(view, 1);
    setFirstFocus(*this, m_question);

    connect(&realm.book, &AccountBook::wasRead, this, [this](bool differs) {
        if (differs)
            refresh();
    });
    connect(m_columns, &QButtonGroup::idToggled, this, [this](int, bool isDown) {
        if (isDown)
            refresh();
    });
    connect(m_question, &AccessQuestion::answered, view,
            [this, view](const std::vector<AccessVerdict::Reason> &reasons) {
                m_matrix->setReasons(reasons);
                if (m_question->isAncestorOf(focusWidget())) // else the row of ticks stays in view
                    view->scrollTo(m_matrix->firstDeciding());
            });
    connect(m_question, &AccessQuestion::roleWanted, this, [this](const QByteArray &role) {
        emit sheetMade(AccountSheet::assignment(m_realm, m_account.name, role));
    });
    connect(view, &QTableView::activated, this, &AccountPage::edit);
    connect(view, &QTableView::clicked, this, [this](const QModelIndex &cell) {
        if (!m_matrix->rangeAt(cell.row()))
            edit(cell);
    });
}

void AccountPage::showAccount(const Account &account)
{
    if (std::exchange(m_account, account) != account)
        refresh();
}

QByteArray AccountPage::askedKey() const
{
    return m_question->key();
}

void AccountPage::refresh()
{
    const Accounts &accounts = m_realm.accounts();
    const QByteArrayList others =
        m_account.isRole ? accounts.usersOf(m_account.name) : accounts.rolesOf(m_account.name);
    QList<Fact> all{{m_account.isRole
                         ? (others.isEmpty() ? tr("role without users") : tr("role granted to %1"))
                     : others.isEmpty() ? tr("user without roles")
                                        : tr("roles %1"),
                     AccessText::names(others)}};
    if (m_account == Account{guestRole, true} && !m_realm.isV3())
        all = {{tr("role of all anonymous clients"), {}}};
    if (m_account == Account{m_realm.session.user()})
        all += {tr("this tab is signed in as this user"), {}};
    heading().setKey(m_account.name);
    facts().setFacts(all);
    m_password->setVisible(!m_account.isRole);
    m_matrix->arrange(m_account, m_columns->checkedId() == 0);
    m_question->setAccount(m_account);
}

/// Permissions belong to roles. So the cell of a user leads to the roles of that user.
void AccountPage::edit(const QModelIndex &cell)
{
    const Account column = m_matrix->accountAt(cell.column());
    const KeyRange *const range = m_matrix->rangeAt(cell.row());
    if (!column.isRole)
        emit sheetMade(AccountSheet::assignment(m_realm, column.name, range ? QByteArray() : m_account.name));
    else if (range)
        emit sheetMade(new PermissionSheet(m_realm, PermissionSheet::Purpose::Edit, column.name, *range));
    else
        emit sheetMade(AccountSheet::assignment(m_realm, m_account.name, column.name));
}

} // namespace etcdscope
