// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/restorepanel.h"

#include "core/preferences/preferences.h"
#include "ui/keyhistory/pasttree.h"
#include "ui/keyhistory/restoremodel.h"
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
#include <QModelIndex>
#include <QPushButton>
#include <QResizeEvent>
#include <QSplitter>

#include <optional>
#include <vector>

namespace etcdscope {

RestorePanel::RestorePanel(KeySpace &present, QWidget *parent)
    : QWidget(parent)
    , m_present(present)
    , m_model(new RestoreModel(present.preferences(), this))
    , m_all(new QCheckBox(tr("All"), this))
    , m_title(new CutLabel(this))
    , m_selected(new QPushButton(tr("Check Only Selected"), this))
    , m_table(new RowTable(*m_model, {0, 26, 26}, this))
    , m_view(new ValueChangeView(QStringLiteral("past"), this))
    , m_stage(new QPushButton(this))
{
    m_all->setObjectName(QStringLiteral("restoreAll"));
    m_title->setObjectName(QStringLiteral("restoreTitle"));
    m_selected->setObjectName(QStringLiteral("restoreSelected"));
    m_selected->setToolTip(tr("Keys and folders selected in the tree"));
    m_table->setObjectName(QStringLiteral("restoreTable"));
    m_table->setAccessibleName(tr("Restore preview"));
    ColumnPolicy &columns = *ColumnPolicy::of(*m_table);
    columns.setRule(0, {.min = 24, .max = ColumnRule::unlimited});
    columns.setRule(RestoreModel::NowColumn, {.min = 26, .priority = 0});
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_stage->setObjectName(QStringLiteral("restoreStage"));
    makeBold(m_title);
    setButtonRole(*m_selected, ButtonRole::Link);
    setButtonRole(*m_stage, ButtonRole::Main);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().addWidget(m_title, 1);
    head->parts().addWidget(m_selected);
    head->parts().addWidget(m_all);
    m_view->addTool(new FullWidthButton(this));
    auto *const parts = new QSplitter(Qt::Vertical, this);
    parts->addWidget(m_table);
    parts->addWidget(m_view);
    parts->setSizes({2'000, 3'000});
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    auto *const promise = new CutLabel(this);
    promise->setText(m_present.store().features().changes
                         ? tr("Nothing is written until you apply it in Changes.")
                         : unchangeableText());
    buttons->parts().addWidget(promise, 1);
    buttons->parts().addWidget(m_stage);
    framePage(*this, {.header = head, .content = parts, .footer = buttons});

    connect(m_model, &QAbstractItemModel::dataChanged, this, &RestorePanel::countTicks);
    connect(m_model, &QAbstractItemModel::modelReset, this, &RestorePanel::countTicks);
    connect(m_all, &QCheckBox::clicked, this,
            [this](bool isOn) { m_model->tickIf([isOn](const Write &) { return isOn; }); });
    connect(m_selected, &QPushButton::clicked, this, &RestorePanel::tickSelected);
    connect(m_stage, &QPushButton::clicked, this, &RestorePanel::stage);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &row) {
                const SharedChange change = m_model->changes().value(row.row());
                if (!change || change->write.key == m_key)
                    return;
                m_tree->browser().reveal(change->write.key);
                showKey(change->write.key);
            });
    setTree(nullptr);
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

void RestorePanel::showChanges(const Result<StagedChanges> &changes)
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
    m_model->setChanges(*changes);
    if (changes->isEmpty())
        m_title->setText(tr("No changes since this revision"));
    if (!m_view->isHidden())
        showKey(m_key.isEmpty() && !changes->isEmpty() ? changes->first()->write.key : m_key);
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
    if (const SharedChange change = changeOf(m_model->changes(), key)) {
        const Write &write = change->write;
        if (const int row = int(placeOf(m_model->changes(), key)); m_table->currentIndex().row() != row)
            m_table->setCurrentIndex(m_model->index(row, 0));
        const qint64 leaseNow = write.expected ? write.expected->lease.stored() : 0;
        const QString title = !write.valueAfter() || write.leaseAfter() == leaseNow
                                  ? tr("%1 · restore preview").arg(shortName(key))
                              : write.leaseAfter() == 0
                                  ? tr("%1 · restoring removes its lease").arg(shortName(key))
                                  : tr("%1 · restoring attaches it to lease %2")
                                        .arg(shortName(key), leaseText(write.leaseAfter()));
        return m_view->present(title, write.expected ? std::optional(write.expected->value) : std::nullopt,
                               write.valueAfter(), m_model->encodingOf(key));
    }
    m_table->selectionModel()->clear();
    m_view->showNothing(key.isEmpty() ? tr("No key selected") : QString());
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

void RestorePanel::countTicks()
{
    const int ticked = int(m_model->ticked().size());
    if (m_model->rowCount() > 0)
        m_title->setText(m_present.store().features().changes
                             ? tr("Restore %1 of %Ln changed key(s)", nullptr, m_model->rowCount())
                                   .arg(formatNumber(ticked))
                             : tr("Changed since: %1").arg(keysText(m_model->rowCount())));
    m_all->setChecked(ticked > 0 && ticked == m_model->rowCount());
    m_all->setEnabled(m_model->rowCount() > 0);
    m_selected->setEnabled(m_model->rowCount() > 0);
    m_stage->setEnabled(ticked > 0 && m_present.store().features().changes);
    m_stage->setText(ticked == 0 ? tr("Stage") : tr("Stage %Ln Key(s)", nullptr, ticked));
}

void RestorePanel::stage()
{
    StagedChanges changes = m_model->ticked();
    if (const qint64 leftOut = m_present.pending().addUnstaged(changes); leftOut > 0)
        emit noted(tr("Staged %1.").arg(keysText(changes.size())) + u' ' + PendingText::skipped(leftOut));
    else
        Workspace::lead(this, ToStage{.api = m_present.store().api()});
}

} // namespace etcdscope
