// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copypage.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "core/transfer/copiedkeys.h"
#include "core/transfer/copyjob.h"
#include "core/transfer/copyrun.h"
#include "core/transfer/import/recognition.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/differenceview.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/transfer/copymodel.h"
#include "ui/transfer/copyoptions.h"
#include "ui/transfer/copytext.h"
#include "ui/transfer/dropdown.h"
#include "ui/transfer/importoptions.h"
#include "ui/transfer/importtext.h"
#include "ui/transfer/openplaces.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/sheets/effectsheet.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

bool isSnapshotSpace(KeySpace *keys)
{
    return keys && !keys->store().features().changes;
}

KeySpace *lastOpenedSnapshot(const OpenPlaces &places)
{
    KeySpace *last = nullptr;
    for (const Place &place : places.all())
        last = isSnapshotSpace(place.keys) ? place.keys : last;
    return last;
}

} // namespace

CopyPage::CopyPage(OpenPlaces &places, Session &session, FrameRow &head, QWidget *parent)
    : SurveyPage(QStringLiteral("copy"), places, head, parent)
    , m_model(new CopyModel(this))
    , m_options(new CopyOptions(this))
    , m_querySide(new NoteLine(Glyph::Information, QStringLiteral("copyQuerySide"), this))
    , m_effect(new NoteLine(Glyph::Information, QStringLiteral("copyEffect"), this))
    , m_truncated(new NoteLine(Glyph::Information, QStringLiteral("copyTruncated"), this))
    , m_warning(new NoteLine(Glyph::Warning, QStringLiteral("copyWarning"), this))
    , m_problems(new ProblemList(QStringLiteral("copy"), this))
    , m_previewButton(addButton(tr("Preview"), "Preview"))
    , m_copy(addButton({}, "Start"))
    , m_current(message(), places)
{
    connectSides(
        new PlaceForm(QStringLiteral("from"), tr("F&rom"), tr("&Prefix"), places,
                      {.isSource = true, .hasFile = true, .hasFolder = true}, this),
        new PlaceForm(QStringLiteral("to"), tr("&API"), tr("New prefi&x"), places, {.only = &session}, this),
        session);
    layOut(*m_model,
           {.sides = {new DropDown(QStringLiteral("fromSide"),
                                   {m_source, m_source->options(), m_source->queryForm()}, *this, m_bar),
                      new DropDown(QStringLiteral("toSide"), {m_destination}, *this, m_bar)},
            .options = new DropDown(QStringLiteral("copyOptions"), {m_options}, *this, m_bar),
            .notes = {m_querySide, m_truncated, m_warning, m_effect, m_problems},
            .start = m_previewButton});
    m_parts.options->setContent(QStringLiteral("%1"), tr("Options"));
    m_view->emptyView().addButtons(m_sourceButtons = makeSourceButtons());
    enablePasting();
    connectPreview();
    connectCurrentCopy();
    connect(m_querySide, &NoteLine::linkClicked, this, [this] {
        m_prefersDestination = !m_prefersDestination;
        forgetSurvey();
        preview();
    });
    connect(&places, &OpenPlaces::changed, this, &CopyPage::takeOpenedSnapshot, Qt::QueuedConnection);
    connect(&places, &OpenPlaces::changed, this, [this] { showSides(false); });
    connect(m_truncated, &NoteLine::linkClicked, this, [this] { m_parts.options->setOpen(true); });
    for (const PlaceForm *const side : {m_source, m_destination}) {
        connect(side, &PlaceForm::entered, m_previewButton, &QPushButton::click);
        connect(side, &PlaceForm::changed, this, &CopyPage::noteChangedSides);
    }
    for (const DropDown *const button : {m_parts.sides[0], m_parts.sides[1], m_parts.options})
        connect(button, &DropDown::closed, this, [this] { m_previewDelay.start(0); });
    for (const auto signal : {&DropDown::opened, &DropDown::closed})
        connect(m_parts.sides[0], signal, this, &CopyPage::showEmptyText);
    m_previewDelay.setSingleShot(true);
    connect(&m_previewDelay, &QTimer::timeout, this, &CopyPage::previewIfReady);
    connect(m_previewButton, &QPushButton::clicked, this, [this] {
        closeForms();
        preview();
    });
    connect(m_source, &PlaceForm::readingChanged, this, [this] {
        if (!survey() && !unfinished() && !isWorking() && problem().isEmpty())
            status().setText(m_source->isReading() ? tr("Reading file…") : QString());
        m_previewDelay.start();
    });
    connect(m_source, &PlaceForm::changed, this, [this] {
        m_purpose = Purpose::Copy;
        const bool isImport = m_source->isFile() || m_source->isFolder();
        if (!unfinished() && isImport && message().severity() == Severity::Critical)
            message().dismiss(); // it was about another file, or other options
    });
    connect(m_stage, &QPushButton::clicked, this, [this] {
        stage(*m_destination->place(),
              [rows = survey()->rows(), chosen = m_preview.choices(), origin = originOf(*m_source)] {
                  return changesOfCopy(rows, chosen, origin);
              });
    });
    connect(m_copy, &QPushButton::clicked, this, [this] { needsQuestion() ? ask() : start(false); });
    showSides(false);
    refresh();
}

void CopyPage::connectPreview()
{
    connect(m_options, &CopyOptions::changed, this, [this] { m_model->setOptions(m_options->choices()); });
    connect(m_model, &CopyModel::checksChanged, this, &CopyPage::applyChecks);
    connect(m_model, &CopyModel::modelReset, this, &CopyPage::applyChecks);
    connect(&m_preview, &CopyPreview::keysListed, this, &CopyPage::showRows);
    connect(&m_preview, &CopyPreview::validated, this, [this] {
        m_problems->setReport(*m_preview.report());
        updateButtons();
    });
}

void CopyPage::connectCurrentCopy()
{
    connect(&m_current, &CurrentCopy::running, this, [this] {
        if (!isWorking())
            beginWork(*m_current.run(), tr("Copying: %1"));
    });
    connect(&m_current, &CurrentCopy::halted, this, &CopyPage::endWork);
    connect(&m_current, &CurrentCopy::finished, this, &CopyPage::showFinishedCopy);
    connect(&m_current, &CurrentCopy::changed, this, &CopyPage::refresh);
    connect(&m_current, &CurrentCopy::resumeRequested, this, &CopyPage::resume);
}

QWidget *CopyPage::makeSourceButtons()
{
    auto *const buttons = new QWidget(this);
    auto *const choose = new QPushButton(tr("Choose File…"), buttons);
    auto *const paste = new QPushButton(tr("Paste Text"), buttons);
    choose->setObjectName(QStringLiteral("copyChooseFile"));
    paste->setObjectName(QStringLiteral("copyPaste"));
    paste->setToolTip(tr("Import text from the clipboard, such as etcdctl put commands or .env lines"));
    QHBoxLayout *const row = newRow(buttons, 8);
    for (QPushButton *const button : {choose, paste}) {
        button->setAutoDefault(true); // Enter presses it while it has the focus
        row->addWidget(button);
    }
    setFirstFocus(*buttons, choose);
    connect(choose, &QPushButton::clicked, m_source, &PlaceForm::browseFile);
    connect(paste, &QPushButton::clicked, this, &CopyPage::importClipboard);
    return buttons;
}

void CopyPage::present(const TransferRequest &request, const KeySpace &to)
{
    if (unfinished())
        return;
    message().dismiss();
    m_prefersDestination = m_awaitsSnapshot = false;
    const auto *const paste = std::get_if<PasteRequest>(&request);
    if (paste)
        presentCopy(paste->source, to, paste->newPrefix);
    else if (const auto *const copy = std::get_if<CopyHereRequest>(&request))
        presentCopy(copy->source, to, copy->source.prefix);
    else if (const auto *const toImport = std::get_if<ImportRequest>(&request))
        presentImport(*toImport, to);
    else if (const auto *const restore = std::get_if<RestoreKeysRequest>(&request))
        presentRestore(restore->source, to);
    m_purpose = !paste ? Purpose::Copy : paste->isMove ? Purpose::Move : Purpose::Paste;
    if (paste)
        preview();
}

void CopyPage::presentCopy(const TransferSource &source, const KeySpace &to, const QByteArray &newPrefix)
{
    m_source->present(source);
    m_destination->choose(&to, newPrefix);
    if (isSnapshotSpace(m_source->keys())) // restoring is to overwrite
        m_options->setExisting(CopyChoices::Existing::OverwriteUnchanged);
}

void CopyPage::presentImport(const ImportRequest &request, const KeySpace &to)
{
    m_source->present({.prefix = request.prefix, .selection = request.selection});
    m_destination->choose(&to, request.prefix);
    if (!request.file.isEmpty())
        m_source->setFile(request.file);
    if (!request.pastedText.isEmpty())
        importText(request.pastedText);
}

void CopyPage::askForWhatIsMissing()
{
    if (!unfinished() && m_purpose == Purpose::Copy && m_source->problem().isEmpty() &&
        m_destination->keys()->store().features().changes && (m_source->isFolder() || !problem().isEmpty()))
        m_parts.sides[1]->setOpen(true);
}

void CopyPage::showEvent(QShowEvent *event)
{
    SurveyPage::showEvent(event);
    m_previewDelay.start(0);
}

void CopyPage::noteChangedSides()
{
    constexpr int typingPause = 400; // milliseconds
    showSides(false);
    m_model->forgetChecks();
    m_needsPreview = !unfinished();
    m_previewDelay.start(m_parts.sides[0]->isOpen() || m_parts.sides[1]->isOpen() ? typingPause : 0);
}

/// While a form is open, only a file is previewed. A half-typed prefix or folder may hold a whole cluster or
/// disk.
void CopyPage::previewIfReady()
{
    const bool isEditing = m_parts.sides[0]->isOpen() || m_parts.sides[1]->isOpen();
    const bool hasFile =
        hasPastedText() || (m_source->isFile() && QFileInfo(m_source->choice().file).isFile());
    if (m_needsPreview && isVisible() && !m_source->isReading() && problem().isEmpty() &&
        (!isEditing || hasFile))
        preview();
}

void CopyPage::preview()
{
    if (unfinished())
        return;
    m_needsPreview = false;
    message().dismiss();
    m_source->keepPrefix();
    startSurvey(Survey::Extent::Source);
}

void CopyPage::surveyEnded(const Survey &ended)
{
    const std::optional<TransferFailure> &failure = ended.failure();
    if (hasPastedText())
        m_source->options()->show();
    if (!failure && m_destination->keys())
        followIgnoredChecks(ended);
    if (failure && message().severity() == Severity::Critical)
        offerAnswers(*failure);
}

/// The preview is repeated when the user turns a check off, because it does not keep all values.
void CopyPage::followIgnoredChecks(const Survey &ended)
{
    Preferences &preferences = m_destination->keys()->preferences();
    const auto repeat = [this, &preferences, ignored = preferences.rules().ignoredChecks()] {
        if (survey() && preferences.rules().ignoredChecks() != ignored) // queued, as it destroys `ended`
            QMetaObject::invokeMethod(this, &CopyPage::preview, Qt::QueuedConnection);
    };
    connect(&preferences, &Preferences::changed, &ended, repeat);
}

/// Where a fault is a question with few answers, each is a button of the message.
void CopyPage::offerAnswers(const TransferFailure &failure)
{
    const bool isRepeat = failure.cause == TransferFailure::Cause::RepeatedKey;
    if (!isRepeat && failure.cause != TransferFailure::Cause::Import)
        return;
    const ImportFault &fault = failure.import;
    ImportOptions &options = *m_source->options();
    const auto offer = [this, &options](const QString &text, const char *name, const auto &change) {
        ImportChoice answer = options.choice();
        change(answer);
        connect(
            message().addButton(text, QLatin1String(name)), &QPushButton::clicked, this,
            [this, answer] {
                m_source->options()->choose(answer);
                setFocus(Qt::OtherFocusReason);
                m_source->enter();
            },
            Qt::QueuedConnection);
    };
    setButtonRole(*m_previewButton, ButtonRole::Ordinary); // it would only fail in the same way
    if (fault.cause == ImportFault::Cause::Text && fault.text.cause == TextFault::Cause::NotInCharset) {
        connect(message().addButton(tr("Choose Character Set…"), QStringLiteral("copyChooseCharset")),
                &QPushButton::clicked, this, [this] {
                    m_parts.sides[0]->setOpen(true);
                    m_source->options()->focusCharset();
                });
    } else if (isRepeat || fault.cause == ImportFault::Cause::NameTwice) {
        offer(tr("Last One Wins"), "copyLastWins", [](ImportChoice &choice) { choice.lastWins = true; });
    } else if (fault.cause == ImportFault::Cause::UnclearHeader) {
        offer(tr("Use as Header"), "copyIsHeader",
              [&fault](ImportChoice &choice) { choice.headerRow = fault.line; });
        offer(tr("Use as Data"), "copyIsKey", [](ImportChoice &choice) { choice.headerRow = 0; });
    } else if (fault.cause == ImportFault::Cause::EnvOrProperties) {
        offer(tr("Read as %1").arg(ImportText::formatName(ImportFormat::Env)), "copyAsEnv",
              [](ImportChoice &choice) { choice.format = ImportFormat::Env; });
        offer(tr("Read as %1").arg(ImportText::formatName(ImportFormat::Properties)), "copyAsProperties",
              [](ImportChoice &choice) { choice.format = ImportFormat::Properties; });
    } else if (!options.isHidden()) {
        connect(message().addButton(tr("Format Options…"), QStringLiteral("copyFormatOptions")),
                &QPushButton::clicked, this, [this] { m_parts.sides[0]->setOpen(true); });
    }
}

QString CopyPage::problem() const
{
    if (m_destination->keys() && !m_destination->keys()->store().features().changes)
        return tr("Snapshots are read-only. Restore keys from the cluster's tab.");
    if (const QString ofSides = SurveyPage::problem(); !ofSides.isEmpty())
        return ofSides;
    const QByteArray from = m_source->prefix();
    const QByteArray to = m_destination->prefix();
    KeySpace *const keys = m_destination->keys();
    if (m_source->keys() == keys && from == to && !m_source->choice().at.isValid())
        return tr("Enter another prefix, or an older revision.");
    // Without a history, a copy that is resumed would read what it has written.
    if (m_source->keys() == keys && to.startsWith(from) && !keys->store().features().history &&
        !m_source->choice().ranges.within(KeyRange::prefix(to)).isEmpty())
        return tr("The new prefix must not begin with the prefix of the source.");
    return {};
}

QString CopyPage::effect() const
{
    const QString text = TransferText::effect(*survey(), m_preview.choices(), m_preview.totals(),
                                              m_destination->keys()->store().features());
    if (m_purpose != Purpose::Move)
        return text;
    return text + u' ' +
           tr("Afterwards you are asked to delete the copied keys from %1.")
               .arg(CopyText::sourceName(*survey(), *m_source, m_places));
}

void CopyPage::applyFormats()
{
    m_model->setFormats(formats());
}

void CopyPage::refresh()
{
    if (!m_sourceButtons) // the forms are still being set up
        return;
    m_preview.setSurvey(unfinished() ? nullptr : survey());
    if (m_view->isAncestorOf(window()->focusWidget()) && (isWorking() || m_model->rowCount() > 0))
        m_previewButton->setFocus(Qt::OtherFocusReason);
    for (QWidget *const form :
         QWidgetList{m_source, m_source->options(), m_source->queryForm(), m_destination, m_options})
        form->setEnabled(!unfinished());
    showQuerySide();
    m_querySide->setEnabled(!unfinished() && !isWorking());
    m_model->setPreview({}, {});
    showEmptyText();
}

bool CopyPage::needsSource() const
{
    const bool hasPath = !m_source->choice().file.isEmpty();
    KeySpace *const target = m_destination->keys();
    return !unfinished() && !hasPath && !m_source->place() && !m_awaitsSnapshot && target &&
           target->store().features().changes;
}

void CopyPage::showEmptyText()
{
    if (m_sourceButtons->isAncestorOf(window()->focusWidget()) && !needsSource())
        m_previewButton->setFocus(Qt::OtherFocusReason);
    const bool invites = needsSource() && !m_parts.sides[0]->isOpen(); // the form offers the same
    m_sourceButtons->setVisible(invites);
    if (invites)
        m_view->setEmptyText(
            tr("Drop a file here"),
            tr("Or choose a folder or a connection as the source above. To copy from another "
               "cluster or a snapshot, open it in another tab."));
    else // the footer or the message says what is going on
        m_view->setEmptyText({}, {});
    updateButtons();
}

void CopyPage::showRows(const CopyModel::Keys &keys)
{
    using enum KeyPair::Standing;
    const Survey &found = *survey();
    const PairCounts &counts = found.counts();
    const QString onlySource = m_source->isFile()     ? tr("Only in the file")
                               : m_source->isFolder() ? tr("Only in the folder")
                                                      : tr("Only in %1").arg(shortTitle(*m_source));
    m_view->setFilters({tr("Different"), onlySource, {}, tr("Same")},
                       {formatNumber(counts.of(Changed) + counts.of(Conflicting)),
                        formatNumber(counts.of(New) + counts.of(Unfit)),
                        {},
                        formatNumber(counts.of(Same) - counts.keptValues())});
    const auto [title, explanation] = CopyText::noRows(found, *m_source, hasQueryForSnapshot());
    m_view->setEmptyText(title, explanation);
    const bool awaitsResult = window()->focusWidget() == m_previewButton;
    m_model->setPreview(
        keys, {.hasAllRows = found.hasAllRows(), .areLeasesUnknown = found.sourceFacts().mayLackTtls()});
    if (awaitsResult && m_model->rowCount() > 0)
        m_view->setFocus(Qt::OtherFocusReason);
}

void CopyPage::applyChecks()
{
    m_preview.setChoices(m_model->choices());
    if (KeySpace *const keys = m_destination->keys())
        m_problems->enableIgnoreMenu(keys->preferences(), keys->index().separator());
    if (m_preview.report() || !m_preview.result())
        m_problems->setReport(m_preview.report().value_or(ProblemReport()));
    showNotes();
    updateButtons();
}

void CopyPage::showNotes()
{
    if (!m_preview.result()) {
        for (NoteLine *const note : {m_truncated, m_warning, m_effect})
            note->setText({});
        if (!isWorking())
            status().setText(unfinished()    ? TransferText::mapping(unfinished()->job().mapping)
                             : needsSource() ? tr("Import never deletes.")
                                             : problem());
        return;
    }
    const Survey &found = *survey();
    const PairCounts &counts = found.counts();
    m_options->setHasDirectories(counts.of(KeyPair::Standing::New, KeyPair::Sort::Directory) > 0);
    m_truncated->setText(
        found.hasAllRows()
            ? QString()
            : tr("Only the first %1 differences are listed, so the options decide for all keys.")
                  .arg(formatNumber(found.rows().size())),
        tr("Options"));
    m_warning->setText(QString(querySkippedSentence(found.tally()) + u' ' +
                               CopyText::warnings(m_preview, *m_destination->place()))
                           .trimmed());
    m_effect->setText(CopyText::summary(m_preview, effect()));
    status().setText(m_purpose == Purpose::Move ? QString()
                     : m_source->place()        ? tr("A copy never deletes keys.")
                                                : tr("Import never deletes."));
}

void CopyPage::updateButtons()
{
    const bool differs = m_preview.hasDifferences();
    const bool prefersStaging = differs && survey()->hasAllRows() && m_purpose == Purpose::Copy;
    m_previewButton->setVisible(!unfinished() && !needsSource());
    m_previewButton->setText(m_preview.result() ? tr("Preview Again") : tr("Preview"));
    setButtonRole(*m_previewButton, m_preview.result() ? ButtonRole::Ordinary : ButtonRole::Main);
    setObjection(*m_previewButton, problem());

    showTarget(*m_destination, m_preview.totals().taken());
    m_stage->setVisible(differs && m_purpose != Purpose::Move);
    setButtonRole(*m_stage, prefersStaging ? ButtonRole::Main : ButtonRole::Ordinary);
    if (differs && !survey()->hasAllRows())
        setObjection(*m_stage, tr("At most %1 and %2 can be staged.")
                                   .arg(keysText(Survey::mostRows), formatSize(Survey::mostBytes)));

    m_copy->setVisible(differs);
    setButtonRole(*m_copy, prefersStaging ? ButtonRole::Ordinary : ButtonRole::Main);
    m_copy->setText(!m_source->place()            ? tr("Import Now…")
                    : !differs || needsQuestion() ? tr("Copy Now…")
                                                  : tr("Copy Now"));
    setObjection(*m_copy, m_preview.totals().taken() == 0 ? tr("Check the keys to write first.")
                          : m_preview.report()            ? QString()
                                                          : tr("The values are being checked."));
    QWidget *const start =
        problem().isEmpty() ? m_previewButton : m_parts.sides[m_source->problem().isEmpty() ? 1 : 0];
    setFirstFocus(*this, m_model->rowCount() > 0       ? m_view
                         : m_sourceButtons->isHidden() ? start
                                                       : m_sourceButtons);
}

/// For a small paste that only creates keys, the preview is the question, as it is within one tree.
bool CopyPage::needsQuestion() const
{
    const WriteTarget &target = *m_destination->place()->target;
    return m_purpose == Purpose::Copy || m_preview.totals().overwritten > 0 ||
           m_preview.choices().existing == CopyChoices::Existing::Overwrite || m_problems->interrupts() ||
           !target.refusal().isEmpty() || target.asksToType(m_preview.totals().taken());
}

void CopyPage::ask()
{
    const Place to = *m_destination->place();
    const PairCounts &counts = survey()->counts();
    const bool isStored = !to.keys->workPath().isEmpty() && !hasPastedText();
    const EffectSheet::Effect said = CopyText::confirmation(
        m_preview, to, CopyText::origin(*survey(), *m_source, to, m_places) + u'\n' + effect(), isStored);
    auto *const sheet = new EffectSheet(*to.target, QStringLiteral("copying"), Sheet::Kind::Question);
    const bool isImport = !m_source->place();
    sheet->setWords(CopyText::question(m_preview, *m_source, to, m_places),
                    isImport ? tr("Import") : tr("Copy"), m_preview.totals().overwritten > 0);
    sheet->expectProblems();
    sheet->setProblems(*m_preview.report(), isImport ? tr("Import Anyway") : tr("Copy Anyway"));
    auto *const undoNote = new UndoNote(*to.keys, QStringLiteral("copying"), sheet);
    sheet->addRow({}, "copyingUndo", undoNote);
    undoNote->setWriteSize(survey()->journalBytes() /
                           std::max<qint64>(counts.all() - counts.of(KeyPair::Standing::Same), 1) *
                           m_preview.totals().taken());
    sheet->showEffect([said] { return said; });

    connect(sheet, &EffectSheet::confirmed, this, [this, sheet] {
        emit sheet->cancelled();
        start(true);
    });
    emit sheetMade(sheet);
}

void CopyPage::enablePasting()
{
    auto *const paste = new QPushButton(tr("Paste Text"), m_source);
    paste->setObjectName(QStringLiteral("fromPaste"));
    paste->setAutoDefault(true);
    m_source->addPasting(paste, *this);
    connect(paste, &QPushButton::clicked, this, &CopyPage::importClipboard);
    connect(m_source, &PlaceForm::readingChanged, this, [this] {
        if (hasPastedText()) // PlaceForm shows the import options only for a real file
            m_source->options()->show();
    });
}

/// The Paste shortcut imports the clipboard, unless a text field handles it. The file field handles it only
/// if the text looks like a path.
bool CopyPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste))
        return SurveyPage::eventFilter(watched, event);
    const QString text = QGuiApplication::clipboard()->text().trimmed();
    const bool isPath =
        !text.contains(u'\n') && (!formatOfPastedKeys(text.toUtf8()) || QFileInfo::exists(text));
    if (watched != this && watched != m_bar && isPath)
        return false;
    importClipboard();
    return true;
}

void CopyPage::importClipboard()
{
    if (unfinished())
        return;
    const QByteArray text = QGuiApplication::clipboard()->text().toUtf8();
    if (text.trimmed().isEmpty())
        return message().showMessage(
            Severity::Note, tr("The clipboard has no text. Copy etcdctl put commands or .env lines first."));
    message().dismiss();
    // Clear the destination prefix that was proposed for an earlier source. It would otherwise be put before
    // pasted keys that already have their full names.
    if (!hasPastedText() || formatOfPastedKeys(text) == ImportFormat::EtcdctlPuts)
        m_destination->propose({});
    importText(text);
}

void CopyPage::importText(const QByteArray &text)
{
    const QByteArray prefix = m_destination->prefix();
    m_source->restore(nullptr, {}, {.file = tr("(pasted text)"), .import = {.pasted = text}});
    m_destination->propose(prefix);
    m_source->enter();
}

bool CopyPage::hasPastedText() const
{
    return m_source->isFile() && !m_source->options()->choice().pasted.isEmpty();
}

void CopyPage::presentRestore(const TransferSource &wanted, const KeySpace &to)
{
    KeySpace *const snapshot = lastOpenedSnapshot(m_places);
    // Selected keys are restored by name. Their old values in the snapshot may not match the query.
    const bool isSelected = !wanted.selection.isEmpty();
    m_source->restore(snapshot, wanted.prefix,
                      {.ranges = isSelected ? wanted.selection : KeyRanges(KeyRange::prefix(wanted.prefix)),
                       .query = isSelected ? QueryText() : wanted.query});
    m_options->setExisting(CopyChoices::Existing::OverwriteUnchanged);
    m_prefersDestination = true; // apply the query to the cluster, where the user found the results
    m_awaitsSnapshot = !snapshot;
    refresh();
    if (!snapshot) {
        message().showMessage(Severity::Note, tr("Open the snapshot to restore these keys from."));
        connect(message().addButton(tr("Open Snapshot…"), QStringLiteral("copyOpenSnapshot")),
                &QPushButton::clicked, this, &CopyPage::askForSnapshot);
    }
    m_destination->choose(&to, wanted.prefix);
}

void CopyPage::askForSnapshot()
{
    QFileDialog *const dialog = newFileDialog(this, tr("Open Snapshot"), QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &CopyPage::snapshotRequested);
    dialog->open();
}

/// Continues the restore after the user has opened a snapshot. Its new tab is in front, so this goes back to
/// the destination's tab and repeats the request there.
void CopyPage::takeOpenedSnapshot()
{
    if (!m_awaitsSnapshot || !lastOpenedSnapshot(m_places))
        return;
    m_awaitsSnapshot = false;
    // Do nothing if the user has meanwhile chosen another source or started a copy.
    if (unfinished() || m_source->place() || m_source->isFile() || m_source->isFolder())
        return;
    const SourceChoice chosen = m_source->choice();
    const bool isWhole = chosen.ranges == KeyRanges(KeyRange::prefix(m_source->prefix()));
    const RestoreKeysRequest request{{.prefix = m_source->prefix(),
                                      .selection = isWhole ? KeyRanges() : chosen.ranges,
                                      .query = chosen.query}};
    OpenPlaces::lead(*m_destination->place(), ToTransfer{std::make_shared<TransferRequest>(request)});
}

bool CopyPage::hasQueryForSnapshot() const
{
    return isSnapshotSpace(m_source->keys()) && !m_source->queryRows()->query().text().isEmpty();
}

bool CopyPage::isQueryOfDestination() const
{
    return m_prefersDestination && hasQueryForSnapshot();
}

void CopyPage::showQuerySide()
{
    if (isQueryOfDestination())
        m_querySide->setText(
            tr("The query is applied to this cluster, and matching keys get their values from the snapshot."),
            tr("Query Snapshot"));
    else if (hasQueryForSnapshot())
        m_querySide->setText(tr("The query is applied to the snapshot, so it also finds keys deleted since."),
                             tr("Query This Cluster"));
    else
        m_querySide->setText({});
}

CopyJob CopyPage::plannedJob() const
{
    const Survey &found = *survey();
    // Store the detected setting for removing apostrophes from CSV formulas. A resumed job then reads the
    // file as the preview did, even if a later release has another default.
    SourceChoice source = found.choice();
    source.import.removesGuards = found.sourceFacts().import.used.removesGuards;
    return {.source = source,
            .sourceName = m_source->place() ? m_source->place()->target->name() : QString(),
            .sourceApi = found.sourceFacts().api,
            .sourceCluster = m_source->keys() ? identityOf(*m_source->keys()) : 0,
            .mapping = found.mapping(),
            .choices = m_preview.choices(),
            .previewedAt = found.startedAt(),
            .total = found.keysRead(),
            .isQueryOfDestination = found.isQueryOfDestination(),
            .wereAllNew = found.counts().of(KeyPair::Standing::New) == found.counts().all()};
}

void CopyPage::start(bool isConfirmed)
{
    if (!m_preview.result()) // the source's tab was closed while the confirmation was open
        return message().showMessage(Severity::Critical,
                                     TransferText::failure({TransferFailure::Cause::Closed}));
    adopt(*m_destination->keys(), std::make_unique<CopyRun>(plannedJob(), *m_destination->keys(),
                                                            Consent{m_preview.report(), isConfirmed}));
    CopyRun &run = *m_current.run();
    if (m_purpose == Purpose::Move)
        run.recordCopied();
    run.readFrom(m_source->keys());
    run.resume();
}

void CopyPage::adopt(KeySpace &to, std::unique_ptr<CopyRun> run)
{
    forgetSurvey();
    m_current.adopt(to, std::move(run));
    m_needsPreview = false;
    refresh();
}

void CopyPage::takeLeftOver(KeySpace &to, std::unique_ptr<CopyRun> run)
{
    if (unfinished())
        return;
    showJob(run->job(), to);
    adopt(to, std::move(run));
    m_current.showState();
}

void CopyPage::showJob(const CopyJob &job, const KeySpace &to)
{
    m_prefersDestination = job.isQueryOfDestination;
    m_source->restore(job.source.file.isEmpty() ? sourceOf(job) : nullptr, job.mapping.from, job.source);
    m_destination->choose(&to, job.mapping.to);
    m_options->setChoices(job.choices);
}

/// Finds the job's source among the open tabs. Clusters with the same setup have the same id, so the
/// connection name must match too.
KeySpace *CopyPage::sourceOf(const CopyJob &job) const
{
    for (const Place &place : m_places.all()) {
        if (place.target->name() == job.sourceName && place.keys->store().api() == job.sourceApi &&
            identityOf(*place.keys) == job.sourceCluster &&
            job.source.ranges.within(place.keys->feed().ranges()) == job.source.ranges)
            return place.keys;
    }
    return nullptr;
}

void CopyPage::resume()
{
    CopyRun *const run = m_current.run();
    if (!run || run->isActive())
        return;
    const CopyJob &job = run->job();
    WriteTarget &target = *m_destination->place()->target;
    if (job.source.file.isEmpty() && !sourceOf(job))
        return m_current.sayUnfinished(tr("Open %1 in another tab first.").arg(job.sourceName));
    if (!target.refusal().isEmpty()) {
        m_current.sayUnfinished(run->failure().error.kind == ErrorKind::ReadOnly ? QString()
                                                                                 : target.refusal());
        return target.requestUnlock();
    }
    if (!m_source->problem().isEmpty() || m_source->keys() != sourceOf(job))
        showJob(job, *m_destination->keys());
    run->readFrom(sourceOf(job));
    run->resume();
}

void CopyPage::showFinishedCopy(const CopyRun &run)
{
    // Compare again to show the result of the copy. Skip that if the destination lies inside the source,
    // where the comparison would take the new copies for source keys.
    if (m_source->keys() != m_destination->keys() ||
        !run.job().mapping.to.startsWith(run.job().mapping.from) || m_source->choice().at.isValid())
        startSurvey(Survey::Extent::Source, run.job().mapping.unchangedSince);
    if (run.copied() && !run.copied()->isEmpty())
        m_current.offerToDeleteOriginals(run, m_source->keys(), isVisible());
}

} // namespace etcdscope
