// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QWidget>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class Card;
class CutLabel;
class Job;
class JobBar;
class MessageBar;
class PlaceForm;

/// The frame of the three pages of Transfer: a message, a card with the forms side by side and the
/// buttons right below them, and the result below the card.
class TransferPage : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TransferPage)

signals:
    /// Work has begun or ended.
    void stateChanged();

protected:
    /// The object names of its parts are `name` + "Message", "Summary", "Edit", "Status" and "Stop".
    TransferPage(const QString &name, QWidget *parent);

    /// The first form gets the focus of the page.
    void addForm(PlaceForm *form);
    /// Puts more fields below the forms, as wide as all of them. They are locked with the forms.
    void addBelowForms(QWidget *fields);
    /// Adds a field below the forms that stays in view when they are collapsed. It is locked with them.
    void addChoice(const QString &label, QWidget *field);
    /// Replaces the forms with one line and an Edit button, so that the result gets the room.
    void collapseForms(const QString &summary);
    void expandForms();
    [[nodiscard]] bool isCollapsed() const { return m_forms->isHidden(); }
    /// Puts this below the card; it takes the room that is left.
    void setBody(QWidget *body);
    /// For a page without forms in the card: the status and the buttons move below the body.
    void replaceCardWithFooter();
    [[nodiscard]] QWidget &footer() const; ///< the row of the status and the buttons
    /// Adds a button after the others. Its object name begins with that of the page.
    QPushButton *addButton(const QString &text, const char *name);
    [[nodiscard]] MessageBar &message() const { return *m_message; }
    [[nodiscard]] Card &card() const { return *m_card; }
    /// Stands beside the buttons, and has room for two lines.
    [[nodiscard]] QLabel &status() const { return *m_status; }
    /// Enables a button, or disables it with this reason.
    static void setObjection(QPushButton &button, const QString &objection);

    /// Locks the forms, offers Stop and shows the progress, until endWork(). `words` have %1 for the numbers.
    /// `job` is borrowed until then.
    void beginWork(Job &job, const QString &words);
    void endWork();
    [[nodiscard]] bool isWorking() const { return m_job != nullptr; }
    void setFormsLocked(bool isLocked);

    /// The user wants to stop the work.
    virtual void stop();
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showProgress();
    void setCollapsed(bool collapses);

    MessageBar *m_message;
    Card *m_card;
    QWidget *m_forms;
    QWidget *m_strip; // the summary, the choices and Edit
    CutLabel *m_summary;
    QPushButton *m_edit;
    QHBoxLayout *m_sides;
    QVBoxLayout *m_column;
    QLabel *m_status;
    JobBar *m_progress;
    QPushButton *m_stop;
    Job *m_job = nullptr;
    QString m_words;
    QElapsedTimer m_worked;
    qint64 m_doneBefore = 0; // when this work began
};

} // namespace etcdscope
