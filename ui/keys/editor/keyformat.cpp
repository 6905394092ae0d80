// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keyformat.h"

#include "core/apps/tables/slots.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/encryptionchooser.h"
#include "ui/edit/values/formatdialog.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/ignoredchecksdialog.h"

#include <QMenu>

namespace etcdscope {

KeyFormat::KeyFormat(OpenKey &key, ValueEditor &editor, QAction &showTable, QWidget *parent)
    : Remark(QStringLiteral("keySlot"), parent)
    , m_key(key)
{
    connect(this, &Remark::linkClicked, &showTable, &QAction::trigger);
    connect(&key, &OpenKey::opened, this, [this] {
        const QByteArray slot = slotOf(m_key.key());
        setText(slot.isEmpty() ? QString()
                               : tr("This key looks like a row of the typed table in slot %1. Editing it "
                                    "here does not update indexes.")
                                     .arg(slotNumber(slot)),
                tr("Show as Table"));
    });
    connect(&key.keys().preferences(), &Preferences::changed, this, [this] {
        if (m_key.hasValue())
            m_editor->setEncoding(encoding());
    });
    setEditor(editor);
}

void KeyFormat::setEditor(ValueEditor &editor)
{
    if (m_editor)
        m_editor->disconnect(this);
    m_editor = &editor;
    connect(&editor, &ValueEditor::encodingChosen, this, [this](const Encoding &chosen) {
        m_key.keys().preferences().choose(m_key.key(), {keyPattern(m_key.key()), chosen});
    });
    editor.setKeySpace(m_key.keys());
    editor.offerEncryptionFile();
    connect(&editor, &ValueEditor::encryptionFileRequested, this,
            [this] { askForEncryptionFile(m_key.keys().preferences(), *m_editor); });
    connect(&editor, &ValueEditor::formatsRequested, this, [this](QMenu *menu) {
        menu->addAction(tr("Schema and Key Pattern…"), this, &KeyFormat::editRule);
        menu->addAction(tr("Ignored Checks…"), this, [this] {
            IgnoredChecksDialog::open(m_key.keys().preferences(), bar()->parentWidget());
        });
    });
}

Encoding KeyFormat::encoding() const
{
    return m_key.keys().preferences().rules().ruleOf(m_key.key()).encoding;
}

void KeyFormat::editRule()
{
    Preferences &preferences = m_key.keys().preferences();
    const QByteArray &key = m_key.key();
    QString pattern = preferences.rules().ruleOf(key).pattern;
    if (!pattern.contains(u'*'))
        pattern = keyPattern(slotOf(key).isEmpty()
                                 ? key.first(key.lastIndexOf(m_key.keys().index().separator()) + 1)
                                 : slotOf(key)) +
                  u'*';
    // A character set alone suits the other keys better than with the format of this one.
    const Encoding proposed = encoding().isAutomatic() ? m_editor->encoding() : encoding();
    (new FormatDialog(preferences, key, {pattern, proposed}, bar()->parentWidget()))->open();
}

} // namespace etcdscope
