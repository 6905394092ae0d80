// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/environment.h"

#include <QColor>
#include <QWidget>

namespace etcdscope {

/// The label of an environment. It is filled for an environment that warns (production, or one with a colour
/// chosen by the user); otherwise it is an outline. Takes no space when there is no label.
class EnvironmentBadge final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EnvironmentBadge)

public:
    explicit EnvironmentBadge(const Environment &environment, QWidget *parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }
    [[nodiscard]] QString text() const { return m_text; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const QString m_text;
    const QColor m_fill; // invalid = outline
};

/// A coloured line above everything that belongs to an environment that warns. Takes no space for other
/// environments.
class EnvironmentStripe final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EnvironmentStripe)

public:
    explicit EnvironmentStripe(const Environment &environment, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const Environment m_environment;
};

} // namespace etcdscope
