// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/watcher.h"
#include "core/store/api.h"

#include <QJsonObject>

#include <optional>

namespace etcdscope {

/// A watch as saved with its tab: key range, query and options, but no events. See docs/file-formats.md.
struct SavedWatch
{
    Api api = Api::V3;
    Watcher::Options options = {};
    bool isPaused = false;
    bool notifies = false;

    /// Leaves out Options::since. Catching up on days of changes could hold up the server's writes.
    [[nodiscard]] QJsonObject toJson() const;
    /// Empty if the object names no keys.
    [[nodiscard]] static std::optional<SavedWatch> fromJson(const QJsonObject &object);
};

} // namespace etcdscope
