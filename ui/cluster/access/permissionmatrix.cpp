// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/permissionmatrix.h"

#include "ui/cluster/access/accesstext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"

#include <QAbstractItemView>
#include <QColor>
#include <QFrame>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QPalette>
#include <QPen>
#include <QRect>
#include <QRectF>
#include <QSize>
#include <QStyle>
#include <QStyleOptionButton>
#include <QStyleOptionViewItem>
#include <QStyledItemDelegate>
#include <QTableView>

#include <algorithm>

namespace etcdscope {

namespace {

/// Each range once, in byte order. Those of the roles `first` come before the others.
std::vector<KeyRange> namedRanges(const Accounts &accounts, const QByteArrayList &first)
{
    using Ranges = std::map<std::tuple<QByteArray, KeyRange::Extent, QByteArray>, bool>;
    Ranges isEarly;
    for (const auto &role : accounts.roles) {
        for (const Permission &one : accounts.permissionsOf(role.first))
            isEarly[{one.range.begin, one.range.extent, one.range.end}] |= first.contains(role.first);
    }
    std::vector<KeyRange> ranges;
    for (const bool wanted : {true, false}) {
        for (const auto &[range, early] : isEarly) {
            if (early == wanted)
                ranges.push_back({std::get<0>(range), std::get<2>(range), std::get<1>(range)});
        }
    }
    return ranges;
}

class MatrixDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QPalette &palette = option.palette;
        const QColor accent = toneText(palette, Tone::Information);
        const auto centred = [&option](const QSize &size) {
            return QStyle::alignedRect(option.direction, Qt::AlignCenter, size, option.rect);
        };
        painter->save();
        if (index.data(PermissionMatrix::IsOwnRole).toBool())
            painter->fillRect(option.rect, toneBackground(palette, Tone::Information));
        painter->setPen(palette.color(QPalette::Midlight)); // the same lines as beside the keys
        painter->drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
        if (option.state & QStyle::State_HasFocus) {
            painter->setPen(QPen(accent, 2));
            painter->drawRect(option.rect.adjusted(1, 1, -1, -1));
        }
        if (const QVariant tick = index.data(Qt::CheckStateRole); tick.isValid()) {
            QStyleOptionButton box;
            box.palette = palette;
            box.rect = centred({14, 14});
            box.state =
                QStyle::State_Enabled | (tick.toInt() == Qt::Checked ? QStyle::State_On : QStyle::State_Off);
            option.widget->style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, option.widget);
        } else if (const QString text = index.data().toString(); !text.isEmpty()) {
            const bool decides = index.data(PermissionMatrix::DecidesRole).toBool();
            const QRect chip = centred(option.fontMetrics.size(0, text) + QSize(12, 3));
            painter->setRenderHint(QPainter::Antialiasing);
            painter->setPen(decides ? accent : palette.color(QPalette::Mid));
            painter->setBrush(decides ? accent : palette.color(QPalette::Base));
            painter->drawRoundedRect(QRectF(chip).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
            painter->setPen(palette.color(decides ? QPalette::Base : QPalette::Text));
            drawInOwnDirection(*painter, chip, Qt::AlignCenter, text);
        }
        painter->restore();
    }
};

/// The column of keys. The key stands out from the words after it.
class RangeHeader final : public QHeaderView
{
public:
    explicit RangeHeader(QWidget *parent)
        : QHeaderView(Qt::Vertical, parent)
    {
        viewport()->setBackgroundRole(QPalette::Base);
    }

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QHeaderView::paintEvent(event);
        // The style fills the room below the last row like a header.
        QPainter(viewport())
            .fillRect(viewport()->rect().adjusted(0, length() - offset(), 0, 0), palette().base());
    }
    void paintSection(QPainter *painter, const QRect &rect, int row) const override
    {
        const auto told = [&](int role) { return model()->headerData(row, Qt::Vertical, role); };
        const auto placed = [&](const QRect &part) {
            return QStyle::visualRect(layoutDirection(), rect, part);
        };
        painter->fillRect(rect, palette().midlight());
        painter->fillRect(placed(rect.adjusted(0, 0, -1, -1)), palette().base());
        QRect rest = rect.adjusted(16, 0, -6, -1);
        if (const auto sign = told(Qt::DecorationRole).value<QIcon>(); !sign.isNull()) {
            rest.setRight(rest.right() - 18);
            sign.paint(painter, placed({rest.right() + 2, rest.center().y() - 7, 16, 16}));
        }
        const auto write = [&](const QString &text, int room) {
            const QString cut = painter->fontMetrics().elidedText(text, Qt::ElideMiddle, room);
            drawInOwnDirection(*painter, placed(rest), Qt::AlignVCenter | Qt::TextSingleLine, cut);
            rest.setLeft(rest.left() + painter->fontMetrics().horizontalAdvance(cut) + 2);
        };
        QString words = told(Qt::DisplayRole).toString();
        painter->setPen(palette().color(QPalette::Text));
        if (const QString key = told(PermissionMatrix::FirstKeyRole).toString();
            !key.isEmpty() && words.startsWith(key)) {
            words.remove(0, key.size());
            painter->setFont(monospaceFont());
            write(key,
                  std::max(rest.width() - fontMetrics().horizontalAdvance(words) - 4, rest.width() * 2 / 5));
            painter->setPen(toneText(palette(), Tone::Muted));
        }
        painter->setFont(font());
        write(words, rest.width());
    }
};

class MatrixView final : public QTableView
{
public:
    using QTableView::QTableView;

protected:
    void updateGeometries() override
    {
        const int digit = fontMetrics().horizontalAdvance(u'0');
        verticalHeader()->setFixedWidth(std::min(40 * digit, width() * 2 / 5));
        horizontalHeader()->setFixedHeight(FrameRow::heightOf(FrameRow::Kind::Section, fontMetrics()));
        QTableView::updateGeometries();
    }

    void keyPressEvent(QKeyEvent *event) override
    {
        if (event->key() == Qt::Key_Space && currentIndex().isValid())
            emit activated(currentIndex());
        else
            QTableView::keyPressEvent(event);
    }
};

} // namespace

void PermissionMatrix::arrange(const Account &selected, bool byRole)
{
    const Accounts &accounts = m_realm.accounts();
    m_own = byRole            ? selected.rolesIn(accounts)
            : selected.isRole ? accounts.usersOf(selected.name)
                              : QByteArrayList{selected.name};
    m_rights.clear();
    const bool isWide = (byRole ? accounts.roles.size() : accounts.users.size()) > 8;
    QByteArrayList names = isWide ? m_own : QByteArrayList();
    const auto addNames = [&](const auto &all) {
        for (const auto &one : all) {
            if (!isWide || !std::binary_search(m_own.cbegin(), m_own.cend(), one.first))
                names += one.first;
        }
    };
    byRole ? addNames(accounts.roles) : addNames(accounts.users);
    std::vector<KeyRange> ranges =
        namedRanges(accounts, isWide ? selected.rolesIn(accounts) : QByteArrayList());
    if (selected == m_selected && byRole == m_byRole && names == m_names && ranges == m_ranges)
        return setReasons(m_reasons);
    beginResetModel();
    m_selected = selected;
    m_byRole = byRole;
    m_names = names;
    m_ranges = std::move(ranges);
    endResetModel();
}

void PermissionMatrix::setReasons(const std::vector<AccessVerdict::Reason> &reasons)
{
    m_reasons = reasons;
    if (rowCount() == 0 || columnCount() == 0)
        return;
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    // A view measures every cell of a changed block. So it is told that the layout has changed, and paints
    // what it shows.
    emit layoutAboutToBeChanged();
    emit layoutChanged();
}

QModelIndex PermissionMatrix::firstDeciding() const
{
    if (m_reasons.empty() || !m_byRole)
        return {};
    return index(int(std::ranges::find(m_ranges, m_reasons[0].range) - m_ranges.begin()) + hasTicks(),
                 int(m_names.indexOf(m_reasons[0].role)));
}

/// A role shows its permission for exactly this range. A user shows what it may do with all of the range.
QString PermissionMatrix::usesOf(const QByteArray &name, const KeyRange &range) const
{
    const Accounts &accounts = m_realm.accounts();
    if (m_byRole) {
        const Permission one = accounts.permissionOf(name, range);
        return AccessText::uses(one.reads, one.writes);
    }
    const auto [rights, isNew] = m_rights.try_emplace(name);
    if (isNew)
        rights->second = accounts.rightsOf(accounts.rolesOf(name));
    return range.isEmpty() ? QString()
                           : AccessText::uses(rights->second.readable.covers(range),
                                              rights->second.writable.covers(range));
}

QVariant PermissionMatrix::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const QByteArray &name = m_names[index.column()];
    const KeyRange *const range = rangeAt(index.row());
    const bool isOwn = m_own.contains(name);
    switch (role) {
    case IsOwnRole:
        return isOwn;
    case Qt::CheckStateRole:
        return range ? QVariant() : QVariant(int(isOwn ? Qt::Checked : Qt::Unchecked));
    case Qt::DisplayRole:
        return range ? usesOf(name, *range) : QString();
    case Qt::AccessibleTextRole: {
        const QString value = range ? usesOf(name, *range) : isOwn ? tr("yes") : tr("no");
        return tr("%1, %2: %3")
            .arg(shortName(name), headerData(index.row(), Qt::Vertical, Qt::DisplayRole).toString(),
                 value.isEmpty() ? tr("nothing") : value);
    }
    case DecidesRole:
        return range && isOwn && std::ranges::any_of(m_reasons, [&](const AccessVerdict::Reason &one) {
                   return one.range == *range && (!m_byRole || one.role == name);
               });
    default:
        return {};
    }
}

QVariant PermissionMatrix::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (section < 0 || section >= (orientation == Qt::Horizontal ? columnCount() : rowCount()))
        return {};
    const KeyRange *const range = orientation == Qt::Vertical ? rangeAt(section) : nullptr;
    const auto pitfall = [&] { return range ? AccessText::pitfall(*range, m_realm.separator()) : QString(); };
    switch (role) {
    case Qt::DisplayRole:
        if (orientation == Qt::Horizontal)
            return shortName(m_names[section]);
        return range ? AccessText::range(*range)
                     : (m_byRole ? tr("%1 has this role") : tr("has the role %1"))
                           .arg(shortName(m_selected.name));
    case Qt::ToolTipRole:
        return plainToolTip(
            QString(headerData(section, orientation, Qt::DisplayRole).toString() + u'\n' + pitfall())
                .trimmed());
    case FirstKeyRole:
        return range ? shortName(range->begin) : QString();
    case Qt::DecorationRole:
        return pitfall().isEmpty() ? QVariant() : QVariant(glyphIcon(Glyph::Warning));
    default:
        return {};
    }
}

QTableView *newMatrixView(PermissionMatrix &matrix, QWidget *parent)
{
    auto *const view = new MatrixView(parent);
    view->setVerticalHeader(new RangeHeader(view));
    view->setModel(&matrix);
    view->setItemDelegate(new MatrixDelegate(view));
    view->setFrameShape(QFrame::NoFrame);
    view->setSelectionMode(QAbstractItemView::NoSelection);
    view->setTabKeyNavigation(false);
    view->setCornerButtonEnabled(false);
    view->setShowGrid(false);
    view->horizontalHeader()->setDefaultSectionSize(14 * view->fontMetrics().horizontalAdvance(u'0'));
    view->verticalHeader()->setDefaultSectionSize(fieldHeight(view->fontMetrics()));
    view->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    for (QHeaderView *header : {view->horizontalHeader(), view->verticalHeader()}) {
        header->setSectionsClickable(false);
        header->setTextElideMode(Qt::ElideMiddle);
    }
    explainFixedOrder(*view->horizontalHeader(),
                      PermissionMatrix::tr("These rows are always in the order of their keys."));
    return view;
}

} // namespace etcdscope
