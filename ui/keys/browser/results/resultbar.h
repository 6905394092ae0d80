// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/browser/results/resultscope.h"
#include "ui/widgets/layout/framerow.h"

#include <QHash>
#include <QList>
#include <QString>

#include <utility>

class QAction;
class QLabel;
class QMenu;
class QPushButton;

namespace etcdscope {

/// The bar below the search results, or below the keys of a folder. It shows "All 16 results" or "2
/// selected", and buttons that act on those keys. Buttons that do not fit move into the menu "⋯".
class ResultBar final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultBar)

public:
    enum class Source { Cluster, Past, Snapshot };

    ResultBar(Source source, QWidget *parent);

    /// Makes this the bar of a folder. Its buttons then trigger these actions, and are available when they
    /// are.
    void useActions(const QHash<ResultAction, QAction *> &actions);
    /// Puts `link` at the end of the bar, where it stays visible.
    void addLink(QPushButton &link);
    void setScope(const ResultScope &scope);
    [[nodiscard]] const ResultScope &scope() const { return m_scope; }
    /// Sets the reason why writes are refused, which disables Delete. Empty = writes are allowed.
    void setWriteRefusal(const QString &refusal);
    /// Why the action is not available; empty when it is.
    [[nodiscard]] QString refusalOf(ResultAction action) const;

signals:
    void requested(etcdscope::ResultAction action);
    void actionAvailabilityChanged();
    void selectAllRequested();
    /// The menu "⋯" is about to open, and a receiver may add to it.
    void moreMenuAboutToShow(QMenu &menu);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QString titleOf(ResultAction action) const;
    [[nodiscard]] QString scopeTitle() const;
    void fillMoreMenu(QMenu &menu);
    void updateButtons();
    void hideOverflowingButtons();

    const Source m_source;
    ResultScope m_scope;
    QHash<ResultAction, QAction *> m_actions; // empty for search results
    QString m_writeRefusal;
    QLabel *m_label;
    QPushButton *m_selectAll;
    QList<std::pair<ResultAction, QPushButton *>> m_buttons;
    QWidget *m_more = nullptr;
    QPushButton *m_link = nullptr;
};

} // namespace etcdscope
