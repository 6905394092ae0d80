// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/logset.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "tests/support/askedquestion.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/timing.h"
#include "tests/support/window/clusterfixture.h"
#include "tests/support/window/viewaudit.h"
#include "ui/analysis/report/reportpreview.h"
#include "ui/analysis/report/savereport.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reporthtml.h"
#include "ui/text/report/reportmarkdown.h"
#include "ui/text/report/reportoutput.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/savepath.h"

#include <QComboBox>
#include <QCryptographicHash>
#include <QDialog>
#include <QElapsedTimer>
#include <QFile>
#include <QFileDialog>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <QSet>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class SaveReportTest final : public QObject, ClusterFixture
{
    Q_OBJECT

    static constexpr qint64 noon = 1'772'366'400'000; // 2026-03-01 12:00:00 UTC
    static constexpr qint64 minute = 60'000;

    /// An hour with every part of a report. `key` is wherever a key can be, and `name` in all other names.
    static ReportFacts badHour(const QByteArray &key, char separator, const QString &name)
    {
        using enum TimelineEvent::Kind;
        using Source = TimelineEvent::Source;
        ReportFacts facts{
            .keyLevel = {.separator = separator}, .name = name, .endpoint = u"http://10.0.0.1:2379"_s};
        facts.cluster.emplace();
        facts.cluster->isListed = true;
        facts.cluster->leaderId = 1;
        facts.cluster->alarms = {{.memberId = 3, .kind = "NOSPACE"}};
        facts.differingKeys.emplace();
        TimelineChart size{.limit = 2 << 29};
        for (const QString &member : {u"etcd-1"_s, u"etcd-2"_s, name}) {
            MemberState &one = facts.cluster->members.emplace_back();
            one.member.id = facts.cluster->members.size();
            one.member.name = member;
            one.reach = MemberState::Reach::Answers;
            one.status.emplace().version = "3.5.21";
            one.status->leaderId = 1;
            one.certificates = {{.subject = name, .end = facts.time.addYears(1)}};
            facts.differingKeys->members.push_back({.id = one.member.id, .name = member});
            size.lines.push_back({.member = member});
            for (qint64 i = 0; i < 60; ++i) {
                if (i < 20 || i >= 26)
                    size.lines.back().points.push_back({{noon + i * minute, noon + (i + 1) * minute},
                                                        double(i * i) * 2e5 + double(one.member.id) * 8e7});
            }
        }
        const KeyOnMember same{.state = KeyOnMember::State::Present, .variant = 0, .valueVariant = 0};
        facts.differingKeys->keys = {
            {key, {same, same, {.state = KeyOnMember::State::Missing, .variant = 2}}}};
        facts.differingKeys->count = facts.differingKeys->compared = 1;

        facts.timeline = {.span = {noon, noon + 60 * minute},
                          .unseen = {{noon + 20 * minute, noon + 26 * minute}}};
        facts.timeline.charts = {size,
                                 {TimelineChart::Kind::SlowestRequest,
                                  {{name, {{{noon + 40 * minute, noon + 41 * minute}, 4.8}}}}}};
        facts.timeline.events = {
            {.kind = Burst, .source = Source::Watch, .key = key, .count = 5'000, .bytes = 9'000'000},
            {.kind = OwnWrites, .source = Source::You, .key = key, .count = 1, .words = u"put"_s},
            {.kind = LeaderChanged, .member = name, .term = 15, .words = u"etcd-2"_s},
            {.kind = Panic,
             .source = Source::Log,
             .member = name,
             .words = u"cannot find "_s + QString::fromUtf8(key),
             .file = name},
            {.kind = AlarmRaised, .isOngoing = true, .member = name, .words = u"NOSPACE"_s}};
        qint64 time = noon - 4 * minute;
        for (TimelineEvent &event : facts.timeline.events)
            event.earliest = event.latest = time += 11 * minute;
        facts.timeline.events[2].earliest = noon + 20 * minute;

        LogDigest logs;
        logs.files = {
            {.path = u"a.log"_s, .lines = 9, .begin = noon, .end = noon + minute, .members = {name}}};
        logs.slowRequests = {{name.toUtf8(), "Range", key, 3, 6, 4.8, 1'000}};
        facts.logs = std::make_shared<const LogDigest>(logs);

        UsageReport usage{.isExact = true,
                          .at = {9},
                          .time = noon,
                          .fileBytes = 1'100'000,
                          .total = {.currentBytes = 1'000'000, .keys = 1}};
        usage.root.figures = usage.total;
        UsageRow *row = &usage.root;
        for (qsizetype end = key.indexOf(separator, 1); end > 0; end = key.indexOf(separator, end + 1)) {
            usage.largestFolders.push_back({UsageRow::Kind::Folder, key.left(end + 1), usage.total});
            row = &row->children.emplace_back(usage.largestFolders.back());
        }
        usage.largestKeys = row->children = {{UsageRow::Kind::Key, key, usage.total}};
        facts.usage = std::make_shared<const UsageReport>(usage);
        facts.usageNotes = {{.kind = ClusterFinding::Kind::LargeValue,
                             .severity = Severity::Note,
                             .figure = 1e6,
                             .key = key}};
        return facts;
    }

    static ReportDocument documentOf(const ReportFacts &facts)
    {
        return reportAsDocument(facts, reportFindings(facts));
    }

    /// The HTML, the Markdown and the preview.
    static QStringList formsOf(const ReportFacts &facts)
    {
        const ReportDocument document = documentOf(facts);
        ReportPreview preview(nullptr);
        preview.showDocument(document);
        return {htmlOf(document), markdownOf(document), preview.toPlainText()};
    }

    static QString previewOf(const QDialog &dialog)
    {
        return dialog.findChild<QPushButton *>(u"reportSave"_s)->isEnabled()
                   ? dialog.findChild<ReportPreview *>()->toPlainText()
                   : QString();
    }

    static void saveAs(const QDialog &dialog, const QString &path)
    {
        dialog.findChild<QPushButton *>(u"reportSave"_s)->click();
        auto *const chooser = dialog.findChildren<QFileDialog *>().constLast();
        emit chooser->fileSelected(path);
        chooser->close();
    }

    static QString contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    /// For a look in a browser.
    static void keep(const QString &name, const QString &text)
    {
        if (QFile file(qEnvironmentVariable("ETCDSCOPE_REPORTS") + u'/' + name);
            qEnvironmentVariableIsSet("ETCDSCOPE_REPORTS") && file.open(QIODevice::WriteOnly))
            file.write(text.toUtf8());
    }

    QTemporaryDir m_folder;

private slots:
    /// The system's dialog knows only the name that was typed.
    void anAddedEndingReplacesNoFileUnasked()
    {
        const QTemporaryDir folder;
        QWidget owner;
        QFileDialog dialog(&owner);
        dialog.setDefaultSuffix(u"md"_s);
        QStringList chosen;
        onFileNameChosen(dialog, &owner, [&](const QString &path) {
            chosen += path.section(u'/', -1);
            QVERIFY(QFile(path).open(QIODevice::WriteOnly));
        });
        QVERIFY(dialog.defaultSuffix().isEmpty() &&
                QFile(folder.filePath(u"bare"_s)).open(QIODevice::WriteOnly));
        for (const QString &typed : {u"bare"_s, u"a.txt"_s, u"a"_s, u"a"_s})
            emit dialog.fileSelected(folder.filePath(typed));
        QCOMPARE(chosen.join(u' '), u"bare a.txt a.md"_s);
        QVERIFY(answerQuestion(owner, "savePath.replace"));
        QCOMPARE(chosen.join(u' '), u"bare a.txt a.md a.md"_s);
    }

    void unknownQuotasAreOneSentence()
    {
        const QString text = markdownOf(documentOf(badHour("/a/b", '/', u"etcd-3"_s)));
        QCOMPARE(text.count(u"The quota usage"_s), 1);
        QVERIFY(
            text.contains(QRegularExpression(u"of the members etcd-1, etcd-2,? (and )?etcd-3 is unknown"_s)));
    }

    void sentencesHoldWithoutNamesAndWithOverlaps()
    {
        ReportFacts facts = badHour("/a/b", '/', u"etcd-3"_s);
        facts.keyLevel.levels = 0;
        LogDigest logs{.files = {{.path = u"a.log"_s}, {.path = u"b.log"_s, .overlaps = u"a.log"_s}}};
        for (char client = 'a'; client < 'k'; ++client)
            logs.slowRequests.push_back({QByteArray(1, client), "Range", {}, 9, 0.002, 0.0003, 0});
        logs.slowRequests.push_back({{}, "Put", {}, 1, 0.001, 0.001, 0});
        facts.logs = std::make_shared<const LogDigest>(logs);
        const QString text = markdownOf(documentOf(facts));
        QVERIFY(text.contains(u"request limit. The key has "));
        QVERIFY(text.contains(u"a.log and b.log overlap in time") &&
                text.contains(u"91. Some may count twice"));
        QVERIFY(text.contains(u"under 1 ms") && !text.contains(u"client is unknown"));
    }

    void theClusterNamesTheMembersOfLogs()
    {
        ReportFacts facts = badHour("/a/b", '/', u"etcd-3"_s);
        facts.logs = std::make_shared<const LogDigest>(LogDigest{
            .files = {{.path = u"a.log"_s, .lines = 1, .begin = noon, .end = noon, .members = {u"2"_s}}},
            .events = {{.kind = LogEvent::Kind::LeaderElected, .begin = noon, .member = u"1"_s}}});
        facts.captureTimeline({.logs = facts.logs.get()}, {});
        const QString text = markdownOf(documentOf(facts));
        QVERIFY(text.contains(u"etcd-1 became the leader"));
        QVERIFY(text.simplified().contains(u"| a.log | etcd-2 |"));
        QVERIFY(text.contains(u"never its end"));
    }

    void initTestCase()
    {
        QApplication::setStyle(new FlatStyle);
        usePalette(lightPalette());
    }

    void cleanup() { w.reset(); }

    void theLevelHoldsInEveryPart_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<char>("separator");
        QTest::addColumn<int>("level");
        QTest::addColumn<QString>("named");
        QTest::newRow("none") << "/zq1/zq2/zq3"_ba << '/' << 0 << QString();
        QTest::newRow("none, no separator") << "zq1"_ba << '/' << 0 << QString();
        QTest::newRow("one") << "/zq1/zq2/zq3"_ba << '/' << 1 << u"/zq1/"_s;
        QTest::newRow("two, with a blank") << "/zq1/a zq2/zq3"_ba << '/' << 2 << u"/zq1/a zq2/"_s;
        QTest::newRow("another separator") << "zq1:zq2:zq3"_ba << ':' << 1 << u"zq1:"_s;
        QTest::newRow("all") << "/zq1/zq2/zq3"_ba << '/' << KeyLevel::all << u"/zq1/zq2/zq3"_s;
    }

    void theLevelHoldsInEveryPart()
    {
        QFETCH(QByteArray, key);
        QFETCH(char, separator);
        QFETCH(int, level);
        QFETCH(QString, named);
        ReportFacts facts = badHour(key, separator, u"etcd-3"_s);
        facts.keyLevel.levels = level;
        for (const QString &form : formsOf(facts)) {
            // A finding, the differing key, three events, the slow request, the culprit and the largest key.
            QVERIFY2(named.isEmpty() || form.count(named) >= 8, qPrintable(form));
            for (const QString &part : {u"zq1"_s, u"zq2"_s, u"zq3"_s})
                QVERIFY2(form.contains(part) == named.contains(part), qPrintable(form));
        }
    }

    void markupStaysText()
    {
        const QString markup = u"\"></title></svg><img src=x><script>a()</script>[b](c)%1\u202e"_s;
        ReportFacts facts = badHour("/<iframe>/<a href=x>/&lt;", '/', markup);
        facts.keyLevel.levels = KeyLevel::all;
        const QStringList forms = formsOf(facts);
        const QString &html = forms[0];
        keep(u"markup.html"_s, html);
        QSet<QString> elements;
        for (const QRegularExpressionMatch &match : QRegularExpression(u"<(\\w+)"_s).globalMatch(html))
            elements += match.captured(1);
        const QStringList own =
            u"html head meta title style body h1 h2 h3 p div table thead tbody tr th td svg "
            "defs pattern polyline polygon text"_s.split(u' ');
        QCOMPARE(elements, QSet<QString>(own.begin(), own.end()));
        QCOMPARE(html.count(u"</svg>"), 2); // the map and the charts
        QVERIFY(html.contains(u"/&lt;iframe&gt;/&lt;a href=x&gt;/&amp;lt;"));
        QVERIFY2(!forms[1].contains(QRegularExpression(u"(?<!\\\\)[<\\[]"_s)), qPrintable(forms[1]));
        QVERIFY(forms[2].contains(u"<img src=x><script>a()</script>[b](c)%1"));
        QVERIFY(!forms.join(u' ').contains(u'\u202e'));

        const QString style = html.section(u"<style>"_s, 1).section(u"</style>"_s, 0, 0);
        const QByteArray hash =
            QCryptographicHash::hash(style.toUtf8(), QCryptographicHash::Sha256).toBase64();
        QVERIFY(html.contains(u"default-src 'none'; style-src 'sha256-%1';"_s.arg(QLatin1String(hash))));
    }

    void passwordsInAddressesAreLeftOut()
    {
        ReportFacts facts =
            badHour("/at/http://ada:hunter2@host/" + QByteArray(60, 'x'), '/', u"http://ada:hunter2@h"_s);
        for (const int level : {3, 4, 5, KeyLevel::all}) {
            facts.keyLevel.levels = level;
            for (const QString &form : formsOf(facts))
                QVERIFY2(!form.contains(u"hunter") && !form.contains(u"ada:"), qPrintable(form));
        }
    }

    void timesHaveTheirZoneAndTheirGaps()
    {
        ReportFacts facts = badHour("/registry/pods/web/a", '/', u"etcd-3"_s);
        facts.utcOffset = -9'000;
        const QStringList forms = formsOf(facts);
        keep(u"hour.html"_s, forms[0]);
        keep(u"hour.md"_s, forms[1]);
        const QString text = forms[1].simplified();
        QVERIFY2(text.contains(u"From 2026-03-01 09:30:00 to 2026-03-01 10:30:00 (UTC-02:30)."),
                 qPrintable(text));
        QVERIFY(text.contains(u"| 2026-03-01 09:50:00 | 2026-03-01 09:56:00 | Not observed."));
        QVERIFY(text.contains(u"| 3 | between 2026-03-01 09:50:00 and 09:59:00 |"));
        QVERIFY(text.contains(u"| ongoing |") && text.contains(u"| no-space |"));
        QCOMPARE(forms[0].count(u"<polyline class=\"line1\""), 2); // no line crosses the gap
        QCOMPARE(forms[0].count(u"class=\"hatched\""), 4);         // two charts, the marks and the legend
        QVERIFY(forms[0].contains(u">09:40</text>"));
    }

    void aLongTableIsWholeInTheFile()
    {
        ReportFacts facts = badHour("/a/b/c", '/', u"etcd-3"_s);
        facts.timeline.unseen.clear();
        facts.timeline.events.resize(10'000, facts.timeline.events.back());
        const ReportDocument document = documentOf(facts);
        const QString markdown = markdownOf(document);
        QVERIFY(htmlOf(document).contains(u">10000</td>") && markdown.contains(u"| 10000 |"));

        ReportPreview preview(nullptr);
        preview.resize(1'000, 600);
        preview.show();
        QElapsedTimer clock;
        clock.start();
        preview.showDocument(document);
        reportTime("the preview of a report with 10,000 events, as HTML", clock.elapsed(), 50);
        QVERIFY(preview.toPlainText().contains(u"The file has all 10,000 rows"));
        clock.start();
        preview.showSource(markdown);
        reportTime("the preview of a report with 10,000 events, as Markdown", clock.elapsed(), 50);
        ETCDSCOPE_SOON(preview.toPlainText().simplified() == markdown.simplified());
    }

    void aClusterIsSavedAsItIsPreviewed()
    {
        ETCDSCOPE_NEEDS_ETCD();
        QTcpServer advertised; // it never answers
        QVERIFY(advertised.listen(QHostAddress::LocalHost));
        EtcdServer server({.arguments = {u"--advertise-client-urls=http://eve:hunter2@127.0.0.1:%1"_s.arg(
                               advertised.serverPort())}});
        QVERIFY(server.start());
        server.etcdctl({"put", "app:<b>:deep", "planted-value"});
        for (const char *command :
             {"user add root:planted-password", "user grant-role root root", "auth enable"})
            server.etcdctl(QByteArray(command).split(' '));
        SessionSettings settings = settingsAt(server.port());
        settings.separator = ':';
        settings.login.user = u"root"_s;
        settings.login.password = u"planted-password"_s;
        open(settings);
        Session &session = w->view->session();
        const auto recorder = w->view->observers().recorder();
        ETCDSCOPE_SOON(!recorder->timeline().charts(wholeSpanOf(recorder->sources()), 10).empty());

        const QPointer<QDialog> dialog =
            saveReport(w->window.openTabs(), session, w->view->observers(), {}, w->view);
        ETCDSCOPE_SOON(previewOf(*dialog).contains(u"Usage is left out"));
        dialog->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(dialog.data()));
        ViewAudit audit;
        audit.examine(*dialog, u"report"_s);
        QCOMPARE(audit.findings().join(u'\n'), QString());
        if (qEnvironmentVariableIsSet("ETCDSCOPE_REPORTS"))
            dialog->grab().save(qEnvironmentVariable("ETCDSCOPE_REPORTS") + u"/dialog.png"_s);
        dialog->findChild<QPushButton *>(u"reportSurvey"_s)->click();
        ETCDSCOPE_SOON(previewOf(*dialog).contains(u"app:<b>:…"));
        QVERIFY(!dialog->findChild<MessageBar *>(u"reportUsage"_s)->isVisible());
        dialog->findChild<QComboBox *>(u"reportLevel"_s)->setCurrentIndex(1);
        ETCDSCOPE_SOON(previewOf(*dialog).contains(u"app:…"));

        const QString path = m_folder.filePath(u"a.html"_s);
        saveAs(*dialog, path);
        ETCDSCOPE_SOON(dialog.isNull());
        const QString html = contentOf(path);
        keep(u"cluster.html"_s, html);
        QVERIFY(html.contains(u"app:…") && html.contains(u"<svg") && html.contains(u">Leader<"));
        QVERIFY2(!html.contains(QRegularExpression(u"planted|hunter2|eve:|deep|&lt;b|\\btab\\b"_s)),
                 qPrintable(html));
        QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
    }

    void logsAloneGiveTheirSpanAndAnErrorKeepsTheDialog()
    {
        const auto slow = [](const QByteArray &time, const QByteArray &client) -> QByteArray {
            return "{\"level\":\"warn\",\"ts\":\"2026-03-01T" + time +
                   ".000Z\",\"caller\":\"v3rpc/interceptor.go:197\","
                   "\"msg\":\"request stats\",\"time spent\":\"500ms\",\"remote\":\"" +
                   client +
                   ":1\","
                   "\"response type\":\"/etcdserverpb.KV/Range\",\"request content\":\"key:\\\"/a/b\\\" "
                   "\"}\n";
        };
        LogSet logs;
        logs.addText(u"pasted"_s, slow("12:01:00", "10.0.0.1") + slow("12:30:00", "10.0.0.2"));
        ETCDSCOPE_SOON(logs.digest());
        OpenTabs openTabs;
        QWidget parent;
        const QPointer<QDialog> dialog = saveReport(openTabs, logs, {noon, noon + 10 * minute}, &parent);
        dialog->findChild<QComboBox *>(u"reportFormat"_s)->setCurrentIndex(1);
        ETCDSCOPE_SOON(previewOf(*dialog).startsWith(u"# etcd report: No cluster was asked"));
        const QString shown = previewOf(*dialog);
        QVERIFY2(shown.contains(u"10.0.0.1") && !shown.contains(u"10.0.0.2") &&
                     !shown.contains(u"--endpoint"),
                 qPrintable(shown));

        saveAs(*dialog, m_folder.filePath(u"missing/a.md"_s));
        ETCDSCOPE_SOON(
            dialog->findChild<MessageBar *>(u"reportError"_s)->text().contains(u"could not be written"));
        saveAs(*dialog, m_folder.filePath(u"a.md"_s));
        ETCDSCOPE_SOON(dialog.isNull());
        QCOMPARE(contentOf(m_folder.filePath(u"a.md"_s)).simplified(), shown.simplified());
    }
};

ETCDSCOPE_TEST_MAIN(SaveReportTest, QApplication)
#include "tst_savereport.moc"
