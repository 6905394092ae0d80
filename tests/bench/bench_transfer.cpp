// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/transfer/survey.h"
#include "tests/bench/workspacebench.h"
#include "ui/transfer/openplaces.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/widgets/messagebar.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QHeaderView>
#include <QLineEdit>
#include <QTableView>

#include <algorithm>
#include <array>
#include <ctime>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

template<class T = QAbstractButton> T &partOf(const QWidget &page, const char *name)
{
    return *page.findChild<T *>(QLatin1String(name));
}

void measureExport(WorkspaceBench &bench, QWidget &page, const QString &path, QJsonObject &figures)
{
    partOf(page, "exportStart").click();
    bench.live(500);
    auto *const dialog = page.findChild<QFileDialog *>();
    dialog->hide();
    bench.live(100);
    bench.begin();
    emit dialog->fileSelected(path);
    const MessageBar &message = partOf<MessageBar>(page, "exportMessage");
    figures[u"ms"] = bench.waitFor([&] { return message.isVisible(); });
    figures[u"bytes"] = QFileInfo(path).size();
    if (!message.text().startsWith(u"Exported"))
        figures[u"error"] = message.text();
}

/// The time is that of the preview and of the copy together.
void measureCopy(WorkspaceBench &bench, QWidget &page, qint64 keys, QJsonObject &figures,
                 const std::function<void()> &chooseSource)
{
    bench.live(200);
    bench.begin();
    chooseSource(); // this starts the preview
    figures[u"preview_ms"] = bench.waitFor([&] { return partOf(page, "copyStart").isVisible(); });
    figures[u"preview_mib"] = WorkspaceBench::peakMebibytes();
    figures[u"preview_gap_ms"] = bench.longestGap();
    partOf(page, "copyStart").click();
    bench.waitFor([&] { return partOf(page, "copyingConfirm").isEnabled(); });
    partOf(page, "copyingConfirm").click();
    const MessageBar &message = partOf<MessageBar>(page, "copyMessage");
    figures[u"ms"] = bench.waitFor([&] { return message.isVisible(); });
    if (!message.text().startsWith(u"Copied") && !message.text().startsWith(u"Imported"))
        figures[u"error"] = message.text();
    else
        bench.waitFor([&] { return bench.link().keys().index().keyCount() == keys; });
}

/// The preview of an import with and without validation, in turns. The figures are medians.
void measureValidation(WorkspaceBench &bench, const QString &path, QJsonObject &figures)
{
    std::array<std::vector<double>, 2> times;
    for (size_t round = 0; round < 14; ++round) {
        bench.live(100);
        bench.begin();
        Survey survey({.file = path}, nullptr, bench.link().keys(), {}, Survey::Extent::Source);
        if (round % 2 == 0)
            survey.validateValues(ValueOrigin::File);
        times[round % 2].push_back(bench.waitFor([&survey] { return !survey.isActive(); }));
        figures[u"keys"] = survey.counts().all();
        if (survey.failure())
            figures[u"error"] = u"the preview failed"_s;
    }
    for (std::vector<double> &some : times)
        std::ranges::sort(some);
    figures[u"ms"] = times[0][3];
    figures[u"unvalidated_ms"] = times[1][3];
    figures[u"ratio"] = times[0][3] / times[1][3];
}

/// Toggles each filter, the checks and the order of a comparison whose keys all differ.
void measureFilters(WorkspaceBench &bench, QWidget &page, QJsonObject &figures)
{
    partOf(page, "transferDifferences").click();
    partOf<QLineEdit>(page, "leftPrefix").setText(u"/source/"_s);
    partOf<QLineEdit>(page, "rightPrefix").setText(u"/target/"_s);
    bench.live(200);
    bench.begin();
    partOf(page, "differencesStart").click();
    const auto &rows = partOf<QTableView>(page, "differencesRows");
    figures[u"ms"] = bench.waitFor([&] { return rows.isVisible(); });
    figures[u"compare_gap_ms"] = bench.longestGap();
    figures[u"differences"] = rows.model()->rowCount();
    bench.live(500);
    bench.begin();
    std::clock_t longestWork = 0; // unlike the stall, it does not grow on a busy machine
    for (int round = 0; round < 2; ++round) {
        for (const char *name : {"differencesDifferent", "differencesOnlySource", "differencesOnlyTarget",
                                 "differencesSame", "differencesAll"}) {
            const std::clock_t before = std::clock();
            partOf(page, name).click();
            QCoreApplication::processEvents();
            longestWork = std::max(longestWork, std::clock() - before);
            bench.live(100);
        }
        emit rows.horizontalHeader()->sectionClicked(0);
        bench.live(100);
    }
    figures[u"longest_cpu_ms"] = 1'000.0 * double(longestWork) / CLOCKS_PER_SEC;
    figures[u"longest_gap_ms"] = bench.longestGap();
}

} // namespace

/// Takes `export ENDPOINT FILE` or `compare ENDPOINT`; or `copy ENDPOINT ENDPOINT`, `import ENDPOINT FILE
/// KEYS` or `validation ENDPOINT FILE` with an empty destination.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    QJsonObject figures{{u"bench"_s, arguments.value(1)}};
    const auto places = std::make_shared<OpenPlaces>();
    WorkspaceBench source({arguments.value(2)});
    TransferWorkspace sourcePage(source.tab, places);
    if (arguments.value(1) == u"export") {
        sourcePage.show();
        measureExport(source, sourcePage, arguments.value(3), figures);
        figures[u"longest_gap_ms"] = source.longestGap();
    } else if (arguments.value(1) == u"validation") {
        measureValidation(source, arguments.value(3), figures);
    } else if (arguments.value(1) == u"compare") {
        sourcePage.resize(1'220, 720);
        sourcePage.show();
        measureFilters(source, sourcePage, figures);
    } else if (arguments.value(1) == u"import") {
        sourcePage.resize(1'100, 700);
        sourcePage.show();
        partOf(sourcePage, "transferCopy").click();
        partOf<QComboBox>(sourcePage, "fromPlace").setCurrentIndex(0);
        figures[u"file"] = QFileInfo(arguments.value(3)).fileName();
        measureCopy(source, sourcePage, arguments.value(4).toLongLong(), figures,
                    [&] { partOf<QLineEdit>(sourcePage, "fromFile").setText(arguments.value(3)); });
        figures[u"longest_gap_ms"] = source.longestGap();
    } else {
        WorkspaceBench destination({arguments.value(3)});
        TransferWorkspace page(destination.tab, places);
        page.resize(1'100, 700);
        page.show();
        partOf(page, "transferCopy").click();
        measureCopy(destination, page, source.link().keys().index().keyCount(), figures,
                    [&] { partOf<QComboBox>(page, "fromPlace").setCurrentIndex(2); });
        figures[u"longest_gap_ms"] = destination.longestGap();
    }
    figures[u"peak_mib"] = WorkspaceBench::peakMebibytes();
    WorkspaceBench::report(figures);
}
