// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/editorstack.h"

#include "ui/edit/values/valueeditor.h"
#include "ui/widgets/accessibility/accessibility.h"

#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

EditorStack::EditorStack(QWidget *parent)
    : QWidget(parent)
{
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    m_spare = makeEditor();
    m_current = m_spare;
}

ValueEditor *EditorStack::makeEditor()
{
    auto *const editor = new ValueEditor(QStringLiteral("value"), this);
    setAccessibleRole(*editor, QAccessible::Grouping); // so a screen reader says the key before its value
    editor->maskSecrets();
    layout()->addWidget(editor);
    emit added(*editor);
    return editor;
}

bool EditorStack::showEditor(const QByteArray &key)
{
    const bool isKnown = m_editors.contains(key);
    if (!isKnown)
        m_editors.insert(key, m_spare ? std::exchange(m_spare, nullptr) : makeEditor());
    ValueEditor *const editor = m_editors.value(key);
    if (editor != m_current) {
        std::exchange(m_current, editor)->hide();
        editor->lower(); // makes it the first child, where assistive technology starts
        editor->show();
        emit currentChanged();
    }
    return isKnown;
}

void EditorStack::releaseEditor(const QByteArray &key)
{
    ValueEditor *editor = m_editors.take(key);
    if (!editor)
        return;
    if (m_spare != m_current)
        std::swap(editor, m_spare);
    if (editor)
        editor->deleteLater();
}

} // namespace etcdscope
