// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/commandline.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "ui/keys/page/commands/keycommandactions.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/tablocation.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <algorithm>
#include <memory>

namespace etcdscope {

/// The whole program on a real etcd, used by mouse and keyboard, for tests of what commands act on.
class TargetFixture
{
protected:
    /// Returns false if the window has not loaded the keys and built all pages.
    [[nodiscard]] bool openWindow()
    {
        m_run.reset();
        m_folder = std::make_unique<QTemporaryDir>();
        const QStringList arguments{QStringLiteral("etcdscope"), QStringLiteral("--endpoint"),
                                    QString::fromLatin1(server.endpoint())};
        m_run = std::make_unique<ProgramRun>(*m_folder, parseCommandLine(arguments, {}).commandLine);
        window().resize(1'400, 900);
        window().activateWindow();
        return soon([this] {
            return window().currentSession() && tab().workspace("transfer") && keys().feed().isComplete() &&
                   window().isActiveWindow();
        });
    }
    void closeWindow() { m_run.reset(); }

    [[nodiscard]] MainWindow &window() const { return *m_run->window; }
    [[nodiscard]] SessionView &tab() const { return *window().currentSession(); }
    [[nodiscard]] KeySpaceView &view() const
    {
        return qobject_cast<KeysWorkspace *>(tab().workspace("keys"))->openView();
    }
    [[nodiscard]] KeySpace &keys() const { return view().keys(); }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return window().findChild<QAction *>(QLatin1String(id));
    }
    [[nodiscard]] static QString clipboard() { return QGuiApplication::clipboard()->text(); }

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(window(), name);
    }
    /// The text of the visible part with this name; empty if there is none.
    [[nodiscard]] QString textOf(const char *name) const
    {
        return part(name) ? part(name)->property("text").toString() : QString();
    }

    /// Returns once the requests and the workers that the last act has started are done, and the tree is
    /// current. Twice, because an answer can start more work.
    void waitForIdle() const
    {
        for (int calm = 0; calm < 2;) {
            QThreadPool::globalInstance()->waitForDone();
            bool isAnswered = false;
            Call<ReadResult> probe = keys().store().get("/probe");
            Position position;
            probe.then(&keys(), [&](const Result<ReadResult> &read) {
                isAnswered = true;
                position = read ? read->position : Position();
            });
            while (!isAnswered) // the call has a deadline, and QTest::qWaitFor() would sleep between turns
                QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            const bool isBusy = keys().isBeingWritten() || keys().writer().writesUnderWay() > 0 ||
                                view().current().state() == OpenKey::State::Reading ||
                                keys().feed().position().value < position.value;
            calm = isBusy && !part("writeQuestion") && position.isValid() ? 0 : calm + 1;
        }
    }

    void press(const QKeySequence &keys) const
    {
        QTest::keyClick(window().focusWidget(), keys[0].key(), keys[0].keyboardModifiers());
        QCoreApplication::processEvents();
    }
    void type(const QString &text) const { QTest::keyClicks(window().focusWidget(), text); }
    void showPage(const char *id) const
    {
        action(QByteArray("view." + QByteArray(id)).constData())->trigger();
        QCoreApplication::processEvents();
    }

    /// The lines of the list as first cells, from the top. Those of the tree are the rows that it shows.
    [[nodiscard]] static QModelIndexList linesOf(QAbstractItemView &list)
    {
        QModelIndexList lines;
        list.doItemsLayout();
        const auto *const tree = qobject_cast<KeyTreeView *>(&list);
        for (int line = 0; line < (tree ? tree->lineCount() : list.model()->rowCount()); ++line)
            lines += tree ? tree->indexOnLine(line) : list.model()->index(line, 0);
        return lines;
    }
    [[nodiscard]] static QString textOf(const QModelIndex &row)
    {
        QString text;
        for (int column = 0; column < row.model()->columnCount(row.parent()); ++column) {
            const QModelIndex cell = row.siblingAtColumn(column);
            text += cell.data().toString() + u' ' + cell.data(Qt::AccessibleTextRole).toString() + u' ';
        }
        return text;
    }
    /// Waits for the first row with this text, and clicks it. Returns false if none comes.
    [[nodiscard]] bool click(const char *name, const char *text, Qt::KeyboardModifiers modifiers = {}) const
    {
        QModelIndex row;
        const bool isThere = soon([&] {
            auto *const list = part<QAbstractItemView>(name);
            const QModelIndexList lines = list ? linesOf(*list) : QModelIndexList();
            const auto found = std::ranges::find_if(
                lines, [text](const QModelIndex &one) { return textOf(one).contains(QLatin1String(text)); });
            row = found == lines.end() ? QModelIndex() : *found;
            return row.isValid();
        });
        if (!isThere) {
            qWarning("%s has no row with %s", name, text);
            return false;
        }
        auto *const list = part<QAbstractItemView>(name);
        list->scrollTo(row);
        list->setFocus(Qt::MouseFocusReason);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, modifiers, list->visualRect(row).center());
        if (modifiers != Qt::NoModifier) // or Qt believes that the key is still down
            QTest::keyRelease(list, Qt::Key_Control);
        QCoreApplication::processEvents();
        return true;
    }
    /// The texts of the rows that have the colour of a selection on the screen. No selection model is asked.
    [[nodiscard]] QStringList paintedRows(const char *name) const
    {
        auto *const list = part<QAbstractItemView>(name);
        QStringList rows;
        const QModelIndexList lines = list ? linesOf(*list) : QModelIndexList();
        const QImage picture = list ? list->viewport()->grab().toImage() : QImage();
        for (const QModelIndex &row : lines) {
            const QPoint place(list->visualRect(row).center().x(), list->visualRect(row).top() + 2);
            const QRgb colour = picture.valid(place) ? picture.pixel(place) : 0;
            if (colour == list->palette().color(QPalette::Active, QPalette::Highlight).rgb() ||
                colour == list->palette().color(QPalette::Inactive, QPalette::Highlight).rgb())
                rows += textOf(row);
        }
        return rows;
    }

    /// Types the text into the palette, and returns the entry that Enter would choose.
    QString typeInPalette(const QString &text) const
    {
        action("help.palette")->trigger();
        if (auto *const field = part<QLineEdit>("palette.field"))
            field->setText(text);
        const auto *const list = part<QAbstractItemView>("palette.list");
        return list ? list->currentIndex().data().toString() : QString();
    }
    void chooseInPalette(const QString &text) const
    {
        typeInPalette(text);
        press(Qt::Key_Return);
    }
    /// Opens the menus down to the action, and chooses it there. Returns false if no menu offers it.
    bool chooseInMenu(QAction *wanted) const
    {
        for (const QAction *const title : window().menuBar()->actions()) {
            emit title->menu()->aboutToShow();
            for (QMenu *const menu : title->menu()->findChildren<QMenu *>() + QList{title->menu()}) {
                if (!menu->actions().contains(wanted) || !wanted->isEnabled())
                    continue;
                menu->popup({});
                menu->setActiveAction(wanted);
                QTest::keyClick(menu, Qt::Key_Return);
                window().activateWindow(); // the offscreen platform does not do that after a popup
                return soon([this] { return window().isActiveWindow(); });
            }
        }
        return false;
    }
    [[nodiscard]] bool confirm(const char *button) const
    {
        const bool isThere = soon([&] { return part(button) && part(button)->isEnabled(); });
        if (isThere)
            part<QAbstractButton>(button)->click();
        return isThere;
    }

    void closeWhatHasOpened() const
    {
        while (QWidget *const popup = QApplication::activePopupWidget())
            popup->close();
        for (QDialog *const dialog : window().findChildren<QDialog *>())
            dialog->reject();
        for (QuestionSheet *const question : window().findChildren<QuestionSheet *>()) {
            if (question->isVisible())
                QTest::keyClick(question, Qt::Key_Escape);
        }
        for (Sheet *const sheet : window().findChildren<Sheet *>()) {
            if (sheet->isVisible())
                emit sheet->cancelled();
        }
        window().activateWindow();
        QVERIFY(soon([this] { return window().isActiveWindow(); }));
    }

    /// The commands of all pages. Those of the window and the tab have no target.
    [[nodiscard]] QList<QAction *> pageCommands() const
    {
        // These two change how keys are loaded and which table is shown, for all later steps.
        const QByteArrayList lasting{"keys.readOnDemand", "keys.typedTables"};
        QList<QAction *> all;
        for (const Workspace *const page : tab().workspaces())
            all += window().actions().actionsIn(*page);
        all.removeIf([&](const QAction *one) { return lasting.contains(ActionRegistry::idOf(one)); });
        return all;
    }

    [[nodiscard]] const KeyCommand *keyCommandOf(const QAction *action) const
    {
        const auto &items = view().commands().items();
        const auto item = std::ranges::find(items, action, &KeyCommandActions::Item::action);
        return item == items.end() ? nullptr : &item->command;
    }

    EtcdServer server;

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ProgramRun> m_run;
};

} // namespace etcdscope
