// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/ui/window/windowsupport.h"
#include "ui/widgets/groupedlist.h"
#include "ui/window/mainwindow.h"
#include "ui/window/sessionview.h"
#include "ui/workspace/workspacespec.h"

#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>
#include <QWidget>

#include <algorithm>
#include <functional>
#include <vector>

namespace etcdscope {

/// A main window with one session, used by the names of the parts that are visible.
class DrivenWindow final
{
public:
    DrivenWindow(const std::vector<WorkspaceSpec> &workspaces, const SessionSettings &settings)
        : m_settings(m_folder.filePath(QStringLiteral("a.ini")), QSettings::IniFormat)
        , window(m_settings, workspaces)
    {
        window.resize(1'280, 800);
        window.show();
        window.activateWindow();
        view = window.addSession(std::make_unique<Session>(settings));
        QTRY_VERIFY_WITH_TIMEOUT(view->workspace(workspaces.back().id) &&
                                     view->session().firstLink()->keys().feed().isComplete(),
                                 30'000);
    }

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        const QList<T *> all = window.findChildren<T *>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    [[nodiscard]] bool says(const char *label, const QByteArray &text) const
    {
        const QWidget *const found = part(label);
        const auto has = [&text](const QWidget *one) {
            return one->property("text").toString().contains(QString::fromUtf8(text));
        };
        return found && (has(found) || std::ranges::any_of(found->findChildren<QLabel *>(), has));
    }
    /// The first row of a list that has this text, as a screen reader gets it; empty if there is none.
    [[nodiscard]] QByteArray row(const char *list, const QByteArray &text, bool selects = false) const
    {
        auto *const table = part<GroupedList>(list);
        for (int row = 0; table && row < table->model()->rowCount(); ++row) {
            QByteArray cells;
            for (int column = 0; column < table->model()->columnCount(); ++column)
                cells +=
                    table->model()->index(row, column).data(Qt::AccessibleTextRole).toString().toUtf8() + '|';
            if (!cells.contains(text))
                continue;
            if (selects)
                table->setCurrentIndex(table->model()->index(row, 0));
            return cells;
        }
        return {};
    }

    // These wait until they can be done, and return whether they were.
    [[nodiscard]] bool select(const char *list, const QByteArray &text) const
    {
        return wait([&] { return !row(list, text, true).isEmpty(); });
    }
    [[nodiscard]] bool click(const char *button) const
    {
        const bool isThere = wait([&] { return part(button) && part(button)->isEnabled(); });
        if (isThere)
            part<QAbstractButton>(button)->click();
        return isThere;
    }
    [[nodiscard]] bool trigger(const char *id) const
    {
        auto *const action = view->findChild<QAction *>(QLatin1String(id));
        const bool isThere = action && wait([action] { return action->isEnabled(); });
        if (isThere)
            action->trigger();
        return isThere;
    }
    [[nodiscard]] bool type(const char *field, const QByteArray &text) const
    {
        if (!wait([&] { return part(field) != nullptr; }))
            return false;
        part(field)->setFocus();
        QTest::keyClick(part(field), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(part(field), QString::fromLatin1(text));
        return true;
    }

private:
    static bool wait(const std::function<bool()> &condition) { return QTest::qWaitFor(condition, 30'000); }

    QTemporaryDir m_folder;
    QSettings m_settings;

public:
    MainWindow window;
    SessionView *view = nullptr;
};

} // namespace etcdscope
