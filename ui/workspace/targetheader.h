// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

class MessageBar;
class WriteTarget;

/// Shown above everything that can change a cluster: the environment and the address of the cluster. In a
/// read-only session it also says that nothing can be changed, and how to allow it. Takes no space when there
/// is nothing to say.
class TargetHeader final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TargetHeader)

public:
    /// The target is borrowed.
    explicit TargetHeader(WriteTarget &target, QWidget *parent = nullptr);

private:
    void update();

    WriteTarget &m_target;
    MessageBar *m_locked;
    bool m_hasEnvironment;
};

} // namespace etcdscope
