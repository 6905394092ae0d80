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

/// Connects Resolve Conflicts to the drafts of a view, which owns it. Each key keeps its ResolvePage until
/// its draft is gone. Typed text goes into the draft, but the draft gets a new base only when all conflicts
/// are resolved. So after a restart it is still in conflict.
class ConflictResolver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConflictResolver)

public:
    /// Both are borrowed.
    ConflictResolver(const OpenKey &key, KeyNavigator &navigator, QObject *parent);

    /// Of the open key.
    [[nodiscard]] bool hasConflict() const;
    /// Shows the page once `key` is open and read, if its draft is in conflict. See
    /// KeyPage::resolveRequested().
    void open(const QByteArray &key, bool isBySave = false);

private:
    [[nodiscard]] ResolvePage &pageOf(const QByteArray &key);
    void present(ResolvePage &page);
    void followKey();
    void followDraft(const QByteArray &key);
    void finish(const Draft &result, bool stages);
    void goBack(ResolvePage &page);
    void leave();

    const OpenKey &m_key;
    KeyNavigator &m_navigator;
    KeyPanel &m_panel;
    QHash<QByteArray, ResolvePage *> m_pages; // owned by the view's panel
    const ResolvePage *m_edited = nullptr;    // has changed a draft behind its editor
    QByteArray m_awaited;
};

} // namespace etcdscope
