// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStackedWidget>

namespace etcdscope {

/// A stack that needs only the height of the page in front. QStackedWidget needs that of its highest page, so
/// that a hidden form can push the window off a small screen.
class PageStack final : public QStackedWidget
{
    Q_DISABLE_COPY_MOVE(PageStack)

public:
    explicit PageStack(QWidget *parent)
        : QStackedWidget(parent)
    {
        connect(this, &QStackedWidget::currentChanged, this, &QWidget::updateGeometry);
    }

    [[nodiscard]] QSize minimumSizeHint() const override
    {
        return {QStackedWidget::minimumSizeHint().width(),
                currentWidget() ? currentWidget()->minimumSizeHint().height() : 0};
    }
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }
};

} // namespace etcdscope
