// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/querysearch.h"
#include "tests/bench/workspacebench.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/keys/bulk/replace/replacelist.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/fields/patternfield.h"

#include <QAbstractButton>
#include <QKeyEvent>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

void measureValue(WorkspaceBench &bench, bool isRegex)
{
    const QByteArray value = QByteArray("host db-old " + QByteArray(92, '.') + '\n').repeated(10'000);
    ValueEditor editor(u"value"_s);
    editor.resize(900, 700);
    editor.show();
    editor.openValue(value, textViewer);
    auto *const text = editor.findChild<CodeEditor *>(u"valueText"_s);
    bench.begin();
    bench.waitFor([text] { return !text->isLoading(); });
    editor.findAndReplace();
    editor.findChild<PatternField *>(u"valueFindText"_s)
        ->setSearch(isRegex
                        ? TextSearch{.text = u"(\\w+)-old"_s, .replacement = u"$1-newer"_s, .isRegex = true}
                        : TextSearch{u"db-old"_s, u"db-newer"_s});
    bench.live(500);
    bench.begin();
    editor.findChild<QAbstractButton *>(u"valueFindReplaceAll"_s)->click();
    QJsonObject figures{{u"bench"_s, isRegex ? u"replace_regex"_s : u"replace_text"_s},
                        {u"ms"_s, bench.waitFor([text] { return text->isModified(); })}};
    const bool isReplaced = editor.value().count("db-newer") == 10'000;
    text->undo();
    if (!isReplaced || editor.value() != value)
        figures[u"error"_s] = u"Replace All or its undo gave other bytes"_s;
    WorkspaceBench::report(figures);
}

void measureKeys(WorkspaceBench &bench, const QString &name, const QString &text)
{
    KeysWorkspace window(bench.tab);
    window.resize(1'280, 800);
    window.show();
    bench.live(300);
    window.openView().showQuery({.pattern = {text}, .inValues = true, .isLiteral = true});
    const QList<QuerySearch *> searches = window.findChildren<QuerySearch *>();
    const auto hasStarted = [](const QuerySearch *search) {
        return search->state() != QuerySearch::State::Idle;
    };
    bench.waitFor([&] { return std::ranges::any_of(searches, hasStarted); });
    const QuerySearch *const search = *std::ranges::find_if(searches, hasStarted);
    bench.begin();
    QJsonObject figures{{u"bench"_s, name}};
    figures[u"search_ms"_s] =
        bench.waitFor([search] { return search->state() != QuerySearch::State::Reading; });
    const qint64 expected = search->rowCount();
    window.openView().showQuery({});

    window.findChild<QAction *>(u"keys.replaceInKeys"_s)->trigger();
    window.findChild<QLineEdit *>(u"replacePrefix"_s)->clear();
    bench.live(500);
    auto *const field = window.findChild<PatternField *>(u"replaceText"_s);
    auto *const stage = window.findChild<QAbstractButton *>(u"replaceStage"_s);
    field->setSearch({text, u"new"_s});
    bench.begin();
    QKeyEvent enter(QEvent::KeyPress, Qt::Key_Return, Qt::NoModifier);
    QApplication::sendEvent(field, &enter);
    figures[u"ms"_s] = bench.waitFor([stage] { return stage->isEnabled(); });
    figures[u"gap_ms"_s] = bench.longestGap();
    figures[u"keys"_s] = expected;
    if (window.findChild<ReplaceList *>(u"replaceMatches"_s)->replaceModel().counts().keys != expected)
        figures[u"error"_s] = u"the preview and the search found different keys"_s;
    WorkspaceBench::report(figures);
}

} // namespace

/// Measures Replace All in a value, and the preview of Replace in Keys beside the search in values. Takes the
/// URL of a cluster that `bench_fill --json` has filled.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    WorkspaceBench bench(QCoreApplication::arguments().mid(1));
    measureValue(bench, false);
    measureValue(bench, true);
    measureKeys(bench, u"replace_few"_s, u"u-123"_s);
    measureKeys(bench, u"replace_every"_s, u"door"_s);
    return 0;
}
