// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/api.h"

#include <QByteArray>

#include <memory>
#include <optional>

namespace etcdscope {

struct QueryText;
struct TransferRequest;

/// Something that another workspace of the same session can show.
struct Destination
{
    QByteArray workspace; ///< as WorkspaceSpec::id
    QByteArray item;      ///< a key, a lease in decimal, or the id of a lock
    Api api = Api::V3;
    quint64 undoes = 0; ///< for Changes: the run of the journal to take back; 0 = none
    /// For Keys: shows all keys as they were at this revision, with `item` selected; 0 = just before the last
    /// change.
    std::optional<qint64> revision = {};
    bool isFolder = false;     ///< for Keys and Watch: `item` is a prefix, and only its keys are meant
    bool wantsHistory = false; ///< for Keys: shows the versions of `item`
    std::shared_ptr<const TransferRequest> transfer = {}; ///< for Transfer
    std::shared_ptr<const QueryText> query = {};          ///< for Keys and Watch: only the keys that match
    bool wantsResolve = false; ///< for Keys: opens Resolve Conflicts for the draft of `item`
};

} // namespace etcdscope
