// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/rowpanel.h"

#include "core/edit/writes/keyspace.h"
#include "ui/edit/values/objecttext.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/tables/rowmodel.h"
#include "ui/keys/tables/tableview.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/workspace.h"

#include <QHeaderView>

#include <numeric>

namespace etcdscope {

RowPanel::RowPanel(KeySpace &keys, RowModel *model, const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_stager(keys)
    , m_view(new TableView(*model, this))
    , m_filter(new QueryField(this))
    , m_message(new MessageBar(this))
    , m_staged(new NoteLine(Glyph::Changes, name + QLatin1String("Staged"), this))
{
    model->setParent(this);
    setFirstFocus(*this, m_view);
    m_message->setObjectName(name + QLatin1String("Message"));
    m_filter->setObjectName(name + QLatin1String("Filter"));
    m_filter->setAccessibleName(tr("Search rows"));
    m_filter->setPlaceholderText(tr("Filter, e.g. port > 5"));
    m_filter->setMinimumWidth(100);
    connect(m_filter, &FilterField::left, this, &RowPanel::focusRows);
    connect(m_filter, &QLineEdit::returnPressed, this, &RowPanel::focusRows);
    connect(m_filter, &FilterField::listRequested, this, [this] { m_view->setFocus(Qt::TabFocusReason); });
    connect(m_view->horizontalHeader(), &QHeaderView::sectionClicked, this, &RowPanel::sortByColumn);
    connect(m_view, &TableView::openRequested, this, &RowPanel::openCell);
    connect(m_view, &TableView::editRequested, this, &RowPanel::editCell);
    connect(m_view, &TableView::doubleClicked, this, [this](const QModelIndex &cell) {
        whyNotEditable(cell).isEmpty() ? editCell() : openCell(cell);
    });
    connect(m_staged, &NoteLine::linkClicked, this,
            [this] { Workspace::lead(this, ToStage{.api = m_keys.store().api()}); });
    connectEdits(*model);
}

/// An open cell editor reports its end while the view is destroyed, and the subclass is gone by then.
RowPanel::~RowPanel()
{
    m_view->model()->disconnect(this);
    m_view->selectionModel()->disconnect(this);
    m_view->disconnect(this);
    delete m_view; // before its model
}

void RowPanel::connectEdits(const RowModel &model)
{
    connect(&model, &RowModel::cellEdited, this, [this](const QModelIndex &cell, const QString &text) {
        stageForSelection(editOfCell(cell, text), cell);
    });
    connect(m_view, &TableView::cellTextChanged, this, [this](const QModelIndex &cell, const QString &text) {
        m_stager.backUp(editOfCell(cell, text));
    });
    connect(m_view, &TableView::editingChanged, &m_stager, &RowStager::dropBackup);
    connect(&m_stager, &RowStager::refused, this,
            [this](const RowStager::Refusal &refusal, const RowStager::Edit &edit) {
                refuse(edit, refusalText(refusal, edit.layout));
            });
    connect(&m_stager, &RowStager::staged, this, [this](qint64 rows, qint64 indexRows) {
        m_message->dismiss();
        const QString staged =
            rows == 0 ? tr("Nothing was changed") : tr("%Ln row(s) staged", nullptr, int(rows));
        emit statusMessageRequested(
            indexRows == 0 ? staged : tr("%1, and %2 in indexes").arg(staged, formatNumber(indexRows)));
    });
}

int RowPanel::unstagedEditCount() const
{
    return m_stager.editsUnderWay() + (m_view->hasEditedCell() ? 1 : 0);
}

QString RowPanel::whyNotEditable(const QModelIndex &cell) const
{
    return cell.flags().testFlag(Qt::ItemIsEditable)
               ? QString()
               : tr("This cell cannot be edited here. Open the key instead.");
}

void RowPanel::editCell()
{
    const QModelIndex cell = m_view->currentIndex();
    if (const QString why = whyNotEditable(cell); !why.isEmpty())
        return warn(why);
    m_view->edit(cell);
}

void RowPanel::stageForSelection(RowStager::Edit edit, const QModelIndex &cell)
{
    std::vector<int> places = m_view->selectedPlaces();
    if (!std::ranges::binary_search(places, cell.row()))
        places = {cell.row()};
    if (std::ssize(places) > RowStager::mostRows)
        return refuse(edit, tr("Nothing was staged. At most %1 rows can be changed at once.")
                                .arg(formatNumber(RowStager::mostRows)));
    edit.rows.clear();
    const QString why = addRows(edit, cell, places);
    why.isEmpty() ? m_stager.stage(std::move(edit)) : refuse(edit, why);
}

std::vector<int> RowPanel::placesToCopy() const
{
    std::vector<int> places = m_view->selectedPlaces();
    if (places.empty()) {
        places.resize(m_view->model()->rowCount());
        std::iota(places.begin(), places.end(), 0);
    }
    return places;
}

void RowPanel::focusRows()
{
    m_view->setFocus(Qt::OtherFocusReason);
}

void RowPanel::refuse(const RowStager::Edit &edit, const QString &reason)
{
    warn(reason);
    if (edit.kind == RowStager::Edit::Kind::SetField)
        m_view->reopenCell(QString::fromUtf8(edit.typed));
}

void RowPanel::warn(const QString &text)
{
    m_message->showMessage(Severity::Warning, text);
    if (!isVisible()) // an edit can be refused after the user has left the table
        Workspace::say(this, text);
}

QString RowPanel::refusalText(const RowStager::Refusal &refusal, const TableLayout &layout)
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
