// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/shell.h"
#include "core/connections/profiles/profile.h"

#include <QString>

class QSettings;

namespace etcdscope {

/// What the user has chosen for the whole program, on the Settings page. A plain value without secrets.
struct ProgramSettings
{
    static constexpr int leastFontSize = 6;
    static constexpr int mostFontSize = 32;

    QString language = {};    ///< "en", "de" or "zh_CN"; empty = that of the desktop
    int scale = 100;          ///< size of everything, in per cent of the desktop's; 100 to 200
    QString fontFamily = {};  ///< of keys and values; empty = the desktop's fixed-width font
    int fontSize = 0;         ///< points; 0 = as the desktop's fixed-width font
    char separator = '/';     ///< for new connections, and for clusters that are opened by their address
    ProxySettings proxy = {}; ///< for TLS connections whose own proxy is of the kind System; it has no user
    bool keepWork = true;     ///< false = no session keeps work on disk, whatever its connection says
    Shell shell = usualShell; ///< of the commands that the user copies
    QString editor = {};      ///< the command of the external editor; empty = the system's text editor

    /// A value that is missing or out of range gets its default.
    [[nodiscard]] static ProgramSettings read(const QSettings &settings);
    void write(QSettings &settings) const;
    /// Whether the two differ in something that the program reads only when it starts.
    [[nodiscard]] bool needsNewStart(const ProgramSettings &other) const;

    bool operator==(const ProgramSettings &) const = default;
};

} // namespace etcdscope
