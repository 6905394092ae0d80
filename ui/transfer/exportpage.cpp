// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/exportpage.h"

#include "core/commands/scriptformat.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "core/tables/slots.h"
#include "core/values/safefilename.h"
#include "core/values/valuetext.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/transfertext.h"
#include "ui/widgets/card.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/format.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/keytext.h"
#include "ui/workspace/storetext.h"

#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QPalette>
#include <QPushButton>
#include <QVBoxLayout>

namespace etcdscope {

namespace {

struct OfferedFormat
{
    QString name;
    const char *ending;
    QString about;
    std::unique_ptr<ExportFormat> (*make)(const FormatRules &rules);
};

/// "slot 2 · 300" for a key of a typed table, whose bytes tell nobody anything.
QString exportedName(const QByteArray &key)
{
    const QByteArray slot = slotOf(key);
    if (slot.isEmpty() || key.size() > 200)
        return shortName(key);
    const QByteArray name = key.sliced(slot.size());
    return ExportPage::tr("slot %1 · %2").arg(slotNumber(slot)).arg(KeyType::propose({name}).text(name));
}

QList<OfferedFormat> offeredFormats()
{
    return {{ExportPage::tr("JSON Lines"), "jsonl",
             ExportPage::tr(
                 "One line per key, with its exact bytes and its TTL. Only this format can be imported."),
             [](const FormatRules &) { return jsonLinesFormat(); }},
            {ExportPage::tr("YAML of decoded values"), "yaml",
             ExportPage::tr("For reading. It cannot be imported."), yamlFormat},
            {ExportPage::tr("CSV of decoded values"), "csv",
             ExportPage::tr("For a spreadsheet. A text that looks like a formula gets an apostrophe in "
                            "front. It cannot be imported."),
             csvFormat},
            {ExportPage::tr("etcdctl script"), "sh",
             ExportPage::tr("A shell script that puts the exact bytes, with new leases. It overwrites keys "
                            "without comparing them."),
             [](const FormatRules &) { return scriptFormat(); }}};
}

} // namespace

ExportPage::ExportPage(OpenPlaces &places, Session &session, QWidget *parent)
    : TransferPage(QStringLiteral("export"), parent)
    , m_source(new PlaceForm(QStringLiteral("export"), tr("F&rom"), tr("&Prefix"), places,
                             {.only = &session, .isSource = true}, this))
    , m_format(new QComboBox(this))
    , m_searchNote(new NoteLine(Glyph::Search, QStringLiteral("exportSearch"), this))
    , m_about(makeSentences(QStringLiteral("exportAbout"), this))
    , m_count(new NoteLine(Glyph::Information, QStringLiteral("exportCount"), this))
    , m_names(new GroupedList({{tr("Key")}}, GroupedList::Lines::One,
                              std::bind_front(&ExportPage::cell, this), this))
    , m_export(addButton(tr("Export…"), "Start"))
{
    m_format->setObjectName(QStringLiteral("exportFormat"));
    for (const OfferedFormat &format : offeredFormats())
        m_format->addItem(format.name);
    m_source->addRow(tr("F&ormat"), m_format);
    addForm(m_source);
    m_about->setForegroundRole(QPalette::PlaceholderText);
    m_names->setObjectName(QStringLiteral("exportKeys"));
    m_names->setAccessibleName(tr("First keys"));
    m_names->setHeaderHidden(true);
    m_names->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_names->hide();
    auto *const preview = new QVBoxLayout;
    preview->setSpacing(4);
    for (QWidget *const part : QList<QWidget *>{m_searchNote, m_count, m_names, m_about})
        preview->addWidget(part);
    card().add(preview);
    setButtonRole(*m_export, ButtonRole::Main);
    connect(m_source, &PlaceForm::changed, this, &ExportPage::refresh);
    connect(m_source, &PlaceForm::changed, this, &ExportPage::startPreview);
    connect(&m_preview, &ExportPreview::changed, this, &ExportPage::showPreview);
    connect(m_count, &NoteLine::linkClicked, this, [this] {
        if (!m_preview.isCounting())
            return startPreview();
        m_preview.cancel();
        showPreview();
    });
    connect(m_format, &QComboBox::currentIndexChanged, this, &ExportPage::refresh);
    connect(m_source, &PlaceForm::entered, m_export, &QPushButton::click);
    connect(m_export, &QPushButton::clicked, this, &ExportPage::askForFile);
    connect(this, &TransferPage::stateChanged, this, &ExportPage::refresh);
    connect(m_searchNote, &NoteLine::linkClicked, this, [this] {
        m_request = {};
        refresh();
        startPreview();
    });
    refresh();
}

void ExportPage::present(const TransferRequest &request)
{
    if (isWorking())
        return;
    m_request = request;
    message().dismiss();
    m_source->choose(request.keys, request.prefix, request.selection);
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

void ExportPage::startPreview()
{
    m_preview.cancel();
    if (isVisible() && m_source->problem().isEmpty())
        m_preview.start(*m_source->keys(), {m_source->choice(), m_request.search, m_request.searchesValues});
    showPreview();
}

void ExportPage::showPreview()
{
    const bool isChosen = m_source->problem().isEmpty();
    const std::optional<ExportPreview::Outcome> &outcome = m_preview.outcome();
    if (!isChosen)
        m_count->setText({});
    else if (outcome)
        m_count->setText(TransferText::count(*outcome), outcome->error ? tr("Count Again") : QString());
    else if (m_preview.isCounting())
        m_count->setText(tr("Counting the keys…"), tr("Stop Counting"));
    else
        m_count->setText(TransferText::count({}), tr("Count Again"));
    const qsizetype names = isChosen && outcome ? outcome->names.size() : 0;
    const bool hasMore =
        names > 0 && outcome->certainty == ExportPreview::Certainty::Exact && outcome->keys > names;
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
    if (row.toInt() < outcome->names.size())
        return {.text = exportedName(outcome->names[row.toInt()]), .isFixed = true};
    return {.text = tr("and %1 more").arg(formatNumber(outcome->keys - outcome->names.size())),
            .tone = Tone::Muted};
}

void ExportPage::refresh()
{
    const QString &search = m_request.search.text;
    m_searchNote->setText(search.isEmpty()
                              ? QString()
                              : (m_request.searchesValues ? tr("Only keys whose name or value matches “%1”.")
                                                          : tr("Only keys whose name matches “%1”."))
                                    .arg(search),
                          tr("Ignore the Search"));
    m_searchNote->setEnabled(!isWorking());
    m_count->setEnabled(!isWorking());
    QStringList about{
        offeredFormats()[m_format->currentIndex()].about,
        tr("Only you can read the file. It has no address, user or password of the connection.")};
    if (const KeySpace *const keys = m_source->keys();
        keys && keys->feed().ranges() != KeyRanges::prefixes({}))
        about += tr("Keys that this session does not show are left out.");
    if (KeySpace *const keys = m_source->keys(); keys && keys->store().features().explicitDirectories)
        about += tr("Empty directories are exported in addition to the keys.");
    m_about->setText(about.join(u' '));
    m_export->setVisible(!isWorking());
    setObjection(*m_export, m_source->problem());
    if (!isWorking())
        status().setText(m_source->problem());
}

void ExportPage::askForFile()
{
    const QLatin1String ending(offeredFormats()[m_format->currentIndex()].ending);
    const QByteArray prefix = m_source->prefix();
    auto *const dialog =
        new QFileDialog(this, tr("Export Keys"), m_path.isEmpty() ? QString() : QFileInfo(m_path).path());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->selectFile((prefix.size() < 2 ? QStringLiteral("keys")
                                          : safeFileName(prefix, m_source->keys()->index().separator())) +
                       u'.' + ending);
    connect(dialog, &QFileDialog::fileSelected, this, &ExportPage::start);
    dialog->open();
}

void ExportPage::start(const QString &path)
{
    if (isWorking()) // a second file dialog was open
        return;
    KeySpace &keys = *m_source->keys();
    const FormatRules rules = keys.preferences().rules();
    const SourceChoice choice = m_source->choice();
    ExportRun::Order order{path, m_source->prefix(), offeredFormats()[m_format->currentIndex()].make(rules)};
    if (const KeyMatcher matcher(m_request.search); !matcher.isEmpty()) {
        order.filter = [matcher, rules, inValues = m_request.searchesValues](QByteArrayView key,
                                                                             QByteArrayView value) {
            const auto matches = [&matcher](QByteArrayView text) {
                return matcher.match(text) != KeyMatcher::Answer::No; // rather a key too many
            };
            if (matches(key) || !inValues)
                return matches(key);
            const QByteArray decoded = searchText(value, rules.ruleOf(key).encoding);
            return matches(value) || (!decoded.isEmpty() && matches(decoded));
        };
    }
    m_path = path;
    order.expectedKeys =
        choice.ranges == KeyRanges(KeyRange::prefix(order.prefix)) ? estimatedKeys(keys, order.prefix) : 0;
    ExportRun *const run =
        keys.jobs().adopt(std::make_unique<ExportRun>(KeySource::open(choice, &keys), std::move(order)));
    connect(run, &Job::finished, this, [this, run] { finish(*run); });
    connect(run, &Job::finished, run, &QObject::deleteLater);
    message().dismiss();
    beginWork(*run, tr("Exporting: %1"));
}

void ExportPage::finish(const ExportRun &run)
{
    const Position position = run.facts().position;
    const QString path = QDir::toNativeSeparators(m_path);
    const QString missing = TransferText::notFound(run.facts());
    if (run.state() == Job::State::Stopped)
        message().showMessage(MessageBar::Severity::Information,
                              tr("The export was stopped. No file was written."));
    else if (run.state() == Job::State::Failed)
        message().showMessage(MessageBar::Severity::Error,
                              tr("%1 was not written. %2").arg(path, TransferText::failure(run.failure())));
    else
        message().showMessage(missing.isEmpty() ? MessageBar::Severity::Information
                                                : MessageBar::Severity::Warning,
                              tr("Exported %1 at %2 to %3 (%4). %5")
                                  .arg(keysText(run.counts().keys),
                                       positionText(m_source->keys()->store().features(), position.value),
                                       path, formatSize(QFileInfo(m_path).size()), missing)
                                  .trimmed());
    endWork();
}

} // namespace etcdscope
