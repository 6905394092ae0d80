// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/replace/replacelist.h"

#include "ui/text/format.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/style/palette.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace etcdscope {

namespace {

constexpr int replaceIndent = 24;

class ReplaceDelegate final : public QStyledItemDelegate
{
public:
    explicit ReplaceDelegate(ReplaceList &list)
        : QStyledItemDelegate(&list)
        , m_list(list)
        , m_model(list.replaceModel())
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        if (option.state.testFlag(QStyle::State_Selected))
            painter->fillRect(option.rect, option.palette.highlight());
        QStyleOptionViewItem item = indented(option, index);
        item.state &= ~(QStyle::State_HasFocus | QStyle::State_Selected | QStyle::State_MouseOver);
        QStyledItemDelegate::paint(painter, item, index);
        initStyleOption(&item, index);
        const QRect area = option.widget->style()
                               ->subElementRect(QStyle::SE_ItemViewItemText, &item, option.widget)
                               .adjusted(3, 0, -12, 0);
        painter->save();
        painter->setClipRect(option.rect);
        if (m_model.matchAt(index.row()) < 0)
            paintKey(*painter, option, area, index.row());
        else
            paintMatch(*painter, option.palette, area, index.row());
        painter->restore();
    }

    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override
    {
        return QStyledItemDelegate::editorEvent(event, model, indented(option, index), index);
    }

private:
    [[nodiscard]] QStyleOptionViewItem indented(QStyleOptionViewItem option, const QModelIndex &index) const
    {
        option.rect.adjust((m_model.matchAt(index.row()) < 0 ? 1 : 2) * replaceIndent, 0, 0, 0);
        return option;
    }

    void paintKey(QPainter &painter, const QStyleOptionViewItem &option, const QRect &area, int row) const
    {
        const KeyMatches &key = m_model.keyAt(row);
        if (!key.skip) {
            QStyleOption arrow = option;
            arrow.rect = QRect(4, area.top(), replaceIndent - 4, area.height());
            arrow.state = QStyle::State_Enabled | QStyle::State_Children;
            arrow.state.setFlag(QStyle::State_Open, m_model.isExpanded(row));
            option.widget->style()->drawPrimitive(QStyle::PE_IndicatorBranch, &arrow, &painter,
                                                  option.widget);
        }
        painter.setPen(toneText(option.palette, Tone::Muted));
        const QString note = option.fontMetrics.elidedText(key.skip ? ReplaceModel::skipReason(key)
                                                                    : formatNumber(key.matches.size()),
                                                           Qt::ElideRight, area.width() / 2);
        painter.drawText(area, Qt::AlignRight | Qt::AlignVCenter, note);
        painter.setFont(monospaceFont());
        painter.setPen(option.palette.color(QPalette::Text));
        const int width = area.width() - option.fontMetrics.horizontalAdvance(note) - 12;
        const QString name = listedName(key.write.key);
        const QFontMetrics metrics = painter.fontMetrics();
        painter.drawText(area, Qt::AlignVCenter,
                         metrics.horizontalAdvance(name) <= width
                             ? name
                             : elideApart(name, namesOnScreen(), metrics, width));
    }

    [[nodiscard]] QStringList namesOnScreen() const
    {
        QStringList names;
        const int bottom = m_list.rowAt(m_list.viewport()->height() - 1);
        const int last = bottom < 0 ? m_model.rowCount() - 1 : bottom;
        for (int row = std::max(m_list.rowAt(0), 0); row <= last; ++row) {
            if (m_model.matchAt(row) < 0)
                names += listedName(m_model.keyAt(row).write.key);
        }
        return names;
    }

    void paintMatch(QPainter &painter, const QPalette &palette, QRectF area, int row) const
    {
        const auto draw = [&](const QString &text, Tone tone) {
            QFont font = monospaceFont();
            font.setStrikeOut(tone == Tone::Removed);
            painter.setFont(font);
            area.setWidth(QFontMetricsF(font).horizontalAdvance(text));
            if (tone != Tone::Muted)
                painter.fillRect(area.adjusted(0, 3, 0, -3), toneEmphasis(palette, tone));
            painter.setPen(tone == Tone::Muted ? toneText(palette, tone) : palette.color(QPalette::Text));
            painter.drawText(area, Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip, text);
            area.moveLeft(area.right());
        };
        const KeyMatches::Match &match = m_model.keyAt(row).matches[m_model.matchAt(row)];
        const ReplaceModel::Excerpt excerpt = m_model.excerptAt(row);
        draw(QString::number(match.line).rightJustified(3) + QLatin1String(":  ") + excerpt.before,
             Tone::Muted);
        draw(excerpt.matched, match.isChecked ? Tone::Removed : Tone::Warning);
        if (match.isChecked)
            draw(excerpt.replacement, Tone::Added);
        draw(excerpt.after, Tone::Muted);
    }

    const ReplaceList &m_list;
    const ReplaceModel &m_model;
};

} // namespace

ReplaceList::ReplaceList(const QString &name, const QString &label, QWidget *parent)
    : QTableView(parent)
    , m_model(new ReplaceModel(this))
{
    setObjectName(name);
    setAccessibleName(label);
    setModel(m_model);
    setItemDelegate(new ReplaceDelegate(*this));
    setLayoutDirection(Qt::LeftToRight);
    setFrameShape(QFrame::NoFrame);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setSelectionMode(SingleSelection);
    setSelectionBehavior(SelectRows);
    horizontalHeader()->hide();
    horizontalHeader()->setStretchLastSection(true);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(1);
    verticalHeader()->setDefaultSectionSize(listRowHeight(fontMetrics()));
}

void ReplaceList::keyPressEvent(QKeyEvent *event)
{
    const int row = currentIndex().row();
    const int key = event->key();
    if (row >= 0 && (key == Qt::Key_Left || key == Qt::Key_Right)) {
        const int match = m_model->matchAt(row);
        if (match < 0)
            m_model->setExpanded(row, key == Qt::Key_Right);
        else if (key == Qt::Key_Left)
            setCurrentIndex(m_model->index(row - match - 1));
    } else if (key == Qt::Key_Home || key == Qt::Key_End) {
        setCurrentIndex(m_model->index(key == Qt::Key_Home ? 0 : m_model->rowCount() - 1));
    } else {
        QTableView::keyPressEvent(event);
    }
}

void ReplaceList::mousePressEvent(QMouseEvent *event)
{
    QTableView::mousePressEvent(event);
    const int row = rowAt(event->pos().y());
    if (row >= 0 && event->pos().x() < replaceIndent && m_model->matchAt(row) < 0)
        m_model->setExpanded(row, !m_model->isExpanded(row));
}

} // namespace etcdscope
