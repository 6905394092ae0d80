// SPDX-License-Identifier: Apache-2.0
#include "ui/locks/locksworkspace.h"

#include "core/session/session.h"
#include "ui/locks/lockpanel.h"
#include "ui/widgets/glyphs.h"
#include "ui/workspace/writetarget.h"

#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>

namespace etcdscope {

QString LocksWorkspace::whyNot(Session &session)
{
    return std::ranges::any_of(session.links(), &Link::locks)
               ? QString()
               : tr("Only locks of the v2 API are supported, and this session has no v2 keys.");
}

LocksWorkspace::LocksWorkspace(Session &session, ActionRegistry &registry, QWidget *parent)
    : Workspace(parent)
    , m_registry(registry)
    , m_target(new WriteTarget(session, this))
    , m_tabs(new QTabWidget(this))
{
    setObjectName(QStringLiteral("locksWorkspace"));
    connect(m_target, &WriteTarget::unlockRequested, this, &LocksWorkspace::unlockRequested);
    m_tabs->setObjectName(QStringLiteral("locksTabs"));
    m_tabs->setAccessibleName(tr("Locks and elections"));
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setObjectName(QStringLiteral("locksTabBar"));
    m_tabs->tabBar()->setAccessibleName(tr("Locks and elections"));
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_tabs);
    const auto addLink = [this](const Link *link) {
        if (link->locks())
            addLocks(*link->locks());
    };
    std::ranges::for_each(session.links(), addLink);
    connect(&session, &Session::linkAdded, this, addLink);
}

void LocksWorkspace::addLocks(Locks &locks)
{
    add(new LockPanel(locks, LockKind::Lock, *m_target, m_registry, this),
        lockWord(LockKind::Lock, LockWord::Tab));
    if (Locks *candidacies = locks.candidacies())
        add(new LockPanel(*candidacies, LockKind::Election, *m_target, m_registry, this),
            lockWord(LockKind::Election, LockWord::Tab));
}

void LocksWorkspace::add(LockPanel *panel, const QString &name)
{
    m_panels.push_back(panel);
    m_tabs->addTab(panel, name);
    connect(&panel->board(), &LockBoard::claimChanged, this, &LocksWorkspace::claimsChanged);
    connect(panel, &LockPanel::messageRequested, this, &LocksWorkspace::messageRequested);
}

QString LocksWorkspace::title() const
{
    return tr("Locks");
}

QIcon LocksWorkspace::icon() const
{
    return glyphIcon(Glyph::Locked);
}

std::vector<LockClaim *> LocksWorkspace::claims() const
{
    std::vector<LockClaim *> all;
    for (LockPanel *panel : m_panels)
        std::ranges::copy_if(panel->board().claims(), std::back_inserter(all), [](const LockClaim *claim) {
            return claim->state() == LockClaim::State::Waiting || claim->state() == LockClaim::State::Held;
        });
    return all;
}

int LocksWorkspace::claimCount() const
{
    return int(claims().size());
}

void LocksWorkspace::releaseClaims()
{
    for (LockClaim *claim : claims())
        claim->release();
}

void LocksWorkspace::bringToFront(const QWidget &part)
{
    const auto panel = std::ranges::find_if(
        m_panels, [&part](const LockPanel *one) { return one == &part || one->isAncestorOf(&part); });
    if (panel != m_panels.end())
        m_tabs->setCurrentWidget(*panel);
}

void LocksWorkspace::focusFirst()
{
    if (auto *panel = qobject_cast<LockPanel *>(m_tabs->currentWidget()))
        panel->focusFirst();
}

WorkspaceSpec locksWorkspace()
{
    return {.id = "locks",
            .title = LocksWorkspace::tr("Locks"),
            .icon = glyphIcon(Glyph::Locked),
            .make = [](Session &session, ActionRegistry &actions, QWidget *parent) -> Workspace * {
                return new LocksWorkspace(session, actions, parent);
            },
            .whyNot = &LocksWorkspace::whyNot};
}

} // namespace etcdscope
