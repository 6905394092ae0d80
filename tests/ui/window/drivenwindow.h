// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/ui/window/windowsupport.h"
#include "ui/widgets/groupedlist.h"
#include "ui/window/mainwindow.h"
#include "ui/window/sessionview.h"
#include "ui/workspace/workspacespec.h"

#include <QAbstractButton>
#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QMenu>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>
#include <QWidget>

#include <algorithm>
#include <array>
#include <functional>
#include <vector>

namespace etcdscope {

/// The rows of a test that runs over both transports of the v3 API.
inline void bothTransports()
{
    QTest::addColumn<Transport>("transport");
    QTest::newRow("gRPC") << Transport::Grpc;
    QTest::newRow("gateway") << Transport::Gateway;
}

[[nodiscard]] inline SessionSettings settingsAt(quint16 port, Transport transport = Transport::Auto)
{
    SessionSettings settings = sessionOn(QStringLiteral("127.0.0.1:%1").arg(port))->settings();
    settings.transport = transport;
    return settings;
}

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
                                     view->session().firstLink()->keys().feed().position().isValid(),
                                 30'000);
    }

    /// After a failure, prints what the window said.
    ~DrivenWindow()
    {
        for (const QLabel *label :
             QTest::currentTestFailed() ? window.findChildren<QLabel *>() : QList<QLabel *>()) {
            if (label->isVisible() && !label->text().isEmpty())
                qInfo() << label->objectName() << label->text();
        }
    }

    /// The visible part with this name. For a field of a closed form in Transfer, it opens that form first.
    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        for (const auto &[page, form, opener] : {std::array{"copy", "transferForms", "copyEdit"},
                                                 {"differences", "leftSidePanel", "leftSide"},
                                                 {"differences", "rightSidePanel", "rightSide"},
                                                 {"differences", "ignoreRulesPanel", "ignoreRules"}}) {
            const QWidget *const shown = visible<QWidget>(page);
            const auto *const fields = shown ? shown->findChild<QWidget *>(QLatin1String(form)) : nullptr;
            if (fields && fields->isHidden() && fields->findChild<T *>(QLatin1String(name))) {
                if (auto *const button = visible<QAbstractButton>(opener))
                    button->click();
            }
        }
        return visible<T>(name);
    }
    template<class T> [[nodiscard]] T *visible(const char *name) const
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
    /// Opens the notes of the Cluster page, and looks for the text in them.
    [[nodiscard]] bool hasNote(const QByteArray &text) const
    {
        if (auto *const link = part<QAbstractButton>("notesLink"))
            link->setChecked(true);
        return says("clusterNotes", text);
    }
    /// The first row of a list that has this text, as a screen reader gets it; empty if there is none.
    [[nodiscard]] QByteArray row(const char *list, const QByteArray &text, bool selects = false) const
    {
        auto *const table = part<QAbstractItemView>(list);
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
    [[nodiscard]] bool choose(const char *box, const char *start) const
    {
        const int row = wait([&] { return part(box) != nullptr; })
                            ? part<QComboBox>(box)->findText(QLatin1String(start), Qt::MatchStartsWith)
                            : -1;
        if (row >= 0)
            part<QComboBox>(box)->setCurrentIndex(row);
        return row >= 0;
    }
    /// Chooses an entry of the menu that is open, or of a submenu.
    [[nodiscard]] bool pick(const char *entry) const
    {
        QWidget *const menu = QApplication::activePopupWidget();
        QList<QAction *> entries = menu ? menu->actions() : QList<QAction *>();
        for (const QMenu *const submenu : menu ? menu->findChildren<QMenu *>() : QList<QMenu *>())
            entries += submenu->actions();
        for (QAction *const action : std::as_const(entries)) {
            if (action->text() == QString::fromUtf8(entry)) {
                menu->close();
                action->trigger();
                return true;
            }
        }
        return false;
    }

    /// Waits for the counts of Compare: different, only in the source, only in the target, and same.
    [[nodiscard]] bool compares(const QByteArray &expected) const
    {
        QByteArrayList shown;
        const auto areShown = [&] {
            shown.clear();
            for (const char *name : {"differencesDifferent", "differencesOnlySource", "differencesOnlyTarget",
                                     "differencesSame"}) {
                if (const auto *const filter = visible<QAbstractButton>(name))
                    shown += filter->text().section(u' ', -1).toUtf8();
            }
            return shown.join(' ') == expected;
        };
        return wait(areShown) || (qInfo() << "Compare counts" << shown, false);
    }

    /// Confirms the sheet with this name, and waits until it has closed. Types the cluster's name only if
    /// told to.
    [[nodiscard]] bool confirm(const QByteArray &sheet, bool typesName = false) const
    {
        const QByteArray button = sheet + "Confirm";
        return (!typesName ||
                type(QByteArray(sheet + "Typed").constData(), view->session().name().toUtf8())) &&
               click(button.constData()) && wait([&] { return !part(button.constData()); });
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
