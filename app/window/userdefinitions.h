// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/definitionfiles.h"
#include "core/base/async/call.h"

#include <QObject>
#include <QStringList>

#include <optional>

namespace etcdscope {

class MainWindow;
class Session;

/// Gives all sessions the definitions of apps that store data in etcd. Reads the user's YAML files of them at
/// startup, and again whenever the program becomes active. A bad file is reported once, in the current tab.
class UserDefinitions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UserDefinitions)

public:
    UserDefinitions(MainWindow &window, QString folder);

    /// Call this before the session is shown, because the definitions decide which values are masked.
    void addSession(Session &session);

private:
    void readChangedFiles();
    void setDefinitionFiles(const DefinitionFiles &files);
    void applyToSession(Session &session);
    void reportBadFiles();

    MainWindow &m_window;
    const QString m_folder;
    QStringList m_stamps; // the names, sizes and times of the files, to detect changes
    std::optional<DefinitionFiles> m_files;
    QList<DefinitionError> m_reported;
    Call<void> m_reading;
};

} // namespace etcdscope
