// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/placeform.h"

#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "core/transfer/survey.h"
#include "ui/text/keytext.h"
#include "ui/text/revisiontext.h"
#include "ui/text/storetext.h"
#include "ui/transfer/importoptions.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/skippedfilelist.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/apiswitch.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>
#include <QComboBox>
#include <QDir>
#include <QFileInfo>
#include <QLineEdit>
#include <QSignalBlocker>

#include <utility>

namespace etcdscope {

namespace {

/// The data of an entry in the list of places. It is only compared, because the key space may be gone.
QVariant entryOf(const KeySpace *keys)
{
    return QVariant::fromValue(quintptr(keys));
}

// No key space has these addresses.
constexpr quintptr fileEntry = 1;
constexpr quintptr folderEntry = 2;

} // namespace

PlaceForm::PlaceForm(const QString &name, const QString &placeLabel, const QString &prefixLabel,
                     OpenPlaces &places, const Offer &offer, QWidget *parent)
    : QWidget(parent)
    , m_places(places)
    , m_offer(offer)
    , m_form(new FormLayout)
    , m_note(new NoteLine(Glyph::Information, name + QLatin1String("Note"), this))
{
    QVBoxLayout *const column = newColumn(this, 4);
    column->addLayout(m_form);
    column->addWidget(m_note);
    column->addStretch();
    const auto dropSelection = [this] {
        m_selection = {};
        arrange();
    };
    if (offer.only) {
        m_api = new ApiSwitch(*offer.only, name + QLatin1String("Place"), this);
        addRow(placeLabel, m_api);
        connect(m_api, &ApiSwitch::currentIndexChanged, this, dropSelection);
    } else {
        m_place = new QComboBox(this);
        m_place->setObjectName(name + QLatin1String("Place"));
        addRow(placeLabel, m_place);
        connect(m_place, &QComboBox::currentIndexChanged, this, &PlaceForm::takePlace);
        connect(&places, &OpenPlaces::changed, this, &PlaceForm::fillPlaces);
    }
    if (offer.hasFile) {
        m_file = addPath(tr("F&ile"), name + QLatin1String("File"), false);
        m_options = new ImportOptions(name, this);
        m_options->hide();
        connect(m_options, &ImportOptions::choiceChanged, this, &PlaceForm::takeFile);
        connect(m_file, &FileField::changed, this, [this] {
            m_options->reset();
            m_options->hide();
            m_entersAfterHead = false;
            if (isFile())
                propose({});
            takeFile();
        });
    }
    if (offer.hasFolder) {
        m_folder = addPath(tr("F&older"), name + QLatin1String("Folder"), true);
        connect(m_folder, &FileField::changed, this, &PlaceForm::arrange);
    }
    m_prefix = new PrefixField(name + QLatin1String("Prefix"), nullptr, this);
    m_prefix->setPlaceholderText(offer.isSource ? tr("all keys") : tr("none"));
    addRow(prefixLabel, m_prefix);
    addRow({}, m_prefix->note());
    connect(m_prefix, &PrefixField::changed, this, &PlaceForm::changed);
    connect(m_prefix, &QLineEdit::returnPressed, this, &PlaceForm::enter);
    if (offer.isSource || offer.hasRevision) {
        m_revision = addLine(tr("Re&vision"), name + QLatin1String("Revision"), tr("latest"));
        m_revision->setToolTip(plainToolTip(revisionFieldHint()));
        m_revisionNote = new NoteLine(Glyph::Clock, name + QLatin1String("RevisionNote"), this);
        column->insertWidget(1, m_revisionNote);
        connect(this, &PlaceForm::changed, this, &PlaceForm::explainRevision);
    }
    if (offer.isSource) {
        m_hidden = addLine(tr("Hidden pat&hs"), name + QLatin1String("Hidden"),
                           tr("none; for example /app/_secrets"));
        m_hidden->setToolTip(tr("The v2 API does not list names that begin with “_”. Enter their full paths, "
                                "with spaces or commas between them."));
        addQuery(name);
    }
    if (offer.hasFolder) {
        m_skipped = new SkippedFileList(this);
        m_skipped->setObjectName(name + QLatin1String("Skipped"));
        addRow(tr("Skipped"), m_skipped);
    }
    if (!offer.isSource) { // typing replaces a proposed prefix; queued, because a click selects nothing
        connect(
            qApp, &QApplication::focusChanged, this,
            [this] {
                if (m_prefix->hasFocus() && !m_prefix->isModified())
                    m_prefix->selectAll();
            },
            Qt::QueuedConnection);
    }
    connect(m_prefix, &QLineEdit::textEdited, this, dropSelection);
    connect(m_note, &NoteLine::linkClicked, this, dropSelection);
    if (m_place)
        fillPlaces();
    arrange();
}

PlaceForm::~PlaceForm() = default;

void PlaceForm::addRow(const QString &label, QWidget *field)
{
    if (!label.isEmpty())
        field->setAccessibleName(withoutMnemonic(label));
    if (auto *const box = qobject_cast<QComboBox *>(field))
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_form->addRow(label, field);
}

QLineEdit *PlaceForm::addLine(const QString &label, const QString &name, const QString &example)
{
    auto *const line = new QLineEdit(this);
    line->setObjectName(name);
    line->setFont(monospaceFont());
    line->setPlaceholderText(example);
    addRow(label, line);
    connect(line, &QLineEdit::textChanged, this, &PlaceForm::changed);
    connect(line, &QLineEdit::returnPressed, this, &PlaceForm::enter);
    return line;
}

void PlaceForm::addQuery(const QString &name)
{
    FormLayout *form = m_form;
    if (!m_offer.only) {
        m_queryForm = new QWidget(this);
        form = new FormLayout(m_queryForm);
        form->setContentsMargins(0, 0, 0, 0);
    }
    m_query = new QueryRows(name, *form, m_queryForm ? m_queryForm : this);
    connect(m_query, &QueryRows::changed, this, &PlaceForm::changed);
    connect(m_query, &QueryRows::completionSampleRequested, this, [this] {
        if (problemOfPlace().isEmpty())
            m_query->loadCompletionSample(choiceOfPlace(), keys());
    });
    connect(m_prefix, &PrefixField::changed, m_query, &QueryRows::forgetSample);
}

FileField *PlaceForm::addPath(const QString &label, const QString &name, bool isForFolder)
{
    auto *const field = new FileField(qPrintable(name), withoutMnemonic(label), this,
                                      isForFolder ? FileField::Kind::Folder : FileField::Kind::AnyFile);
    addRow(label, field);
    connect(field->line(), &QLineEdit::returnPressed, this, &PlaceForm::enter);
    return field;
}

/// When the chosen session is closed, no other takes its place unasked.
void PlaceForm::fillPlaces()
{
    const bool wasEmpty = m_place->count() == 0;
    const QVariant chosen = m_place->currentData();
    {
        const QSignalBlocker quiet(m_place);
        m_place->clear();
        if (m_offer.hasFile)
            m_place->addItem(tr("File"), QVariant::fromValue(fileEntry));
        if (m_offer.hasFolder)
            m_place->addItem(tr("Folder"), QVariant::fromValue(folderEntry));
        for (const Place &place : m_places.all()) {
            m_place->addItem(m_places.choiceOf(place), entryOf(place.keys));
            m_place->setItemData(m_place->count() - 1, plainToolTip(place.target->fullText()),
                                 Qt::ToolTipRole);
        }
        const int first = m_offer.hasFolder && !m_offer.hasFile ? 1 : 0; // a connection rather than a folder
        m_place->setCurrentIndex(wasEmpty ? first : m_place->findData(chosen));
    }
    if (m_place->currentData() != chosen)
        arrange();
}

/// The prefix of another source would leave out the keys of a file.
void PlaceForm::takePlace()
{
    m_selection = {};
    m_entersAfterHead = false;
    m_head.cancel();
    if (m_options)
        m_options->hide();
    if (isFile()) {
        m_prefix->setText({});
        takeFile();
    }
    arrange();
}

void PlaceForm::choose(const KeySpace *keys, const QByteArray &prefix)
{
    restore(keys, prefix, {});
}

void PlaceForm::present(const TransferSource &source)
{
    restore(source.keys, source.prefix,
            {.ranges = source.selection, .at = {source.revision}, .query = source.query});
}

void PlaceForm::setFile(const QString &path)
{
    const bool isDirectory = QFileInfo(path).isDir();
    m_place->setCurrentIndex(m_place->findData(QVariant::fromValue(isDirectory ? folderEntry : fileEntry)));
    (isDirectory ? m_folder : m_file)->setPath(path);
}

void PlaceForm::browseFile()
{
    m_place->setCurrentIndex(m_place->findData(QVariant::fromValue(fileEntry)));
    m_file->browse();
}

void PlaceForm::addPasting(QWidget *button, QObject &keyFilter)
{
    m_file->addButton(button);
    m_file->line()->installEventFilter(&keyFilter);
}

void PlaceForm::enter()
{
    m_entersAfterHead = m_head.isActive();
    if (!m_entersAfterHead)
        emit entered();
}

void PlaceForm::restore(const KeySpace *keys, const QByteArray &prefix, const SourceChoice &choice)
{
    const bool isClosed = !keys && choice.file.isEmpty() && !choice.ranges.isEmpty();
    const bool isDirectory = choice.import.format == ImportFormat::Folder;
    const QVariant entry = keys ? entryOf(keys) : QVariant::fromValue(isDirectory ? folderEntry : fileEntry);
    if (m_api)
        m_api->setCurrentIndex(keys == &m_offer.only->links().front()->keys() ? 0 : 1);
    else
        m_place->setCurrentIndex(isClosed ? -1 : m_place->findData(entry));
    if (m_folder)
        m_folder->setPath(isDirectory ? choice.file : QString());
    if (m_file) {
        m_file->setPath(isDirectory ? QString() : choice.file);
        m_options->reset(isDirectory ? ImportChoice() : choice.import);
        readHead();
        keepPrefix();
    }
    m_prefix->setBytes(prefix);
    if (m_revision)
        m_revision->setText(choice.at.isValid() ? QString::number(choice.at.value) : QString());
    if (m_offer.isSource) {
        QStringList paths;
        for (const QByteArray &path : choice.hidden)
            paths +=
                printable(path).replace(u' ', QLatin1String("\\x20")).replace(u',', QLatin1String("\\x2c"));
        m_hidden->setText(paths.join(u' '));
        m_query->setQuery(choice.query);
    }
    m_selection = choice.ranges == KeyRanges(KeyRange::prefix(prefix)) ? KeyRanges() : choice.ranges;
    arrange();
}

void PlaceForm::copyFrom(const PlaceForm &other, bool isPrefixTyped)
{
    restore(other.keys(), other.prefix(), other.choice());
    m_prefix->setModified(isPrefixTyped);
}

void PlaceForm::propose(const QByteArray &prefix)
{
    if (!m_prefix->isModified())
        m_prefix->setBytes(prefix);
}

void PlaceForm::takeFile()
{
    m_query->forgetSample();
    emit changed();
    m_awaitsPrefix = true;
    readHead();
}

/// The start of a file tells its format, and perhaps the prefix of its keys. A folder is not read, because
/// the path passes "/" while it is typed.
void PlaceForm::readHead()
{
    m_head.cancel();
    m_headSource.reset();
    if (!isFile() || !problemOfPlace().isEmpty())
        return;
    m_headSource = KeySource::open(choiceOfPlace(), nullptr);
    m_head = m_headSource->next();
    m_head.then(this, [this](const Result<SharedPart> &head) {
        m_options->showFacts(m_headSource->facts().import, false);
        if (!head && m_headSource->failure().cause == TransferFailure::Cause::Import)
            m_options->showFault(m_headSource->failure().import);
        m_options->setVisible(QFileInfo(m_file->path()).isFile());
        if (std::exchange(m_awaitsPrefix, false))
            propose(head ? m_headSource->facts().prefix : QByteArray());
        emit readingChanged();
        if (std::exchange(m_entersAfterHead, false))
            emit entered();
    });
    emit readingChanged();
}

void PlaceForm::takeSurvey(const Survey &survey)
{
    const std::optional<TransferFailure> &failure = survey.failure();
    if (isFolder())
        m_skipped->showFacts(failure ? ImportFacts() : survey.sourceFacts().import);
    if (!isFile())
        return;
    if (!failure)
        m_options->showFacts(survey.sourceFacts().import, true);
    else if (failure->cause == TransferFailure::Cause::Import)
        m_options->showFault(failure->import);
    m_options->setVisible(QFileInfo(m_file->path()).isFile());
    if (failure && failure->import.cause == ImportFault::Cause::UnclearColumns && !isReading())
        readHead(); // the file may have been edited, and have other columns than those on offer
}

void PlaceForm::arrange()
{
    const std::optional<StoreFeatures> features =
        keys() ? std::optional(keys()->store().features()) : std::nullopt;
    if (m_file)
        m_file->setVisible(isFile());
    if (m_folder) {
        m_folder->setVisible(isFolder());
        m_skipped->showFacts({});
        m_prefix->setVisible(!isFolder());
    }
    setFirstFocus(*this, isFile() ? m_file->line() : isFolder() ? m_folder->line() : m_prefix);
    if (m_revision)
        m_revision->setVisible(features && features->history);
    if (m_offer.isSource) {
        m_hidden->setVisible(features && features->hiddenKeys);
        m_query->forgetSample();
    }
    m_prefix->setKeys(keys());
    m_prefix->setMode(isFolder() ? PrefixField::Mode::Literal : PrefixField::Mode::Prefix); // no note
    // The page that offers a file is that of a copy, whose preview warns of hidden keys.
    const bool hidesKeys = m_hidden && !m_offer.hasFile && features && features->hiddenKeys;
    if (!m_selection.isEmpty())
        m_note->setText(tr("Limited to selected or filtered keys."), tr("Use Entire Prefix"));
    else
        m_note->setText(hidesKeys ? TransferText::hiddenKeys() : QString());
    emit changed();
}

bool PlaceForm::isFile() const
{
    return m_place && m_place->currentData().value<quintptr>() == fileEntry;
}

bool PlaceForm::isFolder() const
{
    return m_place && m_place->currentData().value<quintptr>() == folderEntry;
}

std::optional<Place> PlaceForm::place() const
{
    if (m_api)
        return m_places.find(&m_api->link().keys());
    return m_places.find(reinterpret_cast<const KeySpace *>(m_place->currentData().value<quintptr>()));
}

QByteArray PlaceForm::prefix() const
{
    return isFolder() ? QByteArray() : m_prefix->bytes();
}

SourceChoice PlaceForm::choice() const
{
    SourceChoice chosen = choiceOfPlace();
    if (m_query && !m_query->query().text().isEmpty())
        chosen.query = m_query->query().text();
    return chosen;
}

QString PlaceForm::title() const
{
    if (place())
        return m_places.nameOf(*place());
    const QString file = choiceOfPlace().file;
    return !file.isEmpty() ? QDir(file).dirName() : isFolder() ? tr("Folder") : tr("Choose…");
}

QString PlaceForm::details() const
{
    const SourceChoice chosen = choice();
    QStringList parts{shortName(prefix())};
    if (chosen.at.isValid())
        parts += revisionText(chosen.at.value);
    if (chosen.isFiltered() || hasSelection())
        parts += tr("(filtered)");
    return parts.join(u' ').trimmed();
}

SourceChoice PlaceForm::choiceOfPlace() const
{
    if (isFile())
        return {.file = m_file->path(), .import = m_options->choice()};
    if (isFolder())
        return {.file = QDir::cleanPath(m_folder->path()), .import = {.format = ImportFormat::Folder}};
    SourceChoice chosen{.ranges = m_selection.isEmpty() ? KeyRange::prefix(prefix()) : m_selection};
    chosen.at = {typedRevision().revision};
    if (m_hidden && !m_hidden->isHidden()) {
        for (const QString &path : m_hidden->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts))
            chosen.hidden += fromPrintable(path);
    }
    return chosen;
}

TypedRevision PlaceForm::typedRevision() const
{
    return m_revision && !m_revision->isHidden() && keys()
               ? m_revisionReader.read(m_revision->text(), *keys())
               : TypedRevision();
}

/// A refusal is told by problem().
void PlaceForm::explainRevision()
{
    const TypedRevision typed = typedRevision();
    m_revisionNote->setText(typed.isRefusedTime() ? QString() : typed.note);
}

QString PlaceForm::problem() const
{
    return m_query && problemOfPlace().isEmpty() ? m_query->problem() : problemOfPlace();
}

QString PlaceForm::problemOfPlace() const
{
    if (isFile() && m_file->path().isEmpty())
        return tr("Choose a file.");
    if (isFile())
        return QFileInfo(m_file->path()).isDir()
                   ? tr("This is a folder. Choose a file in it, or “Folder” in place of “File”.")
                   : QString();
    if (isFolder())
        return m_folder->path().isEmpty() || QFileInfo(m_folder->path()).isFile() ? tr("Choose a folder.")
                                                                                  : QString();
    if (!place())
        return tr("Choose a connection.");
    if (const TypedRevision typed = typedRevision(); typed.isRefusedTime())
        return typed.note;
    if (m_revision && !m_revision->isHidden() && !m_revision->text().trimmed().isEmpty() &&
        !choice().at.isValid())
        return tr("Enter the revision as a number or a time, or leave it empty for the latest.");
    for (const QByteArray &path : choice().hidden) {
        if (!path.startsWith('/') || !choice().ranges.contains(path))
            return tr("The hidden path %1 is not among the keys with this prefix.").arg(shortName(path));
    }
    return {};
}

} // namespace etcdscope
