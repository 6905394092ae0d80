// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"
#include "core/base/call.h"
#include "core/values/secretrules.h"

#include <QObject>
#include <QPointer>

#include <memory>
#include <set>
#include <vector>

namespace etcdscope {

class Apps;
class KeySpace;

/// Puts the definitions, secret fields and problems of apps into the FormatRules of a key space, where
/// masking and queries find them. It ends when the key space closes.
class AppRules final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppRules)

public:
    /// Creates it if necessary, which masks the secrets of the built-in definitions. It reads no key.
    static AppRules &of(KeySpace &keys);
    /// The rules have the problems, and follow their changes, only while some `user` wants them.
    static void wantProblems(KeySpace &keys, QObject *user, bool isWanted);

    void setDefinitions(const AppDefinitions &definitions);
    /// For a past revision: takes the definitions of `present`, and masks what is masked there.
    void follow(KeySpace &present);

private:
    explicit AppRules(KeySpace &keys);
    Apps &apps();
    void publishSecrets();
    void publishProblems();

    KeySpace &m_keys;
    std::set<std::pair<QString, QByteArray>> m_roots; // all that an app of this name has had
    QList<QPointer<QObject>> m_users;
    std::unique_ptr<QObject> m_following; // the context of the connections to the readers
    Call<void> m_collecting;
};

/// Returns the problems of the analyses for a query; null if there is nothing to add. Call it on a worker.
[[nodiscard]] std::shared_ptr<const StoredAppProblems>
problemsOfApps(const std::vector<SharedAnalysis> &apps);

/// Returns the patterns for the secrets of a definition. Where the definition has no fixed name to go by,
/// they apply below `roots`.
[[nodiscard]] AppSecrets secretsOfApp(const AppDefinition &definition, const QByteArrayList &roots);

} // namespace etcdscope
