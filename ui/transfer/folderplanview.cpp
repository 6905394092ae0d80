// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/folderplanview.h"

#include "core/base/printable.h"
#include "ui/edit/values/exittext.h"
#include "ui/text/format.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/style/palette.h"

#include <QCheckBox>
#include <QStringList>

#include <algorithm>
#include <functional>

namespace etcdscope {

namespace {

// The list shows at most this many files to overwrite, and as many files without a key.
constexpr qsizetype maxPlannedFiles = 1'000;

/// The number of rows for `paths`, including a last row such as "and 5 more" if there are too many.
qsizetype rowsOfPlanned(const QByteArrayList &paths)
{
    return std::min(paths.size(), maxPlannedFiles + 1);
}

} // namespace

FolderPlanView::FolderPlanView(QWidget *parent)
    : QWidget(parent)
    , m_note(new NoteLine(Glyph::Warning, QStringLiteral("exportPlan"), this))
    , m_files(new GroupedList({{tr("File")}, {tr("Action"), 26}}, GroupedList::Lines::One,
                              std::bind_front(&FolderPlanView::cell, this), this))
    , m_deletes(new QCheckBox(tr("&Delete orphaned files"), this))
{
    m_files->setObjectName(QStringLiteral("exportFiles"));
    m_files->setAccessibleName(tr("Files"));
    m_files->setHeaderHidden(true);
    m_deletes->setObjectName(QStringLiteral("exportDelete"));
    QVBoxLayout *const column = newColumn(this, 4);
    for (QWidget *const part : QList<QWidget *>{m_note, m_files, m_deletes})
        column->addWidget(part);
    connect(m_deletes, &QCheckBox::toggled, m_files, &GroupedList::refresh);
    connect(m_deletes, &QCheckBox::toggled, this, &FolderPlanView::deleteOptionToggled);
}

void FolderPlanView::showPlan(const FolderPlan &plan, const QString &folder)
{
    constexpr int maxShownRows = 5;
    m_plan = plan;
    m_deletes->setChecked(false);
    m_deletes->setVisible(!plan.unmatched.isEmpty() && plan.mayDelete);
    QStringList sentences{tr("%1 is not empty.").arg(folder)};
    if (plan.created > 0)
        sentences += tr("%Ln file(s) will be created.", nullptr, int(plan.created));
    if (!plan.replaced.isEmpty())
        sentences +=
            tr("%Ln file(s) with other content will be overwritten.", nullptr, int(plan.replaced.size()));
    if (plan.writes() == 0)
        sentences += tr("No file needs to be written.");
    if (!plan.unmatched.isEmpty())
        sentences += tr("There is no key for %Ln file(s).", nullptr, int(plan.unmatched.size()));
    if (plan.expiring > 0)
        sentences +=
            tr("%Ln expiring key(s) will be skipped, and count as missing.", nullptr, int(plan.expiring));
    if (!plan.mayDelete)
        sentences += tr("The keys come from a damaged database. No file is deleted, and the folder will not "
                        "tell the salvaged keys from the others.");
    if (plan.exit.exposedSecretValueCount() > 0)
        sentences += exitText(plan.exit);
    sentences += tr("Changes to files cannot be undone here.");
    m_note->setText(sentences.join(u' '));
    const int rows = int(rowsOfPlanned(plan.replaced) + rowsOfPlanned(plan.unmatched));
    m_files->setNumberedRows(size_t(rows));
    m_files->refresh();
    m_files->setFixedHeight(std::min(rows, maxShownRows) * listRowHeight(fontMetrics()));
}

bool FolderPlanView::deletesUnmatchedFiles() const
{
    return m_deletes->isChecked();
}

ListCell FolderPlanView::cell(const QByteArray &row, int column) const
{
    const bool isReplaced = row.toInt() < rowsOfPlanned(m_plan.replaced);
    const QByteArrayList &paths = isReplaced ? m_plan.replaced : m_plan.unmatched;
    const qsizetype place = row.toInt() - (isReplaced ? 0 : rowsOfPlanned(m_plan.replaced));
    if (column == 0 && place == maxPlannedFiles)
        return {.text = tr("and %1 more").arg(formatNumber(paths.size() - place)), .tone = Tone::Muted};
    if (column == 0)
        return {.text = printable(paths.value(place)), .isFixed = true};
    if (isReplaced)
        return {.text = tr("will be overwritten"), .tone = Tone::Changed};
    return deletesUnmatchedFiles() ? ListCell{.text = tr("no key, will be deleted"), .tone = Tone::Removed}
                                   : ListCell{.text = tr("no key, will be kept"), .tone = Tone::Muted};
}

QString FolderPlanView::outcomeText(const FolderPlan &plan)
{
    QStringList sentences{plan.written > 0 ? tr("Wrote %Ln file(s).", nullptr, int(plan.written))
                                           : tr("No file needed to be written.")};
    if (plan.deleted > 0)
        sentences += tr("Deleted %Ln file(s).", nullptr, int(plan.deleted));
    if (const qint64 kept = plan.unmatched.size() - plan.deleted; kept > 0)
        sentences += tr("Kept %Ln file(s) without a key.", nullptr, int(kept));
    // Keys can disappear between comparing and writing only in a store without revisions, such as v2.
    if (const qint64 gone = plan.writes() - plan.written; gone > 0)
        sentences += tr("Skipped %Ln key(s) that disappeared during the export.", nullptr, int(gone));
    if (plan.skipped > 0)
        sentences += tr("Skipped %Ln link(s) or special file(s).", nullptr, int(plan.skipped));
    if (plan.directories > 0)
        sentences += tr("Skipped %Ln empty directories.", nullptr, int(plan.directories));
    return sentences.join(u' ');
}

QString FolderPlanView::unfinishedText(const FolderPlan &plan)
{
    if (plan.written + plan.deleted == 0)
        return tr("No file was changed.");
    QStringList sentences{
        tr("Files written: %1 of %2.").arg(formatNumber(plan.written), formatNumber(plan.writes()))};
    if (plan.deleted > 0)
        sentences += tr("Deleted %Ln file(s).", nullptr, int(plan.deleted));
    sentences += tr("No file is partly written. Export again to complete the folder.");
    return sentences.join(u' ');
}

} // namespace etcdscope
