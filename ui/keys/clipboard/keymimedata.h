// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keytree/selectedkeys.h"

#include <QByteArrayList>
#include <QMimeData>
#include <QPointer>

#include <memory>

namespace etcdscope {

class KeyNavigator;

/// Keys and folders on the clipboard or in a drag. It refers to the keys and holds no values, which the
/// preview of a paste reads. Other programs get the names as text, one per line.
class KeyMimeData final : public QMimeData
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyMimeData)

public:
    KeyMimeData() = default;
    /// The selected rows, or else `tableRow` if there is one. Null if there are none, or too many, which the
    /// navigator then reports.
    [[nodiscard]] static std::unique_ptr<KeyMimeData> fromSelection(KeyNavigator &navigator,
                                                                    const KeyTarget &tableRow = {});

    QPointer<KeyNavigator> source; ///< null once its tab is closed
    SelectedKeys selection;
    QByteArrayList names;   ///< of all rows
    QByteArrayList folders; ///< of the rows that are folders
    bool isCut = false;
};

} // namespace etcdscope
