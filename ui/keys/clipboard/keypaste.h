// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keytree/selectedkeys.h"

#include <QCoreApplication>
#include <QPointer>

namespace etcdscope {

class KeyMimeData;
class KeyNavigator;
struct TransferRequest;

/// One paste or drop. It works out the new names and opens a preview, and never writes. Within a v3 tree the
/// preview is the rename sheet. Otherwise it is Transfer's copy page, also for two tabs of one cluster:
/// clusters that were set up alike have the same id, so they cannot be told apart.
class KeyPaste final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::KeyPaste)

public:
    /// The rows go into `target` if it is a folder, and beside it if it is a key or one of the rows. Without
    /// a target they keep their names. `navigator` is borrowed; `data` is not kept.
    KeyPaste(const KeyMimeData &data, KeyNavigator &navigator, const KeyTarget &target, bool isMove);

    /// Why the rows cannot go there; empty if they can.
    [[nodiscard]] QString refusal() const;
    /// The folder that receives the rows.
    [[nodiscard]] const QByteArray &folder() const { return m_folder; }
    /// Opens the preview, or reports the refusal().
    void preview() const;

    /// Opens the import preview for `etcdctl put` commands or .env lines from another program. Commands keep
    /// their key names, and settings go into or beside `target`. Returns false for any other text.
    [[nodiscard]] static bool previewText(const QByteArray &text, KeyNavigator &navigator,
                                          const KeyTarget &target);
    /// Opens the delete sheet for TransferRequest::Kind::DeleteOriginals.
    static void askToDeleteOriginals(KeyNavigator &source, const TransferRequest &request);

private:
    [[nodiscard]] bool staysInPlace() const;

    QPointer<KeyNavigator> m_source;
    KeyNavigator &m_navigator;
    SelectedKeys m_selection;
    QByteArray m_parent; // of the rows in the source
    QByteArray m_folder;
    bool m_isMove;
    bool m_isIntoItself = false;
};

} // namespace etcdscope
