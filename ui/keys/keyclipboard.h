// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

namespace etcdscope {

class ActionRegistry;
class KeySpaceView;

/// Copy, Cut and Paste for the rows of a view, which owns this object.
class KeyClipboard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyClipboard)

public:
    KeyClipboard(KeySpaceView &view, ActionRegistry &registry);

private:
    void copy(bool isCut);
    void paste();

    KeySpaceView &m_view;
};

} // namespace etcdscope
