// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QWidget>

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace etcdscope {

class Card;
class Job;
class JobBar;
class MessageBar;

/// The frame of the pages of Transfer: a message, the progress of work, and the buttons. These stand either
/// in a card with the form, or in a footer below the page's body.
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

    /// Puts the form into the card. It gets the focus of the page.
    void setForm(QWidget *form);
    /// Puts this below the card; it takes the room that is left.
    void setBody(QWidget *body);
    /// For a page without a form in the card: the status and the buttons move below the body.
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

    /// Locks the form, offers Stop and shows the progress, until endWork(). `words` have %1 for the numbers.
    /// `job` is borrowed until then.
    void beginWork(Job &job, const QString &words);
    void endWork();
    [[nodiscard]] bool isWorking() const { return m_job != nullptr; }

    /// The user wants to stop the work.
    virtual void stop();
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showProgress();

    MessageBar *m_message;
    Card *m_card;
    QWidget *m_form = nullptr;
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
