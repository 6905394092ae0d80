// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/finder.h"

namespace etcdscope {

class MainWindow;

/// Offers the recent keys of the tab in front, until the user types something into the command palette.
class RecentKeyFinder final : public Finder
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RecentKeyFinder)

public:
    explicit RecentKeyFinder(MainWindow &window);

    [[nodiscard]] QString title() const override { return tr("Recent keys"); }
    void search(const QString &text) override { m_hasText = !text.isEmpty(); }
    [[nodiscard]] QList<Found> found() const override;

private:
    MainWindow &m_window;
    bool m_hasText = false;
};

} // namespace etcdscope
