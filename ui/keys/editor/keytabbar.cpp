// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keytabbar.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/lookalikes.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyleOptionTab>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int tabPadding = 12;
constexpr int tabCloseSide = 20;
constexpr int folderIconSide = 16;
constexpr int folderIconRoom = 22;
constexpr int maxTabLetters = 32;

/// Cuts the middle out of a long title, except where it begins to differ from a title with the same ends.
QString cutTabTitle(const QString &title, const QStringList &all)
{
    if (title.size() <= maxTabLetters)
        return title;
    constexpr qsizetype head = maxTabLetters / 2;
    const qsizetype tail = title.size() - head + 1;
    QList<qsizetype> differences;
    for (const QString &other : all) {
        if (other != title && other.startsWith(title.first(head)) && other.endsWith(title.sliced(tail)))
            differences += std::ranges::mismatch(title, other).in1 - title.begin() - head;
    }
    return title.first(head) + keepAround(title.sliced(head, tail - head), differences, 3) +
           title.sliced(tail);
}

} // namespace

KeyTabBar::KeyTabBar(KeySpace &keys, QWidget *parent)
    : QTabBar(parent)
    , m_keys(keys)
{
    setObjectName(QStringLiteral("keyTabs"));
    setAccessibleName(tr("Open keys"));
    setFont(monospaceFont());
    setDocumentMode(true);
    setExpanding(false);
    setDrawBase(false);
    setElideMode(Qt::ElideNone);
    setUsesScrollButtons(true);
    setMouseTracking(true);
    connect(this, &QTabBar::currentChanged, this, [this](int index) {
        if (!m_isChanging) // the user switched tabs with an arrow key, the wheel or a screen reader
            emit keyTabSelected(contentAt(index), !hasFocus());
    });
    connect(&keys.drafts(), &DraftStore::changed, this, [this](const QByteArray &key) {
        if (KeyTab(key) == m_preview && m_keys.drafts().contains(key))
            pin(key);
        else if (const int index = indexOf(key); index >= 0)
            updateTabDescription(index);
    });
}

QList<KeyTab> KeyTabBar::tabs() const
{
    QList<KeyTab> all;
    for (int index = 0; index < count(); ++index)
        all += contentAt(index);
    return all;
}

QByteArrayList KeyTabBar::keys() const
{
    QByteArrayList names;
    for (const KeyTab &tab : tabs()) {
        if (!tab.isFolder)
            names += tab.name;
    }
    return names;
}

QList<KeyTab> KeyTabBar::pinnedTabs() const
{
    QList<KeyTab> pinned = tabs();
    pinned.removeOne(m_preview);
    return pinned;
}

bool KeyTabBar::isEdited(const KeyTab &tab) const
{
    return !tab.isFolder && m_keys.drafts().contains(tab.name);
}

void KeyTabBar::select(const KeyTab &tab)
{
    if (isEdited(tab)) {
        pin(tab);
    } else if (indexOf(tab) < 0) {
        const KeyTab former = std::exchange(m_preview, tab);
        if (former == KeyTab()) {
            append(tab);
        } else {
            setTabData(indexOf(former), QVariant::fromValue(tab));
            if (former.isFolder) { // the user has only passed through it, on the way to a key
                const QScopedValueRollback moving(m_isChanging, true);
                moveTab(indexOf(tab), count() - 1);
            }
            updateTitles();
            announceRemoval(former);
        }
    }
    const QScopedValueRollback changing(m_isChanging, true);
    setCurrentIndex(indexOf(tab));
}

void KeyTabBar::pin(const KeyTab &tab)
{
    if (tab == m_preview)
        m_preview = {};
    if (const int index = indexOf(tab); index >= 0)
        updateTabDescription(index);
    else if (tab != KeyTab())
        append(tab);
}

void KeyTabBar::append(const KeyTab &tab)
{
    const QScopedValueRollback changing(m_isChanging, true);
    setTabData(addTab(QString()), QVariant::fromValue(tab));
    updateTitles();
    emit countChanged();
}

void KeyTabBar::remove(const KeyTab &tab)
{
    const QScopedValueRollback changing(m_isChanging, true);
    if (tab == m_preview)
        m_preview = {};
    removeTab(indexOf(tab));
    updateTitles();
    announceRemoval(tab);
    emit countChanged();
}

void KeyTabBar::announceRemoval(const KeyTab &tab)
{
    if (!tab.isFolder)
        emit keyTabRemoved(tab.name);
}

void KeyTabBar::rename(const QByteArray &from, const QByteArray &to)
{
    const QScopedValueRollback changing(m_isChanging, true);
    const bool staysPreview = m_preview == from && indexOf(to) < 0;
    pin(to);
    moveTab(indexOf(to), indexOf(from));
    if (staysPreview)
        m_preview = to;
    remove(from);
}

void KeyTabBar::setActive(bool isActive)
{
    m_isActive = isActive;
    update();
}

/// The last part of the name, with as many parent folders as it needs to differ from other tabs: "svc07/db".
QString KeyTabBar::titleOf(const QByteArray &key, const QList<KeyTab> &all) const
{
    const char separator = m_keys.index().separator();
    for (qsizetype start = key.size() - 2; start >= 0; --start) {
        const QByteArrayView tail = QByteArrayView(key).sliced(start);
        const auto endsAlike = [&](const KeyTab &other) {
            return (other.name.endsWith(tail) || other.name == tail.sliced(1)) && other.name != key;
        };
        if (key[start] == separator && std::ranges::none_of(all, endsAlike))
            return printable(tail.sliced(1));
    }
    return printable(key);
}

void KeyTabBar::updateTitles()
{
    const QList<KeyTab> all = tabs();
    QStringList names;
    for (const KeyTab &tab : all)
        names += tab.name.isEmpty() ? tr("All keys") : titleOf(tab.name, all);
    QStringList titles;
    for (const QString &name : std::as_const(names))
        titles += withLookalikesMarked(name, names);
    QStringList cut;
    for (const QString &title : std::as_const(titles))
        cut += cutTabTitle(title, titles);
    for (int index = 0; index < count(); ++index) {
        QString title = cut.count(cut[index]) == 1 ? cut[index] : titles[index];
        title.replace(u'&', QLatin1String("&&"));
        if (title != tabText(index) || index == currentIndex()) // the current one may have gained an icon
            setTabText(index, title);
        updateTabDescription(index);
    }
}

void KeyTabBar::updateTabDescription(int index)
{
    const KeyTab tab = contentAt(index);
    QString name = tab.isFolder ? tr("Folder %1").arg(printable(tab.name)) : printable(tab.name);
    if (isEdited(tab))
        name = tr("%1, unsaved").arg(name);
    else if (tab == m_preview)
        name = tr("%1, preview").arg(name);
    if (name == accessibleTabName(index))
        return;
    setAccessibleTabName(index, name);
    setTabToolTip(index, plainToolTip(name));
    update();
}

QSize KeyTabBar::tabSizeHint(int index) const
{
    const int text = fontMetrics().size(Qt::TextShowMnemonic, tabText(index)).width();
    return {text + (contentAt(index).isFolder ? folderIconRoom : 0) + tabPadding + tabCloseSide + 10,
            FrameRow::heightOf(FrameRow::Kind::Head, parentWidget()->fontMetrics())};
}

QSize KeyTabBar::minimumSizeHint() const
{
    return {0, sizeHint().height()};
}

QRect KeyTabBar::closeRect(int index) const
{
    return QStyle::alignedRect(layoutDirection(), Qt::AlignRight | Qt::AlignVCenter,
                               {tabCloseSide, tabCloseSide}, tabRect(index).adjusted(6, 0, -6, 0));
}

/// Paints the tabs itself, because QTabBar cannot make one tab italic, or show no tab as selected.
void KeyTabBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), tabRowColour(palette()));
    painter.fillRect(QRect(0, height() - 1, width(), 1), palette().color(QPalette::Midlight));
    for (int index = 0; index < count(); ++index) {
        if (tabRect(index).intersects(rect()))
            paintTab(painter, index);
    }
}

void KeyTabBar::paintTab(QPainter &painter, int index) const
{
    QStyleOptionTab tab;
    initStyleOption(&tab, index);
    tab.state.setFlag(QStyle::State_Selected, m_isActive && index == currentIndex());
    painter.save();
    style()->drawControl(QStyle::CE_TabBarTabShape, &tab, &painter, this);
    const QColor colour = palette().color(QPalette::WindowText);
    QFont titleFont = font();
    titleFont.setItalic(contentAt(index) == m_preview);
    painter.setFont(titleFont);
    painter.setPen(colour);
    const QRect inside = tab.rect.adjusted(tabPadding, 0, -tabPadding, 0);
    const int iconRoom = contentAt(index).isFolder ? folderIconRoom : 0;
    if (iconRoom > 0)
        paintGlyph(painter,
                   QStyle::alignedRect(layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter,
                                       {folderIconSide, folderIconSide}, inside),
                   Glyph::Folder, colour);
    painter.drawText(QStyle::visualRect(layoutDirection(), inside, inside.adjusted(iconRoom, 0, 0, 0)),
                     int(Qt::AlignVCenter) | Qt::TextHideMnemonic, tabText(index));
    const QColor accent = palette().color(QPalette::Active, QPalette::Highlight);
    if (tab.state & QStyle::State_Selected)
        painter.fillRect(QRect(tab.rect.topLeft(), QSize(tab.rect.width() - 1, 2)), accent);
    if (tab.state & QStyle::State_HasFocus) {
        painter.setPen(accent);
        painter.drawRect(tab.rect.adjusted(0, 0, -2, -1));
    }
    painter.setRenderHint(QPainter::Antialiasing);
    const QRect close = closeRect(index);
    if (isEdited(contentAt(index)) && index != m_hoveredClose) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(accent);
        painter.drawEllipse(close.adjusted(6, 6, -6, -6));
    } else {
        paintGlyph(painter, close.adjusted(3, 3, -3, -3), Glyph::Close, colour);
    }
    painter.restore();
}

void KeyTabBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QTabBar::keyPressEvent(event);
    pin(current());
    emit keyTabSelected(current(), true);
}

void KeyTabBar::mousePressEvent(QMouseEvent *event)
{
    const int index = tabAt(event->pos());
    const bool isLeft = event->button() == Qt::LeftButton;
    m_isDragging = false;
    if (index < 0)
        return;
    if (event->button() == Qt::MiddleButton || (isLeft && closeRect(index).contains(event->pos()))) {
        emit closeRequested(contentAt(index));
    } else {
        m_isDragging = isLeft;
        emit keyTabSelected(contentAt(index), true);
    }
}

void KeyTabBar::mouseMoveEvent(QMouseEvent *event)
{
    const int index = tabAt(event->pos());
    const int hovered = index >= 0 && closeRect(index).contains(event->pos()) ? index : -1;
    if (std::exchange(m_hoveredClose, hovered) != hovered)
        update();
    if (!m_isDragging || !(event->buttons() & Qt::LeftButton) || index < 0 || index == currentIndex())
        return;
    // Move the tab only if it ends up under the pointer. Beside a wider tab it would jump back and forth.
    const QRect dragged = tabRect(currentIndex());
    const int farEdge =
        tabRect(index).left() > dragged.left() ? tabRect(index).right() : tabRect(index).left();
    if (std::abs(event->pos().x() - farEdge) < dragged.width())
        moveTab(currentIndex(), index);
}

void KeyTabBar::mouseDoubleClickEvent(QMouseEvent *event)
{
    if (m_isDragging && tabAt(event->pos()) == currentIndex())
        pin(current());
    else
        mousePressEvent(event);
}

void KeyTabBar::leaveEvent(QEvent *)
{
    m_hoveredClose = -1;
    update();
}

} // namespace etcdscope
