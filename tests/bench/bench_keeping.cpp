// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "core/cluster/maintenance/snapshotsave.h"
#include "tests/bench/workspacebench.h"
#include "ui/cluster/access/accessworkspace.h"

#include <QAbstractButton>
#include <QApplication>
#include <QByteArrayList>
#include <QFile>
#include <QIODevice>
#include <QJsonObject>
#include <QLineEdit>
#include <QStringList>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

QJsonObject measureSnapshot(WorkspaceBench &bench, const QString &path)
{
    const double before = WorkspaceBench::peakMebibytes();
    bench.begin();
    const SnapshotSave save(bench.link().maintenance()->snapshot(), path);
    const double time = bench.waitFor([&save] { return !save.isActive(); });
    if (save.state() != Job::State::Finished)
        qFatal("no snapshot was saved");
    return {{u"ms"_s, time},
            {u"bytes"_s, save.total()},
            {u"growth_mib"_s, WorkspaceBench::peakMebibytes() - before}};
}

void addAccounts(WorkspaceBench &bench)
{
    using enum AccountChange::Kind;
    const auto name = [](const char *kind, int number) { return kind + QByteArray::number(number); };
    AccountChanges first;
    AccountChanges then;
    for (int i = 0; i < 200; ++i)
        first.push_back({AddRole, {}, name("role", i)});
    for (int i = 0; i < 500; ++i)
        first.push_back({AddUser, name("user", i)});
    for (int i = 0; i < 4'000; ++i)
        then.push_back({SetPermission,
                        {},
                        name("role", i % 200),
                        {KeyRange::prefix(name("/app/", i) + '/'), true, i % 2 == 0}});
    for (int i = 0; i < 1'000; ++i)
        then.push_back({GrantRole, name("user", i / 2), name("role", i % 200)});
    for (const AccountChanges &changes : {first, then}) {
        const auto call = forEachCall(changes.size(), 16, qApp, [&](size_t i) {
                              return bench.link().access()->change(changes[i]);
                          }).then(qApp, [](const Result<void> &added) {
            if (!added)
                qFatal("%s", qPrintable(added.error().toString()));
        });
        bench.waitFor([&call] { return !call.isActive(); });
    }
}

QJsonObject measureAccess(WorkspaceBench &bench)
{
    addAccounts(bench);
    AccessWorkspace workspace(bench.session, bench.actions);
    workspace.resize(1'220, 720);
    auto *const list = workspace.findChild<GroupedList *>();
    bench.begin();
    QTimer::singleShot(0, &workspace, &QWidget::show);
    const double time = bench.waitFor([list] { return list->model()->rowCount() > 700; });
    bench.live(200); // the first user is selected
    for (int row = 1; row < 700; row += 50) {
        list->setCurrentIndex(list->model()->index(row, 0));
        bench.live(50);
        workspace.findChild<QLineEdit *>(u"questionKey"_s)->setText(u"/app/%1/key"_s.arg(row));
        bench.live(50);
        workspace.findChild<QAbstractButton *>(row % 100 == 1 ? u"matrixByUser"_s : u"matrixByRole"_s)
            ->click();
        bench.live(50);
    }
    return {{u"ms"_s, time}};
}

} // namespace

/// Takes an endpoint, then "snapshot FILE" or "access", which adds 500 users and 200 roles.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList words = QApplication::arguments();
    const QString part = words.value(2);
    WorkspaceBench bench({words.value(1)});
    QJsonObject figures = part == u"snapshot" ? measureSnapshot(bench, words.value(3)) : measureAccess(bench);
    figures[u"bench"] = part;
    figures[u"longest_gap_ms"] = bench.longestGap();
    WorkspaceBench::report(figures);
}
