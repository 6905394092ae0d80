// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QByteArray>
#include <QObject>
#include <QTimer>

#include <functional>

namespace etcdscope {

class KeySpace;
class KeyTreeView;

/// Shows an app's name after the name of its folder in a tree. When the user stays on a row, it looks for
/// more apps in the folders that contain that row. A KeyBrowser owns it.
class AppLabels final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppLabels)

public:
    /// `keys` and `tree` are borrowed. If `keys` are those of a past revision, the apps that are ignored in
    /// `present` are ignored here too; otherwise `present` is null. `currentKey` returns the key or prefix
    /// that the user is on, in the tree or elsewhere.
    AppLabels(KeySpace &keys, KeySpace *present, KeyTreeView &tree, std::function<QByteArray()> currentKey,
              QObject *parent);

    /// Looks for apps above the current key in a moment, unless this is called again before. So walking
    /// through the tree reads nothing.
    void recognizeSoon() { m_delay.start(); }

private:
    QTimer m_delay;
    Call<void> m_recognition;
};

} // namespace etcdscope
