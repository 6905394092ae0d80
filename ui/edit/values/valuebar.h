// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/edit/values/viewers/valueviewer.h"
#include "ui/widgets/layout/framerow.h"

#include <QHash>

class QAction;
class QMenu;
class QToolButton;

namespace etcdscope {

class CutLabel;
class MenuButton;

/// The row above a value: a button for each of valueViewers(), the detected format, and a menu with
/// everything else that can be done with the value. Owned by the value editor.
class ValueBar final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueBar)

public:
    /// Object names of the parts begin with `name`: "valueAsText".
    explicit ValueBar(const QString &name, QWidget *parent = nullptr);

    /// The buttons of the viewers, and the format with the remark. A page may take them out of the bar.
    [[nodiscard]] QWidget *choice() const { return m_choice; }
    [[nodiscard]] QWidget *format() const { return m_format; }

    void setViewer(const ValueViewer &viewer);
    /// `encoding` is named on the button with the menu, and `format` on that of the decoded viewer,
    /// which is hidden if `format` is empty.
    void setEncoding(const QString &encoding, const QString &format);
    /// Says what goes on with the value ("loading 40 %"), or what it is. It may be empty.
    void setRemark(const QString &remark);
    /// Adds a "…" button that offers these actions, which are borrowed.
    void setMenuActions(const QList<QAction *> &actions);

signals:
    /// The user pressed the button of the viewer with this id.
    void viewerChosen(const QByteArray &id);
    /// The menu of formats is about to open, and has to be filled.
    void formatsRequested(QMenu *menu);

private:
    [[nodiscard]] QToolButton *makeButton(const ValueViewer &viewer);

    const QString m_name;
    QHash<QByteArray, QToolButton *> m_viewers; // by id
    QWidget *m_choice;
    QWidget *m_format;
    MenuButton *m_encoding;
    CutLabel *m_remark;
};

} // namespace etcdscope
