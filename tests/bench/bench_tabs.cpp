// SPDX-License-Identifier: Apache-2.0
//
// Keystrokes and tab switches in the Keys workspace, with 20 edited values of 100 KB open. Each is timed
// until it is painted. Takes the endpoint, and writes below /tabs/.
#include "core/edit/writes/openkey.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QAction>
#include <QKeyEvent>

#include <algorithm>

using namespace etcdscope;

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    WorkspaceBench bench({QApplication::arguments().last()});
    KeySpace &keys = bench.link().keys();
    KeySpaceView view(bench.tab, bench.link());
    view.resize(1'280, 800);
    view.show();
    const auto editor = [&view] { return qobject_cast<CodeEditor *>(view.focusWidget()); };
    const auto isReady = [&] { return editor() && editor()->isVisible() && !editor()->isReadOnly(); };
    const auto type = [&] {
        QKeyEvent event(QEvent::KeyPress, Qt::Key_7, Qt::NoModifier, QStringLiteral("7"));
        QApplication::sendEvent(editor(), &event);
    };
    constexpr int tabs = 20;
    const QByteArray line("  {\"count\": 42, \"name\": \"0123456789\", \"on\": true},\n");
    for (int i = 0; i < tabs; ++i) {
        const QByteArray key = "/tabs/" + QByteArray::number(i) + ".json";
        bench.begin();
        (void)keys.writer().start(
            Write::writeUnread(key, "[\n" + line.repeated(100'000 / line.size()) + "  0\n]\n"));
        bench.waitFor([&] { return !keys.writer().isWriting(key) && keys.index().find(key); });
        view.navigator().resumeEdit(key);
        bench.waitFor(isReady);
        editor()->goTo(1'000, 14);
        type();
        bench.live(300);
    }
    double slowestSwitch = 0;
    double slowestKey = 0;
    auto *const next = view.findChild<QAction *>(QStringLiteral("keys.nextTab"));
    for (int i = 0; i < 2 * tabs; ++i) {
        bench.begin();
        next->trigger();
        slowestSwitch = std::max(slowestSwitch, bench.waitFor(isReady));
        for (int stroke = 0; stroke < 3; ++stroke) {
            bench.live(30);
            bench.begin();
            type();
            slowestKey = std::max(slowestKey, bench.waitFor(isReady));
        }
    }
    if (keys.drafts().size() != tabs)
        qFatal("not every value was edited");
    WorkspaceBench::report({{QStringLiteral("bench"), QStringLiteral("tabs")},
                            {QStringLiteral("slowest_key_ms"), slowestKey},
                            {QStringLiteral("slowest_switch_ms"), slowestSwitch}});
    return 0;
}
