// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/values/encoding.h"
#include "ui/widgets/rowtextview.h"

#include <QByteArray>
#include <QList>
#include <QWidget>

class QBoxLayout;
class QStackedWidget;

namespace etcdscope {

class SecretButton;

/// The lines of a value with masks, and with managedFields folded; none if it has no secret. Call it on a
/// worker.
[[nodiscard]] QList<TextRow> coveredRows(const QByteArray &value, const Encoding &encoding);

/// Shows a Kubernetes Secret with masks in place of its editor, until the user asks for the values. For any
/// other value it is only the editor.
class SecretCover final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretCover)

public:
    /// Takes over `editor`. The object names of its parts are `name` + "CoveredRows" and "ShowValues".
    SecretCover(const QString &name, QWidget *editor, QWidget *parent);

    /// Call it before the editor gets this value or this encoding, which has the key.
    void present(const QByteArray &value, const Encoding &chosen);
    /// For a preview: the secrets of other applications are masked too, from the next present() on.
    void maskAllSecrets(bool masks = true) { m_masksParts = masks; }
    /// The user wants the editor.
    void uncover();
    /// Gives the focus to the masked lines. False if the editor is shown instead.
    [[nodiscard]] bool focusMasked();
    /// Replaces the row above the value: Show Values goes to the end of `header`.
    void lendButton(QBoxLayout &header);
    /// Another key is opened.
    void reset();

private:
    void arrange();

    QWidget *m_editor;
    QWidget *m_tools; // holds m_button
    SecretButton *m_button;
    QStackedWidget *m_stack;
    RowTextView *m_rows;
    bool m_masksParts = false;
    bool m_hasMarks = false; // as isAnySecret()
    bool m_isSecret = false; // and it can be read
    Call<void> m_covering;
};

} // namespace etcdscope
