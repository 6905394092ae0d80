// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/encoding.h"

#include <QWidget>

#include <optional>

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
    void present(const QString &title, const std::optional<QByteArray> &before,
                 const std::optional<QByteArray> &after, const Encoding &encoding = {});
    /// Makes "Value" show `before`, for a view that is about the past.
    void setValueIsBefore() { m_valueIsBefore = true; }
    void showNothing(const QString &title, const QString &explanation = {});
    /// Adds a widget behind the title.
    void addTool(QWidget *tool);

private:
    void arrange();
    [[nodiscard]] const QByteArray &shownValue() const;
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
    bool m_valueIsBefore = false;
    bool m_wantsValue = false;
    Call<void> m_comparing;
};

} // namespace etcdscope
