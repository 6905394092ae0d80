// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/write.h"
#include "core/values/validation/problem.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QCheckBox;
class QHideEvent;
class QLabel;
class QLayout;
class QPushButton;
class QShowEvent;

namespace etcdscope {

class FieldNote;
class MessageBar;
class Popover;
class TimeToLiveField;
class WriteTarget;

/// The time left of the open key, and the controls to set, change, remove and refresh it. They are the same
/// for both APIs. TimeToLivePanel and LeasePanel carry them out. The owner reads the key; the panel only
/// writes.
///
/// The widget has the time left and a link, for the row of facts. The link opens a popover with the controls.
/// The page places message(), which outlasts the popover.
class ExpiryPanel : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExpiryPanel)

public:
    [[nodiscard]] MessageBar &message() const { return *m_message; }
    /// Opens the popover, with the focus in its field.
    void open();

signals:
    /// Something was written, or may have been: the key is to be read again.
    void written();

protected:
    enum class Act { Set, Remove, Refresh };
    struct Situation
    {
        bool exists = false;
        bool expires = false;
        bool canRefresh = false;
        bool isRefreshing = false;
        bool isWriting = false;
        bool findsWholeTtl = false; ///< a refresh works with an empty field
    };

    /// `target` is borrowed. The popover floats within `parent`, also if a layout moves the panel further in.
    ExpiryPanel(WriteTarget &target, QWidget *parent);

    virtual void write(Act act) = 0;
    virtual void toggleRenewal(bool on) = 0;
    [[nodiscard]] virtual Situation situation() const = 0;
    /// Calls showLeft(). Called every second while a time is shown.
    virtual void tick() = 0;
    /// Called after the popover has opened.
    virtual void onOpened() {}

    /// Whether the person wants to stage a new or removed time to live instead of writing it.
    [[nodiscard]] bool stages() const;
    /// Enables the controls that fit situation().
    void check();
    /// `left` is in milliseconds; empty = there is no countdown.
    void showLeft(const QString &text, std::optional<qint64> left = {}, bool warns = false);
    void say(const QString &text);
    /// Adds a row below the field.
    void addRow(QLayout *row);
    /// Forgets what was said about the former key, and closes the popover.
    void reset();
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

    [[nodiscard]] Popover &popover() const { return *m_popover; }
    [[nodiscard]] TimeToLiveField &field() const { return *m_field; }

private:
    void buildLayout();
    void explainField();
    void showNewExpiry();

    WriteTarget &m_target;
    QTimer m_tick;
    QTimer m_typingRest;
    QLabel *m_left;
    QPushButton *m_opener;
    Popover *m_popover;
    QLabel *m_note;
    QCheckBox *m_stage;
    TimeToLiveField *m_field;
    QPushButton *m_set;
    QPushButton *m_remove;
    QPushButton *m_refresh;
    QCheckBox *m_keep;
    FieldNote *m_newExpiry;
    QLabel *m_fieldProblem;
    MessageBar *m_message;
};

} // namespace etcdscope
