// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/fields/durationbox.h"

#include "ui/workspace/fields/typedtext.h"

#include <utility>

namespace etcdscope {

DurationBox::DurationBox(std::chrono::milliseconds unit, QString unitText, QWidget *parent)
    : QSpinBox(parent)
    , m_unit(unit.count())
    , m_unitText(std::move(unitText))
{
    setInputMethodHints(Qt::ImhPreferNumbers);
}

QString DurationBox::textFromValue(int value) const
{
    return QSpinBox::textFromValue(value) + m_unitText;
}

int DurationBox::valueFromText(const QString &text) const
{
    QString digits = text.chopped(text.endsWith(m_unitText) ? m_unitText.size() : 0);
    bool isNumber = false;
    const int number = locale().toInt(digits.remove(locale().groupSeparator()), &isNumber);
    const qint64 milliseconds = isNumber ? number * m_unit : readMilliseconds(text).value_or(-1);
    const bool fits = milliseconds >= 0 && milliseconds % m_unit == 0 && milliseconds / m_unit <= maximum();
    return fits ? int(milliseconds / m_unit) : -1;
}

QValidator::State DurationBox::validate(QString &text, int &) const
{
    return valueFromText(text) >= minimum() ? QValidator::Acceptable : QValidator::Intermediate;
}

} // namespace etcdscope
