// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copypage.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/differenceview.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/text/query/querysentences.h"
#include "ui/transfer/copymodel.h"
#include "ui/transfer/dropdown.h"
#include "ui/transfer/importoptions.h"
#include "ui/transfer/importtext.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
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

#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

CopyPage::CopyPage(OpenPlaces &places, Session &session, FrameRow &head, QWidget *parent)
    : SurveyPage(QStringLiteral("copy"), places, head, parent)
    , m_model(new CopyModel(this))
    , m_existing(new QComboBox(this))
    , m_expiring(new QComboBox(this))
    , m_directories(new QCheckBox(tr("Empty &directories become keys"), this))
    , m_querySide(new NoteLine(Glyph::Information, QStringLiteral("copyQuerySide"), this))
    , m_effect(new NoteLine(Glyph::Information, QStringLiteral("copyEffect"), this))
    , m_truncated(new NoteLine(Glyph::Information, QStringLiteral("copyTruncated"), this))
    , m_warning(new NoteLine(Glyph::Warning, QStringLiteral("copyWarning"), this))
    , m_problems(new ProblemList(QStringLiteral("copy"), this))
    , m_preview(addButton(tr("Preview"), "Preview"))
    , m_copy(addButton({}, "Start"))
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
            .options = new DropDown(QStringLiteral("copyOptions"), {makeOptions()}, *this, m_bar),
            .notes = {m_querySide, m_truncated, m_warning, m_effect, m_problems},
            .start = m_preview});
    m_parts.options->setContent(QStringLiteral("%1"), tr("Options"));
    m_view->emptyView().addButtons(m_sourceButtons = makeSourceButtons());
    enablePasting();
    connect(m_querySide, &NoteLine::linkClicked, this, [this] {
        m_prefersDestination = !m_prefersDestination;
        forgetSurvey();
        preview();
    });
    connect(&places, &OpenPlaces::changed, this, &CopyPage::takeOpenedSnapshot, Qt::QueuedConnection);
    connect(&places, &OpenPlaces::changed, this, [this] { showSides(false); });
    connect(m_truncated, &NoteLine::linkClicked, this, [this] { m_parts.options->setOpen(true); });
    for (const PlaceForm *const side : {m_source, m_destination}) {
        connect(side, &PlaceForm::entered, m_preview, &QPushButton::click);
        connect(side, &PlaceForm::changed, this, &CopyPage::noteChangedSides);
    }
    for (const DropDown *const button : {m_parts.sides[0], m_parts.sides[1], m_parts.options})
        connect(button, &DropDown::closed, this, [this] { m_previewDelay.start(0); });
    for (const auto signal : {&DropDown::opened, &DropDown::closed})
        connect(m_parts.sides[0], signal, this, &CopyPage::showEmptyText);
    m_previewDelay.setSingleShot(true);
    connect(&m_previewDelay, &QTimer::timeout, this, &CopyPage::previewIfReady);
    connect(m_preview, &QPushButton::clicked, this, [this] {
        closeForms();
        preview();
    });
    connect(m_model, &CopyModel::checksChanged, this, &CopyPage::applyChecks);
    connect(m_model, &CopyModel::modelReset, this, &CopyPage::applyChecks);
    connect(m_source, &PlaceForm::readingChanged, this, [this] {
        if (!survey() && !m_run && !isWorking() && problem().isEmpty())
            status().setText(m_source->isReading() ? tr("Reading file…") : QString());
        m_previewDelay.start();
    });
    connect(m_source, &PlaceForm::changed, this, [this] {
        m_isPaste = m_isMove = false;
        const bool isImport = m_source->isFile() || m_source->isFolder();
        if (!m_run && isImport && message().severity() == Severity::Critical)
            message().dismiss(); // it was about another file, or other options
    });
    connect(m_stage, &QPushButton::clicked, this, [this] {
        stage(*m_destination->place(),
              [rows = survey()->rows(), chosen = m_choices, origin = originOf(*m_source)] {
                  return changesOfCopy(rows, chosen, origin);
              });
    });
    connect(m_copy, &QPushButton::clicked, this, [this] { needsQuestion() ? ask() : start(false); });
    showSides(false);
    refresh();
}

/// The entries are in the order of the values of CopyChoices.
QWidget *CopyPage::makeOptions()
{
    m_existing->setObjectName(QStringLiteral("copyExisting"));
    m_existing->addItems({tr("Skip"), tr("Overwrite, skip conflicts"), tr("Overwrite always")});
    m_existing->setToolTip(tr("A conflict is a key that was modified after the preview or, within one "
                              "cluster, after the source revision."));
    m_expiring->setObjectName(QStringLiteral("copyExpiring"));
    m_expiring->addItems({tr("Keep TTL"), tr("Copy without a TTL"), tr("Skip")});
    m_directories->setObjectName(QStringLiteral("copyDirectories"));
    m_directories->setToolTip(
        tr("The v3 API has no directories. Such a key ends with “/” and has an empty value."));
    auto *const fields = new QWidget(this);
    auto *const form = new FormLayout(fields);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("Ex&isting keys"), m_existing);
    form->addRow(tr("Expirin&g keys"), m_expiring);
    form->addRow(QString(), m_directories);
    setFirstFocus(*fields, m_existing);
    const auto applyOptions = [this] { m_model->setOptions(options()); };
    for (const QComboBox *const box : {m_existing, m_expiring})
        connect(box, &QComboBox::currentIndexChanged, this, applyOptions);
    connect(m_directories, &QCheckBox::toggled, this, applyOptions);
    return fields;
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

CopyChoices CopyPage::options() const
{
    return {CopyChoices::Existing(m_existing->currentIndex()),
            CopyChoices::Expiring(m_expiring->currentIndex()), m_directories->isChecked()};
}

void CopyPage::present(const TransferRequest &request, const KeySpace &to)
{
    if (m_run)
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
    m_isPaste = paste != nullptr;
    m_isMove = paste && paste->isMove;
    if (paste)
        preview();
}

void CopyPage::presentCopy(const TransferSource &source, const KeySpace &to, const QByteArray &newPrefix)
{
    m_source->present(source);
    m_destination->choose(&to, newPrefix);
    if (m_source->keys() && !m_source->keys()->store().features().changes) // restoring is to overwrite
        m_existing->setCurrentIndex(int(CopyChoices::Existing::OverwriteUnchanged));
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
    if (!m_run && !m_isPaste && m_source->problem().isEmpty() &&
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
    m_needsPreview = !m_run;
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
    if (m_run)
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
    setButtonRole(*m_preview, ButtonRole::Ordinary); // it would only fail in the same way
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
    const QString text =
        TransferText::effect(*survey(), m_choices, m_totals, m_destination->keys()->store().features());
    if (!m_isMove)
        return text;
    return text + u' ' + tr("Afterwards you are asked to delete the copied keys from %1.").arg(sourceName());
}

QString CopyPage::warnings() const
{
    return TransferText::warnings(*survey(), m_choices, m_totals,
                                  m_destination->keys()->journal().byteLimit());
}

bool CopyPage::hasResult() const
{
    return survey() && !m_run && !m_listing.isActive();
}

void CopyPage::applyFormats()
{
    m_model->setFormats(formats());
}

void CopyPage::refresh()
{
    if (!m_sourceButtons) // the forms are still being set up
        return;
    if (m_view->isAncestorOf(window()->focusWidget()) && (isWorking() || m_model->rowCount() > 0))
        m_preview->setFocus(Qt::OtherFocusReason);
    for (QWidget *const form : QWidgetList{m_source, m_source->options(), m_source->queryForm(),
                                           m_destination, m_existing->parentWidget()})
        form->setEnabled(!m_run);
    showQuerySide();
    m_querySide->setEnabled(!m_run && !isWorking());
    m_listing.cancel();
    if (const Survey *const found = m_run ? nullptr : survey()) {
        m_listing = onWorker(
            this,
            [rows = found->rows(), same = found->sameNames(), prefix = found->mapping().to] {
                return CopyModel::listKeys(rows, same, prefix);
            },
            [this](CopyModel::Keys keys) {
                m_listing = {};
                showRows(std::move(keys));
            });
    }
    m_model->setPreview({}, {});
    showEmptyText();
}

bool CopyPage::needsSource() const
{
    const bool hasPath = !m_source->choice().file.isEmpty();
    KeySpace *const target = m_destination->keys();
    return !m_run && !hasPath && !m_source->place() && !m_awaitsSnapshot && target &&
           target->store().features().changes;
}

void CopyPage::showEmptyText()
{
    if (m_sourceButtons->isAncestorOf(window()->focusWidget()) && !needsSource())
        m_preview->setFocus(Qt::OtherFocusReason);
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

void CopyPage::showRows(CopyModel::Keys keys)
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
    const auto [title, explanation] = wordsForNoRows();
    m_view->setEmptyText(title, explanation);
    const bool awaitsResult = window()->focusWidget() == m_preview;
    m_model->setPreview(std::move(keys), {.hasAllRows = found.hasAllRows(),
                                          .areLeasesUnknown = found.sourceFacts().mayLackTtls()});
    if (awaitsResult && m_model->rowCount() > 0)
        m_view->setFocus(Qt::OtherFocusReason);
}

void CopyPage::applyChecks()
{
    m_validating.cancel();
    m_report.reset();
    m_choices = m_model->choices();
    m_totals = hasResult() ? survey()->totals(m_choices) : CopyTotals();
    if (hasResult() && m_choices.byHand.isEmpty()) {
        m_report = survey()->problems(m_choices);
    } else if (hasResult()) {
        m_validating = survey()->findProblems(m_choices);
        m_validating.then(this, [this](const Result<ProblemReport> &report) {
            m_report = *report;
            m_problems->setReport(*report);
            updateButtons();
        });
    }
    if (KeySpace *const keys = m_destination->keys())
        m_problems->enableIgnoreMenu(keys->preferences(), keys->index().separator());
    if (m_report || !hasResult())
        m_problems->setReport(m_report.value_or(ProblemReport()));
    showNotes();
    updateButtons();
}

void CopyPage::showNotes()
{
    if (!hasResult()) {
        for (NoteLine *const note : {m_truncated, m_warning, m_effect})
            note->setText({});
        if (!isWorking())
            status().setText(m_run           ? TransferText::mapping(m_run->job().mapping)
                             : needsSource() ? tr("Import never deletes.")
                                             : problem());
        return;
    }
    const Survey &found = *survey();
    const PairCounts &counts = found.counts();
    m_directories->setVisible(counts.of(KeyPair::Standing::New, KeyPair::Sort::Directory) > 0);
    m_truncated->setText(
        found.hasAllRows()
            ? QString()
            : tr("Only the first %1 differences are listed, so the options decide for all keys.")
                  .arg(formatNumber(found.rows().size())),
        tr("Options"));
    m_warning->setText(QString(querySkippedSentence(found.tally()) + u' ' + warnings()).trimmed());
    QStringList sentences{ImportText::readingSummary(found.sourceFacts().import),
                          counts.all() > counts.of(KeyPair::Standing::Same) ? effect() : QString()};
    if (counts.keptValues() > 0)
        sentences += tr("%Ln key(s) have no value in the file, and are left unchanged.", nullptr,
                        int(counts.keptValues()));
    if (const qint64 outside = found.keysRead() + counts.ttlOwners() - counts.all(); outside > 0)
        sentences += tr("%Ln key(s) without this prefix are skipped.", nullptr, int(outside));
    sentences.removeAll(QString());
    m_effect->setText(sentences.join(u' '));
    status().setText(m_isMove            ? QString()
                     : m_source->place() ? tr("A copy never deletes keys.")
                                         : tr("Import never deletes."));
}

void CopyPage::updateButtons()
{
    const bool differs =
        hasResult() && survey()->counts().all() > survey()->counts().of(KeyPair::Standing::Same);
    const bool prefersStaging = differs && survey()->hasAllRows() && !m_isPaste;
    m_preview->setVisible(!m_run && !needsSource());
    m_preview->setText(hasResult() ? tr("Preview Again") : tr("Preview"));
    setButtonRole(*m_preview, hasResult() ? ButtonRole::Ordinary : ButtonRole::Main);
    setObjection(*m_preview, problem());

    showTarget(*m_destination, m_totals.taken());
    m_stage->setVisible(differs && !m_isMove);
    setButtonRole(*m_stage, prefersStaging ? ButtonRole::Main : ButtonRole::Ordinary);
    if (differs && !survey()->hasAllRows())
        setObjection(*m_stage, tr("At most %1 and %2 can be staged.")
                                   .arg(keysText(Survey::mostRows), formatSize(Survey::mostBytes)));

    m_copy->setVisible(differs);
    setButtonRole(*m_copy, prefersStaging ? ButtonRole::Ordinary : ButtonRole::Main);
    m_copy->setText(!m_source->place()            ? tr("Import Now…")
                    : !differs || needsQuestion() ? tr("Copy Now…")
                                                  : tr("Copy Now"));
    setObjection(*m_copy, m_totals.taken() == 0 ? tr("Check the keys to write first.")
                          : m_report            ? QString()
                                                : tr("The values are being checked."));
    QWidget *const start =
        problem().isEmpty() ? m_preview : m_parts.sides[m_source->problem().isEmpty() ? 1 : 0];
    setFirstFocus(*this, m_model->rowCount() > 0       ? m_view
                         : m_sourceButtons->isHidden() ? start
                                                       : m_sourceButtons);
}

/// A title and an explanation.
std::pair<QString, QString> CopyPage::wordsForNoRows() const
{
    const Survey &found = *survey();
    const bool isEmpty = found.counts().all() == 0;
    if (!found.hasAllRows())
        return {tr("The values are too large to list"), {}};
    if (found.notInSource() > 0) // the warning names them
        return {tr("Nothing to copy"),
                isEmpty ? QString() : tr("The other keys are the same on both sides.")};
    if (isEmpty && found.choice().isFiltered())
        return {tr("No keys"), found.isQueryOfDestination() ? tr("No key of this cluster matches the query.")
                               : hasQueryForSnapshot()      ? tr("No key of the snapshot matches the query.")
                                                            : tr("No key matches the query.")};
    if (isEmpty)
        return {tr("No keys"), found.mapping().from.isEmpty()
                                   ? tr("The source is empty.")
                                   : tr("The source has no key with this prefix.")};
    if (found.counts().keptValues() > 0)
        return {tr("No new keys"), {}};
    return {
        tr("No differences"),
        found.isQueryOfDestination() ? tr("The keys that match in this cluster are the same in the snapshot.")
        : found.choice().isFiltered()
            ? tr("The keys that match in the source are the same in the destination.")
        : m_source->hasSelection() ? tr("The selected keys are the same on both sides.")
                                   : tr("The destination has every key of the source, with the same value.")};
}

QString CopyPage::question() const
{
    const int keys = int(m_totals.taken());
    const std::optional<Place> from = m_source->place();
    const Place to = *m_destination->place();
    if (!from)
        return tr("Import %Ln key(s) into %1?", nullptr, keys).arg(m_places.nameOf(to));
    if (from->keys == to.keys)
        return tr("Copy %Ln key(s) within %1?", nullptr, keys).arg(m_places.nameOf(to));
    if (from->workspace == to.workspace)
        return (to.keys->store().api() == Api::V2 ? tr("Copy %Ln key(s) from v3 to v2 in %1?", nullptr, keys)
                                                  : tr("Copy %Ln key(s) from v2 to v3 in %1?", nullptr, keys))
            .arg(m_places.nameOf(to.keys->store().api() == Api::V2 ? *from : to));
    return tr("Copy %Ln key(s) from %1 to %2?", nullptr, keys).arg(sourceName(), m_places.nameOf(to));
}

QString CopyPage::sourceName() const
{
    const std::optional<Place> from = m_source->place();
    return from ? m_places.nameOf(*from) : QFileInfo(survey()->choice().file).fileName();
}

/// For a small paste that only creates keys, the preview is the question, as it is within one tree.
bool CopyPage::needsQuestion() const
{
    const WriteTarget &target = *m_destination->place()->target;
    return !m_isPaste || m_totals.overwritten > 0 || m_choices.existing == CopyChoices::Existing::Overwrite ||
           m_problems->interrupts() || !target.refusal().isEmpty() || target.asksToType(m_totals.taken());
}

static QString forbiddenKeysSentence(const Survey &survey, const CopyChoices &choices,
                                     const WriteTarget &target)
{
    const std::optional<KeyRanges> writable = target.writableKeys();
    QByteArrayList forbidden;
    for (const SharedPair &pair : writable ? survey.rows() : QList<SharedPair>()) {
        if (!writable->contains(pair->name) && choices.takes(*pair))
            forbidden += pair->name;
    }
    return PendingText::withKeys(CopyPage::tr("Not writable for this user: %1."), forbidden);
}

void CopyPage::ask()
{
    WriteTarget &target = *m_destination->place()->target;
    const PairCounts &counts = survey()->counts();
    const qint64 overwritten = m_totals.overwritten;
    QString sourceText = TransferText::mapping(survey()->mapping());
    if (const Position at = m_source->choice().at; at.isValid())
        sourceText += u' ' + tr("Values are read at revision %1.").arg(formatNumber(at.value));
    if (survey()->choice().isFiltered())
        sourceText +=
            u' ' + tr("Only the keys that match this query in %1 are copied: %2.")
                       .arg(survey()->isQueryOfDestination() ? m_places.nameOf(*m_destination->place())
                                                             : sourceName(),
                            queryMeaning(m_source->queryRows()->query()));
    if (const QString skipped = querySkippedSentence(survey()->tally()); !skipped.isEmpty())
        sourceText += u' ' + skipped;
    QString text = sourceText + u'\n' + effect();
    // An overwrite may compare the value beside the revision. The journal's size is an upper bound of the
    // bytes.
    const StoreFeatures limits = m_destination->keys()->store().features();
    const bool fits = m_totals.taken() + overwritten <= limits.transactionLimit &&
                      2 * survey()->journalBytes() < limits.requestLimit;
    if (m_totals.taken() > 1 && fits)
        text += u'\n' + tr("Will be applied in one transaction.");
    else if (m_totals.taken() > 1)
        text += u'\n' + (m_destination->keys()->workPath().isEmpty() || hasPastedText()
                             ? tr("This may take several transactions. You can stop, resume and undo it "
                                  "until this tab is closed.")
                             : tr("This may take several transactions. You can stop, resume and undo it."));
    const EffectSheet::Effect said{
        .text = text,
        .danger = overwritten > WriteTarget::mostWithoutTyping
                      ? tr("This overwrites more than %1.").arg(keysText(WriteTarget::mostWithoutTyping))
                      : QString(),
        .warning =
            QString(forbiddenKeysSentence(*survey(), m_choices, target) + u'\n' + warnings()).trimmed()};
    auto *const sheet = new EffectSheet(target, QStringLiteral("copying"), Sheet::Kind::Question);
    const bool isImport = !m_source->place();
    sheet->setWords(question(), isImport ? tr("Import") : tr("Copy"), overwritten > 0);
    sheet->expectProblems();
    sheet->setProblems(*m_report, isImport ? tr("Import Anyway") : tr("Copy Anyway"));
    auto *const undoNote = new UndoNote(*m_destination->keys(), QStringLiteral("copying"), sheet);
    sheet->addRow({}, "copyingUndo", undoNote);
    undoNote->setWriteSize(survey()->journalBytes() /
                           std::max<qint64>(counts.all() - counts.of(KeyPair::Standing::Same), 1) *
                           m_totals.taken());
    sheet->showEffect([said] { return said; });

    connect(sheet, &EffectSheet::confirmed, this, [this, sheet] {
        emit sheet->cancelled();
        start(true);
    });
    emit sheetMade(sheet);
}

} // namespace etcdscope
