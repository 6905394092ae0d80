// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"
#include "core/base/async/call.h"
#include "core/values/content/secrets/secretrules.h"

#include <QObject>
#include <QPointer>

#include <memory>
#include <set>
#include <vector>

namespace etcdscope {

class Apps;
class KeySpace;

/// Copies the apps' definitions, secret fields and problems into the FormatRules of a key space, where
/// masking and queries find them. The key space destroys this object when it closes.
class AppRules final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppRules)

public:
    /// Returns the AppRules of `keys`. The first call masks the built-in apps' secrets. It reads no key.
    static AppRules &of(KeySpace &keys);
    /// Sets whether `user` needs app problems. They are computed and updated only while some object does.
    static void setProblemsWanted(KeySpace &keys, QObject *user, bool isWanted);

    void setDefinitions(const AppDefinitions &definitions);
    /// For a key space at a past revision: keeps its definitions and masked fields in step with `present`.
    void mirrorRulesOf(KeySpace &present);

private:
    explicit AppRules(KeySpace &keys);
    Apps &apps();
    void updateSecretMaskingRules();
    void publishProblems();

    KeySpace &m_keys;
    std::set<std::pair<QString, QByteArray>> m_roots; // name and root of every app recognized so far
    QList<QPointer<QObject>> m_users;
    std::unique_ptr<QObject>
        m_following; // resetting it disconnects from all AppReader::analysisChanged() signals
    Call<void> m_collecting;
};

/// Collects the problems of `apps` for `@problem` queries; null if there are none. Call it on a worker.
[[nodiscard]] std::shared_ptr<const StoredAppProblems>
problemsOfApps(const std::vector<SharedAnalysis> &apps);

/// Returns the patterns that mask the secret fields of a definition. If neither an AppShape nor an object
/// type's path has a literal name, its patterns would fit any key, so they apply only below `roots`.
[[nodiscard]] AppSecrets secretsOfApp(const AppDefinition &definition, const QByteArrayList &roots);

} // namespace etcdscope
