// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valueeditor.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/configfields.h"
#include "core/values/content/configline.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/json/jsonformat.h"
#include "core/values/content/json/nestedjson.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/edit/values/formatmenu.h"
#include "ui/edit/values/gotolinebar.h"
#include "ui/edit/values/objecttext.h"
#include "ui/edit/values/valueanalysis.h"
#include "ui/edit/values/valuebar.h"
#include "ui/edit/values/valuefinder.h"
#include "ui/edit/values/valueinput.h"
#include "ui/edit/values/valuemasks.h"
#include "ui/edit/values/valuenote.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewerchoice.h"
#include "ui/edit/values/viewers/credentialview.h"
#include "ui/edit/values/viewers/hexinspector.h"
#include "ui/edit/values/viewers/viewer.h"
#include "ui/edit/values/viewers/viewerstack.h"
#include "ui/text/decodingtext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/findbar.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/lists/viewhint.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/problemlist.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr int commitPause = 200; // milliseconds

// Up to this many bytes, formatting JSON or converting line endings edits the text in place. A longer text is
// reloaded piece by piece.
constexpr qsizetype maxRewrittenAtOnce = 128 * 1024;

bool masksAlike(const SecretRules *one, const SecretRules *other)
{
    if (!one || !other)
        return one == other;
    return one->revealsAll() == other->revealsAll() && one->patterns() == other->patterns();
}

} // namespace

ValueEditor::ValueEditor(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_analysis(new ValueAnalysis(this))
    , m_bar(new ValueBar(name, this))
    , m_noteBar(new MessageBar(this))
    , m_objectNote(new NoteLine(Glyph::Information, name + QLatin1String("ObjectNote"), this))
    , m_findBar(new FindBar(name + QLatin1String("Find"), this))
    , m_finder(new ValueFinder(*m_findBar, this))
    , m_viewers(new ViewerStack(name, m_document, this))
    , m_input(new ValueInput(*m_viewers, this))
    , m_masks(new ValueMasks(m_document, *m_viewers->text(), *m_viewers->reader(), *m_viewers->cover(), this))
    , m_note(new ValueNote(*m_noteBar, *m_viewers->text(), *m_viewers->reader(), this))
    , m_problems(new ValueProblems([this] { return m_problemDisplay.validation(); }, this))
    , m_problemList(new ProblemList(name, this))
    , m_problemDisplay(m_document, *m_problems, *m_viewers, *m_problemList)
{
    setObjectName(name + QLatin1String("Editor"));
    setProperty(FilterField::takesFindProperty, true);
    m_noteBar->setObjectName(name + QLatin1String("Note"));
    m_viewers->setMinimumHeight(2 * fontMetrics().lineSpacing()); // in a low window, the rows below still fit
    m_problemList->setContentsMargins(16, 2, 12, 2);
    m_problemList->setBackgroundRole(QPalette::AlternateBase);
    m_problemList->setAutoFillBackground(true);
    m_viewers->inspector()->hide();
    framePage(*this, {.header = m_bar,
                      .facts = m_findBar,
                      .content = m_viewers,
                      .notes = {m_problemList, m_viewers->inspector(), m_objectNote, m_noteBar}});

    m_commit.setSingleShot(true);
    m_commit.setInterval(commitPause);
    connect(&m_commit, &QTimer::timeout, this, &ValueEditor::commitAside);
    const auto switchTo = [this](const QByteArray &id) {
        chooseViewer(id);
        focusViewer();
    };
    connect(m_bar, &ValueBar::viewerChosen, this, &ValueEditor::chooseViewer);
    connect(m_note, &ValueNote::hexRequested, this, [switchTo] { switchTo(hexViewer); });
    connect(m_note, &ValueNote::saveToFileRequested, this, &ValueEditor::saveToFileRequested);
    connect(m_note, &ValueNote::placeRequested, this, [this, switchTo](const DecodingError &error) {
        switchTo(error.line > 0 ? textViewer : hexViewer);
        if (error.line > 0)
            m_viewers->chosenText()->goTo(error.line, error.column);
        else
            m_viewers->hex()->select(error.offset, error.offset);
    });
    connectProblems();
    connectViewers();
    connectFormats();
    connectMasks();
    connectInput();
    connect(m_findBar, &FindBar::closed, this, &ValueEditor::focusViewer);
}

void ValueEditor::connectViewers()
{
    for (CodeEditor *const viewer : std::initializer_list<CodeEditor *>{
             m_viewers->text(), m_viewers->reader(), m_viewers->credential()}) {
        connect(viewer, &CodeEditor::loaded, this, [this] {
            updateNote();
            updateDetection();
            m_finder->lookAgain();
        });
        connect(viewer, &CodeEditor::loading, this, &ValueEditor::updateDetection);
        connect(viewer, &CodeEditor::truncated, this, &ValueEditor::updateNote);
        connect(viewer, &CodeEditor::edited, this,
                [this, viewer] { hold(viewer->document()->characterCount()); });
        connect(viewer, &CodeEditor::undoExhausted, this, &ValueEditor::undoReplacement);
        connect(viewer, &CodeEditor::redoExhausted, this, &ValueEditor::redoReplacement);
        connect(viewer, &CodeEditor::editRefused, m_note, &ValueNote::sayLoading);
        connect(viewer, &CodeEditor::pasteRefused, m_note, &ValueNote::sayPasteRefused);
        connect(viewer, &CodeEditor::characterRefused, m_note, &ValueNote::sayCharacterRefused);
        connect(viewer, &CodeEditor::pasteLevelled, m_note, &ValueNote::sayPasteLevelled);
        connect(viewer, &CodeEditor::commandRefused, this, &ValueEditor::showRefusal);
        connect(viewer, &CodeEditor::cursorPositionChanged, this, &ValueEditor::statusChanged);
    }
    connect(m_viewers->hex(), &HexView::dataEdited, this, [this] { hold(m_viewers->hex()->data().size()); });
    connect(m_viewers->hex(), &HexView::undoExhausted, this, &ValueEditor::undoReplacement);
    connect(m_viewers->hex(), &HexView::redoExhausted, this, &ValueEditor::redoReplacement);
}

ValueEditor::~ValueEditor()
{
    for (const QPointer<QWidget> &part : std::as_const(m_lent))
        delete part.data();
}

void ValueEditor::lendControls(QBoxLayout &header, QBoxLayout &footer)
{
    m_bar->hide();
    header.addWidget(m_bar->choice());
    footer.addWidget(m_bar->format());
    m_lent = {m_bar->choice(), m_bar->format()};
    for (QWidget *const part : std::as_const(m_lent)) {
        part->setVisible(isVisible());
        part->setProperty(FilterField::takesFindProperty, true);
        part->installEventFilter(m_input); // Ctrl+Z on these buttons must not take back a write
    }
}

void ValueEditor::openValue(const QByteArray &value, const QByteArray &viewer, const Encoding &encoding)
{
    m_document.open(value, encoding);
    m_viewers->setNestedJson(NestedJson::AsStrings);
    m_masks->setRevealed(false);
    if (m_lineBar)
        m_lineBar->hide();
    reload();
    m_viewers->reader()->setBytes({});
    m_viewers->text()->moveCursor(QTextCursor::Start); // the place in the former value means nothing here
    m_viewers->hex()->select(0, 0);
    showIn(viewer.isEmpty() ? suitableViewer(m_document) : viewer);
    m_awaitsEncoding = viewer.isEmpty() && m_analysis->encoding().isAutomatic();
    m_problems->clear();
}

void ValueEditor::setValue(const QByteArray &value)
{
    if (value != m_document.bytes())
        m_document.forgetSteps();
    present(value);
}

void ValueEditor::present(const QByteArray &value)
{
    const bool textIsFresh = m_viewers->isFilled(textViewer) && !m_held && value == m_document.bytes();
    const bool hexIsFresh = m_viewers->isFilled(hexViewer) && m_viewers->hex()->data() == value;
    const bool isFresh = m_viewers->chosen().decodes() || m_viewers->chosen().isRich() ||
                         (m_viewers->chosen().id == hexViewer ? hexIsFresh : textIsFresh);
    if (value == m_document.bytes() && (isFresh || m_viewers->currentWidget() == m_viewers->cover()))
        return;
    m_document.setBytes(value);
    reload();
    if (textIsFresh)
        m_viewers->markFilled(textViewer);
    if (hexIsFresh)
        m_viewers->markFilled(hexViewer);
    showIn(m_viewers->chosen().id);
}

void ValueEditor::replaceValue(const QByteArray &value)
{
    flush();
    m_document.beginReplacement();
    present(value);
    emit edited(m_document.bytes());
}

/// Another value ends the viewer's own redo steps. So they are done now, and the latest text can come back.
void ValueEditor::keepRedoOfViewer()
{
    Viewer &viewer = m_viewers->viewer();
    if (!viewer.canRedo())
        return;
    {
        const QSignalBlocker quiet(m_viewers->currentWidget());
        while (viewer.canRedo())
            viewer.redo();
    }
    hold(0);
    flush();
}

void ValueEditor::undoReplacement()
{
    flush();
    if (!m_document.canUndo() || !isEditable())
        return;
    keepRedoOfViewer();
    const bool hasStep = m_document.hasUndoStep();
    const QByteArray earlier = m_document.takeUndoStep();
    hasStep ? emit restoring(earlier) : emit undoingAll();
    unblock();
    present(earlier);
    emit edited(m_document.bytes());
}

void ValueEditor::redoReplacement()
{
    flush();
    if (!m_document.canRedo() || !isEditable())
        return;
    const QByteArray later = m_document.takeRedoStep();
    emit restoring(later);
    present(later);
    emit edited(m_document.bytes());
}

bool ValueEditor::canUndo() const
{
    return isEditable() && (m_viewers->viewer().canUndo() || m_document.canUndo());
}

bool ValueEditor::canRedo() const
{
    return isEditable() && (m_viewers->viewer().canRedo() || m_document.canRedo());
}

const QByteArray &ValueEditor::value()
{
    flush();
    return m_document.bytes();
}

void ValueEditor::flush()
{
    if (!m_held)
        return;
    const TypedEdit edit = m_viewers->viewer().editReader()();
    commit(edit.bytes, edit.error);
}

/// The same as flush() for a text so large that its bytes are better made on a worker.
void ValueEditor::commitAside()
{
    if (m_viewers->chosen().id == hexViewer)
        return flush();
    m_committing = onWorker(this, m_viewers->viewer().editReader(), [this](const TypedEdit &edit) {
        if (m_held)
            commit(edit.bytes, edit.error);
    });
}

void ValueEditor::commit(const std::optional<QByteArray> &bytes, const std::optional<DecodingError> &error)
{
    m_commit.stop();
    m_held = false;
    m_document.edit(bytes, error);
    m_masks->updateFinders();
    analyse();
    if (m_document.bytes().size() > ValueDocument::maxQuickSize) // typing has paused already
        m_problems->checkNow();
    emit edited(m_document.bytes());
}

void ValueEditor::setEditable(bool editable)
{
    m_viewers->setEditable(editable);
}

bool ValueEditor::isEditable() const
{
    return m_viewers->isEditable();
}

void ValueEditor::focusViewer()
{
    m_viewers->currentWidget()->setFocus(Qt::OtherFocusReason);
}

/// Drops all that belongs to the former bytes of the document.
void ValueEditor::reload()
{
    m_commit.stop();
    m_held = false;
    m_committing.cancel();
    m_viewers->markAllStale();
    m_viewers->reader()->cancel();
    m_masks->updateFinders();
    m_analysis->forget();
    analyse();
}

void ValueEditor::find()
{
    if (m_viewers->showsImage())
        showIn(hexViewer); // an image has only bytes to search
    m_finder->open();
}

void ValueEditor::findAndReplace()
{
    m_findBar->showReplace();
    find();
}

void ValueEditor::findNext(bool forward)
{
    if (m_viewers->showsImage())
        showIn(hexViewer);
    m_finder->step(forward);
}

void ValueEditor::setMenuActions(const QList<QAction *> &actions)
{
    m_bar->setMenuActions(actions);
}

void ValueEditor::chooseViewer(const QByteArray &id)
{
    showIn(id);
    emit viewerChosen(m_viewers->chosen().buttonId());
}

void ValueEditor::showIn(const QByteArray &id)
{
    flush();
    m_awaitsEncoding = false;
    m_viewers->choose(viewerFor(m_document, id));
    m_bar->setViewer(m_viewers->chosen());
    showViewerWidget();
    updateNote();
    updateDetection();
    m_problems->checkSoon();
    emit problemChanged();
}

void ValueEditor::showViewerWidget()
{
    const bool isCovered =
        m_viewers->viewer().needsCover() && m_masks->fillCover(!m_analysis->encoding().isAutomatic());
    if (m_viewers->chosen().decodes() && !m_viewers->isFilled(m_viewers->chosen().id))
        m_document.unblock(); // the text that cannot be encoded is about to be replaced
    m_viewers->showChosen(isCovered);
    if (isCovered)
        m_finder->lookIn(m_viewers->cover());
    else
        m_viewers->viewer().searchWith(*m_finder);
    if (m_viewers->showsImage())
        m_findBar->hide();
    m_viewers->inspector()->setVisible(m_viewers->currentWidget() == m_viewers->hex());
    setFirstFocus(*this, m_viewers->currentWidget());
}

void ValueEditor::hold(qsizetype size)
{
    m_viewers->markOthersStale();
    if (!m_viewers->chosen().decodes())
        m_document.unblock();
    if (m_viewers->chosen().decodes()) // the content of a small compressed value can be huge
        size = std::max(size, m_viewers->reader()->decoded().value.layers.last().size());
    m_document.unlock();
    m_awaitsEncoding = false;
    const bool first = !std::exchange(m_held, true);
    m_document.forgetRedoSteps();
    m_committing.cancel();
    m_commit.start();
    if (std::max(size, m_document.bytes().size()) <= ValueDocument::maxQuickSize)
        flush();
    else if (first)
        emit holding();
    m_finder->lookAgain();
}

void ValueEditor::connectFormats()
{
    connect(m_analysis, &ValueAnalysis::changed, this, [this] {
        analysed();
        const Encoding &shown = m_viewers->reader()->decoded().value.encoding;
        if (!isBlocked() && !m_viewers->reader()->isModified() && shown != m_viewers->readerEncoding() &&
            (m_viewers->reader()->isDecoding() ? encoding().format == "kubernetes" : !m_held))
            refillReader();
        if (m_awaitsEncoding)
            showIn(suitableViewer(m_document));
        else if (m_viewers->chosen().id == textViewer && m_document.isRecoded() && !m_held)
            showIn(textViewer);
        else if (encoding().isBare("binary"))
            updateNote();
        if (m_viewers->currentWidget() == m_viewers->cover() && m_masks->isUnchecked())
            showViewerWidget(); // fillCover() has waited for the format
    });
    connect(m_bar, &ValueBar::formatsRequested, this, [this](QMenu *menu) {
        fillFormatMenu(*menu, encoding(), chosenEncoding().isAutomatic(),
                       [this](const Encoding &chosen) { chooseEncoding(chosen); });
        offerTextLayout(*menu);
        offerNestedJson(*menu);
        emit formatsRequested(menu);
    });
    connect(m_note, &ValueNote::encodingChosen, this, [this](const Encoding &chosen) {
        chooseEncoding(chosen);
        focusViewer();
    });
    connect(m_note, &ValueNote::encryptionFileRequested, this, &ValueEditor::encryptionFileRequested);
    connect(m_note, &ValueNote::unlockRequested, this, [this] {
        m_document.unlock();
        focusViewer();
        analysed();
        updateNote();
    });
}

void ValueEditor::offerTextLayout(QMenu &menu)
{
    const CodeEditor *const text = textEditor();
    if (!text || !text->canEditValue() || m_viewers->chosen().isRich() || m_viewers->isWhollyMasked())
        return;
    // The line endings of a formatted text say nothing about the stored value.
    if (!showsFormatted() && text->lineCount() > 1) {
        const bool isMixed = text->mixesLineEndings();
        QMenu *const endings =
            menu.addMenu(isMixed ? tr("Mixed Line Endings")
                                 : tr("Line Endings: %1").arg(lineEndingName(text->lineEnding())));
        for (const LineEnding ending : {LineEnding::Lf, LineEnding::CrLf, LineEnding::Cr}) {
            addChoice(*endings, lineEndingName(ending), !isMixed && ending == text->lineEnding(),
                      [this, ending] { convertLineEndings(ending); })
                ->setEnabled(!text->isReadOnly());
        }
    }
    const Indentation indentation = text->indentation();
    menu.addAction(indentation.usesTabs ? tr("Indent: tabs") : tr("Spaces: %1").arg(indentation.width))
        ->setEnabled(false);
}

void ValueEditor::offerNestedJson(QMenu &menu)
{
    const auto expandsStrings = [this] { return m_viewers->nestedJson() == NestedJson::Expanded; };
    const bool mayHaveAny =
        mayHaveNestedJson(m_document.bytes()) || mayHaveNestedJson(m_viewers->reader()->decoded().text);
    if (isBlocked() || m_document.formattedEncoding().format != "json" || !(mayHaveAny || expandsStrings()))
        return;
    menu.addSeparator();
    addChoice(menu, tr("Expand JSON in Strings"), expandsStrings() && showsFormatted(),
              [this, expandsStrings] {
                  flush();
                  m_viewers->setNestedJson(expandsStrings() && showsFormatted() ? NestedJson::AsStrings
                                                                                : NestedJson::Expanded);
                  m_viewers->markStale({decodedViewer});
                  showIn(decodedViewer);
              });
}

void ValueEditor::setEncoding(const Encoding &encoding)
{
    if (m_masks->mode() != ValueMasks::Mode::Off &&
        !masksAlike(encoding.secrets.get(), chosenEncoding().secrets.get())) {
        flush();
        Encoding masked = chosenEncoding();
        masked.secrets = encoding.secrets;
        m_document.chooseEncoding(masked);
        m_masks->setRevealed(false);
        updateMasks();
    }
    if (encoding == chosenEncoding()) {
        const bool hasOtherChecks = chosenEncoding().ignoredChecks != encoding.ignoredChecks;
        m_document.chooseEncoding(encoding);
        if (hasOtherChecks)
            m_problems->checkNow();
        return;
    }
    flush();
    // Keys that arrive or go disturb neither a value that is not encrypted, nor a text that has no bytes yet.
    if (chosenEncoding().withKeysOf(encoding) == encoding &&
        (!isEncrypted(m_document.bytes()) || isBlocked())) {
        m_document.chooseEncoding(encoding);
        return;
    }
    m_document.unblock();
    m_document.chooseEncoding(encoding);
    m_masks->updateFinders();
    if (m_viewers->isFilled(textViewer))
        m_viewers->text()->masks().reapplyMasks(); // the new format may have secrets
    m_analysis->forget();
    analyse();
    m_viewers->markStale({decodedViewer, recodedViewer});
    const bool isText = hasNoFormat(withCharset(encoding, Charset::Utf8)) ||
                        isConfigSyntax(decoderOf(encoding.format).syntax);
    showIn(encoding.format.isEmpty() || isText ? suitableViewer(m_document) : decodedViewer);
    m_awaitsEncoding = m_analysis->encoding().isAutomatic();
}

void ValueEditor::offerEncryptionFile()
{
    m_note->setOffersEncryptionFile(true);
}

void ValueEditor::chooseEncoding(const Encoding &encoding)
{
    setEncoding(encoding.withKeysOf(chosenEncoding()));
    emit encodingChosen(encoding);
}

void ValueEditor::setSaved(const QByteArray &value)
{
    if (m_document.setSaved(value))
        analyse();
}

void ValueEditor::analyse()
{
    m_analysis->look(m_document.bytes(), m_document.saved(), chosenEncoding());
    m_problems->checkSoon();
    analysed();
}

void ValueEditor::analysed()
{
    m_document.setDetectedEncoding(m_analysis->encoding());
    if (m_viewers->text()->isEditable() != (isEditable() && !m_document.isLocked()))
        updateNote();
    setEditable(isEditable());
    updateDetection();
    emit problemChanged();
}

void ValueEditor::refillReader()
{
    m_document.unblock();
    m_viewers->markStale({decodedViewer, recodedViewer});
    if (m_viewers->chosen().decodes())
        showIn(m_viewers->chosen().id);
}

void ValueEditor::unblock()
{
    if (isBlocked())
        refillReader();
}

std::optional<QByteArray> ValueEditor::blockedText() const
{
    return isBlocked() ? std::optional(m_viewers->reader()->bytes()) : std::nullopt;
}

void ValueEditor::resumeText(const QByteArray &text)
{
    m_document.unlock();
    showIn(m_document.isRecoded() ? recodedViewer : decodedViewer);
    const ValueText decoded = formattedText(m_document.bytes(), m_viewers->readerEncoding());
    m_viewers->reader()->cancel();
    m_viewers->reader()->present(decoded);
    m_viewers->reader()->updateBytes(text);
    m_viewers->markOthersStale();
    const EncodedValue encoded = valueOfText(decoded, text);
    commit(encoded.error ? std::nullopt : std::optional(encoded.bytes), encoded.error);
}

void ValueEditor::updateNote()
{
    m_objectNote->setText(m_viewers->chosen().id == decodedViewer
                              ? ObjectText::remarks(m_viewers->reader()->decoded())
                              : QString());
    if (m_viewers->chosen().isRich())
        return m_note->sayOfCredential(m_viewers->showsImage() ? CredentialText()
                                                               : m_viewers->credential()->shown());
    if (textEditor() && textEditor()->masks().hasUnrecognizedMask())
        return m_note->sayUnrecognizedMask();
    m_note->update(m_viewers->chosen(), isEditable() && m_document.isLocked(),
                   {encoding(), {m_document.bytes()}}, chosenEncoding());
}

void ValueEditor::updateDetection()
{
    const FormatLabels labels =
        FormatLabels::of(m_document, m_problems->result().syntax, m_viewers->chosen());
    m_bar->setEncoding(labels.encoding, labels.offersFormatted ? labels.formatted : QString());
    m_viewers->reader()->setAccessibleName(m_viewers->chosen().id == recodedViewer
                                               ? m_viewers->text()->accessibleName()
                                               : tr("Value as formatted %1").arg(labels.formatted));
    if (m_viewers->chosen().decodes() && m_viewers->reader()->isDecoding())
        m_bar->setRemark(tr("formatting…"));
    else if (m_viewers->chosen().id != hexViewer && m_viewers->chosenText()->isLoading())
        m_bar->setRemark(tr("loading %1 %").arg(m_viewers->chosenText()->loadedPercent()));
    else if (m_document.bytes().startsWith("\xef\xbb\xbf")) // it is invisible, and many parsers reject it
        m_bar->setRemark(tr("Begins with a byte order mark"));
    else
        m_bar->setRemark(m_viewers->reader()->decoded().subject);
    m_viewers->updateSyntax(m_problems->result().syntax);
    emit statusChanged();
}

void ValueEditor::connectMasks()
{
    connect(m_masks, &ValueMasks::checked, this, [this] {
        showViewerWidget();
        emit statusChanged();
    });
    for (const CodeEditor *const text :
         std::initializer_list<CodeEditor *>{m_viewers->text(), m_viewers->reader(), m_viewers->cover()}) {
        connect(&text->masks(), &EditorMasks::showAllRequested, this, &ValueEditor::setShowsSecrets);
        connect(&text->masks(), &EditorMasks::hasUnrecognizedMaskChanged, this, &ValueEditor::updateNote);
        connect(&text->masks(), &EditorMasks::replacementPasted, this, &ValueEditor::replaceMaskedValue);
        connect(&text->masks(), &EditorMasks::changed, this, [this] {
            m_finder->lookAgain();
            m_problemDisplay.update();
        });
    }
    connect(m_viewers->cover(), &CodeEditor::commandRefused, this, &ValueEditor::showRefusal);
    connect(m_viewers->cover(), &CodeEditor::pasteRefused, m_note, &ValueNote::sayPasteRefused);
    connect(m_note, &ValueNote::showSecretRequested, this, [this] {
        setShowsSecrets(true);
        focusViewer();
    });
}

void ValueEditor::maskSecrets()
{
    m_masks->enable();
}

void ValueEditor::setShowsSecrets(bool shows)
{
    flush();
    const bool wasShowing = m_masks->mode() == ValueMasks::Mode::Revealed;
    m_masks->setRevealed(shows);
    // Secrets are masked again. Clear the hex view, which cannot mask them: a screen reader can read it even
    // when it is hidden.
    if (wasShowing && !shows) {
        m_viewers->hex()->setData({});
        m_viewers->markStale({hexViewer});
    }
    if (shows || wasShowing || m_masks->mayShowSecrets())
        updateMasks();
}

void ValueEditor::maskTypedSecrets()
{
    if (m_masks->mode() != ValueMasks::Mode::Revealed)
        setShowsSecrets(false);
}

void ValueEditor::updateMasks()
{
    m_masks->reapply();
    showViewerWidget();
    updateNote();
    emit statusChanged();
}

void ValueEditor::replaceMaskedValue(const QByteArray &text)
{
    if (text.isEmpty() || !m_viewers->canPasteOverMask())
        return;
    const EncodedValue value = m_viewers->chosen().decodes()
                                   ? valueOfText(m_viewers->reader()->decoded(), text)
                                   : EncodedValue{text};
    if (value.error)
        return showRefusal(tr("Nothing was pasted: the text does not fit this value's format. To edit the "
                              "value, choose Show Secret."));
    m_document.keepMasks({text, {{0, text.size()}}}, TextSyntax::Plain,
                         m_viewers->chosen().decodes() ? std::optional(value.bytes) : std::nullopt);
    replaceValue(value.bytes);
    showHint(*m_viewers->currentWidget(), tr("The pasted text has replaced the value."));
}

void ValueEditor::explainRefusedEdit(RefusedEditEvent &event)
{
    if (!isEditable())
        return;
    if (m_viewers->isWhollyMasked()) {
        event.answer.clear();
        return m_note->sayMasked();
    }
    updateNote(); // reopen the note that says why editing is refused, in case the user has closed it
    if (m_document.isLocked())
        event.answer = tr("To edit this object, choose Edit Anyway below.");
    else if (m_viewers->chosen().isRich() || m_viewers->chosen().id == decodedViewer)
        event.answer = tr("This view is read-only. Edit the value in Text or Hex.");
}

void ValueEditor::connectProblems()
{
    connect(m_problems, &ValueProblems::changed, this, [this] {
        m_document.setValidationResult(m_problems->result());
        updateDetection();
        emit problemChanged();
    });
    connect(this, &ValueEditor::problemChanged, this, [this] { m_problemDisplay.update(); });
    connect(m_problemList, &ProblemList::activated, this, &ValueEditor::goTo);
    connect(m_problemList, &ProblemList::fixRequested, this, [this](const Problem &problem) {
        flush();
        focusViewer();
        m_problemDisplay.applyFix(problem);
    });
    connect(m_viewers->reader(), &CodeEditor::loaded, m_problems, &ValueProblems::checkSoon);
    connect(m_viewers->text(), &CodeEditor::loaded, this, [this] { m_problemDisplay.update(); });
}

void ValueEditor::setKeySpace(KeySpace &keys)
{
    m_problems->setKeySpace(keys);
    m_problemList->enableIgnoreMenu(keys.preferences(), keys.index().separator());
}

void ValueEditor::setNewKey(const Encoding &ofRule)
{
    m_document.setNewKey(ofRule);
    m_problems->checkSoon();
}

QString ValueEditor::problem() const
{
    return isBlocked() ? DecodingText::notEncoded(*m_document.blockingError()) : QString();
}

void ValueEditor::goToProblem()
{
    if (const std::optional<Problem> next = m_problemDisplay.nextProblem())
        goTo(*next);
}

void ValueEditor::goTo(const Problem &problem)
{
    if (problem.line > 0) {
        if (!isBlocked() && !m_problemDisplay.showsCheckedText())
            showIn(encoding().wrappers.isEmpty() ? textViewer : decodedViewer);
        m_viewers->chosenText()->goTo(problem.line, problem.column);
    } else if (!isBlocked() && encoding().wrappers.isEmpty() && problem.kind == Problem::Kind::Syntax) {
        showIn(hexViewer);
        m_viewers->hex()->select(problem.error.offset, problem.error.offset);
    }
    focusViewer();
}

CodeEditor *ValueEditor::textEditor() const
{
    return m_viewers->textOnScreen();
}

bool ValueEditor::showsFormatted() const
{
    return m_viewers->chosen().id == decodedViewer;
}

QString ValueEditor::whyUnavailable(EditorCommand command) const
{
    if (changesOptions(command))
        return {};
    if (command == EditorCommand::GoToError)
        return m_document.problems().isEmpty() ? tr("No problems were found in this value.") : QString();
    if (!textEditor())
        return tr("The value is not shown as text.");
    if (editsText(command) && isEditable() && m_viewers->isWhollyMasked())
        return tr("Show the secret first.");
    return editsText(command) && textEditor()->isReadOnly() ? tr("This text is read-only.") : QString();
}

void ValueEditor::run(EditorCommand command)
{
    flush();
    if (!m_problems->isCurrent())
        m_problems->checkNow();
    if (const QString reason = whyUnavailable(command); !reason.isEmpty())
        return showRefusal(reason);
    if (command == EditorCommand::GoToLine)
        return askForLine();
    focusViewer();
    if (command == EditorCommand::GoToError)
        goToProblem();
    else if (command == EditorCommand::FormatJson || command == EditorCommand::MinifyJson)
        rewriteJson(command);
    else
        m_viewers->chosenText()->run(command);
}

/// Shows why a command cannot run. The message stays until the next edit.
void ValueEditor::showRefusal(const QString &reason)
{
    m_noteBar->showMessage(Severity::Note, reason);
    connect(this, &ValueEditor::edited, this, &ValueEditor::updateNote, Qt::SingleShotConnection);
}

void ValueEditor::askForLine()
{
    if (!m_lineBar) {
        m_lineBar = new GoToLineBar(this);
        static_cast<QBoxLayout *>(layout())->insertWidget(1, m_lineBar);
        connect(m_lineBar, &GoToLineBar::chosen, this, [this](int line, int column) {
            CodeEditor *const text = m_viewers->chosenText();
            text->goTo(text->isLoading() ? line : std::min(line, text->lineCount()), column);
        });
        connect(m_lineBar, &GoToLineBar::closeRequested, this, [this] {
            focusViewer();
            m_lineBar->hide();
        });
    }
    m_lineBar->open(m_viewers->chosenText()->lineCount());
}

void ValueEditor::convertLineEndings(LineEnding ending)
{
    flush();
    CodeEditor *const text = textEditor();
    if (!text || text->isReadOnly())
        return;
    const QByteArray converted = toBytes(toTextForm(text->bytes()).text, ending);
    if (converted == text->bytes())
        return;
    if (text == m_viewers->text() && converted.size() > maxRewrittenAtOnce)
        replaceValue(converted);
    else
        text->rewrite(converted);
}

/// Formats or minifies the JSON in the document. Changing only the formatted view's text would not be saved.
void ValueEditor::rewriteJson(EditorCommand command)
{
    if (isBlocked())
        return goToProblem();
    const auto work =
        [value = m_document.bytes(), used = m_document.expectedEncoding().withKeysOf(chosenEncoding()),
         style = command == EditorCommand::FormatJson ? JsonLayout::Indented : JsonLayout::Minified,
         indent = m_viewers->chosenText()->indentation().unit().toUtf8()] {
            return formatJson(value, used, style, indent);
        };
    if (m_document.bytes().size() <= maxRewrittenAtOnce && m_document.expectedEncoding().wrappers.isEmpty())
        return takeRewrittenJson(work());
    m_bar->setRemark(tr("formatting…"));
    // Typing or opening another value cancels m_committing, so a late result cannot overwrite either.
    m_committing = onWorker(this, work, [this](const EncodedValue &json) { takeRewrittenJson(json); });
}

void ValueEditor::takeRewrittenJson(const EncodedValue &json)
{
    updateDetection();
    if (json.error)
        return m_document.problems().value(0).error.line > 0
                   ? goToProblem()
                   : showRefusal(DecodingText::notDecoded(*json.error));
    // Do not change a hidden editor: the user may be confirming a diff of its current value.
    if (json.bytes == m_document.bytes() || !isEditable() || !isVisible())
        return;
    const bool isStoredAsText = m_document.isRecoded() || detectValue(json.bytes).format == ValueFormat::Json;
    if (m_viewers->chosen().id == textViewer &&
        std::max(m_document.bytes().size(), json.bytes.size()) <= maxRewrittenAtOnce)
        return m_viewers->text()->rewrite(json.bytes);
    replaceValue(json.bytes);
    if (isStoredAsText && m_viewers->chosen().id == decodedViewer)
        chooseViewer(textViewer);
}

void ValueEditor::connectInput()
{
    connect(m_input, &ValueInput::commandRequested, this, &ValueEditor::run);
    connect(m_input, &ValueInput::undoRequested, this, &ValueEditor::undoReplacement);
    connect(m_input, &ValueInput::redoRequested, this, &ValueEditor::redoReplacement);
    connect(m_input, &ValueInput::findRequested, this, &ValueEditor::find);
    connect(m_input, &ValueInput::findNextRequested, this, &ValueEditor::findNext);
    connect(m_input, &ValueInput::replaceRequested, this, &ValueEditor::findAndReplace);
    connect(m_input, &ValueInput::fileDropped, this, &ValueEditor::fileDropped);
    connect(m_input, &ValueInput::editRefused, this,
            [this](RefusedEditEvent *event) { explainRefusedEdit(*event); });
}

/// Keys come from the buttons around the viewer, which leave them to their parents.
bool ValueEditor::event(QEvent *event)
{
    if ((event->type() == QEvent::Show || event->type() == QEvent::Hide) && !event->spontaneous()) {
        for (QWidget *const part : std::as_const(m_lent)) {
            if (part)
                part->setVisible(event->type() == QEvent::Show);
        }
        emit statusChanged();
    }
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    return (isKey && m_input->handleKey(*static_cast<QKeyEvent *>(event))) || QWidget::event(event);
}

} // namespace etcdscope
