// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/finder.h"

#include <QByteArrayList>
#include <QFrame>
#include <QPointer>

#include <vector>

class QAction;
class QLabel;
class QLineEdit;
class QStandardItem;
class QStandardItemModel;
class QTreeView;

namespace etcdscope {

/// A list of actions in which the user searches by typing. Finders add other things to it, such as keys. Each
/// kind is a group; the group with the best match comes first, and so does the best match in a group. Until
/// the user types, the commands that were last chosen here come first.
///
/// The palette is a child of its window and not a window itself, so that it has the same position on every
/// platform. Escape, a click outside and the loss of the focus close it. Then the focus returns to where it
/// was.
class CommandPalette final : public QFrame
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CommandPalette)

public:
    explicit CommandPalette(QWidget *window);

    /// Shows the palette with these actions. Disabled actions come last, with the reason, and cannot be
    /// chosen. The finders are borrowed; they search for what the user types.
    void open(const QList<QAction *> &actions, const QList<Finder *> &finders = {});

signals:
    /// The user has chosen an action. The palette is closed and the focus is back where it was.
    void chosen(QAction *action);
    /// The same for something that this finder found. It is opened after this signal.
    void foundChosen(etcdscope::Finder *finder);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    struct Group
    {
        int rank = 0; // of its best row
        QString title;
        std::vector<QList<QStandardItem *>> rows;
    };

    void place();
    void textChanged(const QString &text);
    void fill();
    [[nodiscard]] QList<QAction *> recentActions() const;
    [[nodiscard]] Group matchingActions(const QList<QAction *> &actions, const QString &title) const;
    [[nodiscard]] Group matchesOf(Finder &finder) const;
    void selectFirstAvailable();
    void choose();
    void close();
    void endSearch();
    [[nodiscard]] bool passOnToList(int key);

    QLineEdit *m_field;
    QTreeView *m_list;
    QLabel *m_nothing;
    QStandardItemModel *m_model;
    QList<QPointer<QAction>> m_actions;
    QList<QPointer<Finder>> m_finders;
    QByteArrayList m_recentIds; // of the chosen actions, the newest first
    QPointer<QWidget> m_focusBefore;
    bool m_hasMoved = false; // the user has selected a row
};

} // namespace etcdscope
