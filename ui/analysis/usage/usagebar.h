// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/usage/usagesentences.h"

#include <QList>
#include <QRect>
#include <QString>
#include <QWidget>

#include <vector>

namespace etcdscope {

/// A stacked bar that shows the parts of a database file, with a legend below that wraps.
class UsageBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageBar)

public:
    [[nodiscard]] static QColor colourOf(UsagePart part);

    explicit UsageBar(QWidget *parent);

    /// The whole bar stands for `quota`, in bytes. If that is 0, or the report is partial, the parts fill it.
    void setReport(const UsageReport &report, qint64 quota);

    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override { return {200, heightForWidth(width())}; }

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    struct Part
    {
        UsagePart kind = UsagePart::Current;
        qint64 bytes = 0;
        QString name = {};
        QString size = {};
        QString explanation = {};

        friend bool operator==(const Part &, const Part &) = default;
    };

    [[nodiscard]] QRect barRect() const;
    [[nodiscard]] QList<QRect> partRects() const;
    [[nodiscard]] QList<QRect> legendRects(int width) const;
    [[nodiscard]] QRect mirrored(const QRect &place) const;
    void paintPart(QPainter &painter, const QRect &place, UsagePart part) const;

    std::vector<Part> m_parts;
    qint64 m_whole = 0; ///< the bytes that the whole bar stands for
};

} // namespace etcdscope
