// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/values/validation/problem.h"

#include <QObject>

#include <vector>

namespace etcdscope {

/// Changes that are checked as one set. The removals are applied first, then the written keys.
struct AppChanges
{
    KeyRanges removed = {};
    std::vector<Entry> written = {}; ///< key, value and lease; unsorted; a key's last entry wins
};

/// Checks changes against the rules of the apps (such as Traefik) that own their keys. Owned by a KeySpace.
class AppChecker : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppChecker)

public:
    AppChecker() = default;

    /// Returns all problems of the written keys, and the new problems of other keys. Keys of the app that
    /// cannot be read within a few seconds are reported as "not checked". The call never fails, and is not
    /// answered after the key space has closed. A NearMissName in the result is no problem, but says that the
    /// definition knows that field; see takeProblems().
    [[nodiscard]] virtual Call<AppProblems> checkAgainstAppRules(AppChanges changes) = 0;
    /// Whether a known app may own any of these keys. Sends no request.
    [[nodiscard]] virtual bool knownAppMayOwnKeys(const KeyRanges &keys) const = 0;
};

} // namespace etcdscope
