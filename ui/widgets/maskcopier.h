// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QObject>
#include <QTextCursor>

#include <functional>

class QContextMenuEvent;
class QPlainTextEdit;

namespace etcdscope {

/// Copying for a text with masks. A mask alone copies the secret behind it, without showing it. A selection
/// with a mask and other text is refused, and the clipboard stays as it is.
class MaskCopier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MaskCopier)

public:
    /// Returns what the masks stand for, in order; see ValueText::hidden. No list = the text has no masks.
    using Hidden = std::function<std::optional<QByteArrayList>()>;

    /// `view` becomes the parent.
    MaskCopier(QPlainTextEdit &view, Hidden hidden);

    [[nodiscard]] static bool hasMask(const QTextCursor &selection);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QByteArray secretAt(const QTextCursor &cursor) const;
    void copy(const QByteArray &secret);
    [[nodiscard]] bool showMenu(const QContextMenuEvent &event);

    QPlainTextEdit &m_view;
    const Hidden m_hidden;
};

} // namespace etcdscope
