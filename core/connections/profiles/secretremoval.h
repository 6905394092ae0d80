// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/connections/profiles/secretstore.h"

#include <map>

class QSettings;

namespace etcdscope {

class SecretKeeper;

/// Deletes the secrets of profiles that were removed. A keychain may take longer than the program runs. So
/// the ids of these profiles, and nothing else, are saved until their secrets are gone, and the next run of
/// the program continues.
class SecretRemoval final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretRemoval)

public:
    /// `keeper` is borrowed and must outlive this object. If `settings` is null, no ids are saved.
    SecretRemoval(SecretKeeper &keeper, QSettings *settings, QObject *parent = nullptr);

    void remove(const QUuid &profile);
    /// Returns the profiles whose secrets still have to be deleted, including those from earlier runs.
    [[nodiscard]] QList<QUuid> owed() const;
    /// Cancels the removal: the profile was restored.
    void drop(const QUuid &profile);

private:
    SecretKeeper &m_keeper;
    QSettings *m_settings;
    std::map<QUuid, Call<std::monostate>> m_calls;
};

} // namespace etcdscope
