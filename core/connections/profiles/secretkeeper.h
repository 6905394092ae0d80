// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/login.h"
#include "core/connections/profiles/profile.h"
#include "core/connections/profiles/secretstore.h"

#include <QProcessEnvironment>

#include <memory>
#include <vector>

namespace etcdscope {

/// Finds and stores the secrets of profiles, each in the place that the profile chooses. It never asks the
/// user; find() only reports that nobody but the user knows the secret. Both stores are borrowed and must
/// outlive this object. keep() and move() store what the user has just entered, so the keychain may prompt.
class SecretKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretKeeper)

public:
    enum class Place {
        Nowhere, ///< from find(): not found, so the user must be asked
        Keychain,
        ThisRun,
        Environment, ///< the variables ETCDCTL_USER and ETCDCTL_PASSWORD
    };

    struct Found
    {
        Place place = Place::Nowhere;
        QString secret;             ///< may be empty although it was found
        std::optional<Error> error; ///< of the keychain; the secret may have been found elsewhere
    };

    struct Kept
    {
        Place place = Place::Nowhere;
        std::optional<Error> error; ///< why the secret is kept only for this run and not in the keychain
    };

    SecretKeeper(SecretStore &keychain, SecretStore &thisRun,
                 const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment(),
                 QObject *parent = nullptr);

    /// Looks for a secret: first where the profile keeps its secrets, then among the secrets of this run,
    /// then, for a password, in the environment. The environment's password is used only if the user matches,
    /// and never for an address that comes from others (Profile::isFromOthers). With AskEachTime, only the
    /// environment is searched. The call never fails: a missing secret has Place::Nowhere.
    [[nodiscard]] Call<Found> find(const Profile &profile, SecretKind kind,
                                   Prompting prompting = Prompting::Never);

    /// Whether `changed` sends its password or token to an address that `saved` does not have, or to the same
    /// address without TLS. The saved password must not go there, because the user gave it for the other
    /// addresses.
    [[nodiscard]] static bool isForOthers(const Profile &changed, const Profile &saved);

    /// Returns the login in ETCDCTL_USER and ETCDCTL_PASSWORD. Without them, the user is empty and the
    /// password null.
    [[nodiscard]] Login environmentLogin() const;
    /// Returns ETCDCTL_AUTH_JWT_TOKEN. Nothing tells which cluster it is for, so find() never uses it.
    [[nodiscard]] QString environmentToken() const;

    [[nodiscard]] SecretStore &keychain() { return m_keychain; }
    [[nodiscard]] SecretStore &thisRun() { return m_thisRun; }

    /// Stores a secret where the profile wants it. If the keychain refuses it, it is kept for this run.
    [[nodiscard]] Call<Kept> keep(const Profile &profile, SecretKind kind, const QString &secret);

    /// Moves the secrets of a profile from their former place to the one that the profile wants now. With
    /// AskEachTime they are deleted. A secret stays where it is if it cannot be read there or the new place
    /// refuses it. The answer has the last error that the user should see.
    [[nodiscard]] Call<Kept> move(const Profile &profile, Profile::SecretKeeping former);

    /// Deletes all secrets of a profile that was removed. Returns the keychain's last error, except that a
    /// missing keychain is no error.
    [[nodiscard]] Call<std::monostate> forget(const QUuid &profile, Prompting prompting = Prompting::Never);
    /// Deletes one secret of a profile. The answer is as above.
    [[nodiscard]] Call<std::monostate> forget(const QUuid &profile, SecretKind kind,
                                              Prompting prompting = Prompting::Never);

private:
    [[nodiscard]] Found fromEnvironment(const Profile &profile, SecretKind kind,
                                        const std::optional<Error> &error) const;
    [[nodiscard]] Call<Found> findInThisRun(const Profile &profile, SecretKind kind,
                                            const std::optional<Error> &error);
    [[nodiscard]] Call<void> moveSecret(const Profile &profile, SecretKind kind,
                                        Profile::SecretKeeping former);
    [[nodiscard]] Call<std::monostate> forgetKinds(const QUuid &profile, const std::vector<SecretKind> &kinds,
                                                   Prompting prompting);

    SecretStore &m_keychain;
    SecretStore &m_thisRun;
    QProcessEnvironment m_environment;
};

} // namespace etcdscope
