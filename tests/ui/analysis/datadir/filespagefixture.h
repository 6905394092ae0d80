// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/claim.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "ui/window/frame/sessionview.h"

#include <QAbstractItemView>
#include <QAction>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace etcdscope::testing {

/// The whole program with Cluster of a snapshot or a data directory, used by the names of its visible parts.
class FilesPageRun final
{
public:
    explicit FilesPageRun(const QString &path, const QStringList &more = {})
        : m_run(m_state,
                parseCommandLine(QStringList{QStringLiteral("etcdscope"), QStringLiteral("--snapshot"), path,
                                             QStringLiteral("--workspace=cluster")} +
                                     more,
                                 {})
                    .commandLine)
    {
        window().resize(1'280, 800);
        window().activateWindow();
    }
    ~FilesPageRun()
    {
        if (QTest::currentTestFailed())
            qInfo().noquote() << shown() << '\n'
                              << rows("requestTable").join(u'\n') << '\n'
                              << rows("requestKeys");
    }

    [[nodiscard]] MainWindow &window() const { return *m_run.window; }

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(window(), name);
    }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return window().currentSession()->findChild<QAction *>(QLatin1String(id));
    }

    /// The texts of all visible labels, buttons and editors.
    [[nodiscard]] QString shown() const
    {
        QStringList texts;
        for (const QWidget *widget : window().findChildren<QWidget *>()) {
            if (widget->isVisible())
                texts << widget->property("text").toString() << widget->property("plainText").toString()
                      << widget->accessibleName();
        }
        texts.removeAll(QString());
        return texts.join(u'|');
    }
    Claim shows(const char *text) const
    {
        return Claim::ofText(
            "the window", [this] { return shown().toUtf8(); }, text);
    }

    /// The last hundred rows of a list at most, as a screen reader gets them.
    [[nodiscard]] QStringList rows(const char *list) const
    {
        const auto *const view = part<QAbstractItemView>(list);
        const int count = view ? view->model()->rowCount() : 0;
        QStringList lines;
        for (int row = std::max(count - 100, 0); row < count; ++row) {
            QStringList cells;
            for (int column = 0; column < view->model()->columnCount(); ++column)
                cells += view->model()->index(row, column).data(Qt::AccessibleTextRole).toString();
            lines += cells.join(u'|');
        }
        return lines;
    }
    /// The first of rows() that has this text; -1 = none.
    [[nodiscard]] int rowWith(const char *text, const char *list = "requestTable") const
    {
        const QStringList lines = rows(list);
        const auto found = std::ranges::find_if(
            lines, [text](const QString &line) { return line.contains(QString::fromUtf8(text)); });
        return found == lines.end() ? -1 : int(found - lines.begin());
    }
    /// Waits for that row in a short list.
    [[nodiscard]] bool select(const char *text, const char *list = "requestTable") const
    {
        if (!QTest::qWaitFor([&] { return rowWith(text, list) >= 0; }, 10'000))
            return false;
        auto *const view = part<QAbstractItemView>(list);
        view->setCurrentIndex(view->model()->index(rowWith(text, list), 0));
        return true;
    }

private:
    QTemporaryDir m_state;
    ProgramRun m_run;
};

} // namespace etcdscope::testing
