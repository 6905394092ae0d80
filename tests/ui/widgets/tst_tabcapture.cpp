// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/tabcapture.h"

#include "tests/support/testclass.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/hex/hexview.h"

#include <QDialog>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QVBoxLayout>

using namespace etcdscope;

class TestTabCapture final : public QObject
{
    Q_OBJECT

    static QWidget *newField(const QByteArray &kind)
    {
        if (kind == "hex" || kind == "plain") {
            QWidget *const field = kind == "hex" ? static_cast<QWidget *>(new HexView) : new QPlainTextEdit;
            captureTab(*field);
            return field;
        }
        auto *const editor = new CodeEditor;
        editor->setBytes("abc");
        editor->setEditable(kind != "saving");
        return editor;
    }

private slots:
    void typingPressesNoButton_data()
    {
        QTest::addColumn<QByteArray>("kind");
        for (const char *kind : {"editor", "saving", "loading", "hex", "plain"})
            QTest::newRow(kind) << QByteArray(kind);
    }

    void typingPressesNoButton()
    {
        QFETCH(QByteArray, kind);
        QDialog dialog;
        escapeToNextControl(dialog);
        QWidget *const field = newField(kind);
        auto *const button = new QPushButton;
        auto *const layout = new QVBoxLayout(&dialog);
        layout->addWidget(field);
        layout->addWidget(button);
        button->setDefault(true);
        const QSignalSpy clicks(button, &QPushButton::clicked);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        field->setFocus();
        if (kind == "loading")
            static_cast<CodeEditor *>(field)->setBytes(QByteArray("line\n").repeated(100'000));
        for (const Qt::Key key :
             {Qt::Key_Tab, Qt::Key_Space, Qt::Key_Backtab, Qt::Key_Return, Qt::Key_Enter}) {
            QTest::keyClick(field, key);
            QVERIFY(field->hasFocus());
        }
        QCOMPARE(clicks.size(), 0);

        QTest::keyClick(field, Qt::Key_M, Qt::ControlModifier);
        QTest::keyClick(field, Qt::Key_Tab);
        QVERIFY(button->hasFocus());
        field->setFocus();
        QTest::keyClick(field, Qt::Key_Tab);
        QVERIFY(field->hasFocus());

        QVERIFY(field->accessibleDescription().startsWith(u"Escape leaves"));
        QTest::keyClick(field, Qt::Key_Escape);
        QVERIFY(button->hasFocus() && dialog.isVisible());
    }

    void aViewerDoesNotCaptureTab()
    {
        CodeEditor viewer;
        viewer.setEditable(false);
        viewer.setBytes("abc");
        QVERIFY(!capturesTab(viewer) && viewer.tabChangesFocus());
    }
};

ETCDSCOPE_TEST_MAIN(TestTabCapture, QApplication)
#include "tst_tabcapture.moc"
