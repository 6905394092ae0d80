// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/bench/workspacebench.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/keys/tables/tablepanel.h"

#include <QAbstractButton>
#include <QApplication>
#include <QByteArrayList>
#include <QEvent>
#include <QHeaderView>
#include <QJsonObject>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTableView>

#include <functional>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr size_t tableRows = 100'000;

QByteArray record(size_t i)
{
    return "{\"user\":\"u-" + QByteArray::number(i * 7'919 % 100'003) +
           "\",\"device\":\"android 15, tablet\",\"items\":[1,2],\"total\":" + QByteArray::number(i % 9'973) +
           ",\"note\":\"leave it at the door\"}";
}

/// A list of records. With `byNumber`, the fields have numbers for names.
QByteArray records(size_t count, bool byNumber = false)
{
    QByteArrayList all;
    while (size_t(all.size()) < count)
        all += record(all.size());
    QByteArray text = "{\"items\":[" + all.join(',') + "]}";
    int number = 0;
    for (const char *name : {"\"user\"", "\"device\"", "\"items\"", "\"total\"", "\"note\""})
        text.replace(name, byNumber ? QByteArray::number(++number) : QByteArray(name));
    return text;
}

void fillTable(WorkspaceBench &bench)
{
    KeySpace &keys = bench.link().keys();
    const auto call =
        forEachCall(keys.index().keyCount() > 0 ? 0 : tableRows / 100, 8, qApp, [&keys](size_t batch) {
            Transaction puts;
            for (size_t i = 100 * batch; i < 100 * batch + 100; ++i)
                puts.success.emplace_back(
                    PutStep{"/t/" + QByteArray::number(i), record(i), LeaseChoice::detach()});
            return withoutValue(keys.store().commit(puts));
        });
    bench.waitFor([&] { return keys.index().keyCount() == tableRows; });
}

void measureTable(WorkspaceBench &bench, QJsonObject &figures)
{
    QWidget window;
    window.resize(900, 700);
    window.show();
    bench.live(200);
    const double before = WorkspaceBench::peakMebibytes();
    TablePanel panel(bench.link().keys(), &window);
    panel.resize(window.size());
    const FolderTable &table = panel.table();
    auto *const view = panel.findChild<QTableView *>();
    double gap = 0;
    const auto act = [&](const QString &name, const std::function<void()> &start,
                         const std::function<bool()> &isDone) {
        bench.begin();
        start();
        figures[name + u"_ms"_s] = bench.waitFor(isDone);
        bench.live(300);
        figures[name + u"_gap_ms"_s] = bench.longestGap();
        gap = std::max(gap, bench.longestGap());
    };
    act(
        u"first_rows"_s,
        [&] {
            panel.open({"/t/"});
            panel.show();
        },
        [&] { return view->model()->rowCount() > 30; });
    act(
        u"all"_s, [&] { panel.findChild<QAbstractButton *>(u"tableProgressLink"_s)->click(); },
        [&] { return table.isComplete(); });
    act(
        u"sort"_s,
        [&] {
            view->selectAll();
            emit view->horizontalHeader()->sectionClicked(1);
        },
        [&] { return table.contents()->query == table.query(); });
    act(
        u"filter"_s, [&] { panel.findChild<QLineEdit *>()->setText(u"u-77"_s); },
        [&] { return table.contents()->query == table.query(); });
    figures[u"table_gap_ms"] = gap;
    figures[u"growth_mib"] = WorkspaceBench::peakMebibytes() - before;
}

/// As in the window, where a value is searched for secrets before it is shown.
double timeToShowWithMasks(WorkspaceBench &bench, const QByteArray &value)
{
    ValueEditor editor(u"value"_s);
    editor.maskSecrets();
    editor.resize(900, 700);
    editor.show();
    const auto *const reader = editor.findChild<ValueReader *>();
    bench.begin();
    editor.openValue(value, {}, {.secrets = std::make_shared<SecretRules>()});
    return bench.waitFor([reader] { return reader->blockCount() > 50; });
}

void measureEditor(WorkspaceBench &bench, QJsonObject &figures)
{
    constexpr size_t mebibyte = 1024 * 1024;
    ValueEditor editor(u"value"_s);
    editor.resize(900, 700);
    editor.show();
    auto *const reader = editor.findChild<ValueReader *>();
    const QByteArray json = records(mebibyte / record(5'000).size());
    editor.openValue(json);
    editor.setSaved(json);
    editor.focusViewer();
    bench.waitFor([&] { return !reader->isReadOnly(); });
    reader->goTo(4, 17);
    bench.begin();
    for (int i = 0; i < 30; ++i) { // with pauses, in which the bytes are made
        QApplication::postEvent(reader, new QKeyEvent(QEvent::KeyPress, Qt::Key_X, {}, u"x"_s));
        bench.live(i % 5 == 4 ? 400 : 40);
    }
    figures[editor.value().size() == json.size() + 30 ? u"keystroke_gap_ms" : u"error"] = bench.longestGap();

    for (const QByteArray format : {"cbor", "msgpack", "protobuf"}) {
        const auto encoded = [&format](size_t count) {
            Coding notation(records(count, format == "protobuf"));
            return encodeValue({{format}}, parseNotation(notation)).bytes;
        };
        const QByteArray value = encoded(10 * mebibyte * 1'000 / encoded(1'000).size());
        editor.openValue({});
        bench.begin();
        editor.openValue(value);
        figures[QString::fromLatin1(format + "_ms")] =
            bench.waitFor([&] { return reader->blockCount() > 50; });
        bench.waitFor([&] { return !reader->isLoading(); });
        figures[QString::fromLatin1(format + "_gap_ms")] = bench.longestGap();
        figures[QString::fromLatin1(format + "_masked_ms")] = timeToShowWithMasks(bench, value);
    }
}

/// Types into a value, and waits after each burst until its problem is listed.
void measureProblems(WorkspaceBench &bench, QJsonObject &figures)
{
    for (const auto &[size, name] : {std::pair(100'000, u"100kb"_s), {1024 * 1024, u"1mib"_s}}) {
        ValueEditor editor(u"value"_s);
        editor.resize(900, 700);
        editor.show();
        const QByteArray json = records(size / record(5'000).size()).replace("},", "},\n");
        editor.openValue(json);
        editor.setSaved(json);
        bench.waitFor([&] { return !editor.textEditor()->isReadOnly() && editor.problems().isCurrent(); });
        std::vector<double> times;
        double gap = 0;
        for (int line = 2; line < 9; ++line) {
            editor.textEditor()->goTo(line, 4); // inside the name "user"
            bench.live(100);
            bench.begin();
            QApplication::postEvent(editor.textEditor(),
                                    new QKeyEvent(QEvent::KeyPress, Qt::Key_X, {}, u"x"_s));
            times.push_back(
                bench.waitFor([&] { return editor.problems().result().problems.size() == line - 1; }));
            bench.live(100);
            gap = std::max(gap, bench.longestGap());
        }
        std::ranges::sort(times);
        figures[u"shown_"_s + name + u"_ms"_s] = times[times.size() / 2];
        figures[u"gap_"_s + name + u"_ms"_s] = gap;
    }
}

} // namespace

/// Takes the endpoint of an etcd that is empty, or that this program has filled. With `problems` after it, it
/// only measures the validation in the editor.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    WorkspaceBench bench({QApplication::arguments().value(1)});
    QJsonObject figures{{u"bench"_s, u"tables"_s}};
    if (QApplication::arguments().value(2) == u"problems") {
        figures[u"bench"] = u"problems"_s;
        measureProblems(bench, figures);
    } else {
        fillTable(bench);
        measureTable(bench, figures);
        measureEditor(bench, figures);
    }
    WorkspaceBench::report(figures);
}
