// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/api.h"
#include "ui/keys/editor/keytabbar.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QJsonObject>

#include <optional>

namespace etcdscope {

class KeySpaceView;

/// Where the person is in the tree of one key space.
struct TreePlace
{
    std::optional<Api> api = {};  ///< nothing: the API that opened the session
    QByteArrayList expanded = {}; ///< prefixes of open directories, outer ones first
    std::optional<QByteArray> key = {};
    QByteArray folder = {};     ///< shown in place of a key
    bool isOpen = false;        ///< among the key spaces of the session
    QList<KeyTab> tabs = {};    ///< the pinned ones
    QByteArrayList closed = {}; ///< see KeyTabs::closedKeys(); of() leaves it empty

    [[nodiscard]] static TreePlace of(const KeySpaceView &view, bool isOpen);
    /// Keys go in as base64: they can be any bytes.
    [[nodiscard]] QJsonObject toJson() const;
    /// What is missing or makes no sense is left out.
    [[nodiscard]] static TreePlace fromJson(const QJsonObject &object);

    bool operator==(const TreePlace &) const = default;
};

} // namespace etcdscope
