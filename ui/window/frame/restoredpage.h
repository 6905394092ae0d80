// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QWidget>

namespace etcdscope {

class EmptyView;

/// The tab of a session from an earlier run. It connects to nothing until the user shows it.
class RestoredPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoredPage)

public:
    explicit RestoredPage(const QString &name, QWidget *parent = nullptr);

    /// Emits requested(), unless that has happened before.
    void request();
    /// Says that opening the session needs a prompt, and waits for the button.
    void waitForUser();
    void focusFirst();

signals:
    /// Open the session and replace this page with it. Emitted again when the user presses the button.
    void requested();

private:
    const QString m_name;
    EmptyView *m_view;
    bool m_requested = false;
};

} // namespace etcdscope
