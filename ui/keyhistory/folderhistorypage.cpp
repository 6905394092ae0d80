// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/folderhistorypage.h"

#include "core/session/link.h"
#include "ui/keyhistory/eachchangeview.h"
#include "ui/keyhistory/historylist.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/filterfield.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/rowtable.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/locationrow.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/workspace.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QSet>
#include <QShortcut>
#include <QSignalBlocker>
#include <QToolButton>

#include <utility>

namespace etcdscope {

using View = ToFolderHistory::View;

FolderHistoryPage::FolderHistoryPage(Link &link, const SummaryView::Sources &sources,
                                     const CommandPlaces &actions, QWidget *parent)
    : QWidget(parent)
    , m_link(link)
    , m_views(new QButtonGroup(this))
    , m_title(new KeyLabel(this))
    , m_allKeys(new QPushButton(tr("All Keys"), this))
    , m_facts(new FactsLabel(this))
    , m_chooser(new BaselineChooser(sources.keys, sources.visits, sources.openTabs, this))
    , m_filter(new FilterField(this))
    , m_message(new MessageBar(this))
    , m_changes(new EachChangeView(link, this))
    , m_summary(new SummaryView(sources, *m_chooser, this))
{
    setObjectName(QStringLiteral("folderHistoryPage"));
    buildLayout(actions);
    connectParts();
}

void FolderHistoryPage::buildLayout(const CommandPlaces &actions)
{
    const bool hasHistory = m_link.keys().store().features().history;
    m_title->setObjectName(QStringLiteral("historyFolder"));
    m_title->setSeparator(m_link.keys().index().separator());
    m_title->linkFolders();
    m_allKeys->setObjectName(QStringLiteral("sinceAllKeys"));
    setButtonRole(*m_allKeys, ButtonRole::Link);
    m_facts->setObjectName(QStringLiteral("historyFacts"));
    FrameRow *const header = newLocationRow(actions, this);
    QHBoxLayout &head = header->parts();
    for (QWidget *const part : QList<QWidget *>{m_title, m_facts, m_allKeys})
        head.addWidget(part, part == m_facts ? 1 : 0);
    head.addLayout(newSegments(
        *m_views, {{tr("Each Change"), "historyEachChange"}, {tr("Summary"), "historySummary"}}, this));
    for (QAbstractButton *const button : m_views->buttons())
        button->setVisible(hasHistory);
    QToolButton *const history = newPressedHistoryButton(actions, this);
    connect(history, &QToolButton::clicked, this, &FolderHistoryPage::left);
    head.addWidget(history);

    m_filter->setObjectName(QStringLiteral("sinceFilter"));
    m_filter->setPlaceholderText(tr("Filter keys"));
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_reading = ReadingLine::forPlainField(*m_filter, this);
    m_message->setObjectName(QStringLiteral("sinceMessage"));
    auto *const choices = new FrameRow(FrameRow::Kind::Head, this);
    choices->parts().addWidget(m_chooser);
    choices->parts().addWidget(m_filter, 1);
    m_chooser->setVisible(hasHistory);
    QWidget *const content = newPane({.header = choices,
                                      .facts = m_reading,
                                      .content = m_changes,
                                      .empty = m_summary,
                                      .notes = {m_message}},
                                     this);
    framePage(*this, {.header = header, .content = content});
    orderTabsByLayout(*this);
}

void FolderHistoryPage::connectParts()
{
    const auto showFolder = [this](const QByteArray &folder) {
        Workspace::lead(this, ToFolderHistory{.folder = folder, .api = m_link.api(), .keepsChoices = true});
    };
    connect(m_title, &KeyLabel::folderClicked, this, showFolder);
    connect(m_allKeys, &QPushButton::clicked, this, [showFolder] { showFolder({}); });
    connect(m_views, &QButtonGroup::idClicked, this, [this](int id) {
        // Without a visit to compare with, the Summary is that of the listed changes.
        if (View(id) == View::Summary && m_chooser->baseline().isEmpty() && !m_chooser->hasVisit())
            m_chooser->chooseRevision(m_changes->startRevision());
        showView(View(id));
    });
    connect(m_chooser, &BaselineChooser::changed, this, &FolderHistoryPage::applyBaseline);
    connect(m_chooser, &BaselineChooser::messageRequested, this, [this](const QString &text, bool isProblem) {
        m_message->showMessage(isProblem ? Severity::Warning : Severity::Note, text);
    });
    connect(m_summary, &SummaryView::messageRequested, this,
            [this](const QString &text) { m_message->showMessage(Severity::Warning, text); });
    connect(m_summary, &SummaryView::eachChangeRequested, this, [this] {
        showView(View::EachChange);
        setFocus(Qt::OtherFocusReason);
    });
    connect(m_summary, &SummaryView::rowsChanged, this, &FolderHistoryPage::updateFacts);
    connect(m_changes, &EachChangeView::rowsChanged, this, &FolderHistoryPage::updateFacts);
    connect(m_changes, &EachChangeView::olderChangesRequested, this,
            [this] { m_chooser->chooseRevision(0); });
    connect(m_changes, &EachChangeView::restoreRequested, this, [this](qint64 revision) {
        restore(revision, selectedKeys(1).value(0));
        setFocus(Qt::OtherFocusReason);
    });
    for (const RowTable *const table : {&m_changes->list().table(), &m_summary->table()}) {
        connect(table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &FolderHistoryPage::selectionChanged);
        connect(table->model(), &QAbstractItemModel::modelReset, this, &FolderHistoryPage::selectionChanged,
                Qt::QueuedConnection);
    }

    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, &FolderHistoryPage::applyFilter);
    for (const auto signal : {&FilterField::listRequested, &FilterField::left})
        connect(m_filter, signal, this, [this] { setFocus(Qt::OtherFocusReason); });
    setProperty(FilterField::takesFindProperty, true);
    auto *const find = new QShortcut(QKeySequence::Find, this);
    find->setContext(Qt::WidgetWithChildrenShortcut);
    connect(find, &QShortcut::activated, this, [this] { m_filter->setFocus(Qt::ShortcutFocusReason); });
}

void FolderHistoryPage::present(const ToFolderHistory &destination)
{
    leave();
    m_folder = destination.folder;
    if (destination.keepsChoices)
        return resume(m_folder);
    const bool filters = destination.view == View::EachChange && destination.key != m_folder;
    m_filter->setText(filters ? QString::fromUtf8(destination.key) : QString());
    m_chooser->chooseRevision(0);
    m_summary->selectWhenListed({}, false);
    m_views->button(int(destination.view))->setChecked(true);
    if (destination.view == View::EachChange)
        m_wantedRevision = destination.revision;
    else if (destination.revision > 0)
        restore(destination.revision, destination.key);
    resume(m_folder);
}

void FolderHistoryPage::resume(const QByteArray &folder)
{
    if (folder != m_folder)
        return present({.folder = folder});
    if (std::exchange(m_isActive, true))
        return;
    m_title->setKey(m_folder);
    m_title->setVisible(!m_folder.isEmpty());
    m_allKeys->setVisible(!m_folder.isEmpty());
    showView(View(m_views->checkedId()));
}

void FolderHistoryPage::leave()
{
    m_isActive = false;
    m_changes->stop();
    m_summary->stop();
}

void FolderHistoryPage::restore(qint64 revision, const QByteArray &key)
{
    m_summary->selectWhenListed(key, true);
    m_chooser->chooseRevision(revision);
    showView(View::Summary);
}

bool FolderHistoryPage::showsSummary() const
{
    return View(m_views->checkedId()) == View::Summary;
}

void FolderHistoryPage::showView(View view)
{
    m_views->button(int(view))->setChecked(true);
    if (!m_isActive)
        return;
    QWidget *const shown = showsSummary() ? static_cast<QWidget *>(m_summary) : m_changes;
    shown->show();
    setFirstFocus(*this, shown);
    (showsSummary() ? static_cast<QWidget *>(m_changes) : m_summary)->hide();
    const QSignalBlocker quiet(m_chooser);
    m_chooser->setDefaultsToLastVisit(showsSummary());
    if (!showsSummary() && !m_chooser->baseline().visit.isComparable()) // a file has no single changes
        m_chooser->chooseRevision(0);
    applyBaseline();
}

void FolderHistoryPage::applyBaseline()
{
    if (!m_isActive)
        return;
    m_message->dismiss();
    const Baseline &since = m_chooser->baseline();
    if (!showsSummary() && !since.isEmpty() && !since.visit.isComparable())
        return showView(View::Summary); // it compares with a file, or says why it cannot
    if (showsSummary()) {
        m_summary->compare(m_folder);
    } else {
        m_summary->stop();
        m_changes->setLimits(since.visit.revision, m_reading->filter());
        if (!m_changes->isStarted())
            m_changes->start(m_folder, std::exchange(m_wantedRevision, 0));
        if (!since.caveat.isEmpty())
            m_message->showMessage(Severity::Note, since.caveat);
    }
    updateFacts();
    emit selectionChanged();
}

void FolderHistoryPage::applyFilter()
{
    m_summary->setFilter(m_reading->filter());
    if (!showsSummary())
        m_changes->setLimits(m_chooser->baseline().visit.revision, m_reading->filter());
}

void FolderHistoryPage::updateFacts()
{
    QStringList parts{m_folder.isEmpty() ? tr("All keys") : QString(),
                      showsSummary() ? QString() : m_changes->countText()};
    if (!m_chooser->baseline().isEmpty())
        parts += tr("since %1").arg(m_chooser->baselineText());
    parts.removeAll(QString());
    m_facts->setSentence(parts.join(QStringLiteral(" · ")));
    m_reading->reportMatches(showsSummary() ? m_summary->table().model()->rowCount() > 0
                                            : m_changes->list().model().rowCount() > 0);
}

QByteArrayList FolderHistoryPage::selectedKeys(qsizetype limit) const
{
    if (showsSummary())
        return m_summary->selectedKeys(limit);
    const HistoryModel &model = m_changes->list().model();
    QByteArrayList keys;
    QSet<QByteArray> seen;
    for (const int selected : m_changes->list().selectedRows(model.rowCount())) {
        const int last = selected + (model.isHeading(selected) ? int(model.versionAt(selected).version) : 0);
        for (int row = selected; row <= last && keys.size() < limit; ++row) {
            if (const QByteArray &key = model.versionAt(row).key; !key.isEmpty() && !seen.contains(key))
                keys += *seen.insert(key);
        }
    }
    return keys;
}

void FolderHistoryPage::clearSelection()
{
    m_changes->list().table().clearSelection();
    m_summary->table().clearSelection();
}

void FolderHistoryPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
