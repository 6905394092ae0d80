// SPDX-License-Identifier: Apache-2.0
#include "app/snapshotopener.h"

#include "core/session/session.h"
#include "core/snapshot/snapshotopening.h"
#include "ui/values/valuefiles.h"
#include "ui/window/mainwindow.h"
#include "ui/window/startpage.h"

#include <QDir>
#include <QFileInfo>

#include <chrono>

namespace etcdscope {

namespace {

constexpr std::chrono::milliseconds timeWithoutProgress(400);
constexpr std::chrono::milliseconds progressInterval(100);

/// The database of every member is called "db", so the name of its data folder is added.
QString snapshotName(const QString &path)
{
    const QLatin1String ofMember("/member/snap/db");
    const QString folder =
        path.endsWith(ofMember) ? QFileInfo(path.chopped(ofMember.size())).fileName() : QString();
    return folder.isEmpty() ? QFileInfo(path).fileName() : folder + QLatin1String("/db");
}

QString faultSentence(const SnapshotFault &fault, const QString &name)
{
    switch (fault.kind) {
    case SnapshotFault::Kind::Missing:
        return SnapshotOpener::tr("The file %1 does not exist.").arg(name);
    case SnapshotFault::Kind::Unreadable:
        return SnapshotOpener::tr("%1 cannot be read: %2.").arg(name, fault.detail);
    case SnapshotFault::Kind::NotAFile:
        return SnapshotOpener::tr("%1 is not a file. In the data folder of a member, choose member/snap/db.")
            .arg(name);
    case SnapshotFault::Kind::Locked:
        return SnapshotOpener::tr(
                   "A running etcd has locked %1. Stop that member, or save a snapshot of it and open that.")
            .arg(name);
    case SnapshotFault::Kind::NoDatabase:
        return SnapshotOpener::tr("%1 is not a snapshot of etcd 3. If it is compressed, unpack it first.")
            .arg(name);
    case SnapshotFault::Kind::NotOfEtcd:
        return SnapshotOpener::tr("%1 is a bbolt database, but not one of etcd.").arg(name);
    case SnapshotFault::Kind::Truncated:
        return SnapshotOpener::tr("%1 is incomplete: the end of the file is missing.").arg(name);
    case SnapshotFault::Kind::Changed:
        return SnapshotOpener::tr("%1 changed while it was read. Open it again when it is complete.")
            .arg(name);
    case SnapshotFault::Kind::Damaged:
    case SnapshotFault::Kind::Cancelled: // nobody waits for a cancelled opening
        break;
    }
    return SnapshotOpener::tr("%1 is damaged and cannot be opened.").arg(name);
}

} // namespace

SnapshotOpener::SnapshotOpener(MainWindow &window)
    : m_window(window)
{
    connect(&m_progress, &QTimer::timeout, this, &SnapshotOpener::showProgress);
}

SnapshotOpener::~SnapshotOpener() = default;

void SnapshotOpener::ask()
{
    askForFile(&m_window, tr("Open Snapshot"), {}, [self = QPointer(this)](const QString &path) {
        if (self)
            self->open(path);
    });
}

void SnapshotOpener::open(const QString &path)
{
    stop();
    const QString whole = QDir::cleanPath(QFileInfo(path).absoluteFilePath());
    m_name = snapshotName(whole);
    m_opening = std::make_unique<SnapshotOpening>(whole);
    connect(m_opening.get(), &SnapshotOpening::finished, this, &SnapshotOpener::finish);
    m_progress.start(timeWithoutProgress);
}

void SnapshotOpener::showProgress()
{
    if (!m_page) {
        m_page = m_window.showStartPage();
        connect(m_page, &StartPage::snapshotCancelled, this, &SnapshotOpener::stop);
        connect(m_page, &QObject::destroyed, this, [this] {
            m_page.clear(); // only its QWidget is left
            stop();
        });
        m_progress.start(progressInterval);
    }
    m_page->setSnapshotReading(m_name, m_opening->progress());
}

void SnapshotOpener::stop()
{
    m_progress.stop();
    m_opening.reset();
    if (m_page) {
        m_page->disconnect(this);
        m_page->setSnapshotReading({});
    }
    m_page.clear();
}

void SnapshotOpener::finish()
{
    const std::unique_ptr<SnapshotOpening> opening = std::move(m_opening);
    stop();
    if (const std::optional<SnapshotFault> &fault = opening->fault())
        return emit failed(faultSentence(*fault, m_name), fault->detail);
    auto session =
        std::make_unique<Session>(SessionSettings{.name = m_name, .endpoints = {}}, opening->services());
    emit ready(session);
}

} // namespace etcdscope
