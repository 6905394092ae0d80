// SPDX-License-Identifier: Apache-2.0
// Queries in the Keys workspace, from Enter until the results are painted. Takes the URL of a cluster that
// `bench_fill --json` has filled, or the path of its snapshot, and then the names of the queries to measure.
#include "core/analysis/datadir/snapshotopening.h"
#include "core/keys/query/querysearch.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/page/keysworkspace.h"

#include <QApplication>
#include <QEventLoop>
#include <QJsonObject>
#include <QKeyEvent>
#include <QLineEdit>
#include <QThreadPool>

#include <algorithm>
#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

Services servicesOf(const QString &path)
{
    SnapshotOpening opening(path);
    QEventLoop loop;
    QObject::connect(&opening, &SnapshotOpening::finished, &loop, &QEventLoop::quit);
    loop.exec();
    if (opening.fault())
        qFatal("the snapshot cannot be opened");
    return opening.services();
}

/// Enters `text`, and returns the search that has taken it.
QuerySearch &enter(WorkspaceBench &bench, QWidget &window, const QString &text)
{
    auto *const field = window.findChild<QLineEdit *>(u"keyFilter"_s);
    bench.begin();
    field->setText(text);
    QKeyEvent key(QEvent::KeyPress, Qt::Key_Return, Qt::NoModifier);
    QApplication::sendEvent(field, &key);
    const QList<QuerySearch *> all = window.findChildren<QuerySearch *>();
    const auto hasText = [&text](const QuerySearch *search) {
        return search->query().text().pattern.text == text;
    };
    bench.waitFor([&] { return std::ranges::any_of(all, hasText); });
    return **std::ranges::find_if(all, hasText);
}

void measure(WorkspaceBench &bench, QWidget &window, const QString &name, QJsonObject figures)
{
    const qint64 keys = bench.link().keys().index().keyCount();
    const std::map<QString, QString> queries{
        {u"field"_s, u"owner.team = red and total > 9000"_s},
        {u"facts"_s, u"@version = 1 and @key ~ inst042"_s},
        {u"last"_s, u"@key ~ svc%1/inst099"_s.arg((keys - 1) / 10'000, 3, 10, QChar(u'0'))},
        {u"all"_s, u"total >= 0"_s},
        {u"slow"_s, uR"(note matches "^(([a-z ]+)+)+[!?]$")"_s}};
    const double before = WorkspaceBench::peakMebibytes();
    QuerySearch &search = enter(bench, window, queries.at(name));
    const auto isOver = [&search] { return search.state() != QuerySearch::State::Reading; };
    if (name == u"slow"_s) {
        bench.live(1'000);
        QElapsedTimer clock;
        clock.start();
        search.stop();
        QThreadPool::globalInstance()->waitForDone();
        figures[u"stop_ms"_s] = double(clock.nsecsElapsed()) / 1e6;
    } else {
        figures[u"first_ms"_s] = bench.waitFor([&] { return search.rowCount() > 0 || isOver(); });
        figures[u"ms"_s] = bench.waitFor(isOver);
        if (search.state() != QuerySearch::State::Complete || search.rowCount() == 0 ||
            search.tally().searched != keys)
            figures[u"error"_s] = u"the search has not found its keys"_s;
        bench.live(200);
    }
    figures[u"gap_ms"_s] = bench.longestGap();
    figures[u"growth_mib"_s] = WorkspaceBench::peakMebibytes() - before;
    if (name == u"all"_s) {
        QueryLayout layout = search.layout();
        layout.groupedBy = QuerySubject::read(u"user"_s);
        layout.sortedBy = *QuerySubject::read(u"total"_s);
        bench.begin();
        search.setLayout(layout);
        figures[u"grouped_ms"_s] = bench.waitFor(isOver);
        bench.live(200);
        figures[u"grouped_gap_ms"_s] = bench.longestGap();
        figures[u"grouped_growth_mib"_s] = WorkspaceBench::peakMebibytes() - before;
    }
    figures[u"matches"_s] = search.rowCount();
    WorkspaceBench::report(figures);
    window.findChild<QLineEdit *>(u"keyFilter"_s)->clear();
    bench.live(200);
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const QString source = arguments.value(1);
    const bool isFile = !source.startsWith(u"http"_s);
    QElapsedTimer clock;
    clock.start();
    const auto bench = isFile ? std::make_unique<WorkspaceBench>(servicesOf(source))
                              : std::make_unique<WorkspaceBench>(QStringList{source});
    const qint64 opened = clock.elapsed();
    KeysWorkspace window(bench->tab);
    window.resize(1'280, 800);
    window.show();
    bench->live(300);
    for (const QString &name : arguments.mid(2)) {
        measure(*bench, window, name,
                {{u"bench"_s, (isFile ? u"query_file_"_s : u"query_"_s) + name}, {u"opened_ms"_s, opened}});
    }
    return 0;
}
