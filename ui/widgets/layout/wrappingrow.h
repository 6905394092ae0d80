// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHBoxLayout>

namespace etcdscope {

/// A row that wraps onto more lines if its parts do not fit, so that no button is cut off. The last part
/// stays at the end of the last line. The row sets the height of its widget.
class WrappingRow final : public QHBoxLayout
{
public:
    explicit WrappingRow(QWidget *widget)
        : QHBoxLayout(widget)
    {
    }

    /// `single` is the widget's height with one line. `line` is the height of a button.
    void setHeights(int single, int line);

    [[nodiscard]] QSize minimumSize() const override;
    void setGeometry(const QRect &place) override;

private:
    [[nodiscard]] QList<QList<QLayoutItem *>> linesFor(int width) const;

    int m_single = 0;
    int m_line = 0;
};

} // namespace etcdscope
