// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/validation/problem.h"

#include <QObject>

#include <vector>

namespace etcdscope {

/// Changes that are judged together: first the removals, then the written keys.
struct AppChanges
{
    KeyRanges removed = {};
    std::vector<Entry> written = {}; ///< key, value and lease, in any order; the last one of a key counts
};

/// Judges changes by the definitions of the apps that own their keys. The key space owns the checker.
/// core/apps implements it.
class AppChecker : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppChecker)

public:
    AppChecker() = default;

    /// Answers with all problems of the written keys, and with the new problems of other keys. It waits a few
    /// seconds for the app's keys; what is unread by then is "not checked". The call never fails, and is not
    /// answered after the key space has ended.
    [[nodiscard]] virtual Call<AppProblems> check(AppChanges changes) = 0;
    /// False if it is clear without a request that no app has any of these keys yet.
    [[nodiscard]] virtual bool mayOwn(const KeyRanges &keys) const = 0;
};

} // namespace etcdscope
