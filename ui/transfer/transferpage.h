// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

class QHBoxLayout;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class FactsLabel;
class FrameRow;
class MessageBar;
class PlaceForm;

/// The frame of the three pages of Transfer: a message, forms side by side, a body, and a row with the
/// progress and the buttons.
class TransferPage : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TransferPage)

signals:
    /// Work has begun or ended.
    void stateChanged();

protected:
    /// The object names of its parts are `name` + "Message", "Status" and "Stop".
    TransferPage(const QString &name, QWidget *parent);

    /// The first form gets the focus of the page.
    void addForm(PlaceForm *form);
    /// Puts this below the forms; it takes the room that is left.
    void setBody(QWidget *body);
    /// Adds a button after the others. Its object name begins with that of the page.
    QPushButton *addButton(const QString &text, const char *name);
    [[nodiscard]] MessageBar &message() const { return *m_message; }
    [[nodiscard]] FactsLabel &status() const { return *m_status; }
    /// Enables a button, or disables it with this reason.
    static void setObjection(QPushButton &button, const QString &objection);

    /// Locks the forms and offers Stop. tick() is called ten times a second, until endWork().
    void beginWork();
    void endWork();
    [[nodiscard]] bool isWorking() const { return m_ticks.isActive(); }
    void setFormsLocked(bool isLocked);
    /// `words` have %1 for the numbers. `total` 0 = unknown.
    void showProgress(const QString &words, qint64 done, qint64 total);

    virtual void tick() = 0;
    /// The user wants to stop the work.
    virtual void stop() = 0;
    void keyPressEvent(QKeyEvent *event) override;

private:
    MessageBar *m_message;
    QWidget *m_forms;
    QVBoxLayout *m_column;
    FrameRow *m_buttons;
    FactsLabel *m_status;
    QProgressBar *m_progress;
    QPushButton *m_stop;
    QTimer m_ticks;
    QElapsedTimer m_worked;
    qint64 m_doneBefore = -1; // when this work began; -1 = not known yet
};

} // namespace etcdscope
