// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagerowactions.h"

#include "core/analysis/usage/usagecollector.h"
#include "core/analysis/usage/usagereport.h"
#include "core/base/printable.h"
#include "core/keys/query/language/querytext.h"
#include "ui/analysis/usage/usagemodel.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QItemSelectionModel>
#include <QKeySequence>
#include <QPushButton>

#include <optional>
#include <utility>

namespace etcdscope {

UsageRowActions::UsageRowActions(UsageModel &model, QItemSelectionModel &selection, ActionRegistry &registry,
                                 QWidget *scope)
    : QWidget(scope)
    , m_model(model)
    , m_selection(selection)
{
    QHBoxLayout *const buttons = newRow(this, 8);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    const auto add = [&](const char *id, const QString &text, Glyph glyph, Target target) {
        QAction *const action = registry.add(
            scope, {.id = id, .text = text, .group = tr("Usage"), .effect = ActionRegistry::Effect::Reads});
        action->setIcon(glyphIcon(glyph));
        connect(action, &QAction::triggered, this, [this, target] { navigateTo(target); });
        return action;
    };
    m_open = add("usage.open", tr("Show Keys"), Glyph::GoTo, Target::Keys);
    m_history = add("usage.history", tr("History"), Glyph::History, Target::History);
    m_watch = add("usage.watch", tr("Watch"), Glyph::Watch, Target::Watch);
    for (QAction *const action : {m_open, m_history}) {
        QPushButton *const button = newActionButton(action, this);
        setButtonRole(*button, ButtonRole::Link);
        buttons->addWidget(button);
    }
    m_copy = registry.add(scope, {.id = "usage.copy",
                                  .text = tr("Copy Name"),
                                  .group = tr("Usage"),
                                  .shortcuts = {QKeySequence::Copy}});
    connect(m_copy, &QAction::triggered, this,
            [this] { QGuiApplication::clipboard()->setText(printable(row().row->name)); });
    connect(&selection, &QItemSelectionModel::currentChanged, this, &UsageRowActions::refresh);
    connect(&model, &UsageModel::modelReset, this, &UsageRowActions::refresh);
    refresh();
}

void UsageRowActions::open()
{
    m_open->trigger();
}

UsageNode &UsageRowActions::row() const
{
    UsageNode &node = m_model.nodeAt(m_selection.currentIndex());
    return node.isRemainderRow() ? *node.parent : node;
}

void UsageRowActions::refresh()
{
    setVisible(m_selection.currentIndex().isValid());
    m_open->setText(row().isKey() ? tr("Open Key") : tr("Show Keys"));
    const std::pair unselected{!m_selection.currentIndex().isValid(), tr("No row is selected.")};
    const std::pair unnamed{
        !destination(Target::Keys),
        tr("No query finds exactly this group. Open the group, and choose one of its keys.")};
    ActionRegistry::setUnavailableIf(m_open, {unselected, unnamed});
    ActionRegistry::setUnavailableIf(m_history, {unselected, unnamed});
    ActionRegistry::setUnavailableIf(
        m_watch, {unselected, {!m_model.hasRates(), tr("A snapshot cannot be watched.")}, unnamed});
    ActionRegistry::setUnavailableIf(m_copy,
                                     {unselected, {row().row->name.isEmpty(), tr("This row has no name.")}});
}

std::optional<Destination> UsageRowActions::destination(Target target) const
{
    const UsageNode &node = row();
    const UsageReport &report = m_model.report();
    const bool isGone = node.row->figures.keys == 0 && node.row->figures.deletedKeys > 0;
    if (target == Target::Keys && isGone)
        target = Target::History;
    if (node.isKey() && target == Target::Watch)
        return ToWatch{node.row->name};
    if (node.isKey())
        return ToKey{.key = node.row->name,
                     .show = target == Target::History ? ToKey::Show::History : ToKey::Show::Value};
    std::optional<QueryText> query = node.parent ? queryOfRow(report, *node.row) : report.request.filter;
    // ToWatch and ToPast have a field for the folder, so their query is only the report's filter.
    if (node.isFolder() && (target != Target::Keys || (!query && report.request.hasNoFilterOrGrouping())))
        query = report.request.filter;
    if (!query)
        return std::nullopt;
    const QByteArray folder = node.isFolder() ? node.row->name : QByteArray();
    if (target == Target::Watch)
        return ToWatch{.item = folder, .isFolder = true, .query = *query};
    if (target == Target::History)
        return ToPast{.item = folder, .isFolder = true, .query = *query};
    return query->isEmpty() ? Destination(ToFolder{folder}) : ToResults{*query};
}

void UsageRowActions::navigateTo(Target target)
{
    if (const std::optional<Destination> to = destination(target))
        Workspace::lead(this, *to);
}

} // namespace etcdscope
