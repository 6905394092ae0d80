// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/changenote.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "ui/text/keytext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/workspace.h"

namespace etcdscope {

ChangeNote::ChangeNote(OpenKey &key, QWidget *parent)
    : Remark(QStringLiteral("keyChange"), parent)
    , m_key(key)
{
    connect(&key, &OpenKey::opened, this, &ChangeNote::follow);
    connect(&key.keys().stage(), &Stage::changed, this, &ChangeNote::follow);
    connect(this, &Remark::linkClicked, this, [this] {
        const Api api = m_key.keys().store().api();
        Workspace::lead(bar(),
                        m_deletion != 0 ? Destination(ToUndo{m_deletion, api}) : ToStage{m_key.key(), api});
    });
}

void ChangeNote::follow()
{
    m_deletion = 0;
    const Stage &stage = m_key.keys().stage();
    const SharedChange change = stage.find(m_key.key());
    const bool hasConflict = change && stage.isInConflict(*change);
    setSeverity(hasConflict ? Severity::Warning : Severity::Note);
    if (change) {
        const Write &write = change->write;
        const QString text =
            write.wanted == Write::Wanted::Value  ? tr("Showing your staged value, which is not applied yet.")
            : write.wanted != Write::Wanted::Gone ? tr("A TTL change is staged.")
            : write.partner.isEmpty()
                ? tr("This key is staged for deletion.")
                : tr("This key is staged to be renamed to %1.").arg(shortName(write.partner));
        return setText(hasConflict ? tr("%1 The change has a conflict.").arg(text) : text, tr("Review"));
    }
    if (m_key.state() == OpenKey::State::Absent) {
        for (const auto &[id, run] : m_key.keys().journal().runs()) {
            if (run.size() == 1 && run.at(0).key == m_key.key())
                m_deletion = run.at(0).after || run.takenBack > 0 ? 0 : id;
        }
    }
    setText(m_deletion != 0 ? tr("You deleted this key.") : QString(), tr("Undo"));
}

} // namespace etcdscope
