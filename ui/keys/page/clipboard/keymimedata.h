// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/selectedkeys.h"

#include <QByteArrayList>
#include <QMimeData>
#include <QPointer>

#include <memory>

namespace etcdscope {

class KeyNavigator;

/// Keys and folders on the clipboard or in a drag. It holds only names; the paste preview reads the values.
/// Other programs get the names as text, one per line.
class KeyMimeData final : public QMimeData
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyMimeData)

public:
    KeyMimeData() = default;
    /// Returns the data for the CommandTarget. Returns null if there are no rows or too many. Too many rows
    /// are reported in the status line.
    [[nodiscard]] static std::unique_ptr<KeyMimeData> fromSelection(KeyNavigator &navigator);

    QPointer<KeyNavigator> source; ///< null once its tab is closed
    SelectedKeys selection;
    QByteArrayList names;   ///< the full names of all rows
    QByteArrayList folders; ///< those names that are folders
    bool isCut = false;
};

} // namespace etcdscope
