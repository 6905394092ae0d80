// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/messagebar.h"

#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPixmap>
#include <QPushButton>
#include <QStyle>
#include <QToolButton>

#include <QApplication>
#include <algorithm>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

constexpr QLatin1String queueName("messageQueue");
constexpr const char *showsAllProperty = "showsAllMessages";

} // namespace

/// The visible bars of one page.
class MessageBar::Queue final : public QObject
{
public:
    explicit Queue(QWidget &page)
        : QObject(&page)
    {
        setObjectName(queueName);
        connect(qApp, &QApplication::focusChanged, this, [this](const QWidget *, const QWidget *now) {
            for (MessageBar *const bar : std::as_const(m_bars)) {
                if (bar->maximumHeight() == 0 && bar->isAncestorOf(now))
                    return pick(bar);
            }
        });
    }

    [[nodiscard]] static Queue *of(const QWidget &bar)
    {
        for (const QWidget *part = &bar; !part->property(showsAllProperty).toBool();
             part = part->parentWidget()) {
            if (auto *const queue = part->findChild<QObject *>(queueName, Qt::FindDirectChildrenOnly))
                return static_cast<Queue *>(queue);
            if (part->isWindow())
                break;
        }
        return nullptr;
    }

    /// Also for a bar that is here already and has a new message.
    void add(MessageBar *bar)
    {
        const bool isNew = !m_bars.contains(bar);
        if (isNew)
            m_bars += bar;
        if (isNew || (m_picked && bar->m_severity < m_picked->m_severity))
            m_picked = nullptr;
        arrange();
    }

    void remove(MessageBar *bar)
    {
        m_bars.removeOne(bar);
        if (m_picked == bar)
            m_picked = nullptr;
    }

    void step(MessageBar *from)
    {
        qsizetype place = m_bars.indexOf(from);
        do
            place = (place + 1) % m_bars.size();
        while (m_bars[place] != from && m_bars[place]->maximumHeight() != 0);
        MessageBar *const next = m_bars[place];
        if (from->isAncestorOf(QApplication::focusWidget()))
            next->m_more->setFocus(Qt::OtherFocusReason);
        pick(next);
    }

    void arrange()
    {
        std::ranges::sort(m_bars, {},
                          [](const MessageBar *bar) { return std::tuple(bar->m_severity, ~bar->m_serial); });
        const QList<MessageBar *> bars = m_bars;
        const auto waits = [front = m_picked ? m_picked : bars.value(0)](const MessageBar *bar) {
            return bar != front && !bar->isAncestorOf(QApplication::focusWidget());
        };
        const auto waiting = int(std::ranges::count_if(bars, waits));
        for (MessageBar *const bar : bars) {
            bar->setMaximumHeight(waits(bar) ? 0 : QWIDGETSIZE_MAX);
            bar->m_more->setText(MessageBar::tr("%Ln more", nullptr, waiting));
            bar->m_more->setVisible(waiting > 0);
        }
    }

private:
    void pick(MessageBar *bar)
    {
        m_picked = bar;
        arrange();
    }

    QList<MessageBar *> m_bars;     // in the order of their turns
    MessageBar *m_picked = nullptr; // the user has stepped to it
};

MessageBar::MessageBar(QWidget *parent)
    : QFrame(parent)
    , m_icon(new QLabel(this))
    , m_text(new QLabel(this))
    , m_buttons(new QHBoxLayout)
    , m_close(new QToolButton(this))
    , m_more(new QToolButton(this))
{
    setAccessibleRole(*this, QAccessible::AlertMessage);
    setObjectName(QStringLiteral("messageBar"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_text->setObjectName(QStringLiteral("messageText"));
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_close->setObjectName(QStringLiteral("messageClose"));
    m_close->setAutoRaise(true);
    m_close->setToolTip(tr("Close (Esc)"));
    m_close->setAccessibleName(tr("Close"));
    connect(m_close, &QToolButton::clicked, this, &MessageBar::close);
    m_more->setObjectName(QStringLiteral("messageMore"));
    m_more->setAutoRaise(true);
    m_more->setToolTip(tr("Next message"));
    m_more->hide();
    connect(m_more, &QToolButton::clicked, this, [this] {
        if (m_queue)
            m_queue->step(this);
    });
    setTabOrder(m_more, m_close);

    auto *const layout = new QHBoxLayout(this);
    layout->setContentsMargins(16, 5, 8, 6);
    layout->setSpacing(8);
    layout->addWidget(m_icon, 0, Qt::AlignVCenter);
    layout->addWidget(m_text, 1);
    layout->addLayout(m_buttons);
    layout->addWidget(m_more, 0, Qt::AlignVCenter);
    layout->addWidget(m_close, 0, Qt::AlignVCenter);
    m_buttons->setSpacing(8);
    hide();
}

MessageBar::~MessageBar()
{
    if (!m_queue)
        return;
    m_queue->remove(this);
    // Later, because the whole page may be on its way out.
    QMetaObject::invokeMethod(
        m_queue, [queue = m_queue.data()] { queue->arrange(); }, Qt::QueuedConnection);
}

void MessageBar::showOneAtATime(QWidget &page)
{
    new Queue(page);
}

void MessageBar::showAll(QWidget &part)
{
    part.setProperty(showsAllProperty, true);
}

void MessageBar::showMessage(Severity severity, const QString &text, const QString &details)
{
    clearButtons();
    static quint64 lastSerial = 0;
    if (isHidden() || text != m_text->text())
        m_serial = ++lastSerial;
    m_severity = severity;
    updateText(text);
    setToolTip(plainToolTip(details));
    setAccessibleDescription(details);
    updateLook();
    show();
    if (m_queue)
        m_queue->add(this);
    announce(*this, accessibleName());
}

void MessageBar::setMessage(Severity severity, const QString &text)
{
    if (text.isEmpty())
        dismiss();
    else if (isHidden() || text != m_text->text() || severity != m_severity)
        showMessage(severity, text);
}

void MessageBar::updateText(const QString &text)
{
    m_text->setText(text);
    setAccessibleName(m_severity == Severity::Critical  ? tr("Error: %1").arg(text)
                      : m_severity == Severity::Warning ? tr("Warning: %1").arg(text)
                                                        : tr("Information: %1").arg(text));
    m_text->setAccessibleName(accessibleName());
}

QPushButton *MessageBar::addButton(const QString &text, const QString &objectName)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(objectName);
    button->setAutoDefault(false);
    m_buttons->addWidget(button, 0, Qt::AlignVCenter);
    button->show(); // the layout alone would do so a turn later, and Tab would miss it until then
    setTabOrder(m_buttons->count() > 1 ? m_buttons->itemAt(m_buttons->count() - 2)->widget() : m_text,
                button);
    setTabOrder(button, m_more);
    setTabOrder(m_more, m_close);
    return button;
}

void MessageBar::dismiss()
{
    hide();
}

void MessageBar::setClosable(bool closable)
{
    m_close->setVisible(closable);
}

QString MessageBar::text() const
{
    return m_text->text();
}

void MessageBar::showEvent(QShowEvent *)
{
    m_queue = Queue::of(*this);
    if (m_queue)
        m_queue->add(this);
}

void MessageBar::hideEvent(QHideEvent *)
{
    if (Queue *const queue = std::exchange(m_queue, nullptr)) {
        setMaximumHeight(QWIDGETSIZE_MAX);
        m_more->hide();
        queue->remove(this);
        queue->arrange();
    }
}

void MessageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tone tone = severityTone(m_severity);
    const QColor edge = toneText(palette(), tone, QPalette::Window);
    painter.fillRect(rect(), toneBackground(palette(), tone, QPalette::Window));
    painter.fillRect(QRect(0, height() - 1, width(), 1),
                     blended(palette().color(QPalette::Window), edge, 0.3));
    painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), QRect(0, 0, 3, height())), edge);
}

void MessageBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && event->modifiers() == Qt::NoModifier && !m_close->isHidden())
        close();
    else
        QFrame::keyPressEvent(event);
}

void MessageBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::PaletteChange)
        updateLook();
    QFrame::changeEvent(event);
}

void MessageBar::close()
{
    hide();
    emit closed();
}

void MessageBar::clearButtons()
{
    while (QLayoutItem *const item = m_buttons->takeAt(0)) {
        // A message may be shown from inside the clicked() of one of these.
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
}

void MessageBar::updateLook()
{
    const int size = style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this);
    m_icon->setPixmap(
        glyphIcon(statusGlyph(severityTone(m_severity))).pixmap(QSize(size, size), devicePixelRatioF()));
    m_close->setIcon(glyphIcon(Glyph::Close));
    update();
}

} // namespace etcdscope
