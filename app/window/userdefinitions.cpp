// SPDX-License-Identifier: Apache-2.0
#include "app/window/userdefinitions.h"

#include "core/apps/definitions/apprules.h"
#include "core/base/async/onworker.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "ui/text/apptexts.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QDateTime>
#include <QDir>
#include <QGuiApplication>

namespace etcdscope {

UserDefinitions::UserDefinitions(MainWindow &window, QString folder)
    : QObject(&window)
    , m_window(window)
    , m_folder(std::move(folder))
{
    connect(qGuiApp, &QGuiApplication::applicationStateChanged, this, [this](Qt::ApplicationState state) {
        if (state == Qt::ApplicationActive)
            readChangedFiles();
    });
    readChangedFiles();
}

void UserDefinitions::readChangedFiles()
{
    const auto work = [folder = m_folder, former = m_stamps] {
        QStringList stamps{folder};
        for (const QFileInfo &file : QDir(folder).entryInfoList({QStringLiteral("*.y*ml")}, QDir::Files))
            stamps << file.fileName() << QString::number(file.size())
                   << QString::number(file.metadataChangeTime().toMSecsSinceEpoch())
                   << QString::number(file.lastModified().toMSecsSinceEpoch());
        return std::pair(stamps,
                         stamps == former ? std::nullopt : std::optional(readDefinitionFiles(folder)));
    };
    m_reading = onWorker(this, work, [this](const auto &found) {
        m_stamps = found.first;
        if (found.second)
            setDefinitionFiles(*found.second);
    });
}

void UserDefinitions::setDefinitionFiles(const DefinitionFiles &files)
{
    m_files = files;
    for (SessionView *const view : m_window.sessions())
        applyToSession(view->session());
    reportBadFiles();
}

void UserDefinitions::addSession(Session &session)
{
    connect(&session, &Session::opened, this, [this, &session] { applyToSession(session); });
    connect(&session, &Session::linkAdded, this, [this, &session] { applyToSession(session); });
    applyToSession(session);
    QMetaObject::invokeMethod(this, &UserDefinitions::reportBadFiles, Qt::QueuedConnection);
}

void UserDefinitions::applyToSession(Session &session)
{
    for (Link *const link : session.links()) {
        if (!m_files) // the worker has not finished, but the definitions are needed now to mask secrets
            m_files = readDefinitionFiles(m_folder);
        AppRules::of(link->keys()).setDefinitions(m_files->definitions);
    }
}

void UserDefinitions::reportBadFiles()
{
    SessionView *const view = m_window.currentSession();
    if (!view || !m_files)
        return;
    const auto topicOf = [](const DefinitionError &error) {
        return QByteArray("app " + error.file.toUtf8());
    };
    const QList<DefinitionError> former = std::exchange(m_reported, m_files->errors);
    for (const DefinitionError &error : former) {
        for (SessionView *const shown :
             m_reported.contains(error) ? QList<SessionView *>() : m_window.sessions())
            shown->messages().dismiss(topicOf(error));
    }
    for (const DefinitionError &error : std::as_const(m_reported)) {
        if (!former.contains(error))
            view->messages().show(topicOf(error), {Severity::Warning, skippedDefinitionText(error)});
    }
}

} // namespace etcdscope
