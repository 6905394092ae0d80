// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keypanel.h"

#include "core/base/background.h"
#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/session/link.h"
#include "ui/keys/bulk/bulkrunview.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/keys/bulk/deletesheet.h"
#include "ui/keys/bulk/renamesheet.h"
#include "ui/keys/history/keyhistorypage.h"
#include "ui/keys/key/deletekeysheet.h"
#include "ui/keys/key/directorypage.h"
#include "ui/keys/key/keypage.h"
#include "ui/keys/key/newkeypage.h"
#include "ui/keys/keyactions.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/format.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/pagestack.h"
#include "ui/workspace/keytext.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace etcdscope {

KeyPanel::KeyPanel(Link &link, OpenKey &key, KeyActions &actions, WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_keys(link.keys())
    , m_key(key)
    , m_target(target)
    , m_stack(new PageStack(this))
    , m_empty(new EmptyView(this))
    , m_page(new KeyPage(key, target, actions, link, this))
    , m_kept(new MessageBar(this))
    , m_note(new MessageBar(this))
{
    setObjectName(QStringLiteral("keyPanel"));
    m_empty->setObjectName(QStringLiteral("panelEmpty"));
    m_stack->addWidget(m_empty);
    m_stack->addWidget(m_page);
    if (m_keys.store().features().explicitDirectories) {
        m_directoryPage = new DirectoryPage(m_keys, actions, target, this);
        m_stack->addWidget(m_directoryPage);
        connect(m_directoryPage, &DirectoryPage::left, this, &KeyPanel::left);
    }
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_kept);
    m_kept->setObjectName(QStringLiteral("keptNote"));
    layout->setSpacing(0);
    layout->addWidget(m_note);
    layout->addWidget(m_stack, 1);
    m_note->setObjectName(QStringLiteral("bulkNote"));
    m_noteTime.setSingleShot(true);
    m_noteTime.setInterval(500);
    connect(&m_noteTime, &QTimer::timeout, this, &KeyPanel::updateNote);
    connect(m_note, &MessageBar::closed, this, [this] { m_keys.bulk().dismiss(); });
    connect(&m_keys.bulk(), &BulkRunner::currentChanged, this, &KeyPanel::watchRun);
    watchRun();

    connect(m_page, &KeyPage::left, this, &KeyPanel::left);
    connect(m_page, &KeyPage::createRequested, this, &KeyPanel::newKeyRequested);
    connect(m_empty, &EmptyView::activated, this, [this] { emit newKeyRequested(m_directory); });
    connect(&target, &WriteTarget::changed, this, [this] {
        if (m_stack->currentWidget() != m_empty || m_several > 0)
            return;
        if (m_directory.isEmpty())
            showNothing();
        else
            m_empty->setContent(m_empty->title(), m_empty->explanation(), writeOffer(tr("New Key Here…")));
    });
    showNothing();
}

void KeyPanel::leaveNewKey()
{
    if (m_key.state() == OpenKey::State::Nothing) {
        emit sheetLeft();
        return;
    }
    show(m_page);
    emit left();
}

void KeyPanel::showKept(const QString &kept, const std::function<void()> &resume)
{
    m_kept->showMessage(MessageBar::Severity::Information, kept);
    connect(m_kept->addButton(tr("Continue"), QStringLiteral("keptContinue")), &QPushButton::clicked, this,
            resume);
}

void KeyPanel::showKey()
{
    show(m_page);
}

void KeyPanel::showHistory()
{
    if (!m_history) {
        m_history = new KeyHistoryPage(m_key, m_target, this);
        m_stack->addWidget(m_history);
        connect(m_history, &KeyHistoryPage::left, this, [this] {
            showKey();
            focusValue();
        });
        connect(m_history, &KeyHistoryPage::restoreRequested, this, [this](bool stages) {
            showKey();
            stages ? m_page->stage() : m_page->startSave();
        });
    }
    m_history->present();
    show(m_history);
    m_history->setFocus(Qt::OtherFocusReason);
}

void KeyPanel::showDirectory(const KeyTarget &directory)
{
    m_directory = directory.bytes;
    m_several = 0;
    if (m_directoryPage && directory.isExplicit) {
        m_directoryPage->showDirectory(directory);
        show(m_directoryPage);
        return;
    }
    const QString count =
        directory.count == 1 ? tr("1 key") : tr("%1 keys").arg(formatNumber(directory.count));
    m_empty->setContent(printable(directory.bytes), count, writeOffer(tr("New Key Here…")));
    show(m_empty);
}

void KeyPanel::updateDirectory(const KeyTarget &directory)
{
    if (m_directoryPage && m_stack->currentWidget() == m_directoryPage)
        m_directoryPage->updateDirectory(directory);
    else if (m_stack->currentWidget() == m_empty && directory.bytes == m_directory)
        showDirectory(directory);
}

void KeyPanel::showNothing()
{
    m_directory.clear();
    m_several = 0;
    m_empty->setContent(tr("No key selected"), tr("Select a key, or press Ctrl+L to enter one."),
                        writeOffer(tr("New Key…")));
    show(m_empty);
}

void KeyPanel::showSeveral(qint64 rows)
{
    const QWidget *shown = m_stack->currentWidget();
    if (shown != m_empty && shown != m_page && shown != m_directoryPage)
        return;
    m_directory.clear();
    m_several = rows;
    m_empty->setContent(tr("%1 rows selected").arg(formatNumber(rows)),
                        tr("You can copy, rename or delete them together."), {});
    show(m_empty);
}

bool KeyPanel::showsRun() const
{
    return m_run && m_stack->currentWidget() == m_run;
}

bool KeyPanel::showsSeveral() const
{
    return m_several > 0 && m_stack->currentWidget() == m_empty;
}

/// Nothing is offered that would be refused.
QString KeyPanel::writeOffer(const QString &button) const
{
    return m_target.refusal().isEmpty() ? button : QString();
}

void KeyPanel::showNewKey(const QByteArray &key, NewKeyPage::Make make)
{
    if (!m_newKey)
        makeNewKeyPage();
    m_newKey->suggest(key, make);
    show(m_newKey);
    m_newKey->focusKey();
}

void KeyPanel::showDeleteKey(const QByteArray &key)
{
    if (!m_deleteKey) {
        m_deleteKey = new DeleteKeySheet(m_keys, m_target, this);
        m_stack->addWidget(m_deleteKey);
        connect(m_deleteKey, &Sheet::cancelled, this, &KeyPanel::sheetLeft);
        connect(m_deleteKey, &DeleteKeySheet::confirmed, this,
                [this](const QByteArray &name, const std::optional<Entry> &entry) {
                    emit sheetLeft();
                    if (entry)
                        m_key.remove(*entry);
                    else
                        m_key.removeUnread(name);
                });
    }
    show(m_deleteKey);
    m_deleteKey->present(key, m_key.key() == key ? m_key.current() : std::nullopt);
}

// --- many keys ---

void KeyPanel::showDelete(const SelectedKeys &selection)
{
    if (!m_delete) {
        m_delete = new DeleteSheet(m_keys.bulk(), m_target, this);
        m_stack->addWidget(m_delete);
        connect(m_delete, &DeleteSheet::staged, this, &KeyPanel::stage);
        connect(m_delete, &DeleteSheet::started, this, &KeyPanel::showRun);
        connect(m_delete, &DeleteSheet::cancelled, this, &KeyPanel::sheetLeft);
        connect(m_delete, &DeleteSheet::unreadChosen, this, [this](const QByteArray &key) {
            m_key.removeUnread(key);
            emit sheetLeft();
        });
    }
    m_delete->present(selection);
    show(m_delete);
    m_delete->focusFirst();
}

void KeyPanel::showRename(const SelectedKeys &selection, BulkKind kind)
{
    if (!m_rename) {
        m_rename = new RenameSheet(m_keys.bulk(), m_keys.store(), m_keys.index().separator(), m_target, this);
        m_stack->addWidget(m_rename);
        connect(m_rename, &RenameSheet::started, this, [this](const QByteArray &newName) {
            showRun();
            emit renaming(newName);
        });
        connect(m_rename, &RenameSheet::staged, this, &KeyPanel::stage);
        connect(m_rename, &RenameSheet::cancelled, this, &KeyPanel::sheetLeft);
        connect(m_rename, &RenameSheet::setAside, this, [this](const QString &kept) {
            emit sheetLeft();
            showKept(kept, [this] {
                m_rename->resume();
                show(m_rename);
                m_rename->focusFirst();
            });
        });
    }
    m_rename->present(selection, kind);
    show(m_rename);
    m_rename->focusFirst();
}

void KeyPanel::stage(const std::function<StagedChanges()> &changes)
{
    inBackground(this, changes, [this](const StagedChanges &made) {
        if (const qint64 leftOut = m_keys.stage().add(made); leftOut > 0)
            m_kept->showMessage(
                MessageBar::Severity::Warning,
                tr("Not staged, because another change is staged already: %1.").arg(keysText(leftOut)));
        emit noted(tr("%Ln change(s) staged. Keys created from now on are not included.", nullptr,
                      int(m_keys.stage().counts().changes)));
    });
    emit sheetLeft();
}

void KeyPanel::showRun()
{
    if (!m_run) {
        m_run = new BulkRunView(m_keys.bulk(), m_target, this);
        m_stack->addWidget(m_run);
        connect(m_run, &BulkRunView::undoRequested, this, [this](quint64 run) {
            Workspace::lead(this, {"changes", {}, m_keys.store().api(), run});
        });
        connect(m_run, &BulkRunView::left, this, &KeyPanel::sheetLeft);
    }
    show(m_run);
    m_run->focusFirst();
}

void KeyPanel::show(QWidget *page)
{
    if (page == m_newKey || page == m_rename)
        m_kept->dismiss();
    if (m_delete && page != m_delete)
        m_delete->abandon();
    if (m_rename && page != m_rename)
        m_rename->abandon();
    if (m_directoryPage && page != m_directoryPage)
        m_directoryPage->leave();
    m_stack->setCurrentWidget(page);
    updateNote();
}

void KeyPanel::watchRun()
{
    if (const BulkRun *run = m_keys.bulk().current()) {
        connect(run, &BulkRun::progressed, this, [this] {
            if (!m_noteTime.isActive())
                m_noteTime.start();
        });
        connect(run, &BulkRun::stateChanged, this, &KeyPanel::updateNote);
    }
    updateNote();
}

void KeyPanel::updateNote()
{
    const BulkRun *run = m_keys.bulk().current();
    const bool wellDone =
        run && run->state() == BulkRun::State::Finished && run->count(BulkRun::Outcome::Done) == run->total();
    if (!run || wellDone || (m_run && m_stack->currentWidget() == m_run)) {
        m_note->dismiss();
        return;
    }
    const QString text = tr("%1: %2", "a bulk operation, how far it is").arg(runTitle(*run), runText(*run));
    const auto severity = run->state() == BulkRun::State::Failed ? MessageBar::Severity::Error
                          : run->isResting()                     ? MessageBar::Severity::Warning
                                                                 : MessageBar::Severity::Information;
    m_note->setClosable(run->isResting());
    if (m_note->isVisibleTo(this) && m_note->text() == text && m_note->severity() == severity)
        return;
    m_note->showMessage(severity, text);
    connect(m_note->addButton(tr("Show"), QStringLiteral("bulkNoteShow")), &QPushButton::clicked, this,
            &KeyPanel::showRun);
}

void KeyPanel::focusValue()
{
    if (m_stack->currentWidget() == m_page)
        m_page->focusValue();
    else if (m_directoryPage && m_stack->currentWidget() == m_directoryPage)
        m_directoryPage->focusFirst();
    else
        m_stack->currentWidget()->setFocus(Qt::OtherFocusReason);
}

void KeyPanel::makeNewKeyPage()
{
    m_newKey = new NewKeyPage(m_keys.writer(), m_keys.stage(), m_target, m_keys.store().features(), this);
    m_stack->addWidget(m_newKey);
    connect(m_newKey, &NewKeyPage::created, this, &KeyPanel::created);
    connect(m_newKey, &NewKeyPage::openRequested, this, &KeyPanel::openRequested);
    connect(m_newKey, &NewKeyPage::cancelled, this, &KeyPanel::leaveNewKey);
    connect(m_newKey, &NewKeyPage::setAside, this, [this](const QString &kept) {
        leaveNewKey();
        showKept(kept, [this] {
            show(m_newKey);
            m_newKey->focusKey();
        });
    });
}

} // namespace etcdscope
