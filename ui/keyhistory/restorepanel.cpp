// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/restorepanel.h"

#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/values/valuechangeview.h"
#include "ui/widgets/columnpolicy.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/headersort.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/rowtable.h"
#include "ui/widgets/taborder.h"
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
#include <QSplitter>

#include <optional>

#include <algorithm>

namespace etcdscope {

RestorePanel::RestorePanel(KeySpace &present, QWidget *parent)
    : QWidget(parent)
    , m_present(present)
    , m_model(new RestoreModel(present.preferences(), present.feed().clock(), this))
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_buttons(new FrameRow(FrameRow::Kind::Actions, this))
    , m_all(new QCheckBox(tr("All"), this))
    , m_title(new CutLabel(this))
    , m_table(new RowTable(*m_model, {0, 0, 0, 0}, this))
    , m_view(new ValueChangeView(QStringLiteral("past"), this))
    , m_stage(new QPushButton(this))
{
    m_all->setObjectName(QStringLiteral("restoreAll"));
    m_title->setObjectName(QStringLiteral("restoreTitle"));
    m_table->setObjectName(QStringLiteral("restoreTable"));
    m_table->setAccessibleName(tr("Changed keys"));
    ColumnPolicy &columns = *ColumnPolicy::of(*m_table);
    columns.setRule(RestoreModel::KeyColumn, {.min = 30, .max = ColumnRule::unlimited});
    columns.setRule(RestoreModel::ThenColumn, {.min = 20, .max = ColumnRule::unlimited});
    columns.setRule(RestoreModel::NowColumn, {.min = 20, .max = ColumnRule::unlimited});
    columns.setRule(RestoreModel::WrittenColumn, {.min = 34, .priority = 0});
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addAction(columns.menu().menuAction());
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    explainFixedOrder(*m_table->horizontalHeader(), tr("These rows are always in the order of their keys."));
    m_stage->setObjectName(QStringLiteral("restoreStage"));
    m_stage->setToolTip(tr("Nothing is written until you apply it in Changes."));
    makeBold(m_title);
    setButtonRole(*m_stage, ButtonRole::Main);
    m_head->parts().addWidget(m_title, 1);
    m_head->parts().addWidget(m_all);
    auto *const parts = new QSplitter(Qt::Vertical, this);
    parts->addWidget(m_table);
    parts->addWidget(m_view);
    parts->setSizes({2'000, 3'000});
    auto *const refusal = new CutLabel(this);
    refusal->setText(m_present.store().features().changes ? QString() : unchangeableText());
    m_buttons->parts().addWidget(refusal, 1);
    m_buttons->parts().addWidget(m_stage);
    framePage(*this, {.header = m_head, .content = parts, .footer = m_buttons});

    connect(m_model, &QAbstractItemModel::dataChanged, this, &RestorePanel::countTicks);
    connect(m_model, &QAbstractItemModel::modelReset, this, &RestorePanel::countTicks);
    connect(m_all, &QCheckBox::clicked, this, [this](bool isOn) { m_model->tickAll(isOn); });
    connect(m_stage, &QPushButton::clicked, this, &RestorePanel::stage);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &row) {
                if (row.isValid() && m_model->changes()[row.row()].key != m_key)
                    showKey(m_model->changes()[row.row()].key);
            });
    connect(m_table, &QAbstractItemView::activated, this,
            [this](const QModelIndex &row) { emit activated(PastChange(m_model->changes()[row.row()])); });
    setFirstFocus(*this, m_table);
}

void RestorePanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    // In a low panel the list gets all the room, because neither part could be read beside the other.
    constexpr int linesForBoth = 15;
    m_view->setVisible(height() >= linesForBoth * fontMetrics().height());
}

void RestorePanel::addFilter(QWidget *control)
{
    m_head->parts().insertWidget(m_head->parts().indexOf(m_all), control);
}

void RestorePanel::addButton(QWidget *button)
{
    m_buttons->parts().insertWidget(m_buttons->parts().indexOf(m_stage), button);
}

void RestorePanel::showChanges(const PastChanges &changes)
{
    m_unnamedDeletions = changes.unnamedDeletions;
    m_model->setChanges(changes.keys);
    const QList<PastChange> &rows = m_model->changes();
    showKey(changeOf(rows, m_key) || rows.isEmpty() ? m_key : rows.first().key);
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

void RestorePanel::showKey(const QByteArray &key)
{
    m_key = key;
    const PastChange *const change = changeOf(m_model->changes(), key);
    if (!change) {
        m_table->selectionModel()->clear();
        return m_view->showNothing(tr("No key selected"));
    }
    if (const int row = int(placeOf(m_model->changes(), key)); m_table->currentIndex().row() != row)
        m_table->setCurrentIndex(m_model->index(row, 0));
    showPastChange(*change);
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
    m_title->setText(countsText());
    const qsizetype tickable = m_model->tickableCount();
    m_all->setChecked(ticked > 0 && ticked >= tickable);
    m_all->setEnabled(tickable > 0);
    m_stage->setEnabled(ticked > 0 && m_present.store().features().changes);
    m_stage->setText(ticked == 0 ? tr("Restore…") : tr("Restore %Ln Key(s)…", nullptr, ticked));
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
