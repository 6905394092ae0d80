// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valueeditor.h"

#include "core/base/async/onworker.h"
#include "ui/edit/values/gotolinebar.h"
#include "ui/edit/values/valueanalysis.h"
#include "ui/edit/values/valuebar.h"
#include "ui/edit/values/valuefinder.h"
#include "ui/edit/values/valuenote.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewers/credentialview.h"
#include "ui/edit/values/viewers/hexinspector.h"
#include "ui/edit/values/viewers/imageview.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/findbar.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/problemlist.h"

#include <QHBoxLayout>
#include <QStackedWidget>

#include <utility>

namespace etcdscope {

namespace {

constexpr int commitPause = 200; // milliseconds

} // namespace

ValueEditor::ValueEditor(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_viewer(viewerOf(textViewer))
    , m_analysis(new ValueAnalysis(this))
    , m_bar(new ValueBar(name, this))
    , m_noteBar(new MessageBar(this))
    , m_objectNote(new NoteLine(Glyph::Information, name + QLatin1String("ObjectNote"), this))
    , m_findBar(new FindBar(name + QLatin1String("Find"), this))
    , m_finder(new ValueFinder(*m_findBar, this))
    , m_stack(new QStackedWidget(this))
    , m_text(new CodeEditor(this))
    , m_reader(new ValueReader(this))
    , m_credential(new CredentialView(this))
    , m_image(new ImageView(this))
    , m_hex(new HexView(this))
    , m_cover(new CodeEditor(this))
    , m_inspector(new HexInspector(*m_hex, name + QLatin1String("Inspector"), this))
    , m_note(new ValueNote(*m_noteBar, *m_text, *m_reader, this))
    , m_problems(new ValueProblems([this] { return validation(); }, this))
    , m_problemList(new ProblemList(name, this))
{
    setObjectName(name + QLatin1String("Editor"));
    setProperty(FilterField::takesFindProperty, true);
    m_noteBar->setObjectName(name + QLatin1String("Note"));
    m_text->setObjectName(name + QLatin1String("Text"));
    m_text->setAccessibleName(tr("Value as text"));
    m_reader->setObjectName(name + QLatin1String("Reader"));
    m_credential->setObjectName(name + QLatin1String("Credential"));
    m_image->setObjectName(name + QLatin1String("Image"));
    m_hex->setObjectName(name + QLatin1String("Hex"));
    m_cover->setObjectName(name + QLatin1String("Cover"));
    m_cover->setAccessibleName(tr("Masked value"));
    for (QAbstractScrollArea *const viewer :
         std::initializer_list<QAbstractScrollArea *>{m_text, m_reader, m_credential, m_hex, m_cover}) {
        m_stack->addWidget(viewer);
        viewer->setFrameShape(QFrame::NoFrame);
        viewer->installEventFilter(this);
        viewer->viewport()->installEventFilter(this);
        viewer->setAcceptDrops(true);
    }
    m_stack->addWidget(m_image);
    m_image->installEventFilter(this);
    m_image->setAcceptDrops(true);
    m_image->setProperty("readOnly", true);                     // see installReadOnlyHint()
    m_stack->setMinimumHeight(2 * fontMetrics().lineSpacing()); // in a low window, the rows below still fit
    m_problemList->setContentsMargins(16, 2, 12, 2);
    m_problemList->setBackgroundRole(QPalette::AlternateBase);
    m_problemList->setAutoFillBackground(true);
    m_inspector->hide();
    framePage(*this, {.header = m_bar,
                      .facts = m_findBar,
                      .content = m_stack,
                      .notes = {m_problemList, m_inspector, m_objectNote, m_noteBar}});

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
            shownText()->goTo(error.line, error.column);
        else
            m_hex->select(error.offset, error.offset);
    });
    connectProblems();
    connectViewers();
    connectFormats();
    connectMasks();
    connect(m_findBar, &FindBar::closed, this, &ValueEditor::focusViewer);
}

void ValueEditor::connectViewers()
{
    for (CodeEditor *const viewer : std::initializer_list<CodeEditor *>{m_text, m_reader, m_credential}) {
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
    connect(m_hex, &HexView::dataEdited, this, [this] { hold(m_hex->data().size()); });
    connect(m_hex, &HexView::undoExhausted, this, &ValueEditor::undoReplacement);
    connect(m_hex, &HexView::redoExhausted, this, &ValueEditor::redoReplacement);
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
        part->installEventFilter(this); // Ctrl+Z on these buttons must not take back a write
    }
}

void ValueEditor::openValue(const QByteArray &value, const QByteArray &viewer, const Encoding &encoding)
{
    m_document.open(value, encoding);
    m_expandsStrings = false;
    m_showsSecrets = false;
    if (m_lineBar)
        m_lineBar->hide();
    reload();
    m_reader->setBytes({});
    m_text->moveCursor(QTextCursor::Start); // the place in the former value means nothing here
    m_hex->select(0, 0);
    showIn(viewer.isEmpty() ? suitableViewer() : viewer);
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
    const bool textIsFresh = m_filled.contains(textViewer) && !m_held && value == m_document.bytes();
    const bool hexIsFresh = m_filled.contains(hexViewer) && m_hex->data() == value;
    const bool isFresh =
        m_viewer.decodes() || m_viewer.isRich() || (m_viewer.id == hexViewer ? hexIsFresh : textIsFresh);
    if (value == m_document.bytes() && (isFresh || shownWidget() == m_cover))
        return;
    m_document.setBytes(value);
    reload();
    if (textIsFresh)
        m_filled.insert(textViewer);
    if (hexIsFresh)
        m_filled.insert(hexViewer);
    showIn(m_viewer.id);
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
    const bool isHex = m_viewer.id == hexViewer;
    const auto canRedoThere = [&] {
        return isHex ? m_hex->canRedo() : shownText()->document()->isRedoAvailable();
    };
    if (!canRedoThere())
        return;
    {
        const QSignalBlocker quiet(shownWidget());
        while (canRedoThere())
            isHex ? m_hex->redo() : shownText()->document()->redo();
    }
    hold(0);
    flush();
}

void ValueEditor::undoReplacement()
{
    flush();
    if (!m_document.canUndo() || !m_editable)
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
    if (!m_document.canRedo() || !m_editable)
        return;
    const QByteArray later = m_document.takeRedoStep();
    emit restoring(later);
    present(later);
    emit edited(m_document.bytes());
}

bool ValueEditor::canUndo() const
{
    const bool inViewer =
        m_viewer.id == hexViewer ? m_hex->canUndo() : shownText()->document()->isUndoAvailable();
    return m_editable && (inViewer || m_document.canUndo());
}

bool ValueEditor::canRedo() const
{
    const bool inViewer =
        m_viewer.id == hexViewer ? m_hex->canRedo() : shownText()->document()->isRedoAvailable();
    return m_editable && (inViewer || m_document.canRedo());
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
    const TypedEdit edit = m_viewer.id == hexViewer ? TypedEdit{m_hex->data()} : editReader()();
    commit(edit.bytes, edit.error);
}

/// Returns a function for any thread that makes the bytes of the text as it is now. It also keeps the text's
/// masks, so that they are in place before anybody else sees those bytes.
std::function<TypedEdit()> ValueEditor::editReader() const
{
    const bool decodes = m_viewer.decodes();
    const bool needsText = !shownText()->masks().table().isEmpty() || (!decodes && m_text->isModified());
    return [document = m_document, encode = decodes ? m_reader->encoder() : nullptr,
            text = needsText ? shownText()->snapshot() : TextSnapshot(), syntax = shownText()->syntax(),
            // All undone: the very bytes that were given, which others share.
            unedited = decodes || m_text->isModified() ? std::nullopt : std::optional(m_text->bytes())] {
        TypedEdit edit = encode ? encode() : TypedEdit{unedited ? *unedited : text.bytes()};
        document.keepMasks(text.unmasked(), syntax, encode ? edit.bytes : std::nullopt);
        return edit;
    };
}

/// The same as flush() for a text so large that its bytes are better made on a worker.
void ValueEditor::commitAside()
{
    if (m_viewer.id == hexViewer)
        return flush();
    m_committing = onWorker(this, editReader(), [this](const TypedEdit &edit) {
        if (m_held)
            commit(edit.bytes, edit.error);
    });
}

void ValueEditor::commit(const std::optional<QByteArray> &bytes, const std::optional<DecodingError> &error)
{
    m_commit.stop();
    m_held = false;
    m_document.edit(bytes, error);
    updateSecretFinders();
    analyse();
    if (m_document.bytes().size() > ValueDocument::maxQuickSize) // typing has paused already
        m_problems->checkNow();
    emit edited(m_document.bytes());
}

void ValueEditor::setEditable(bool editable)
{
    m_editable = editable;
    if (editable) { // for good: the user may go on typing while the value is saved or decoded
        m_text->indentWithTab();
        m_reader->indentWithTab();
        captureTab(*m_hex);
    }
    m_text->setEditable(editable && !m_document.isLocked());
    m_reader->setMayEdit(editable && !m_document.isLocked());
    m_hex->setReadOnly(!editable || m_document.isLocked());
}

void ValueEditor::focusViewer()
{
    shownWidget()->setFocus(Qt::OtherFocusReason);
}

/// Drops all that belongs to the former bytes of the document.
void ValueEditor::reload()
{
    m_commit.stop();
    m_held = false;
    m_committing.cancel();
    m_filled.clear();
    m_reader->cancel();
    updateSecretFinders();
    m_analysis->forget();
    analyse();
}

void ValueEditor::find()
{
    if (showsImage())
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
    if (showsImage())
        showIn(hexViewer);
    m_finder->step(forward);
}

void ValueEditor::setMenuActions(const QList<QAction *> &actions)
{
    m_bar->setMenuActions(actions);
}

QWidget *ValueEditor::shownWidget() const
{
    return m_stack->currentWidget();
}

void ValueEditor::chooseViewer(const QByteArray &id)
{
    showIn(id);
    emit viewerChosen(m_viewer.buttonId());
}

void ValueEditor::showIn(const QByteArray &id)
{
    flush();
    m_awaitsEncoding = false;
    m_viewer = viewerFor(id);
    m_bar->setViewer(m_viewer);
    showViewerWidget();
    updateNote();
    updateDetection();
    m_problems->checkSoon();
    emit problemChanged();
}

void ValueEditor::showViewerWidget()
{
    const bool isCovered = fillCover();
    // The note of a credential is shown below the cover too.
    if (!m_filled.contains(m_viewer.id) && (!isCovered || m_viewer.isRich()))
        fill();
    if (isCovered) {
        m_stack->setCurrentWidget(m_cover);
        m_finder->lookIn(m_cover);
    } else if (m_viewer.id == hexViewer) {
        m_stack->setCurrentWidget(m_hex);
        m_finder->lookIn(m_hex);
    } else {
        m_stack->setCurrentWidget(showsImage() ? static_cast<QWidget *>(m_image) : shownText());
        m_finder->lookIn(shownText());
    }
    if (showsImage())
        m_findBar->hide();
    m_inspector->setVisible(shownWidget() == m_hex);
    setFirstFocus(*this, shownWidget());
}

CodeEditor *ValueEditor::shownText() const
{
    if (m_viewer.isRich())
        return m_credential;
    return m_viewer.decodes() ? m_reader : m_text;
}

void ValueEditor::fill()
{
    m_filled.insert(m_viewer.id);
    if (m_viewer.decodes()) {
        m_filled.remove(m_viewer.id == decodedViewer ? recodedViewer : decodedViewer); // they share a widget
        m_document.unblock();
        m_reader->decode(m_document.bytes(), readerEncoding(),
                         m_expandsStrings ? NestedJson::Expanded : NestedJson::AsStrings);
    } else if (m_viewer.isRich()) {
        showsImage() ? m_image->decodeAndShow(m_document.bytes())
                     : m_credential->showValue(m_document.bytes(), m_document.richContent());
    } else if (m_viewer.id == hexViewer) {
        const qsizetype cursor = m_hex->cursorOffset();
        m_hex->setData(m_document.bytes());
        m_hex->select(cursor, cursor);
        m_inspector->refresh();
    } else {
        m_text->updateBytes(m_document.bytes());
    }
}

void ValueEditor::hold(qsizetype size)
{
    m_filled = {m_viewer.id};
    if (!m_viewer.decodes())
        m_document.unblock();
    if (m_viewer.decodes()) // the content of a small compressed value can be huge
        size = std::max(size, m_reader->decoded().value.layers.last().size());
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

} // namespace etcdscope
