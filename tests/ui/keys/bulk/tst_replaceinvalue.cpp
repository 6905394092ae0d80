// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/fields/patternfield.h"

#include <QApplication>
#include <QLabel>
#include <QSignalSpy>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestReplaceInValue : public QObject
{
    Q_OBJECT

    void open(const QByteArray &value, const Encoding &encoding = {})
    {
        m_editor = std::make_unique<ValueEditor>(u"value"_s);
        m_editor->setEditable(true);
        m_editor->openValue(value, {}, encoding);
        m_editor->show();
        QVERIFY(QTest::qWaitForWindowActive(m_editor.get()));
        m_editor->focusViewer();
        m_text = qobject_cast<CodeEditor *>(m_editor->focusWidget());
        QTRY_VERIFY(m_text && !m_text->isReadOnly());
        press(Qt::Key_R, Qt::ControlModifier);
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(m_editor->focusWidget(), key, modifiers);
    }
    void enter(const QString &text, const QString &replacement)
    {
        QTest::keyClicks(m_editor->focusWidget(), text);
        press(Qt::Key_Tab);
        QVERIFY(field("Replacement")->hasFocus());
        field("Replacement")->setText(replacement);
    }
    PatternField *field(const char *name)
    {
        return m_editor->findChild<PatternField *>(u"valueFind"_s + QLatin1String(name));
    }
    QString label(const char *name)
    {
        return m_editor->findChild<QLabel *>(u"valueFind"_s + QLatin1String(name))->text();
    }

    std::unique_ptr<ValueEditor> m_editor;
    CodeEditor *m_text = nullptr;

private slots:
    void cleanup() { m_editor.reset(); }

    void replaceAllIsOneUndoStep()
    {
        open("db DB\r\ndbx\ndb");
        enter(u"db"_s, u"$1"_s);
        press(Qt::Key_C, Qt::AltModifier);
        press(Qt::Key_W, Qt::AltModifier);
        press(Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(m_editor->value(), "$1 DB\r\ndbx\n$1");
        QCOMPARE(label("Result"), u"2 replaced"_s);
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(m_editor->value(), "db DB\r\ndbx\ndb");
    }

    void enterReplacesOneMatchAndSelectsTheNext()
    {
        open("a a a");
        enter(u"a"_s, u"aa"_s);
        press(Qt::Key_Return);
        QCOMPARE(m_editor->value(), "aa a a");
        press(Qt::Key_F3);
        press(Qt::Key_Return);
        QCOMPARE(m_editor->value(), "aa a aa");
    }

    void formattedJsonKeepsItsBytes()
    {
        open(R"({"a":"db1","n":1.50,"b":["db2"]})");
        enter(u"db(\\d)"_s, u"host-$1"_s);
        press(Qt::Key_R, Qt::AltModifier);
        press(Qt::Key_Return, Qt::ControlModifier);
        QTRY_COMPARE(m_editor->value(), R"({"a":"host-1","n":1.50,"b":["host-2"]})"_ba);
    }

    void theCharacterSetStays()
    {
        open("Z\xfcrich x", {"text", {charsetName(Charset::Latin1).toLatin1()}});
        const QSignalSpy refused(m_text, &CodeEditor::characterRefused);
        enter(u"x"_s, u"中"_s);
        press(Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(refused.size(), 1);
        field("Replacement")->setText(u"é"_s);
        press(Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(m_editor->value(), "Z\xfcrich \xe9");
    }

    void problemsAreShownAndChangeNothing()
    {
        const QByteArray value = QByteArray(60, 'a') + '!';
        open(value);
        enter(u"a+)b"_s, u"x$2"_s);
        press(Qt::Key_R, Qt::AltModifier);
        QTRY_VERIFY(label("Problem").startsWith(u"Invalid regular expression"));
        QCOMPARE(field("Text")->markedText(), u")"_s);
        field("Text")->setText(u"(a+)"_s);
        press(Qt::Key_Return, Qt::ControlModifier);
        QTRY_COMPARE(label("Result"), u"1 of 1"_s);
        QCOMPARE(field("Text")->markedText(), QString());
        QCOMPARE(field("Replacement")->markedText(), u"$2"_s);
        field("Text")->setText(u"((a+)+)$"_s);
        press(Qt::Key_Return, Qt::ControlModifier);
        QTRY_VERIFY(label("Problem").contains(u"timed out"));
        field("Text")->setSearch({u"a"_s});
        m_editor->setEditable(false);
        press(Qt::Key_Return, Qt::ControlModifier);
        QTRY_COMPARE(label("Problem"), u"This text is read-only."_s);
        QCOMPARE(m_editor->value(), value);
    }

    void anotherValueCancelsAPendingReplacement()
    {
        open("a a");
        enter(u"a"_s, u"b"_s);
        press(Qt::Key_R, Qt::AltModifier);
        press(Qt::Key_Return, Qt::ControlModifier);
        m_editor->openValue("xyz");
        QTRY_COMPARE(label("Result"), u"No match"_s);
        QCOMPARE(m_editor->value(), "xyz");
    }
};

ETCDSCOPE_TEST_MAIN(TestReplaceInValue, QApplication)
#include "tst_replaceinvalue.moc"
