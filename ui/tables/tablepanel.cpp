// SPDX-License-Identifier: Apache-2.0
#include "ui/tables/tablepanel.h"

#include "core/apps/apprules.h"
#include "core/base/onworker.h"
#include "core/edit/keyspace.h"
#include "core/keys/livefeed.h"
#include "core/preferences/preferences.h"
#include "core/values/secret.h"
#include "ui/query/queryfield.h"
#include "ui/tables/tableactions.h"
#include "ui/tables/tablemodel.h"
#include "ui/tables/tablequeryline.h"
#include "ui/tables/tabletools.h"
#include "ui/tables/tableview.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/values/secretbutton.h"
#include "ui/values/valuereader.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/filterfield.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheet.h"
#include "ui/workspace/sheetstack.h"
#include "ui/workspace/stagedproblems.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QApplication>
#include <QFrame>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QItemSelectionModel>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QShowEvent>
#include <QSizePolicy>
#include <QSplitter>
#include <QStringList>
#include <QTimer>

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

} // namespace

TablePanel::TablePanel(KeySpace &keys, WriteTarget &target, ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_table(keys)
    , m_sheets(new SheetStack(QStringLiteral("table"), this))
    , m_tools(new TableTools(m_table, keys.preferences(), this))
    , m_line(new TableQueryLine(m_table, m_tools->filter(), this))
    , m_progress(new NoteLine(Glyph::Information, QStringLiteral("tableProgress"), this))
    , m_indexNote(new NoteLine(Glyph::GoTo, QStringLiteral("tableIndex"), this))
    , m_staged(new NoteLine(Glyph::Changes, QStringLiteral("tableStaged"), this))
    , m_problems(new StagedProblems(keys, QStringLiteral("table"), this))
    , m_model(new TableModel(keys, this))
    , m_view(new TableView(*m_model, this))
    , m_actions(new TableActions({keys, target, m_table, *m_model, *m_view, *m_sheets}, registry))
    , m_name(new CutLabel(this))
    , m_format(plainLabel({}, this))
    , m_secret(new SecretButton(QStringLiteral("table"), this))
    , m_value(new ValueReader(this))
    , m_noValue(makeSentences(QStringLiteral("tableNoValue"), this))
{
    m_table.setPaused(true);
    setFirstFocus(*this, m_view);
    buildLayout();
    connectParts();
}

/// The parts borrow m_table.
TablePanel::~TablePanel()
{
    m_model->blockSignals(true);
    delete m_sheets;
}

void TablePanel::buildLayout()
{
    auto *const halves = new QSplitter(Qt::Vertical, this);
    halves->addWidget(m_view);
    halves->addWidget(m_preview = makePreview());
    halves->setCollapsible(0, false);
    halves->setSizes({3'000, 1'000});
    halves->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    framePage(*this, {.content = m_sheets});
    m_sheets->setPage(newPane(
        {.facts = m_line, .content = halves, .notes = {m_indexNote, m_progress, m_staged, m_problems}},
        this));
}

QWidget *TablePanel::makePreview()
{
    auto *const preview = new QWidget(this);
    preview->setAutoFillBackground(true); // it looks the same without a value
    preview->setBackgroundRole(QPalette::Base);
    auto *const head = new FrameRow(FrameRow::Kind::Section, preview);
    QPushButton *const button = newActionButton(m_actions->open, this);
    setButtonRole(*button, ButtonRole::Link);
    m_name->setObjectName(QStringLiteral("tableRowName"));
    head->parts().addWidget(m_name, 1);
    head->parts().addWidget(m_format);
    head->parts().addWidget(m_secret);
    connect(m_secret, &SecretButton::maskingChanged, this, &TablePanel::showValue);
    head->parts().addWidget(button);
    m_value->setObjectName(QStringLiteral("tableValue"));
    m_value->setAccessibleName(tr("Row value"));
    m_value->setFrameShape(QFrame::NoFrame);
    m_value->setMinimumHeight(listRowHeight(fontMetrics()));
    m_noValue->setAlignment(Qt::AlignCenter);
    m_noValue->setForegroundRole(QPalette::PlaceholderText);
    framePage(*preview, {.header = head, .content = m_value, .empty = m_noValue});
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
    const auto focusRows = [this] { m_view->setFocus(Qt::OtherFocusReason); };
    connect(&m_table, &FolderTable::changed, this, &TablePanel::refresh);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &TablePanel::showCurrent);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TablePanel::showCurrent);
    // An edit is based on the row as the user saw it when the edit began.
    connect(m_view, &TableView::editingChanged, &m_table,
            [this](bool isEditing) { m_table.setPaused(isEditing || !isVisible()); });
    for (const auto signal : {&FilterField::listRequested, &FilterField::left})
        connect(&m_tools->filter(), signal, this, focusRows);
    connect(&m_tools->filter(), &QueryField::queryChanged, this, [this] {
        AppRules::setProblemsWanted(m_keys, this,
                                    m_tools->filter().query().uses(QuerySubject::Kind::Problem));
    });
    connect(&m_tools->filter(), &QLineEdit::returnPressed, this, focusRows);
    connect(m_line, &TableQueryLine::allKeysRequested, this, [this] {
        const QueryText query = queryForOtherPages(m_table.contents()->outcome.shownQuery());
        Workspace::lead(this, ToResults{query, m_keys.store().api()});
    });
    connect(m_sheets, &SheetStack::sheetLeft, this, focusRows);
    for (const auto signal : {&SheetStack::sheetShown, &SheetStack::sheetLeft})
        connect(m_sheets, signal, m_actions, &TableActions::refresh);
    connect(m_progress, &NoteLine::linkClicked, this, [this, focusRows] {
        focusRows();
        std::function<void()>{m_progressLink}();
    });
    connect(&m_actions->stager(), &RowStager::indexesChanged, this, &TablePanel::sayIndexes);
    connect(m_indexNote, &NoteLine::linkClicked, this, &TablePanel::followIndex);
    connect(m_staged, &NoteLine::linkClicked, this,
            [this] { Workspace::lead(this, ToStage{.api = m_keys.store().api()}); });
    connect(m_actions->subfolders, &QAction::triggered, this, &TablePanel::includeSubfolders);
    connect(m_actions->open, &QAction::triggered, this, [this] {
        const TableRow &row = *m_model->rowAt(m_view->currentIndex());
        const Entry *const ofCell = row.keyOfColumn(m_model->columns()[m_view->currentIndex().column()].path);
        const Entry entry = ofCell ? *ofCell : row.entry;
        emit entry.kind == Entry::Kind::Directory ? folderRequested(entry.key) : keyRequested(entry.key);
    });
}

void TablePanel::open(const TableScope &scope)
{
    if (scope.prefix == m_table.scope().prefix && scope.isSlot == m_table.scope().isSlot)
        return;
    if (Sheet *const sheet = m_sheets->sheet()) {
        const QPointer<QWidget> focus = QApplication::focusWidget();
        sheet->putAside();
        if (focus && focus->isVisible())
            focus->setFocus();
    } else if (m_sheets->message().severity() == Severity::Warning) {
        m_sheets->message().dismiss();
    }
    m_view->commitCell();
    m_awaited.clear();
    m_table.open(scope);
    m_problems->setPrefix(scope.prefix);
    if (scope.isSlot)
        m_actions->stager().lookForIndexes();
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

void TablePanel::focusFilter()
{
    m_tools->filter().setFocus(Qt::ShortcutFocusReason);
    m_tools->filter().selectAll();
}

int TablePanel::unstagedEditCount() const
{
    return m_actions->stager().editsUnderWay() + (m_view->hasEditedCell() ? 1 : 0);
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
        m_sheets->message().showMessage(Severity::Warning, tr("Nothing was exported. %1").arg(why));
        return true;
    };
    if (const QString why = m_actions->whyMatchesAreUnknown(); !why.isEmpty())
        return refuse(why);
    if (query.kind() == Query::Kind::Empty) // only blanks
        return false;
    const auto request = std::make_shared<TransferRequest>(
        TransferRequest{TransferRequest::Kind::Export, &m_keys, m_table.scope().prefix});
    if (m_table.isComplete() && contents.shown.size() <= maxSingleKeys) {
        std::vector<KeyRange> ranges;
        for (const int index : contents.shown) {
            const TableRow &row = *contents.rows[index];
            ranges.push_back(row.isFolder() ? KeyRange::prefix(row.entry.key)
                                            : KeyRange::single(row.entry.key));
        }
        request->selection = KeyRanges(std::move(ranges));
    } else if (query.kind() == Query::Kind::Condition &&
               (m_table.scope().isDeep || !mayHaveSubfolders(m_keys, m_table.scope().prefix))) {
        request->query = query.text();
    } else {
        return refuse(tr("The table is not fully loaded, or more than %1 rows match. Load all rows, or enter "
                         "a query on the Transfer page, which also searches subfolders.")
                          .arg(formatNumber(qint64(maxSingleKeys))));
    }
    if (request->selection.isEmpty() && request->query.isEmpty())
        return refuse(tr("No matching rows."));
    Workspace::lead(this, ToTransfer{request, m_keys.store().api()});
    return true;
}

void TablePanel::showEvent(QShowEvent *)
{
    m_table.setPaused(false);
    m_actions->refresh();
}

void TablePanel::hideEvent(QHideEvent *)
{
    m_table.setPaused(true);
    if (!m_sheets->sheet() && m_sheets->message().severity() == Severity::Warning)
        m_sheets->message().dismiss();
    QTimer::singleShot(0, m_actions, &TableActions::refresh); // the view is hidden after its parent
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
    for (const TableIndex &index : m_actions->stager().indexes()) {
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
    const QList<TableIndex> indexes = m_actions->stager().indexes();
    const auto index = std::ranges::find(indexes, m_table.scope().prefix, &TableIndex::slot);
    const TableRow *const row = m_model->rowAt(m_view->currentIndex());
    if (index == indexes.end() || !row)
        return;
    const QByteArray key = index->table + row->value();
    m_view->setFocus(Qt::OtherFocusReason);
    open(TableScope::ofSlot(index->table));
    m_awaited = {key};
    m_opensAwaited = true;
}

void TablePanel::showCurrent()
{
    m_actions->refresh();
    sayIndexes();
    const TableRow *const row = m_model->rowAt(m_view->selectedCell());
    const TableLayout &table = m_model->contents()->layout;
    m_preview->setVisible(m_model->contents()->folders < qint64(m_model->contents()->rows.size()));
    m_name->setFont(row ? monospaceFont() : font());
    m_name->setForegroundRole(row ? QPalette::WindowText : QPalette::PlaceholderText);
    m_name->setText(row ? table.nameOf(row->entry.key).left(400) : tr("Select a row to see its value."));
    const auto previewed = row && !row->isFolder()
                               ? std::optional(std::pair(row->value(), table.encodingOf(row->entry.key)))
                               : std::nullopt;
    m_value->setVisible(previewed.has_value());
    m_noValue->setVisible(!previewed);
    m_noValue->setText(row ? tr("Press Enter to see the keys in this folder.") : QString());
    const bool showsAll = m_table.isComplete() && m_model->contents()->query.filter.isEmpty();
    setTextWhileEmpty(*m_view, !showsAll ? QString()
                               : m_actions->newRow->isEnabled()
                                   ? tr("There are no keys here. Press Insert to add one.")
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
