// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/versionslider.h"

#include "ui/text/format.h"
#include "ui/widgets/palette.h"

#include <QLineF>
#include <QList>
#include <QPaintEvent>
#include <QPainter>
#include <QPen>
#include <QRectF>

#include <algorithm>

namespace etcdscope {

VersionSlider::VersionSlider(const std::vector<KeyVersion> &versions, QWidget *parent)
    : TimeSlider(2, parent)
    , m_versions(versions)
{
    setObjectName(QStringLiteral("versionSlider"));
    setAccessibleName(tr("Version"));
}

void VersionSlider::setOldest(qint64 oldest)
{
    m_oldest = oldest;
    update();
}

QString VersionSlider::nameOf(const KeyVersion &version)
{
    if (version.source == KeyVersion::Source::Gone)
        return tr("%1 unavailable").arg(formatNumber(version.version));
    if (version.isVoid)
        return tr("no effect");
    if (version.isInDoubt)
        return version.isDeletion ? tr("deleted?") : tr("written?");
    if (version.source == KeyVersion::Source::Log && !version.isDeletion)
        return tr("in the WAL");
    return version.isDeletion                              ? tr("deleted")
           : version.source == KeyVersion::Source::Journal ? tr("local copy")
           : version.version == 0                          ? tr("value")
                                  : tr("version %1").arg(formatNumber(version.version));
}

int VersionSlider::shown() const
{
    return std::max(std::min(int(m_versions.size()), width() / (13 * fontMetrics().horizontalAdvance(u'0'))),
                    1);
}

int VersionSlider::valueAt(int x) const
{
    return m_first + int(std::floor(double(x) / step()));
}

void VersionSlider::paintEvent(QPaintEvent *)
{
    using enum KeyVersion::Source;
    QPainter painter(this);
    const int count = int(m_versions.size());
    if (count == 0)
        return paintGround(painter, 0, 0);
    const int neighbours = isSliderDown() || shown() < 3 ? 0 : 1;
    m_first = std::clamp(std::clamp(m_first, value() + neighbours + 1 - shown(), value() - neighbours), 0,
                         count - shown());
    const auto xOf = [this](int place) { return (place - m_first) * step() + step() / 2; };
    const int stored = int(std::ranges::find(m_versions, Store, &KeyVersion::source) - m_versions.begin());
    // Requests that the database lacks come after its compaction.
    const int kept =
        std::min(stored, int(std::ranges::find_if(m_versions,
                                                  [this](const KeyVersion &one) {
                                                      return one.source == Log && one.revision > m_oldest;
                                                  }) -
                             m_versions.begin()));
    paintGround(painter, m_oldest > 1 && kept >= m_first ? std::max(xOf(kept) - step() / 2, 8) : 0, m_oldest);
    painter.setPen(toneText(palette(), Tone::Muted));
    if (const int later = count - m_first - shown(); later > 0)
        painter.drawText(rect().adjusted(8, 2, -8, 0), Qt::AlignTop | Qt::AlignRight,
                         tr("%1 later").arg(formatNumber(later)));
    if (m_first > kept)
        painter.drawText(rect().adjusted(8, 2, -8, 0), Qt::AlignTop | Qt::AlignLeft,
                         tr("%1 earlier").arg(formatNumber(m_first)));
    paintLine(painter, std::max(xOf(0), 0), xOf(value()), std::min(xOf(count - 1), width()));
    painter.setRenderHint(QPainter::Antialiasing);
    for (int place = m_first; place < m_first + shown(); ++place) {
        const KeyVersion &one = m_versions[size_t(place)];
        const bool isNow = place == count - 1 && one.source == Store && !one.isDeletion;
        const QRectF mark(xOf(place) - 5, lineY() - 5, 10, 10);
        painter.setPen(
            QPen(isNow ? accent() : toneText(palette(), one.isDeletion ? Tone::Removed : Tone::Muted), 1.6,
                 one.source == Journal || one.source == Log ? Qt::DotLine : Qt::SolidLine));
        painter.setBrush(isNow ? accent() : palette().base());
        if (one.source == Gone)
            painter.drawLines(
                QList<QLineF>{{mark.topLeft(), mark.bottomRight()}, {mark.bottomLeft(), mark.topRight()}});
        else
            one.isDeletion ? painter.drawRect(mark) : painter.drawEllipse(mark);
        paintLabel(painter, xOf(place), 0, isNow ? tr("now") : nameOf(one), place == value());
        if (one.revision > 0)
            paintLabel(painter, xOf(place), 1, formatNumber(one.revision), false);
    }
    paintHandle(painter, xOf(value()));
}

} // namespace etcdscope
