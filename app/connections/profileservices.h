// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/connectionnames.h"
#include "core/connections/keychain/keychainsecretstore.h"
#include "core/connections/profiles/memorysecretstore.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/profiles/secretkeeper.h"
#include "ui/connections/connections.h"

class QSettings;

namespace etcdscope {

/// The saved connections of this run, with their file and their secrets, and what the user can do with them.
struct ProfileServices
{
    /// `settings` is borrowed and must outlive this object. The connections are in `profiles.json` beside the
    /// settings file.
    explicit ProfileServices(QSettings &settings);

    /// Returns what the user should know about loading the file; empty when nothing.
    [[nodiscard]] QString loadProblem() const;

    [[nodiscard]] QUuid named(const QString &name) const { return profileNamed(store.profiles(), name); }
    [[nodiscard]] QList<QUuid> opened() const; ///< those that open at the start of the program
    /// Returns the production connection that has one of the endpoints in `settings`; std::nullopt when there
    /// is none. Connections whose endpoints come only from DNS are not found.
    [[nodiscard]] std::optional<Profile> productionAt(const SessionSettings &settings) const;
    /// Gives the settings the environment and the limits of that connection, if there is one.
    void heedProduction(SessionSettings &settings) const;

    ProfileStore store;
    KeychainSecretStore keychain;
    MemorySecretStore thisRun;
    SecretKeeper keeper;
    Connections connections;
    ProfileFile::Reading reading;
};

} // namespace etcdscope
