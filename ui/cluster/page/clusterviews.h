// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

#include <vector>

class QButtonGroup;
class QToolButton;

namespace etcdscope {

class PageStack;
class VerdictBar;
struct ClusterActions;

/// The frame that the three views of a cluster share: the switch between them, the maintenance commands, and
/// the verdict.
class ClusterViews final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterViews)

public:
    enum class View { Members, Traffic, Timeline };

    explicit ClusterViews(const ClusterActions &actions);

    [[nodiscard]] VerdictBar &verdict() const { return *m_verdict; }
    /// Takes `content` if it is new, and shows it as this view.
    void showView(View view, QWidget *content);

signals:
    void viewChosen(etcdscope::ClusterViews::View view);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QButtonGroup *m_switch;
    VerdictBar *m_verdict;
    PageStack *m_stack;
    std::vector<QToolButton *> m_tools; // in a narrow window they keep only their icons
};

} // namespace etcdscope
