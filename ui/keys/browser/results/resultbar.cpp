// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/resultbar.h"

#include "core/keys/query/query.h"
#include "ui/text/format.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/actionregistry.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>

namespace etcdscope {

ResultBar::ResultBar(Source source, QWidget *parent)
    : FrameRow(Kind::Actions, parent)
    , m_source(source)
    , m_label(plainLabel({}, this))
    , m_selectAll(newLinkButton(QStringLiteral("resultSelectAll"), tr("Select All"), this))
{
    setObjectName(QStringLiteral("resultBar"));
    m_label->setObjectName(QStringLiteral("resultScope"));
    m_label->setForegroundRole(QPalette::PlaceholderText);
    connect(m_selectAll, &QPushButton::clicked, this, &ResultBar::selectAllRequested);
    parts().setContentsMargins(12, parts().contentsMargins().top(), 4, parts().contentsMargins().bottom());
    parts().setSpacing(4); // tight, so that all buttons fit into half a window
    parts().addWidget(m_label);
    parts().addWidget(m_selectAll);
    parts().addStretch(1);
    const auto add = [this](ResultAction action, const char *name, const QIcon &icon) {
        auto *const button = new QPushButton(icon, titleOf(action), this);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, [this, action] { emit requested(action); });
        parts().addWidget(button);
        m_buttons.append({action, button});
    };
    add(ResultAction::Export, "resultExport", glyphIcon(Glyph::Download));
    if (source != Source::Snapshot)
        add(ResultAction::Watch, "resultWatch", glyphIcon(Glyph::Watch));
    add(ResultAction::CopyTo, "resultCopyTo", glyphIcon(Glyph::Transfer));
    if (source == Source::Cluster)
        add(ResultAction::Delete, "resultDelete", glyphIcon(Glyph::Remove, Tone::Error));
    m_more = newMoreMenuButton(
        QStringLiteral("resultMore"), tr("Result actions"), [this](QMenu &menu) { fillMoreMenu(menu); },
        this);
    parts().addWidget(m_more);
    updateButtons();
}

void ResultBar::useActions(const QHash<ResultAction, QAction *> &actions)
{
    m_actions = actions;
    setObjectName(QStringLiteral("folderBar"));
    for (QWidget *const part : findChildren<QWidget *>())
        part->setObjectName(part->objectName().replace(QLatin1String("result"), QLatin1String("folderBar")));
    m_more->setToolTip(tr("Folder actions"));
    m_more->setAccessibleName(m_more->toolTip());
    for (const QAction *const action : actions)
        connect(action, &QAction::changed, this, &ResultBar::updateButtons);
    connect(this, &ResultBar::requested, this, [this](ResultAction action) { m_actions[action]->trigger(); });
    updateButtons();
}

void ResultBar::setScope(const ResultScope &scope)
{
    if (std::exchange(m_scope, scope) != scope)
        updateButtons();
}

void ResultBar::addLink(QPushButton &link)
{
    m_link = &link;
    link.setAutoDefault(false);
    setButtonRole(link, ButtonRole::Link);
    parts().addWidget(&link);
}

void ResultBar::setWriteRefusal(const QString &refusal)
{
    m_writeRefusal = refusal;
    updateButtons();
}

QString ResultBar::refusalOf(ResultAction action) const
{
    if (!m_actions.isEmpty())
        return ActionRegistry::reasonOf(m_actions[action]);
    if (action == ResultAction::Watch && m_source == Source::Snapshot)
        return tr("A snapshot cannot be watched.");
    if (action == ResultAction::Delete && !m_writeRefusal.isEmpty())
        return m_writeRefusal;
    if (!m_scope.refusal.isEmpty())
        return m_scope.refusal;
    if (action == ResultAction::Watch && m_scope.isSelection) {
        qsizetype leastBytes = 0; // of the query, which would be slow to write for long names
        for (const QByteArray &key : m_scope.selected)
            leastBytes += key.size() + 7; // "@key = "
        if (leastBytes > Query::mostBytes || Query(watchedQuery(m_scope)).mistake())
            return tr("Too many keys are selected for one watch.");
    }
    // Watch and Restore work without results, because they also cover keys that do not match now.
    if (m_scope.count == 0 && action != ResultAction::Watch && action != ResultAction::Restore)
        return tr("There are no results.");
    return {};
}

QString ResultBar::titleOf(ResultAction action) const
{
    switch (action) {
    case ResultAction::Export:
        return tr("Export…");
    case ResultAction::Watch:
        return tr("Watch", "a button: watch these keys");
    case ResultAction::CopyTo:
        return m_source == Source::Cluster ? tr("Copy To…") : tr("Restore To…");
    case ResultAction::Delete:
        return tr("Delete…");
    case ResultAction::Compare:
        return tr("Compare…");
    case ResultAction::Restore:
        return tr("Restore from Snapshot…");
    case ResultAction::CopyNames:
        break;
    }
    return tr("Copy Names");
}

QString ResultBar::scopeTitle() const
{
    if (m_scope.isSelection)
        return tr("%1 selected").arg(formatNumber(m_scope.count.value_or(0)));
    if (m_scope.hasUnloaded)
        return tr("All results, loaded or not");
    if (m_scope.count.value_or(0) == 0)
        return tr("All results");
    return m_scope.count == 1 ? tr("1 result") : tr("All %1 results").arg(formatNumber(*m_scope.count));
}

void ResultBar::fillMoreMenu(QMenu &menu)
{
    QList<ResultAction> actions;
    for (const auto &[action, button] : std::as_const(m_buttons)) {
        if (button->isHidden())
            actions.append(action);
    }
    actions.append(ResultAction::Compare);
    if (m_source == Source::Cluster && m_actions.isEmpty())
        actions.append(ResultAction::Restore);
    if (m_actions.isEmpty())
        actions.append(ResultAction::CopyNames);
    menu.setToolTipsVisible(true);
    for (const ResultAction action : std::as_const(actions)) {
        QAction *const entry = menu.addAction(titleOf(action), this, [this, action] {
            if (refusalOf(action).isEmpty()) // the results may have changed since the menu opened
                emit requested(action);
        });
        entry->setEnabled(refusalOf(action).isEmpty());
        entry->setToolTip(plainToolTip(refusalOf(action)));
    }
    menu.addActions(QWidget::actions()); // actions that other features have added to this bar
    menu.addSeparator();
    emit moreMenuAboutToShow(menu);
}

void ResultBar::updateButtons()
{
    m_label->setText(scopeTitle());
    m_selectAll->setVisible(m_scope.isSelection);
    for (const auto &[action, button] : std::as_const(m_buttons)) {
        const QString refusal = refusalOf(action);
        button->setEnabled(refusal.isEmpty());
        button->setToolTip(plainToolTip(refusal));
    }
    hideOverflowingButtons();
    emit actionAvailabilityChanged();
}

void ResultBar::hideOverflowingButtons()
{
    const QMargins margins = parts().contentsMargins();
    int room = width() - margins.left() - margins.right() - m_label->sizeHint().width() -
               m_more->sizeHint().width() - parts().spacing();
    for (const QPushButton *const link : {m_selectAll, m_link})
        room -= link && !link->isHidden() ? link->sizeHint().width() + parts().spacing() : 0;
    for (const auto &[action, button] : std::as_const(m_buttons)) {
        room -= button->sizeHint().width() + parts().spacing();
        button->setVisible(room >= 0);
    }
}

void ResultBar::resizeEvent(QResizeEvent *event)
{
    hideOverflowingButtons();
    FrameRow::resizeEvent(event);
}

} // namespace etcdscope
