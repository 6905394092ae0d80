// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/eachchangeview.h"

#include "core/history/folderhistory.h"
#include "core/session/link.h"
#include "ui/keyhistory/historylist.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/rowtable.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/workspace.h"

#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

EachChangeView::EachChangeView(Link &link, QWidget *parent)
    : QWidget(parent)
    , m_link(link)
    , m_list(new HistoryList(link.keys(), HistoryModel::Scope::Folder, this))
    , m_empty(new EmptyView(this))
    , m_emptyNote(new NoteLine(Glyph::Information, QStringLiteral("historyNote"), this))
    , m_effect(new CutLabel(this))
    , m_browse(new QPushButton(tr("Browse Keys Then"), this))
    , m_restore(new QPushButton(tr("Restore…"), this))
{
    m_empty->setObjectName(QStringLiteral("historyEmpty"));
    m_effect->setObjectName(QStringLiteral("historyEffect"));
    m_browse->setObjectName(QStringLiteral("historyTravel"));
    m_restore->setObjectName(QStringLiteral("historyRestore"));
    setButtonRole(*m_restore, ButtonRole::Main);
    auto *const footer = new FrameRow(FrameRow::Kind::Actions, this);
    for (QWidget *const part : QList<QWidget *>{m_effect, m_browse, m_restore})
        footer->parts().addWidget(part, part == m_effect ? 1 : 0);
    m_footer = footer;
    framePage(*this, {.content = m_list, .empty = m_empty, .notes = {m_emptyNote}, .footer = footer});
    m_restore->setVisible(link.keys().store().features().changes);
    setFirstFocus(*this, m_list);

    for (const NoteLine *const note : {m_emptyNote, &m_list->note()})
        connect(note, &NoteLine::linkClicked, this, &EachChangeView::followNote);
    connect(m_empty, &EmptyView::activated, this, &EachChangeView::olderChangesRequested);
    connect(m_list, &HistoryList::chosenChanged, this, &EachChangeView::updateButtons);
    connect(&m_list->table(), &QAbstractItemView::activated, this, [this](const QModelIndex &row) {
        if (const QByteArray key = m_list->model().versionAt(row.row()).key; !key.isEmpty())
            Workspace::lead(this, ToKey{.key = key, .api = m_link.api(), .show = ToKey::Show::History});
    });
    connect(m_browse, &QPushButton::clicked, this, [this] {
        Workspace::lead(this, ToPast{.item = m_folder, .revision = revisionToRestore(), .isFolder = true});
    });
    connect(m_restore, &QPushButton::clicked, this, [this] { emit restoreRequested(revisionToRestore()); });
    connect(
        &link.keys().feed(), &LiveFeed::historyReplaced, this,
        [this] {
            if (m_history)
                start(m_folder, 0);
        },
        Qt::QueuedConnection); // once the feed has begun to load anew
}

EachChangeView::~EachChangeView() = default;

void EachChangeView::start(const QByteArray &folder, qint64 revision)
{
    m_folder = folder;
    m_wanted = revision;
    m_count = 0;
    const std::optional<MemberStatus> &status = m_link.pulse().status();
    m_history = std::make_unique<FolderHistory>(m_link.keys(), folder, status ? status->databaseInUse : 0);
    m_list->model().reset(folder);
    connect(m_history.get(), &FolderHistory::changesReplaced, this, &EachChangeView::replaceRows);
    connect(m_history.get(), &FolderHistory::changesAppended, this, [this](size_t count) {
        m_list->model().addNewer(takeWanted(std::span(m_history->changes()).last(count)));
        showState();
    });
    connect(m_history.get(), &FolderHistory::stateChanged, this, &EachChangeView::showState);
    showState();
}

void EachChangeView::stop()
{
    m_history.reset();
    m_list->model().reset();
    m_count = 0;
}

void EachChangeView::setLimits(qint64 since, const TextFilter &filter)
{
    m_since = since;
    m_filter = filter;
    if (m_history)
        replaceRows();
}

VersionRefs EachChangeView::takeWanted(std::span<const KeyVersion> changes)
{
    VersionRefs wanted;
    wanted.reserve(changes.size());
    for (const KeyVersion &change : changes) {
        if (change.revision > m_since && m_filter.matches(change.key))
            wanted.emplace_back(change);
    }
    m_count += std::ssize(wanted);
    return wanted;
}

void EachChangeView::replaceRows()
{
    m_count = 0;
    m_list->setVersions(takeWanted(m_history->changes()));
    showState();
}

void EachChangeView::chooseWantedRow()
{
    const HistoryModel &model = m_list->model();
    if (m_list->chosenRow() >= 0) // the user was quicker
        m_wanted = -1;
    if (m_wanted < 0 || m_history->isReading())
        return;
    for (int row = 0; row < model.rowCount() && model.versionAt(row).revision >= m_wanted; ++row) {
        if (!model.isHeading(row) && (m_wanted == 0 || model.versionAt(row).revision == m_wanted)) {
            m_list->choose(row);
            m_list->table().doItemsLayout();
            m_list->table().scrollTo(model.index(row, 0), QAbstractItemView::PositionAtCenter);
            m_wanted = -1;
            return;
        }
    }
}

qint64 EachChangeView::startRevision() const
{
    return m_history ? std::max({m_since, m_history->replayedAfter(), m_history->droppedUpTo()}) : 0;
}

/// The revision back to which Read Further goes: the one that the user is after, or five times as far.
qint64 EachChangeView::nextStart() const
{
    constexpr qint64 leastStep = 100;
    const HistorySpan span = m_history->span();
    const qint64 reached = m_history->replayedAfter();
    const qint64 asked = m_since > 0 ? m_since : m_wanted - 1;
    const qint64 step = std::max(4 * (span.newest - reached), leastStep);
    return std::max(span.oldest, asked > 0 && asked < reached ? asked : reached - step);
}

void EachChangeView::followNote()
{
    if (m_history->isReading())
        m_history->stopReading();
    else if (m_history->hasGap() || m_history->span().newest == 0)
        start(m_folder, 0);
    else
        m_history->readBackTo(nextStart());
}

void EachChangeView::showState()
{
    const FolderHistory &history = *m_history;
    const LiveFeed &feed = m_link.keys().feed();
    const StoreFeatures features = m_link.keys().store().features();
    const qint64 oldest = history.span().oldest;
    QStringList notes;
    QString link;
    if (!features.history) {
        notes += tr("The v2 API has no history. These are the changes that this tab has seen.");
    } else if (history.isReading()) {
        notes += tr("Reading the history…");
        link = tr("Stop");
    } else if (history.error() || history.span().newest == 0) {
        notes +=
            tr("The history was not read. %1").arg(history.error() ? errorText(*history.error()) : QString());
        link = tr("Retry");
    } else if (history.hasGap()) {
        notes += tr("Changes may be missing, because the keys had to be loaded again.");
        link = tr("Reload");
    } else if (history.droppedUpTo() > m_since) {
        notes +=
            tr("Only the newest %1 changes are kept. Those up to %2 were dropped.")
                .arg(formatNumber(qint64(FolderHistory::maxChanges)), revisionText(history.droppedUpTo()));
    } else if (history.replayedAfter() > std::max(oldest, m_since)) {
        notes += tr("Changes up to %1 may be missing.").arg(revisionText(history.replayedAfter()));
        if (features.changes)
            notes += tr("Reading back to %1 can delay other clients' writes.").arg(revisionText(nextStart()));
        link = tr("Read Further");
    }
    const bool isCompacted = link.isEmpty() && notes.isEmpty() && oldest > std::max<qint64>(m_since, 1);
    if (isCompacted)
        notes += tr("The history before %1 was compacted.").arg(revisionText(oldest));
    if (history.isEndInDoubt())
        notes += tr("etcd does not confirm that it has sent all changes.");
    if (features.changes && feed.state() != LiveFeed::State::Live)
        notes += tr("The connection is not live, so new changes may be missing.");
    m_list->note().setText(notes.join(u' '), link);
    m_emptyNote->setText(m_count == 0 ? notes.join(u' ') : QString(), link);
    showEmptyState(notes.isEmpty());
    chooseWantedRow();
    updateButtons();
    emit rowsChanged();
}

void EachChangeView::showEmptyState(bool isComplete)
{
    const bool hadFocus = isAncestorOf(window()->focusWidget()) || window()->focusWidget() == this;
    const bool appears = m_count > 0 && m_list->isHidden();
    m_list->setVisible(m_count > 0);
    m_footer->setVisible(m_count > 0 && m_link.keys().store().features().history);
    setFirstFocus(*this, m_count > 0 ? static_cast<QWidget *>(m_list) : m_empty);
    if (appears && hadFocus)
        m_list->setFocus(Qt::OtherFocusReason);
    m_empty->setVisible(m_count == 0);
    if (m_history->isReading())
        return m_empty->setContent(tr("Loading history…"), {});
    const QString title = !m_filter.isEmpty() ? tr("No matching changes")
                          : isComplete        ? tr("No changes")
                                              : tr("No changes found");
    m_empty->setContent(title,
                        m_link.keys().store().features().changes ? tr("New changes appear here.") : QString(),
                        m_since > 0 ? tr("Show Older Changes") : QString());
}

QString EachChangeView::countText() const
{
    return m_count == 0 ? QString() : tr("%Ln change(s)", nullptr, int(m_count));
}

/// For a deletion, people want the state before it.
qint64 EachChangeView::revisionToRestore() const
{
    const HistoryModel &model = m_list->model();
    const int row = m_list->chosenRow();
    if (row < 0)
        return 0;
    return model.versionAt(row).revision -
           (model.versionAt(model.isHeading(row) ? row + 1 : row).isDeletion ? 1 : 0);
}

void EachChangeView::updateButtons()
{
    const qint64 revision = revisionToRestore();
    const bool isStored = m_history && revision > 0 && revision >= m_history->span().oldest;
    m_browse->setEnabled(isStored);
    m_restore->setEnabled(isStored);
    m_effect->setText(revision == 0 ? QString()
                      : isStored    ? tr("Keys as of %1").arg(revisionText(revision))
                                    : tr("Revision %1 was compacted.").arg(formatNumber(revision)));
}

} // namespace etcdscope
