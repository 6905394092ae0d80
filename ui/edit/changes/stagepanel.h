// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stage.h"
#include "ui/edit/review/reviewpage.h"

#include <QWidget>

class QLabel;

namespace etcdscope {

class GroupedList;
class KeySpace;
class LineCache;
class Link;
class MessageBar;
class SheetStack;
class WriteTarget;

/// The list of all staged changes. It also gives a ReviewPage their differences, with what settles a
/// conflict.
class StagePanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StagePanel)

public:
    /// All are borrowed.
    StagePanel(Link &link, WriteTarget &target, SheetStack &sheets, QWidget *parent);

    /// Shows the stage as it is now.
    void refresh();
    void fill(ReviewPage &review);
    void addHeadButton(QWidget *button);
    void setFirstInHead(QWidget &part);
    [[nodiscard]] GroupedList &list() const { return *m_list; }
    void selectFirstObstacle();
    /// Takes a change out. The selection goes on to its neighbour.
    void drop(const QByteArray &key);
    /// Calls PendingChanges::unstage(). `bar` says what became of the changes, and offers Undo.
    static void unstageAndReport(KeySpace &keys, MessageBar &bar,
                                 const std::function<bool(const StagedChange &)> &test);

private:
    [[nodiscard]] ListCell cell(const QByteArray &key, int column) const;
    [[nodiscard]] Denial denialOf(const StagedChange &change) const;
    [[nodiscard]] ReviewItem item(const SharedChange &change);
    void addConflict(ReviewItem &item, const SharedChange &change);
    void settle(const SharedChange &change, const QByteArray &value);
    void resolve(const Write &write);
    void acceptTheirs(const QByteArray &key);
    void askForTimeToLive();

    KeySpace &m_keys;
    WriteTarget &m_target;
    SheetStack &m_sheets;
    FrameRow *m_head;
    CutLabel *m_title;
    LineCache *m_lines;
    GroupedList *m_list;
    QLabel *m_hint;
    StagedChanges m_all;
    StagedChanges m_rows; // without the new names of renamings
};

} // namespace etcdscope
