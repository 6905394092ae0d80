// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/timetravelpage.h"

#include "core/analysis/timeline/visitlog.h"
#include "core/history/revisions/lastchange.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/backtoresults.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/history/pastvaluepanel.h"
#include "ui/keys/history/revisionslider.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/fields/typedrevision.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QAbstractSlider>
#include <QAction>
#include <QEvent>
#include <QKeyEvent>
#include <QKeySequence>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QPalette>
#include <QPushButton>
#include <QShortcut>
#include <QShowEvent>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int checkInterval = 2'000; // milliseconds

} // namespace

TimeTravelPage::TimeTravelPage(KeySpace &present, const QByteArray &folder, qint64 revision,
                               PastTree::Place place, const VisitLog *visits, QWidget *parent)
    : QWidget(parent)
    , m_present(present)
    , m_folder(folder)
    , m_ranges(present.feed().ranges().within(KeyRange::prefix(folder)))
    , m_revision(revision)
    , m_place(std::move(place))
    , m_title(new CutLabel(this))
    , m_number(new QLineEdit(this))
    , m_message(new MessageBar(this))
    , m_slider(new RevisionSlider(this))
    , m_error(new NoteLine(Glyph::Warning, QStringLiteral("travelError"), this))
    , m_back(new BackToResults(this))
    , m_left(new QWidget(this))
    , m_panel(new PastValuePanel(present, this))
{
    setObjectName(QStringLiteral("timeTravelPage"));
    buildLayout();
    m_panel->showKey(m_place.key);
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &TimeTravelPage::readSpan);
    m_slider->setClock(&present.feed().clock());
    m_slider->setSeesChanges(present.store().features().changes);
    if (visits) {
        m_slider->setVisits(visits->earlier());
        connect(visits, &VisitLog::visitsChanged, this,
                [this, visits] { m_slider->setVisits(visits->earlier()); });
    }
    connect(m_slider, &QAbstractSlider::valueChanged, this, [this] { choose(m_slider->revision(), 150); });
    connect(&present.feed(), &LiveFeed::historyReplaced, this, &TimeTravelPage::left);
    connect(m_number, &QLineEdit::returnPressed, this, &TimeTravelPage::takeTyped);
    connect(m_back, &BackToResults::clicked, this, &TimeTravelPage::backToResults);
    setProperty(FilterField::takesFindProperty, true);
    auto *const find = new QShortcut(this);
    find->setKeys({QKeySequence(QKeySequence::Find), QKeySequence(Qt::CTRL | Qt::Key_L)});
    find->setContext(Qt::WidgetWithChildrenShortcut);
    connect(find, &QShortcut::activated, this, [this] {
        backToResults();
        if (m_tree)
            m_tree->browser().focusFilter();
    });
}

TimeTravelPage::~TimeTravelPage()
{
    dropTree();
}

void TimeTravelPage::buildLayout()
{
    m_title->setObjectName(QStringLiteral("travelTitle"));
    m_title->setText(tr("Loading history…"));
    m_title->setFallback(tr("Past keys · read-only"));
    makeBold(m_title);
    m_message->setObjectName(QStringLiteral("travelMessage"));
    m_number->setObjectName(QStringLiteral("travelRevision"));
    m_number->setAccessibleName(tr("Revision"));
    m_number->setFixedWidth(18 * fontMetrics().horizontalAdvance(u'0'));
    if (m_present.store().features().changes)
        m_number->setToolTip(plainToolTip(revisionFieldHint()));
    QLabel *const label = plainLabel(tr("&Revision"), this);
    label->setBuddy(m_number);
    addColon(*label);
    QToolButton *const back = newBackButton("travelBack", tr("Back to Now"), this);
    connect(back, &QToolButton::clicked, this, &TimeTravelPage::left);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    auto *const restore =
        new QPushButton(m_present.store().features().changes ? tr("Restore…") : tr("Summary"), this);
    restore->setObjectName(QStringLiteral("travelRestore"));
    restore->setToolTip(tr("Lists the keys that differ from now. Nothing is written yet."));
    connect(restore, &QPushButton::clicked, this, &TimeTravelPage::restore);
    auto *const exporting = new QAction(glyphIcon(Glyph::Download), tr("Export…"), this);
    exporting->setObjectName(QStringLiteral("travelExport"));
    connect(exporting, &QAction::triggered, this, [this] {
        Workspace::lead(
            this, resultDestination(ResultAction::Export, {.prefix = chosenFolder()}, m_present, m_revision));
    });
    QToolButton *const exportButton = newHeadButton(exporting, this);
    exportButton->setToolButtonStyle(Qt::ToolButtonIconOnly);
    for (QWidget *const part : QList<QWidget *>{back, m_title, label, m_number, exportButton, restore})
        head->parts().addWidget(part, part == m_title);
    m_head = head;
    tintHead();
    newColumn(m_left);
    auto *const sides = new QSplitter(this);
    sides->setChildrenCollapsible(false);
    sides->setSizePolicy(QSizePolicy::Preferred,
                         QSizePolicy::Ignored); // the window must not outgrow a small screen
    sides->addWidget(m_left);
    sides->addWidget(m_panel);
    sides->setSizes({4'500, 7'500});
    framePage(*this, {.header = head,
                      .facts = m_back,
                      .content = sides,
                      .notes = {m_error, m_message},
                      .footer = m_slider});
    setFirstFocus(*this, m_slider);
}

void TimeTravelPage::tintHead()
{
    QPalette past;
    past.setColor(QPalette::Window, toneEmphasis(palette(), Tone::Warning));
    m_head->setPalette(past);
    m_head->setAutoFillBackground(true);
}

/// The keys of the former revision go at once, so that they never stand under another number.
void TimeTravelPage::choose(qint64 revision, int pause)
{
    m_revision = revision;
    m_message->dismiss();
    m_number->setModified(false);
    dropTree();
    showRevision();
    m_spanning.cancel();
    m_findingLast.cancel();
    m_next.start(pause);
}

void TimeTravelPage::takeTyped()
{
    const TypedRevision typed = readRevision(m_number->text(), m_present);
    if (typed.revision > 0)
        choose(typed.revision, 0);
    if (typed.isTime)
        m_message->showMessage(typed.isRefusedTime() ? Severity::Warning : Severity::Note, typed.note);
    else if (typed.revision == 0)
        m_message->showMessage(Severity::Warning,
                               (m_present.store().features().changes
                                    ? tr("Enter a revision from %1 to %2, or a time such as “14:00”.")
                                    : tr("Enter a revision from %1 to %2."))
                                   .arg(formatNumber(m_span.oldest), formatNumber(m_span.newest)));
}

void TimeTravelPage::dropTree()
{
    if (!m_tree)
        return;
    m_place = m_tree->place();
    m_place.key = m_panel->key();
    m_panel->setTree(nullptr);
    delete std::exchange(m_tree, nullptr);
    showSides(true, true);
}

void TimeTravelPage::readSpan()
{
    if (!isVisible())
        return;
    m_spanning = readHistorySpan(m_present.store(), m_ranges.hull(), m_span.oldest);
    m_spanning.then(this, [this](const Result<HistorySpan> &span) {
        if (span && m_revision == 0)
            return findLastChange(*span);
        m_next.start(checkInterval);
        if (span)
            takeSpan(*span);
        else
            m_error->setText(errorText(span.error()));
    });
}

/// With all keys in view, each revision is a change.
void TimeTravelPage::findLastChange(HistorySpan span)
{
    const std::vector<qint64> seen = seenChanges();
    if (!seen.empty() || m_ranges == KeyRanges(KeyRange::all()))
        m_findingLast = answered<qint64>(seen.empty() ? span.newest : seen.back());
    else
        m_findingLast = readLastChange(m_present, m_ranges, span);
    m_findingLast.then(this, [this, span](const Result<qint64> &last) {
        m_revision = std::max((last && *last > 0 ? *last : span.newest) - 1, span.oldest);
        m_next.start(checkInterval);
        takeSpan(span);
    });
}

void TimeTravelPage::takeSpan(HistorySpan span)
{
    m_span = span;
    if (const qint64 wanted = m_revision; wanted < span.oldest || wanted > span.newest) {
        dropTree();
        m_revision = wanted < span.oldest ? span.oldest : span.newest;
        m_message->showMessage(Severity::Warning,
                               (wanted < span.oldest
                                    ? tr("Revision %1 has been compacted. Showing %2, the oldest available.")
                                    : tr("Revision %1 does not exist yet. Showing %2, the latest."))
                                   .arg(formatNumber(wanted), formatNumber(m_revision)));
    }
    if (!m_tree)
        load();
    showRevision();
}

void TimeTravelPage::load()
{
    m_tree = new PastTree(m_present, {m_revision}, m_place, m_left);
    m_left->layout()->addWidget(m_tree);
    m_panel->setTree(m_tree);
    connectResults(m_tree->browser());
    m_tree->keys().feed().start(m_ranges);
    connect(m_tree, &PastTree::compacted, this, [this] { m_next.start(0); });
    orderTabsByLayout(*this);
}

void TimeTravelPage::connectResults(KeyBrowser &browser)
{
    connect(&browser, &KeyBrowser::wideChanged, this, [this](bool isWide) { showSides(true, !isWide); });
    connect(&browser, &KeyBrowser::keyActivated, this, [this, &browser] {
        if (!browser.isWide())
            return;
        showSides(false, true);
        m_back->setFocus(Qt::OtherFocusReason);
    });
    connect(&browser, &KeyBrowser::noted, this,
            [this](const QString &text) { m_message->showMessage(Severity::Note, text); });
    connect(&browser, &KeyBrowser::resultsRequested, this, [this, &browser](ResultAction action) {
        ResultScope scope = browser.resultBar().scope();
        if (scope.prefix.isEmpty())
            scope.prefix = m_folder;
        Workspace::lead(this, resultDestination(action, scope, m_present, m_revision));
    });
}

/// The results of a condition take the whole width. A key that is opened from them takes their place.
void TimeTravelPage::showSides(bool tree, bool panel)
{
    m_left->setVisible(tree);
    m_panel->setVisible(panel);
    m_back->setVisible(!tree);
}

void TimeTravelPage::backToResults()
{
    if (!m_tree || !m_left->isHidden())
        return;
    showSides(true, false);
    m_tree->browser().focusList();
}

std::vector<qint64> TimeTravelPage::seenChanges() const
{
    std::vector<qint64> revisions;
    for (const SeenChanges::Change &change : m_present.feed().seen().all()) {
        if (change.key.startsWith(m_folder))
            revisions.push_back(change.revision);
    }
    return revisions;
}

void TimeTravelPage::showRevision()
{
    const QString what = m_folder.isEmpty()
                             ? tr("All keys at revision %1").arg(formatNumber(m_revision))
                             : tr("%1 at revision %2").arg(shortName(m_folder), formatNumber(m_revision));
    m_title->setText(
        tr("%1 · %Ln revision(s) ago · read-only", nullptr,
           int(std::clamp<qint64>(m_span.newest - m_revision, 0, std::numeric_limits<int>::max())))
            .arg(withRevisionTime(what, &m_present.feed().clock(), m_revision)));
    if (const QString number = QString::number(m_revision);
        !m_number->isModified() && m_number->text() != number)
        m_number->setText(number);
    m_error->setText({});
    m_slider->present(m_span, std::min(m_revision, m_span.newest), seenChanges());
}

/// The selected folder, or else that of the page.
QByteArray TimeTravelPage::chosenFolder() const
{
    const KeyTarget selected = m_tree ? m_tree->browser().currentTarget() : KeyTarget();
    return selected.isDirectory() && selected.bytes.startsWith(m_folder) ? selected.bytes : m_folder;
}

/// Leads to the Summary since this revision.
void TimeTravelPage::restore()
{
    Workspace::lead(this, ToFolderHistory{.folder = chosenFolder(),
                                          .view = ToFolderHistory::View::Summary,
                                          .revision = m_revision,
                                          .key = m_panel->key()});
}

void TimeTravelPage::showEvent(QShowEvent *)
{
    m_next.start(0);
}

void TimeTravelPage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange && m_head)
        tintHead();
}

void TimeTravelPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_left->isHidden())
        backToResults();
    else if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

/// Elsewhere, Ctrl+Z takes back a write. No key may write from the past.
bool TimeTravelPage::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride || static_cast<QKeyEvent *>(event)->key() != Qt::Key_Z)
        return QWidget::event(event);
    event->accept();
    return true;
}

} // namespace etcdscope
