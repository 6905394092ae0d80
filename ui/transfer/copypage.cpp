// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copypage.h"

#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/transfer/importoptions.h"
#include "ui/transfer/importtext.h"
#include "ui/transfer/pairlist.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/card.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/effectsheet.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

CopyPage::CopyPage(OpenPlaces &places, Session &session, QWidget *parent)
    : SurveyPage(QStringLiteral("copy"), places, parent)
    , m_existing(new QComboBox(this))
    , m_expiring(new QComboBox(this))
    , m_directories(new QCheckBox(tr("Empty &directories become keys"), this))
    , m_querySide(new NoteLine(Glyph::Information, QStringLiteral("copyQuerySide"), this))
    , m_effect(new NoteLine(Glyph::Information, QStringLiteral("copyEffect"), this))
    , m_warning(new NoteLine(Glyph::Warning, QStringLiteral("copyWarning"), this))
    , m_problems(new ProblemList(QStringLiteral("copy"), this))
    , m_paste(addButton(tr("Paste Text"), "Paste"))
    , m_preview(addButton(tr("Preview"), "Preview"))
    , m_stage(addButton(tr("Stage"), "Stage"))
    , m_copy(addButton(tr("Copy…"), "Start"))
{
    setSides(
        new PlaceForm(QStringLiteral("from"), tr("F&rom"), tr("&Prefix"), places,
                      {.isSource = true, .hasFile = true, .hasFolder = true}, this),
        new PlaceForm(QStringLiteral("to"), tr("&To"), tr("New prefi&x"), places, {.only = &session}, this),
        session);
    addChoices();
    enablePasting();
    connect(m_querySide, &NoteLine::linkClicked, this, [this] {
        m_prefersDestination = !m_prefersDestination;
        forgetSurvey();
        preview();
    });
    connect(&places, &OpenPlaces::changed, this, &CopyPage::takeOpenedSnapshot, Qt::QueuedConnection);
    auto *const notes = new QVBoxLayout;
    notes->setSpacing(0);
    notes->addWidget(m_directories);
    notes->addWidget(m_querySide);
    notes->addWidget(m_warning);
    notes->addWidget(m_effect);
    notes->addWidget(m_problems);
    card().add(notes);
    setButtonRole(*m_copy, ButtonRole::Main);
    for (const PlaceForm *const side : {m_source, m_destination})
        connect(side, &PlaceForm::entered, m_preview, &QPushButton::click);
    connect(m_preview, &QPushButton::clicked, this, &CopyPage::preview);
    connect(m_source, &PlaceForm::readingChanged, this, [this] {
        if (!survey() && !m_run && !isWorking() && problem().isEmpty())
            status().setText(m_source->isReading() ? tr("Reading file…") : QString());
    });
    connect(m_source, &PlaceForm::changed, this, [this] {
        m_isPaste = m_isMove = false;
        const bool isImport = m_source->isFile() || m_source->isFolder();
        if (!m_run && isImport && message().severity() == Severity::Critical)
            message().dismiss(); // it was about another file, or other options
    });
    connect(m_stage, &QPushButton::clicked, this, [this] {
        stage(*m_destination->place(),
              [rows = survey()->rows(), chosen = choices(), origin = originOf(*m_source)] {
                  return changesOfCopy(rows, chosen, origin);
              });
    });
    // In a low window the card scrolls. The area itself only follows Tab, and no mnemonic.
    auto *const area = card().findChild<QScrollArea *>();
    connect(qApp, &QApplication::focusChanged, area, [area](const QWidget *, QWidget *focus) {
        if (area->isAncestorOf(focus))
            area->ensureWidgetVisible(focus, 0, 12);
    });
    connect(m_copy, &QPushButton::clicked, this, [this] { needsQuestion() ? ask() : start(false); });
    refresh();
}

/// The entries are in the order of the values of CopyChoices.
void CopyPage::addChoices()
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
    addChoice(tr("Ex&isting keys"), m_existing);
    addChoice(tr("Expirin&g keys"), m_expiring);
    for (const QComboBox *const box : {m_existing, m_expiring})
        connect(box, &QComboBox::currentIndexChanged, this, &CopyPage::refresh);
    connect(m_directories, &QCheckBox::toggled, this, &CopyPage::refresh);
}

CopyChoices CopyPage::choices() const
{
    return {CopyChoices::Existing(m_existing->currentIndex()),
            CopyChoices::Expiring(m_expiring->currentIndex()), m_directories->isChecked()};
}

void CopyPage::present(const TransferRequest &request, const KeySpace &to)
{
    if (m_run)
        return;
    message().dismiss();
    expandForms();
    m_prefersDestination = m_awaitsSnapshot = false;
    if (request.kind == TransferRequest::Kind::Restore)
        presentRestore(request);
    else
        m_source->present(request);
    m_destination->choose(&to, request.pastedAs.value_or(request.prefix));
    if (!request.file.isEmpty())
        m_source->setFile(request.file);
    if (m_source->keys() && !m_source->keys()->store().features().changes) // restoring is to overwrite
        m_existing->setCurrentIndex(int(CopyChoices::Existing::OverwriteUnchanged));
    if (!request.file.isEmpty() && m_source->isFile() && isVisible()) // a folder still needs its prefix
        m_source->enter();
    if (!request.pastedText.isEmpty())
        importText(request.pastedText);
    m_isPaste = request.pastedAs.has_value();
    m_isMove = request.isMove;
    if (m_isPaste)
        preview();
}

void CopyPage::preview()
{
    if (m_run)
        return;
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
    if (fault.cause == ImportFault::Cause::Text && fault.text.proposed) {
        offer(tr("Read as %1").arg(charsetName(*fault.text.proposed)), "copyProposedCharset",
              [&fault](ImportChoice &choice) { choice.charset = fault.text.proposed; });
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
        TransferText::effect(*survey(), choices(), m_destination->keys()->store().features());
    if (!m_isMove)
        return text;
    return text + u' ' + tr("Afterwards you are asked to delete the copied keys from %1.").arg(sourceName());
}

void CopyPage::refresh()
{
    const Survey *const found = m_run ? nullptr : survey();
    const qint64 taken = found ? found->counts().taken(choices()) : 0;
    const CopyChoices everything{CopyChoices::Existing::Overwrite, {}, true};
    m_directories->setVisible(found && found->counts().taken(everything, KeyPair::Sort::Directory) > 0);
    showQuerySide();
    m_querySide->setEnabled(!m_run && !isWorking());
    m_preview->setVisible(!m_run && !isWorking());
    m_paste->setVisible(!m_run && !isWorking() && taken == 0 && m_source->isFile());
    setButtonRole(*m_preview, taken > 0 ? ButtonRole::Ordinary : ButtonRole::Main);
    setObjection(*m_preview, problem());
    m_stage->setVisible(taken > 0 && !m_isMove);
    m_copy->setVisible(taken > 0);
    const QString reading = found ? ImportText::readingSummary(found->sourceFacts().import) : QString();
    m_effect->setText(found && !found->rows().isEmpty() ? QString(reading + u' ' + effect()).trimmed()
                                                        : reading);
    m_warning->setText(
        found ? TransferText::warnings(*found, choices(), m_destination->keys()->journal().byteLimit())
              : QString());
    if (KeySpace *const keys = m_destination->keys())
        m_problems->enableIgnoreMenu(keys->preferences(), keys->index().separator());
    m_problems->setReport(found ? found->problems(choices()) : ProblemReport());
    if (!isWorking())
        status().setText(found   ? TransferText::counts(*found)
                         : m_run ? TransferText::mapping(m_run->job().mapping)
                                 : problem());
    // In a low window the card scrolls, rather than leaving no room for the result.
    const bool hasPath = (m_source->isFile() || m_source->isFolder()) && m_source->problemOfPlace().isEmpty();
    const bool isBegun =
        hasPath || m_awaitsSnapshot || m_source->hasSelection() || !m_source->choice().query.isEmpty();
    const int lines = !found ? 0 : found->rows().isEmpty() ? 5 : 7;
    m_list->setMinimumHeight(std::max(lines * fontMetrics().height(), isBegun ? 1 : 0));
    if (m_run || isWorking() || (isBegun && !found)) // the card or the message says what is going on
        return m_list->showNothing({}, {});
    if (!found)
        return m_list->showNothing(tr("Import a file or pasted text, or copy keys into this cluster"),
                                   tr("To copy from another cluster or a snapshot, open it in another tab."));
    setObjection(*m_stage, found->hasAllRows()
                               ? QString()
                               : tr("At most %1 and %2 can be staged.")
                                     .arg(keysText(Survey::mostRows), formatSize(Survey::mostBytes)));
    if (!m_source->place())
        m_copy->setText(tr("Import %Ln Key(s)…", nullptr, int(taken)));
    else
        m_copy->setText(needsQuestion() ? tr("Copy %Ln Key(s)…", nullptr, int(taken))
                                        : tr("Copy %Ln Key(s)", nullptr, int(taken)));
    if (!found->rows().isEmpty() || !found->hasAllRows())
        m_list->showCopy(found->rows(), choices());
    else
        showNoRows(*found);
}

void CopyPage::showNoRows(const Survey &found)
{
    const bool isEmpty = found.counts().all() == 0;
    if (found.notInSource() > 0) // the warning names them
        m_list->showNothing(tr("Nothing to copy"),
                            isEmpty ? QString() : tr("The other keys are the same on both sides."));
    else if (isEmpty && found.choice().isFiltered())
        m_list->showNothing(tr("No keys"),
                            found.isQueryOfDestination() ? tr("No key of this cluster matches the query.")
                            : hasQueryForSnapshot()      ? tr("No key of the snapshot matches the query.")
                                                         : tr("No key matches the query."));
    else if (isEmpty)
        m_list->showNothing(tr("No keys"), found.mapping().from.isEmpty()
                                               ? tr("The source is empty.")
                                               : tr("The source has no key with this prefix."));
    else if (found.counts().keptValues() > 0)
        m_list->showNothing(tr("No new keys"), {});
    else if (found.choice().isFiltered() || m_source->hasSelection())
        m_list->showNothing(tr("No differences"),
                            found.isQueryOfDestination()
                                ? tr("The keys that match in this cluster are the same in the snapshot.")
                            : found.choice().isFiltered()
                                ? tr("The keys that match in the source are the same in the destination.")
                                : tr("The selected keys are the same on both sides."));
    else
        m_list->showNothing(tr("No differences"),
                            tr("The destination has every key of the source, with the same value."));
}

QString CopyPage::question() const
{
    const int keys = int(survey()->counts().taken(choices()));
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

qint64 CopyPage::overwrittenKeys() const
{
    CopyChoices onlyNew = choices();
    onlyNew.existing = CopyChoices::Existing::Skip;
    return survey()->counts().taken(choices()) - survey()->counts().taken(onlyNew);
}

/// For a small paste that only creates keys, the preview is the question, as it is within one tree.
bool CopyPage::needsQuestion() const
{
    const WriteTarget &target = *m_destination->place()->target;
    return !m_isPaste || overwrittenKeys() > 0 || choices().existing == CopyChoices::Existing::Overwrite ||
           m_problems->interrupts() || !target.refusal().isEmpty() ||
           target.asksToType(survey()->counts().taken(choices()));
}

void CopyPage::ask()
{
    WriteTarget &target = *m_destination->place()->target;
    const PairCounts &counts = survey()->counts();
    const qint64 overwritten = overwrittenKeys();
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
    if (counts.taken(choices()) > 1)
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
            TransferText::warnings(*survey(), choices(), m_destination->keys()->journal().byteLimit())};
    auto *const sheet = new EffectSheet(target, QStringLiteral("copying"), Sheet::Kind::Question);
    const bool isImport = !m_source->place();
    sheet->setWords(question(), isImport ? tr("Import") : tr("Copy"), overwritten > 0);
    sheet->expectProblems();
    sheet->setProblems(survey()->problems(choices()), isImport ? tr("Import Anyway") : tr("Copy Anyway"));
    auto *const undoNote = new UndoNote(m_destination->keys()->journal(), QStringLiteral("copying"), sheet);
    sheet->addRow({}, "copyingUndo", undoNote);
    undoNote->setWriteSize(survey()->journalBytes() /
                           std::max<qint64>(counts.all() - counts.of(KeyPair::Standing::Same), 1) *
                           counts.taken(choices()));
    sheet->showEffect([said] { return said; });

    connect(sheet, &EffectSheet::confirmed, this, [this, sheet] {
        emit sheet->cancelled();
        start(true);
    });
    emit sheetMade(sheet);
}

} // namespace etcdscope
