// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/manifestview.h"

#include "core/values/content/secrets/secret.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/linerow.h"
#include "ui/widgets/editor/spacedtextedit.h"
#include "ui/widgets/editor/syntaxcolours.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractListModel>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QTextLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

IndexedLines::IndexedLines(QByteArray bytes)
    : text(std::move(bytes))
    , starts{0}
{
    while (starts.back() < text.size()) {
        const qsizetype lineEnd = text.indexOf('\n', starts.back());
        const qsizetype next = lineEnd < 0 ? text.size() : lineEnd + 1;
        longest = std::max(longest, next - starts.back());
        starts.push_back(next);
    }
}

QByteArrayView IndexedLines::lines(qsizetype first, qsizetype count) const
{
    return QByteArrayView(text).first(starts[size_t(first + count)]).sliced(starts[size_t(first)]);
}

class ManifestLineModel final : public QAbstractListModel
{
public:
    using QAbstractListModel::QAbstractListModel;

    void setText(const std::shared_ptr<const IndexedLines> &text)
    {
        beginResetModel();
        m_text = text;
        endResetModel();
    }
    [[nodiscard]] const IndexedLines *text() const { return m_text.get(); }

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return m_text && !parent.isValid() ? int(m_text->count()) : 0;
    }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::AccessibleTextRole))
            return {};
        return lineRow(m_text->lines(index.row(), 1), {}, RowKind::Plain).text;
    }

private:
    std::shared_ptr<const IndexedLines> m_text;
};

namespace {

constexpr int manifestTextGap = 8;

int manifestGutterWidth(const QFontMetrics &font, const QAbstractItemModel &lines)
{
    const auto digits = int(std::max<qsizetype>(QString::number(lines.rowCount()).size(), 3));
    return digits * font.horizontalAdvance(u'0') + 22;
}

class ManifestLineDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        QTextLayout line(index.data().toString(), option.font);
        if (isSelected) {
            painter->fillRect(option.rect, option.palette.highlight());
        } else {
            SyntaxColours colours;
            colours.setPalette(option.palette);
            line.setFormats(colours.ofLine(line.text(), TextSyntax::Yaml));
        }
        line.beginLayout();
        line.createLine();
        line.endLayout();
        painter->setPen(option.palette.color(isSelected ? QPalette::HighlightedText : QPalette::Text));
        const int indent = manifestGutterWidth(option.fontMetrics, *index.model()) + manifestTextGap;
        const int margin = (option.rect.height() - option.fontMetrics.height()) / 2;
        line.draw(painter, QPoint(option.rect.left() + indent, option.rect.top() + margin));
    }
};

} // namespace

ManifestView::ManifestView(QWidget *parent)
    : QTableView(parent)
    , m_model(new ManifestLineModel(this))
{
    setObjectName(QStringLiteral("namespacePreview"));
    setAccessibleName(tr("File preview"));
    setLayoutDirection(Qt::LeftToRight);
    setFont(monospaceFont());
    setFrameShape(QFrame::NoFrame);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setSelectionMode(ContiguousSelection);
    setSelectionBehavior(SelectRows);
    setHorizontalScrollMode(ScrollPerPixel);
    setVerticalScrollMode(ScrollPerItem);
    horizontalHeader()->hide();
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(1);
    verticalHeader()->setDefaultSectionSize(textLineHeight(fontMetrics()));
    setModel(m_model);
    setItemDelegate(new ManifestLineDelegate(this));
    // Repaint everything when scrolling sideways, because the line numbers must not scroll with the text.
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, [this] { viewport()->update(); });
}

void ManifestView::setLines(const std::shared_ptr<const IndexedLines> &lines, qsizetype first,
                            qsizetype count)
{
    if (lines.get() != m_model->text()) {
        const int top = count > 0 ? verticalScrollBar()->value() : 0;
        m_model->setText(lines);
        fitColumn();
        doItemsLayout();
        verticalScrollBar()->setValue(top);
    }
    m_firstMarked = first;
    m_markedCount = count;
    const int top = verticalScrollBar()->value();
    if (count > 0 && (first < top || first + count > top + verticalScrollBar()->pageStep()))
        verticalScrollBar()->setValue(int(first));
    if (count > 0) // make the first marked line current, so that the arrow keys start there
        selectionModel()->setCurrentIndex(m_model->index(int(first)), QItemSelectionModel::Clear);
    viewport()->update();
}

void ManifestView::fitColumn()
{
    const qsizetype longest = m_model->text() ? std::min(m_model->text()->longest, longestShownLine + 40) : 0;
    setColumnWidth(
        0, std::max(viewport()->width(), manifestGutterWidth(fontMetrics(), *m_model) + manifestTextGap +
                                             fontMetrics().horizontalAdvance(QString(longest, u'0'))));
}

void ManifestView::copy()
{
    const QItemSelection selection = selectionModel()->selection();
    if (!m_model->text() || (selection.isEmpty() && !currentIndex().isValid()))
        return;
    int first = selection.isEmpty() ? currentIndex().row() : selection.first().top();
    int last = first;
    for (const QItemSelectionRange &range : selection) {
        first = std::min(first, range.top());
        last = std::max(last, range.bottom());
    }
    QString text = QString::fromUtf8(m_model->text()->lines(first, last - first + 1));
    const bool hasMasks = text.contains(QString::fromUtf8(secretMask));
    if (hasMasks)
        text.prepend(QLatin1String("# ") + tr("Secret values are masked.") + u'\n');
    copyShownText(text);
    if (hasMasks)
        emit textWithMaskedSecretsCopied();
}

void ManifestView::paintEvent(QPaintEvent *event)
{
    QTableView::paintEvent(event);
    QPainter painter(viewport());
    const int width = manifestGutterWidth(fontMetrics(), *m_model);
    painter.fillRect(0, 0, width, viewport()->height(), gutterColour(palette()));
    painter.setPen(toneText(palette(), Tone::Muted));
    for (int row = rowAt(0); row >= 0 && row < m_model->rowCount(); ++row) {
        const QRect line(0, rowViewportPosition(row), width, rowHeight(row));
        if (line.top() > viewport()->height())
            break;
        painter.drawText(line.adjusted(0, 0, -10, 0), Qt::AlignRight | Qt::AlignVCenter,
                         QString::number(row + 1));
        if (row >= m_firstMarked && row < m_firstMarked + m_markedCount)
            painter.fillRect(line.adjusted(width - 3, 0, 0, 0), palette().link());
    }
}

void ManifestView::resizeEvent(QResizeEvent *event)
{
    fitColumn();
    QTableView::resizeEvent(event);
}

void ManifestView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy)) {
        copy();
    } else if (event->key() == Qt::Key_Left || event->key() == Qt::Key_Right) {
        const int step = 8 * fontMetrics().horizontalAdvance(u'0');
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() +
                                        (event->key() == Qt::Key_Left ? -step : step));
    } else {
        QTableView::keyPressEvent(event);
    }
}

void ManifestView::contextMenuEvent(QContextMenuEvent *event)
{
    auto *const menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("&Copy"), this, &ManifestView::copy);
    menu->addAction(tr("Select &All"), this, &QTableView::selectAll);
    menu->popup(event->globalPos());
}

} // namespace etcdscope
