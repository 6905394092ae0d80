// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"

#include <QApplication>
#include <QHelpEvent>
#include <QTest>
#include <QToolTip>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What people try in the tree because it works in other programs.
class TestTreeHabits : public QObject
{
    Q_OBJECT

    [[nodiscard]] QString toolTipOfValue(const QByteArray &key) const
    {
        const QPoint place =
            f->tree()->visualRect(f->indexOf(key).siblingAtColumn(KeyTreeModel::ValueColumn)).center();
        QHelpEvent help(QEvent::ToolTip, place, f->tree()->viewport()->mapToGlobal(place));
        QApplication::sendEvent(f->tree()->viewport(), &help);
        return QToolTip::text();
    }

    std::unique_ptr<KeysFixture> f;

private slots:
    void init()
    {
        f = std::make_unique<KeysFixture>();
        f->store->put("/db", R"({"password": "hunter2", "host": "a-long-name.example", "last": "theEnd"})");
        f->store->put("/web", "1");
        f->keys->preferences().useSecretRules(false);
        f->show();
    }
    void cleanup()
    {
        QToolTip::hideText();
        f.reset();
    }

    void theToolTipOfAValueShowsItMasked()
    {
        QTRY_VERIFY(toolTipOfValue("/db").contains(u"theEnd"));
        QVERIFY(!toolTipOfValue("/db").contains(u"hunter2"));
    }

    void ctrlDSaysWhatItDidAndHowToDuplicate()
    {
        f->select("/web");
        f->press(Qt::Key_D, Qt::ControlModifier);
        QVERIFY(f->keys->preferences().isFavourite("/web"));
        QVERIFY(f->messages.contains(u"Added to favorites. For a copy, choose Key → Duplicate."));
        f->press(Qt::Key_D, Qt::ControlModifier);
        QCOMPARE(f->messages.constLast(), u"Removed from favorites."_s);
    }
};

ETCDSCOPE_TEST_MAIN(TestTreeHabits, QApplication)
#include "tst_treehabits.moc"
