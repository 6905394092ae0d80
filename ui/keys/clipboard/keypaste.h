// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keytree/selectedkeys.h"

#include <QCoreApplication>
#include <QPointer>

namespace etcdscope {

class KeyMimeData;
class KeyNavigator;
struct TransferRequest;

/// One paste or drop. It computes the new names and opens a preview, but never writes. Within one v3 tree,
/// the preview is the rename sheet. Otherwise it is the Transfer page. That includes two tabs of one cluster,
/// because equal cluster IDs do not prove that the cluster is the same.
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
    /// text. Commands keep their key names. Lines of .env go into the folder `target`, or beside the key
    /// `target`.
    [[nodiscard]] static bool previewPastedText(const QByteArray &text, KeyNavigator &navigator,
                                                const KeyTarget &target);
    /// Opens the delete sheet for TransferRequest::Kind::DeleteOriginals.
    static void showDeleteOriginals(KeyNavigator &source, const TransferRequest &request);

private:
    [[nodiscard]] bool staysInPlace() const;

    QPointer<KeyNavigator> m_source;
    KeyNavigator &m_navigator;
    SelectedKeys m_selection;
    QByteArray m_parent; // the common parent folder of the copied rows
    QByteArray m_folder;
    bool m_isMove;
    bool m_isIntoItself = false;
};

} // namespace etcdscope
