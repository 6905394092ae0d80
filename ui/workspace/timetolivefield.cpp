// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/timetolivefield.h"

#include "ui/widgets/format.h"
#include "ui/workspace/storetext.h"

#include <QLineEdit>

namespace etcdscope {

TimeToLiveField::TimeToLiveField(bool mayBeEmpty, QWidget *parent)
    : QComboBox(parent)
    , m_mayBeEmpty(mayBeEmpty)
{
    setEditable(true);
    setInsertPolicy(QComboBox::NoInsert);
    setCompleter(nullptr); // "1" is not meant to become "1 min"
    setAccessibleName(tr("TTL"));
    setToolTip(tr("For example 90 s, 10 min, 1 h 30 min or 7 d. Or when it ends: 14:30, 2030-01-31 18:00"));
    addItem(tr("1 min"), 60);
    addItem(tr("10 min"), 600);
    addItem(tr("1 h"), 3'600);
    addItem(tr("1 day"), 86'400);
    setCurrentIndex(mayBeEmpty ? -1 : 0);
    lineEdit()->setPlaceholderText(mayBeEmpty ? tr("none, or e.g. 90 s, 10 min, 14:30") : tr("10 min"));
    lineEdit()->setAccessibleName(accessibleName());
    lineEdit()->setObjectName(QStringLiteral("timeToLiveText"));
    setMinimumContentsLength(10);
}

std::optional<qint64> TimeToLiveField::seconds() const
{
    const int chosen = findText(currentText().trimmed());
    if (chosen >= 0)
        return itemData(chosen).toLongLong();
    const std::optional<qint64> duration = readDuration(currentText());
    return duration ? duration : readDeadline(currentText(), QDateTime::currentDateTime());
}

void TimeToLiveField::setSeconds(std::optional<qint64> seconds)
{
    const int known = seconds ? findData(*seconds) : -1;
    setCurrentIndex(known);
    if (known < 0)
        setEditText(seconds ? formatDuration(std::chrono::seconds(*seconds)) : QString());
}

QString TimeToLiveField::problem() const
{
    if (seconds() || (m_mayBeEmpty && currentText().trimmed().isEmpty()))
        return {};
    return tr("“%1” is not a valid TTL. Enter a number with a unit, for example 90 s, 10 min or 7 d, or a "
              "future time such as 14:30.")
        .arg(currentText().trimmed());
}

} // namespace etcdscope
