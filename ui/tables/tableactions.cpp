// SPDX-License-Identifier: Apache-2.0
#include "ui/tables/tableactions.h"

#include "core/base/background.h"
#include "core/edit/keyspace.h"
#include "core/values/secret.h"
#include "core/values/secretrules.h"
#include "ui/tables/rowsheet.h"
#include "ui/tables/tablemodel.h"
#include "ui/tables/tableview.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/storetext.h"
#include "ui/values/exittext.h"
#include "ui/values/objecttext.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/commandoffer.h"
#include "ui/workspace/sheetstack.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QHeaderView>
#include <QKeySequence>
#include <QMenu>
#include <QModelIndex>
#include <QPoint>

#include <functional>
#include <numeric>
#include <vector>

namespace etcdscope {

namespace {

/// Whether the editor of this cell would show a secret that the table masks.
bool hasMaskedSecret(const TableModel &model, const QModelIndex &cell)
{
    const TableRow *const row = model.rowAt(cell);
    const SecretRules *const secrets = row ? model.contents()->layout.rules.secrets().get() : nullptr;
    if (!secrets)
        return false;
    const QByteArray text = cell.data(Qt::EditRole).toString().toUtf8();
    return secrets->maskedField(row->entry.key, model.columns().value(cell.column()).path.join('.'), text) !=
           text;
}

} // namespace

TableActions::TableActions(const Parts &parts, ActionRegistry &registry)
    : QObject(&parts.view)
    , m_parts(parts)
    , m_stager(parts.keys)
{
    const auto add = [&](const QByteArray &id, const QString &text, const QKeySequence &key,
                         const std::function<void()> &act = {}) {
        QAction *const action = registry.add(&parts.view, {.id = "table." + id,
                                                           .text = text,
                                                           .group = tr("Table"),
                                                           .effect = ActionRegistry::Effect::Reads});
        if (!key.isEmpty())
            parts.view.bindKey(key, action);
        action->setData(key);
        if (act)
            connect(action, &QAction::triggered, this, act);
        m_all += action;
        return action;
    };
    open = add("open", tr("&Open Key"), Qt::Key_Return);
    parts.view.bindKey(Qt::Key_Enter, open);
    m_edit =
        add("edit", tr("&Edit Cell"), Qt::Key_F2, [this] { m_parts.view.edit(m_parts.view.currentIndex()); });
    newRow = add("new", tr("&New Row…"), Qt::Key_Insert, [this] { startRow(); });
    newRow->setIcon(glyphIcon(Glyph::Add));
    m_remove = add("delete", tr("Stage &Deletion"), {}, [this] { stage({RowStager::Edit::Kind::Remove}); });
    m_undo = add("undo", tr("&Undo Staging"), Qt::CTRL | Qt::Key_Z, [this] {
        m_parts.keys.pending().undoStaging();
        emit noted(tr("Staging undone"));
    });
    m_redo = add("redo", tr("&Redo Staging"), Qt::CTRL | Qt::SHIFT | Qt::Key_Z,
                 [this] { m_parts.keys.pending().redoStaging(); });
    for (QAction *const action : {m_undo, m_redo})
        offerCommand({action == m_undo ? SharedCommand::Undo : SharedCommand::Redo, &parts.view, action,
                      [action] { return UndoStep{action->isEnabled() ? tr("Staging") : QString()}; }});
#ifdef Q_OS_WIN
    parts.view.bindKey(Qt::CTRL | Qt::Key_Y, m_redo);
#endif
    add("copy", tr("&Copy Rows"), Qt::CTRL | Qt::Key_C, [this] { copy(TableFormat::Tabs); });
    m_copyCell = add("copyValue", tr("Copy Field V&alue"), {}, [this] { copyCell(); });
    add("copyCsv", tr("Copy Rows as CS&V"), {}, [this] { copy(TableFormat::Csv); });
    add("copyJson", tr("Copy Rows as &JSON"), {}, [this] { copy(TableFormat::Json); });
    add("copyMarkdown", tr("Copy Rows as &Markdown"), {}, [this] { copy(TableFormat::Markdown); });
    add("sort", tr("&Sort by This Column"), {}, [this] { sortBy(m_parts.view.currentIndex().column()); });
    subfolders = add("subfolders", tr("&Include Subfolders"), {});
    subfolders->setCheckable(true);

    connect(parts.view.horizontalHeader(), &QHeaderView::sectionClicked, this, &TableActions::sortBy);
    connect(&parts.view, &TableView::refused, this,
            [this](const QAction *action) { warn(ActionRegistry::reasonOf(action)); });
    connect(&parts.view, &TableView::doubleClicked, this,
            [this] { (m_edit->isEnabled() ? m_edit : open)->trigger(); });
    connect(&parts.view, &QWidget::customContextMenuRequested, this, [this](const QPoint &place) {
        auto *const menu = new QMenu(&m_parts.view);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        if (m_parts.view.selectionModel()->hasSelection())
            emit menuOpening(*menu);
        QMenu *const own = menu->isEmpty() ? menu : new QMenu(tr("Table"), menu);
        if (own != menu)
            menu->insertMenu(menu->insertSeparator(menu->actions().constFirst()), own);
        for (QAction *const action : std::as_const(m_all)) { // with their keys, which are no shortcuts
            if (action != subfolders)
                own->addAction(action->text() + u'\t' +
                                   action->data().value<QKeySequence>().toString(QKeySequence::NativeText),
                               action, &QAction::trigger)
                    ->setEnabled(action->isEnabled());
        }
        own->addAction(subfolders);
        menu->popup(m_parts.view.viewport()->mapToGlobal(place));
    });
    connectEdits();
}

void TableActions::connectEdits()
{
    const auto editOf = [this](const QModelIndex &cell, const QString &text) {
        return RowStager::Edit{.layout = m_parts.model.contents()->layout,
                               .path = m_parts.model.columns()[cell.column()].path,
                               .typed = text.toUtf8(),
                               .isText = m_parts.model.kindOf(cell.column()) == Datum::Kind::Text};
    };
    connect(&m_parts.model, &TableModel::cellEdited, this,
            [this, editOf](const QModelIndex &cell, const QString &text) { stage(editOf(cell, text)); });
    connect(&m_parts.view, &TableView::cellTextChanged, this,
            [this, editOf](const QModelIndex &cell, const QString &text) {
                if (const TableRow *const row = m_parts.model.rowAt(cell); row && !row->isFolder()) {
                    RowStager::Edit edit = editOf(cell, text);
                    edit.rows = {row->entry};
                    m_stager.backUp(std::move(edit));
                }
            });
    connect(&m_parts.view, &TableView::editingChanged, &m_stager, &RowStager::dropBackup);
    connect(&m_stager, &RowStager::refused, this,
            [this](const RowStager::Refusal &refusal, const RowStager::Edit &edit) {
                refuse(edit, refusalText(refusal, edit.layout));
            });
    connect(&m_stager, &RowStager::staged, this, [this](qint64 rows, qint64 indexRows, bool isNewRow) {
        if (isNewRow)
            m_parts.sheets.closeSheet();
        else if (m_parts.sheets.message().severity() == Severity::Warning)
            m_parts.sheets.message().dismiss();
        const QString staged =
            rows == 0 ? tr("Nothing was changed") : tr("%Ln row(s) staged", nullptr, int(rows));
        emit noted(indexRows == 0 ? staged
                                  : tr("%1, and %2 in indexes").arg(staged, formatNumber(indexRows)));
    });
}

void TableActions::refresh()
{
    const QModelIndex current = m_parts.view.selectedCell();
    const TableRow *const row = m_parts.model.rowAt(current);
    const QString hidden = m_parts.view.isVisible() ? QString() : tr("No table is open.");
    const bool isCurrentSelected = row && current == m_parts.view.currentIndex();
    const bool isField = m_parts.model.columns().value(current.column()).kind == TableColumn::Kind::Field;
    const bool isKeyOfFolder = row && row->keyOfColumn(m_parts.model.columns().value(current.column()).path);
    const Stage &staged = m_parts.keys.stage();
    open->setText(row && row->isFolder() ? tr("&Open Folder") : tr("&Open Key"));
    for (QAction *const action : std::as_const(m_all)) {
        const bool edits = action == m_edit || action == m_remove;
        const bool needsCurrent = action == m_edit || action == open || action == m_copyCell;
        const bool lacksRow = needsCurrent ? !isCurrentSelected : action == m_remove && !row;
        const bool changes = edits || action == newRow;
        ActionRegistry::setUnavailableIf(
            action,
            {{!hidden.isEmpty(), hidden},
             {changes && !m_parts.keys.store().features().changes, unchangeableText()},
             {edits && m_parts.table.filtering() > FolderTable::Filtering::Begun, whyRowsAreUnknown()},
             {lacksRow, tr("Select a row first.")},
             {action == m_copyCell && (!isField || (row && row->isFolder() && !isKeyOfFolder)),
              tr("Select a value cell first.")},
             {edits && row && row->isFolder() && (action == m_remove || !isKeyOfFolder),
              tr("Rename or delete a folder in the tree.")},
             {action == m_edit && !isField, tr("Select a value cell first. To rename a key, use the tree.")},
             {action == m_edit && !(current.flags() & Qt::ItemIsEditable),
              tr("This cell cannot be edited here. Open the key instead.")},
             {action == m_edit && hasMaskedSecret(m_parts.model, current),
              tr("This cell has a masked secret. Open the key, or choose Reveal Secrets.")},
             {action == m_undo && !staged.canUndoLast(),
              tr("Nothing to undo here. To undo an applied change, go to Changes.")},
             {action == m_redo && !staged.canRedo(), tr("Nothing to redo.")},
             {action == subfolders && m_parts.table.scope().isSlot, tr("A slot has no subfolders.")}});
    }
    subfolders->setChecked(m_parts.table.scope().isDeep && !m_parts.table.scope().isSlot);
}

QString TableActions::whyRowsAreUnknown() const
{
    const FolderTable::Filtering filtering = m_parts.table.filtering();
    if (filtering == FolderTable::Filtering::Done)
        return {};
    return filtering == FolderTable::Filtering::Stopped ? tr("The filter was stopped.")
                                                        : tr("The filter was still running.");
}

QString TableActions::whyMatchesAreUnknown() const
{
    const Query shown = m_parts.table.contents()->outcome.shownQuery();
    if (!whyRowsAreUnknown().isEmpty() || !shown.mistake())
        return whyRowsAreUnknown();
    const Query typed(m_parts.table.query().filter); // its places are those in the field
    return tr("The filter is invalid. %1").arg(queryMistakeSentence(typed.mistake() ? typed : shown));
}

void TableActions::stage(RowStager::Edit edit)
{
    if (const QString why = whyRowsAreUnknown(); !why.isEmpty())
        return refuse(edit, tr("Nothing was staged. %1").arg(why));
    const TableContents &table = *m_parts.model.contents();
    const std::vector<int> places = m_parts.view.selectedPlaces();
    if (qsizetype(places.size()) > RowStager::mostRows)
        return refuse(edit, tr("Nothing was staged. At most %1 rows can be changed at once.")
                                .arg(formatNumber(RowStager::mostRows)));
    edit.layout = table.layout;
    for (const int place : places) {
        if (const TableRow &row = *table.rows[table.shown[place]]; !row.isFolder())
            edit.rows.push_back(row.entry);
    }
    m_stager.stage(std::move(edit));
}

void TableActions::startRow()
{
    if (m_parts.sheets.resume())
        return;
    const TableLayout &layout = m_parts.model.contents()->layout;
    const TableRow *row = m_parts.model.rowAt(m_parts.view.currentIndex());
    if (!row && !layout.encoding.isAutomatic())
        row = m_parts.model.rowAt(m_parts.model.index(m_parts.model.rowCount() - 1, 0));
    const Entry example = row ? Entry{row->entry.key, row->value()} : Entry();
    const bool isExample =
        row && !row->isFolder() && !row->cells.empty() && !isAnySecret(example.key, example.value);
    auto *const sheet =
        new RowSheet(m_parts.target, m_parts.keys.store().features(), layout, isExample ? &example : nullptr);
    connect(sheet, &RowSheet::accepted, this, [this, layout](const Entry &made) {
        m_stager.stage({RowStager::Edit::Kind::Create, layout, {made}});
    });
    m_parts.sheets.present(sheet);
}

void TableActions::sortBy(int column)
{
    const TableQuery &query = m_parts.table.query();
    if (const TableColumn sorted = m_parts.model.columns().value(column);
        sorted.kind != TableColumn::Kind::Expiry)
        m_parts.table.setQuery({query.filter, sorted, sorted == query.sorted && !query.isDescending});
    else
        emit noted(tr("TTLs are only loaded for visible rows, so they cannot be sorted"));
}

/// Without a selection, all rows are copied.
void TableActions::copy(TableFormat format)
{
    std::vector<int> places = m_parts.view.selectedPlaces();
    if (const QString why = places.empty() ? whyMatchesAreUnknown() : whyRowsAreUnknown(); !why.isEmpty())
        return warn(tr("Nothing was copied. %1").arg(why));
    if (places.empty()) {
        places.resize(m_parts.model.rowCount());
        std::iota(places.begin(), places.end(), 0);
    }
    inBackground(
        this,
        [table = m_parts.model.contents(), places, format] {
            const std::optional<TableText> written = tableText(*table, places, format);
            return std::pair(written, written ? QString::fromUtf8(written->text) : QString());
        },
        [this](const auto &copied) {
            const auto &[written, text] = copied;
            if (!written)
                return warn(tr("Nothing was copied. The rows exceed 64 MiB."));
            if (written->rows == 0)
                return warn(tr("Nothing was copied. Only the rows of keys can be copied."));
            QString note = tr("%Ln row(s) copied", nullptr, written->rows);
            if (written->formulas > 0)
                note = tr("%1. An apostrophe keeps %Ln cell(s) from running as a formula", nullptr,
                          written->formulas)
                           .arg(note);
            emit noted(copyValues(text, written->exit, note));
        });
}

void TableActions::copyCell()
{
    const QModelIndex cell = m_parts.view.currentIndex();
    inBackground(
        this,
        [table = m_parts.model.contents(), place = cell.row(),
         path = m_parts.model.columns()[cell.column()].path] { return cellText(*table, place, path); },
        [this](const TableText &copied) {
            if (copied.rows == 0)
                return warn(tr("Nothing was copied. This row has no such field."));
            emit noted(copyValues(QString::fromUtf8(copied.text), copied.exit, tr("Value copied")));
        });
}

void TableActions::refuse(const RowStager::Edit &edit, const QString &reason)
{
    warn(reason);
    if (edit.kind == RowStager::Edit::Kind::SetField)
        m_parts.view.reopenCell(QString::fromUtf8(edit.typed));
}

void TableActions::warn(const QString &text)
{
    m_parts.sheets.message().showMessage(Severity::Warning, text);
    if (!m_parts.view.isVisible()) // an edit can be refused after the user has left the table
        Workspace::say(&m_parts.view, text);
}

QString TableActions::refusalText(const RowStager::Refusal &refusal, const TableLayout &layout)
{
    const QString name = layout.nameOf(refusal.key).left(100);
    if (refusal.reading)
        return tr("Nothing was staged. %1").arg(errorSentence(*refusal.reading));
    if (refusal.breaksObject && refusal.encoding)
        return tr("Nothing was staged for row %1. %2").arg(name, ObjectText::refusal(*refusal.encoding));
    if (refusal.isPending)
        return PendingText::stagingBlockedSentence(refusal.key);
    if (refusal.isRenamed)
        return tr("Nothing was staged. Apply the staged rename of %1 first.").arg(name);
    if (refusal.encoding && refusal.encoding->problem == DecodingProblem::NotANumber)
        return tr("Nothing was staged. “%1” is not a number. Write numbers like 1500 or 1.5.")
            .arg(refusal.encoding->detail);
    if (refusal.encoding && refusal.encoding->step.isEmpty() &&
        refusal.encoding->problem != DecodingProblem::NotABoolean &&
        refusal.encoding->problem != DecodingProblem::NotAnInteger)
        return tr("Nothing was staged. This field of %1 is not a string (%2). To make it one, use quotation "
                  "marks.")
            .arg(name, DecodingText::problem(*refusal.encoding));
    if (refusal.encoding)
        return tr("Nothing was staged. In row %1: %2.").arg(name, DecodingText::problem(*refusal.encoding));
    if (refusal.key.startsWith(layout.scope.prefix) || slotOf(refusal.key).isEmpty())
        return tr("Nothing was staged. The row %1 exists already.").arg(name);
    return tr("Nothing was staged. The index in slot %1 has “%2” for another row.")
        .arg(slotNumber(refusal.key))
        .arg(shortName(refusal.key.mid(2)));
}

} // namespace etcdscope
