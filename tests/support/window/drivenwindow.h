// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/claim.h"
#include "tests/support/window/visiblepart.h"
#include "tests/support/window/windowsupport.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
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
#include <functional>
#include <initializer_list>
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
        openFormWith(name, T::staticMetaObject);
        return visible<T>(name);
    }
    template<class T> [[nodiscard]] T *visible(const char *name) const
    {
        return visiblePart<T>(window, name);
    }

    // These are claims, which wait by themselves.
    /// The part with this name is visible.
    Claim has(const QByteArray &name) const { return says(name, {}); }
    /// The part, or a label in it, has this text.
    Claim says(const QByteArray &name, const QByteArray &text) const
    {
        return Claim::ofText(
            name, [this, name] { return textsOf(name); }, text);
    }
    /// Opens the notes of the Cluster page, and looks for the text in them.
    Claim hasNote(const QByteArray &text) const
    {
        const Claim isSaid = says("clusterNotes", text);
        const auto openAndLook = [this, isSaid] {
            if (auto *const link = part<QAbstractButton>("notesLink"))
                link->setChecked(true);
            return isSaid.holdsNow();
        };
        return {openAndLook, [this] { return textsOf("clusterNotes"); }};
    }
    /// The list has a row with `text`, and the first such row also has `more`.
    Claim lists(const QByteArray &list, const QByteArray &text, const QByteArray &more = {}) const
    {
        const auto isListed = [this, list, text, more] {
            const QModelIndex first = findRow(list, text);
            return first.isValid() && cellsOf(first).contains(more);
        };
        const auto describe = [this, list] {
            const QModelIndex top = findRow(list, {});
            QByteArray rows = list + (top.isValid() ? " has:" : " has no rows");
            for (int row = 0; row < 30 && top.siblingAtRow(row).isValid(); ++row)
                rows += '\n' + cellsOf(top.siblingAtRow(row));
            return rows;
        };
        return {isListed, describe};
    }

    /// The first row of a list that has this text, once the window is idle; empty if there is none.
    [[nodiscard]] QByteArray row(const char *list, const QByteArray &text) const
    {
        waitUntilIdle();
        return cellsOf(findRow(list, text));
    }

    // These wait until they can be done, and return whether they were.
    [[nodiscard]] bool select(const char *list, const QByteArray &text) const
    {
        const bool isThere = lists(list, text);
        if (!isThere)
            return false;
        // After a simulated shortcut, Qt believes that Ctrl is still down, and would add to the selection.
        QTest::keyRelease(part(list), Qt::Key_Control);
        part<QAbstractItemView>(list)->setCurrentIndex(findRow(list, text));
        return true;
    }
    [[nodiscard]] bool click(const char *button) const
    {
        const bool isThere = soon([&] { return part(button) && part(button)->isEnabled(); });
        if (isThere)
            part<QAbstractButton>(button)->click();
        return isThere;
    }
    [[nodiscard]] bool trigger(const char *id) const
    {
        auto *const action = view->findChild<QAction *>(QLatin1String(id));
        const bool isThere = action && soon([action] { return action->isEnabled(); });
        if (isThere)
            action->trigger();
        return isThere;
    }
    [[nodiscard]] bool type(const char *field, const QByteArray &text) const
    {
        if (!bool(has(field)))
            return false;
        part(field)->setFocus();
        QTest::keyClick(part(field), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(part(field), QString::fromLatin1(text));
        return true;
    }
    [[nodiscard]] bool choose(const char *box, const char *start) const
    {
        int row = -1;
        const auto findEntry = [&] {
            row = part<QComboBox>(box)->findText(QLatin1String(start), Qt::MatchStartsWith);
            return row >= 0;
        };
        if (soon([&] { return has(box) && findEntry(); }))
            part<QComboBox>(box)->setCurrentIndex(row);
        return row >= 0;
    }
    /// Chooses an entry of the menu that is open, or of a submenu.
    [[nodiscard]] bool pick(const char *entry, const char *onlyIn = nullptr) const
    {
        QWidget *const menu = QApplication::activePopupWidget();
        QList<QAction *> entries = menu && !onlyIn ? menu->actions() : QList<QAction *>();
        for (const QMenu *const submenu : menu ? menu->findChildren<QMenu *>() : QList<QMenu *>()) {
            if (!onlyIn || submenu->title() == QLatin1String(onlyIn))
                entries += submenu->actions();
        }
        for (QAction *const action : std::as_const(entries)) {
            if (action->text() == QString::fromUtf8(entry)) {
                menu->close();
                action->trigger();
                return true;
            }
        }
        return false;
    }

    /// Waits for the counts above a list of differences: different, only in the source, only in the target,
    /// and same. An import has no third count, and a restore no fourth.
    [[nodiscard]] bool compares(const QByteArray &expected, const QByteArray &list = "differences") const
    {
        QByteArrayList shown;
        const auto areShown = [&] {
            shown.clear();
            for (const char *kind : {"Different", "OnlySource", "OnlyTarget", "Same"}) {
                if (const auto *const filter = visible<QAbstractButton>(QByteArray(list + kind).constData()))
                    shown += filter->text().section(u' ', -1).toUtf8();
            }
            return shown.join(' ') == expected;
        };
        return soon(areShown) || (qInfo() << "The list counts" << shown, false);
    }
    /// The filter with this name counts exactly so many keys.
    Claim counts(const QByteArray &filter, const QByteArray &number) const
    {
        return says(filter, "  " + number + '\n');
    }

    /// Confirms the sheet with this name, and waits until it has closed. Types the cluster's name only if
    /// told to.
    [[nodiscard]] bool confirm(const QByteArray &sheet, bool typesName = false) const
    {
        const QByteArray button = sheet + "Confirm";
        return (!typesName ||
                type(QByteArray(sheet + "Typed").constData(), view->session().name().toUtf8())) &&
               click(button.constData()) && soon([&] { return !part(button.constData()); });
    }

private:
    void openFormWith(const char *field, const QMetaObject &type) const
    {
        const auto openIn = [&](const char *page, std::initializer_list<const char *> forms) {
            const QWidget *const shown = visible<QWidget>(page);
            for (const char *const form : forms) {
                const auto *const fields =
                    shown ? shown->findChild<QWidget *>(QLatin1String(form) + QLatin1String("Panel"))
                          : nullptr;
                if (!fields || !fields->isHidden())
                    continue;
                const QList<QWidget *> named = fields->findChildren<QWidget *>(QLatin1String(field));
                auto *const opener = visible<QAbstractButton>(form);
                if (opener && std::ranges::any_of(named, [&type](QWidget *one) { return type.cast(one); }))
                    opener->click();
            }
        };
        openIn("copy", {"fromSide", "toSide", "copyOptions"});
        openIn("differences", {"leftSide", "rightSide", "ignoreRules"});
    }
    /// The texts of a part and of its labels. Null if it is not visible.
    [[nodiscard]] QByteArray textsOf(const QByteArray &name) const
    {
        const QWidget *const found = part(name.constData());
        QByteArray texts = found ? found->property("text").toString().toUtf8() + '\n' : QByteArray();
        for (const QLabel *label : found ? found->findChildren<QLabel *>() : QList<QLabel *>())
            texts += label->text().toUtf8() + '\n';
        return texts;
    }
    /// The cells of a row as a screen reader gets them, each followed by a bar.
    [[nodiscard]] static QByteArray cellsOf(const QModelIndex &row)
    {
        QByteArray cells;
        for (int column = 0; row.isValid() && column < row.model()->columnCount(); ++column)
            cells += row.siblingAtColumn(column).data(Qt::AccessibleTextRole).toString().toUtf8() + '|';
        return cells;
    }
    [[nodiscard]] QModelIndex findRow(const QByteArray &list, const QByteArray &text) const
    {
        const auto *const table = part<QAbstractItemView>(list.constData());
        for (int row = 0; table && row < table->model()->rowCount(); ++row) {
            if (cellsOf(table->model()->index(row, 0)).contains(text))
                return table->model()->index(row, 0);
        }
        return {};
    }

    QTemporaryDir m_folder;
    QSettings m_settings;

public:
    MainWindow window;
    SessionView *view = nullptr;
};

} // namespace etcdscope
