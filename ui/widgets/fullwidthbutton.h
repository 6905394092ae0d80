// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QToolButton>

namespace etcdscope {

/// Gives the page that contains it the whole width, by hiding the list beside it. The list returns when the
/// page is left. The page must be in a ListAndPage or in a horizontal QSplitter.
class FullWidthButton final : public QToolButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FullWidthButton)

public:
    explicit FullWidthButton(QWidget *parent);

protected:
    void hideEvent(QHideEvent *event) override;

private:
    void setFullWidth(bool isFullWidth);
};

} // namespace etcdscope
