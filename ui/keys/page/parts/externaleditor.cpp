// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/externaleditor.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "core/values/content/externaltext.h"
#include "core/values/content/secrets/valuesecrets.h"
#include "core/values/content/syntaxdetection.h"
#include "core/values/kubernetes/valuemarks.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/editor/external/externaledit.h"
#include "ui/keys/editor/keypage.h"
#include "ui/text/decodingtext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/writetarget.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

/// An edit that is ready to start. Nothing is on the disk yet.
struct ExternalEditor::Prepared
{
    std::shared_ptr<ExternalFile> file;
    ExternalRecord record;
    QStringList commandLine = {};
    bool isEditable = false;
    bool isSecret = false;
    bool isReadOnly = false;

    static std::shared_ptr<ExternalFile> newFile()
    {
        const ExternalEditorSettings &settings = externalEditorSettings();
        return std::make_shared<ExternalFile>(ExternalFile::newFolderIn(
            settings.runtimeFolder.isEmpty() ? settings.folder : settings.runtimeFolder));
    }

    /// Converts the value to the file's text and checks it for secrets. Call it on a worker.
    void prepareFileText(const QString &command)
    {
        const QByteArray &key = record.draft.key;
        const QByteArray &value = record.draft.value;
        const ValueText text = externalText(value, record.encoding);
        if (record.fileName.isEmpty()) {
            const Encoding used = decodeValue(value, record.encoding, {.needsTree = false}).encoding;
            record.fileName =
                ExternalFile::nameFor(key, detectSyntax(key, text.text, decoderOf(used.format).syntax));
        }
        if (isReadOnly) // the editor may show several versions of the key side by side
            record.fileName.prepend(QStringLiteral("r%1-").arg(record.draft.base.modRevision));
        record.exported = value;
        record.fileValue = value;
        record.fileText = text.text;
        commandLine = editorCommandLine(command, file->path(record));
        isEditable = text.isEditable;
        Encoding encoding = record.encoding;
        encoding.key = key;
        isSecret = std::ranges::any_of(
            QByteArrayList{value, record.draft.base.value},
            [&encoding](const QByteArray &one) { return isEncrypted(one) || mayHaveSecret(one, encoding); });
    }
};

ExternalEditor::ExternalEditor(Session &session, Link &link, OpenKey &key, KeyPage &page, QWidget &panel,
                               const WriteTarget &target, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_link(link)
    , m_key(key)
    , m_page(page)
    , m_panel(panel)
    , m_target(target)
    , m_status(page.addMessageBar(QStringLiteral("externalStatus")))
    , m_failure(page.addMessageBar(QStringLiteral("externalFailure")))
{
    m_status->setClosable(false);
    connect(&key, &OpenKey::opened, m_failure, &MessageBar::dismiss);
    connect(&key, &OpenKey::opened, this, &ExternalEditor::updateStatusBar);
    // Queued: a rename closes the old name's tab first, which must not end the external edit before it moves.
    connect(&page, &KeyPage::released, this, &ExternalEditor::endEditOfClosedTab, Qt::QueuedConnection);
    connect(&key.keys().pending(), &PendingChanges::renamed, this, &ExternalEditor::updateStatusBar,
            Qt::QueuedConnection);
    // Queued, so that the drafts from the work file are restored before external edits are recovered.
    connect(&session, &Session::statusChanged, this, &ExternalEditor::recoverEdits, Qt::QueuedConnection);
    connect(&key.keys().feed(), &LiveFeed::stateChanged, this, &ExternalEditor::recoverEdits,
            Qt::QueuedConnection);
    connect(&key.keys().drafts(), &DraftStore::keptChanged, this, &ExternalEditor::recoverEdits,
            Qt::QueuedConnection);
    QTimer::singleShot(0, this, &ExternalEditor::recoverEdits);
    updateStatusBar();
}

/// Identifies this cluster and user in recovery files. The addresses count too, as cluster IDs can repeat.
QString ExternalEditor::recoveryOwnerId() const
{
    const SessionSettings &settings = m_session.settings();
    const auto &status = m_link.pulse().status();
    if (settings.isTemporary || !status)
        return {};
    QStringList parts = QUrl::toStringList(settings.endpoints.urls(), QUrl::RemoveUserInfo);
    parts.sort();
    if (settings.tunnel.isSet())
        parts << settings.tunnel.jumpHosts << settings.tunnel.farEnd();
    parts << settings.basePath << QString::number(status->clusterId) << printable(m_session.user())
          << QString::number(int(m_link.api()));
    return parts.join(u'\n');
}

ExternalEdit *ExternalEditor::editOf(const QByteArray &key) const
{
    const auto found = std::ranges::find(m_edits, key, &ExternalEdit::key);
    return found == m_edits.end() ? nullptr : *found;
}

void ExternalEditor::open()
{
    m_failure->dismiss();
    m_key.keys().drafts().collect(m_key.key());
    if (const ValueEditor &editor = m_page.editor(); editor.isBlocked())
        return m_failure->showMessage(Severity::Critical, editor.problem());
    const ExternalEdit *const edit = editOf(m_key.key());
    const Draft fresh{.key = m_key.key(),
                      .base = m_key.base(),
                      .isNew = m_key.base().modRevision == 0,
                      .value = m_key.value()};
    Prepared prepared =
        edit ? Prepared{edit->file(), edit->record()}
             : Prepared{Prepared::newFile(),
                        {.owner = recoveryOwnerId(),
                         .draft = m_key.draft() ? *m_key.draft() : fresh,
                         .encoding = m_key.keys().preferences().rules().ruleOf(m_key.key()).encoding}};
    if (!m_key.draft())
        prepared.record.draft = fresh;
    prepareOnWorker(prepared);
}

/// The record has no owner, so the next start removes a file that a crash has left.
void ExternalEditor::openReadOnly(const Entry &version)
{
    prepareOnWorker({.file = Prepared::newFile(),
                     .record = {.draft = {.key = version.key, .base = version, .value = version.value},
                                .encoding = m_key.keys().preferences().rules().ruleOf(version.key).encoding},
                     .isReadOnly = true});
}

void ExternalEditor::prepareOnWorker(Prepared prepared)
{
    prepared.record.encoding.secrets = m_key.keys().preferences().rules().secrets();
    m_opening = onWorker(
        this,
        [prepared, command = externalEditorSettings().command]() mutable {
            prepared.prepareFileText(command);
            return prepared;
        },
        [this](const Prepared &completed) { confirmAndLaunch(completed); });
}

void ExternalEditor::confirmAndLaunch(Prepared prepared)
{
    if (!prepared.isEditable)
        return showFailure(
            prepared,
            tr("This value cannot be edited as text. Choose its format, or use Save Value to File."));
    if (prepared.commandLine.isEmpty())
        return showFailure(prepared, startFailureText());
    const bool needsConsent = prepared.isSecret || m_session.settings().environment.isProduction();
    if (!needsConsent || std::exchange(prepared.record.isSensitive, true))
        return launch(prepared);
    ask(prepared.isReadOnly ? m_panel : m_page, // a History covers the key's page
        {.name = "externalConsent",
         .title = (prepared.isSecret ? tr("Write the secret %1 from %2 to a temporary file?")
                                     : tr("Write %1 from the production cluster %2 to a temporary file?"))
                      .arg(printable(prepared.record.draft.key.left(200)), m_target.text()),
         .text = prepared.isReadOnly
                     ? tr("The file is not encrypted, and only you can read it. It is removed when you close "
                          "the connection. Your editor may keep its own copies.")
                     : tr("The file is not encrypted, and only you can read it. It is removed when you close "
                          "the key's tab and have no unsaved edit. Your editor may keep its own copies."),
         .answers = {{tr("Open in External Editor"), "externalConsent.open",
                      [this, prepared] { launch(prepared); }, ButtonRole::Main}},
         .cancel = {.name = "externalConsent.cancel"}});
}

void ExternalEditor::launch(const Prepared &prepared)
{
    if (prepared.isReadOnly)
        return launchReadOnly(prepared);
    const ExternalRecord &record = prepared.record;
    // If the key already has a file, overwrite it only if it is out of date and has no newer text.
    if (ExternalEdit *const edit = editOf(record.draft.key)) {
        const bool hasNewerText = edit->readNow() || (m_key.keys().drafts().contains(edit->key()) &&
                                                      edit->record().draft.value != record.exported);
        if (hasNewerText ||
            (edit->record().fileText == record.fileText && edit->record().draft.base == record.draft.base)) {
            startEditor(prepared);
            return;
        }
    }
    if (!writeFile(prepared))
        return;
    ExternalEdit *const former = editOf(record.draft.key);
    if (!startEditor(prepared) && !former)
        return;
    if (former)
        endEdit(former);
    // Create the draft now. It records the base revision, and enables Save and Discard at once.
    m_key.keys().pending().beginEdit(record.draft);
    addEdit(prepared.file, record);
}

void ExternalEditor::launchReadOnly(const Prepared &prepared)
{
    if (!writeFile(prepared))
        return;
    QFile::setPermissions(prepared.file->path(prepared.record), QFile::ReadOwner);
    if (!startEditor(prepared))
        return;
    m_readOnlyFiles += prepared.file;
    emit statusMessageRequested(tr("Opened a read-only copy of this version."));
}

bool ExternalEditor::writeFile(const Prepared &prepared)
{
    const Result<void> written = prepared.file->write(prepared.record, prepared.record.fileText);
    if (!written)
        showFailure(prepared,
                    withRawError(tr("The temporary file could not be written."), written.error().detail));
    return bool(written);
}

bool ExternalEditor::startEditor(const Prepared &prepared)
{
    const bool isStarted = QProcess::startDetached(prepared.commandLine.first(), prepared.commandLine.mid(1));
    if (!isStarted)
        showFailure(prepared, startFailureText());
    return isStarted;
}

/// A version is opened from a History, which covers the key's page with its message bar.
void ExternalEditor::showFailure(const Prepared &prepared, const QString &text)
{
    if (prepared.isReadOnly)
        emit statusMessageRequested(text);
    else
        m_failure->showMessage(Severity::Critical, text);
}

QString ExternalEditor::startFailureText()
{
    const QString &command = externalEditorSettings().command;
    return command.isEmpty() ? tr("No text editor was found. Enter its command in Settings.")
                             : tr("“%1” could not be started. Check the command in Settings. A terminal "
                                  "editor needs a terminal, as in “xterm -e vim”.")
                                   .arg(command);
}

ExternalEdit *ExternalEditor::addEdit(const std::shared_ptr<ExternalFile> &file, const ExternalRecord &record)
{
    auto *const edit = new ExternalEdit(m_key.keys(), file, record, this);
    m_edits += edit;
    connect(edit, &ExternalEdit::aboutToApplyFileToDraft, &m_page, &KeyPage::flush);
    connect(edit, &ExternalEdit::recoveryFinished, this, [this, edit] { endEdit(edit); });
    connect(edit, &ExternalEdit::problemChanged, this, [this, edit] {
        updateStatusBar();
        if (edit->problem() != ExternalEdit::Problem::None && edit != m_shown)
            emit statusMessageRequested(
                tr("The external edit of %1 was not applied. Open the key for details.")
                    .arg(printable(edit->key().left(200))));
    });
    updateStatusBar();
    return edit;
}

void ExternalEditor::endEdit(ExternalEdit *edit)
{
    m_edits.removeOne(edit);
    edit->stop();
    edit->deleteLater();
    updateStatusBar();
}

void ExternalEditor::endEditOfClosedTab(const QByteArray &key)
{
    ExternalEdit *const edit = editOf(key);
    if (edit && !edit->readNow() && !m_key.keys().drafts().contains(key))
        endEdit(edit);
}

void ExternalEditor::recoverEdits()
{
    KeySpace &keys = m_key.keys();
    const ExternalEditorSettings settings = externalEditorSettings();
    const bool awaitsDrafts = m_session.settings().keepWork && keys.workKeeper() && !keys.drafts().isKept();
    if (settings.folder.isEmpty() || awaitsDrafts || keys.feed().state() != LiveFeed::State::Live ||
        recoveryOwnerId() == m_recoveredOwner)
        return;
    m_recoveredOwner = recoveryOwnerId();
    inBackground(
        this,
        [settings, name = m_recoveredOwner] {
            return ExternalFile::recover(settings.folder, name) +
                   ExternalFile::recover(settings.runtimeFolder, name);
        },
        [this](const QList<ExternalFile::Recovered> &found) {
            for (const ExternalFile::Recovered &one : found) {
                emit statusMessageRequested(
                    tr("Recovered the external edit of %1").arg(printable(one.record.draft.key.left(200))));
                addEdit(one.file, one.record)->recoverDraftAfterCrash();
            }
        });
}

/// Whether to keep the file for later recovery: its text could not be applied, drafts are stored on disk, and
/// it has neither a secret nor production data. The runtime folder would lose it at logout.
bool ExternalEditor::outlivesTab(const ExternalEdit &edit) const
{
    return edit.problem() != ExternalEdit::Problem::None && m_key.keys().drafts().isKept() &&
           !edit.record().isSensitive && externalEditorSettings().runtimeFolder.isEmpty();
}

int ExternalEditor::countEditsAtRisk()
{
    int endangered = 0;
    for (ExternalEdit *edit : QList(m_edits)) {
        edit->readNow();
        endangered += edit->problem() != ExternalEdit::Problem::None && !outlivesTab(*edit) ? 1 : 0;
    }
    return endangered;
}

void ExternalEditor::close()
{
    m_readOnlyFiles.clear();
    for (ExternalEdit *edit : std::exchange(m_edits, {})) {
        edit->disconnect(this);
        edit->readNow();
        edit->file()->setKeepsFolderOnDisk(outlivesTab(*edit));
        const Draft draft = edit->record().draft;
        delete edit;
        if (!draft.isNew && draft.value == draft.base.value && !m_key.keys().stage().find(draft.key))
            m_key.keys().pending().endEdit(draft.key); // drop the draft, as the value was not changed
    }
}

QString ExternalEditor::statusOf(const ExternalEdit &edit)
{
    switch (edit.problem()) {
    case ExternalEdit::Problem::None:
        break;
    case ExternalEdit::Problem::Unreadable:
        return tr("The external file was not applied: it cannot be read, or is too large.");
    case ExternalEdit::Problem::NotUtf8:
        return tr("The external file was not applied. Save it as UTF-8.");
    case ExternalEdit::Problem::NotEncodable:
        return tr("The external file was not applied. Fix it and save it again. %1")
            .arg(DecodingText::notEncoded(edit.error()));
    case ExternalEdit::Problem::Conflict:
        return tr("The external file was not applied: the same lines were also changed here.");
    case ExternalEdit::Problem::Blocked:
        return tr("The external file will be applied once you fix the error in the text here.");
    }
    return tr("This value is open in an external editor. Saving there updates it here.");
}

void ExternalEditor::updateStatusBar()
{
    ExternalEdit *const edit = editOf(m_key.key());
    const bool isSame = std::exchange(m_shown, edit) == edit;
    if (!edit)
        return m_status->dismiss();
    if (isSame && m_status->text() == statusOf(*edit))
        return;
    const bool isFine = edit->problem() == ExternalEdit::Problem::None;
    m_status->showMessage(isFine ? Severity::Note : Severity::Critical, statusOf(*edit),
                          QDir::toNativeSeparators(edit->file()->path(edit->record())));
    addButtons(edit);
}

void ExternalEditor::addButtons(ExternalEdit *edit)
{
    const auto add = [this, edit](const QString &text, const char *name, const auto &clicked) {
        connect(m_status->addButton(text, QLatin1String(name)), &QPushButton::clicked, edit, clicked);
    };
    if (edit->problem() == ExternalEdit::Problem::None) {
        add(tr("Stop Editing There"), "externalStop", [this, edit] {
            edit->readNow();
            if (edit->problem() != ExternalEdit::Problem::None)
                return;
            endEdit(edit);
            if (!m_page.editor().isBlocked())
                m_key.edit(m_key.value()); // this removes the draft if the value is unchanged
        });
    } else if (edit->problem() == ExternalEdit::Problem::Conflict) {
        add(tr("Use External Lines"), "externalUseFile",
            [edit] { edit->readNow(ExternalEdit::Prefer::File); });
        add(tr("Keep These Lines"), "externalUseDraft",
            [edit] { edit->readNow(ExternalEdit::Prefer::Draft); });
    } else {
        add(tr("Open File"), "externalReopen", [this] { open(); });
        add(tr("Discard File"), "externalDiscard", [this, edit] { endEdit(edit); });
    }
}

} // namespace etcdscope
