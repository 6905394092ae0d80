// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QVBoxLayout>
#include <QWidget>

class QAction;
class QPushButton;
class QToolButton;

namespace etcdscope {

class FactsLabel;
class FrameRow;
class KeyLabel;

/// The frame for the page of a selected thing: its name with a menu, a row of facts, the body, and buttons.
/// Actions are borrowed.
class ItemPage : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ItemPage)

protected:
    /// The object names of its parts begin with `name`. `shown`, if given, has a button in the head, and
    /// `more` are in its menu.
    ItemPage(const QString &name, QAction *shown, const QList<QAction *> &more);

    [[nodiscard]] KeyLabel &heading() const { return *m_heading; }
    [[nodiscard]] FactsLabel &facts() const { return *m_facts; }
    [[nodiscard]] QVBoxLayout &body() const { return *m_body; }
    /// See newBackButton().
    void addBackButton(QAction *action);
    /// Adds a button to the head, before the others.
    QToolButton *addHeadButton(QAction *action);
    /// Adds a button at the bottom, after the others.
    QPushButton *addButton(QAction *action);
    /// For a page that has hidden all of its buttons.
    void setFooterVisible(bool isVisible);

private:
    FrameRow *m_head;
    KeyLabel *m_heading;
    FactsLabel *m_facts;
    QVBoxLayout *m_body;
    FrameRow *m_buttons;
};

/// Makes a button for a head row, with the icon and the words of the action.
[[nodiscard]] QToolButton *newHeadButton(QAction *action, QWidget *parent);
/// Makes the button with three dots. `words` are its name for the user.
[[nodiscard]] QToolButton *newMoreButton(const QString &objectName, const QString &words,
                                         const QList<QAction *> &actions, QWidget *parent);
/// Makes a button that gives the focus to `parent` and triggers the action. It has the action's words, and
/// says the same reason when it is not available.
[[nodiscard]] QPushButton *newActionButton(QAction *action, QWidget *parent);

} // namespace etcdscope
