// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSize>
#include <QToolButton>

namespace etcdscope {

/// A checkable button that is drawn as an on/off switch, followed by its text.
class SwitchButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace etcdscope
