// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/restorepanel.h"

#include "core/preferences/preferences.h"
#include "ui/keyhistory/pasttree.h"
#include "ui/keylist/keybrowser.h"
#include "ui/tables/apppanel.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/values/valuechangeview.h"
#include "ui/widgets/columnpolicy.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/fullwidthbutton.h"
#include "ui/widgets/headersort.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/rowtable.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAbstractItemModel>
#include <QAbstractItemView>
#include <QCheckBox>
#include <QHBoxLayout>
#include <QItemSelectionModel>
#include <QMenu>
#include <QModelIndex>
#include <QPushButton>
#include <QResizeEvent>
#include <QSplitter>

#include <optional>
#include <vector>

#include <algorithm>

namespace etcdscope {

RestorePanel::RestorePanel(KeySpace &present, RestoreModel::Wording wording, QWidget *parent)
    : QWidget(parent)
    , m_present(present)
    , m_model(new RestoreModel(wording, present.preferences(), present.feed().clock(), this))
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, this))
    , m_all(new QCheckBox(tr("All"), this))
    , m_title(new CutLabel(this))
    , m_selected(new QPushButton(tr("Check Only Selected"), this))
    , m_table(new RowTable(*m_model, QList{0, 26, 26, 26}.first(m_model->columnCount()), this))
    , m_view(new ValueChangeView(QStringLiteral("past"), this))
    , m_stage(new QPushButton(this))
{
    m_all->setObjectName(QStringLiteral("restoreAll"));
    m_title->setObjectName(QStringLiteral("restoreTitle"));
    m_selected->setObjectName(QStringLiteral("restoreSelected"));
    m_selected->setToolTip(tr("Keys and folders selected in the tree"));
    m_table->setObjectName(QStringLiteral("restoreTable"));
    const bool isHistory = wording == RestoreModel::Wording::History;
    m_table->setAccessibleName(isHistory ? tr("Changed keys") : tr("Restore preview"));
    ColumnPolicy &columns = *ColumnPolicy::of(*m_table);
    columns.setRule(0, {.min = 24, .max = ColumnRule::unlimited});
    columns.setRule(RestoreModel::NowColumn, {.min = 26, .priority = 0});
    if (isHistory) {
        columns.setRule(RestoreModel::ThenColumn, {.min = 20, .max = ColumnRule::unlimited});
        columns.setRule(RestoreModel::NowColumn, {.min = 20, .max = ColumnRule::unlimited});
        columns.setRule(RestoreModel::WrittenColumn, {.min = 34, .priority = 0});
    }
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addAction(columns.menu().menuAction());
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    explainFixedOrder(*m_table->horizontalHeader(), tr("These rows are always in the order of their keys."));
    m_stage->setObjectName(QStringLiteral("restoreStage"));
    makeBold(m_title);
    setButtonRole(*m_selected, ButtonRole::Link);
    setButtonRole(*m_stage, ButtonRole::Main);
    m_head->parts().addWidget(m_title, 1);
    m_head->parts().addWidget(m_selected);
    m_head->parts().addWidget(m_all);
    if (isHistory)
        m_selected->hide();
    else
        m_view->addTool(new FullWidthButton(this));
    auto *const parts = new QSplitter(Qt::Vertical, this);
    parts->addWidget(m_table);
    parts->addWidget(m_view);
    parts->setSizes({2'000, 3'000});
    auto *const promise = new CutLabel(this);
    promise->setText(m_present.store().features().changes
                         ? tr("Nothing is written until you apply it in Changes.")
                         : unchangeableText());
    m_buttons->parts().addWidget(promise, 1);
    m_buttons->parts().addWidget(m_stage);
    framePage(*this, {.header = m_head, .content = parts, .footer = m_buttons});

    connect(m_model, &QAbstractItemModel::dataChanged, this, &RestorePanel::countTicks);
    connect(m_model, &QAbstractItemModel::modelReset, this, &RestorePanel::countTicks);
    connect(m_all, &QCheckBox::clicked, this,
            [this](bool isOn) { m_model->tickIf([isOn](const Write &) { return isOn; }); });
    connect(m_selected, &QPushButton::clicked, this, &RestorePanel::tickSelected);
    connect(m_stage, &QPushButton::clicked, this, &RestorePanel::stage);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &row) {
                if (!row.isValid() || m_model->changes()[row.row()].key == m_key)
                    return;
                const QByteArray key = m_model->changes()[row.row()].key;
                if (m_tree)
                    m_tree->browser().reveal(key);
                showKey(key);
            });
    connect(m_table, &QAbstractItemView::activated, this,
            [this](const QModelIndex &row) { emit activated(PastChange(m_model->changes()[row.row()])); });
    setTree(nullptr);
}

void RestorePanel::addFilter(QWidget *control)
{
    m_head->parts().insertWidget(m_head->parts().indexOf(m_all), control);
}

void RestorePanel::addFilterLine(QWidget *line)
{
    static_cast<QBoxLayout *>(layout())->insertWidget(layout()->indexOf(m_head) + 1, line);
}

void RestorePanel::addButton(QWidget *button)
{
    m_buttons->parts().insertWidget(m_buttons->parts().indexOf(m_stage), button);
}

void RestorePanel::focusList()
{
    m_table->setFocus(Qt::OtherFocusReason);
}

void RestorePanel::setTree(PastTree *tree)
{
    m_reading.cancel();
    delete std::exchange(m_app, nullptr);
    m_view->show();
    m_tree = tree;
    m_model->setChanges({});
    m_title->setText(tr("Comparing with the current revision…"));
    m_view->showNothing({});
    if (!tree)
        return;
    KeyBrowser *const browser = &tree->browser();
    connect(browser, &KeyBrowser::targetChanged, this, [this](const KeyTarget &target) {
        showKey(target.isKey() ? target.bytes : QByteArray());
        if (target.isDirectory())
            showFolder(target.bytes);
    });
    connect(browser, &KeyBrowser::keyActivated, this, &RestorePanel::showKey);
    connect(browser, &KeyBrowser::keyTyped, this, [this, browser](const QByteArray &key) {
        if (m_tree->keys().index().find(key) ||
            !browser->openFolder(directoryNamed(key, m_present.index().separator()))) {
            browser->reveal(key);
            showKey(key);
        }
        browser->focusList();
    });
}

void RestorePanel::showChanges(const Result<PastChanges> &changes)
{
    if (!changes) {
        m_title->setText(tr("Not compared"));
        return emit noted(
            changes.error().kind == ErrorKind::TooLarge
                ? tr("Too many keys have changed to compare them at once. Choose a later revision, or open "
                     "the history of a smaller folder.")
                : tr("The keys could not be compared with the current revision. %1")
                      .arg(errorText(changes.error())));
    }
    m_unnamedDeletions = changes->unnamedDeletions;
    m_model->setChanges(changes->keys);
    const QList<PastChange> &rows = m_model->changes();
    if (rows.isEmpty() && m_tree)
        m_title->setText(tr("No changes since this revision"));
    const bool keepsKey = m_tree ? !m_key.isEmpty() : changeOf(rows, m_key) != nullptr;
    if (!m_view->isHidden())
        showKey(keepsKey || rows.isEmpty() ? m_key : rows.first().key);
}

void RestorePanel::showChange(const PastChange &change)
{
    const Write &write = change.rollback->write;
    const qint64 leaseNow = write.expected ? write.expected->lease.stored() : 0;
    const QString title = !write.valueAfter() || write.leaseAfter() == leaseNow
                              ? tr("%1 · restore preview").arg(shortName(write.key))
                          : write.leaseAfter() == 0
                              ? tr("%1 · restoring removes its lease").arg(shortName(write.key))
                              : tr("%1 · restoring attaches it to lease %2")
                                    .arg(shortName(write.key), leaseText(write.leaseAfter()));
    m_view->present(title, write.expected ? std::optional(write.expected->value) : std::nullopt,
                    write.valueAfter(), m_model->encodingOf(write.key));
}

/// Without the old value there is no diff, so it shows the present value alone.
void RestorePanel::showPastChange(const PastChange &change)
{
    QString title = shortName(change.key) + u' ' + RestoreModel::markOf(change);
    if (change.isOldValueKnown() && !change.rollback)
        title = tr("%1 · lock keys cannot be rolled back").arg(title);
    const std::optional<QByteArray> now = change.now ? std::optional(change.now->value) : std::nullopt;
    const std::optional<QByteArray> then = change.then ? std::optional(change.then->value) : std::nullopt;
    if (now || then)
        m_view->present(title, change.isOldValueKnown() ? then : now, now, m_model->encodingOf(change.key));
    else
        m_view->showNothing(title, tr("Its value was lost in a compaction."));
}

void RestorePanel::showFolder(const QByteArray &folder)
{
    if (!m_app) {
        m_app = new AppPanel(m_tree->keys(), true, this);
        auto *const parts = static_cast<QSplitter *>(m_view->parentWidget());
        parts->addWidget(m_app);
        parts->setSizes({2'000, 3'000, 6'000});
        connect(m_app, &AppPanel::titleChanged, this, [this] {
            m_view->setVisible(m_app->title().isEmpty());
            m_app->setVisible(m_view->isHidden());
        });
        connect(m_app, &AppPanel::folderRequested, &m_tree->browser(), &KeyBrowser::openFolder);
        connect(m_app, &AppPanel::keyRequested, &m_tree->browser(), &KeyBrowser::reveal);
    }
    m_app->open(folder);
}

void RestorePanel::showKey(const QByteArray &key)
{
    if (m_app)
        m_app->open({});
    m_key = key;
    m_reading.cancel();
    if (const PastChange *const change = changeOf(m_model->changes(), key)) {
        if (const int row = int(placeOf(m_model->changes(), key)); m_table->currentIndex().row() != row)
            m_table->setCurrentIndex(m_model->index(row, 0));
        return m_model->wording() == RestoreModel::Wording::History ? showPastChange(*change)
                                                                    : showChange(*change);
    }
    m_table->selectionModel()->clear();
    m_view->showNothing(key.isEmpty() || !m_tree ? tr("No key selected") : QString());
    if (key.isEmpty() || !m_tree)
        return;
    m_reading = m_tree->keys().store().get(key);
    m_reading.then(this, [this](const Result<ReadResult> &read) {
        if (read && read->entry)
            m_view->present(tr("%1 · past value").arg(shortName(m_key)), read->entry->value,
                            read->entry->value, m_model->encodingOf(m_key));
        else
            m_view->showNothing(shortName(m_key),
                                read ? tr("This key did not exist then.") : errorText(read.error()));
    });
}

void RestorePanel::tickSelected()
{
    std::vector<KeyRange> ranges;
    for (const BulkPart &part : m_tree->browser().selection().parts)
        ranges.push_back(part.range);
    m_model->tickIf([key = m_key, chosen = KeyRanges(ranges)](const Write &write) {
        return chosen.isEmpty() ? write.key == key
                                : write.wanted != Write::Wanted::Gone && chosen.contains(write.key);
    });
}

QString RestorePanel::countsText() const
{
    using enum PastChange::Kind;
    const auto count = [this](PastChange::Kind kind) {
        return qint64(std::ranges::count(m_model->changes(), kind, &PastChange::kind));
    };
    // Nobody knows whether a key without a name would match the filter.
    const bool isExact = m_model->isFiltered() ? m_unnamedDeletions == 0 : m_unnamedDeletions.has_value();
    const qint64 deleted = count(Deleted) + (isExact ? *m_unnamedDeletions : 0);
    const QString known =
        (isExact ? tr("%1 created · %2 changed · %3 deleted")
                 : tr("%1 created · %2 changed · %3 or more deleted"))
            .arg(formatNumber(count(Created)), formatNumber(count(Changed)), formatNumber(deleted));
    const qint64 uncertain = count(MaybeCreated);
    return uncertain == 0 ? known : tr("%1 · %2 uncertain").arg(known, formatNumber(uncertain));
}

void RestorePanel::countTicks()
{
    const int ticked = int(m_model->ticked().size());
    const bool isHistory = m_model->wording() == RestoreModel::Wording::History;
    if (isHistory)
        m_title->setText(countsText());
    else if (m_model->rowCount() > 0)
        m_title->setText(m_present.store().features().changes
                             ? tr("Restore %1 of %Ln changed key(s)", nullptr, m_model->rowCount())
                                   .arg(formatNumber(ticked))
                             : tr("Changed since: %1").arg(keysText(m_model->rowCount())));
    const qsizetype tickable = m_model->tickableCount();
    m_all->setChecked(ticked > 0 && ticked >= tickable);
    m_all->setEnabled(tickable > 0);
    m_selected->setEnabled(m_model->rowCount() > 0);
    m_stage->setEnabled(ticked > 0 && m_present.store().features().changes);
    if (isHistory)
        m_stage->setText(ticked == 0 ? tr("Stage Rollback")
                                     : tr("Stage Rollback of %Ln Key(s)", nullptr, ticked));
    else
        m_stage->setText(ticked == 0 ? tr("Stage") : tr("Stage %Ln Key(s)", nullptr, ticked));
}

void RestorePanel::stage()
{
    const StagedChanges ticked = m_model->ticked();
    StagedChanges changes = ticked;
    const qint64 leftOut = m_present.pending().addUnstaged(changes);
    if (leftOut == 0)
        return Workspace::lead(this, ToStage{.api = m_present.store().api()});
    QString text =
        tr("Staged %1.").arg(keysText(changes.size())) + u' ' + PendingText::skippedKeysSentence(leftOut);
    if (const auto skipped = std::ranges::mismatch(ticked, changes).in1; skipped != ticked.end()) {
        showKey((*skipped)->write.key);
        text += u' ' + tr("The first is selected.");
    }
    emit noted(text);
}

} // namespace etcdscope
