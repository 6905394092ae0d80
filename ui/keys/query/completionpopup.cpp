// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/query/completionpopup.h"

#include "core/keys/query/language/completion.h"
#include "core/keys/query/language/querytree.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/keyhint.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QEvent>
#include <QFont>
#include <QFontMetrics>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QKeySequence>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QStringList>
#include <QStyledItemDelegate>
#include <QVBoxLayout>
#include <QWhatsThisClickedEvent>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int completionDetailRole = Qt::UserRole;
constexpr int completionCountRole = Qt::UserRole + 1;
constexpr int completionTypedRole = Qt::UserRole + 2; ///< how many characters of the name are typed already
constexpr int completionGap = 8;
constexpr int maxCompletionRows = 8;

class CompletionDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    /// Sets the columns for the rows of `list`, and returns the width that they want.
    int measureColumnWidths(const QListWidget &list)
    {
        m_nameFont = list.font();
        m_nameFont.setFamilies({monospaceFont().family()});
        const QFontMetrics names(m_nameFont);
        const auto widest = [&list](const QFontMetrics &metrics, int role) {
            int width = 0;
            for (int row = 0; row < list.count(); ++row)
                width = std::max(width, metrics.horizontalAdvance(list.item(row)->data(role).toString()));
            return width + 2;
        };
        m_nameWidth = widest(names, Qt::DisplayRole);
        m_countWidth = widest(list.fontMetrics(), completionCountRole);
        return m_nameWidth + std::min(widest(list.fontMetrics(), completionDetailRole), 260) + m_countWidth +
               6 * completionGap;
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {0, option.fontMetrics.height() + 8};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const bool isChosen = option.state.testFlag(QStyle::State_Selected);
        const QColor ground = option.palette.color(isChosen ? QPalette::Highlight : QPalette::Base);
        const QColor muted = readable(toneText(option.palette, Tone::Muted), ground);
        painter->save();
        painter->fillRect(option.rect, ground);
        QRect rest = option.rect.adjusted(completionGap, 0, -completionGap, 0);
        painter->setLayoutDirection(Qt::LeftToRight);
        painter->setFont(option.font);
        painter->setPen(muted);
        painter->drawText(rest, Qt::AlignRight | Qt::AlignVCenter,
                          index.data(completionCountRole).toString());
        rest.setRight(rest.right() - m_countWidth - completionGap);
        const QRect detail = rest.adjusted(m_nameWidth + 2 * completionGap, 0, 0, 0);
        if (detail.width() > 0)
            painter->drawText(detail, Qt::AlignVCenter,
                              option.fontMetrics.elidedText(index.data(completionDetailRole).toString(),
                                                            Qt::ElideRight, detail.width()));
        painter->setFont(m_nameFont);
        const QString whole = index.data().toString();
        const QString name =
            painter->fontMetrics().elidedText(withoutFarMiddle(whole), Qt::ElideLeft, rest.width());
        const QString typed = name.left(name == whole ? index.data(completionTypedRole).toInt() : 0);
        painter->drawText(rest, Qt::AlignVCenter, typed);
        painter->setPen(readable(option.palette.color(QPalette::Text), ground));
        painter->drawText(rest.adjusted(painter->fontMetrics().horizontalAdvance(typed), 0, 0, 0),
                          Qt::AlignVCenter, name.mid(typed.size()));
        painter->restore();
    }

private:
    QFont m_nameFont;
    int m_nameWidth = 0;
    int m_countWidth = 0;
};

QString factHint(const QString &fact)
{
    using enum QuerySubject::Kind;
    switch (QuerySubject::read(fact).value_or(QuerySubject()).kind) {
    case Field:
        break;
    case Key:
        return CompletionPopup::tr("key name");
    case Size:
        return CompletionPopup::tr("value size, such as 1 MiB");
    case Version:
        return CompletionPopup::tr("writes since the key was created");
    case Created:
        return CompletionPopup::tr("create revision");
    case Modified:
        return CompletionPopup::tr("mod revision");
    case Lease:
        return CompletionPopup::tr("lease ID");
    case TimeToLive:
        return CompletionPopup::tr("remaining TTL, such as 10 min");
    case Format:
        return CompletionPopup::tr("such as json, yaml or gzip");
    case Value:
        return CompletionPopup::tr("the whole value");
    case Problem:
        return CompletionPopup::tr("a syntax error or a likely mistake");
    case ObjectKind:
        return CompletionPopup::tr("Kubernetes kind, such as Pod");
    case Name:
        return CompletionPopup::tr("Kubernetes object name");
    case Namespace:
        return CompletionPopup::tr("Kubernetes namespace");
    case Manager:
        return CompletionPopup::tr("last writer of a Kubernetes object");
    }
    return {};
}

QString completionDetail(const QueryCompletion &completion)
{
    if (completion.kind != QueryCompletion::Kind::Field)
        return completion.kind == QueryCompletion::Kind::Fact ? factHint(completion.text) : QString();
    QStringList values = completion.field.values.mid(0, 3);
    if (completion.field.hasMoreValues || completion.field.values.size() > values.size())
        values += QStringLiteral("…");
    if (values.isEmpty() && completion.field.hasFields)
        return QStringLiteral("{…}");
    return values.join(QLatin1String(", ")).simplified();
}

} // namespace

CompletionPopup::CompletionPopup(QLineEdit &field)
    : QWidget(field.window())
    , m_field(field)
    , m_list(new QListWidget(this))
    , m_foot(new QWidget(this))
{
    setObjectName(QStringLiteral("queryCompletion"));
    setAttribute(Qt::WA_NoMousePropagation);
    m_list->setObjectName(QStringLiteral("queryCompletions"));
    m_list->setAccessibleName(tr("Completions"));
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setItemDelegate(new CompletionDelegate(m_list));
    connect(m_list, &QListWidget::clicked, this,
            [this](const QModelIndex &index) { chooseRow(index.row()); });

    auto *const help = newLinkButton(QStringLiteral("queryHelp"), tr("Query Syntax"), m_foot);
    help->setAccessibleName(help->text());
    help->setFocusPolicy(Qt::NoFocus); // keyboard users press F1 instead
    help->setAutoDefault(false);
    connect(help, &QPushButton::clicked, this, [this] { handleKey(Qt::Key_F1); });
    auto *const foot = new QHBoxLayout(m_foot);
    foot->setContentsMargins(completionGap, 3, 4, 3);
    foot->addWidget(new KeyHint(QKeySequence(Qt::Key_Tab).toString(QKeySequence::NativeText), m_foot));
    foot->addWidget(plainLabel(tr("completes", "after the key Tab"), m_foot));
    foot->addStretch();
    foot->addWidget(help);
    auto *const layout = new QVBoxLayout(this);
    layout->setSizeConstraint(QLayout::SetNoConstraint);
    layout->setContentsMargins(1, 2, 1, 1);
    layout->setSpacing(1);
    m_list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_foot);
    hide();
}

void CompletionPopup::showCompletions(const QList<QueryCompletion> &completions, qint64 sampled, int x,
                                      bool keepsChoice)
{
    const QString choice = isVisible() && m_isEntered && keepsChoice
                               ? m_completions.value(m_list->currentRow()).text
                               : QString();
    m_completions = completions;
    m_isEntered = false;
    m_list->clear();
    int current = 0;
    for (const QueryCompletion &completion : completions) {
        const QString typed = m_field.text().left(m_field.cursorPosition()).mid(completion.replaces.begin);
        const bool isCounted = completion.kind == QueryCompletion::Kind::Field && completion.field.count > 0;
        const QString count = isCounted ? tr("%Ln key(s)", nullptr, int(completion.field.count)) : QString();
        const QString detail = completionDetail(completion);
        auto *const item = new QListWidgetItem(completion.text, m_list);
        item->setData(completionDetailRole, detail);
        item->setData(completionCountRole, count);
        item->setData(completionTypedRole,
                      completion.text.startsWith(typed, Qt::CaseInsensitive) ? int(typed.size()) : 0);
        item->setData(Qt::AccessibleTextRole,
                      QStringList{completion.text, detail, count}.join(u' ').trimmed());
        if (isCounted)
            item->setToolTip(
                plainToolTip(tr("Found in %1 of a sample of %2.")
                                 .arg(formatNumber(completion.field.count), formatNumber(sampled))));
        if (completion.text == choice) {
            current = m_list->count() - 1;
            m_isEntered = true;
        }
    }
    moveNextToField(x,
                    static_cast<CompletionDelegate *>(m_list->itemDelegate())->measureColumnWidths(*m_list));
    raise();
    show();
    m_list->setCurrentRow(current);
    announce(*this, tr("Tab completes %1").arg(completions[current].text));
}

void CompletionPopup::moveNextToField(int x, int wantedWidth)
{
    const QRect room = parentWidget()->rect().adjusted(4, 4, -4, -4);
    const QRect field(m_field.mapTo(parentWidget(), QPoint()), m_field.size());
    const int rowHeight = m_list->sizeHintForRow(0);
    const int frame = m_foot->sizeHint().height() + 4;
    const int below = room.bottom() - field.bottom();
    const int above = field.top() - room.top();
    const int wantedRows = std::min(m_list->count(), maxCompletionRows);
    const bool isBelow = below >= frame + wantedRows * rowHeight || below >= above;
    const int rows = std::clamp(((isBelow ? below : above) - frame) / rowHeight, 1, wantedRows);
    if (rows < m_list->count())
        wantedWidth += m_list->verticalScrollBar()->sizeHint().width();
    const QSize size(std::min({std::max(wantedWidth, m_foot->sizeHint().width() + 24), 720, room.width()}),
                     frame + rows * rowHeight);
    const int left = field.left() + std::max(0, x - completionGap);
    setGeometry({{std::min(left, room.right() + 1 - size.width()),
                  isBelow ? field.bottom() + 3 : field.top() - 2 - size.height()},
                 size});
}

bool CompletionPopup::event(QEvent *event)
{
    // Filter on the application, to get the field's key presses before any event filter of a page.
    if (event->type() == QEvent::Show)
        qApp->installEventFilter(this);
    else if (event->type() == QEvent::Hide)
        qApp->removeEventFilter(this);
    return QWidget::event(event);
}

bool CompletionPopup::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_field &&
        (event->type() == QEvent::KeyPress || event->type() == QEvent::ShortcutOverride)) {
        const auto &key = *static_cast<QKeyEvent *>(event);
        if (!handlesKey(key))
            return false;
        event->accept();
        if (event->type() == QEvent::KeyPress)
            handleKey(key.key());
        return true;
    }
    if (event->type() == QEvent::MouseButtonPress && watched->isWidgetType()) {
        if (watched != this && !isAncestorOf(static_cast<QWidget *>(watched)))
            emit dismissed();
    } else if (event->type() == QEvent::Resize && watched == parentWidget()) {
        emit dismissed();
    }
    return false;
}

bool CompletionPopup::handlesKey(const QKeyEvent &key) const
{
    if (key.modifiers() != Qt::NoModifier && key.modifiers() != Qt::KeypadModifier)
        return false;
    if (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter)
        return m_isEntered;
    return QList<int>{Qt::Key_Tab, Qt::Key_Up, Qt::Key_Down, Qt::Key_Escape, Qt::Key_F1}.contains(key.key());
}

void CompletionPopup::handleKey(int key)
{
    if (key == Qt::Key_Up || key == Qt::Key_Down) {
        const int count = m_list->count();
        m_list->setCurrentRow((m_list->currentRow() + (key == Qt::Key_Up ? count - 1 : 1)) % count);
        m_isEntered = true;
        announce(*m_list, m_list->currentItem()->data(Qt::AccessibleTextRole).toString());
    } else if (key == Qt::Key_Escape) {
        emit dismissed();
    } else if (key == Qt::Key_F1) {
        emit dismissed();
        QWhatsThisClickedEvent link(QStringLiteral("finding-keys.md"));
        QCoreApplication::sendEvent(window(), &link);
    } else {
        chooseRow(m_list->currentRow());
    }
}

void CompletionPopup::chooseRow(int row)
{
    if (row < 0 || row >= m_completions.size())
        return;
    const QueryCompletion completion = m_completions.at(row); // copied: a slot may replace m_completions
    emit chosen(completion);
}

void CompletionPopup::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    flat::drawBox(painter, rect(), palette().color(QPalette::Base), palette().color(QPalette::Mid));
    painter.fillRect(m_foot->geometry(), palette().color(QPalette::Window));
    painter.fillRect(1, m_foot->y() - 1, width() - 2, 1, palette().color(QPalette::Midlight));
}

} // namespace etcdscope
