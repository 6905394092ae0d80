// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/fields/passwordfield.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/statusdot.h"

#include <QApplication>
#include <QClipboard>
#include <QImage>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextDocument>

#include <memory>

using namespace etcdscope;

namespace {

QImage shapeOf(StatusDot::State state)
{
    // One colour for all states: what differs is the shape.
    QPalette palette(Qt::white);
    QImage image(24, 24, QImage::Format_Grayscale8);
    image.fill(Qt::white);
    QPainter painter(&image);
    StatusDot::paintShape(painter, QRectF(0, 0, 24, 24), state, palette);
    painter.end();
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            image.setPixelColor(x, y, image.pixelColor(x, y).lightness() < 200 ? Qt::black : Qt::white);
    }
    return image;
}

} // namespace

class TestSmallWidgets final : public QObject
{
    Q_OBJECT

private slots:
    void theEyeShowsAPasswordUntilTheFieldIsShownAgain()
    {
        QLineEdit field(QStringLiteral("hunter2"));
        makePasswordField(field);
        field.show();
        field.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&field));
        QVERIFY(field.displayText() != field.text());
        QTest::keyClick(&field, Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(field.displayText(), field.text());
        field.hide();
        field.show();
        QCOMPARE(field.echoMode(), QLineEdit::Password);
    }

    void escapeClearsThenLeaves()
    {
        FilterField field;
        QSignalSpy left(&field, &FilterField::left);
        QTest::keyClicks(&field, QStringLiteral("abc"));
        QTest::keyClick(&field, Qt::Key_Escape);
        QCOMPARE(field.text(), QString());
        QCOMPARE(left.count(), 0);
        QTest::keyClick(&field, Qt::Key_Escape);
        QCOMPARE(left.count(), 1);
    }

    void downGoesToTheList()
    {
        FilterField field;
        QSignalSpy list(&field, &FilterField::listRequested);
        QTest::keyClick(&field, Qt::Key_Down);
        QTest::keyClick(&field, Qt::Key_PageDown);
        QCOMPARE(list.count(), 2);
        QTest::keyClick(&field, Qt::Key_Down, Qt::ShiftModifier);
        QCOMPARE(list.count(), 2);
        QVERIFY(field.isClearButtonEnabled());
    }

    void aKeyIsCopiedExactly_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QString>("copied");
        QTest::newRow("plain") << QByteArray("/config/a") << QStringLiteral("/config/a");
        QTest::newRow("UTF-8") << QByteArray("/caf\xc3\xa9") << QStringLiteral("/café");
        QTest::newRow("backslash") << QByteArray("/a\\b") << QStringLiteral("/a\\b");
        QTest::newRow("carriage return") << QByteArray("/a\r") << QStringLiteral("/a\\x0d");
        QTest::newRow("binary") << QByteArray("/a\xff") << QStringLiteral("/a\\xff");
        QTest::newRow("mark-up") << QByteArray("<b>") << QStringLiteral("<b>");
    }
    void aKeyIsCopiedExactly()
    {
        QFETCH(QByteArray, key);
        QFETCH(QString, copied);
        KeyLabel label;
        label.setKey(key);
        QCOMPARE(label.key(), key);
        QTest::keyClick(&label, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QApplication::clipboard()->text(), copied);
        QVERIFY(label.toolTip().contains(label.text().toHtmlEscaped()));
        QVERIFY(label.accessibleName().contains(label.text()));
    }

    void markUpIsShownAsText_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("image") << QStringLiteral("<img src=\"file:///dev/zero\">");
        QTest::newRow("link") << QStringLiteral("see <a href=\"http://evil.example\">this</a>");
        QTest::newRow("entity") << QStringLiteral("&lt;b&gt;");
    }
    /// What Qt would make a document of is a document that shows the text, with nothing to load.
    void markUpIsShownAsText()
    {
        QFETCH(const QString, text);
        QTextDocument shown;
        shown.setHtml(plainToolTip(text));
        QCOMPARE(shown.toPlainText(), text);
        const std::unique_ptr<QLabel> label(plainLabel(text, nullptr));
        QCOMPARE(label->textFormat(), Qt::PlainText);
    }

    void aLongKeyDoesNotWidenTheWindow()
    {
        KeyLabel label;
        label.setKey(QByteArray(4096, 'k'));
        QVERIFY(label.minimumSizeHint().width() < 200);
    }

    void statesDifferInShape()
    {
        QList<QImage> shapes;
        for (int state = 0; state <= int(StatusDot::State::Error); ++state) {
            const QImage shape = shapeOf(StatusDot::State(state));
            for (const QImage &other : std::as_const(shapes))
                QVERIFY(shape != other);
            shapes << shape;
        }
    }

    void aCrossKeepsItsGroundOnASelectedRow()
    {
        const QWidget view;
        const QIcon cross = StatusDot::icon(StatusDot::State::Error, view);
        const QImage selected = cross.pixmap(16, QIcon::Selected).toImage();
        QCOMPARE(selected.pixelColor(8, 2), view.palette().color(QPalette::Base));
        QVERIFY(selected.pixelColor(8, 8).red() > selected.pixelColor(8, 8).blue() + 80);
    }

    void theWordsAreTheAccessibleName()
    {
        StatusDot dot;
        dot.setState(StatusDot::State::Live, QStringLiteral("live at r 48,213"));
        QCOMPARE(dot.accessibleName(), QStringLiteral("live at r 48,213"));
        QCOMPARE(dot.text(), QStringLiteral("live at r 48,213"));
        QVERIFY(dot.minimumSizeHint().width() < dot.sizeHint().width());
    }

    void anEmptyViewOffersOneStep()
    {
        EmptyView view;
        view.resize(500, 300);
        view.show();
        view.setContent(QStringLiteral("No keys"), QStringLiteral("Nothing starts with /a"));
        auto *const button = view.findChild<QPushButton *>(QStringLiteral("emptyButton"));
        QVERIFY(!button->isVisible());
        view.setContent(QStringLiteral("No keys"), QStringLiteral("Nothing starts with /a"),
                        QStringLiteral("New Key"));
        QVERIFY(button->isVisible());
        QSignalSpy activated(&view, &EmptyView::activated);
        QTest::keyClick(button, Qt::Key_Space);
        QCOMPARE(activated.count(), 1);
        QCOMPARE(view.accessibleName(), QStringLiteral("No keys"));
    }
    void aNarrowWindowShowsTheListOrItsPage();
    void factsAreOneText();
};

void TestSmallWidgets::aNarrowWindowShowsTheListOrItsPage()
{
    auto *const list = new QLabel;
    auto *const page = new QLabel;
    ListAndPage parts(QStringLiteral("parts"), list, page);
    parts.resize(1'000, 400);
    parts.show();
    QVERIFY(list->isVisible() && page->isVisible() && !parts.isNarrow());
    QVERIFY(page->width() >= 520);
    parts.resize(600, 400);
    QTRY_VERIFY(parts.isNarrow());
    QVERIFY(list->isVisible() && !page->isVisible());
    parts.turnToPage();
    QVERIFY(!list->isVisible() && page->isVisible());
    parts.turnToList();
    QVERIFY(list->isVisible() && !page->isVisible());
    parts.turnToPage();
    parts.resize(1'000, 400);
    QTRY_VERIFY(list->isVisible() && page->isVisible());
}

void TestSmallWidgets::factsAreOneText()
{
    FactsLabel label;
    label.setFacts({{QStringLiteral("version %1"), QStringLiteral("7")}, {QStringLiteral("no lease"), {}}});
    QCOMPARE(label.text(), QStringLiteral("version 7 · no lease"));
    label.setSentence(QStringLiteral("reading…"));
    QCOMPARE(label.text(), QStringLiteral("reading…"));
}

ETCDSCOPE_TEST_MAIN(TestSmallWidgets, QApplication)
#include "tst_smallwidgets.moc"
