// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/lists/groupedlist.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/workspace.h"

#include <QIcon>
#include <QKeySequence>
#include <QList>
#include <QTimer>
#include <QWidget>

#include <functional>

class QAction;
class QHideEvent;
class QKeyEvent;
class QShowEvent;
class QPushButton;

namespace etcdscope {

class EmptyView;
class FilterField;
class FrameRow;
class ListAndPage;
class MessageBar;
class ReadingLine;
class Session;
class TextFilter;
class WriteTarget;

/// The frame of a workspace with a live list on the left, and the selected thing on the right. It
/// calls updateRows() and updateCells() only while it is visible.
class ListWorkspace : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ListWorkspace)

public:
    [[nodiscard]] QString title() const override { return m_look.title; }
    void focusFirst() override;
    void showItem(const Destination &destination) override;
    void fillLocation(Location &location) const override;
    void showLocation(const Location &location) override;

signals:
    /// See GroupedList::chosen().
    void rowChosen();

protected:
    /// All texts are translated.
    struct Look
    {
        QByteArray
            id; ///< as WorkspaceSpec::id; the object names of parts and the ids of actions begin with it
        QString title;
        QString filter;   ///< "Find a lease by its key or ID"
        QString unchosen; ///< "No lease selected"
        QString unchosenText;
        QList<GroupedList::Column> columns;
        bool isCompact = false; ///< a narrow list with one line in a row, beside a wide page
    };

    /// `session` and `registry` are borrowed and must outlive the workspace.
    ListWorkspace(Look look, Session &session, ActionRegistry &registry, QWidget *parent);

    [[nodiscard]] virtual ListCell cell(const QByteArray &id, int column) const = 0;
    /// Gives the list its groups, and says what an empty list means.
    virtual void updateRows() = 0;
    /// False while rows are still being loaded or searched.
    [[nodiscard]] virtual bool hasAllRows() const = 0;
    /// Updates the page and the actions. Called after updateRows(), after a choice, and twice a second: one
    /// clock for all rows. Also called once when the workspace is hidden.
    virtual void updateCells() = 0;
    void rowsChanged();
    void cellsChanged();

    QAction *addCommand(const char *verb, const QString &text, ActionRegistry::Effect effect,
                        const std::function<void()> &act, const QList<QKeySequence> &shortcuts = {});
    /// `main` gets a button beside the filter, and is what the button of nothing() does. These actions need
    /// no selected row, so every page offers them.
    void setHeadActions(QAction *main, const QList<QAction *> &more);
    /// Lays out the pane of the list; call it once. The parts may be null.
    void frameList(QWidget *api, QWidget *facts, QWidget *footer);
    /// Shows the page of the selected row; null = nothing is selected. The workspace takes the page.
    void setPage(QWidget *page);
    /// Selects this row, now or when it appears.
    void selectSoon(const QByteArray &id);

    [[nodiscard]] WriteTarget &target() const { return *m_target; }
    [[nodiscard]] GroupedList &list() const { return *m_list; }
    [[nodiscard]] EmptyView &nothing() const { return *m_nothing; }
    /// Says above the list why it may be incomplete; empty = nothing. Returns the button if it is new.
    QPushButton *showDoubt(const QString &text, const QString &button = {});
    [[nodiscard]] SheetStack &sheets() const { return *m_sheets; }
    [[nodiscard]] const TextFilter &filter() const;

    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildLayout();

    const Look m_look;
    const QString m_name;
    ActionRegistry &m_registry;
    WriteTarget *m_target;
    FrameRow *m_head;
    FilterField *m_filter;
    ReadingLine *m_reading = nullptr;
    MessageBar *m_doubt;
    GroupedList *m_list;
    EmptyView *m_nothing;
    EmptyView *m_unchosen;
    SheetStack *m_sheets;
    QWidget *m_left = nullptr;
    ListAndPage *m_parts = nullptr;
    QWidget *m_page = nullptr;
    QByteArray m_wanted;
    QTimer m_clock;
};

} // namespace etcdscope
