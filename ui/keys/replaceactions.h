// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

namespace etcdscope {

class ActionRegistry;
class KeySpaceView;
class ReplacePage;

/// The commands Replace in Value and Replace in Keys. The view owns this object.
class ReplaceActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceActions)

public:
    ReplaceActions(KeySpaceView &view, ActionRegistry &registry);

private:
    void replaceInValue();
    void replaceInKeys();
    void createPage();
    [[nodiscard]] bool takeScope();

    KeySpaceView &m_view;
    ReplacePage *m_page = nullptr; // created at its first use
    QByteArray m_opened;           // by Open Key; from there, the page returns with its scope
};

} // namespace etcdscope
