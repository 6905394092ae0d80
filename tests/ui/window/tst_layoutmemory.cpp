// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/window/frame/layoutmemory.h"
#include "ui/workspace/actionregistry.h"

#include <QApplication>
#include <QSettings>
#include <QSplitter>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QWidget>

using namespace etcdscope;

class TestLayoutMemory : public QObject
{
    Q_OBJECT

private slots:
    void modesAreRememberedWhereTheyAskForIt();
    void onlyAChosenSplitReplacesTheSidebar();
};

namespace {

QToolButton *addButton(QWidget &parent, const char *name, bool isRemembered)
{
    auto *const button = new QToolButton(&parent);
    button->setObjectName(QLatin1String(name));
    button->setCheckable(true);
    button->setProperty("remembered", isRemembered);
    return button;
}

} // namespace

void TestLayoutMemory::modesAreRememberedWhereTheyAskForIt()
{
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    QWidget before;
    addButton(before, "mode", true)->setChecked(true);
    addButton(before, "offMode", true);
    addButton(before, "other", false)->setChecked(true);
    ActionRegistry registry;
    const auto addAction = [&registry](QWidget &parent, const char *id) {
        QAction *const action = registry.add(&parent, {.id = id, .text = QLatin1String(id)});
        action->setCheckable(true);
        action->setChecked(true);
        action->setProperty("remembered", true);
        return action;
    };
    addAction(before, "keys.values")->setChecked(false);
    saveLayout(before, settings);

    QWidget after;
    const QToolButton *const mode = addButton(after, "mode", true);
    QToolButton *const offMode = addButton(after, "offMode", true);
    const QToolButton *const other = addButton(after, "other", false);
    offMode->setChecked(true);
    const QAction *const values = addAction(after, "keys.values");
    restoreLayout(after, settings);
    QVERIFY(!values->isChecked());
    QVERIFY(mode->isChecked());
    QVERIFY(!offMode->isChecked());
    QVERIFY(!other->isChecked());
}

void TestLayoutMemory::onlyAChosenSplitReplacesTheSidebar()
{
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    for (const bool isChosen : {false, true}) {
        ListAndPage before(QStringLiteral("keysSplitter"), new QWidget, new QWidget);
        if (isChosen)
            before.splitter().setSizes({450, 770});
        saveLayout(before, settings);
        auto *const list = new QWidget;
        ListAndPage after(QStringLiteral("keysSplitter"), list, new QWidget);
        after.setListWidth(320);
        restoreLayout(after, settings);
        after.resize(1'400, 600);
        after.show();
        QTRY_COMPARE(list->width(), isChosen ? 450 : 320);
    }
}

ETCDSCOPE_TEST_MAIN(TestLayoutMemory, QApplication)
#include "tst_layoutmemory.moc"
