// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/folderwriter.h"

#include <QString>
#include <QWidget>

class QCheckBox;

namespace etcdscope {

class GroupedList;
class NoteLine;
struct ListCell;

/// Shows what an export would do to a folder's existing files, and lets the user choose whether to delete
/// files without a key. Its parts have the object names "exportPlan", "exportFiles" and "exportDelete".
class FolderPlanView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderPlanView)

public:
    explicit FolderPlanView(QWidget *parent);

    /// Shows the plan, and unchecks the box for deleting files.
    void showPlan(const FolderPlan &plan, const QString &folder);
    [[nodiscard]] bool deletesUnmatchedFiles() const;
    [[nodiscard]] bool changesFiles() const { return m_plan.writes() > 0 || deletesUnmatchedFiles(); }

    [[nodiscard]] static QString outcomeText(const FolderPlan &plan);
    [[nodiscard]] static QString unfinishedText(const FolderPlan &plan);

signals:
    void deleteOptionToggled();

private:
    [[nodiscard]] ListCell cell(const QByteArray &row, int column) const;

    NoteLine *m_note;
    GroupedList *m_files;
    QCheckBox *m_deletes;
    FolderPlan m_plan;
};

} // namespace etcdscope
