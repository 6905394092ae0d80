// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keyplaces.h"

#include "core/values/preferences/preferences.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/text/keytext.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QByteArrayList>
#include <QMenu>
#include <QPoint>

#include <utility>

namespace etcdscope {

KeyPlaces::KeyPlaces(Preferences &preferences, QAction &star, QWidget &list)
    : QObject(&list)
    , m_preferences(preferences)
    , m_list(list)
{
    m_stay.setSingleShot(true);
    connect(&m_stay, &QTimer::timeout, this, [this] { m_preferences.noteRecent(m_current); });
    connect(&star, &QAction::toggled, this, [&star](bool isOn) {
        star.setIcon(isOn ? glyphIcon(Glyph::Star, Tone::Warning) : glyphIcon(Glyph::Star));
    });
}

void KeyPlaces::setTarget(const KeyTarget &target)
{
    if (std::exchange(m_current, target.bytes) != target.bytes)
        target.isKey() ? m_stay.start(1'000) : m_stay.stop();
}

void KeyPlaces::showMenu()
{
    auto *const menu = new QMenu(&m_list);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto add = [&](const QByteArrayList &keys, Glyph glyph, const QString &none) {
        if (keys.isEmpty())
            menu->addAction(none)->setEnabled(false);
        for (const QByteArray &key : keys)
            menu->addAction(glyphIcon(glyph), withPlainAmpersands(shortName(key)), this,
                            [this, key] { emit chosen(key); });
    };
    add(m_preferences.favourites(), Glyph::Star, tr("No favorites. Ctrl+D adds one."));
    menu->addSeparator();
    add(m_preferences.recent(), Glyph::Clock, tr("No recent keys."));
    menu->popup(
        m_list.mapToGlobal(QPoint(8, FrameRow::heightOf(FrameRow::Kind::Head, m_list.fontMetrics()))));
}

} // namespace etcdscope
