// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/connections/session/session.h"

#include <QByteArrayList>
#include <QJsonObject>
#include <QStringList>
#include <QUuid>

#include <optional>

namespace etcdscope {

/// A saved tab. It contains no secrets: a session finds the secrets through its saved connection. `id` is
/// that of the connection, or null for a tab that was opened by its address.
struct RememberedTab : Profile
{
    QStringList olderEndpoints;
    QJsonObject workspaces; ///< the states of the workspaces by their ids, see Workspace::saveState()

    /// A tab with those settings of `profile` that the file keeps. The others, such as the user and the
    /// proxy, have their defaults. `tls` is kept only if `id` is null.
    [[nodiscard]] static RememberedTab of(const Profile &profile);
    /// The name, or else the address, as Session::name() will have it.
    [[nodiscard]] QString title() const;
    /// Whether a session with these settings belongs to this tab.
    [[nodiscard]] bool isOf(const SessionSettings &settings) const;
    /// Returns the settings for a tab without a profile. An error of kind Local when an endpoint or a path is
    /// invalid.
    [[nodiscard]] Result<SessionSettings> settings() const;

    bool operator==(const RememberedTab &) const = default;
};

struct RememberedTabs
{
    QList<RememberedTab> tabs;
    int current = 0;

    [[nodiscard]] QByteArray toJson() const;
    /// An error of kind Local when `json` is not such a file, or is from a later version.
    [[nodiscard]] static Result<RememberedTabs> fromJson(const QByteArray &json);

    bool operator==(const RememberedTabs &) const = default;
};

} // namespace etcdscope
