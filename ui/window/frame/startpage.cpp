// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/startpage.h"

#include "core/base/printable.h"
#include "ui/connections/connectionspage.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/connectcard.h"
#include "ui/window/frame/startcard.h"

#include <QBoxLayout>
#include <QGuiApplication>
#include <QIcon>
#include <QLabel>
#include <QListWidget>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace etcdscope {

namespace {

constexpr int widestStartColumn = 176; // average characters
constexpr int startGap = 16;

QPushButton *cardButton(const char *name, const QString &text, StartCard &card)
{
    auto *const button = new QPushButton(text, &card);
    button->setObjectName(QLatin1String(name));
    button->setAccessibleName(withoutMnemonic(text));
    card.controls().addWidget(button);
    return button;
}

QProgressBar *cardProgress(const char *name, const QString &accessibleName, StartCard &card)
{
    auto *const bar = new QProgressBar(&card);
    bar->setObjectName(QLatin1String(name));
    bar->setAccessibleName(accessibleName);
    bar->setTextVisible(false);
    card.controls().addWidget(bar, 1);
    return bar;
}

QWidget *newFirstKeys(const QByteArrayList &keys, QWidget *parent)
{
    auto *const part = new QWidget(parent);
    QLabel *const note = plainLabel(
        StartPage::tr("This list is incomplete. It shows the newest keys while the file is being read."),
        part);
    note->setWordWrap(true);
    auto *const list = new QListWidget(part);
    list->setObjectName(QStringLiteral("start.firstKeys"));
    list->setAccessibleName(StartPage::tr("Incomplete list of keys"));
    list->setFont(monospaceFont());
    list->setUniformItemSizes(true);
    list->setSelectionMode(QAbstractItemView::NoSelection);
    constexpr qsizetype longestShownKey = 300;
    for (const QByteArray &key : keys)
        list->addItem(printable(key.size() > longestShownKey ? key.left(longestShownKey) + "…" : key));
    auto *const column = new QVBoxLayout(part);
    column->setContentsMargins({});
    column->addWidget(note);
    column->addWidget(list);
    return part;
}

} // namespace

StartPage::StartPage(QWidget *parent)
    : QWidget(parent)
    , m_content(new QWidget(this))
    , m_column(new QVBoxLayout(m_content))
    , m_cards(new QBoxLayout(QBoxLayout::LeftToRight))
    , m_problem(new MessageBar(m_content))
    , m_waiting(new MessageBar(m_content))
    , m_connect(new ConnectCard(m_content))
{
    setObjectName(QStringLiteral("start"));
    m_waiting->setObjectName(QStringLiteral("start.waiting"));
    m_waiting->setClosable(false);
    MessageBar::showOneAtATime(*this);
    m_hero = buildHero();
    buildFileCard();
    m_cards->setSpacing(startGap);
    for (QWidget *const card : std::initializer_list<QWidget *>{m_connect, m_fileCard, buildPlaygroundCard()})
        m_cards->addWidget(card, 1);
    m_column->addStretch();
    m_column->addWidget(m_hero);
    m_column->addWidget(m_problem);
    m_column->addWidget(m_waiting);
    m_column->addLayout(m_cards);
    m_column->addStretch();

    // Only the list scrolls, unless the window is too small for the cards.
    newColumn(this)->addWidget(inScrollArea(m_content, this));

    connect(m_connect, &ConnectCard::addressEntered, m_problem, &MessageBar::dismiss);
    connect(m_connect, &ConnectCard::linkEntered, m_problem, &MessageBar::dismiss);
    connect(m_connect, &ConnectCard::commandEntered, m_problem, &MessageBar::dismiss);
    connect(m_connect, &ConnectCard::addressEntered, this, &StartPage::openRequested);
    connect(m_connect, &ConnectCard::linkEntered, this, &StartPage::linkRequested);
    connect(m_connect, &ConnectCard::commandEntered, this, &StartPage::commandRequested);
    setPlaygroundStarting(false);
    setFileReading({});
    arrange();
}

QWidget *StartPage::buildHero()
{
    auto *const hero = new QWidget(m_content);
    QLabel *const icon = plainLabel({}, hero);
    icon->setPixmap(QGuiApplication::windowIcon().pixmap(QSize(80, 80), devicePixelRatioF()));
    QLabel *const name = plainLabel(QStringLiteral("Etcdscope"), hero);
    QFont font = name->font();
    font.setPointSizeF(font.pointSizeF() * 1.8);
    font.setBold(true);
    name->setFont(font);
    QLabel *const purpose = plainLabel(tr("See what is in your etcd, and change it safely."), hero);
    purpose->setForegroundRole(QPalette::PlaceholderText);
    auto *const layout = new QVBoxLayout(hero);
    layout->setContentsMargins(0, 0, 0, 8);
    layout->setSpacing(8);
    for (QLabel *const part : {icon, name, purpose})
        layout->addWidget(part, 0, Qt::AlignHCenter);
    return hero;
}

void StartPage::buildFileCard()
{
    m_fileCard = new StartCard(Glyph::File, tr("Open File"), QStringLiteral("start.fileNote"), m_content);
    m_file = cardButton("start.file", tr("Choose File…"), *m_fileCard);
    m_folder = cardButton("start.folder", tr("Choose Folder…"), *m_fileCard);
    m_folder->setToolTip(tr("The data directory of a stopped member, or files to import as keys"));
    m_fileProgress = cardProgress("start.fileProgress", tr("Reading the file"), *m_fileCard);
    m_fileCancel = cardButton("start.fileCancel", tr("Cancel"), *m_fileCard);
    m_fileCancel->setAccessibleDescription(tr("Stops reading the file"));
    m_fileCard->controls().addStretch();
    connect(m_file, &QPushButton::clicked, this, &StartPage::fileRequested);
    connect(m_folder, &QPushButton::clicked, this, &StartPage::folderRequested);
    connect(m_fileCancel, &QPushButton::clicked, this, &StartPage::fileCancelled);
}

StartCard *StartPage::buildPlaygroundCard()
{
    auto *const card =
        new StartCard(Glyph::Playground, tr("Playground"), QStringLiteral("start.playgroundNote"), m_content);
    card->setNote(tr("A local etcd with sample data. It is deleted when you close its tab."));
    m_playground = cardButton("start.playground", tr("Start Playground"), *card);
    m_progress = cardProgress("start.progress", tr("Starting the playground"), *card);
    m_progress->setRange(0, 0);
    m_cancel = cardButton("start.cancel", tr("Cancel"), *card);
    m_cancel->setAccessibleDescription(tr("Cancels the start"));
    card->controls().addStretch();
    connect(m_playground, &QPushButton::clicked, this, &StartPage::playgroundRequested);
    connect(m_cancel, &QPushButton::clicked, this, &StartPage::playgroundCancelled);
    return card;
}

void StartPage::setConnections(ConnectionsPage *connections)
{
    m_connections = connections;
    m_column->insertWidget(m_column->count() - 1, connections);
    m_connect->setList(connections);
    addActions(connections->outerActions());
    connect(connections, &ConnectionsPage::contentChanged, this, &StartPage::arrange);
    arrange();
}

/// The column has a greatest width. The cards stand below each other where they do not fit side by side.
void StartPage::arrange()
{
    const bool hasList = m_firstKeys || (m_connections && !m_connections->isEmpty());
    m_hero->setVisible(!hasList);
    m_column->setStretch(0, hasList ? 0 : 2);
    m_column->setStretch(m_column->count() - 1, hasList ? 0 : 3);
    if (m_connections)
        m_column->setStretchFactor(m_connections, hasList ? 1 : 0);

    const int line = fontMetrics().height();
    const int above = height() < 40 * line ? 12 : 2 * startGap;
    const int beside =
        std::max(startGap, (width() - widestStartColumn * fontMetrics().averageCharWidth()) / 2);
    m_column->setContentsMargins(beside, above, beside, above);
    m_column->setSpacing(std::min(above, 24));
    int needed = 2 * startGap + 2 * beside;
    for (int i = 0; i < m_cards->count(); ++i)
        needed += m_cards->itemAt(i)->minimumSize().width();
    m_cards->setDirection(width() < std::max(needed, 800) ? QBoxLayout::TopToBottom
                                                          : QBoxLayout::LeftToRight);
}

void StartPage::resizeEvent(QResizeEvent *event)
{
    arrange();
    QWidget::resizeEvent(event);
}

void StartPage::focusFirst()
{
    m_connect->focusField();
}

void StartPage::installKeyFilter(QObject &filter)
{
    installEventFilter(&filter);
    m_connect->installFieldFilter(filter);
}

void StartPage::setPlaygroundStarting(bool starting)
{
    const bool hadFocus = m_playground->hasFocus() || m_cancel->hasFocus();
    if (starting)
        m_problem->dismiss();
    m_playground->setVisible(!starting);
    m_progress->setVisible(starting);
    m_cancel->setVisible(starting);
    if (hadFocus)
        (starting ? m_cancel : m_playground)->setFocus();
}

void StartPage::setFileReading(const QString &name, double share, bool isUnpacking)
{
    const bool isReading = !name.isEmpty();
    const bool begins = isReading && m_fileCancel->isHidden();
    const bool hadFocus = m_fileCancel->hasFocus();
    m_fileCard->setNote(isReading ? (isUnpacking ? tr("Unpacking %1…") : tr("Reading %1…"))
                                        .arg(fontMetrics().elidedText(name, Qt::ElideMiddle, 160))
                                  : tr("A snapshot, a data directory, keys to import, a recording or etcd "
                                       "logs. You can also drop it on this window."));
    m_fileProgress->setValue(int(share * m_fileProgress->maximum()));
    m_fileProgress->setVisible(isReading);
    m_fileCancel->setVisible(isReading);
    m_file->setVisible(!isReading);
    m_folder->setVisible(!isReading);
    if (begins) {
        m_problem->dismiss();
        m_fileCancel->setFocus();
    } else if (hadFocus && !isReading) {
        m_file->setFocus();
    }
}

void StartPage::setFirstKeys(const QByteArrayList &keys)
{
    if (!m_firstKeys && keys.isEmpty())
        return;
    delete std::exchange(m_firstKeys, nullptr);
    if (!keys.isEmpty()) {
        m_firstKeys = newFirstKeys(keys, m_content);
        m_column->insertWidget(m_column->count() - 1, m_firstKeys, 1);
    }
    if (m_connections)
        m_connections->setVisible(!m_firstKeys);
    arrange();
}

void StartPage::setFileWaiting(const QString &text)
{
    if (text.isEmpty())
        return m_waiting->dismiss();
    m_problem->dismiss();
    m_waiting->showMessage(Severity::Note, text);
    connect(m_waiting->addButton(tr("Cancel"), QStringLiteral("start.waitingCancel")), &QPushButton::clicked,
            this, &StartPage::fileCancelled);
}

void StartPage::showProblem(const QString &text, const QString &details)
{
    m_problem->showMessage(Severity::Critical, text, details);
}

} // namespace etcdscope
