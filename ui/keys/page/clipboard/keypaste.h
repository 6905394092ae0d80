// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/selectedkeys.h"

#include <QCoreApplication>
#include <QPointer>

namespace etcdscope {

class KeyMimeData;
class KeyNavigator;
struct ToOriginals;

/// One paste or drop. It computes the new names and opens a preview, but never writes. Within one v3 tree,
/// the preview is the rename sheet. Otherwise it is the Transfer page, even between two tabs with the same
/// cluster ID, because different clusters can share an ID.
class KeyPaste final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::KeyPaste)

public:
    /// The rows go into `target` if it is a folder, or into its parent if it is a key or a copied folder.
    /// Without a target, they keep their full names. `data` is not kept.
    KeyPaste(const KeyMimeData &data, KeyNavigator &navigator, const KeyTarget &target, bool isMove);

    /// Why the rows cannot go there; empty if they can.
    [[nodiscard]] QString refusal() const;
    [[nodiscard]] const QByteArray &folder() const { return m_folder; }
    /// Opens the preview, or reports the refusal().
    void preview() const;

    /// Opens the import preview for pasted `etcdctl put` commands or .env lines; returns false for other
    /// text. Commands keep their key names. Keys from .env lines go into `target`, or its parent if it is a
    /// key.
    [[nodiscard]] static bool previewPastedText(const QByteArray &text, KeyNavigator &navigator,
                                                const KeyTarget &target);
    /// Opens the delete confirmation for the source keys, after a move has copied them.
    static void showDeleteOriginals(KeyNavigator &source, const ToOriginals &request);

private:
    [[nodiscard]] bool staysInPlace() const;

    QPointer<KeyNavigator> m_source;
    KeyNavigator &m_navigator;
    SelectedKeys m_selection;
    QByteArray m_parent;
    QByteArray m_folder;
    bool m_isMove;
    bool m_isIntoItself = false;
};

} // namespace etcdscope
