// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/access.h"

#include <QObject>

#include <functional>
#include <optional>

namespace etcdscope {

/// Keeps the users and roles of one API, and changes them. etcd cannot watch them, and each read adds raft
/// entries. So they are read only when the user opens or reloads them, and around a change.
class AccountBook final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AccountBook)

public:
    /// etcd takes one change at a time, so a list can end in the middle.
    struct Outcome
    {
        size_t done = 0;            ///< how many changes have happened
        std::optional<Error> error; ///< of the next one
        bool isOvertaken = false;   ///< nothing was sent, because somebody else has changed the same accounts
    };

    /// `access` is borrowed. `user` returns the user that the cluster sees.
    AccountBook(Access &access, std::function<QByteArray()> user);

    void reload();

    [[nodiscard]] const Accounts &accounts() const { return m_accounts; }
    [[nodiscard]] qint64 readAt() const { return m_readAt; } ///< as steadyNow(); 0 = accounts() says nothing
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; } ///< of the last reading

    /// Sends the changes in order, each once, and answers when the accounts were read again. A change whose
    /// answer is lost counts as done if the accounts show it. The call itself does not fail.
    ///
    /// etcd cannot compare before it changes accounts. So they are read first, and compared with those that
    /// the user has `seen`.
    [[nodiscard]] Call<Outcome> apply(const AccountChanges &changes, const Accounts &seen);

signals:
    /// A reading has ended. `differs`: accounts() has changed.
    void wasRead(bool differs);
    /// The session needs this login from now on: authentication was turned on, or its own password has
    /// changed.
    void loginChanged(const QByteArray &user, const QString &password);

private:
    void take(Result<Accounts> read);
    [[nodiscard]] Call<Outcome> sendAll(const AccountChanges &changes);
    void followLogin(const AccountChanges &changes, const Outcome &outcome);

    Access &m_access;
    const std::function<QByteArray()> m_user;
    Accounts m_accounts;
    qint64 m_readAt = 0;
    std::optional<Error> m_error;
    Call<Accounts> m_reading;
};

} // namespace etcdscope
