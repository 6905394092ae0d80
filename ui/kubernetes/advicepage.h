// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/kubernetes/objectadvice.h"
#include "ui/workspace/itempage.h"

#include <QByteArray>

#include <utility>

class QAction;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace etcdscope {

class GroupedList;
class NoteLine;

/// Shows an ObjectAdvice: what it means, the cause, the next step, and the objects that it is about.
class AdvicePage final : public ItemPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AdvicePage)

public:
    /// The page's owner creates and handles these actions. The page only hides, disables or relabels them.
    struct Actions
    {
        QAction *open = nullptr;
        QAction *history = nullptr;
        QAction *chooseFile = nullptr;
        QAction *copy = nullptr;
    };

    explicit AdvicePage(const Actions &actions);

    void setAdvice(const ObjectAdvice &advice);
    [[nodiscard]] const ObjectAdvice &advice() const { return m_advice; }

signals:
    void keyRequested(const QByteArray &key);
    void revisionRequested(qint64 revision);

private:
    using Section = std::pair<QLabel *, QLabel *>; // a title and its sentences

    Section addSection(QVBoxLayout &column, const QString &title, const char *name);

    const Actions m_actions;
    ObjectAdvice m_advice;
    Section m_effect;
    Section m_cause;
    Section m_nextStep;
    QPlainTextEdit *m_command;
    NoteLine *m_caution;
    QLabel *m_objectsTitle;
    GroupedList *m_objects;
    QPushButton *m_history;
    QPushButton *m_chooseFile;
    QPushButton *m_copy;
};

} // namespace etcdscope
