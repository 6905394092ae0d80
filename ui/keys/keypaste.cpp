// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keypaste.h"

#include "core/edit/keyspace.h"
#include "core/session/link.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keys/keymimedata.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <algorithm>
#include <memory>

namespace etcdscope {

KeyPaste::KeyPaste(const KeyMimeData &data, KeySpaceView &view, const KeyTarget &target, bool isMove)
    : m_source(data.source)
    , m_view(view)
    , m_selection(data.selection)
    , m_isMove(isMove)
{
    if (!m_source || m_selection.parts.empty())
        return;
    const char separator = view.keys().index().separator();
    m_folder = m_parent = m_selection.commonParent(m_source->keys().index().separator());
    if (target.isKey())
        m_folder = BulkPart::key(target.bytes, separator).parent;
    else if (target.isDirectory())
        m_folder = data.folders.contains(target.bytes) ? parentOf(target.bytes, separator) : target.bytes;
    m_isIntoItself = m_source == &view && std::ranges::any_of(data.folders, [this](const QByteArray &one) {
                         return m_folder.startsWith(one);
                     });
}

bool KeyPaste::staysInPlace() const
{
    const BulkScope scope(m_selection.parts);
    return m_source == &m_view && std::ranges::all_of(scope.parts(), [this](const BulkPart &part) {
               return part.parent == m_folder;
           });
}

QString KeyPaste::refusal() const
{
    if (!m_source)
        return tr("The source tab was closed. Reopen it and copy the keys again.");
    if (m_selection.parts.empty())
        return tr("These keys are only staged. Apply them first.");
    if (!m_view.keys().store().features().changes)
        return m_view.writeTarget().refusal();
    if (m_isMove && m_source != &m_view && !m_source->writeTarget().refusal().isEmpty())
        return tr("%1 is read-only. Its keys can be copied, but not moved.")
            .arg(m_source->writeTarget().text());
    if (m_isMove && m_isIntoItself)
        return tr("A folder cannot be moved into itself.");
    return m_isMove && staysInPlace() ? tr("The keys are already in this folder.") : QString();
}

void KeyPaste::preview() const
{
    if (const QString reason = refusal(); !reason.isEmpty())
        return emit m_view.messageRequested(reason);
    QByteArray from = m_parent;
    QByteArray to = m_folder;
    if (m_selection.isOne()) {
        from = m_selection.only.bytes;
        to = staysInPlace() ? duplicateName(m_selection.only, m_view.keys().index().separator())
                            : m_folder + from.sliced(m_parent.size());
    }
    m_view.panel().page().flush();
    if (m_source == &m_view && m_view.keys().store().features().transactions) {
        m_view.parts().turnToPage();
        m_view.panel().showRename(m_selection, m_isMove ? BulkKind::Rename : BulkKind::Duplicate, to);
        return;
    }
    const TransferRequest request{.kind = TransferRequest::Kind::CopyHere,
                                  .keys = &m_source->keys(),
                                  .prefix = from,
                                  .selection = m_selection.ranges(),
                                  .pastedAs = to,
                                  .isMove = m_isMove};
    Workspace::lead(&m_view, {.workspace = "transfer",
                              .item = {},
                              .api = m_view.link().api(),
                              .transfer = std::make_shared<TransferRequest>(request)});
}

void KeyPaste::askToDeleteOriginals(KeySpaceView &source, const TransferRequest &request)
{
    SelectedKeys originals;
    originals.copied = request.copied;
    for (const KeyRange &range : request.selection.within(source.keys().feed().ranges()))
        originals.parts.push_back({range, {}});
    source.panel().page().flush();
    source.parts().turnToPage();
    source.panel().showDelete(originals);
}

} // namespace etcdscope
