// SPDX-License-Identifier: Apache-2.0
// Runs every command and subcommand on seeded clusters of several shapes, at a usual size and at ten times
// that, and prints the results worst first. The commands come from the registry and the subcommands from
// --help, so a new one is covered without a change here. Starts its own etcd.
//
// bench_sweep [SHAPES [ROWS]] takes two regular expressions, for example "flat|deep" "keyTree all keys.copy".
#include "core/base/async/foreachcall.h"
#include "core/base/async/heartbeat.h"
#include "core/store/lockrecipe.h"
#include "tests/bench/benchsupport.h"
#include "tests/support/seeds.h"
#include "tests/support/window/targetfixture.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/page/parts/keynavigator.h"

#include <QEventLoop>
#include <QFile>
#include <QPointer>
#include <QRegularExpression>
#include <QTimer>

#include <ctime>
#include <map>
#include <sys/resource.h>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr double stallBound = 50; // ms
constexpr double growthBound = 15;
constexpr double idleBound = 3; // percent of a core
constexpr double working = 15;  // percent of a core

/// A page, and the list on it whose rows are selected.
struct Place
{
    const char *page;
    const char *list = "";
};

struct Shape
{
    QByteArray name;
    int usualSize; ///< of what the name says: keys, levels, bytes, leases and so on
    QList<Place> places;
};

QList<Shape> shapes()
{
    const Place tree{"keys", "keyTree"};
    const Place table{"keys", "tableRows"};
    const Place results{"keys", "searchResults"};
    return {{"flat", 10'000, {tree, table, results, {"watch"}, {"cluster"}, {"usage"}, {"transfer"}}},
            {"folders", 160, {tree}},
            {"deep", 100, {tree, results}},
            {"names", 10'000, {tree, table, results}},
            {"leased-names", 10'000, {{"leases", "leasesList"}, {"changes", "stageList"}, {"usage"}}},
            {"values", 100'000, {tree, table}},
            {"objects", 2'000, {tree}},
            {"leases", 1'000, {{"leases", "leasesList"}}},
            {"locks", 100, {{"locks", "locksList"}}},
            {"users", 100, {{"access", "accessList"}}},
            {"staged", 5'000, {{"changes", "stageList"}}}};
}

struct Cost
{
    double stall = 0;  // ms
    double cpu = 0;    // ms
    double memory = 0; // MiB, above what was in use before
    double idle = 0;   // percent of a core
    int exitCode = 0;  // of a subcommand
};

double mebibytesOf(qint64 process, const QByteArray &field)
{
    QFile status(u"/proc/%1/status"_s.arg(process));
    const QByteArrayList words =
        status.open(QIODevice::ReadOnly) ? status.readAll().simplified().split(' ') : QByteArrayList();
    return words.value(words.indexOf(field) + 1).toDouble() / 1'024;
}

double cpuMilliseconds()
{
    return 1'000.0 * double(std::clock()) / CLOCKS_PER_SEC;
}

/// Runs the event loop, and returns the percent of a core that the process has used meanwhile.
double live(int milliseconds)
{
    const double before = cpuMilliseconds();
    QEventLoop loop;
    QTimer::singleShot(milliseconds, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
    return 100 * (cpuMilliseconds() - before) / milliseconds;
}

/// Returns when the process has been calm for a while, or after ten seconds.
void settle()
{
    const QDeadlineTimer deadline(10'000);
    for (int calm = 0; calm < 2 && !deadline.hasExpired();)
        calm = live(40) < working ? calm + 1 : 0;
}

Cost costOf(const std::function<void()> &act)
{
    const qint64 process = QCoreApplication::applicationPid();
    if (QFile peak(u"/proc/self/clear_refs"_s); peak.open(QIODevice::WriteOnly))
        peak.write("5"); // sets VmHWM to VmRSS
    Cost cost{.cpu = -cpuMilliseconds(), .memory = -mebibytesOf(process, "VmRSS:")};
    {
        Heartbeat heartbeat;
        heartbeat.start();
        QTimer::singleShot(0, &heartbeat, act);
        settle();
        cost.stall = double(heartbeat.longestGap()) / 1'000;
    }
    cost.cpu += cpuMilliseconds();
    cost.memory += mebibytesOf(process, "VmHWM:");
    cost.idle = live(60);
    // A single repaint is much in so short a time. Work that begins late but ends belongs to the command.
    for (int second = 0; cost.idle > (second < 3 ? idleBound : working) && second < 20; ++second) {
        cost.cpu += second > 0 ? 10 * cost.idle : 0;
        cost.idle = live(1'000);
    }
    return cost;
}

Cost costOfProgram(const QStringList &arguments)
{
    const auto cpuOfChildren = [] {
        rusage usage{};
        getrusage(RUSAGE_CHILDREN, &usage);
        return 1'000.0 * double(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
               double(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1'000;
    };
    Cost cost{.cpu = -cpuOfChildren()};
    QProcess program;
    program.setStandardOutputFile(QProcess::nullDevice());
    program.start(QStringLiteral(ETCDSCOPE_PROGRAM), arguments);
    while (program.state() != QProcess::NotRunning && !program.waitForFinished(2))
        cost.memory = std::max(cost.memory, mebibytesOf(program.processId(), "VmHWM:"));
    cost.cpu += cpuOfChildren();
    cost.exitCode = program.exitCode();
    return cost;
}

/// One shape at one size.
class Sweep : TargetFixture
{
public:
    Sweep(Shape shape, int size, QRegularExpression wanted)
        : m_shape(std::move(shape))
        , m_size(size)
        , m_wanted(std::move(wanted))
    {
    }

    /// Returns the costs by the names of their rows.
    std::map<QString, Cost> run()
    {
        if (!server.start() || !openWindow())
            qFatal("The window did not open");
        for (int i = 0; m_shape.name == "users" && i < m_size; ++i)
            server.etcdctl({"user", "add", "--no-password", word(8) + QByteArray::number(i)});
        inventKeys();
        for (const Place &place : m_shape.places) {
            sweepPlace(place, false);
            if (*place.list)
                sweepPlace(place, true);
        }
        sweepWindow(m_shape.places.front());
        restoreKeys();
        sweepSubcommands();
        closeWindow();
        return m_costs;
    }

private:
    QByteArray word(int length)
    {
        QByteArray letters(length, Qt::Uninitialized);
        for (char &letter : letters)
            letter = char('a' + m_random.bounded(26));
        return letters;
    }

    void inventKeys()
    {
        const QByteArray &shape = m_shape.name;
        const bool hasFewKeys = shape == "deep" || shape.endsWith("names") || shape == "values";
        const int count = hasFewKeys ? 20 : shape == "folders" ? 20 * m_size : m_size;
        QByteArray folder = shape == "objects" ? "/registry/example.com/widgets/shop/" : "/s/";
        for (int level = 0; shape == "deep" && level < m_size; ++level)
            folder += word(6) + '/';
        for (int i = 0; i < count; ++i) {
            if (shape == "folders" && i % 20 == 0)
                folder = "/s/" + word(8) + '/';
            PutStep put{
                .key = folder + word(shape.endsWith("names") ? m_size : 12), .value = "{", .isNew = true};
            while (put.value.size() < (shape == "values" ? m_size : 60))
                put.value += '"' + word(10) + "\":\"" + word(20) + "\",\n";
            put.value += "\"end\":1}";
            if (shape == "objects") { // as an API server stores them: with a UID, and as one line
                put.value = R"({"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":")" +
                            put.key.sliced(folder.size()) + R"(","namespace":"shop","uid":")" + word(32) +
                            R"("},"spec":)" + put.value.replace("\n", "") + "}\n";
            }
            if (shape.startsWith("lease") || shape == "locks")
                put.lease = LeaseChoice::attach(i + 1);
            if (shape == "locks")
                put = {.key = etcdLockKey(put.key, i + 1), .lease = put.lease};
            m_puts.push_back(put);
        }
        const auto grant = [this](size_t i) {
            return withoutValue(keys().leases()->grant(36'000, qint64(i) + 1));
        };
        if (m_puts.front().lease.id != 0 && !awaited(forEachCall(m_puts.size(), 64, &keys(), grant)))
            qFatal("The leases were not granted");
    }

    /// Undoes what a command has written or staged.
    void restoreKeys()
    {
        if (!m_filledAt.isValid() || keys().feed().position() > m_filledAt) {
            Transaction part;
            part.success = {RemoveStep{.range = KeyRange::all()}};
            m_filledAt = awaited(keys().store().commit(part))->position;
            const size_t step = m_shape.name.endsWith("names") || m_shape.name == "values" ? 1 : 128;
            for (size_t first = 0; first < m_puts.size(); first += step) {
                part.success.assign(m_puts.begin() + qsizetype(first),
                                    m_puts.begin() + qsizetype(std::min(first + step, m_puts.size())));
                const auto result = awaited(keys().store().commit(part));
                if (!result)
                    qFatal("%s", qPrintable(result.error().toString()));
                m_filledAt = result->position;
            }
            waitForIdle();
        }
        const bool stages = m_shape.name == "staged" || m_shape.name == "leased-names";
        const qint64 wanted = stages ? qint64(m_puts.size()) : 0;
        if (keys().stage().counts().changes == wanted)
            return;
        keys().pending().discardStaged([](const StagedChange &) { return true; });
        std::vector<Write> writes;
        writes.reserve(size_t(wanted));
        for (qint64 i = 0; i < wanted; ++i)
            writes.push_back(Write::create(m_puts[size_t(i)].key + "-new", m_puts[size_t(i)].value));
        if (!writes.empty())
            (void)keys().pending().put(writes);
    }

    void show(const Place &place)
    {
        showPage(place.page);
        const QByteArray list = place.list;
        const QByteArray &key = std::ranges::min_element(m_puts, {}, &PutStep::key)->key;
        if (list == "keyTree") {
            for (size_t i = 0; m_shape.name == "folders" && i < m_puts.size(); i += 20)
                view().openDirectory(m_puts[i].key.first(m_puts[i].key.lastIndexOf('/') + 1), false);
            view().goToKey(key);
        } else if (list == "tableRows") {
            view().navigator().goToFolder("/s/");
        } else if (list == "searchResults") {
            view().showQuery({.pattern = {u"s/"_s}});
        }
    }

    void select(const Place &place, bool all)
    {
        auto *const list = part<QAbstractItemView>(place.list);
        if (!list && *place.list)
            qFatal("%s is not shown", place.list);
        if (!list)
            return;
        list->setFocus();
        press(Qt::Key_End);
        if (all)
            list->selectAll();
    }

    void getInto(const Place &place, bool all)
    {
        closeWhatHasOpened();
        restoreKeys();
        show(place);
        settle();
        // The command has left the page in another mode, such as the past tree.
        if (*place.list && !part(place.list) && openWindow()) {
            restoreKeys();
            show(place);
            settle();
        }
        select(place, all);
        settle();
    }

    /// Returns false if the row is not wanted.
    bool measure(const QString &row, const std::function<void()> &act)
    {
        if (!row.contains(m_wanted))
            return false;
        const Cost cost = m_costs[row] = costOf(act);
        qInfo("%s %d %s: stall %.0f ms, CPU %.0f ms, idle %.0f %%", m_shape.name.constData(), m_size,
              qPrintable(row), cost.stall, cost.cpu, cost.idle);
        return true;
    }

    /// Returns false if the command was not run. A switch is set back afterwards.
    bool measureCommand(const QString &prefix, const QPointer<QAction> &command)
    {
        const bool wasChecked = command->isChecked();
        if (!command->isEnabled() || !measure(prefix + QString::fromLatin1(ActionRegistry::idOf(command)),
                                              [command] { command->trigger(); }))
            return false;
        if (command && command->isChecked() != wasChecked)
            command->trigger();
        return true;
    }

    void sweepPlace(const Place &place, bool all)
    {
        const QString prefix =
            u"%1 %2 "_s.arg(QLatin1String(*place.list ? place.list : place.page), all ? u"all"_s : u"one"_s);
        getInto(place, false);
        measure(prefix + u"select"_s, [&] { select(place, all); });
        if (*place.list && !all)
            measure(prefix + u"move"_s, [this] { press(Qt::Key_Up); });
        getInto(place, all);
        for (qsizetype i = 0; i < pageCommands().size(); ++i) { // getInto() may open a new window
            QAction *const command = pageCommands().at(i);
            window().actions().prepareListing();
            const KeyCommand *const onKeys = keyCommandOf(command);
            const bool takesKeys = onKeys && onKeys->takes != KeyCommand::Takes::Nothing;
            const bool isOwn =
                tab().workspace(place.page)->isAncestorOf(qobject_cast<QWidget *>(command->parent()));
            if ((isOwn || takesKeys) && measureCommand(prefix, command))
                getInto(place, all);
        }
    }

    /// The commands of the window and the tab, which act on no rows.
    void sweepWindow(const Place &place)
    {
        getInto(place, true);
        QByteArrayList ids;
        const QList<QAction *> ofPages = pageCommands();
        for (QAction *const command : window().actions().actions()) {
            if (!ofPages.contains(command) && ActionRegistry::idOf(command) != "file.quit")
                ids += ActionRegistry::idOf(command);
        }
        for (const QByteArray &id : std::as_const(ids)) {
            window().actions().prepareListing();
            const QPointer session = window().currentSession();
            if (!action(id.constData()) || !measureCommand(u"window all "_s, action(id.constData())))
                continue;
            closeWhatHasOpened();
            const bool isReplaced = !session || session != window().currentSession();
            if (isReplaced && !openWindow())
                qFatal("The window did not open again");
            getInto(place, true);
            // A new window reads all TTLs, which is not the next command's work.
            for (int second = 0; isReplaced && second < 20 && live(1'000) > working;)
                ++second;
        }
    }

    void sweepSubcommands()
    {
        QProcess help;
        help.start(QStringLiteral(ETCDSCOPE_PROGRAM), {u"--help"_s});
        if (!help.waitForFinished())
            qFatal("The subcommands cannot be run");
        const QTemporaryDir folder;
        const QString snapshot = folder.filePath(u"snapshot.db"_s);
        server.etcdctl({"snapshot", "save", snapshot.toUtf8()});
        const QStringList cluster{u"--endpoint"_s, QString::fromLatin1(server.endpoint())};
        const std::map<QString, QStringList> operands{
            {u"find"_s, cluster + QStringList{u"s/"_s}},
            {u"get"_s, cluster + QStringList{QString::fromLatin1(m_puts.front().key)}},
            {u"diff"_s, cluster + QStringList{u"--against"_s, snapshot}},
            {u"manifests"_s, cluster + QStringList{u"--namespace"_s, u"shop"_s}},
            {u"wal"_s, {server.dataDirectory()}}};
        const QRegularExpression subcommand(uR"(^  ([a-z]+) )"_s, QRegularExpression::MultilineOption);
        for (const auto &match :
             subcommand.globalMatch(QString::fromUtf8(help.readAll()).section(u"\n\n"_s, 1, 1))) {
            const QString name = match.captured(1);
            if (const QString row = u"subcommand "_s + name; row.contains(m_wanted))
                m_costs[row] = costOfProgram(QStringList{name} +
                                             (operands.contains(name) ? operands.at(name) : cluster));
        }
    }

    Shape m_shape;
    int m_size;
    QRegularExpression m_wanted;
    QRandomGenerator m_random{testSeed(1)};
    std::vector<PutStep> m_puts;
    Position m_filledAt;
    std::map<QString, Cost> m_costs;
};

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    externalEditorSettings().command = u"true"_s;
    const QRegularExpression wantedShapes(QCoreApplication::arguments().value(1));
    const QRegularExpression wantedRows(QCoreApplication::arguments().value(2));
    std::multimap<double, QJsonObject, std::greater<>> rows; // by how far they are from their bounds
    for (const Shape &shape : shapes()) {
        if (!QString::fromLatin1(shape.name).contains(wantedShapes))
            continue;
        std::map<QString, Cost> usual = Sweep(shape, shape.usualSize, wantedRows).run();
        for (const auto &[name, cost] : Sweep(shape, 10 * shape.usualSize, wantedRows).run()) {
            // Less than 10 ms or 10 MiB is noise, and a ratio to it would say nothing.
            const double cpuGrowth = cost.cpu / std::max(usual[name].cpu, 10.0);
            const double memoryGrowth = cost.memory / std::max(usual[name].memory, 10.0);
            rows.emplace(std::max({cost.stall / stallBound, cost.idle / idleBound, cpuGrowth / growthBound,
                                   memoryGrowth / growthBound}),
                         QJsonObject{{u"bench"_s, u"sweep"_s},
                                     {u"row"_s, QString(QString::fromLatin1(shape.name) + u' ' + name)},
                                     {u"usual_stall_ms"_s, qRound(usual[name].stall)},
                                     {u"stall_ms"_s, qRound(cost.stall)},
                                     {u"cpu_ms"_s, qRound(cost.cpu)},
                                     {u"cpu_growth"_s, qRound(cpuGrowth)},
                                     {u"memory_mib"_s, qRound(cost.memory)},
                                     {u"memory_growth"_s, qRound(memoryGrowth)},
                                     {u"idle_percent"_s, qRound(cost.idle)},
                                     {u"exit_code"_s, cost.exitCode}});
        }
    }
    for (const auto &[distance, row] : rows)
        report(row);
    return 0;
}
