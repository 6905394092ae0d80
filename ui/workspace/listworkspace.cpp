// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/listworkspace.h"

#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/location.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/writetarget.h"

#include <QAbstractItemView>
#include <QAction>
#include <QHideEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QShowEvent>
#include <QSplitter>
#include <QToolButton>
#include <QVBoxLayout>

namespace etcdscope {

ListWorkspace::ListWorkspace(Look look, Session &session, ActionRegistry &registry, QWidget *parent)
    : Workspace(parent)
    , m_look(std::move(look))
    , m_name(QString::fromLatin1(m_look.id))
    , m_registry(registry)
    , m_target(new WriteTarget(session, this))
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_filter(new FilterField(this))
    , m_doubt(new MessageBar(this))
    , m_list(new GroupedList(
          m_look.columns, m_look.isCompact ? GroupedList::Lines::One : GroupedList::Lines::Two,
          [this](const QByteArray &id, int column) { return cell(id, column); }, this))
    , m_nothing(new EmptyView(this))
    , m_unchosen(new EmptyView(this))
    , m_sheets(new SheetStack(m_name, this))
{
    setObjectName(m_name + QLatin1String("Workspace"));
    m_filter->setObjectName(m_name + QLatin1String("Filter"));
    m_filter->setPlaceholderText(m_look.filter);
    m_filter->setAccessibleName(m_look.filter);
    m_filter->showFindShortcut();
    m_reading = ReadingLine::forPlainField(*m_filter, this);
    m_list->setObjectName(m_name + QLatin1String("List"));
    m_list->setAccessibleName(m_look.title);
    m_nothing->setObjectName(m_name + QLatin1String("Nothing"));
    m_unchosen->setObjectName(m_name + QLatin1String("Unchosen"));
    buildLayout();
    setPage(nullptr);

    addCommand("filter", tr("&Find"), ActionRegistry::Effect::Local,
               [this] {
                   m_parts->turnToList();
                   m_filter->setFocus(Qt::ShortcutFocusReason);
                   m_filter->selectAll();
               },
               {QKeySequence::Find});
    connect(m_target, &WriteTarget::unlockRequested, this, &Workspace::unlockRequested);
    connect(m_target, &WriteTarget::changed, this, &ListWorkspace::rowsChanged);
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, &ListWorkspace::rowsChanged);
    connect(m_filter, &QLineEdit::returnPressed, this, &ListWorkspace::focusFirst);
    connect(m_filter, &FilterField::listRequested, this, &ListWorkspace::focusFirst);
    connect(m_filter, &FilterField::left, this, &ListWorkspace::focusFirst);
    connect(m_list, &GroupedList::chosen, this, [this] { cellsChanged(); });
    connect(m_list, &GroupedList::chosen, this, &ListWorkspace::rowChosen);
    connect(m_list, &GroupedList::selectedIdsChanged, this, &ListWorkspace::cellsChanged,
            Qt::QueuedConnection);
    connect(m_list, &QAbstractItemView::pressed, this, [this] { m_wanted.clear(); });
    connect(m_list, &QAbstractItemView::activated, this, [this] {
        m_parts->turnToPage();
        m_page->setFocus(Qt::OtherFocusReason);
    });
    connect(m_sheets, &SheetStack::sheetShown, m_parts, &ListAndPage::turnToPage);
    connect(m_sheets, &SheetStack::sheetLeft, this, &ListWorkspace::focusFirst);
    m_clock.setInterval(500);
    connect(&m_clock, &QTimer::timeout, this, &ListWorkspace::cellsChanged);
}

void ListWorkspace::buildLayout()
{
    m_head->parts().setContentsMargins(8, 0, 8, 1);
    m_head->parts().addWidget(m_filter, 1);
    m_doubt->setObjectName(m_name + QLatin1String("Doubt"));
    m_doubt->setClosable(false);
    m_nothing->hide();
    m_left = new QWidget(this);
    auto *const right = new QWidget(this);
    auto *const backRow = new FrameRow(FrameRow::Kind::Second, right);
    QToolButton *const back =
        newBackButton(QByteArray(m_look.id + "Back").constData(), tr("Back to List"), backRow);
    backRow->parts().setContentsMargins(8, 0, 8, 1);
    backRow->parts().addWidget(back);
    backRow->parts().addStretch(1);
    backRow->hide();
    framePage(*right, {.header = backRow, .content = m_sheets});
    m_parts = new ListAndPage(m_name + QLatin1String("Splitter"), m_left, right, this);
    connect(m_parts, &ListAndPage::coversListChanged, backRow,
            [this, backRow] { backRow->setVisible(m_parts->coversList()); });
    connect(back, &QToolButton::clicked, this, &ListWorkspace::focusFirst); // an open sheet keeps the page
    m_parts->setLeastWidths(m_look.isCompact ? 240 : 360, 420);
    m_parts->splitter().setStretchFactor(0, m_look.isCompact ? 0 : 1);
    m_parts->splitter().setStretchFactor(1, 1);
    m_parts->splitter().setSizes(m_look.isCompact ? QList{304, 916} : QList{690, 530});
    m_list->setHeaderHidden(m_look.isCompact);
    framePage(*this, {.content = m_parts});
}

QAction *ListWorkspace::addCommand(const char *verb, const QString &text, ActionRegistry::Effect effect,
                                   const std::function<void()> &act, const QList<QKeySequence> &shortcuts)
{
    QAction *const action = m_registry.add(this, {.id = m_look.id + '.' + verb,
                                                  .text = text,
                                                  .group = m_look.title,
                                                  .effect = effect,
                                                  .shortcuts = shortcuts});
    connect(action, &QAction::triggered, this, [this, action, act] {
        updateCells(); // the selected thing may have ended a moment ago
        if (action->isEnabled())
            act();
        cellsChanged();
    });
    return action;
}

void ListWorkspace::setHeadActions(QAction *main, const QList<QAction *> &more)
{
    ActionRegistry::offerOnAllPages(more + QList{main});
    main->setIcon(glyphIcon(Glyph::Add));
    QToolButton *const button = newHeadButton(main, this);
    if (m_look.isCompact)
        button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_head->parts().addWidget(button);
    m_head->parts().addWidget(newMoreButton(m_name + QLatin1String("More"), tr("List actions"), more, this));
    connect(m_nothing, &EmptyView::activated, main, &QAction::trigger);
}

void ListWorkspace::frameList(QWidget *api, QWidget *facts, QWidget *footer)
{
    if (api)
        m_head->parts().insertWidget(0, api);
    framePage(*m_left, {.header = m_head,
                        .facts = facts ? stacked({m_reading, facts}, nullptr, this) : m_reading,
                        .notices = {m_doubt},
                        .content = m_list,
                        .empty = m_nothing,
                        .footer = footer});
}

QPushButton *ListWorkspace::showDoubt(const QString &text, const QString &button)
{
    if (text.isEmpty())
        m_doubt->dismiss();
    if (text.isEmpty() || (!m_doubt->isHidden() && m_doubt->text() == text))
        return nullptr;
    m_doubt->showMessage(Severity::Warning, text);
    return button.isEmpty() ? nullptr : m_doubt->addButton(button, m_name + QLatin1String("DoubtLink"));
}

void ListWorkspace::setPage(QWidget *page)
{
    m_page = page ? page : m_unchosen;
    m_sheets->setPage(m_page);
}

const TextFilter &ListWorkspace::filter() const
{
    return m_reading->filter();
}

void ListWorkspace::selectSoon(const QByteArray &id)
{
    m_wanted = id;
    m_filter->clear();
    rowsChanged();
}

void ListWorkspace::showItem(const Destination &destination)
{
    if (m_sheets->sheet())
        m_sheets->sheet()->putAside();
    if (const auto *const lease = std::get_if<ToLease>(&destination))
        selectSoon(QByteArray::number(lease->id));
    else if (const auto *const lock = std::get_if<ToLock>(&destination))
        selectSoon(lock->id);
    focusFirst();
}

void ListWorkspace::fillLocation(Location &location) const
{
    location.name = m_wanted.isEmpty() ? m_list->current() : m_wanted;
    location.query.pattern.text = m_filter->text();
}

void ListWorkspace::showLocation(const Location &location)
{
    if (location.name == m_list->current() && location.query.pattern.text == m_filter->text())
        return;
    m_wanted = location.name;
    m_filter->setText(location.query.pattern.text);
    rowsChanged();
}

void ListWorkspace::rowsChanged()
{
    if (!isVisible())
        return;
    updateRows();
    const bool isEmpty = m_list->isEmpty();
    if (m_reading->reportMatches(!isEmpty, hasAllRows()))
        return;
    const bool losesFocus = isEmpty
                                ? m_list->hasFocus()
                                : m_nothing->isVisible() && m_nothing->isAncestorOf(window()->focusWidget());
    m_unchosen->setContent(isEmpty ? QString() : m_look.unchosen, isEmpty ? QString() : m_look.unchosenText);
    m_list->setVisible(!isEmpty);
    m_nothing->setVisible(isEmpty);
    if (m_list->select(m_wanted))
        m_wanted.clear();
    if (losesFocus)
        focusFirst();
    cellsChanged();
}

void ListWorkspace::cellsChanged()
{
    if (!isVisible())
        return;
    m_clock.start(); // one repaint serves both
    updateCells();
    m_list->refresh();
    emit selectionChanged();
}

void ListWorkspace::focusFirst()
{
    if (Sheet *sheet = m_sheets->sheet()) {
        m_parts->turnToPage();
        sheet->setFocus(Qt::OtherFocusReason);
        return;
    }
    m_parts->turnToList();
    if (m_list->isEmpty()) {
        m_nothing->setFocus(Qt::OtherFocusReason);
        m_nothing->focusButton();
        return;
    }
    if (m_filter->hasFocus() && m_list->current().isEmpty() && !m_list->onScreen().empty())
        m_list->select(m_list->onScreen().front());
    m_list->setFocus(Qt::OtherFocusReason);
}

void ListWorkspace::showEvent(QShowEvent *event)
{
    Workspace::showEvent(event);
    m_clock.start();
    rowsChanged();
}

void ListWorkspace::hideEvent(QHideEvent *event)
{
    Workspace::hideEvent(event);
    m_clock.stop();
    updateCells();
}

void ListWorkspace::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        focusFirst();
    else
        Workspace::keyPressEvent(event);
}

} // namespace etcdscope
