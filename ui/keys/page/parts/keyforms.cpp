// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keyforms.h"

#include "core/base/async/background.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/coordination/ttl/timetolivesheet.h"
#include "ui/keys/bulk/deletesheet.h"
#include "ui/keys/bulk/renamesheet.h"
#include "ui/keys/history/restoresheet.h"
#include "ui/text/pendingtext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/sheets/sheetlayer.h"

#include <QPushButton>
#include <QStackedWidget>

namespace etcdscope {

KeyForms::KeyForms(OpenTabs &openTabs, OpenKey &key, WriteTarget &target, QStackedWidget &pages,
                   QWidget &panel)
    : QObject(&panel)
    , m_openTabs(openTabs)
    , m_key(key)
    , m_keys(key.keys())
    , m_target(target)
    , m_pages(pages)
    , m_panel(panel)
    , m_layer(new SheetLayer(panel))
    , m_note(new MessageBar(&panel))
{
    m_note->setObjectName(QStringLiteral("keptNote"));
    connect(&m_keys.drafts(), &DraftStore::newKeyRestored, this, &KeyForms::offerNewKey);
}

Sheet *KeyForms::sheet() const
{
    return m_layer->sheet();
}

NewKeyPage *KeyForms::shownForm() const
{
    return !sheet() && m_pages.currentWidget() == m_newKey ? m_newKey : nullptr;
}

void KeyForms::flush()
{
    if (m_newKey)
        m_newKey->flush();
}

NewKeyPage &KeyForms::newKeyPage()
{
    if (m_newKey)
        return *m_newKey;
    m_newKey = new NewKeyPage(m_openTabs, m_keys, m_target, m_keys.store().features(), &m_panel);
    m_pages.addWidget(m_newKey);
    connect(m_newKey, &NewKeyPage::created, this, &KeyForms::created);
    connect(m_newKey, &NewKeyPage::openRequested, this, &KeyForms::openRequested);
    connect(m_newKey, &NewKeyPage::cancelled, this, &KeyForms::formLeft);
    connect(m_newKey, &NewKeyPage::setAside, this, [this](const QString &kept) {
        emit formLeft();
        offerToContinue(kept, [this] { resumeNewKey(); });
    });
    return *m_newKey;
}

void KeyForms::openNewKey(const QByteArray &key, NewKeyPage::Make make)
{
    newKeyPage().suggest(key, make);
    showForm();
    m_newKey->focusKey();
}

void KeyForms::resumeNewKey()
{
    showForm();
    m_newKey->resume();
}

void KeyForms::showForm()
{
    NewKeyPage &form = newKeyPage();
    m_note->dismiss();
    emit formRequested(&form);
}

void KeyForms::offerNewKey()
{
    if (const NewKeyDraft &draft = m_keys.drafts().newKey(); !draft.isEmpty())
        offerToContinue(NewKeyPage::keptText(draft.name), [this] { resumeNewKey(); });
}

/// Says what was typed into a form or sheet that the user has left. `resume` shows it again.
void KeyForms::offerToContinue(const QString &kept, const std::function<void()> &resume)
{
    m_note->showMessage(Severity::Note, kept);
    connect(m_note->addButton(tr("Continue"), QStringLiteral("keptContinue")), &QPushButton::clicked, this,
            resume);
}

DeleteSheet &KeyForms::deleteSheet()
{
    if (m_delete)
        return *m_delete;
    m_delete = new DeleteSheet(m_keys, m_target, &m_panel);
    connect(m_delete, &DeleteSheet::staged, this, &KeyForms::stage);
    connect(m_delete, &DeleteSheet::started, this, &KeyForms::runStarted);
    connect(m_delete, &DeleteSheet::cancelled, this, &KeyForms::sheetLeft);
    connect(m_delete, &DeleteSheet::keyConfirmed, this,
            [this](const QByteArray &key, const std::optional<Entry> &entry) {
                emit sheetLeft();
                if (entry)
                    m_key.remove(*entry, m_delete->consent());
                else
                    m_key.removeUnread(key, m_delete->consent());
            });
    return *m_delete;
}

void KeyForms::openDeleteKey(const QByteArray &key)
{
    deleteSheet().presentKey(key, m_key.key() == key ? m_key.current() : std::nullopt);
    showSheet(m_delete);
    m_delete->focusFirst();
}

void KeyForms::openDelete(const SelectedKeys &selection, const QueryText &query)
{
    deleteSheet().present(selection, query);
    showSheet(m_delete);
    m_delete->focusFirst();
}

RenameSheet &KeyForms::renameSheet()
{
    if (m_rename)
        return *m_rename;
    m_rename = new RenameSheet(m_keys, m_target, &m_panel);
    connect(m_rename, &RenameSheet::started, this, [this](const QByteArray &newName) {
        emit runStarted();
        m_newName = newName;
    });
    connect(m_rename, &RenameSheet::staged, this, &KeyForms::stage);
    connect(m_rename, &RenameSheet::cancelled, this, &KeyForms::sheetLeft);
    connect(m_rename, &RenameSheet::setAside, this, [this](const QString &kept) {
        emit sheetLeft();
        offerToContinue(kept, [this] {
            m_rename->resume();
            showRenameSheet();
        });
    });
    return *m_rename;
}

void KeyForms::openRename(const SelectedKeys &selection, BulkKind kind,
                          const std::optional<QByteArray> &pastedAs)
{
    m_oldName = kind == BulkKind::Rename && selection.isOne() ? selection.only.bytes : QByteArray();
    renameSheet().present(selection, kind, pastedAs);
    showRenameSheet();
}

void KeyForms::reopenRename()
{
    if (!m_rename)
        return;
    m_rename->presentLastStarted();
    showRenameSheet();
}

void KeyForms::showRenameSheet()
{
    m_note->dismiss();
    showSheet(m_rename);
    m_rename->focusFirst();
}

void KeyForms::openTimeToLive(const std::vector<QByteArray> &keys)
{
    showWritingSheet(new TimeToLiveSheet(m_keys, m_target, keys));
}

void KeyForms::openRestore(const RestoreRequest &request)
{
    showWritingSheet(new RestoreSheet(m_keys, m_target, request));
}

/// Shows a sheet that writes by itself, and destroys it when that is done.
void KeyForms::showWritingSheet(ChangeSetSheet *sheet)
{
    connect(sheet, &Sheet::cancelled, this, &KeyForms::sheetLeft);
    connect(sheet, &Sheet::cancelled, sheet, &QObject::deleteLater);
    connect(sheet, &ChangeSetSheet::finished, this, &KeyForms::sheetLeft);
    connect(sheet, &ChangeSetSheet::finished, sheet, &QObject::deleteLater);
    sheet->reportTo(this, [this](const QString &text, bool isComplete) {
        if (!m_shortfall.isEmpty() && m_note->text() == m_shortfall) // it would seem to be about this write
            m_note->dismiss();
        m_shortfall = isComplete ? QString() : text;
        if (!text.isEmpty())
            isComplete ? emit statusMessageRequested(text) : m_note->showMessage(Severity::Warning, text);
    });
    showSheet(sheet);
    sheet->setFocus(Qt::OtherFocusReason);
}

void KeyForms::stage(const std::function<StagedChanges()> &changes)
{
    inBackground(this, changes, [this](const StagedChanges &made) {
        if (const qint64 leftOut = m_keys.pending().add(made); leftOut > 0)
            m_note->showMessage(Severity::Warning, PendingText::skippedKeysSentence(leftOut));
        emit statusMessageRequested(tr("%Ln change(s) staged. Keys created from now on are not included.",
                                       nullptr, int(m_keys.stage().counts().changes)));
    });
    emit sheetLeft();
}

void KeyForms::showSheet(Sheet *sheet)
{
    if (!m_layer->sheet())
        m_focusBelowSheet = m_panel.window()->focusWidget();
    setSheet(sheet);
    emit sheetOpened();
}

void KeyForms::closeSheet()
{
    setSheet(nullptr);
}

void KeyForms::setSheet(Sheet *sheet)
{
    if (m_delete && sheet != m_delete)
        m_delete->abandon();
    if (m_rename && sheet != m_rename)
        m_rename->abandon();
    m_newName.clear();
    m_layer->setSheet(sheet);
}

bool KeyForms::restoreFocus()
{
    if (!m_focusBelowSheet || !m_focusBelowSheet->isVisible())
        return false;
    m_focusBelowSheet->setFocus(Qt::OtherFocusReason);
    return true;
}

} // namespace etcdscope
