// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keypage.h"

#include "core/base/printable.h"
#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/search/similarnames.h"
#include "core/values/content/safefilename.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/ttl/leasenote.h"
#include "ui/coordination/ttl/leasepanel.h"
#include "ui/coordination/ttl/timetolivepanel.h"
#include "ui/edit/values/objecttext.h"
#include "ui/edit/values/valuefiles.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/keys/editor/appcompleter.h"
#include "ui/keys/editor/applinks.h"
#include "ui/keys/editor/editorstack.h"
#include "ui/keys/editor/filebases.h"
#include "ui/keys/editor/keyfacts.h"
#include "ui/keys/editor/keyfooter.h"
#include "ui/keys/editor/keyformat.h"
#include "ui/keys/editor/keymessages.h"
#include "ui/keys/editor/keynotes.h"
#include "ui/keys/editor/objectpanel.h"
#include "ui/keys/editor/savesheet.h"
#include "ui/keys/editor/typingguard.h"
#include "ui/text/errortext.h"
#include "ui/text/lookalikes.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/locationrow.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPointer>
#include <QPushButton>
#include <QToolButton>

#include <utility>

namespace etcdscope {

KeyPage::KeyPage(OpenTabs &openTabs, OpenKey &key, WriteTarget &target, const CommandPlaces &actions,
                 Link &link, QWidget *parent)
    : QWidget(parent)
    , m_key(key)
    , m_target(target)
    , m_actions(actions)
    , m_history(newHeadButton(actions.actionAt(CommandPlace::History), this))
    , m_title(new KeyLabel(this))
    , m_facts(new KeyFacts(key.keys(), this))
    , m_message(new MessageBar(this))
    , m_messages(new KeyMessages(key, *m_message, this))
    , m_body(new PageStack(this))
    , m_editors(new EditorStack(this))
    , m_editor(&m_editors->current())
    , m_fileMessage(new MessageBar(this))
    , m_refusal(new MessageBar(this))
    , m_files(new ValueFiles(openTabs, *m_editor, *m_fileMessage, this))
    , m_save(new SaveSheet(target, key.keys(), this))
    , m_notice(new EmptyView(this))
    , m_similar(new SimilarNames(key.keys().index(), this))
    , m_footer(new KeyFooter(key, *m_editor, actions, this))
{
    setObjectName(QStringLiteral("keyPage"));
    m_hasLog = link.snapshot() && link.snapshot()->facts().isDataDirectory;
    m_message->setObjectName(QStringLiteral("keyMessage"));
    m_fileMessage->setObjectName(QStringLiteral("fileMessage"));
    m_refusal->setObjectName(QStringLiteral("keyRefusal"));
    m_notice->setObjectName(QStringLiteral("keyNotice"));
    for (QWidget *page : std::initializer_list<QWidget *>{m_editors, m_save, m_notice})
        m_body->addWidget(page);

    if (key.features().timeToLive) {
        m_timeToLive = new TimeToLivePanel(key.keys(), target, this);
        connect(m_timeToLive, &TimeToLivePanel::written, &key, &OpenKey::reload);
    }
    if (link.leases() && !link.leases()->countsDown()) {
        m_leaseNote = new LeaseNote(*link.leases(), this);
    } else if (link.leaseBoard()) {
        m_lease = new LeasePanel(link, target, this);
        connect(m_lease, &LeasePanel::written, &key, &OpenKey::reload);
    }
    m_locks = link.lockObserver();
    m_lock = new Remark(QStringLiteral("keyLock"), this);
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
    connect(&target, &WriteTarget::changed, this, &KeyPage::showNotice);
    connect(m_notice, &EmptyView::activated, this, [this] {
        if (m_key.state() == OpenKey::State::Absent && m_hasLog)
            Workspace::lead(this, ToKey{.key = m_key.key(), .show = ToKey::Show::History});
        else if (m_key.state() == OpenKey::State::Absent || mayWriteUnread())
            emit createRequested(m_key.key());
        else
            m_key.reload();
    });
    connect(m_similar, &SimilarNames::nameSearchFinished, this, &KeyPage::showSimilarNames);
    connect(&key.keys().feed(), &LiveFeed::stateChanged, this,
            [this] { m_similar->start(m_similar->searchedName()); });
    connect(m_notice, &EmptyView::linkActivated, this, [this](qsizetype index) {
        if (const QByteArray name = m_similar->names().value(index); !name.isEmpty())
            Workspace::lead(this, ToFolder{name, m_key.keys().store().api()}); // which also opens a key
    });
    connect(m_save, &SaveSheet::cancelled, this, &KeyPage::backToEditor);
    connect(new TypingGuard(*m_save), &TypingGuard::typedTextIntercepted, this, &KeyPage::resumeTyping);
    connect(m_save, &SaveSheet::staged, this, [this] {
        if (m_save->overwrites() && !refusesEdit())
            m_key.rebase();
        stage();
    });
    connect(m_save, &SaveSheet::confirmed, this, &KeyPage::confirmSave);
    connect(m_title, &KeyLabel::folderClicked, this, &KeyPage::folderRequested);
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
    auto *const valueTools = new QWidget(this);
    auto *const tools = new QHBoxLayout(valueTools);
    tools->setContentsMargins(4, 0, 4, 0);
    tools->setSpacing(0);
    connect(m_body, &QStackedWidget::currentChanged, this, &KeyPage::bodyChanged);
    connect(m_body, &QStackedWidget::currentChanged, valueTools,
            [valueTools](int page) { valueTools->setVisible(page == EditorPage); });
    m_title->setObjectName(QStringLiteral("keyTitle"));
    m_title->setSeparator(m_key.keys().index().separator());
    m_title->linkFolders();
    FrameRow *const header = newLocationRow(m_actions, this);
    header->setObjectName(QStringLiteral("keyHeader"));
    QHBoxLayout &head = header->parts();
    head.addWidget(m_title);
    head.addWidget(m_facts->label(), 1);

    auto *const object = new ObjectPanel(m_key, this);
    auto *const stale = new Remark(QStringLiteral("keyStale"), this, Severity::Warning);
    connect(&link.pulse(), &StorePulse::changed, stale,
            [stale, &link] { stale->setText(localReadText(link)); });
    auto *const change = new Remark(QStringLiteral("keyChange"), this);
    const auto showChange = [this, change] { updateChangeNote(*change, m_key); };
    connect(&m_key, &OpenKey::opened, change, showChange);
    connect(&m_key.keys().stage(), &Stage::changed, change, showChange);
    QList<QWidget *> notes{
        object,        m_links,     m_lock->bar(), m_format->bar(), object->invalidQuantityBar(),
        change->bar(), stale->bar()};
    if (m_leaseNote)
        notes += m_leaseNote->bar();
    for (ExpiryPanel *const expiry : std::initializer_list<ExpiryPanel *>{m_timeToLive, m_lease}) {
        if (expiry) {
            head.addWidget(expiry);
            notes += &expiry->message();
        }
    }
    QToolButton *const copy = newHeadButton(m_actions.actionAt(CommandPlace::CopyValue), this);
    copy->setToolButtonStyle(Qt::ToolButtonIconOnly);
    QToolButton *const more = newMoreMenuButton(
        QStringLiteral("keyMore"), tr("Key actions"), [this](QMenu &menu) { m_actions.fillKeyMenu(menu); },
        this);
    more->setFocusPolicy(Qt::StrongFocus);
    for (QWidget *const part : QList<QWidget *>{valueTools, copy, m_history, more})
        head.addWidget(part);
    notes += {m_message, m_fileMessage, m_refusal};
    m_body->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // a new bar must not push the window
    framePage(*this, {.header = header, .content = m_body, .notes = notes, .footer = m_footer});

    const auto placeControls = [this, tools](ValueEditor &editor) {
        editor.lendControls(*tools, m_footer->formats());
        orderTabsByLayout(*this);
    };
    placeControls(*m_editor);
    connect(m_editors, &EditorStack::added, this, placeControls);
}

void KeyPage::resizeEvent(QResizeEvent *)
{
    const bool isNarrow = width() < 48 * fontMetrics().height(); // the path needs the room
    m_history->setToolButtonStyle(isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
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
    if (m_title->key() != m_key.key()) {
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
    m_title->setKey(m_key.key());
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
        showNotice();
        announce(*m_notice, m_key.wasDeleted() ? m_notice->title() : QString());
    }
    showFacts();
}

bool KeyPage::mayWriteUnread() const
{
    return m_key.state() == OpenKey::State::Failed && m_key.error() &&
           m_key.error()->kind == ErrorKind::PermissionDenied && m_key.mayWrite() &&
           m_target.refusal().isEmpty();
}

void KeyPage::showNotice()
{
    switch (m_key.state()) {
    case OpenKey::State::Nothing:
    case OpenKey::State::Present:
        m_notice->setContent({}, {});
        break;
    case OpenKey::State::Reading:
        m_notice->setContent(tr("Loading value…"), {});
        break;
    case OpenKey::State::Absent: {
        const bool writable = m_target.refusal().isEmpty(); // nothing is offered that would be refused
        const QString search = m_hasLog ? tr("Search WAL") : QString();
        if (m_key.wasDeleted() && m_key.author() == Author::Expiry)
            m_notice->setContent(tr("Key expired"),
                                 tr("At %1.").arg(positionText(m_key.features(), m_key.readAt().value)),
                                 writable ? tr("Recreate…") : QString());
        else if (m_key.wasDeleted() && m_key.author() == Author::LeaseEnd)
            m_notice->setContent(tr("Lease ended"),
                                 tr("The key was deleted at %1. Its lease has expired or was revoked.")
                                     .arg(positionText(m_key.features(), m_key.readAt().value)),
                                 writable ? tr("Recreate…") : QString());
        else if (m_key.wasDeleted())
            m_notice->setContent(tr("Key deleted"),
                                 tr("At %1.").arg(positionText(m_key.features(), m_key.readAt().value)),
                                 writable ? tr("Recreate…") : QString());
        else if (const QString absence = absenceText(m_key.features().completeness); !absence.isEmpty())
            m_notice->setContent(tr("Key not found"), absence, search);
        else
            m_notice->setContent(
                tr("Key does not exist"),
                tr("Not found in %1 at %2.")
                    .arg(m_target.text(), positionText(m_key.features(), m_key.readAt().value)),
                writable ? tr("Create Key…") : search);
        break;
    }
    case OpenKey::State::Failed:
        if (mayWriteUnread())
            m_notice->setContent(tr("No read permission"),
                                 tr("With write permission, you can still set a new value."),
                                 tr("Write Value…"));
        else
            m_notice->setContent(m_key.error() && m_key.error()->kind == ErrorKind::PermissionDenied
                                     ? tr("No read permission")
                                     : tr("The value could not be loaded"),
                                 errorText(m_key.error().value_or(Error())), tr("Retry"));
        break;
    }
}

void KeyPage::showSimilarNames()
{
    const char separator = m_key.keys().index().separator();
    QStringList names;
    for (const QByteArray &name : m_similar->names()) {
        const QByteArray typed =
            name.endsWith(separator) ? directoryNamed(m_key.key(), separator) : m_key.key();
        names += withLookalikesMarked(printable(name), {printable(typed)});
    }
    m_notice->setLinks(tr("Similar names:"), names);
}

void KeyPage::showValue()
{
    flush(); // what was typed since is an edit of the new value
    if (!m_key.hasValue()) {
        m_body->setCurrentIndex(NoticePage);
        showNotice();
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
    QString words;
    if (m_key.hasValue() && state != OpenKey::State::Present) // without a value, the notice says it
        words = state == OpenKey::State::Reading  ? tr("loading…")
                : state == OpenKey::State::Failed ? tr("not loaded")
                : m_key.wasDeleted() && m_key.author() == Author::Expiry
                    ? tr("expired", "of a key that is gone")
                : m_key.wasDeleted() || (m_key.draft() && !m_key.draft()->isNew && !m_key.staged())
                    ? tr("deleted")
                    : tr("new key");
    const bool isUnknown = state == OpenKey::State::Absent && !m_key.hasValue() && !m_key.wasDeleted();
    if (const QByteArray name = isUnknown ? m_key.key() : QByteArray(); name != m_similar->searchedName()) {
        m_similar->start(name);
        showSimilarNames();
    }
    m_facts->setFacts(m_key.current(), words);
    if (state == OpenKey::State::Failed || (state == OpenKey::State::Absent && !m_key.hasValue()))
        showNotice(); // the rights of the user, or the end of the lease, may be known by now
    if (m_timeToLive)
        m_timeToLive->setEntry(m_key.key(), m_key.current(), m_key.readTime());
    if (m_lease)
        m_lease->setEntry(m_key.key(), m_key.current());
    updateLockNote(*m_lock, m_key, m_locks);
    if (m_leaseNote)
        m_leaseNote->setLease(m_key.current() ? m_key.current()->lease.idIfKnown() : 0);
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
    if (m_lease)
        m_lease->open();
    else if (m_timeToLive)
        m_timeToLive->open();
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
        m_notice->focusButton();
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
                            .timeToLive = !m_lease && !m_timeToLive ? unchangeableText()
                                          : !m_key.current()        ? noValue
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
