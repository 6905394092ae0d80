// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/values/encoding.h"

#include <QWidget>

#include <optional>

class QBoxLayout;
class QButtonGroup;
class QStackedWidget;
class QToolButton;

namespace etcdscope {

class CutLabel;
class DiffView;
class EmptyView;
class FrameRow;
class SecretButton;
class ValueEditor;

/// A value that cannot be edited, or its difference to another value. Compares on a worker. The data of a
/// Secret is covered until the user asks for it, and again when something else is presented.
class ValueChangeView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueChangeView)

public:
    /// The object names of its parts are `name` + "Title", "Nothing", "CopyDiff" and "ShowValues", and those
    /// of a DiffView and a ValueEditor.
    ValueChangeView(const QString &name, QWidget *parent);

    /// A side is empty if the key did not exist. "Value" shows `after`, or else `before`. So do equal sides.
    /// With `isReversed`, `after` is the older value, so the diff leads from it to `before`.
    void present(const QString &title, const std::optional<QByteArray> &before,
                 const std::optional<QByteArray> &after, const Encoding &encoding = {},
                 bool isReversed = false);
    void showNothing(const QString &title, const QString &explanation = {});
    /// Adds a widget behind the title.
    void addTool(QWidget *tool);
    /// Moves the choice of Diff or Value to the end of `header`, and returns the rest of the row above the
    /// value, for the caller to place. Add all tools first.
    [[nodiscard]] QWidget *lendControls(QBoxLayout &header);

private:
    void arrange();
    void showValue();
    void showDifference();
    void openEditor();

    const QString m_name;
    FrameRow *m_tools;
    CutLabel *m_title;
    SecretButton *m_secret;
    QButtonGroup *m_manner;
    QStackedWidget *m_stack;
    EmptyView *m_nothing;
    DiffView *m_diff;
    QToolButton *m_copy;
    ValueEditor *m_value = nullptr; // made when it is needed
    std::optional<QByteArray> m_before;
    std::optional<QByteArray> m_after;
    QString m_subject; // the whole title
    Encoding m_encoding;
    bool m_isReversed = false;
    bool m_wantsValue = false;
    Call<void> m_comparing;
};

} // namespace etcdscope
