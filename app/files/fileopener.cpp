// SPDX-License-Identifier: Apache-2.0
#include "app/files/fileopener.h"

#include "app/files/filereopener.h"
#include "app/files/logtab.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/analysis/logs/logfile.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/base/async/onworker.h"
#include "core/client/snapshot/newestkeys.h"
#include "core/connections/session/session.h"
#include "core/transfer/import/importchoice.h"
#include "ui/analysis/timeline/logbar.h"
#include "ui/connections/connections.h"
#include "ui/connections/importdialog.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/snapshotfaultsentence.h"
#include "ui/watch/watchworkspace.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/window/frame/decryptionaction.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/transferrequest.h"
#include "ui/workspace/workspace.h"

#include <QClipboard>
#include <QDir>
#include <QDropEvent>
#include <QFileInfo>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMimeData>
#include <QUrl>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::chrono::milliseconds timeWithoutProgress(200);
constexpr std::chrono::milliseconds progressInterval(100);
constexpr qint64 largeFileBytes = qint64(32) * 1024 * 1024;

QString whyNotOpened(const RecognisedFile &file, const QString &name)
{
    using enum RecognisedFile::Kind;
    switch (file.kind) {
    case Snapshot:
    case DataDirectory:
    case Keys:
    case KeyFolder:
    case Recording:
    case ServerLog:
    case Connections:
        return {};
    case EncryptionConfiguration:
        return FileOpener::tr(
                   "%1 is an EncryptionConfiguration. Open the cluster or snapshot first, then this file.")
            .arg(name);
    case Packed:
        if (!file.detail.isEmpty())
            return FileOpener::tr("%1 is compressed with %2, which is not supported. Extract it first.",
                                  "a file, xz or gzip + gzip")
                .arg(name, file.detail);
        return FileOpener::tr("%1 is compressed, and no snapshot or file of keys was found in it. Unpack it, "
                              "and open what is in it.")
            .arg(name);
    case Script:
        return FileOpener::tr("%1 is an export as a script, which cannot be imported. Run it in a shell.")
            .arg(name);
    case PlainOutput:
        return importFaultText({.cause = ImportFault::Cause::PlainOutput});
    case WriteAheadLog:
        return FileOpener::tr("%1 is a WAL segment outside a data directory. Put it with the other segments "
                              "into a member/wal folder, and open member.")
            .arg(name);
    case Certificate:
        return FileOpener::tr("%1 is a certificate or a key. Choose it on the TLS page of a connection.")
            .arg(name);
    case OtherFolder:
        return FileOpener::tr("%1 has WAL segments, but is not a data directory. Put them into a member/wal "
                              "folder, and open member.")
            .arg(name);
    case Missing:
        return faultSentence({SnapshotFault::Kind::Missing}, name);
    case Unreadable:
        return faultSentence({SnapshotFault::Kind::Unreadable, file.detail}, name);
    case Unknown:
        break;
    }
    return FileOpener::tr("%1 is not a snapshot, a recording, an etcd log, or a file of keys or connections.")
        .arg(name);
}

bool hasLogInClipboard()
{
    const QMimeData *const data = QGuiApplication::clipboard()->mimeData();
    return data && isLogOfEtcd({.text = data->data(QStringLiteral("text/plain"))});
}

QString waitingSentence(RecognisedFile::Kind kind)
{
    if (kind == RecognisedFile::Kind::Keys)
        return FileOpener::tr("%1 is a file of keys. Open a cluster to preview the import.");
    if (kind == RecognisedFile::Kind::KeyFolder)
        return FileOpener::tr(
            "%1 is not an etcd data directory. Open a cluster to preview importing its files as keys.");
    return FileOpener::tr(
        "%1 is a watch recording. Open any cluster or the playground to replay it; nothing is written.");
}

} // namespace

FileOpener::FileOpener(MainWindow &window, Connections &connections)
    : m_window(window)
    , m_connections(connections)
{
    window.setAcceptDrops(true);
    window.installEventFilter(this);
    connect(&window, &MainWindow::fileRequested, this, [this] { showFileDialog(false); });
    connect(&window, &MainWindow::startPageMade, this, [this](StartPage *page) {
        page->installKeyFilter(*this);
        connect(page, &StartPage::folderRequested, this, [this] { showFileDialog(true); });
        connect(page, &StartPage::fileCancelled, this, &FileOpener::stop);
    });
    connect(&window.openTabs(), &OpenTabs::openPathInTabRequested, this, &FileOpener::openSnapshot);
    const QAction *const folder =
        window.actions().add(&window, {.id = "file.openFolder",
                                       .text = tr("Open &Data Directory…"),
                                       .group = QCoreApplication::translate("etcdscope::MainWindow", "File"),
                                       .section = MenuSection::OpenFile});
    connect(folder, &QAction::triggered, this, [this] { showFileDialog(true); });
    const QAction *const paste =
        window.actions().add(&window, {.id = "file.pasteLog",
                                       .text = tr("Paste etcd &Log"),
                                       .group = QCoreApplication::translate("etcdscope::MainWindow", "File"),
                                       .section = MenuSection::OpenFile});
    connect(paste, &QAction::triggered, this, &FileOpener::pasteLog);
    connect(&m_progress, &QTimer::timeout, this, &FileOpener::showProgress);
    connect(&window, &MainWindow::tabsChanged, this, &FileOpener::openWaitingFile, Qt::QueuedConnection);
}

FileOpener::~FileOpener() = default;

bool FileOpener::eventFilter(QObject *watched, QEvent *event)
{
    // An etcd log that is pasted on the start page opens as a log, and does not go into the address field.
    if (watched != &m_window && event->type() == QEvent::KeyPress &&
        static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste) && hasLogInClipboard()) {
        pasteLog();
        return true;
    }
    if (watched != &m_window || (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop))
        return false;
    auto *const drop = static_cast<QDropEvent *>(event);
    const QList<QUrl> urls = drop->mimeData()->urls();
    if (urls.isEmpty() || !std::ranges::all_of(urls, &QUrl::isLocalFile))
        return false;
    drop->setDropAction(Qt::CopyAction); // after a move, a file manager would delete the file
    drop->accept();
    if (event->type() == QEvent::Drop) {
        QStringList paths;
        for (const QUrl &url : urls)
            paths += url.toLocalFile();
        openAll(paths);
    }
    return true;
}

void FileOpener::showFileDialog(bool forFolder)
{
    QFileDialog *const dialog =
        newFileDialog(&m_window, forFolder ? tr("Open Folder") : tr("Open File"),
                      forFolder ? QFileDialog::Directory : QFileDialog::ExistingFiles);
    dialog->setObjectName(QStringLiteral("fileDialog"));
    dialog->setOption(QFileDialog::ShowDirsOnly, forFolder);
    connect(dialog, &QFileDialog::fileSelected, this, &FileOpener::open);
    connect(dialog, &QFileDialog::filesSelected, this, [this](const QStringList &paths) {
        if (paths.size() > 1) // fileSelected has already handled a single file
            openAll(paths);
    });
    dialog->open();
}

void FileOpener::beginOpening(const QString &path)
{
    stop();
    m_path = QDir::cleanPath(QFileInfo(path).absoluteFilePath());
    m_name = nameOfFile(m_path);
    m_progress.start(timeWithoutProgress);
}

void FileOpener::open(const QString &path)
{
    beginOpening(path);
    m_recognising = onWorker(
        this, [whole = m_path] { return recogniseFile(whole); },
        [this](const RecognisedFile &file) { openRecognisedFile(file); });
    showProgressAtStart();
}

void FileOpener::openAll(const QStringList &paths)
{
    if (paths.size() == 1)
        return open(paths.first());
    beginOpening(paths.first());
    m_recognising = onWorker(
        this,
        [paths] {
            QList<RecognisedFile> files;
            for (const QString &path : paths)
                files += recogniseFile(QDir::cleanPath(QFileInfo(path).absoluteFilePath()));
            return files;
        },
        [this](const QList<RecognisedFile> &files) { openLogs(files); });
}

void FileOpener::openSnapshot(const QString &path)
{
    beginOpening(path);
    readSnapshot({.kind = RecognisedFile::Kind::Snapshot, .path = m_path, .size = QFileInfo(m_path).size()});
    showProgressAtStart();
}

/// At startup, shows the start page with the progress of a large file before the window appears. Creating
/// that page later, in a visible window, would stall the UI.
void FileOpener::showProgressAtStart()
{
    if (const QFileInfo file(m_path);
        !m_window.isVisible() && (file.isDir() || file.size() >= largeFileBytes))
        showProgress();
}

void FileOpener::openRecognisedFile(const RecognisedFile &file)
{
    using Kind = RecognisedFile::Kind;
    if (file.kind == Kind::Snapshot || file.kind == Kind::DataDirectory || file.kind == Kind::Packed)
        return readSnapshot(file);
    if (file.kind == Kind::ServerLog)
        return openLogs({file});
    stop();
    if (SessionView *const view = m_window.currentSession();
        view && file.kind == Kind::EncryptionConfiguration && view->decryption().useFile(file.path))
        return emit fileShownWithoutSession();
    if (const QString why = whyNotOpened(file, m_name); !why.isEmpty())
        return emit failed(why, {});
    if (file.kind == Kind::Connections) {
        m_window.showStartPage();
        m_connections.import(&m_window)->takePath(file.path);
    } else {
        m_file = file;
        if (SessionView *const view = m_window.currentSession(); !view || view->session().snapshot())
            m_window.showStartPage();
        emit opened(m_path, file);
        m_isWaiting = true;
        openWaitingFile();
    }
    emit fileShownWithoutSession();
}

/// Opens etcd logs in a timeline. Unrecognized files may be among them, as they may be empty or damaged logs.
void FileOpener::openLogs(const QList<RecognisedFile> &files)
{
    using enum RecognisedFile::Kind;
    stop();
    const auto mayBeLog = [](const RecognisedFile &file) {
        return file.kind == ServerLog || file.kind == Unknown || file.kind == Packed ||
               file.kind == Unreadable;
    };
    if (std::ranges::count(files, ServerLog, &RecognisedFile::kind) == 0 ||
        !std::ranges::all_of(files, mayBeLog))
        return emit failed(tr("Only etcd logs can be opened together. Open other files one at a time."), {});
    QStringList paths;
    for (const RecognisedFile &file : files) {
        paths += file.path;
        if (file.kind == ServerLog)
            emit opened(file.path, file);
    }
    addToTimeline([&paths](LogSet &logs) {
        logs.addFiles(paths);
        return QString();
    });
}

void FileOpener::pasteLog()
{
    addToTimeline(&LogBar::pasteInto);
}

void FileOpener::addToTimeline(const std::function<QString(LogSet &)> &add)
{
    QString refusal;
    SessionView *const view = m_window.currentSession();
    if (Workspace *const cluster = view ? view->workspace("cluster") : nullptr;
        cluster && !view->session().snapshot() && view->session().monitor()) {
        TimelineRecorder *const recorder = view->observers().recorder();
        view->showWorkspace("cluster");
        cluster->showItem(ToCluster{ToCluster::Task::Timeline});
        refusal = add(recorder->logs());
    } else if (auto *const inFront = qobject_cast<LogTab *>(m_window.currentTab())) {
        refusal = add(inFront->logs());
    } else {
        auto tab = std::make_unique<LogTab>(m_window.openTabs(), m_window.actions());
        refusal = add(tab->logs());
        if (refusal.isEmpty())
            m_window.addPage(tab.release(), tr("Logs", "the tab of logs without a cluster"));
    }
    if (refusal.isEmpty())
        emit fileShownWithoutSession();
    else
        emit failed(refusal, {});
}

void FileOpener::readSnapshot(const RecognisedFile &file)
{
    m_file = file;
    m_name = nameOfFile(file.path);
    if (file.kind == RecognisedFile::Kind::Snapshot) // a data directory's WAL may delete those keys
        m_readingFirstKeys = onWorker(
            this, [path = file.path] { return newestKeysOfSnapshot(path); },
            [this](const QByteArrayList &keys) { showFirstKeys(keys); });
    m_opening = std::make_unique<SnapshotOpening>(file.path, RecoveryChoice{.salvages = true});
    connect(m_opening.get(), &SnapshotOpening::finished, this, &FileOpener::finishSnapshot);
}

void FileOpener::showFirstKeys(const QByteArrayList &keys)
{
    m_firstKeys = keys;
    if (m_page)
        showProgress();
}

void FileOpener::finishSnapshot()
{
    m_readingFirstKeys.cancel();
    const std::unique_ptr<SnapshotOpening> opening = std::move(m_opening);
    const std::optional<SnapshotFault> &fault = opening->fault();
    fault ? stop() : m_progress.stop(); // on success, the progress shows until the tab appears
    // The compressed file is intact but holds no snapshot, so say that its contents are not recognised.
    if (fault && m_file.kind == RecognisedFile::Kind::Packed &&
        (fault->kind == SnapshotFault::Kind::NoneInside || fault->kind == SnapshotFault::Kind::NoDatabase))
        return emit failed(whyNotOpened(m_file, m_name), {});
    if (fault)
        return emit failed(faultSentence(*fault, m_name), fault->detail);
    if (const std::shared_ptr<const MemberFiles> &member = opening->member()) {
        if (m_file.kind == RecognisedFile::Kind::DataDirectory || QFileInfo(m_file.path).isDir())
            m_file.size = member->databaseBytes + member->log->facts().bytes;
        m_file.kind = RecognisedFile::Kind::DataDirectory;
    }
    std::unique_ptr<Session> session = sessionOfFiles(*opening, m_name);
    emit snapshotSessionCreated(session);
    emit opened(m_path, m_file);
}

void FileOpener::showProgress()
{
    if (!m_page) {
        m_page = m_window.showStartPage();
        connect(m_page, &QObject::destroyed, &m_progress, [this] {
            m_page.clear(); // stop() must not use the half-destroyed page
            stop();
        });
        m_progress.start(progressInterval);
    }
    m_page->setFileReading(m_name, m_opening ? m_opening->progress() : 0,
                           m_opening && m_opening->isUnpacking());
    if (!m_firstKeys.isEmpty())
        m_page->setFirstKeys(std::exchange(m_firstKeys, {}));
}

/// Opens the pending file of keys or recording in the current tab, once that tab has a cluster.
void FileOpener::openWaitingFile()
{
    if (!m_isWaiting)
        return;
    disconnect(m_workspaceAdded);
    if (SessionView *const view = m_window.currentSession(); view && !view->session().snapshot()) {
        if (openFileInTab(*view))
            return stop();
        m_workspaceAdded = connect(view, &SessionView::actionsChanged, this, &FileOpener::openWaitingFile,
                                   Qt::QueuedConnection);
    }
    StartPage *const page = m_window.startPage();
    if (!page || std::exchange(m_page, page) == page)
        return;
    page->setFileWaiting(waitingSentence(m_file.kind).arg(m_name));
}

bool FileOpener::openFileInTab(SessionView &view) const
{
    const QByteArray id = m_file.kind == RecognisedFile::Kind::Recording ? "watch" : "transfer";
    Workspace *const workspace = view.workspace(id);
    if (!workspace)
        return false;
    view.showWorkspace(id);
    if (auto *const watch = qobject_cast<WatchWorkspace *>(workspace)) {
        watch->replay(m_file.path, 0);
    } else {
        const ImportRequest request{.file = m_file.path};
        workspace->showItem(ToTransfer{std::make_shared<TransferRequest>(request)});
    }
    return true;
}

void FileOpener::stop()
{
    m_progress.stop();
    m_isWaiting = false;
    disconnect(m_workspaceAdded);
    m_recognising.cancel();
    m_readingFirstKeys.cancel();
    m_firstKeys.clear();
    m_opening.reset();
    if (m_page) {
        m_page->disconnect(&m_progress);
        m_page->setFileReading({});
        m_page->setFirstKeys({});
        m_page->setFileWaiting({});
    }
    m_page.clear();
}

} // namespace etcdscope
