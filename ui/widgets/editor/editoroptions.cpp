// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/editoroptions.h"

#include "ui/widgets/style/palette.h"

#include <QSettings>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr QLatin1String wordWrapSetting("editor/wordWrap");
constexpr QLatin1String whitespaceSetting("editor/showWhitespace");
constexpr QLatin1String zoomSetting("editor/zoom");
constexpr int minZoom = -4;
constexpr int maxZoom = 20;

} // namespace

EditorOptions &EditorOptions::shared()
{
    static EditorOptions options;
    return options;
}

QFont EditorOptions::font() const
{
    QFont font = monospaceFont();
    const double factor = 1 + m_zoom / 10.0;
    if (font.pixelSize() > 0)
        font.setPixelSize(qRound(font.pixelSize() * factor));
    else
        font.setPointSizeF(font.pointSizeF() * factor);
    return font;
}

void EditorOptions::run(EditorCommand command)
{
    if (command == EditorCommand::WordWrap)
        m_wrapsWords = !m_wrapsWords;
    else if (command == EditorCommand::ShowWhitespace)
        m_showsWhitespace = !m_showsWhitespace;
    else if (command == EditorCommand::ResetZoom)
        m_zoom = 0;
    else
        m_zoom = std::clamp(m_zoom + (command == EditorCommand::ZoomIn ? 1 : -1), minZoom, maxZoom);
    emit changed();
}

void EditorOptions::load(const QSettings &settings)
{
    m_wrapsWords = settings.value(wordWrapSetting).toBool();
    m_showsWhitespace = settings.value(whitespaceSetting).toBool();
    m_zoom = std::clamp(settings.value(zoomSetting).toInt(), minZoom, maxZoom);
    emit changed();
}

void EditorOptions::save(QSettings &settings) const
{
    settings.setValue(wordWrapSetting, m_wrapsWords);
    settings.setValue(whitespaceSetting, m_showsWhitespace);
    settings.setValue(zoomSetting, m_zoom);
}

} // namespace etcdscope
