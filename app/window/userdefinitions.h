// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitionfiles.h"
#include "core/base/call.h"

#include <QObject>
#include <QStringList>

#include <optional>

namespace etcdscope {

class MainWindow;
class Session;

/// Gives the app definitions to all sessions. Reads the user's files at the start, and again if they have
/// changed when the program becomes active. A bad file is reported once, in the session in front.
class UserDefinitions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UserDefinitions)

public:
    /// `window` owns this object.
    UserDefinitions(MainWindow &window, QString folder);

    /// Call it before the session is shown, so that no secret is.
    void follow(Session &session);

private:
    void read();
    void take(const DefinitionFiles &files);
    void give(Session &session);
    void report();

    MainWindow &m_window;
    const QString m_folder;
    QStringList m_stamps; // of the files that were read
    std::optional<DefinitionFiles> m_files;
    QList<DefinitionError> m_reported;
    Call<void> m_reading;
};

} // namespace etcdscope
