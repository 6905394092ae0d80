// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/maintenance/spacepage.h"

#include "core/session/link.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/format.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/errortext.h"
#include "ui/workspace/keytext.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QButtonGroup>
#include <QLabel>
#include <QPushButton>

#include <utility>
#include <vector>

namespace etcdscope {

namespace {

const QByteArray restRow = QByteArrayLiteral("=");

} // namespace

SpacePage::SpacePage(Link &link, QAction *back)
    : ToolPage(QStringLiteral("space"), back)
    , m_link(link)
    , m_scan(link.keys().store(), link.keys().index(), RangeScan::Consistency::OnePosition)
    , m_usage(link.keys().index().separator())
    , m_progress(addProgress())
    , m_views(new QButtonGroup(this))
{
    buildTools();
    m_list = new GroupedList({{tr("Name")},
                              {tr("Size"), 12, false, true},
                              {tr("Share"), 20},
                              {tr("Keys"), 13, false, true},
                              {tr("Writes"), 15, false, true}},
                             GroupedList::Lines::One, std::bind_front(&SpacePage::cell, this), this);
    m_list->setObjectName(QStringLiteral("spaceList"));
    m_list->setAccessibleName(tr("What takes the space?"));
    body().addWidget(m_list, 1);
    setFirstFocus(*this, m_list);
    m_show = addButton(tr("Show in Keys"), "spaceShow", [this] { showInKeys(); });
    m_again = addButton(tr("Count Again"), "spaceAgain", [this] { count(); });
    m_stop = addButton(tr("Stop"), "spaceStop", [this] {
        m_scan.stop();
        refresh();
    });

    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &SpacePage::refresh);
    connect(&m_scan, &RangeScan::received, this, [this](const EntryBatch &batch) {
        m_usage.add(batch);
        if (!m_soon.isActive())
            m_soon.start(250);
    });
    connect(&m_scan, &RangeScan::finished, this, [this](const std::optional<Error> &error) {
        m_error = error;
        m_isComplete = !error;
        refresh();
    });
    connect(m_list, &GroupedList::chosen, this, [this] { m_show->setEnabled(true); });
    connect(m_list, &GroupedList::activated, this, [this] {
        isFolder(m_list->current().mid(1)) ? openFolder(m_list->current().mid(1)) : showInKeys();
    });
}

void SpacePage::buildTools()
{
    auto *const tools = new FrameRow(FrameRow::Kind::Tools, this);
    m_up = new QPushButton(tr("&Up"), tools);
    m_up->setObjectName(QStringLiteral("spaceUp"));
    m_place = new CutLabel(tools);
    m_place->setFont(monospaceFont());
    tools->parts().addLayout(newSegments(*m_views,
                                         {{tr("Folders"), "spaceFolders"},
                                          {tr("Largest Keys"), "spaceLargest"},
                                          {tr("Most Written"), "spaceWritten"}},
                                         tools));
    tools->parts().addWidget(m_up);
    tools->parts().addWidget(m_place, 1);
    body().addWidget(tools);
    connect(m_views, &QButtonGroup::idToggled, this, &SpacePage::refresh);
    connect(m_up, &QPushButton::clicked, this, [this] { openFolder(m_usage.parentOf(m_folder)); });
}

void SpacePage::count()
{
    if (isCounting())
        return;
    m_usage = SpaceUsage(m_link.keys().index().separator());
    m_error.reset();
    m_isComplete = false;
    m_hasAllKeys = m_link.keys().feed().ranges().covers(KeyRange::all());
    m_scan.start(m_link.keys().feed().ranges());
    refresh();
}

bool SpacePage::isFolder(const QByteArray &name) const
{
    return m_views->checkedId() == Folders && name.endsWith(m_link.keys().index().separator());
}

void SpacePage::openFolder(const QByteArray &prefix)
{
    const QByteArray former = std::exchange(m_folder, prefix);
    m_list->setFocus(Qt::OtherFocusReason);
    refresh();
    if (!m_list->select('+' + former))
        m_list->setCurrentIndex(m_list->model()->index(0, 0));
}

void SpacePage::showInKeys()
{
    Workspace::lead(this, {"keys", m_rows.value(m_list->current()).name});
}

void SpacePage::refresh()
{
    const int view = m_views->checkedId();
    SpaceUsage::Item rest = m_usage.folder(m_folder);
    std::vector<QByteArray> ids;
    m_rows.clear();
    std::vector<SpaceUsage::Item> items = view == Folders   ? m_usage.foldersIn(m_folder, 500)
                                          : view == Largest ? m_usage.largest()
                                                            : m_usage.mostWritten();
    if (view == Folders) {
        std::ranges::copy_if(m_usage.largest(), std::back_inserter(items),
                             [this](const SpaceUsage::Item &key) {
                                 return !isFolder(key.name) && m_usage.parentOf(key.name) == m_folder;
                             });
        std::ranges::stable_sort(items, std::greater(), &SpaceUsage::Item::bytes);
    }
    for (const SpaceUsage::Item &item : items) {
        m_rows[ids.emplace_back('+' + item.name)] = item;
        rest.add({{}, -item.bytes, -item.keys, -item.writes});
    }
    if (view == Folders && rest.keys > 0)
        m_rows[ids.emplace_back(restRow)] = rest;
    m_list->setRows(std::move(ids));

    say(tr("What takes the space?"), explanation());
    m_place->setText(view == Folders ? shortName(m_folder) : QString());
    m_up->setVisible(view == Folders && !m_folder.isEmpty());
    m_progress->setValue(int(
        std::min<qint64>(m_usage.folder({}).keys * 1'000 / (m_link.keys().index().keyCount() + 1), 1'000)));
    m_progress->setVisible(isCounting());
    m_stop->setEnabled(isCounting());
    m_again->setEnabled(!isCounting());
    m_show->setEnabled(!m_list->current().isEmpty());
}

QString SpacePage::explanation() const
{
    const SpaceUsage::Item all = m_usage.folder({});
    const QString sum = tr("%1 in %2").arg(formatSize(all.bytes), keysText(all.keys));
    if (isCounting())
        return tr("Reading every value. So far: %1.").arg(sum);
    if (!m_isComplete)
        return tr("Stopped after %1, so the figures are incomplete. %2")
            .arg(sum, m_error ? errorSentence(*m_error) : QString());
    QString text =
        tr("At revision %1, names and values take %2.").arg(formatNumber(m_scan.position().value), sum) +
        u' ';
    if (!m_hasAllKeys)
        text += tr("Only the keys that this tab shows are counted.");
    else if (const auto &status = m_link.pulse().status(); status || m_link.snapshot())
        text += tr("The database file takes %1. It also holds older revisions, free pages and etcd's own "
                   "bookkeeping.")
                    .arg(formatSize(status ? status->databaseSize : m_link.snapshot()->facts().fileSize));
    return text + u' ' + tr("Writes count from the creation of each key.");
}

ListCell SpacePage::cell(const QByteArray &id, int column) const
{
    const SpaceUsage::Item item = m_rows.value(id);
    const int view = m_views->checkedId();
    if (column == 0 && id == restRow)
        return {.text = tr("Other keys in this folder"),
                .toolTip = tr("The keys of this folder itself, and folders that are too small to be listed"),
                .tone = Tone::Muted};
    if (column == 0)
        return {.text = shortName(item.name),
                .glyph = isFolder(item.name) ? std::optional(Glyph::Folder) : std::nullopt,
                .isFixed = true};
    if (column != 2)
        return {column == 1 ? formatSize(item.bytes) : formatNumber(column == 3 ? item.keys : item.writes)};
    const auto figure = view == MostWritten ? &SpaceUsage::Item::writes : &SpaceUsage::Item::bytes;
    const double share =
        double(item.*figure) /
        double(std::max<qint64>(m_usage.folder(view == Folders ? m_folder : QByteArray()).*figure, 1));
    return {.text = tr("%1 %").arg(qRound(share * 100)), .span = ListCell::Span{.end = share}};
}

} // namespace etcdscope
