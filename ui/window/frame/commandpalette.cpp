// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/commandpalette.h"

#include "ui/text/englishtexts.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/paletteterms.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QStandardItemModel>
#include <QStyledItemDelegate>
#include <QTreeView>

#include <algorithm>
#include <optional>
#include <utility>

Q_DECLARE_METATYPE(std::function<void()>)

namespace etcdscope {

namespace {

enum Column { ActionColumn, GroupColumn, ShortcutColumn, ColumnCount };
constexpr int margin = 8; // around the parts and between them
constexpr int ActionRole = Qt::UserRole;
constexpr int FinderRole = Qt::UserRole + 1;
constexpr int OpenRole = Qt::UserRole + 2;
constexpr qsizetype maxRecentCommands = 5;

// These continue the ranks of matchRank().
constexpr int termRank = 3;        // a term that contains the text is no better than a name that does
constexpr int groupRank = 5;       // some of the words are only in the name of the command's group
constexpr int unavailableRank = 6; // is added for a command that cannot run

/// Rows with some air between them.
class RowDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return QStyledItemDelegate::sizeHint(option, index) +
               QSize(index.column() == ActionColumn ? 0 : 16, air);
    }

    static constexpr int air = 8;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        option->text = withoutFarMiddle(option->text);
        const QColor muted = toneText(option->palette, Tone::Muted);
        if (!(index.flags() & Qt::ItemIsSelectable)) // a heading
            option->palette.setColor(QPalette::Disabled, QPalette::Text, muted);
        else if (index.column() != ActionColumn)
            option->palette.setColor(option->state & QStyle::State_Active ? QPalette::Active
                                                                          : QPalette::Inactive,
                                     QPalette::Text, muted);
    }
};

/// Whether the text has every word, in any order.
bool hasWords(const QString &text, const QString &typed)
{
    const QStringList words = typed.split(u' ', Qt::SkipEmptyParts);
    return std::ranges::all_of(
        words, [&text](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
}

struct CommandMatch
{
    QAction *action = nullptr;
    int rank = 0;
    QString term = {}; ///< by which it was found, if not by its name
};

/// The best way in which the name, a term or the group of the action has all typed words.
std::optional<CommandMatch> matchCommand(QAction *action, const QStringList &terms, const QString &typed)
{
    const QString name = ActionRegistry::fullTextOf(action).remove(u'…');
    const QString groupAndName = ActionRegistry::groupOf(action) + u' ' + name;
    if (typed.isEmpty() || matchRank(groupAndName, typed) == 0)
        return CommandMatch{action};
    std::optional<CommandMatch> best;
    const auto keepIfBetter = [&](int rank, const QString &term) {
        if (!best || rank < best->rank)
            best = CommandMatch{action, rank, term};
    };
    if (hasWords(groupAndName, typed))
        keepIfBetter(hasWords(name, typed) ? matchRank(name, typed) : groupRank, {});
    for (const QString &term : terms) {
        const int rank = matchRank(term, typed);
        if (hasWords(name + u' ' + term, typed))
            keepIfBetter(rank == 0 ? 0 : std::max(rank, termRank), term);
        else if (hasWords(groupAndName + u' ' + term, typed))
            keepIfBetter(groupRank, term);
    }
    return best;
}

} // namespace

CommandPalette::CommandPalette(QWidget *window)
    : QFrame(window)
    , m_field(new QLineEdit(this))
    , m_list(new QTreeView(this))
    , m_nothing(new QLabel(tr("No matching command."), this))
    , m_model(new QStandardItemModel(0, ColumnCount, this))
{
    setObjectName(QStringLiteral("palette"));
    setAccessibleName(tr("Command Palette"));
    setFrameStyle(int(QFrame::StyledPanel) | int(QFrame::Raised));
    setAutoFillBackground(true);
    hide();

    m_field->setObjectName(QStringLiteral("palette.field"));
    m_field->setAccessibleName(tr("Search commands, keys and connections"));
    m_field->setPlaceholderText(tr("Search commands, keys and connections"));
    m_field->installEventFilter(this);
    connect(m_field, &QLineEdit::textChanged, this, &CommandPalette::textChanged);

    m_list->setObjectName(QStringLiteral("palette.list"));
    m_list->setAccessibleName(tr("Commands"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new RowDelegate(m_list));
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setHeaderHidden(true);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(ActionColumn, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(GroupColumn, QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(ShortcutColumn, QHeaderView::ResizeToContents);
    connect(m_list, &QTreeView::clicked, this, &CommandPalette::choose);

    m_nothing->setObjectName(QStringLiteral("palette.nothing"));
    m_nothing->setAlignment(Qt::AlignCenter);
    m_nothing->setEnabled(false);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(margin, margin, margin, margin);
    layout->setSpacing(margin);
    layout->addWidget(m_field);
    layout->addWidget(m_nothing);
    layout->addWidget(m_list, 1);
    window->installEventFilter(this);
}

void CommandPalette::open(const QList<QAction *> &actions, const QList<Finder *> &finders)
{
    endSearch();
    m_actions = QList<QPointer<QAction>>(actions.begin(), actions.end());
    m_finders = QList<QPointer<Finder>>(finders.begin(), finders.end());
    for (const Finder *finder : finders)
        connect(finder, &Finder::progressed, this, &CommandPalette::fill);
    if (!isVisible())
        m_focusBefore = window()->focusWidget();
    m_field->clear();
    textChanged({});
    place();
    show();
    raise();
    m_field->setFocus(Qt::ShortcutFocusReason);
}

void CommandPalette::endSearch()
{
    for (Finder *finder : std::as_const(m_finders)) {
        if (finder) {
            finder->disconnect(this);
            finder->search({});
        }
    }
    m_finders.clear();
}

QList<QAction *> CommandPalette::recentActions() const
{
    QList<QAction *> recent;
    for (const QByteArray &id : m_recentIds) {
        for (QAction *action : m_actions) {
            if (action && action->isEnabled() && ActionRegistry::idOf(action) == id)
                recent += action;
        }
    }
    return recent.mid(0, maxRecentCommands);
}

CommandPalette::Group CommandPalette::matchingActions(const QList<QAction *> &actions,
                                                      const QString &title) const
{
    const QString typed = m_field->text().remove(u'…').trimmed();
    const QHash<QByteArray, QStringList> allTerms = paletteTerms();
    std::vector<CommandMatch> matches;
    for (QAction *action : actions) {
        QStringList terms = ActionRegistry::termsOf(action) + allTerms.value(ActionRegistry::idOf(action));
        // People read the English names in etcd's documentation and in answers on the web.
        if (QString english = englishTextOf(action->text()); !english.isEmpty() && english != action->text())
            terms += english.remove(u'&').remove(u'…');
        if (std::optional<CommandMatch> match = matchCommand(action, terms, typed)) {
            // What cannot be done is worth knowing, but after all that can.
            match->rank += action->isEnabled() ? 0 : unavailableRank;
            matches.push_back(*match);
        }
    }
    std::ranges::stable_sort(matches, {}, &CommandMatch::rank);
    Group group{.rank = matches.empty() ? 0 : matches.front().rank, .title = title, .rows = {}};
    for (const CommandMatch &match : matches) {
        const QAction *action = match.action;
        QString own = ActionRegistry::fullTextOf(action);
        if (action->isCheckable() && !action->actionGroup())
            own = (action->isChecked() ? tr("%1 (on)", "a toggle") : tr("%1 (off)", "a toggle")).arg(own);
        const QString text =
            match.term.isEmpty() ? own : tr("%1 · %2", "a command, and what it is for").arg(own, match.term);
        const QString reason = ActionRegistry::reasonOf(action);
        const QString shown = action->isEnabled() ? text
                              : reason.isEmpty()  ? tr("%1 (not available now)").arg(text)
                                                  : tr("%1 (not available: %2)").arg(text, reason);
        auto *name = new QStandardItem(shown);
        name->setData(QVariant::fromValue(QPointer<QAction>(match.action)), ActionRole);
        name->setToolTip(plainToolTip(reason));
        const QList<QStandardItem *> row{
            name, new QStandardItem(ActionRegistry::groupOf(action)),
            new QStandardItem(action->shortcut().toString(QKeySequence::NativeText))};
        for (QStandardItem *item : row)
            item->setEnabled(action->isEnabled());
        group.rows.push_back(row);
    }
    return group;
}

CommandPalette::Group CommandPalette::matchesOf(Finder &finder) const
{
    const QList<Finder::Found> found = finder.found();
    Group group{.rank = found.isEmpty() ? 0 : found.first().rank, .title = finder.title(), .rows = {}};
    for (const Finder::Found &one : found) {
        auto *name = new QStandardItem(one.name);
        name->setData(QVariant::fromValue(QPointer<Finder>(&finder)), FinderRole);
        name->setData(QVariant::fromValue(one.open), OpenRole);
        group.rows.push_back({name, new QStandardItem(one.place), new QStandardItem});
    }
    return group;
}

void CommandPalette::textChanged(const QString &text)
{
    m_hasMoved = false;
    for (Finder *finder : std::as_const(m_finders)) {
        if (finder)
            finder->search(text.trimmed());
    }
    fill();
}

/// The results of a finder can arrive later. Then the row that the user has selected stays selected.
void CommandPalette::fill()
{
    const QString selected = m_hasMoved ? m_list->currentIndex().data().toString() : QString();
    const bool hasText = !m_field->text().trimmed().isEmpty();
    const QList<QAction *> recent = hasText ? QList<QAction *>() : recentActions();
    QList<QAction *> others;
    for (QAction *action : std::as_const(m_actions)) {
        if (action && !recent.contains(action))
            others += action;
    }
    std::vector<Group> groups{matchingActions(recent, tr("Recent commands"))};
    for (Finder *finder : std::as_const(m_finders)) {
        if (finder)
            groups.push_back(matchesOf(*finder));
    }
    // Among equal matches a command wins. Without a text, the long list would hide the recent keys.
    groups.insert(hasText ? groups.begin() : groups.end(), matchingActions(others, tr("Commands")));
    std::erase_if(groups, [](const Group &group) { return group.rows.empty(); });
    std::ranges::stable_sort(groups, {}, &Group::rank);
    m_model->removeRows(0, m_model->rowCount());
    const bool hasHeadings = groups.size() > 1 || (hasText && !m_finders.isEmpty());
    for (const Group &group : groups) {
        if (hasHeadings) {
            auto *heading = new QStandardItem(group.title);
            heading->setFont(boldFont(font()));
            heading->setFlags(Qt::NoItemFlags);
            m_model->appendRow(heading);
        }
        for (const QList<QStandardItem *> &row : group.rows)
            m_model->appendRow(row);
    }
    m_nothing->setVisible(groups.empty());
    m_list->setVisible(!groups.empty());
    const auto same = selected.isEmpty() ? QList<QStandardItem *>() : m_model->findItems(selected);
    if (same.isEmpty())
        selectFirstAvailable();
    else
        m_list->setCurrentIndex(same.first()->index());
}

void CommandPalette::place()
{
    const QSize space = parentWidget()->size();
    const int width = std::min(fontMetrics().averageCharWidth() * 110, space.width() - 32);
    const int most = std::min(fontMetrics().height() * 28, space.height() * 2 / 3);
    // No row is cut.
    const int row = listRowHeight(fontMetrics()) + RowDelegate::air;
    const int around = m_field->sizeHint().height() + 3 * margin + 2 * frameWidth();
    const int height = around + std::max((most - around) / row, 1) * row;
    setGeometry((space.width() - width) / 2, std::min(64, space.height() / 10), width, height);
}

void CommandPalette::selectFirstAvailable()
{
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const QModelIndex index = m_model->index(row, ActionColumn);
        if (index.flags() & Qt::ItemIsEnabled) {
            m_list->setCurrentIndex(index);
            m_list->scrollToTop();
            return;
        }
    }
    m_list->setCurrentIndex({});
}

void CommandPalette::choose()
{
    const QModelIndex current = m_list->currentIndex();
    if (!current.isValid() || !(current.flags() & Qt::ItemIsEnabled))
        return;
    const QModelIndex name = current.siblingAtColumn(ActionColumn);
    const auto action = name.data(ActionRole).value<QPointer<QAction>>();
    const auto finder = name.data(FinderRole).value<QPointer<Finder>>();
    const auto openFound = name.data(OpenRole).value<std::function<void()>>();
    close();
    if (action && action->isEnabled()) {
        m_recentIds.removeOne(ActionRegistry::idOf(action));
        m_recentIds.prepend(ActionRegistry::idOf(action));
        emit chosen(action);
    } else if (finder) {
        emit foundChosen(finder);
        openFound();
    }
}

void CommandPalette::close()
{
    if (!isVisible())
        return;
    hide();
    endSearch();
    if (m_focusBefore)
        m_focusBefore->setFocus(Qt::OtherFocusReason);
}

bool CommandPalette::passOnToList(int key)
{
    return key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_PageUp || key == Qt::Key_PageDown;
}

bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == parentWidget()) {
        if (event->type() == QEvent::Resize && isVisible())
            place();
        return false;
    }
    switch (event->type()) {
    case QEvent::ShortcutOverride: {
        // These keys are the palette's while it is open, whatever they mean to the window.
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Escape || key == Qt::Key_Return || key == Qt::Key_Enter || passOnToList(key))
            event->accept();
        return false;
    }
    case QEvent::KeyPress: {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Escape)
            close();
        else if (key == Qt::Key_Return || key == Qt::Key_Enter)
            choose();
        else if (passOnToList(key)) {
            m_hasMoved = true;
            QApplication::sendEvent(m_list, event);
        } else
            return false;
        return true;
    }
    case QEvent::FocusOut:
        // A context menu of the field takes the focus for a moment only.
        if (static_cast<QFocusEvent *>(event)->reason() != Qt::PopupFocusReason &&
            static_cast<QFocusEvent *>(event)->reason() != Qt::ActiveWindowFocusReason && isVisible()) {
            hide();
            endSearch();
        }
        return false;
    default:
        return false;
    }
}

void CommandPalette::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::FontChange && isVisible())
        place();
    QFrame::changeEvent(event);
}

} // namespace etcdscope
