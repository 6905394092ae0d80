// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QWidget>

namespace etcdscope {

class ValueEditor;

/// One editor for each open key, of which one is shown. So every key has its own cursor, scroll position,
/// folds and undo steps. Owned by the key page.
class EditorStack final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EditorStack)

public:
    explicit EditorStack(QWidget *parent);

    [[nodiscard]] ValueEditor &current() const { return *m_current; }
    /// Shows the editor of this key. Returns false if the key had none, so that its value has to be opened.
    bool showEditor(const QByteArray &key);
    /// Frees the key's editor. One editor is kept for reuse, because browsing needs a new one for each key.
    void releaseEditor(const QByteArray &key);

signals:
    /// An editor was created. Not emitted for the first one, which the constructor makes.
    void added(etcdscope::ValueEditor &editor);
    /// Emitted while the previous editor still exists.
    void currentChanged();

private:
    [[nodiscard]] ValueEditor *makeEditor();

    QHash<QByteArray, ValueEditor *> m_editors;
    ValueEditor *m_current = nullptr;
    ValueEditor *m_spare = nullptr; // a released editor, kept for reuse; may be m_current
};

} // namespace etcdscope
