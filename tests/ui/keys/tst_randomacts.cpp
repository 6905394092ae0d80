// SPDX-License-Identifier: Apache-2.0
//
// Actions, buttons and keys in an order that nobody has thought of, while others write and the store comes
// and goes. Nothing may crash, and in the end the window shows what the store has. ETCDSCOPE_SEEDS=100 tries
// more orders.
#include "core/edit/writes/openkey.h"
#include "tests/support/askedquestion.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDialog>
#include <QRandomGenerator>
#include <QTimer>

using namespace etcdscope;

class TestRandomActs : public QObject
{
    Q_OBJECT

private slots:
    void theWindowSurvivesAndStaysTrue_data();
    void theWindowSurvivesAndStaysTrue();

private:
    template<class T> T oneOf(const QList<T> &all) { return all[m_random.bounded(all.size())]; }
    void act();
    void disturb();

    const QByteArrayList m_names{"/a/1", "/a/2", "/a/b/3", "/c/d/e/4", "/c/5", "/f"};
    QRandomGenerator m_random;
    std::unique_ptr<KeysFixture> f;
};

void TestRandomActs::act()
{
    const int choice = m_random.bounded(10);
    if (choice < 1) {
        f->workspace->goToKey(oneOf(m_names));
    } else if (choice < 2) {
        oneOf(f->window().findChildren<QAction *>())->trigger();
    } else if (choice < 4) {
        f->action(oneOf<const char *>({"keys.save", "keys.save", "keys.delete", "keys.rename",
                                       "keys.duplicate", "keys.newHere", "keys.filter"}))
            ->trigger();
    } else if (choice < 6) {
        auto buttons = f->window().findChildren<QAbstractButton *>();
        buttons.removeIf([](const QWidget *button) { return !button->isVisible() || !button->isEnabled(); });
        if (!buttons.isEmpty())
            oneOf(buttons)->click();
    } else if (QWidget *const focus = f->window().focusWidget(); focus && focus->isVisible()) {
        QTest::keyClick(focus, oneOf<Qt::Key>({Qt::Key_A, Qt::Key_1, Qt::Key_Slash, Qt::Key_Return,
                                               Qt::Key_Return, Qt::Key_Escape, Qt::Key_Tab, Qt::Key_Up,
                                               Qt::Key_Down, Qt::Key_Left, Qt::Key_Right}));
    }
}

void TestRandomActs::disturb()
{
    const int choice = m_random.bounded(10);
    if (choice < 5) {
        f->store->put(oneOf(m_names), oneOf<QByteArray>({"", "text", "{\"n\": 1}", "two\nlines"}));
    } else if (choice < 7) {
        if (const QByteArray key = oneOf(m_names); f->store->entry(key))
            f->store->remove(key);
    } else if (choice < 9) {
        f->session->setReadOnly(true);
        act();
        f->session->setReadOnly(false);
    } else {
        f->store->setOnline(false);
        act();
        f->store->setOnline(true);
    }
}

void TestRandomActs::theWindowSurvivesAndStaysTrue_data()
{
    QTest::addColumn<int>("seed");
    for (int seed = 0; seed < std::max(4, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed)
        QTest::addRow("%d", seed) << seed;
}

void TestRandomActs::theWindowSurvivesAndStaysTrue()
{
    QFETCH(int, seed);
    m_random.seed(testSeed(seed));
    f = std::make_unique<KeysFixture>(seed % 2 == 0 ? Api::V3 : Api::V2);
    for (const QByteArray &key : m_names)
        f->store->put(key, "first");
    f->show();
    QTimer menuCloser; // the menu of a button has an event loop of its own
    menuCloser.callOnTimeout(this, [] {
        if (QWidget *const menu = QApplication::activePopupWidget())
            menu->close();
    });
    menuCloser.start(5);
    for (int step = 0; step < 400; ++step) {
        m_random.bounded(6) == 0 ? disturb() : act();
        if (QuestionSheet *const question = askedQuestion(f->window()))
            m_random.bounded(2) == 0 ? question->cancel() : question->firstButton().click();
        for (QDialog *const dialog : f->window().findChildren<QDialog *>()) {
            dialog->reject(); // no file is read or written
            f->window().activateWindow();
        }
        QTest::qWait(m_random.bounded(40) == 0 ? 300 : 0); // some things begin only when typing rests
    }

    f->session->setLoadMode(LoadMode::Everything);
    f->action("keys.readAgain")->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(f->keys->feed().state(), LiveFeed::State::Live, 30'000);
    const auto valueOf = [](const std::optional<Entry> &entry) {
        return entry ? entry->value : QByteArray("no key");
    };
    for (const QByteArray &key : m_names) {
        f->workspace->goToKey(key);
        QTRY_COMPARE(valueOf(f->workspace->current().current()), valueOf(f->store->entry(key)));
        QTRY_COMPARE(f->keys->index().find(key).has_value(), f->store->entry(key).has_value());
    }
    f.reset();
}

ETCDSCOPE_TEST_MAIN(TestRandomActs, QApplication)
#include "tst_randomacts.moc"
