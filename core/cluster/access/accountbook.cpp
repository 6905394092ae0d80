// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/access/accountbook.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"

namespace etcdscope {

AccountBook::AccountBook(Access &access, std::function<QByteArray()> user)
    : m_access(access)
    , m_user(std::move(user))
{
}

void AccountBook::reload()
{
    m_reading = m_access.read(m_user()).then(this, std::bind_front(&AccountBook::take, this));
}

void AccountBook::take(Result<Accounts> read)
{
    m_error = read ? std::nullopt : std::optional(read.error());
    const bool isRefused = m_error && (m_error->kind == ErrorKind::Unauthenticated ||
                                       m_error->kind == ErrorKind::PermissionDenied);
    if (isRefused)
        read = Accounts{.isEnabled = true, .isComplete = false, .users = {}, .roles = {}};
    const bool differs = read && *read != m_accounts;
    if (read)
        m_readAt = steadyNow();
    if (differs)
        m_accounts = std::move(*read);
    emit wasRead(differs);
}

Call<AccountBook::Outcome> AccountBook::apply(const AccountChanges &changes, const Accounts &seen)
{
    return chained<Outcome>(m_access.read(m_user()), this, [this, changes, seen](Result<Accounts> now) {
        const auto isAsSeen = [&](const AccountChange &one) {
            return now->isEnabled == seen.isEnabled &&
                   now->users.contains(one.user) == seen.users.contains(one.user) &&
                   now->rolesOf(one.user) == seen.rolesOf(one.user) &&
                   now->permissionsOf(one.role) == seen.permissionsOf(one.role);
        };
        if (now && std::ranges::all_of(changes, isAsSeen))
            return sendAll(changes);
        Outcome outcome{.error = now ? Error{.kind = ErrorKind::Conflict} : now.error(),
                        .isOvertaken = now.ok()};
        outcome.error->fate = RequestFate::NotSent;
        take(std::move(now));
        return answered<Outcome>(outcome);
    });
}

Call<AccountBook::Outcome> AccountBook::sendAll(const AccountChanges &changes)
{
    const auto outcome = std::make_shared<Outcome>();
    const auto send = [this, changes, outcome](size_t index) {
        outcome->done = index;
        return m_access.change(changes[index]);
    };
    const auto settle = [this, changes, outcome](Result<Accounts> read) {
        if (read && read->isComplete && outcome->error && outcome->error->mayHaveHappened()) {
            const AccountChange &lost = changes[outcome->done];
            if (lost.kind != AccountChange::Kind::SetPassword && read->after({lost}) == *read) {
                outcome->error->fate = RequestFate::NotSent; // now it stands for the next change
                if (++outcome->done == changes.size())
                    outcome->error.reset();
            }
        }
        take(std::move(read));
        // The answer to a new password of our own was lost, and the old one no longer works.
        if (const AccountChange &last = changes.back();
            outcome->error && outcome->error->mayHaveHappened() && !m_accounts.isComplete &&
            last.kind == AccountChange::Kind::SetPassword && last.user == m_user())
            emit loginChanged(last.user, last.password);
        return answered<Outcome>(*outcome);
    };
    return chained<Outcome>(forEachCall(changes.size(), 1, this, send), this,
                            [this, changes, outcome, settle](const Result<void> &sent) {
                                if (sent)
                                    outcome->done = changes.size();
                                else
                                    outcome->error = sent.error();
                                followLogin(changes, *outcome);
                                m_reading.cancel(); // it may have begun before the change
                                return chained<Outcome>(m_access.read(m_user()), this, settle);
                            });
}

/// A login does no harm while authentication is off. So root signs in also if the answer to Enable was lost.
void AccountBook::followLogin(const AccountChanges &changes, const Outcome &outcome)
{
    using enum AccountChange::Kind;
    const bool mayBeEnabled =
        changes.back().kind == Enable &&
        (!outcome.error || (outcome.done + 1 == changes.size() && outcome.error->mayHaveHappened()));
    for (size_t i = 0; i < outcome.done; ++i) {
        const AccountChange &change = changes[i];
        if ((change.kind == SetPassword && change.user == m_user()) ||
            (change.kind == AddUser && mayBeEnabled))
            emit loginChanged(change.user, change.password);
    }
}

} // namespace etcdscope
