// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QToolButton>

namespace etcdscope {

/// A toggle that hides the list beside its page, so that the page gets the whole width. Leaving the page
/// shows the list again. The page must be in a ListAndPage or in a horizontal QSplitter.
class FullWidthButton final : public QToolButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FullWidthButton)

public:
    explicit FullWidthButton(QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setFullWidth(bool isFullWidth);
    void hideInNarrowWindow();

    bool m_isCrowdedOut = false;
};

} // namespace etcdscope
