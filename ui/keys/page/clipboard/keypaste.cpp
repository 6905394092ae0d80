// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/clipboard/keypaste.h"

#include "core/edit/writes/keyspace.h"
#include "core/transfer/import/recognition.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/clipboard/keymimedata.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <algorithm>
#include <memory>

namespace etcdscope {

KeyPaste::KeyPaste(const KeyMimeData &data, KeyNavigator &navigator, const KeyTarget &target, bool isMove)
    : m_source(data.source)
    , m_navigator(navigator)
    , m_selection(data.selection)
    , m_isMove(isMove)
{
    if (!m_source || m_selection.parts.empty())
        return;
    const char separator = navigator.keys().index().separator();
    m_folder = m_parent = m_selection.commonParent(m_source->keys().index().separator());
    if (target.isKey())
        m_folder = BulkPart::key(target.bytes, separator).parent;
    else if (target.isDirectory())
        m_folder = data.folders.contains(target.bytes) ? parentOf(target.bytes, separator) : target.bytes;
    m_isIntoItself =
        m_source == &navigator &&
        std::ranges::any_of(data.folders, [this](const QByteArray &one) { return m_folder.startsWith(one); });
}

bool KeyPaste::staysInPlace() const
{
    const BulkScope scope(m_selection.parts);
    return m_source == &m_navigator && std::ranges::all_of(scope.parts(), [this](const BulkPart &part) {
               return part.parent == m_folder;
           });
}

QString KeyPaste::refusal() const
{
    if (!m_source)
        return tr("The source tab was closed. Reopen it and copy the keys again.");
    if (m_selection.parts.empty())
        return tr("These keys are only staged. Apply them first.");
    if (!m_navigator.keys().store().features().changes)
        return m_navigator.panel().writeTarget().refusal();
    if (m_isMove && m_source != &m_navigator && !m_source->panel().writeTarget().refusal().isEmpty())
        return tr("%1 is read-only. Its keys can be copied, but not moved.")
            .arg(m_source->panel().writeTarget().text());
    if (m_isMove && m_isIntoItself)
        return tr("A folder cannot be moved into itself.");
    return m_isMove && staysInPlace() ? tr("The keys are already in this folder.") : QString();
}

void KeyPaste::preview() const
{
    if (const QString reason = refusal(); !reason.isEmpty())
        return emit m_navigator.statusMessageRequested(reason);
    QByteArray from = m_parent;
    QByteArray to = m_folder;
    if (m_selection.isOne()) {
        from = m_selection.only.bytes;
        to = staysInPlace() ? duplicateName(m_selection.only, m_navigator.keys().index().separator())
                            : m_folder + from.sliced(m_parent.size());
    }
    m_navigator.panel().page().flush();
    if (m_source == &m_navigator && m_navigator.keys().store().features().transactions) {
        m_navigator.turnToPanel().forms().openRename(m_selection,
                                                     m_isMove ? BulkKind::Rename : BulkKind::Duplicate, to);
        return;
    }
    const PasteRequest request{
        .source = {.keys = &m_source->keys(), .prefix = from, .selection = m_selection.ranges()},
        .newPrefix = to,
        .isMove = m_isMove};
    Workspace::lead(&m_navigator.panel(),
                    ToTransfer{std::make_shared<TransferRequest>(request), m_navigator.keys().store().api()});
}

bool KeyPaste::previewPastedText(const QByteArray &text, KeyNavigator &navigator, const KeyTarget &target)
{
    const std::optional<ImportFormat> format = formatOfPastedKeys(text);
    if (!format)
        return false;
    KeySpace &keys = navigator.keys();
    ImportRequest request{.pastedText = text};
    if (format != ImportFormat::EtcdctlPuts)
        request.prefix =
            target.isKey() ? BulkPart::key(target.bytes, keys.index().separator()).parent : target.bytes;
    navigator.panel().page().flush();
    Workspace::lead(&navigator.panel(),
                    ToTransfer{std::make_shared<TransferRequest>(request), keys.store().api()});
    return true;
}

void KeyPaste::showDeleteOriginals(KeyNavigator &source, const ToOriginals &request)
{
    SelectedKeys originals;
    originals.copied = request.copied;
    for (const KeyRange &range : request.ranges.within(source.keys().feed().ranges()))
        originals.parts.push_back({range, {}});
    source.turnToPanel().forms().openDelete(originals);
}

} // namespace etcdscope
