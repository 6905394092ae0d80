// SPDX-License-Identifier: Apache-2.0
#pragma once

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

class MessageBar;
class TimeToLiveField;
class WriteTarget;

/// The time left of the open key, and the controls to set, change, remove and refresh it. They are the same
/// for both APIs. TimeToLivePanel and LeasePanel carry them out. The owner reads the key; the panel only
/// writes.
class ExpiryPanel : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExpiryPanel)

public:
    /// Gives the focus to the time to live, selected.
    void focusField();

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
    };

    /// `target` is borrowed.
    ExpiryPanel(WriteTarget &target, QWidget *parent);

    virtual void write(Act act) = 0;
    virtual void toggleRenewal(bool on) = 0;
    [[nodiscard]] virtual Situation situation() const = 0;
    /// Calls showLeft(). Called every second while the panel is visible.
    virtual void tick() = 0;

    /// Whether the person wants to stage a new or removed time to live instead of writing it.
    [[nodiscard]] bool stages() const;
    /// Enables the controls that fit situation().
    void check();
    /// `left` is in milliseconds; empty = there is no countdown.
    void showLeft(const QString &text, std::optional<qint64> left = {}, bool warns = false);
    void say(const QString &text);
    /// Adds a row between the time and the controls.
    void addRow(QLayout *row);
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

    [[nodiscard]] TimeToLiveField &field() const { return *m_field; }
    [[nodiscard]] MessageBar &message() const { return *m_message; }

private:
    void buildLayout();
    void explainField();

    WriteTarget &m_target;
    QTimer m_tick;
    QTimer m_typingRest;
    QLabel *m_left;
    QLabel *m_note;
    QCheckBox *m_stage;
    TimeToLiveField *m_field;
    QPushButton *m_set;
    QPushButton *m_remove;
    QPushButton *m_refresh;
    QCheckBox *m_keep;
    QLabel *m_fieldProblem;
    MessageBar *m_message;
};

} // namespace etcdscope
