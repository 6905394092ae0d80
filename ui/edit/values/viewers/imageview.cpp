// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewers/imageview.h"

#include "core/base/async/onworker.h"
#include "core/values/content/viewers/imageheader.h"
#include "ui/text/format.h"
#include "ui/widgets/style/palette.h"

#include <QBrush>
#include <QBuffer>
#include <QByteArray>
#include <QColor>
#include <QIODevice>
#include <QImage>
#include <QImageReader>
#include <QLabel>
#include <QPainter>
#include <QPalette>
#include <QRect>
#include <QSize>
#include <QSizePolicy>
#include <QString>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int imageMargin = 16;

struct DecodedImage
{
    QImage image = {};
    QString caption = {};
};

DecodedImage decodeImage(const QByteArray &bytes)
{
    const ImageHeader header = imageHeader(bytes).value_or(ImageHeader());
    const QString format = QString::fromLatin1(header.format);
    QBuffer buffer;
    buffer.setData(bytes);
    buffer.open(QIODevice::ReadOnly);
    // Name the format, so that no other Qt image plugin parses these untrusted bytes.
    QImageReader reader(&buffer, header.format.toLower());
    reader.setAutoDetectImageFormat(false);
    reader.setAutoTransform(true);
    if (!QImageReader::supportedImageFormats().contains(header.format.toLower()))
        return {
            {},
            ImageView::tr("%1 images cannot be shown, because Qt's plugin for them is missing.").arg(format)};
    // The frames of a GIF can be larger than its header says.
    const QSize size = reader.size().expandedTo(header.size);
    const auto sizeText = [](const QSize &pixels) {
        return ImageView::tr("%1 × %2 pixels")
            .arg(formatNumber(pixels.width()), formatNumber(pixels.height()));
    };
    if (!size.isEmpty() && qint64(size.width()) * size.height() > ImageView::maxPixels)
        return {{},
                ImageView::tr("This image is too large to show: %1. The limit is %2 megapixels.")
                    .arg(sizeText(size), formatNumber(ImageView::maxPixels / 1'000'000))};
    const int frames = reader.imageCount();
    QImage image = reader.size().isEmpty() ? QImage() : reader.read();
    if (image.isNull())
        return {{}, ImageView::tr("This %1 image is corrupt or incomplete.").arg(format)};
    const QString caption =
        frames > 1 ? ImageView::tr("%1 · frame 1 of %2").arg(sizeText(image.size()), formatNumber(frames))
                   : sizeText(image.size());
    // Scale a large image down once, so that painting takes only a few milliseconds.
    constexpr QSize largest(2'048, 2'048);
    if (image.size().boundedTo(largest) != image.size())
        image = image.scaled(image.size().scaled(largest, Qt::KeepAspectRatio).expandedTo({1, 1}),
                             Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
    return {image.convertToFormat(QImage::Format_ARGB32_Premultiplied), caption};
}

QBrush checkerboard(const QPalette &palette)
{
    constexpr int side = 8;
    QImage tile(2 * side, 2 * side, QImage::Format_RGB32);
    tile.fill(palette.color(QPalette::Base));
    const QColor darker = blended(palette.color(QPalette::Base), palette.color(QPalette::Text), 0.12);
    QPainter painter(&tile);
    painter.fillRect(0, 0, side, side, darker);
    painter.fillRect(side, side, side, side, darker);
    painter.end();
    return {tile};
}

} // namespace

ImageView::ImageView(QWidget *parent)
    : QLabel(parent)
{
    setAccessibleName(tr("Value as image"));
    setTextFormat(Qt::PlainText);
    setAlignment(Qt::AlignCenter);
    setWordWrap(true);
    setMargin(imageMargin);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setBackgroundRole(QPalette::Base);
    setForegroundRole(QPalette::PlaceholderText);
    setAutoFillBackground(true);
}

void ImageView::decodeAndShow(const QByteArray &bytes)
{
    showImage({}, {});
    m_decoding = onWorker(
        this, [bytes] { return decodeImage(bytes); },
        [this](const DecodedImage &decoded) { showImage(decoded.image, decoded.caption); });
}

void ImageView::showImage(const QImage &image, const QString &caption)
{
    m_image = image;
    setText(caption);
    setAccessibleDescription(caption);
    update();
}

void ImageView::paintEvent(QPaintEvent *event)
{
    if (m_image.isNull())
        QLabel::paintEvent(event);
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::Highlight));
    if (hasFocus())
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    const QRect room =
        rect().adjusted(imageMargin, imageMargin, -imageMargin, -2 * imageMargin - fontMetrics().height());
    if (m_image.isNull() || room.isEmpty())
        return;
    // Enlarge a small image by a whole factor to at most 128 pixels, without smoothing.
    constexpr int smallest = 128;
    const int factor = std::max(1, smallest / std::max(m_image.width(), m_image.height()));
    const QSize wanted = m_image.size() * factor;
    QRect place({}, wanted.scaled(wanted.boundedTo(room.size()), Qt::KeepAspectRatio).expandedTo({1, 1}));
    place.moveCenter(room.center());
    painter.setBrushOrigin(place.topLeft());
    painter.fillRect(place, checkerboard(palette()));
    painter.setRenderHint(QPainter::SmoothPixmapTransform, factor == 1);
    painter.drawImage(place, m_image);
    painter.setPen(palette().color(foregroundRole()));
    painter.drawText(rect().adjusted(0, place.bottom() + imageMargin, 0, 0), Qt::AlignHCenter | Qt::AlignTop,
                     text());
}

} // namespace etcdscope
