// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/environment.h"

#include <QWidget>

class QPainter;

namespace etcdscope {

/// The width of the chip for `environment`; 0 when there is nothing to show.
[[nodiscard]] int environmentChipWidth(const Environment &environment, const QFont &font);

/// Paints the label of an environment in `place`: on its colour if it warns, else in an outline.
void paintEnvironmentChip(QPainter &painter, const QRect &place, const Environment &environment,
                          const QFont &font);

/// The chip as a widget. Hidden when there is no environment. The label is its accessible name.
class EnvironmentChip final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EnvironmentChip)

public:
    explicit EnvironmentChip(QWidget *parent = nullptr);

    void setEnvironment(const Environment &environment);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Environment m_environment;
};

} // namespace etcdscope
