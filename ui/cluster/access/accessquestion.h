// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/access/accessrules.h"
#include "ui/cluster/access/realm.h"

#include <QWidget>

#include <vector>

class QComboBox;
class QLabel;
class QPushButton;
class QShowEvent;

namespace etcdscope {

class PrefixField;

/// "What may alice do to this key, and by which role?" It answers while the user types.
class AccessQuestion final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AccessQuestion)

public:
    /// `realm` is borrowed.
    AccessQuestion(const Realm &realm, QWidget *parent);

    void setAccount(const Account &account);
    [[nodiscard]] QByteArray key() const;

signals:
    /// These permissions decide.
    void answered(const std::vector<etcdscope::AccessVerdict::Reason> &reasons);
    /// The user wants to give this role to the account.
    void roleWanted(const QByteArray &role);

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Row
    {
        KeyUse use;
        QLabel *sign = nullptr;
        QLabel *word = nullptr;
        QLabel *why = nullptr;
        QPushButton *give = nullptr;
        QByteArray remedy = {};
    };

    void answer();
    [[nodiscard]] QString explanation(const AccessVerdict &verdict) const;

    const Realm &m_realm;
    Account m_account;
    QByteArray m_proposed;
    QLabel *m_question;
    PrefixField *m_key;
    QComboBox *m_extent;
    Row m_rows[2]{{KeyUse::Read}, {KeyUse::Write}};
    QLabel *m_caveat;
};

} // namespace etcdscope
