// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>

#include <utility>

using namespace etcdscope;

class TestEditorCommands final : public QObject
{
    Q_OBJECT

    static void press(CodeEditor &editor, const QByteArray &keys)
    {
        for (const QByteArray &name : keys.split(' ')) {
            const QKeyCombination key = QKeySequence(QString::fromLatin1(name))[0];
            QTest::keyClick(&editor, key.key(), key.keyboardModifiers());
        }
    }

private slots:
    void editIsOneUndoStep_data()
    {
        QTest::addColumn<TextSyntax>("syntax");
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("keys");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *name, TextSyntax syntax, const QByteArray &before,
                            const QByteArray &keys, const QByteArray &after) {
            QTest::newRow(name) << syntax << before << keys << after;
        };
        using enum TextSyntax;
        row("next tab stop", Plain, "a\n    b", "End Tab", "a   \n    b");
        row("tabs", Plain, "a\n\tb", "Tab", "\ta\n\tb");
        row("no tabs in YAML", Yaml, "a: \"\t\"", "Tab", "  a: \"\t\"");
        row("indent selection", Plain, "a\r\n\r\nb\nc", "Ctrl+A Tab", "  a\r\n\r\n  b\n  c");
        row("selection ends at line start", Plain, "a\nb", "Shift+Down Tab", "  a\nb");
        row("selected text is kept", Plain, "abc", "Shift+Right Tab", "  abc");
        row("outdent", Plain, "a\n  b\n    c\n d\n\te", "Ctrl+A Shift+Backtab", "a\nb\n  c\nd\ne");
        row("byte order mark", Plain, "\xef\xbb\xbfx\ny", "Alt+Down", "\xef\xbb\xbfy\nx");
        row("comment", Yaml, "  a:\n\n    # b\n", "Ctrl+A Ctrl+/", "  # a:\n\n  #   # b\n");
        row("uncomment", Toml, "# a\n  #b", "Ctrl+A Ctrl+/", "a\n  b");
        row("slash needs Shift", Env, "A=1", "Ctrl+Shift+/", "# A=1");
        row("INI", Ini, "a=1", "Ctrl+/", "; a=1");
        row("properties", Properties, "! a=1", "Ctrl+/", "a=1");
        row("XML", Xml, " <a>\n </a>\n", "Ctrl+A Ctrl+/", " <!-- <a>\n </a> -->\n");
        row("uncomment XML", Xml, " <!-- <a/> -->", "Ctrl+/", " <a/>");
        row("move the last line", Plain, "a\r\nb", "Down Alt+Up", "b\r\na");
        row("final newline stays", Plain, "a\nb\n", "Alt+Down Alt+Down", "b\na\n");
        row("duplicate the last line", Plain, "a\r\nb", "Down Shift+Alt+Down", "a\r\nb\r\nb");
        row("move a fold", Yaml, "a:\n  b\nc\n", "Ctrl+[ Alt+Down", "c\na:\n  b\n");
        row("move past a fold", Yaml, "a:\n  b\nc", "Ctrl+[ Ctrl+End Alt+Up", "c\na:\n  b");
        row("comment a fold", Yaml, "a:\n  b\nc", "Ctrl+[ Ctrl+/", "# a:\n#   b\nc");
        row("Enter after a bracket", Plain, "\ta {", "End Return", "\ta {\n\t\t");
        row("Enter between brackets", Json, "{}", "Right Return", "{\n  \n}");
        row("Enter after a YAML key", Yaml, "- a:", "End Return", "- a:\n    ");
        row("closing bracket", Json, "[\n  {\n    ", "Ctrl+End }", "[\n  {\n  }");
    }

    void editIsOneUndoStep()
    {
        QFETCH(TextSyntax, syntax);
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, keys);
        QFETCH(QByteArray, after);
        CodeEditor editor;
        editor.setSyntax(syntax);
        editor.setBytes(before);
        press(editor, keys);
        QCOMPARE(editor.bytes(), after);
        editor.undo();
        QCOMPARE(editor.snapshot().bytes(), before);
        editor.redo();
        QCOMPARE(editor.bytes(), after);

        editor.setBytes(before);
        editor.setEditable(false);
        press(editor, keys);
        QCOMPARE(editor.snapshot().bytes(), before);
    }

    void commentsNeverBreakTheSyntax()
    {
        for (const TextSyntax syntax : {TextSyntax::Json, TextSyntax::Xml}) {
            CodeEditor editor;
            const QSignalSpy refusals(&editor, &CodeEditor::commandRefused);
            editor.setSyntax(syntax);
            editor.setBytes("<!-- a --> <b/> <!-- c -->");
            press(editor, "Ctrl+/");
            QCOMPARE(refusals.size(), 1);
            QVERIFY(!editor.isModified());
        }
    }

    void randomEditsKeepLongLinesAndMixedEndings()
    {
        for (quint32 seed = 1; seed <= 40; ++seed) {
            QRandomGenerator random(testSeed(seed));
            QByteArrayList lines;
            for (char letter = 'a'; letter < 'f'; ++letter)
                lines += QByteArray(random.bounded(3) == 0 ? 7'000 : 3, letter) +
                         QByteArrayList{"\n", "\r\n", "\r"}.at(random.bounded(3));
            CodeEditor editor;
            editor.setBytes(lines.join());
            QByteArrayList history;
            for (int step = 0; step < 12; ++step) {
                history.prepend(lines.join());
                int line = random.bounded(int(lines.size()));
                editor.goTo(line + 1, random.bounded(8'000));
                const int choice = random.bounded(4);
                if (choice == 0 && line > 0) {
                    editor.run(EditorCommand::MoveLinesUp);
                    lines.swapItemsAt(line, line - 1);
                    --line;
                } else if (choice == 1 && line + 1 < lines.size()) {
                    editor.run(EditorCommand::MoveLinesDown);
                    lines.swapItemsAt(line, line + 1);
                    ++line;
                } else if (choice == 2) {
                    editor.run(EditorCommand::DuplicateLines);
                    lines.insert(line, lines.value(line));
                    ++line;
                } else {
                    const bool outdents = lines[line].startsWith("  ");
                    editor.run(outdents ? EditorCommand::Outdent : EditorCommand::Indent);
                    lines[line].replace(0, outdents ? 2 : 0, outdents ? "" : "  ");
                }
                QVERIFY2(editor.bytes() == lines.join(),
                         qPrintable(QStringLiteral("seed %1, step %2").arg(seed).arg(step)));
                QCOMPARE(editor.positionAt(editor.textCursor().position()).line, line + 1);
            }
            for (const QByteArray &earlier : std::as_const(history)) {
                editor.undo();
                QVERIFY2(editor.snapshot().bytes() == earlier, qPrintable(QString::number(seed)));
            }
            for (qsizetype i = 0; i < history.size(); ++i)
                editor.redo();
            QVERIFY2(editor.bytes() == lines.join(), qPrintable(QString::number(seed)));
        }
    }

    void jumpsToADistantBracket()
    {
        CodeEditor editor;
        editor.setSyntax(TextSyntax::Json);
        editor.setBytes("{\n  \"a\": [\"" + QByteArray("}\\\"]").repeated(15'000) + "\"]\n}");
        const auto lineAfterJump = [&editor] {
            press(editor, "Ctrl+Shift+|");
            return editor.positionAt(editor.textCursor().position()).line;
        };
        QCOMPARE(lineAfterJump(), 3);
        QCOMPARE(lineAfterJump(), 1);
        editor.goTo(2, 4);
        QCOMPARE(lineAfterJump(), 3);
    }
};

ETCDSCOPE_TEST_MAIN(TestEditorCommands, QApplication)
#include "tst_editorcommands.moc"
