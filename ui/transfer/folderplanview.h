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

/// Says what an export would do to the files that a folder has already, and asks whether those without a key
/// are deleted. The object names of its parts are "exportPlan", "exportFiles" and "exportDelete".
class FolderPlanView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderPlanView)

public:
    explicit FolderPlanView(QWidget *parent);

    /// Deleting is not chosen afterwards.
    void present(const FolderPlan &plan, const QString &folder);
    [[nodiscard]] bool deletes() const;
    [[nodiscard]] bool changesFiles() const { return m_plan.writes() > 0 || deletes(); }

    /// What a finished export has done to the folder, and what the files lack.
    [[nodiscard]] static QString outcome(const FolderPlan &plan);
    /// The state of the folder after an export that was stopped or has failed.
    [[nodiscard]] static QString unfinished(const FolderPlan &plan);

signals:
    /// The user has chosen whether to delete.
    void changed();

private:
    [[nodiscard]] ListCell cell(const QByteArray &row, int column) const;

    NoteLine *m_note;
    GroupedList *m_files;
    QCheckBox *m_deletes;
    FolderPlan m_plan;
};

} // namespace etcdscope
