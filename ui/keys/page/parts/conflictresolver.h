// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QObject>

namespace etcdscope {

class KeyNavigator;
class KeyPanel;
class OpenKey;
class ResolvePage;
struct Draft;

/// Connects the Resolve Conflicts page to the drafts. The view owns this object. Each key keeps its
/// ResolvePage until its draft is gone. Text typed there goes into the draft, but the draft is rebased only
/// when all conflicts are resolved. So a half-resolved draft is still in conflict after a restart.
class ConflictResolver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConflictResolver)

public:
    ConflictResolver(const OpenKey &key, KeyNavigator &navigator, QObject *parent);

    [[nodiscard]] bool hasConflict() const;
    /// Shows Resolve Conflicts for the open key `key`, as soon as its draft is known to be in conflict.
    /// `isBySave` = an attempt to save has found the conflict.
    void open(const QByteArray &key, bool isBySave = false);

private:
    [[nodiscard]] ResolvePage &pageOf(const QByteArray &key);
    void showConflict(ResolvePage &page);
    void updateShownConflict();
    void removePageIfDraftIsGone(const QByteArray &key);
    void saveOrStageResult(const Draft &result, bool stages);
    void leaveWithResult(ResolvePage &page);
    void returnToEditor();

    const OpenKey &m_key;
    KeyNavigator &m_navigator;
    KeyPanel &m_panel;
    QHash<QByteArray, ResolvePage *> m_pages; // owned by the view's panel
    const ResolvePage *m_edited = nullptr;    // the page whose edits the key's editor has not seen yet
    QByteArray m_awaited;
};

} // namespace etcdscope
