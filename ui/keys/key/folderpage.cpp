// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/key/folderpage.h"

#include "core/edit/keyspace.h"
#include "ui/keys/key/directorypage.h"
#include "ui/keys/keyactions.h"
#include "ui/tables/tableactions.h"
#include "ui/tables/tablepanel.h"
#include "ui/text/format.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/workspace.h"

#include <QInputDialog>
#include <QKeyEvent>
#include <QToolButton>
#include <QVBoxLayout>

namespace etcdscope {

FolderPage::FolderPage(KeySpace &keys, KeyActions &actions, WriteTarget &target, ActionRegistry &registry,
                       QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_title(new KeyLabel(this))
    , m_slot(new MenuButton(
          QStringLiteral("folderSlot"), [this](QMenu &menu) { fillSlots(menu); }, this))
    , m_facts(new FactsLabel(this))
    , m_table(new TablePanel(keys, target, registry, this))
{
    setObjectName(QStringLiteral("folderPage"));
    setFirstFocus(*this, m_table);
    m_title->setObjectName(QStringLiteral("folderTitle"));
    m_title->setSeparator(keys.index().separator());
    m_facts->setObjectName(QStringLiteral("folderFacts"));
    QToolButton *const favourite = newHeadButton(actions.favourite, this);
    favourite->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_folderButtons = {favourite, newHeadButton(actions.history, this),
                       newHeadButton(actions.exportKeys, this)};
    const TableActions &rows = m_table->rowActions();
    m_head->parts().setContentsMargins(12, 0, 8, 1);
    m_head->parts().addWidget(m_slot);
    m_head->parts().addWidget(m_title, 1);
    for (QWidget *const button : std::as_const(m_folderButtons))
        m_head->parts().addWidget(button);
    m_head->parts().addWidget(newHeadButton(rows.newRow, this));
    m_head->parts().addWidget(newMoreButton(QStringLiteral("folderMore"), tr("More actions for the table"),
                                            rows.all() + QList{actions.exportKeys}, this));
    auto *const second = new FrameRow(FrameRow::Kind::Second, this);
    second->parts().addWidget(m_facts, 1);

    auto *const column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_head);
    column->addWidget(second);
    column->addWidget(m_table, 1);
    if (keys.store().features().explicitDirectories) {
        m_directory = new DirectoryPage(keys, actions, target, this);
        column->insertWidget(0, m_directory);
        column->addWidget(&m_directory->buttons());
    }
    connect(&m_table->table(), &FolderTable::changed, this, &FolderPage::refresh);
    connect(m_facts, &FactsLabel::linkClicked, this, [this](qint64 revision) {
        Workspace::lead(
            this, {.workspace = "keys", .item = m_title->key(), .revision = revision, .isFolder = true});
    });
}

void FolderPage::showFolder(const KeyTarget &folder)
{
    const bool isExplicit = m_directory && folder.isExplicit;
    if (isExplicit)
        m_directory->showDirectory(folder);
    // A separator in the key of a typed table is a byte like any other.
    present(slotOf(folder.bytes).isEmpty() ? TableScope{folder.bytes}
                                           : TableScope::ofSlot(slotOf(folder.bytes)),
            isExplicit);
}

void FolderPage::showSlot(const QByteArray &slot)
{
    present(TableScope::ofSlot(slot), false);
}

void FolderPage::present(const TableScope &scope, bool isExplicit)
{
    m_head->setVisible(!isExplicit);
    if (m_directory) {
        m_directory->setVisible(isExplicit);
        m_directory->buttons().setVisible(isExplicit);
    }
    m_table->open(scope);
}

void FolderPage::updateFolder(const KeyTarget &folder)
{
    if (m_directory)
        m_directory->updateDirectory(folder);
    refresh();
}

void FolderPage::leave()
{
    if (m_directory)
        m_directory->leave();
}

void FolderPage::fillSlots(QMenu &menu)
{
    for (const QByteArray &slot : slotsOf(m_keys.index()))
        addChoice(menu, tr("Slot %1").arg(slotNumber(slot)), slot == m_title->key(),
                  [this, slot] { showSlot(slot); });
    menu.addSeparator();
    menu.addAction(tr("Other Slot…"), this, [this] {
        auto *const question = new QInputDialog(this);
        question->setAttribute(Qt::WA_DeleteOnClose);
        question->setWindowTitle(tr("Typed Table"));
        question->setLabelText(tr("Slot"));
        question->setIntRange(0, 0xffff);
        question->setIntValue(slotNumber(m_title->key()));
        connect(question, &QInputDialog::intValueSelected, this,
                [this](int number) { showSlot(bigEndian(number, 2)); });
        question->open();
    });
}

void FolderPage::refresh()
{
    const FolderTable &source = m_table->table();
    const TableContents &contents = *source.contents();
    const TableScope &scope = source.scope();
    m_title->setKey(scope.prefix);
    m_slot->setVisible(scope.isSlot);
    m_slot->setWords(tr("Slot %1").arg(scope.isSlot ? slotNumber(scope.prefix) : 0));
    for (QWidget *const button : std::as_const(m_folderButtons))
        button->setVisible(!scope.isSlot);

    QList<Fact> facts;
    if (!contents.query.filter.isEmpty() && source.filtering() <= FolderTable::Filtering::Begun &&
        contents.outcome.shownQuery().kind() != Query::Kind::Mistaken)
        facts += Fact{tr("%1 rows match"), tr("%1 of %2")
                                               .arg(formatNumber(qint64(contents.shown.size())),
                                                    formatNumber(qint64(contents.rows.size())))};
    const auto folder = scope.isSlot ? std::nullopt : m_keys.index().findDirectory(scope.prefix);
    const qint64 all = std::max(contents.keys, folder ? m_keys.index().keyCount(*folder) : 0);
    facts += Fact{all == 1 ? tr("%1 key") : tr("%1 keys"), formatNumber(all)};
    if (all != contents.keys && contents.keys > 0)
        facts += source.isComplete() && contents.folders > 0
                     ? Fact{tr("%1 in subfolders"), formatNumber(all - contents.keys)}
                     : Fact{tr("%1 of them in the table"), formatNumber(contents.keys)};
    if (contents.keys > 0)
        facts += Fact{tr("values %1"), formatSize(contents.bytes)};
    if (contents.leased > 0)
        facts += Fact{tr("%1 with a lease"), formatNumber(contents.leased)};
    if (contents.keys > 0 && contents.keys == all && source.isComplete() && m_keys.store().features().history)
        facts += Fact{tr("last modified %1"),
                      withRevisionTime(tr("r %1").arg(formatNumber(contents.newest)), &m_keys.feed().clock(),
                                       contents.newest),
                      contents.newest};
    if (source.isReading() && source.filtering() != FolderTable::Filtering::Stopped)
        facts += Fact{tr("loading…"), QString()};
    m_facts->setFacts(facts);
}

void FolderPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape || event->modifiers() != Qt::NoModifier)
        QWidget::keyPressEvent(event);
    else if (!m_table->stopFilter())
        emit left();
}

} // namespace etcdscope
