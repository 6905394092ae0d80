// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keyclipboard.h"

#include "ui/keyeditor/keyactions.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keys/clipboard/keycopier.h"
#include "ui/keys/keymimedata.h"
#include "ui/keys/keypaste.h"
#include "ui/keys/keyspaceview.h"
#include "ui/workspace/actionregistry.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>

namespace etcdscope {

KeyClipboard::KeyClipboard(KeySpaceView &view, ActionRegistry &registry)
    : QObject(&view)
    , m_view(view)
{
    QAction *const copyKey = view.keyActions().copyKey;
    const auto add = [&](const char *id, const QString &text, QKeySequence::StandardKey shortcut) {
        return registry.add(view.browser().lists(), {.id = id,
                                                     .text = text,
                                                     .group = ActionRegistry::groupOf(copyKey),
                                                     .effect = ActionRegistry::Effect::Writes,
                                                     .shortcuts = {QKeySequence(shortcut)},
                                                     .section = MenuSection::CopyKey});
    };
    QAction *const cutKey = add("keys.cut", tr("Cut Key"), QKeySequence::Cut);
    QAction *const pasteKeys = add("keys.paste", tr("Paste Keys"), QKeySequence::Paste);
    connect(copyKey, &QAction::triggered, this, [this] { copy(false); });
    connect(cutKey, &QAction::triggered, this, [this] { copy(true); });
    connect(pasteKeys, &QAction::triggered, this, &KeyClipboard::paste);
    const auto updateCut = [copyKey, cutKey] {
        ActionRegistry::setUnavailable(cutKey, ActionRegistry::reasonOf(copyKey));
    };
    connect(&view.keyActions(), &KeyActions::targetChanged, this, updateCut);
    updateCut();
    connect(&view, &KeySpaceView::menuMade, this, [copyKey, cutKey, pasteKeys](QMenu *menu) {
        menu->insertActions(menu->actions().value(menu->actions().indexOf(copyKey) + 1), {cutKey, pasteKeys});
    });
}

void KeyClipboard::copy(bool isCut)
{
    std::unique_ptr<KeyMimeData> data = KeyMimeData::fromSelection(m_view);
    if (!data)
        return;
    data->isCut = isCut;
    emit m_view.messageRequested(isCut
                                     ? tr("%Ln row(s) cut. Paste to move.", nullptr, int(data->names.size()))
                                     : KeyCopier::namesNote(data->names));
    QGuiApplication::clipboard()->setMimeData(data.release());
}

void KeyClipboard::paste()
{
    if (const auto *const data = qobject_cast<const KeyMimeData *>(QGuiApplication::clipboard()->mimeData()))
        KeyPaste(*data, m_view, m_view.currentTarget(), data->isCut).preview();
    else
        emit m_view.messageRequested(tr("Copy or cut keys in this window first."));
}

} // namespace etcdscope
