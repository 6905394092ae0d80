// SPDX-License-Identifier: Apache-2.0
#include "tests/checks/layers/layerrules.h"
#include "tests/checks/layers/sourcetext.h"
#include "tests/checks/layers/spreadclasses.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;

class TestLayers : public QObject
{
    Q_OBJECT

private slots:
    void houseKeepsItsRules();
    void coreLinksWithoutGui();
    void cleanTreeHasNoBreach();
    void breachIsFound_data();
    void breachIsFound();
    void commentsAndStringsAreNotCode();
    void eachClassHasOneSource();
    void spreadClassIsFound_data();
    void spreadClassIsFound();
};

namespace {

using Files = QMap<QString, QString>;

/// A small tree that keeps the rules.
Files cleanTree()
{
    return {
        {QStringLiteral("core/base/CMakeLists.txt"), QStringLiteral("etcdscope_module(SOURCES a.h)")},
        {QStringLiteral("core/base/a.h"),
         QStringLiteral("#include <QObject>\nauto own = findChildren<Job *>();\n")},
        {QStringLiteral("core/client/net/CMakeLists.txt"),
         QStringLiteral("etcdscope_module(SOURCES b.h\n  USES\n  core/base\n  LIBRARIES\n  Qt6::Network)")},
        {QStringLiteral("core/client/net/b.h"), QStringLiteral("#include \"core/base/a.h\"\n")},
        {QStringLiteral("core/keys/index/CMakeLists.txt"),
         QStringLiteral("etcdscope_module(SOURCES k.h USES core/base)")},
        {QStringLiteral("core/keys/index/k.h"), QStringLiteral("#include \"core/base/a.h\"\n")},
        {QStringLiteral("ui/widgets/CMakeLists.txt"),
         QStringLiteral("etcdscope_module(SOURCES w.h USES core/base LIBRARIES Qt6::Widgets)")},
        {QStringLiteral("ui/widgets/w.h"),
         QStringLiteral("#include \"core/base/a.h\"\n#include <QWidget>\n")},
        {QStringLiteral("ui/keys/page/CMakeLists.txt"),
         QStringLiteral(
             "etcdscope_module(SOURCES v.h USES core/keys/index ui/widgets LIBRARIES Qt6::Widgets)")},
        {QStringLiteral("ui/keys/page/v.h"),
         QStringLiteral(
             "#include \"core/keys/index/k.h\"\n#include \"ui/widgets/w.h\"\nauto t = tr(\"x\");\n")},
        {QStringLiteral("ui/window/frame/CMakeLists.txt"),
         QStringLiteral("etcdscope_module(SOURCES m.h USES ui/keys/page)")},
        {QStringLiteral("ui/window/frame/m.h"),
         QStringLiteral("#include \"ui/keys/page/v.h\"\nvoid f() { a->setToolTip(tr(\"x\", \"y\")); "
                        "a->setToolTip(plainToolTip(b)); a->setToolTip(0, plainToolTip(b)); "
                        "a->setToolTip({}); a->setToolTip(b->toolTip()); new QLabel(this); "
                        "new QLabel(tr(\"x\"), this); }\n")},
        {QStringLiteral("app/main.cpp"),
         QStringLiteral("#include \"ui/window/frame/m.h\"\n#include \"core/client/net/b.h\"\n")},
    };
}

bool write(const QTemporaryDir &root, const Files &files)
{
    for (auto file = files.cbegin(); file != files.cend(); ++file) {
        QFile out(root.filePath(file.key()));
        if (!QDir().mkpath(QFileInfo(out).path()) || !out.open(QIODevice::WriteOnly))
            return false;
        out.write(file.value().toUtf8());
    }
    return true;
}

} // namespace

void TestLayers::houseKeepsItsRules()
{
    const QString root = QStringLiteral(PROJECT_ROOT);
    QVERIFY(QFileInfo::exists(root + QStringLiteral("/core/base/async/call.h")));
    const QStringList breaches = layerBreaches(root);
    QVERIFY2(breaches.isEmpty(), qPrintable(QLatin1Char('\n') + breaches.join(QLatin1Char('\n'))));
}

void TestLayers::coreLinksWithoutGui()
{
    const QString readelf = QStandardPaths::findExecutable(QStringLiteral("readelf"));
    if (readelf.isEmpty())
        QSKIP("readelf is not on PATH");
    QProcess process;
    process.start(readelf, {QStringLiteral("-d"), QStringLiteral(CORE_LINK)});
    QVERIFY(process.waitForFinished());
    const QByteArray needed = process.readAllStandardOutput();
    QVERIFY(needed.contains("libQt6Core"));
    QVERIFY(!needed.contains("libQt6Gui"));
    QVERIFY(!needed.contains("libQt6Widgets"));
}

void TestLayers::cleanTreeHasNoBreach()
{
    const QTemporaryDir root;
    QVERIFY(write(root, cleanTree()));
    QCOMPARE(layerBreaches(root.path()), QStringList());
}

void TestLayers::breachIsFound_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("added");
    QTest::addColumn<QString>("breach");
    const auto row = [](const char *name, const char *file, const char *added, const char *breach) {
        QTest::newRow(name) << QString::fromLatin1(file) << QString::fromLatin1(added)
                            << QString::fromLatin1(breach);
    };
    row("core includes ui", "core/base/a.h", "#include \"ui/widgets/w.h\"",
        "core/base may not know ui/widgets");
    row("core includes app", "core/client/net/b.h", "#include \"app/x.h\"", "may not know app");
    row("ui includes app", "ui/keys/page/v.h", "#include \"app/cli/x.h\"", "may not know app/cli");
    row("tests stay outside", "core/client/net/b.h", "#include \"tests/support/x.h\"", "may not know tests");
    row("backwards inside core", "core/base/a.h", "#include \"core/client/net/b.h\"",
        "core/base may not know core/client/net");
    row("transport above the store", "core/keys/index/k.h", "  #  include <core/client/rpc/channel.h>",
        "core/keys/index may not know core/client/rpc");
    row("network in a feature", "core/keys/index/k.h", "#include \"core/client/net/b.h\"",
        "a feature uses only the interfaces");
    row("transport in ui", "ui/keys/page/v.h", "#include \"core/client/rpc/channel.h\"",
        "ui/keys/page may not know core/client/rpc");
    row("v3 in ui", "ui/keys/page/v.h", "#include \"core/client/v3/kv.h\"",
        "only the session chooses an API");
    row("keychain in ui", "ui/keys/page/v.h", "#include \"core/connections/keychain/k.h\"",
        "ui/keys/page may not know core/connections/keychain");
    row("widgets know no etcd", "ui/widgets/w.h", "#include \"core/keys/index/k.h\"", "know nothing of etcd");
    row("subcommand with QtGui", "app/cli/f.h", "#include <QColor>", "run without a window, so no QColor");
    row("subcommand with a widget", "app/cli/f.h", "#include \"ui/widgets/w.h\"", "run without a window");
    row("wording with a widget", "ui/text/t.h", "#include \"ui/widgets/w.h\"", "may not know ui/widgets");
    row("window is on top", "ui/keys/page/v.h", "#include \"ui/window/frame/m.h\"",
        "may not know ui/window/frame");
    row("a later page includes keys", "ui/watch/w.h", "#include \"ui/keys/page/v.h\"",
        "ui/watch/w.h: ui/watch may not know ui/keys/page");
    row("a later page links keys", "ui/watch/CMakeLists.txt",
        "etcdscope_module(SOURCES w.h USES ui/keys/page)",
        "ui/watch/CMakeLists.txt: ui/watch may not know ui/keys/page");
    row("sideways in a group", "ui/keys/editor/e.h", "#include \"ui/keys/bulk/b.h\"",
        "USES of ui/keys/editor do not name");
    row("shared view includes a page", "ui/edit/values/v.h", "#include \"ui/watch/w.h\"",
        "ui/edit/values may not know ui/watch");
    row("folders of Keys include each other", "ui/keys/page/v.h", "#include \"ui/keys/page/parts/p.h\"",
        "in a circle of folders: ui/keys/page -> ui/keys/page/parts -> ui/keys/page");
    row("module without a place", "core/news/n.h", "#include \"core/base/a.h\"", "core/news has no place");
    row("a group is no module", "core/keys/n.h", "#include \"core/base/a.h\"", "core/keys has no place");
    row("not named in USES", "ui/window/frame/m.h", "#include \"ui/widgets/w.h\"",
        "USES of ui/window/frame do not name");
    row("circle in a group", "ui/window/frame/m.h", "#include \"ui/window/requests/l.h\"\n",
        "in a circle of modules: ui/window/frame -> ui/window/requests -> ui/window/frame");
    row("transport through a header in ui", "ui/keys/page/v.h", "#include \"core/connections/session/s.h\"",
        "ui/keys/page/v.h: comes to core/client/rpc/r.h");
    row("protobuf through a header", "core/connections/session/s.h", "#include \"core/client/v3/p.h\"",
        "core/connections/session may not know protobuf, not through a header");
    row("protobuf above the store", "core/keys/index/k.h", "#include \"rpc.pb.h\"",
        "core/keys/index may not know protobuf");
    row("protobuf in ui", "ui/keys/page/v.h", "#include <google/protobuf/message.h>",
        "ui/keys/page may not know protobuf");
    row("GUI header in core", "core/base/a.h", "#include <QColor>", "core does not include QColor");
    row("GUI module in core", "core/base/a.h", "#include <QtWidgets/QWidget>",
        "core does not include QtWidgets");
    row("words in core", "core/base/a.h", "auto a = QObject::tr(\"hello\");", "no words for people");
    row("singleton in core", "core/base/a.h", "static Thing &instance();", "no singletons");
    const char *service = "a service is a constructor argument";
    row("findChild in core", "core/client/net/b.h", "store.findChild<Thing *>();", service);
    row("service found in ui", "ui/keys/page/v.h", "top->findChild<OpenTabs *>();", service);
    row("services found in app", "app/main.cpp", "session.findChildren<const TimelineStore *>();", service);
    row("nested loop", "ui/keys/page/v.h", "QEventLoop loop;", "no nested event loops");
    row("processEvents", "app/main.cpp", "QCoreApplication::processEvents();", "no nested event loops");
    row("sleep", "core/client/net/b.h", "QThread::msleep(5);", "no sleeping");
    const char *tooltip = "the text of a tooltip comes from plainToolTip()";
    row("tooltip", "ui/keys/page/v.h", "label->setToolTip(name);", tooltip);
    row("tooltip with an argument", "ui/keys/page/v.h", "label->setToolTip(tr(\"%1\").arg(name));", tooltip);
    row("tooltip of a column", "ui/keys/page/v.h", "row->setToolTip(0, name);", tooltip);
    row("tooltip of a tab", "app/main.cpp", "tabs->setTabToolTip(0, name);", tooltip);
    row("tooltip of a model", "ui/keys/page/v.h", "case Qt::ToolTipRole: return name;", tooltip);
    row("tooltip at once", "ui/keys/page/v.h", "QToolTip::showText(place, name);", tooltip);
    row("label", "ui/keys/page/v.h", "new QLabel(name, this);", "plainLabel()");
    row("page with its own column", "ui/keys/page/v.h",
        "newColumn(this)->addWidget(new FrameRow(FrameRow::Kind::Head, this));", "framePage()");
    row("message box", "ui/keys/page/v.h", "new QMessageBox(this);", "ask()");
    row("input dialog", "app/main.cpp", "QInputDialog::getText(this, a, b);", "ask()");
    row("core links GUI", "core/client/net/CMakeLists.txt",
        "target_link_libraries(etcdscope_core_client_net PRIVATE Qt6::Gui)", "core does not link Qt6::Gui");
    row("links backwards", "core/base/CMakeLists.txt",
        "target_link_libraries(etcdscope_core_base PRIVATE etcdscope_core_client_net)",
        "core/base may not know core/client/net");
    row("uses backwards", "core/keys/index/CMakeLists.txt",
        "etcdscope_module(SOURCES k.h USES core/base ui/keys/page)",
        "core/keys/index may not know ui/keys/page");
    row("links protobuf", "ui/keys/page/CMakeLists.txt",
        "target_link_libraries(etcdscope_ui_keys_page PRIVATE etcdscope_proto)",
        "ui/keys/page may not link protobuf");
}

void TestLayers::breachIsFound()
{
    QFETCH(QString, file);
    QFETCH(QString, added);
    QFETCH(QString, breach);
    Files files = cleanTree();
    files[QStringLiteral("ui/window/requests/l.h")] = QStringLiteral("#include \"ui/window/frame/m.h\"\n");
    files[QStringLiteral("ui/window/requests/CMakeLists.txt")] =
        QStringLiteral("etcdscope_module(SOURCES l.h USES ui/window/frame)");
    files[QStringLiteral("ui/keys/page/parts/p.h")] = QStringLiteral("#include \"ui/keys/page/v.h\"\n");
    files[QStringLiteral("core/connections/session/s.h")] =
        QStringLiteral("#include \"core/client/rpc/r.h\"\n");
    files[QStringLiteral("core/client/rpc/r.h")] = QStringLiteral("#include \"core/base/a.h\"\n");
    files[QStringLiteral("core/client/v3/p.h")] = QStringLiteral("#include \"rpc.pb.h\"\n");
    files[file] += added + QLatin1Char('\n');
    const QTemporaryDir root;
    QVERIFY(write(root, files));
    const QStringList breaches = layerBreaches(root.path());
    const QStringList found = breaches.filter(breach);
    QVERIFY2(!found.isEmpty(), qPrintable(breaches.join(QLatin1Char('\n'))));
}

void TestLayers::commentsAndStringsAreNotCode()
{
    const SourceText source(QStringLiteral("#include \"a/b.h\" // no tr(\n"
                                           "/* #include \"c.h\"\n#include <d.h> */\n"
                                           "  # include <e>\n"
                                           "auto s = \"tr( \\\" // \"; auto c = '\"'; keep();\n"
                                           "auto r = R\"x(processEvents( \" )x\"; kept();\n"));
    QCOMPARE(source.includes, QStringList({QStringLiteral("a/b.h"), QStringLiteral("e")}));
    for (const char *gone : {"tr(", "processEvents", "c.h", "d.h"})
        QVERIFY2(!source.code.contains(QLatin1String(gone)), gone);
    QVERIFY(source.code.contains(QLatin1String("keep();")));
    QVERIFY(source.code.contains(QLatin1String("kept();")));
}

void TestLayers::eachClassHasOneSource()
{
    const QStringList spread = spreadClasses(QStringLiteral(PROJECT_ROOT));
    QVERIFY2(spread.isEmpty(), qPrintable(QLatin1Char('\n') + spread.join(QLatin1Char('\n'))));
}

void TestLayers::spreadClassIsFound_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("code");
    QTest::addColumn<bool>("isSpread");
    const auto row = [](const char *name, const char *file, const char *code, bool isSpread) {
        QTest::newRow(name) << QString::fromLatin1(file) << QString::fromLatin1(code) << isSpread;
    };
    row("method", "ui/more.cpp", "const QList<int> &Page::rows() const\n{\n}", true);
    row("constructor", "ui/more.cpp", "Page::Page(int rows)\n{\n}", true);
    row("destructor", "ui/more.cpp", "Page::~Page() = default;", true);
    row("operator", "ui/more.cpp", "bool Page::operator==(const Page &) const = default;", true);
    row("call", "ui/more.cpp", "void f()\n{\n    Page::open();\n}\nconst int rows = Page::count();", false);
    row("return type", "ui/more.cpp", "Page::Kind kindOf(int row)\n{\n}", false);
    row("nested class", "ui/more.cpp", "void Page::Row::paint()\n{\n}", false);
    row("comment", "ui/more.cpp", "/*\nvoid Page::close()\n*/", false);
    row("table", "ui/more.cpp", "QString FindingText::advice()\n{\n}", false);
    row("platform", "ui/pagewindows.cpp", "void Page::close()\n{\n}", false);
    row("named like a platform", "ui/morewindows.cpp", "void Page::close()\n{\n}", true);
}

void TestLayers::spreadClassIsFound()
{
    QFETCH(QString, file);
    QFETCH(QString, code);
    QFETCH(bool, isSpread);
    const QTemporaryDir root;
    const QString first = QStringLiteral("void Page::open()\n{\n}\nQString FindingText::title()\n{\n}\n");
    QVERIFY(write(root, {{QStringLiteral("ui/page.cpp"), first}, {file, code}}));
    QCOMPARE(spreadClasses(root.path()),
             isSpread ? QStringList{QStringLiteral("Page: %1, ui/page.cpp").arg(file)} : QStringList());
}

ETCDSCOPE_TEST_MAIN(TestLayers, QCoreApplication)
#include "tst_layers.moc"
