// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QObject>
#include <QTextCursor>

#include <functional>

class QContextMenuEvent;
class QPlainTextEdit;

namespace etcdscope {

/// Handles Copy in a view whose secrets are shown as masks. Copying one mask copies its secret without
/// revealing it. Copying a mask together with other text is refused, and leaves the clipboard unchanged.
class MaskCopier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MaskCopier)

public:
    /// The secrets behind the masks, in order (see ValueText::hidden), or nullopt if nothing is masked.
    using Hidden = std::function<std::optional<QByteArrayList>()>;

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
