// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/querytally.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/askedquestion.h"
#include "tests/support/testclass.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/query/queryline.h"
#include "ui/text/query/keptqueries.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QByteArrayList>
#include <QEvent>
#include <QFile>
#include <QImage>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QLocale>
#include <QMenu>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QVBoxLayout>
#include <QWhatsThisClickedEvent>
#include <QWidget>

#include <initializer_list>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

Query queryOf(const QString &text)
{
    return Query(QueryText{.pattern = {text}, .numbers = QLocale()});
}

QueryTally tallyOf(const Query &query, const QByteArrayList &values)
{
    QueryMatcher matcher(query, {});
    for (const QByteArray &value : values)
        (void)matcher.match({.key = "/key", .value = QByteArrayView(value)});
    return matcher.takeTally();
}

QByteArrayList pods()
{
    return {R"({"kind":"Pod","labels":{"team":"red"},"status":{"phase":"Running","podIP":"10.0.0.1"}})",
            R"({"kind":"Pod","labels":{"team":"blue"},"status":{"phase":"Failed"}})"};
}

/// Filters Enter and Escape, as the pages do.
class PageWithField final : public QWidget
{
public:
    PageWithField()
    {
        auto *const layout = new QVBoxLayout(this);
        for (QWidget *part : std::initializer_list<QWidget *>{field, next, star, line})
            layout->addWidget(part);
        layout->addStretch();
        field->installEventFilter(this);
        resize(800, 400);
    }

    bool eventFilter(QObject *, QEvent *event) override
    {
        const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
        if (key != Qt::Key_Return && key != Qt::Key_Escape)
            return false;
        keys += key;
        return true;
    }

    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::WhatsThisClicked)
            link = static_cast<QWhatsThisClickedEvent *>(event)->href();
        return QWidget::event(event);
    }

    Preferences preferences;
    QueryField *field = new QueryField(this);
    QLineEdit *next = new QLineEdit(this);
    QWidget *star = field->makeSavedQueriesButton(preferences, this);
    QueryLine *line = new QueryLine(this);
    QList<int> keys;
    QString link;
};

} // namespace

class TestQueryField : public QObject
{
    Q_OBJECT

    std::unique_ptr<PageWithField> m_page;

    QueryField &field() { return *m_page->field; }
    void type(const QString &text) { QTest::keyClicks(&field(), text); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(&field(), key, modifiers);
    }
    void giveCatalog() { field().setCatalog(tallyOf(queryOf(u"has kind"_s), pods()).seen); }

    QStringList offered()
    {
        QStringList texts;
        const auto *const list = m_page->findChild<QListWidget *>(u"queryCompletions"_s);
        for (int row = 0; list && list->isVisible() && row < list->count(); ++row)
            texts += list->item(row)->text();
        return texts;
    }

    /// Whether the field shows some text in about this colour.
    bool shows(Syntax syntax)
    {
        const QColor wanted = syntaxText(field().palette(), syntax);
        const QImage image = field().grab(field().rect().adjusted(24, 4, -40, -4)).toImage();
        for (int i = 0; i < image.width() * image.height(); ++i) {
            const QColor pixel = image.pixelColor(i % image.width(), i / image.width());
            if (qAbs(pixel.red() - wanted.red()) + qAbs(pixel.green() - wanted.green()) +
                    qAbs(pixel.blue() - wanted.blue()) <
                12)
                return true;
        }
        return false;
    }

    /// Opens the star's menu by keyboard, and triggers an entry of it or of its submenu.
    bool choose(const QString &entry, const QString &submenu = {})
    {
        press(Qt::Key_Down, Qt::AltModifier);
        auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        if (!menu)
            return false;
        const QMenu *const holder = submenu.isEmpty() ? menu : menu->findChild<QMenu *>(submenu);
        menu->close();
        for (QAction *action : holder ? holder->actions() : QList<QAction *>()) {
            if ((action->objectName() == entry || action->text() == entry) && action->isEnabled()) {
                action->trigger();
                return true;
            }
        }
        return false;
    }

    /// Answers the open question, and returns what its button said.
    QString giveName(const QString &name)
    {
        QWidget *const dialog = askedQuestion(*m_page, "queryNaming");
        if (!dialog)
            return {};
        auto *const edit = dialog->findChild<QLineEdit *>(u"queryName"_s);
        QTest::keyClicks(edit, name);
        QString button = dialog->findChild<QAbstractButton *>(u"queryNameConfirm"_s)->text();
        QTest::keyClick(edit, Qt::Key_Return);
        return button;
    }

    QueryText follow(const QString &link)
    {
        QueryText proposed;
        const QObject context;
        connect(m_page->line, &QueryLine::queryProposed, &context,
                [&proposed](const QueryText &text) { proposed = text; });
        auto *const label = m_page->line->findChild<QLabel *>();
        if (label->text().contains(u"href='"_s + link + u'\''))
            emit label->linkActivated(link);
        return proposed;
    }

private slots:
    void init()
    {
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        QApplication::setPalette(lightPalette());
        m_page = std::make_unique<PageWithField>();
        m_page->show();
        m_page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
        field().setFocus();
    }

    void cleanup() { m_page.reset(); }

    void saysTheMeaning_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("meaning");
        const auto row = [](const char *text, const QString &meaning) {
            QTest::newRow(text) << QString::fromUtf8(text) << meaning;
        };
        row("kind = Pod and last > 9000", u"kind is “Pod” and last is above 9,000"_s);
        row("a = x or b ~ 1000 and not has c", u"a is “x” or (b contains “1000” and not (c is present))"_s);
        row("id != 18446744073709551615", u"id is not 18,446,744,073,709,551,615"_s);
        row("@size >= 1 MiB", u"the size is at least 1,048,576 B"_s);
        row("@ttl < 10 min", u"the TTL is below 600 s"_s);
        row("has @lease", u"the key has a lease"_s);
        row("memory > 2Ki", u"memory is above 2,048"_s);
        row("name < m", u"name sorts before “m”"_s);
        row("a = %2 and b = \x1b", u"a is “%2” and b is “\\x1b”"_s);
        row("not found", u"the key contains “not found”"_s);
    }

    void saysTheMeaning()
    {
        QFETCH(QString, text);
        QFETCH(QString, meaning);
        QCOMPARE(queryMeaning(queryOf(text)), meaning);
    }

    void aGermanNumberDoesNotLookLikeAFraction()
    {
        QLocale::setDefault(QLocale(QLocale::German));
        QCOMPARE(queryMeaning(queryOf(u"a > 3.142 und b < 1234567,5"_s)),
                 u"a is above 3142 and b is below 1.234.567,5"_s);
    }

    void saysWhatWasExpectedAndWhere_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("part");
        QTest::newRow("value") << u"status ="_s << u"Expected a value after “=” (at character 9)."_s;
        QTest::newRow("quote") << u"a = 'x"_s << u"closing quotation mark for the one at character 5"_s;
        QTest::newRow("fact") << u"@sise > 1"_s << u"(at character 1). Did you mean @size?"_s;
        QTest::newRow("number") << u"@size > big"_s << u"number for @size, not “big” (at character 9)"_s;
        QTest::newRow("expression") << u"a matches '['"_s << u"Not a regular expression: "_s;
        QTest::newRow("operator") << u"a => 1"_s << u"(at character 3). Did you mean “>=”?"_s;
        QTest::newRow("condition") << u"a != x adn b = y"_s << u"“b =” looks like another condition"_s;
        QTest::newRow("join") << u"a != x or y"_s << u"quotation marks. Did you mean a != x and a != y?"_s;
        QTest::newRow("list") << u"a in (x or y)"_s << u"comma or a closing bracket after “x”"_s;
        QTest::newRow("long") << QString(u"a = "_s + QString(4'996, u'x'))
                              << u"has 5,000 bytes, and the limit is 4,096 bytes"_s;
    }

    void saysWhatWasExpectedAndWhere()
    {
        QFETCH(QString, text);
        QFETCH(QString, part);
        m_page->line->setFacts({.query = queryOf(text), .count = u"0 keys"_s});
        const QString said = m_page->line->text();
        QVERIFY2(said.contains(part) && !said.contains(u"0 keys"), qPrintable(said));
    }

    void theLineLeadsToTheNearestField()
    {
        const Query query = queryOf(u"label.team = red or label.team = blue"_s);
        QueryLine::Facts facts{.query = query, .tally = tallyOf(query, pods()), .count = u"0 keys"_s};
        m_page->line->setFacts(facts);
        QVERIFY2(m_page->line->text().contains(
                     u"Keys searched: 2. No value has the field label.team. Did you mean labels.team"),
                 qPrintable(m_page->line->text()));
        QCOMPARE(follow(u"field0"_s).pattern.text, u"labels.team = red or labels.team = blue"_s);
        facts.isComplete = false;
        m_page->line->setFacts(facts);
        QVERIFY(!m_page->line->text().contains(u"No value"));
    }

    void theLineSaysWhyLittleWasFound_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("sentence");
        QTest::addColumn<QString>("proposal");
        const auto row = [](const char *text, const char *sentence, const char *proposal = "") {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(sentence)
                                << QString::fromUtf8(proposal);
        };
        row("kind = Pod and nginx", "“Pod and nginx” was read as one value.", "kind = Pod and \"nginx\"");
        row("kind = Pod or Job", "was read as one value.", "kind = Pod or kind = Job");
        row("Size > 150", "No value has the field Size.", "@size > 150");
        row("revision > 7", "No value has the field revision.", "@modified > 7");
        row("@key = key", "@key is the whole name", "@key ~ key");
        row("kind: Pod", "it was searched as text.", "kind = Pod");
        row("data.pw ~ hunter", "The data of a Secret is compared in Base64.");
        row("price > 1,5", "price holds numbers, which were not compared with the string “1,5”.");
        row("at > 2026", "at holds strings, which were not compared with the number 2026.");
        row("wait < 60", "In wait, “m” was read as thousandths");
        row("@ttl < 5 h", "were skipped, because the TTL is not known here.");
    }

    void theLineSaysWhyLittleWasFound()
    {
        QFETCH(QString, text);
        QFETCH(QString, sentence);
        QFETCH(QString, proposal);
        const Query query = queryOf(text);
        const QueryTally tally =
            tallyOf(query, {R"({"kind":"Pod","price":2,"at":"2026-05-01","wait":"5m"})",
                            R"({"apiVersion":"v1","kind":"Secret","data":{"pw":"aHVudGVyMg=="}})"});
        m_page->line->setFacts({.query = query, .tally = tally});
        QVERIFY2(m_page->line->text().contains(sentence), qPrintable(m_page->line->text()));
        QCOMPARE(follow(u"field0"_s).pattern.text, proposal);
    }

    void theLineHasNoHintForWhatWasFound()
    {
        for (const QString &text : {u"band = rock and roll"_s, u"cpu < 1"_s, u"none > 1 or cpu > 1m"_s}) {
            const QueryTally tally =
                tallyOf(queryOf(text), {R"({"band":"rock and roll","cpu":"5m","none":null})"});
            QCOMPARE(tally.matches, 1);
            QCOMPARE(queryHintsText(queryOf(text), tally), QString());
            QCOMPARE(querySkippedSentence(tally), QString());
        }
    }

    void theLineSaysWhatWasNotSearched()
    {
        const Query query = queryOf(u"env=prod"_s);
        QueryTally tally = tallyOf(query, {"just words"});
        tally.searched += 27;
        tally.encrypted = 25;
        tally.undecodable = 2;
        m_page->line->setFacts({.query = query, .tally = tally, .asText = u"3 names contain this text"_s});
        for (const char *part : {"25 value(s) are encrypted", "2 value(s) could not be decoded", "no fields"})
            QVERIFY2(m_page->line->text().contains(QLatin1String(part)), qPrintable(m_page->line->text()));
        QVERIFY(follow(u"text"_s).isLiteral);

        m_page->line->setFacts({.query = queryOf(u"rock and roll"_s)});
        QCOMPARE(Query(follow(u"words"_s)).kind(), Query::Kind::Condition);
        m_page->line->setFacts({});
        QVERIFY(m_page->line->isHidden());
    }

    void aLinkKeepsTheKeyboardWhileRevisionsPass()
    {
        QueryLine::Facts facts{
            .query = queryOf(u"env=prod"_s), .scope = u"At r 1."_s, .asText = u"As text"_s};
        m_page->line->setFacts(facts);
        const auto spoken = [this] { return m_page->findChild<QWidget *>(u"announcer"_s)->accessibleName(); };
        QTRY_COMPARE(spoken(), m_page->line->text());
        auto *const label = m_page->line->findChild<QLabel *>();
        m_page->star->setFocus();
        QTest::keyClick(m_page->star, Qt::Key_Tab);
        QVERIFY(label->hasFocus());
        if (!label->hasSelectedText())
            QTest::keyClick(label, Qt::Key_Tab);
        facts.scope = u"At r 2."_s;
        m_page->line->setFacts(facts);
        const QSignalSpy proposed(m_page->line, &QueryLine::queryProposed);
        QTest::keyClick(label, Qt::Key_Return);
        QCOMPARE(proposed.size(), 1);
    }

    void theLineShowsMarkupAsText()
    {
        m_page->line->setFacts(
            {.query = queryOf(u"a = '<img src=x>  &amp;'"_s), .count = u"<1>"_s, .scope = u"In <b>."_s});
        QCOMPARE(m_page->line->text(), u"<1>: a is “<img src=x>  &amp;”. In <b>."_s);
    }

    void coloursAConditionInLightAndDark()
    {
        QFont large = field().font();
        large.setPixelSize(28); // so that letters have pixels of their pure colour
        field().setFont(large);
        field().setFixedHeight(48);
        type(u"kind"_s);
        QVERIFY(!shows(Syntax::Name));
        type(u" = Pod and b = 1"_s);
        QVERIFY(shows(Syntax::Name) && shows(Syntax::String) && shows(Syntax::Literal));
        m_page->setPalette(darkPalette());
        QVERIFY(shows(Syntax::Name) && shows(Syntax::String) && !shows(Syntax::Invalid));
        field().setText(u"@size > big"_s);
        QVERIFY(shows(Syntax::Invalid));
    }

    void aMistakeIsCalmWhileTheUserTypesAtTheEnd()
    {
        type(u"status ="_s);
        QVERIFY(field().query().mistake() && !field().underlinedSpan());
        press(Qt::Key_Return);
        QVERIFY(field().underlinedSpan() == (QuerySpan{7, 8}));
        field().clear();
        type(u"@size > big and a = 1"_s);
        QVERIFY(field().underlinedSpan() == (QuerySpan{8, 11}));
    }

    void anOrdinaryWordLeavesTheKeysToThePage()
    {
        giveCatalog();
        const QSignalSpy down(&field(), &FilterField::listRequested);
        type(u"status."_s);
        QCOMPARE(offered(), QStringList());
        press(Qt::Key_Down);
        QCOMPARE(down.size(), 1);
        press(Qt::Key_Tab);
        QVERIFY(!field().hasFocus());
        field().setFocus();
        press(Qt::Key_End);
        press(Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(offered().contains(u"status.phase"_s));
    }

    void completesFieldsAndValues()
    {
        const QSignalSpy wanted(&field(), &QueryField::fieldCatalogRequested);
        type(u"kind = Pod and status."_s);
        QCOMPARE(wanted.size(), 1);
        giveCatalog();
        QCOMPARE(offered(), (QStringList{u"status.phase"_s, u"status.podIP"_s}));
        press(Qt::Key_Tab);
        QVERIFY(field().hasFocus() && offered().isEmpty());
        type(u" = R"_s);
        QVERIFY(offered().contains(u"Running"_s));
        press(Qt::Key_Tab);
        QCOMPARE(field().text(), u"kind = Pod and status.phase = Running"_s);
    }

    void enterRunsUnlessTheUserIsInTheList()
    {
        giveCatalog();
        type(u"kind = Pod and status."_s);
        press(Qt::Key_Return);
        QVERIFY(offered().isEmpty() && m_page->keys.size() == 1);
        type(u"p"_s);
        press(Qt::Key_Escape);
        giveCatalog();
        QVERIFY(offered().isEmpty() && m_page->keys.size() == 1);
        press(Qt::Key_Space, Qt::ControlModifier);
        press(Qt::Key_Down);
        giveCatalog();
        press(Qt::Key_Return);
        QCOMPARE(field().text(), u"kind = Pod and status.podIP"_s);
        QCOMPARE(m_page->keys.size(), 1);
        press(Qt::Key_Escape);
        QCOMPARE(m_page->keys.last(), int(Qt::Key_Escape));
    }

    void theMouseCompletesAndFindsTheManual()
    {
        giveCatalog();
        type(u"kind = Pod and status."_s);
        auto *const list = m_page->findChild<QListWidget *>(u"queryCompletions"_s);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(list->item(1)).center());
        QVERIFY(field().text().endsWith(u"status.podIP") && field().hasFocus());
        type(u" = 1 and @"_s);
        QVERIFY(offered().contains(u"@size"_s));
        QTest::mouseClick(m_page->findChild<QWidget *>(u"queryHelp"_s), Qt::LeftButton);
        QCOMPARE(m_page->link, u"finding-keys.md"_s);
    }

    void anInputMethodComposesUndisturbed()
    {
        type(u"name = "_s);
        const int before = field().inputMethodQuery(Qt::ImCursorRectangle).toRect().x();
        QInputMethodEvent composing(u"zhang"_s, {});
        QCoreApplication::sendEvent(&field(), &composing);
        m_page->setPalette(darkPalette());
        QVERIFY(field().inputMethodQuery(Qt::ImCursorRectangle).toRect().x() > before);
        QInputMethodEvent committing;
        committing.setCommitString(u"张"_s);
        QCoreApplication::sendEvent(&field(), &committing);
        QCOMPARE(field().query().root().literal, u"张"_s);
    }

    void literalTextHoldsUntilItIsEdited()
    {
        const QSignalSpy changed(&field(), &QueryField::queryChanged);
        field().setQuery({.pattern = {u"env=prod"_s}, .isLiteral = true});
        QVERIFY(field().query().kind() == Query::Kind::Plain && changed.size() == 1);
        type(u"s"_s);
        QVERIFY(field().query().kind() == Query::Kind::Condition && changed.size() == 2);
        field().setOptions({.pattern = {.text = {}, .kind = KeyPattern::Kind::Fuzzy}});
        QVERIFY(field().query().kind() == Query::Kind::Plain && field().text() == u"env=prods");
    }

    void englishNumbersKeepTheirMeaningInGerman()
    {
        QLocale::setDefault(QLocale(QLocale::German));
        field().setQuery({.pattern = {u"a > 9,000 and b ~ 1.500 and c < 1.500"_s}});
        QCOMPARE(field().text(), u"a > 9000 and b ~ 1.500 and c < 1,500"_s);
        QVERIFY(queryMeaning(field().query()).startsWith(u"a is above 9000 "));
        field().setQuery({.pattern = {u"a = 9,000"_s}});
        type(u" and b = x"_s);
        QCOMPARE(queryMeaning(field().query()), u"a is 9000 and b is “x”"_s);
        field().selectAll();
        type(u"a > 2.000"_s);
        QCOMPARE(queryMeaning(field().query()), u"a is above 2000"_s);
    }

    void theStarKeepsRunsRenamesAndRemoves()
    {
        const Preferences &preferences = m_page->preferences;
        QVERIFY(!choose(u"keepQuery"_s));
        type(u"kind = Pod"_s);
        QVERIFY(choose(u"keepQuery"_s));
        QCOMPARE(giveName(u"R&D/pods"_s), u"Save"_s);
        QCOMPARE(m_page->star->accessibleDescription(), u"Saved as “R&D/pods”"_s);
        field().clear();
        const QSignalSpy chosen(&field(), &QueryField::savedQueryChosen);
        QVERIFY(choose(u"R&&D/pods"_s));
        QVERIFY(field().text() == u"kind = Pod" && chosen.size() == 1);

        QVERIFY(choose(u"R&&D/pods"_s, u"renameQuery"_s));
        QCOMPARE(giveName(u"pods"_s), u"Rename"_s);
        QCOMPARE(preferences.queryNames(), QStringList{u"pods"_s});
        field().setText(u"kind = Job"_s);
        QVERIFY(choose(u"keepQuery"_s));
        QCOMPARE(giveName(u"pods"_s), u"Replace"_s);
        QVERIFY(choose(u"pods"_s, u"removeQuery"_s));
        QCOMPARE(preferences.queryNames(), QStringList());
        QVERIFY(choose(u"undoRemoveQuery"_s));
        QCOMPARE(keptQueries(preferences).value(0).text.pattern.text, u"kind = Job"_s);
    }

    void twoWindowsKeepQueriesInAnOlderFile()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"connection.ini"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("[favourite]\nk2f61=true\n") > 0);
        file.close();
        QLocale::setDefault(QLocale(QLocale::German));
        {
            Preferences one;
            Preferences other;
            one.keepIn(file.fileName(), true);
            other.keepIn(file.fileName(), true);
            one.setQuery(u"groß"_s, queryOf(u"last > 9.000"_s).text().toJson());
            other.setQuery(u"a/k=b"_s, queryOf(u"name = 'a, b'"_s).text().toJson());
        }
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        Preferences later;
        later.keepIn(file.fileName(), true);
        QTRY_COMPARE(keptQueries(later).size(), 2);
        QCOMPARE(keptQueries(later)[0].text.pattern.text, u"name = 'a, b'"_s);
        QCOMPARE(queryMeaning(Query(keptQueries(later)[1].text)), u"last is above 9,000"_s);
        QCOMPARE(later.favourites(), QByteArrayList{"/a"});
    }
};

ETCDSCOPE_TEST_MAIN(TestQueryField, QApplication)
#include "tst_queryfield.moc"
