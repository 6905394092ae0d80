// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/appcompleter.h"

#include "core/apps/definitions/appcompletion.h"
#include "core/apps/definitions/apps.h"
#include "core/values/content/textsearch.h"
#include "ui/widgets/accessibility/systemkeys.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QAbstractItemView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPointer>
#include <QStringListModel>

namespace etcdscope {

AppCompleter::AppCompleter(KeySpace &keys, QWidget &page, std::function<QByteArray()> key,
                           QLineEdit *nameField)
    : QCompleter(QStringList(), &page)
    , m_keys(keys)
    , m_key(std::move(key))
    , m_nameField(nameField)
{
    page.installEventFilter(this);
    connect(this, qOverload<const QString &>(&QCompleter::activated), this, &AppCompleter::insertCompletion);
}

bool AppCompleter::eventFilter(QObject *watched, QEvent *event)
{
    const QKeyCombination key = event->type() == QEvent::KeyPress
                                    ? static_cast<QKeyEvent *>(event)->keyCombination()
                                    : QKeyCombination();
    if (watched == parent() && key == systemkeys::complete) {
        start(static_cast<QWidget *>(watched)->focusWidget());
        return true;
    }
    if (watched == parent() || !m_analysis)
        return false;
    // Handle Enter, Tab and Escape here, because QCompleter would pass them to the editor first.
    if (watched == popup() &&
        QList{Qt::Key_Return, Qt::Key_Enter, Qt::Key_Tab, Qt::Key_Escape}.contains(key.key())) {
        popup()->hide();
        if (key.key() != Qt::Key_Escape)
            insertCompletion(popup()->currentIndex().data().toString());
        return true;
    }
    const bool isTaken = QCompleter::eventFilter(watched, event);
    if (watched == popup() && popup()->isVisible() &&
        !QList{Qt::Key_unknown, Qt::Key_Up, Qt::Key_Down, Qt::Key_PageUp, Qt::Key_PageDown}.contains(
            key.key()))
        showCompletions();
    return isTaken;
}

void AppCompleter::start(QWidget *field)
{
    constexpr int timeout = 3'000; // ms to wait for the app's keys to be read
    constexpr int maxPosition = 1'000'000;
    const auto *const editor = qobject_cast<CodeEditor *>(field);
    Apps *const apps = Apps::find(m_keys);
    const auto installation = apps ? apps->at(m_key()) : std::nullopt;
    if (!installation || (editor ? editor->isReadOnly() || editor->textCursor().position() > maxPosition
                                 : !field || field != m_nameField))
        return;
    const QPointer reader(&apps->reader(*installation));
    m_reading = reader->requestCurrentAnalysis(timeout).then(
        field, [this, field, reader](const Result<SharedAnalysis> &) {
            if (!reader || field != field->window()->focusWidget())
                return;
            setWidget(field);
            popup()->setObjectName(QStringLiteral("appCompletions"));
            popup()->setAccessibleName(tr("Completions"));
            m_analysis = reader->stagedAnalysis();
            showCompletions();
        });
}

void AppCompleter::showCompletions()
{
    AppCompletions found;
    QRect place;
    if (const auto *const editor = qobject_cast<CodeEditor *>(widget())) {
        QTextCursor before = editor->textCursor();
        before.setPosition(before.selectionStart());
        before.setPosition(0, QTextCursor::KeepAnchor);
        found = AppCompletions::ofValue(
            *m_analysis, m_key(), before.selectedText().replace(QChar::ParagraphSeparator, u'\n').toUtf8());
        place = editor->cursorRect().translated(editor->viewport()->pos());
        place.setWidth(40 * editor->fontMetrics().averageCharWidth());
    } else {
        found = AppCompletions::ofKey(*m_analysis,
                                      m_nameField->text().left(m_nameField->cursorPosition()).toUtf8());
    }
    m_typed = int(QString::fromUtf8(found.typed).size());
    static_cast<QStringListModel *>(model())->setStringList(
        QString::fromUtf8(found.choices.join('\n')).split(u'\n', Qt::SkipEmptyParts));
    complete(place); // hides the popup if there are no choices
    popup()->setCurrentIndex(completionModel()->index(0, 0));
}

void AppCompleter::insertCompletion(const QString &choice)
{
    if (auto *const editor = qobject_cast<CodeEditor *>(widget())) {
        QTextCursor cursor = editor->textCursor();
        const int begin = cursor.selectionStart() - m_typed;
        if (!editor->replace({{begin, cursor.selectionEnd(), choice}}))
            return;
        cursor.setPosition(begin + int(choice.size()));
        editor->setTextCursor(cursor);
    } else {
        m_nameField->setSelection(m_nameField->cursorPosition() - m_typed, m_typed);
        m_nameField->insert(choice);
    }
}

} // namespace etcdscope
