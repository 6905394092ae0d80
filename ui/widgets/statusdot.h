// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QWidget>

namespace etcdscope {

/// Shows a state as a small coloured shape with words beside it. Each state has its own shape, so that colour
/// is never the only sign.
class StatusDot final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StatusDot)

public:
    /// In rising order of urgency.
    enum class State {
        Live,    ///< filled circle: the data on screen is up to date
        Idle,    ///< ring: nothing is happening
        Working, ///< half-filled circle: connecting or loading
        Stale,   ///< triangle: the data on screen may be old, or the cluster has a problem
        Error,   ///< cross: does not work at all, or not at present
    };

    explicit StatusDot(QWidget *parent = nullptr);

    /// Sets the state and its words, which are also the accessible name. If there is not enough room, the end
    /// of the words is cut off.
    void setState(State state, const QString &text);
    /// Shows this in the place of the words, unless it is empty. The accessible name stays.
    void setShortText(const QString &text);
    /// Leaves the shape out, where another mark stands in its place.
    void setShapeShown(bool isShown);
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const QString &text() const { return m_text; }

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

    /// Paints only the shape, filling `place`.
    static void paintShape(QPainter &painter, const QRectF &place, State state, const QPalette &palette);
    /// The shape as an icon for a row of `view`. On a selected row it stands on a disc, to keep its contrast.
    [[nodiscard]] static QIcon icon(State state, const QWidget &view);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] int shapeSize() const;
    [[nodiscard]] const QString &shownText() const { return m_shortText.isEmpty() ? m_text : m_shortText; }

    State m_state = State::Idle;
    QString m_text;
    QString m_shortText;
    bool m_isShapeShown = true;
};

} // namespace etcdscope
