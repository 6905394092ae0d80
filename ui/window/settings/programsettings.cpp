// SPDX-License-Identifier: Apache-2.0
#include "ui/window/settings/programsettings.h"

#include <QSettings>

namespace etcdscope {

ProgramSettings ProgramSettings::read(const QSettings &settings)
{
    const auto text = [&settings](const char *name) {
        return settings.value(QLatin1String(name)).toString();
    };
    const auto number = [&text](const char *name, int least, int most, int otherwise) {
        bool isNumber = false;
        const int value = text(name).toInt(&isNumber);
        return isNumber && value >= least && value <= most ? value : otherwise;
    };
    using Kind = ProxySettings::Kind;
    return {.language = text("look/language"),
            .scale = number("look/scale", 100, 200, 100),
            .fontFamily = text("look/fontFamily"),
            .fontSize = number("look/fontSize", leastFontSize, mostFontSize, 0),
            .separator = char(number("keys/separator", 0, 255, '/')),
            .proxy = {.kind = Kind(number("proxy/kind", 0, int(Kind::Socks5), int(Kind::System))),
                      .host = text("proxy/host"),
                      .port = number("proxy/port", 0, 65'535, 0),
                      .user = {}},
            .keepWork = text("disk/keepWork") != QLatin1String("false"),
            .shell = Shell(number("commands/shell", 0, int(Shell::PowerShell), int(usualShell))),
            .editor = text("commands/editor")};
}

void ProgramSettings::write(QSettings &settings) const
{
    const auto set = [&settings](const char *name, const QVariant &value) {
        settings.setValue(QLatin1String(name), value);
    };
    set("look/language", language);
    set("look/scale", scale);
    set("look/fontFamily", fontFamily);
    set("look/fontSize", fontSize);
    set("keys/separator", int(uchar(separator)));
    set("proxy/kind", int(proxy.kind));
    set("proxy/host", proxy.host);
    set("proxy/port", proxy.port);
    set("disk/keepWork", keepWork);
    set("commands/shell", int(shell));
    set("commands/editor", editor);
}

bool ProgramSettings::needsNewStart(const ProgramSettings &other) const
{
    return language != other.language || scale != other.scale || fontFamily != other.fontFamily ||
           fontSize != other.fontSize;
}

} // namespace etcdscope
