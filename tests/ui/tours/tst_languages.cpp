// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "tests/support/window/textfit.h"
#include "tests/ui/tours/programtour.h"

#include <QDir>
#include <QFileInfo>
#include <QTranslator>

using namespace etcdscope;

namespace {

/// English with 140 % of its length: "Keys" becomes "Keeyys".
class LongerEnglish final : public QTranslator
{
public:
    LongerEnglish() { (void)m_plurals.load(QStringLiteral(":/i18n/etcdscope_en")); }

    bool isEmpty() const override { return false; }
    QString translate(const char *context, const char *source, const char *note, int count) const override
    {
        if (context[0] == 'Q') // Qt's own texts include the names of keys
            return {};
        const QString plural = m_plurals.translate(context, source, note, count);
        const QString english = plural.isEmpty() ? QString::fromUtf8(source) : plural;
        QString longer;
        int owed = 2; // fifths of a letter
        for (qsizetype i = 0; i < english.size(); ++i) {
            longer += english[i];
            const bool isOfPlaceHolder =
                QStringView(english).first(i).endsWith(u'%') || english.mid(i - 2, 2) == u"%L";
            for (owed += 2; owed >= 5 && english[i].isLetter() && !isOfPlaceHolder; owed -= 5)
                longer += english[i].toLower();
        }
        return longer;
    }

private:
    QTranslator m_plurals;
};

struct SmallScreen
{
    SmallScreen()
    {
        qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + QFileInfo(QStringLiteral(__FILE__))
                                                                 .dir()
                                                                 .filePath(QStringLiteral("smallscreen.json"))
                                                                 .toLocal8Bit());
    }
};

struct SmallScreenApplication final : SmallScreen, QApplication
{
    SmallScreenApplication(int &argc, char **argv)
        : QApplication(argc, argv)
    {
    }
};

} // namespace

/// Every page of the program in every language, on a small screen, also at 150 %. With
/// ETCDSCOPE_PICTURES=folder, a picture of each page is saved there.
class TestLanguages : public QObject, private ProgramTour
{
    Q_OBJECT

    void examine(QWidget &window, const QString &view) override
    {
        // A dialog has the whole screen, also if the main window has only half of it.
        const QSize room =
            window.parentWidget() && m_size.height() == smallScreen.height() ? smallScreen : m_size;
        if (!window.inherits("QMenu") && window.parentWidget()) // as a window manager does
            window.resize(window.size().boundedTo(room));
        for (const QString &fault : textsThatDoNotFit(window, room)) {
            // An answer may have changed the text just now.
            const auto isMended = [&] { return !textsThatDoNotFit(window, room).contains(fault); };
            if (!m_faults.contains(fault) && !QTest::qWaitFor(isMended, 200))
                m_faults.insert(fault, view);
        }
        savePicture(window, view);
    }

    QMap<QString, QString> m_faults; // with the view

private slots:
    void theDesktopsWishesChooseTheLanguage()
    {
        const auto chosen = [](const char *wishes) {
            return languageFor(QString::fromLatin1(wishes).split(u' ')).toLatin1();
        };
        QCOMPARE(chosen("fr-FR de-CH en"), "de");
        QCOMPARE(chosen("en-GB de"), "en");
        QCOMPARE(chosen("zh-Hans-SG"), "zh_CN");
        QCOMPARE(chosen("zh-TW"), "en");
    }

    void namesHaveNoMnemonic()
    {
        QCOMPARE(withoutMnemonic(QStringLiteral("打开(&O)…")), QStringLiteral("打开…"));
        QCOMPARE(withoutMnemonic(QStringLiteral("&Cut && (&&) Paste")), QStringLiteral("Cut & (&) Paste"));
    }

    void everyTextFits_data()
    {
        QTest::addColumn<QByteArray>("row");
        for (const char *row : {"longer", "de-150", "zh_CN-150", "mirrored", "en-half-dark"})
            QTest::newRow(row) << QByteArray(row);
        if (qEnvironmentVariableIsEmpty("ETCDSCOPE_PICTURES"))
            return;
        for (const char *row : {"en-full", "en-full-dark", "en-half", "de-full", "de-half", "zh_CN-full"})
            QTest::newRow(row) << QByteArray(row);
    }

    void everyTextFits()
    {
        QFETCH(QByteArray, row);
        const Language language(
            QString::fromLatin1(row == "longer" || row == "mirrored" ? "en" : row.split('-')[0].constData()));
        m_size = row.endsWith("-150") ? enlargedScreen : smallScreen;
        if (row.contains("-half"))
            m_size.setWidth(683);
        QCOMPARE(Sheet::tr("Cancel") != u"Cancel",
                 row.startsWith("de") || row.startsWith("zh")); // the translation is there
        LongerEnglish longer;
        if (row == "longer")
            QApplication::installTranslator(&longer);
        QApplication::setLayoutDirection(row == "mirrored" ? Qt::RightToLeft : Qt::LeftToRight);
        m_faults.clear();
        tour(row.endsWith("-dark") ? ThemeChoice::Dark : ThemeChoice::Light);
        QVERIFY(m_view);
        const bool isRailRight =
            m_view->findChild<QWidget *>(QStringLiteral("session.rail"))->mapTo(m_view, QPoint()).x() > 600;
        end();
        QCOMPARE(isRailRight, row == "mirrored");
        for (const auto &[fault, page] : m_faults.asKeyValueRange())
            qInfo().noquote() << page << fault;
        QCOMPARE(m_faults.size(), 0);
        QVERIFY2(m_views >= 80, QByteArray::number(m_views).constData());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLanguages, SmallScreenApplication)
#include "tst_languages.moc"
