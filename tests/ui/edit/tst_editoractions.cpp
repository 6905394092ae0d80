// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/editoractions.h"

#include "tests/support/shortcutconflicts.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editoroptions.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;

class TestEditorActions final : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void cleanup() { end(); }

    void commandsReachTheOpenValue()
    {
        begin();
        server->etcdctl({"put", "/y"}, "a: 1\nb: 2\n");
        open();
        QVERIFY(goTo("/y") && shortcutcheck::conflictsIn(w->window.actions()).isEmpty());
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Escape);
        QTest::keyClick(w->window.focusWidget(), Qt::Key_G, Qt::ControlModifier);
        QTest::keyClicks(w->window.focusWidget(), QStringLiteral("2\r"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Slash, Qt::ControlModifier);
        w->window.findChild<QAction *>(QStringLiteral("editor.moveLinesUp"))->trigger();
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(entry("/y").value == "# b: 2\na: 1\n");
    }

    void optionsApplyToAllEditorsAndAreRemembered()
    {
        const QTemporaryDir folder;
        QSettings stored(folder.filePath(QStringLiteral("settings")), QSettings::IniFormat);
        const QSettings defaults(folder.filePath(QStringLiteral("defaults")), QSettings::IniFormat);
        ActionRegistry registry;
        CodeEditor shown;
        CodeEditor hidden;
        shown.setBytes("a b");
        shown.show();
        const auto hasOptions = [height = shown.fontMetrics().height()](const CodeEditor &editor) {
            return editor.fontMetrics().height() > height &&
                   editor.lineWrapMode() == QPlainTextEdit::WidgetWidth &&
                   editor.document()->defaultTextOption().flags().testFlag(QTextOption::ShowTabsAndSpaces);
        };
        {
            QWidget window;
            const EditorActions actions(window, registry, stored);
            for (const char *id :
                 {"editor.wordWrap", "editor.showWhitespace", "editor.zoomIn", "editor.zoomIn"})
                window.findChild<QAction *>(QLatin1String(id))->trigger();
        }
        hidden.show();
        QVERIFY(hasOptions(shown) && hasOptions(hidden) && !shown.isModified());
        EditorOptions::shared().load(defaults);
        QVERIFY(!hasOptions(shown));
        QWidget restarted;
        const EditorActions actions(restarted, registry, stored);
        QVERIFY(hasOptions(shown) &&
                restarted.findChild<QAction *>(QStringLiteral("editor.wordWrap"))->isChecked());
    }
};

ETCDSCOPE_TEST_MAIN(TestEditorActions, QApplication)
#include "tst_editoractions.moc"
