// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QByteArray>
#include <QImage>
#include <QLabel>
#include <QString>

class QPaintEvent;

namespace etcdscope {

/// Shows an image above a caption with its size. A large image is shrunk to fit; of an animation, only the
/// first frame is shown. A worker decodes it.
class ImageView final : public QLabel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ImageView)

public:
    /// A larger image is not decoded, because a header of a few bytes can claim a huge size.
    static constexpr qint64 maxPixels = 25'000'000;

    explicit ImageView(QWidget *parent = nullptr);

    /// Drops the former image at once. If the new one cannot be shown, the caption says why.
    void decodeAndShow(const QByteArray &bytes);
    /// Null until it is decoded. Its longer side is at most 2,048 pixels.
    [[nodiscard]] const QImage &image() const { return m_image; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void showImage(const QImage &image, const QString &caption);

    QImage m_image;
    Call<void> m_decoding;
};

} // namespace etcdscope
