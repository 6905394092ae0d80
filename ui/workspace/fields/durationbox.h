// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSpinBox>

#include <chrono>

namespace etcdscope {

/// A spin box that counts in one unit of time, and also takes a typed duration such as "10m" or "2 hours".
class DurationBox final : public QSpinBox
{
    Q_DISABLE_COPY_MOVE(DurationBox)

public:
    /// `unitText`, such as " s", is shown after the number. Unlike a QSpinBox suffix, it can be typed over.
    DurationBox(std::chrono::milliseconds unit, QString unitText, QWidget *parent);

protected:
    [[nodiscard]] QString textFromValue(int value) const override;
    /// Returns -1 unless the text is a whole number of units up to maximum().
    [[nodiscard]] int valueFromText(const QString &text) const override;
    QValidator::State validate(QString &text, int &) const override;
    void fixup(QString &) const override {} // disabled: QSpinBox would turn "1,5 sec" into "15 sec"

private:
    const qint64 m_unit; // the length of one unit, in milliseconds
    const QString m_unitText;
};

} // namespace etcdscope
