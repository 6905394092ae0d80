// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/tablepanel.h"

#include "core/apps/definitions/apprules.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/exittext.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/edit/values/valuereader.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/tables/tablemodel.h"
#include "ui/keys/tables/tablequeryline.h"
#include "ui/keys/tables/tabletools.h"
#include "ui/keys/tables/tableview.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/stagedproblems.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QItemSelectionModel>
#include <QLabel>
#include <QShowEvent>
#include <QSizePolicy>
#include <QSplitter>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// A table compares a pattern with the names in its folder, while other pages compare it with whole keys.
QueryText queryForOtherPages(const Query &query)
{
    QueryText text = query.text();
    QString &pattern = text.pattern.text;
    if (text.pattern.kind == KeyPattern::Kind::Wildcard && !pattern.startsWith(u'*') &&
        !pattern.startsWith(u'/'))
        pattern.prepend(u'*');
    return text;
}

bool mayHaveSubfolders(KeySpace &keys, const QByteArray &prefix)
{
    const KeyIndex &index = keys.index();
    const auto folder = index.findDirectory(prefix);
    if (!folder || !keys.feed().isComplete())
        return true;
    for (int row = 0; row < index.rowCount(*folder); ++row) {
        if (index.row(*folder, row).isDirectory())
            return true;
    }
    return false;
}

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

TablePanel::TablePanel(KeySpace &keys, QWidget *parent)
    : RowPanel(keys, new TableModel(keys, nullptr), QStringLiteral("table"), parent)
    , m_table(keys)
    , m_tools(new TableTools(m_table, keys.preferences(), *m_filter, this))
    , m_line(new TableQueryLine(m_table, *m_filter, this))
    , m_progress(new NoteLine(Glyph::Information, QStringLiteral("tableProgress"), this))
    , m_indexNote(new NoteLine(Glyph::GoTo, QStringLiteral("tableIndex"), this))
    , m_problems(new StagedProblems(keys, QStringLiteral("table"), this))
    , m_model(qobject_cast<TableModel *>(m_view->model()))
    , m_name(new CutLabel(this))
    , m_format(plainLabel({}, this))
    , m_secret(new SecretButton(QStringLiteral("table"), this))
    , m_value(new ValueReader(this))
{
    m_table.setPaused(true);
    buildLayout();
    connectParts();
}

void TablePanel::buildLayout()
{
    auto *const halves = new QSplitter(Qt::Vertical, this);
    halves->addWidget(m_view);
    halves->addWidget(m_preview = makePreview());
    halves->setCollapsible(0, false);
    halves->setSizes({3'000, 1'000});
    halves->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_preview->hide();
    framePage(*this, {.facts = m_line,
                      .content = halves,
                      .notes = {m_message, m_indexNote, m_progress, m_staged, m_problems}});
}

QWidget *TablePanel::makePreview()
{
    auto *const preview = new QWidget(this);
    auto *const head = new FrameRow(FrameRow::Kind::Section, preview);
    m_name->setObjectName(QStringLiteral("tableRowName"));
    m_name->setFont(monospaceFont());
    head->parts().addWidget(m_name, 1);
    head->parts().addWidget(m_format);
    head->parts().addWidget(m_secret);
    connect(m_secret, &SecretButton::maskingChanged, this, &TablePanel::showValue);
    m_value->setObjectName(QStringLiteral("tableValue"));
    m_value->setAccessibleName(tr("Row value"));
    m_value->setFrameShape(QFrame::NoFrame);
    m_value->setMinimumHeight(listRowHeight(fontMetrics()));
    framePage(*preview, {.header = head, .content = m_value});
    connect(m_value, &CodeEditor::loaded, this, [this] {
        const DecodedValue &value = m_value->decoded().value;
        m_format->setText(value.layers.isEmpty() ? QString()
                                                 : tr("%1, %2").arg(formatName(encodingName(value.encoding)),
                                                                    formatSize(value.layers[0].size())));
        m_value->setPlaceholderText(value.error ? DecodingText::notDecoded(*value.error) : QString());
    });
    return preview;
}

void TablePanel::connectParts()
{
    connect(&m_table, &FolderTable::changed, this, &TablePanel::refresh);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &TablePanel::showCurrent);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TablePanel::showCurrent);
    connect(m_view, &TableView::clickEnded, this, &TablePanel::showCurrent);
    // An edit is based on the row as the user saw it when the edit began.
    connect(m_view, &TableView::editingChanged, this,
            [this](bool isEditing) { m_table.setPaused(isEditing || !isVisible()); });
    connect(m_filter, &QueryField::queryChanged, this, [this] {
        AppRules::setProblemsWanted(m_keys, this, m_filter->query().uses(QuerySubject::Kind::Problem));
    });
    connect(m_line, &TableQueryLine::allKeysRequested, this, [this] {
        const QueryText query = queryForOtherPages(m_table.contents()->outcome.shownQuery());
        Workspace::lead(this, ToResults{query, m_keys.store().api()});
    });
    connect(m_progress, &NoteLine::linkClicked, this, [this] {
        focusRows();
        std::function<void()>{m_progressLink}();
    });
    connect(&m_stager, &RowStager::indexesChanged, this, &TablePanel::sayIndexes);
    connect(m_indexNote, &NoteLine::linkClicked, this, &TablePanel::followIndex);
}

void TablePanel::open(const TableScope &scope)
{
    if (scope.prefix == m_table.scope().prefix && scope.isSlot == m_table.scope().isSlot)
        return;
    m_message->dismiss();
    m_view->commitCell();
    m_awaited.clear();
    m_table.open(scope);
    m_problems->setPrefix(scope.prefix);
    if (scope.isSlot)
        m_stager.lookForIndexes();
}

void TablePanel::selectKeys(const QByteArrayList &keys)
{
    m_awaited = keys;
    m_opensAwaited = false;
    refresh();
}

void TablePanel::includeSubfolders(bool includes)
{
    m_view->commitCell();
    const TableQuery query = m_table.query();
    m_table.open({.prefix = m_table.scope().prefix, .isDeep = includes});
    m_table.setQuery(query);
}

void TablePanel::sortBy(const TableColumn &column, bool isDescending)
{
    m_table.setQuery({m_table.query().filter, column, isDescending});
}

void TablePanel::sortByColumn(int column)
{
    const TableQuery &query = m_table.query();
    if (const TableColumn sorted = m_model->columns().value(column); sorted.kind != TableColumn::Kind::Expiry)
        sortBy(sorted, sorted == query.sorted && !query.isDescending);
    else
        emit statusMessageRequested(tr("TTLs are only loaded for visible rows, so they cannot be sorted"));
}

void TablePanel::openCell(const QModelIndex &cell)
{
    const TableRow &row = *m_model->rowAt(cell);
    const Entry *const ofCell = row.keyOfColumn(m_model->columns()[cell.column()].path);
    const Entry entry = ofCell ? *ofCell : row.entry;
    emit entry.kind == Entry::Kind::Directory ? folderRequested(entry.key) : keyRequested(entry.key);
}

QString TablePanel::whyNotEditable(const QModelIndex &cell) const
{
    if (!m_keys.store().features().changes)
        return unchangeableText();
    if (hasMaskedSecret(*m_model, cell))
        return tr("This cell has a masked secret. Open the key, or choose Reveal Secrets.");
    return RowPanel::whyNotEditable(cell);
}

RowStager::Edit TablePanel::editOfCell(const QModelIndex &cell, const QString &text) const
{
    return {.layout = m_model->contents()->layout,
            .rows = {m_model->rowAt(cell)->entry},
            .path = m_model->columns()[cell.column()].path,
            .typed = text.toUtf8(),
            .isText = m_model->kindOf(cell.column()) == Datum::Kind::Text};
}

QString TablePanel::addRows(RowStager::Edit &edit, const QModelIndex &, const std::vector<int> &places) const
{
    if (const QString why = whyRowsAreUnknown(); !why.isEmpty())
        return tr("Nothing was staged. %1").arg(why);
    const TableContents &table = *m_model->contents();
    for (const int place : places) {
        if (const TableRow &row = *table.rows[table.shown[place]]; !row.isFolder())
            edit.rows.push_back(row.entry);
    }
    return {};
}

bool TablePanel::stageDeletionWithIndex()
{
    const auto isOfTable = [this](const TableIndex &one) {
        return one.field && one.table == m_table.scope().prefix;
    };
    if (std::ranges::none_of(m_stager.indexes(), isOfTable))
        return false;
    stageForSelection({RowStager::Edit::Kind::Remove, m_model->contents()->layout}, m_view->selectedCell());
    return true;
}

const TableRow *TablePanel::exampleRow() const
{
    const QModelIndex cell = m_view->selectedCell();
    const TableRow *const row =
        m_model->rowAt(cell.isValid() ? cell : m_model->index(m_model->rowCount() - 1, 0));
    return row && !row->cells.empty() && !isAnySecret(row->entry.key, row->value()) ? row : nullptr;
}

QString TablePanel::whyRowsAreUnknown() const
{
    const FolderTable::Filtering filtering = m_table.filtering();
    if (filtering == FolderTable::Filtering::Done)
        return {};
    return filtering == FolderTable::Filtering::Stopped ? tr("The filter was stopped.")
                                                        : tr("The filter was still running.");
}

QString TablePanel::whyMatchesAreUnknown() const
{
    const Query shown = m_table.contents()->outcome.shownQuery();
    if (!whyRowsAreUnknown().isEmpty() || !shown.mistake())
        return whyRowsAreUnknown();
    const Query typed(m_table.query().filter); // its places are those in the field
    return tr("The filter is invalid. %1").arg(queryMistakeSentence(typed.mistake() ? typed : shown));
}

void TablePanel::copyRows(TableFormat format)
{
    const bool isSelected = m_view->selectionModel()->hasSelection();
    if (const QString why = isSelected ? whyRowsAreUnknown() : whyMatchesAreUnknown(); !why.isEmpty())
        return warn(tr("Nothing was copied. %1").arg(why));
    inBackground(
        this,
        [table = m_model->contents(), places = placesToCopy(), format] {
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
            emit statusMessageRequested(copyValues(text, written->exit, note));
        });
}

void TablePanel::copyCell()
{
    const QModelIndex cell = m_view->selectedCell();
    const TableRow *const row = m_model->rowAt(cell);
    const TableColumn column = m_model->columns().value(cell.column());
    if (!row || column.kind != TableColumn::Kind::Field ||
        (row->isFolder() && !row->keyOfColumn(column.path)))
        return warn(tr("Select a value cell first."));
    inBackground(
        this,
        [table = m_model->contents(), place = cell.row(), column] {
            return cellText(*table, place, column.path);
        },
        [this](const TableText &copied) {
            if (copied.rows == 0)
                return warn(tr("Nothing was copied. This row has no such field."));
            emit statusMessageRequested(
                copyValues(QString::fromUtf8(copied.text), copied.exit, tr("Value copied")));
        });
}

/// Transfer knows neither the table's names of keys nor its staged values. So it gets the very rows, where
/// these are all matches and not too many. Otherwise it gets the query, but only if that means the same
/// there: Transfer would find plain text in the folder's own name too, and always searches subfolders.
bool TablePanel::exportMatches()
{
    constexpr size_t maxSingleKeys = 10'000;
    const TableContents &contents = *m_table.contents();
    const Query query = contents.outcome.shownQuery();
    if (!isVisible() || m_table.query().filter.isEmpty())
        return false;
    const auto refuse = [this](const QString &why) {
        warn(tr("Nothing was exported. %1").arg(why));
        return true;
    };
    if (const QString why = whyMatchesAreUnknown(); !why.isEmpty())
        return refuse(why);
    if (query.kind() == Query::Kind::Empty) // only blanks
        return false;
    TransferSource source{&m_keys, m_table.scope().prefix};
    if (m_table.isComplete() && contents.shown.size() <= maxSingleKeys) {
        std::vector<KeyRange> ranges;
        for (const int index : contents.shown) {
            const TableRow &row = *contents.rows[index];
            ranges.push_back(row.isFolder() ? KeyRange::prefix(row.entry.key)
                                            : KeyRange::single(row.entry.key));
        }
        source.selection = KeyRanges(std::move(ranges));
    } else if (query.kind() == Query::Kind::Condition &&
               (m_table.scope().isDeep || !mayHaveSubfolders(m_keys, m_table.scope().prefix))) {
        source.query = query.text();
    } else {
        return refuse(tr("The table is not fully loaded, or more than %1 rows match. Load all rows, or enter "
                         "a query on the Transfer page, which also searches subfolders.")
                          .arg(formatNumber(qint64(maxSingleKeys))));
    }
    if (source.selection.isEmpty() && source.query.isEmpty())
        return refuse(tr("No matching rows."));
    Workspace::lead(
        this, ToTransfer{std::make_shared<TransferRequest>(ExportRequest{source}), m_keys.store().api()});
    return true;
}

void TablePanel::showEvent(QShowEvent *)
{
    m_table.setPaused(false);
}

void TablePanel::hideEvent(QHideEvent *)
{
    m_table.setPaused(true);
    m_message->dismiss();
}

void TablePanel::refresh()
{
    const TableContents &contents = *m_table.contents();
    // Rows of another filter would be taken for the matches of this one.
    const bool hidesRows = m_table.hasFormerFilter() && m_table.filtering() > FolderTable::Filtering::Begun;
    m_model->setContents(hidesRows
                             ? std::make_shared<const TableContents>(TableContents{
                                   .layout = contents.layout, .query = m_table.query(), .keepsPlaces = false})
                             : m_table.contents());
    if (const int place = m_model->contents()->placeOf(m_awaited.value(0)); place >= 0) {
        QItemSelection rows;
        for (const QByteArray &key : std::exchange(m_awaited, {})) {
            const QModelIndex row = m_model->index(m_model->contents()->placeOf(key), 0);
            rows.select(row, row);
        }
        m_view->setCurrentIndex(m_model->index(place, 0));
        m_view->selectionModel()->select(rows,
                                         QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    } else if (!m_awaited.isEmpty() && m_opensAwaited && !m_table.isReading()) {
        emit keyRequested(std::exchange(m_awaited, {}).constFirst());
    }
    m_staged->setText(contents.stagedRows > 0
                          ? tr("%Ln row(s) staged, not written yet.", nullptr, int(contents.stagedRows))
                          : QString(),
                      tr("Review and Apply"));
    sayProgress();
    showCurrent();
}

void TablePanel::sayProgress()
{
    const TableContents &contents = *m_table.contents();
    const auto count = qint64(contents.rows.size());
    const QString read = m_table.total() > count && !m_table.scope().isSlot
                             ? tr("%1 of %2 loaded.").arg(formatNumber(count), formatNumber(m_table.total()))
                             : tr("%1 loaded.").arg(formatNumber(count));
    const auto say = [this](const QString &text, const QString &link = {},
                            const std::function<void()> &act = {}) {
        m_progress->setText(text, link);
        m_progressLink = act;
    };
    if (m_table.filtering() > FolderTable::Filtering::Begun && !m_table.error()) // m_line says it
        say({});
    else if (m_table.error())
        say(tr("Some rows may be outdated or missing. %1").arg(errorSentence(*m_table.error())), tr("Retry"),
            [this] { m_table.retry(); });
    else if (m_table.isReading())
        say(count < 1'000 ? QString() : read, tr("Stop"), [this] { m_table.stopReading(); });
    else if (m_table.canReadMore() && contents.query.filter.isEmpty()) // else m_line says it
        say(tr("%1 Search and sorting cover only these rows.").arg(read), tr("Load All"),
            [this] { m_table.readAll(); });
    else if (!m_table.isComplete() && !m_table.canReadMore())
        say(tr("%1 A table holds at most %2 rows and %3. Search and sorting cover only these rows.")
                .arg(read, formatNumber(FolderTable::most.rows), formatSize(FolderTable::most.bytes)));
    else if (!contents.query.filter.isEmpty() && contents.unsearchedFolders > 0)
        say(tr("The keys in subfolders were not searched."), tr("Include Subfolders"),
            [this] { includeSubfolders(true); });
    else if (m_table.scope().isDeep && !m_table.scope().isSlot)
        say(tr("The keys of all subfolders are included."), tr("This Folder Only"),
            [this] { includeSubfolders(false); });
    else
        say({});
}

void TablePanel::sayIndexes()
{
    QStringList sentences;
    bool isIndex = false;
    for (const TableIndex &index : m_stager.indexes()) {
        const QString field = shortName(index.field.value_or(FieldPath()).join('.'));
        if (index.slot == m_table.scope().prefix) {
            isIndex = true;
            sentences +=
                index.field
                    ? tr("This is an index of slot %1 by “%2”.").arg(slotNumber(index.table)).arg(field)
                    : tr("The values look like keys of slot %1.").arg(slotNumber(index.table));
        } else if (index.table == m_table.scope().prefix) {
            sentences +=
                index.field
                    ? tr("Slot %1 is an index by “%2”. Edits in this table change it too.")
                          .arg(slotNumber(index.slot))
                          .arg(field)
                    : tr("Slot %1 may be an index. Edits do not change it.").arg(slotNumber(index.slot));
        }
    }
    m_indexNote->setText(sentences.mid(0, 4).join(u' '),
                         isIndex && m_view->currentIndex().isValid() ? tr("Go to Row") : QString());
}

void TablePanel::followIndex()
{
    const QList<TableIndex> indexes = m_stager.indexes();
    const auto index = std::ranges::find(indexes, m_table.scope().prefix, &TableIndex::slot);
    const TableRow *const row = m_model->rowAt(m_view->currentIndex());
    if (index == indexes.end() || !row)
        return;
    const QByteArray key = index->table + row->value();
    focusRows();
    open(TableScope::ofSlot(index->table));
    m_awaited = {key};
    m_opensAwaited = true;
}

void TablePanel::showCurrent()
{
    sayIndexes();
    const TableRow *const row = m_model->rowAt(m_view->selectedCell());
    const TableLayout &table = m_model->contents()->layout;
    m_name->setText(row ? table.nameOf(row->entry.key).left(400) : QString());
    const auto previewed = row && !row->isFolder()
                               ? std::optional(std::pair(row->value(), table.encodingOf(row->entry.key)))
                               : std::nullopt;
    m_view->showFooter(*m_preview, previewed.has_value());
    const bool showsAll = m_table.isComplete() && m_model->contents()->query.filter.isEmpty();
    setTextWhileEmpty(*m_view, !showsAll ? QString()
                               : m_keys.store().features().changes
                                   ? tr("There are no keys here. Press Ctrl+N to add one.")
                                   : tr("There are no keys here."));
    const QByteArray key = row ? row->entry.key : QByteArray();
    const bool isOtherKey = std::exchange(m_previewedKey, key) != key;
    if (isOtherKey)
        m_secret->hideValues();
    if (std::exchange(m_previewed, previewed) != previewed || isOtherKey)
        showValue();
}

void TablePanel::showValue()
{
    m_covering.cancel();
    m_value->cancel();
    m_value->setBytes({});
    if (m_previewed)
        m_previewed->second.secrets = m_keys.preferences().rules().secrets();
    if (!m_previewed || m_secret->showsValues() || !mayBeSecret(m_previewed->first, m_previewed->second)) {
        m_secret->setVisible(m_secret->showsValues());
        if (m_previewed)
            m_value->decode(m_previewed->first, m_previewed->second);
        return;
    }
    m_covering = onWorker(
        this, [previewed = *m_previewed] { return maskedValueText(previewed.first, previewed.second); },
        [this](const std::optional<ValueText> &covered) {
            m_secret->setVisible(covered.has_value());
            covered ? m_value->present(*covered) : m_value->decode(m_previewed->first, m_previewed->second);
        });
}

} // namespace etcdscope
