// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/exportpage.h"

#include "core/commands/scriptformat.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "core/kubernetes/manifestexport.h"
#include "core/transfer/folderexport.h"
#include "core/transfer/foldermemory.h"
#include "core/transfer/folderwriter.h"
#include "core/transfer/import/filenames.h"
#include "core/values/content/safefilename.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/stagedreview.h"
#include "ui/edit/values/exittext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kubernetes/manifestsentences.h"
#include "ui/text/storetext.h"
#include "ui/transfer/folderplanview.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/queryrows.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/card.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/chosenshell.h"
#include "ui/workspace/driverights.h"
#include "ui/workspace/savepath.h"

#include <QApplication>
#include <QComboBox>
#include <QDir>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QPalette>
#include <QPushButton>
#include <QThreadPool>

#include <memory>
#include <utility>

namespace etcdscope {

namespace {

struct OfferedFormat
{
    QString name;
    const char *ending;
    QString about;
    std::unique_ptr<ExportFormat> (*make)(const FormatRules &rules); ///< null for a folder
};

/// A key of a typed table is named "slot 2 · 300", because its bytes tell nobody anything.
QStringList exportedNames(const QByteArrayList &keys)
{
    QStringList names;
    for (const QByteArray &key : keys) {
        const QString readable = StagedReview::readableKeyOf(key);
        names += readable.isEmpty() ? shortName(key) : readable;
    }
    return names;
}

/// As in an empty folder.
QStringList exportedFiles(QByteArrayList keys, const QByteArray &prefix)
{
    for (QByteArray &key : keys)
        key = key.mid(prefix.size());
    QStringList files;
    for (const QByteArray &path : FileNames().assignPathsToKeys(keys))
        files += shortName(path);
    return files;
}

QString decodedExportsText(const DecodedExports &decoded)
{
    return ExportPage::tr(
               "This file cannot be imported, because %Ln value(s) are written decoded, such as %1 (%2). "
               "To keep the exact bytes, export as JSON Lines.",
               nullptr, int(decoded.count))
        .arg(shortName(decoded.firstKey), decoded.firstFormat);
}

QList<OfferedFormat> offeredFormats()
{
    const bool isPosix = chosenShell() == Shell::Posix;
    return {
        {ExportPage::tr("JSON Lines"), "jsonl",
         ExportPage::tr("One line per key, with its exact bytes and its TTL. An import restores both."),
         [](const FormatRules &) { return jsonLinesFormat(); }},
        {ExportPage::tr("Folder (one file per key)"), nullptr,
         ExportPage::tr("One file per key, with its exact bytes, for example for git. The names are without "
                        "the prefix. Keys with a lease or TTL are skipped."),
         nullptr},
        {ExportPage::tr("YAML (decoded values)"), "yaml",
         ExportPage::tr("Human-readable. Only text values can be imported again."), yamlFormat},
        {ExportPage::tr("CSV (decoded values)"), "csv",
         ExportPage::tr("For spreadsheets. Cells that look like formulas are escaped with an apostrophe. "
                        "Only text values can be imported again."),
         csvFormat},
        {ExportPage::tr("etcdctl script"), isPosix ? "sh" : "ps1",
         isPosix
             ? ExportPage::tr("A shell script that puts the exact bytes, with new leases. It overwrites keys "
                              "without comparing them, and cannot be imported.")
             : ExportPage::tr("A PowerShell script that puts the exact bytes, with new leases. It overwrites "
                              "keys without comparing them, and cannot be imported."),
         [](const FormatRules &) { return scriptFormat(chosenShell()); }},
        {ExportPage::tr("Kubernetes manifests"), "yaml",
         ExportPage::tr("For kubectl apply, without server-assigned fields. Secrets are written decrypted, "
                        "with their values. Other keys are skipped. An import does not restore the keys."),
         [](const FormatRules &rules) -> std::unique_ptr<ExportFormat> {
             return std::make_unique<ManifestExport>(rules.encryptionKeys());
         }}};
}

} // namespace

ExportPage::ExportPage(OpenTabs &openTabs, OpenPlaces &places, Session &session, QWidget *parent)
    : TransferPage(QStringLiteral("export"), parent)
    , m_openTabs(openTabs)
    , m_source(new PlaceForm(QStringLiteral("export"), tr("F&rom"), tr("&Prefix"), places,
                             {.only = &session, .isSource = true}, this))
    , m_format(new QComboBox(this))
    , m_about(makeSentences(QStringLiteral("exportAbout"), this))
    , m_count(new NoteLine(Glyph::Information, QStringLiteral("exportCount"), this))
    , m_salvaged(new NoteLine(Glyph::Warning, QStringLiteral("exportSalvaged"), this))
    , m_names(new GroupedList({{tr("Key")}}, GroupedList::Lines::One,
                              std::bind_front(&ExportPage::cell, this), this))
    , m_plan(new FolderPlanView(this))
    , m_previewParts(new QWidget(this))
    , m_cancel(addButton(tr("Cancel"), "Cancel"))
    , m_proceed(addButton(tr("Update Files"), "Proceed"))
    , m_export(addButton(tr("Export…"), "Start"))
{
    m_format->setObjectName(QStringLiteral("exportFormat"));
    for (const OfferedFormat &format : offeredFormats())
        m_format->addItem(format.name);
    m_source->addRow(tr("F&ormat"), m_format);
    m_source->queryRows()->enableSavedQueries(session.firstLink()->keys().preferences());
    setForm(m_source);
    m_about->setForegroundRole(QPalette::PlaceholderText);
    m_names->setObjectName(QStringLiteral("exportKeys"));
    m_names->setAccessibleName(tr("Key preview"));
    m_names->setHeaderHidden(true);
    m_names->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_names->hide();
    QVBoxLayout *const preview = newColumn(m_previewParts, 4);
    for (QWidget *const part : QList<QWidget *>{m_salvaged, m_count, m_names, m_about})
        preview->addWidget(part);
    card().add(m_previewParts);
    card().add(m_plan);
    setButtonRole(*m_proceed, ButtonRole::Main);
    setButtonRole(*m_export, ButtonRole::Main);
    placeCancel(*m_cancel);
    connect(m_source, &PlaceForm::changed, this, &ExportPage::refresh);
    connect(m_source, &PlaceForm::changed, this, [this] {
        m_mayReadValues = false;
        startPreview();
    });
    connect(m_source->queryRows(), &QueryRows::querySubmitted, this, &ExportPage::count);
    connect(&m_preview, &ExportPreview::keyCountUpdated, this, &ExportPage::showPreview);
    connect(m_count, &NoteLine::linkClicked, this,
            [this] { m_preview.isCounting() ? stopCounting() : count(); });
    connect(m_format, &QComboBox::currentIndexChanged, this, &ExportPage::refresh);
    connect(m_format, &QComboBox::currentIndexChanged, this, &ExportPage::showPreview);
    connect(m_plan, &FolderPlanView::deleteOptionToggled, this, &ExportPage::refresh);
    connect(m_cancel, &QPushButton::clicked, this, &ExportPage::dropFolder);
    connect(m_proceed, &QPushButton::clicked, this, [this] {
        runFolder(m_plan->deletesUnmatchedFiles() ? FolderExport::Step::WriteAndDelete
                                                  : FolderExport::Step::Write);
    });
    connect(m_source, &PlaceForm::entered, m_export, &QPushButton::click);
    connect(m_export, &QPushButton::clicked, this, &ExportPage::askForFile);
    connect(this, &TransferPage::stateChanged, this, &ExportPage::refresh);
    refresh();
}

void ExportPage::present(const TransferSource &request)
{
    if (isWorking())
        return;
    dropFolder();
    message().dismiss();
    m_source->present(request);
    count();
}

void ExportPage::showEvent(QShowEvent *)
{
    if (!isWorking())
        startPreview();
}

void ExportPage::hideEvent(QHideEvent *)
{
    m_preview.cancel();
}

void ExportPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_folder && !isWorking())
        dropFolder();
    else if (event->key() == Qt::Key_Escape && m_preview.isCounting() && !isWorking())
        stopCounting();
    else
        TransferPage::keyPressEvent(event);
}

void ExportPage::count()
{
    m_mayReadValues = true;
    startPreview();
}

/// All values are not read at each keystroke.
bool ExportPage::waitsForEnter() const
{
    const Query &query = m_source->queryRows()->query();
    return !m_mayReadValues && !query.text().isEmpty() && m_source->keys() &&
           readsValues(query, m_source->keys()->store().features());
}

void ExportPage::startPreview()
{
    m_preview.cancel();
    if (isVisible() && m_source->problem().isEmpty() && !waitsForEnter())
        m_preview.start(*m_source->keys(), m_source->choice());
    showPreview();
}

void ExportPage::stopCounting()
{
    m_preview.cancel();
    showPreview();
}

void ExportPage::showPreview()
{
    const bool isChosen = m_source->problem().isEmpty() && !waitsForEnter();
    const std::optional<ExportPreview::Outcome> &outcome = m_preview.outcome();
    m_source->queryRows()->showTally(isChosen && outcome ? outcome->tally : std::nullopt);
    if (!m_source->problem().isEmpty())
        m_count->setText({});
    else if (waitsForEnter())
        m_count->setText(tr("Counting matches requires reading the values."), tr("Count Keys"));
    else if (outcome && isToFolder() && outcome->isExact && outcome->keys > 0)
        m_count->setText(
            tr("%Ln key(s) will be exported, except any that expire.", nullptr, int(outcome->keys)));
    else if (outcome)
        m_count->setText(TransferText::count(*outcome), outcome->error ? tr("Count Again") : QString());
    else if (m_preview.isCounting())
        m_count->setText(tr("Counting keys…"), tr("Stop Counting"));
    else
        m_count->setText(TransferText::count({}), tr("Count Again"));
    const QByteArrayList first = isChosen && outcome ? outcome->names : QByteArrayList();
    m_firstNames = isToFolder() ? exportedFiles(first, m_source->prefix()) : exportedNames(first);
    m_names->setAccessibleName(isToFolder() ? tr("File preview") : tr("Key preview"));
    refresh();
    const qsizetype names = first.size();
    const bool hasMore = names > 0 && outcome->isExact && outcome->keys > names;
    const int rows = int(names) + (hasMore ? 1 : 0);
    m_names->setNumberedRows(size_t(rows));
    m_names->refresh();
    if (m_preview.isCounting())
        return; // the button stays where it is while the user types
    m_names->setFixedHeight(rows * listRowHeight(fontMetrics()));
    m_names->setVisible(rows > 0);
}

ListCell ExportPage::cell(const QByteArray &row, int) const
{
    const std::optional<ExportPreview::Outcome> &outcome = m_preview.outcome();
    if (!outcome)
        return {};
    if (row.toInt() < m_firstNames.size())
        return {.text = m_firstNames[row.toInt()], .isFixed = true};
    return {.text = tr("and %1 more").arg(formatNumber(outcome->keys - outcome->names.size())),
            .tone = Tone::Muted};
}

void ExportPage::refresh()
{
    m_count->setEnabled(!isWorking());
    QStringList about{
        offeredFormats()[m_format->currentIndex()].about,
        isToFolder()
            ? tr("Only you can read the files that are written.")
            : tr("Only you can read the file. It has no address, user or password of the connection.")};
    if (isToFolder() && m_firstNames.value(0).startsWith(QLatin1String("%key=/")))
        about += tr("For plain names, add “/” to the prefix.");
    if (const KeySpace *const keys = m_source->keys();
        keys && keys->feed().ranges() != KeyRanges::prefixes({}))
        about += tr("Keys outside this session's scope are skipped.");
    if (KeySpace *const keys = m_source->keys(); keys && keys->store().features().explicitDirectories)
        about += isToFolder() || m_source->choice().isFiltered()
                     ? tr("Empty directories are skipped.")
                     : tr("Empty directories are exported in addition to the keys.");
    m_about->setText(about.join(u' '));
    m_salvaged->setText(m_source->keys() ? salvagedText(m_source->keys()->store().features().completeness)
                                         : QString());
    const bool isAsking = m_folder && !isWorking();
    m_previewParts->setVisible(!isAsking);
    for (QWidget *const part : QList<QWidget *>{m_plan, m_cancel, m_proceed})
        part->setVisible(isAsking);
    m_proceed->setText(m_plan->changesFiles() ? tr("Update Files") : tr("Keep Files"));
    m_export->setVisible(!isWorking() && !isAsking);
    setObjection(*m_export, m_source->problem());
    if (!isWorking())
        status().setText(m_source->problem());
}

bool ExportPage::isToFolder() const
{
    return !offeredFormats()[m_format->currentIndex()].make;
}

qint64 ExportPage::expectedKeys() const
{
    const QByteArray prefix = m_source->prefix();
    return m_source->choice().ranges == KeyRanges(KeyRange::prefix(prefix))
               ? estimatedKeys(*m_source->keys(), prefix)
               : 0;
}

void ExportPage::askForFile()
{
    const QLatin1String ending(offeredFormats()[m_format->currentIndex()].ending);
    const QByteArray prefix = m_source->prefix();
    QFileDialog *const dialog =
        newFileDialog(this, tr("Export Keys"), isToFolder() ? QFileDialog::Directory : QFileDialog::AnyFile,
                      m_path.isEmpty() ? QString() : QFileInfo(m_path).path());
    if (isToFolder()) {
        dialog->setOption(QFileDialog::ShowDirsOnly);
    } else {
        const QString stem = prefix.size() < 2 ? QStringLiteral("keys")
                                               : safeFileName(prefix, m_source->keys()->index().separator());
        proposeFileName(*dialog, salvagedFileName(stem + u'.' + ending,
                                                  m_source->keys()->store().features().completeness));
    }
    onSavePathChosen(m_openTabs, *dialog, this, [this](const QString &path) { start(path); });
    dialog->open();
}

void ExportPage::start(const QString &path)
{
    if (isWorking() || m_folder) // a second file dialog was open
        return;
    if (isToFolder())
        return compareFolder(path);
    KeySpace &keys = *m_source->keys();
    const FormatRules rules = keys.preferences().rules();
    const SourceChoice choice = m_source->choice();
    const std::shared_ptr<ExportFormat> format = offeredFormats()[m_format->currentIndex()].make(rules);
    ExportRun::Order order{path, m_source->prefix(), format};
    order.expectedKeys = expectedKeys();
    order.rules = rules;
    m_path = path;
    ExportRun *const run =
        keys.jobs().addOwned(std::make_unique<ExportRun>(KeySource::open(choice, &keys), std::move(order)));
    connect(run, &Job::finished, this, [this, run, format] { finish(*run, *format); });
    connect(run, &Job::finished, run, &QObject::deleteLater);
    message().dismiss();
    beginWork(*run, tr("Exporting: %1"));
}

void ExportPage::finish(const ExportRun &run, const ExportFormat &format)
{
    const QString path = QDir::toNativeSeparators(m_path);
    QString exported = keysText(run.counts().keys);
    QString missing = TransferText::leftOut(run.facts());
    QString use;
    if (run.state() == Job::State::Finished) {
        m_source->queryRows()->showTally(run.facts().tally);
        if (const auto *const manifests = dynamic_cast<const ManifestExport *>(&format)) {
            exported = manifestsText(manifests->tally().manifests);
            missing = QString(missing + u' ' + exportLossSentences(manifests->tally())).trimmed();
            use = exportUseSentences(manifests->tally());
        }
        if (const DecodedExports decoded = format.decodedExports(); decoded.count > 0)
            missing = QString(missing + u' ' + decodedExportsText(decoded)).trimmed();
    }
    if (run.state() == Job::State::Finished)
        missing = QString(QString(missing + u' ' + exitText(run.exit())).trimmed() + u' ' +
                          driveRightsWarning(m_path))
                      .trimmed();
    if (run.state() == Job::State::Stopped)
        message().showMessage(Severity::Note, tr("The export was stopped. No file was written."));
    else if (run.state() == Job::State::Failed)
        message().showMessage(Severity::Critical,
                              tr("%1 was not written. %2").arg(path, TransferText::failure(run.failure())));
    else
        message().showMessage(
            missing.isEmpty() ? Severity::Note : Severity::Warning,
            tr("Exported %1 at %2 to %3 (%4). %5")
                .arg(exported, TransferText::position(m_source->keys()->store().features(), run.facts()),
                     path, formatSize(QFileInfo(m_path).size()), QString(missing + u' ' + use).trimmed())
                .trimmed());
    endWork();
}

void ExportPage::compareFolder(const QString &path)
{
    KeySpace &keys = *m_source->keys();
    const auto isListed = [ranges = m_source->choice().ranges.within(keys.feed().ranges()),
                           hides = keys.store().features().hiddenKeys](const QByteArray &key) {
        return ranges.contains(key) && !(hides && key.contains("/_"));
    };
    m_path = path;
    m_folder = std::make_shared<FolderWriter>(
        FolderWriter::Order{path, m_source->prefix(), isListed, keys.preferences().rules()});
    message().dismiss();
    runFolder(FolderExport::Step::Compare);
}

void ExportPage::runFolder(FolderExport::Step step)
{
    KeySpace &keys = *m_source->keys();
    const bool compares = step == FolderExport::Step::Compare;
    SourceChoice choice = m_source->choice();
    choice.listsLeftOut = compares;
    if (!compares) // writing needs no query: the writer remembers the matching keys from Compare
        choice.query = {};
    if (!compares && keys.store().features().history) {
        choice.at = m_compared.position;
        choice.picks = m_compared.picks;
    }
    FolderExport *const run = keys.jobs().addOwned(std::make_unique<FolderExport>(
        step, compares || m_folder->plan().writes() > 0 ? KeySource::open(choice, &keys) : nullptr, m_folder,
        expectedKeys()));
    connect(run, &Job::finished, this, [this, run, step] { finishFolder(*run, step); });
    connect(run, &Job::finished, run, &QObject::deleteLater);
    beginWork(*run, compares ? tr("Comparing with the folder: %1") : tr("Exporting: %1"));
}

void ExportPage::finishFolder(const FolderExport &run, FolderExport::Step step)
{
    const FolderPlan &plan = run.plan();
    const QString path = QDir::toNativeSeparators(m_path);
    if (run.state() == Job::State::Finished && step == FolderExport::Step::Compare) {
        m_compared = run.facts();
        m_source->queryRows()->showTally(m_compared.tally);
        if (plan.replaced.isEmpty() && plan.unmatched.isEmpty())
            return runFolder(FolderExport::Step::Write);
        m_plan->showPlan(plan, path);
        endWork();
        m_source->setEnabled(false);
        if (isVisible()) // the focus may not be back from the file dialog yet, so do not test it
            m_cancel->setFocus(Qt::OtherFocusReason);
        return;
    }
    if (run.state() == Job::State::Stopped) {
        message().showMessage(
            plan.written + plan.deleted > 0 ? Severity::Warning : Severity::Note,
            tr("The export to %1 was stopped. %2").arg(path, FolderPlanView::unfinishedText(plan)));
    } else if (run.state() == Job::State::Failed) {
        const TransferFailure &failure = run.failure();
        const QString cause = failure.import.cause == ImportFault::Cause::TooManyFiles
                                  ? tr("The folder would exceed the limit of %1 files and folders.")
                                        .arg(formatNumber(failure.import.limit))
                                  : TransferText::failure(failure);
        message().showMessage(
            Severity::Critical,
            tr("The export to %1 failed. %2 %3").arg(path, cause, FolderPlanView::unfinishedText(plan)));
    } else {
        QString missing = TransferText::leftOut(m_compared);
        if (plan.expiring > 0)
            missing +=
                u' ' +
                tr("Skipped %Ln expiring key(s), because a file cannot store a TTL. JSON Lines keeps TTLs.",
                   nullptr, int(plan.expiring));
        if (!m_compared.unread.isEmpty())
            missing += u' ' + tr("Keys outside this session's scope are skipped.");
        if (m_compared.completeness != Completeness::Complete || !m_compared.unread.isEmpty())
            missing +=
                u' ' +
                tr("The folder does not record this, so do not delete keys because their files are missing.");
        if (const QString exposed = driveRightsWarning(path); !exposed.isEmpty())
            missing += u' ' + exposed;
        missing = QString(missing + u' ' + exitText(plan.exit)).trimmed();
        if (!m_source->choice().isFiltered() && !m_source->hasSelection())
            rememberFolder(*m_source->keys(), m_path, m_source->prefix(), m_compared.position);
        message().showMessage(
            missing.isEmpty() ? Severity::Note : Severity::Warning,
            tr("Exported %1 at %2 to %3. %4 %5")
                .arg(keysText(plan.keys - plan.writes() + plan.written),
                     TransferText::position(m_source->keys()->store().features(), m_compared), path,
                     FolderPlanView::outcomeText(plan), missing)
                .trimmed());
    }
    m_folder.reset(); // the job holds another reference, and frees the writer on a worker
    endWork();
}

void ExportPage::dropFolder()
{
    if (!m_folder)
        return;
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    // Destroy the writer on a worker, because freeing its many file names takes long.
    QThreadPool::globalInstance()->start([last = std::exchange(m_folder, nullptr)] {});
    m_source->setEnabled(true);
    refresh();
    if (hadFocus)
        m_export->setFocus(Qt::OtherFocusReason);
}

} // namespace etcdscope
