// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keypage.h"

#include "core/connections/session/link.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/values/content/safefilename.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/objecttext.h"
#include "ui/edit/values/valuefiles.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/keys/editor/appcompleter.h"
#include "ui/keys/editor/applinks.h"
#include "ui/keys/editor/editorstack.h"
#include "ui/keys/editor/filebases.h"
#include "ui/keys/editor/keyfooter.h"
#include "ui/keys/editor/keyformat.h"
#include "ui/keys/editor/keyheader.h"
#include "ui/keys/editor/keymessages.h"
#include "ui/keys/editor/keynotes.h"
#include "ui/keys/editor/keynotice.h"
#include "ui/keys/editor/objectpanel.h"
#include "ui/keys/editor/savesheet.h"
#include "ui/keys/editor/typingguard.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

#include <utility>

namespace etcdscope {

KeyPage::KeyPage(OpenTabs &openTabs, OpenKey &key, WriteTarget &target, const CommandPlaces &actions,
                 Link &link, QWidget *parent)
    : QWidget(parent)
    , m_key(key)
    , m_actions(actions)
    , m_message(new MessageBar(this))
    , m_messages(new KeyMessages(key, *m_message, this))
    , m_body(new PageStack(this))
    , m_editors(new EditorStack(this))
    , m_editor(&m_editors->current())
    , m_fileMessage(new MessageBar(this))
    , m_refusal(new MessageBar(this))
    , m_files(new ValueFiles(openTabs, *m_editor, *m_fileMessage, this))
    , m_save(new SaveSheet(target, key.keys(), this))
    , m_notice(new KeyNotice(key, target, link, *this))
    , m_footer(new KeyFooter(key, *m_editor, actions, this))
{
    setObjectName(QStringLiteral("keyPage"));
    m_message->setObjectName(QStringLiteral("keyMessage"));
    m_fileMessage->setObjectName(QStringLiteral("fileMessage"));
    m_refusal->setObjectName(QStringLiteral("keyRefusal"));
    for (QWidget *page : std::initializer_list<QWidget *>{m_editors, m_save, &m_notice->view()})
        m_body->addWidget(page);

    m_header = new KeyHeader(key, target, actions, link, *this);
    m_format = new KeyFormat(key, *m_editor, *actions.actionAt(CommandPlace::ShowTable), this);
    m_links = new AppLinks(key.keys(), this);
    connect(m_links, &AppLinks::appChanged, this,
            [this] { m_editor->problems().revalidateAfterAppKeysChange(); });
    new AppCompleter(key.keys(), *m_editors, [&key] { return key.key(); });
    buildLayout(link);
    connectEditor();
    connect(m_editors, &EditorStack::currentChanged, this, [this] {
        m_editor->disconnect(this);
        m_editor = &m_editors->current();
        connectEditor();
        m_files->setEditor(*m_editor);
        m_format->setEditor(*m_editor);
        m_footer->setEditor(*m_editor);
    });
    m_showFault = new QAction(this);
    connect(m_showFault, &QAction::triggered, this, [this] { m_editor->goToProblem(); });
    connect(m_messages, &KeyMessages::resolveRequested, this, [this] { emit resolveRequested(false); });
    connect(m_messages, &KeyMessages::overwriteRequested, this, &KeyPage::startOverwrite);
    connect(m_messages, &KeyMessages::putAsideRequested, this, &KeyPage::revert);
    connect(m_messages, &KeyMessages::bringBackRequested, this, &KeyPage::bringBack);
    connect(m_messages, &KeyMessages::saveAgainRequested, actions.actionAt(CommandPlace::Save),
            &QAction::trigger);
    connect(m_messages, &KeyMessages::unlockRequested, &target, &WriteTarget::requestUnlock);
    connect(m_notice, &KeyNotice::createRequested, this, &KeyPage::createRequested);
    connect(m_save, &SaveSheet::cancelled, this, &KeyPage::backToEditor);
    connect(new TypingGuard(*m_save), &TypingGuard::typedTextIntercepted, this, &KeyPage::resumeTyping);
    connect(m_save, &SaveSheet::staged, this, [this] {
        if (m_save->overwrites() && !refusesEdit())
            m_key.rebase();
        stage();
    });
    connect(m_save, &SaveSheet::confirmed, this, &KeyPage::confirmSave);
    connect(m_header, &KeyHeader::folderRequested, this, &KeyPage::folderRequested);
    connect(&key, &OpenKey::opened, this, &KeyPage::showKey);
    connect(&key, &OpenKey::valueReplaced, this, &KeyPage::showValue);
    connect(&key, &OpenKey::draftReplaced, this, [this] {
        if (m_body->currentIndex() == NoticePage)
            return;
        showDraft();
        // If only the base is new, the editor's steps lead to texts of the old base.
        const Draft *const former = m_key.keys().drafts().findDiscarded(m_key.key(), m_key.value());
        if (former && former->base.value != m_key.base().value && !m_editor->isBlocked()) {
            m_editor->openValue(m_key.value(), m_viewers.value(m_key.key()), m_format->encoding());
            m_editor->addUndoStep(m_key.value());
        }
        backToEditor(); // a sheet would still show the former draft
    });
    connect(&key.keys().drafts(), &DraftStore::collecting, this, &KeyPage::flush);
    connect(&key, &OpenKey::factsChanged, this, &KeyPage::showFacts);
    connect(&key, &OpenKey::followed, this, &KeyPage::followed);
    connect(&key, &OpenKey::written, this, &KeyPage::written);
    new FileBases(m_key, *m_files);
    connect(m_files, &ValueFiles::fileLoaded, this,
            &KeyPage::showFacts); // the file may equal the stored value
    showKey();
}

void KeyPage::buildLayout(Link &link)
{
    connect(m_body, &QStackedWidget::currentChanged, this, &KeyPage::bodyChanged);
    connect(m_body, &QStackedWidget::currentChanged, m_header,
            [this](int page) { m_header->setValueToolsVisible(page == EditorPage); });
    auto *const object = new ObjectPanel(m_key, this);
    auto *const stale = new Remark(QStringLiteral("keyStale"), this, Severity::Warning);
    connect(&link.pulse(), &StorePulse::changed, stale,
            [stale, &link] { stale->setText(localReadText(link)); });
    auto *const change = new Remark(QStringLiteral("keyChange"), this);
    const auto showChange = [this, change] { updateChangeNote(*change, m_key); };
    connect(&m_key, &OpenKey::opened, change, showChange);
    connect(&m_key.keys().stage(), &Stage::changed, change, showChange);
    QList<QWidget *> notes{
        object,        m_links,     m_header->lockNote(), m_format->bar(), object->invalidQuantityBar(),
        change->bar(), stale->bar()};
    notes += m_header->expiryNotes();
    notes += {m_message, m_fileMessage, m_refusal};
    m_body->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // a new bar must not push the window
    framePage(*this, {.header = m_header->row(), .content = m_body, .notes = notes, .footer = m_footer});

    const auto placeControls = [this](ValueEditor &editor) {
        editor.lendControls(m_header->valueTools(), m_footer->formats());
        orderTabsByLayout(*this);
    };
    placeControls(*m_editor);
    connect(m_editors, &EditorStack::added, this, placeControls);
}

void KeyPage::connectEditor()
{
    connect(m_editor, &ValueEditor::edited, this, [this](const QByteArray &value) {
        m_messages->dismissPassing();
        m_refusal->dismiss();
        m_footer->forgetPassing();
        m_key.edit(value, m_editor->blockedText());
    });
    connect(m_editor, &ValueEditor::holding, this, [this] {
        m_key.startEdit();
        updateFooter(); // enable Save now, although the editor reports the typed text only later
    });
    connect(m_editor, &ValueEditor::undoingAll, this,
            [this] { m_key.keys().pending().discardEdit(m_key.key()); });
    // Undo is restoring a discarded edit's text. Restore that edit's base too, or a conflict would be hidden.
    connect(m_editor, &ValueEditor::restoring, this, [this](const QByteArray &value) {
        const Draft *const former = m_key.keys().drafts().findDiscarded(m_key.key(), value);
        if (former && former->base.value != m_key.base().value)
            m_key.keys().pending().updateEdit(*former);
    });
    connect(m_editor, &ValueEditor::problemChanged, this, &KeyPage::updateFooter);
    connect(m_editor, &ValueEditor::viewerChosen, this,
            [this](const QByteArray &viewer) { m_viewers.insert(m_key.key(), viewer); });
    connect(m_editor, &ValueEditor::saveToFileRequested, this,
            [this] { m_actions.actionAt(CommandPlace::SaveFile)->trigger(); });
}

void KeyPage::resizeEvent(QResizeEvent *)
{
    m_header->setNarrow(width() < 48 * fontMetrics().height());
}

void KeyPage::loadFile()
{
    m_files->askLoad();
}

void KeyPage::saveFile()
{
    m_files->askSave(fileNameFor(m_key.key()));
}

void KeyPage::saveVersionToFile(const Entry &version)
{
    m_files->askSaveVersion(fileNameFor(version.key), version.value,
                            m_key.keys().preferences().rules().ruleOf(version.key).encoding);
}

QString KeyPage::fileNameFor(const QByteArray &key) const
{
    const QString name = safeFileName(key, m_key.keys().index().separator());
    const bool isUncertain = m_key.features().completeness == Completeness::Uncertain;
    return isUncertain ? salvagedFileName(name, Completeness::Uncertain) : name;
}

void KeyPage::editFormat()
{
    m_format->editRule();
}

void KeyPage::showKey()
{
    if (m_header->title().key() != m_key.key()) {
        m_files->leave();
        m_editor->setShowsSecrets(false);
        m_refusal->dismiss();
        m_messages->reset();
        m_footer->forgetPassing();
        announce(*m_footer, {}); // it was about the other key
        m_focusWhenRead = false;
        if (isAncestorOf(window()->focusWidget())) // or Qt would pass the focus on to some button
            setFocus(Qt::OtherFocusReason);
        m_body->setCurrentIndex(NoticePage);
    } else {
        flush(); // what was typed last is part of the draft that is shown
    }
    m_header->updateTitle();
    m_links->setKey(m_key.key());
    const OpenKey::State state = m_key.state();
    if (m_key.hasValue()) {
        if (m_body->currentIndex() == NoticePage) {
            openEditor();
        } else {
            showDraft();
        }
    } else {
        m_focusWhenRead &= state == OpenKey::State::Reading; // somebody may create the key much later
        m_body->setCurrentIndex(NoticePage);
        m_notice->updateText();
        announce(m_notice->view(), m_key.wasDeleted() ? m_notice->view().title() : QString());
    }
    showFacts();
}

void KeyPage::openEditor()
{
    const bool isKnown = m_editors->showEditor(m_key.key());
    m_editor->setAccessibleName(m_header->title().accessibleName());
    // Do not take the focus if the user began to type in another field while the value was loading.
    const auto *const field = qobject_cast<const QLineEdit *>(window()->focusWidget());
    const bool isTypingElsewhere = field && !field->text().isEmpty() && !isAncestorOf(field);
    const bool takesFocus = std::exchange(m_focusWhenRead, false) && isVisible() && !isTypingElsewhere;
    if (takesFocus) {
        // Focus first: the Orca screen reader is silent if the cursor moves before the text has the focus.
        m_body->setCurrentIndex(EditorPage);
        focusValue();
    }
    if (isKnown)
        m_editor->setEncoding(m_format->encoding());
    else
        m_editor->openValue(m_key.value(), m_viewers.value(m_key.key()), m_format->encoding());
    if (isKnown && AppCheck{KeyRange::single(m_key.key())}.mayAffectKnownApp(m_key.keys()))
        m_editor->problems().revalidateAfterAppKeysChange();
    m_body->setCurrentIndex(EditorPage);
    showDraft();
    if (takesFocus)
        focusValue();
}

/// Shows the key's draft in the editor. A change from outside the editor becomes one undo step.
void KeyPage::showDraft()
{
    flush();
    const Draft *const draft = m_key.draft();
    const std::optional<QByteArray> text = draft ? draft->unencodedText : std::nullopt;
    if (!text)
        m_editor->unblock();
    if (draft && !text && draft->value != m_editor->value())
        m_editor->replaceValue(m_key.value());
    else
        m_editor->setValue(m_key.value());
    if (text && text != m_editor->blockedText())
        m_editor->resumeText(*text);
}

void KeyPage::showValue()
{
    flush(); // what was typed since is an edit of the new value
    if (!m_key.hasValue()) {
        m_body->setCurrentIndex(NoticePage);
        m_notice->updateText();
    } else if (m_body->currentIndex() == NoticePage) {
        showKey();
    } else {
        m_editor->setValue(m_key.value());
    }
}

MessageBar *KeyPage::addMessageBar(const QString &name)
{
    auto *const bar = new MessageBar(this);
    bar->setObjectName(name);
    static_cast<QBoxLayout *>(layout())->insertWidget(layout()->indexOf(m_refusal), bar);
    orderTabsByLayout(*this);
    return bar;
}

void KeyPage::showFacts()
{
    const OpenKey::State state = m_key.state();
    m_notice->updateSimilarNames();
    if (state == OpenKey::State::Failed || (state == OpenKey::State::Absent && !m_key.hasValue()))
        m_notice->updateText(); // the rights of the user, or the end of the lease, may be known by now
    m_header->updateMetadata();
    if (m_key.current())
        m_editor->setSaved(m_key.current()->value);
    else if (const Draft *draft = m_key.draft(); draft && !draft->isNew)
        m_editor->setSaved(draft->base.value);
    m_editor->problems().setLease(m_key.current() ? m_key.current()->lease.stored() : 0);
    m_editor->setEditable(m_key.features().changes); // typing may go on during a save
    if (m_body->currentIndex() == SavePage && m_save->overwrites() && m_key.draft()) {
        if (m_key.isOvertaken())
            m_save->follow(m_key.saving(true), m_messages->cause());
        else // the key is again what the edit began with
            m_save->present(m_key.saving(), m_format->encoding(), m_editor->problems().siblings());
    }
    if (!m_key.draft())
        m_files->dismissUnsavedMessage();
    m_messages->update(m_body->currentIndex() == SavePage && m_save->overwrites());
    updateFooter();
}

void KeyPage::followed(qint64 fromRevision)
{
    if (!m_key.current() || authorOf(m_key.keys(), {.key = m_key.key(), .modRevision = fromRevision},
                                     m_key.current()) != Author::OtherClient)
        return;
    const QString text = tr("Updated to %1 by another client")
                             .arg(positionText(m_key.features(), m_key.current()->modRevision));
    m_footer->sayPassing(text);
    announce(*m_footer, text);
}

void KeyPage::written(const WriteOutcome &outcome, bool isDeletion)
{
    if (outcome.key != m_key.key())
        return;
    switch (outcome.kind) {
    case WriteOutcome::Kind::Done:
        m_files->dismissUnsavedMessage(); // also if typing has gone on during the save
        backToEditor();                   // the status line says it, and offers Undo
        break;
    case WriteOutcome::Kind::Conflict:
        m_key.forgetTrouble(); // what is left of it is that the edit was overtaken
        if (isDeletion)
            m_messages->sayNotWritten(tr("Nothing was deleted. %1"));
        else if (!m_key.draft())
            m_messages->sayNotWritten(tr("Nothing was written. %1"));
        else if (isVisible())
            startSave(); // which leads to the ways out
        break;
    case WriteOutcome::Kind::Failed:
    case WriteOutcome::Kind::Unknown:
        m_messages->repeat();
        backToEditor();
        break;
    }
}

/// Says why if the draft would make a Kubernetes object unreadable. Every view edits the same draft, so this
/// holds for all of them. The draft replaces what it began with, what is staged, and what is stored by now.
bool KeyPage::refusesEdit()
{
    const Draft *draft = m_key.draft();
    if (!draft)
        return false;
    QByteArrayList replaced{draft->base.value};
    if (m_key.staged())
        replaced += m_key.staged()->value;
    if (m_key.current() && m_key.isOvertaken())
        replaced += m_key.current()->value;
    for (const QByteArray &former : std::as_const(replaced)) {
        if (const auto damage = objectDamageOf(former, draft->value, m_format->encoding())) {
            m_refusal->showMessage(Severity::Critical, ObjectText::refusal(*damage));
            backToEditor();
            return true;
        }
    }
    return false;
}

void KeyPage::startSave()
{
    review(false);
}

void KeyPage::startOverwrite()
{
    review(true);
}

void KeyPage::review(bool overwrites)
{
    m_key.keys().drafts().collect(m_key.key());
    if (!m_key.draft() || m_key.isWriting() || m_editor->isBlocked() || m_body->currentIndex() == SavePage ||
        refusesEdit())
        return;
    const bool isOvertaken = m_key.isOvertaken();
    if (isOvertaken && m_key.current() && !overwrites)
        return emit resolveRequested(true);
    m_body->setCurrentIndex(SavePage);
    m_save->present(m_key.saving(isOvertaken), m_format->encoding(), m_editor->problems().siblings(),
                    isOvertaken ? m_messages->cause() : QString());
    m_messages->update(isOvertaken);
    updateFooter();
}

void KeyPage::confirmSave()
{
    m_body->setCurrentIndex(EditorPage);
    if (!refusesEdit()) {
        if (m_save->overwrites())
            m_key.rebase();
        m_key.save(m_save->consent());
        m_editor->maskTypedSecrets();
    }
    focusValue();
}

void KeyPage::stage(bool isVerbatim)
{
    m_key.keys().drafts().collect(m_key.key());
    if (refusesEdit())
        return;
    if (!valueProblem(m_key.features(), m_key.value()).isEmpty() || m_editor->isBlocked())
        return startSave(); // which says it
    m_body->setCurrentIndex(EditorPage);
    focusValue();
    if (m_key.stage(isVerbatim))
        m_editor->maskTypedSecrets();
    else
        askToReplaceStaged(isVerbatim);
}

void KeyPage::askToReplaceStaged(bool isVerbatim)
{
    updateFooter();
    const auto replace = [this, isVerbatim] {
        m_key.keys().pending().unstage(
            [this](const StagedChange &one) { return one.write.key == m_key.key(); });
        stage(isVerbatim);
    };
    ask(*this, {.name = "replaceStagedQuestion",
                .title = tr("This key is staged to be deleted or renamed. Stage your edit instead?"),
                .answers = {{tr("Replace Staged Change"), "replaceStagedButton", replace}}});
}

bool KeyPage::hasOwnBack() const
{
    return m_isResolving || m_body->currentIndex() == SavePage;
}

void KeyPage::setResolving(bool isResolving)
{
    m_isResolving = isResolving;
    updateRefusals();
    emit resolvingChanged();
    emit bodyChanged();
}

void KeyPage::editTimeToLive()
{
    m_header->editTimeToLive();
}

void KeyPage::revert()
{
    flush();
    if (!m_key.draft())
        return;
    const Draft discarded = *m_key.draft();
    const bool isPlain = !m_key.isOvertaken() && !discarded.isNew && !discarded.unencodedText;
    m_key.discard();
    m_editor->unblock();
    m_refusal->dismiss();
    backToEditor();
    showKey();
    if (isPlain) // the editor's undo knows only values, so it would hide a conflict
        m_editor->addUndoStep(discarded.value);
    focusValue();
}

void KeyPage::bringBack()
{
    flush();
    m_messages->reset();
    m_key.bringBack();
    focusValue();
}

void KeyPage::backToEditor()
{
    if (m_body->currentIndex() == SavePage) {
        m_body->setCurrentIndex(EditorPage);
        focusValue();
    }
    m_messages->update(false);
    updateFooter();
}

void KeyPage::resumeTyping(const QString &text)
{
    backToEditor();
    CodeEditor *const editor = m_editor->textEditor();
    if (!editor)
        return;
    for (const char32_t character : text.toUcs4()) {
        const int key = character == U'\t'   ? Qt::Key_Tab
                        : character == U'\b' ? Qt::Key_Backspace
                                             : Qt::Key_unknown;
        QKeyEvent typed(QEvent::KeyPress, key, Qt::NoModifier, QString::fromUcs4(&character, 1));
        QCoreApplication::sendEvent(editor, &typed);
    }
}

void KeyPage::flush()
{
    m_editor->flush();
}

void KeyPage::releaseEditor(const QByteArray &key)
{
    flush();
    if (key == m_key.key()) // it may be reopened in the same editor
        m_editor->setShowsSecrets(false);
    m_editors->releaseEditor(key);
    emit released(key);
}

void KeyPage::focusValue()
{
    if (m_body->currentIndex() == EditorPage)
        return m_editor->focusViewer();
    if (m_key.state() == OpenKey::State::Reading)
        m_focusWhenRead = true; // what is typed meanwhile must not end up elsewhere
    else if (m_body->currentIndex() != NoticePage)
        m_body->currentWidget()->setFocus(Qt::OtherFocusReason);
    else
        m_notice->view().focusButton();
}

void KeyPage::updateFooter()
{
    const bool editing = m_body->currentIndex() == EditorPage;
    m_footer->setVisible(editing);
    m_footer->updateNote();
    updateRefusals();
}

void KeyPage::updateRefusals()
{
    const bool editing = m_body->currentIndex() == EditorPage && !m_isResolving;
    QString reason;
    if (!m_key.features().changes)
        reason = unchangeableText();
    else if (m_key.state() == OpenKey::State::Nothing)
        reason = tr("No key is open.");
    else if (m_key.isWriting())
        reason = tr("The key is being saved.");
    else if (!m_key.draft() && !m_editor->isHolding() && !m_editor->isBlocked())
        reason =
            m_key.staged() ? tr("This value is staged. Apply it in Changes.") : tr("Nothing was changed.");
    else if (!editing)
        reason = tr("Confirm or go back to the editor first.");
    const bool isFaulty = m_editor->isBlocked() && !m_editor->isHolding();
    for (const CommandPlace place : {CommandPlace::Save, CommandPlace::Stage})
        m_actions.actionAt(place)->setProperty(
            "etcdscopeFault", isFaulty ? QVariant::fromValue(QPointer(m_showFault)) : QVariant());
    m_actions.actionAt(CommandPlace::Save)
        ->setProperty("etcdscopeRemedy",
                      QVariant::fromValue(QPointer(m_actions.actionAt(CommandPlace::WriteAgain))));
    const QString noValue = tr("No value is open.");
    const Refusals refusals{.save = isFaulty ? m_editor->problem() : reason,
                            .discard = reason,
                            .read = editing ? QString() : noValue,
                            .load = !m_key.features().changes ? unchangeableText()
                                    : !editing                ? noValue
                                    : m_key.isWriting()       ? tr("The key is being saved.")
                                                              : QString(),
                            .timeToLive = !m_header->canEditTimeToLive() ? unchangeableText()
                                          : !m_key.current()             ? noValue
                                                                         : QString()};
    if (std::exchange(m_refusals, refusals) != refusals)
        emit refusalsChanged();
}

void KeyPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && event->modifiers() == Qt::NoModifier)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
