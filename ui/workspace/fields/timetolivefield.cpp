// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/fields/timetolivefield.h"

#include "ui/text/format.h"
#include "ui/text/timetext.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/workspace/fields/typedtext.h"

#include <QLineEdit>
#include <QTimer>

namespace etcdscope {

TimeToLiveField::TimeToLiveField(bool mayBeEmpty, QWidget *parent)
    : QComboBox(parent)
    , m_mayBeEmpty(mayBeEmpty)
{
    setEditable(true);
    setInsertPolicy(QComboBox::NoInsert);
    setCompleter(nullptr); // "1" is not meant to become "1 min"
    setAccessibleName(tr("TTL"));
    setToolTip(tr("For example 90 s, 10 min, 1 h 30 min or 7 d, or an expiry time: 14:30, 2030-01-31 18:00"));
    addItem(tr("1 min"), 60);
    addItem(tr("10 min"), 600);
    addItem(tr("1 h"), 3'600);
    addItem(tr("1 day"), 86'400);
    setCurrentIndex(mayBeEmpty ? -1 : 0);
    lineEdit()->setPlaceholderText(mayBeEmpty ? tr("none, or e.g. 90 s, 14:30") : tr("10 min"));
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
    if (known < 0) {
        const QString text = seconds ? formatDuration(std::chrono::seconds(*seconds)) : QString();
        const bool isExact = readDuration(text) == seconds; // it has two units at most
        setEditText(isExact ? text : QString::number(*seconds) + tr(" s"));
    }
}

QString TimeToLiveField::endText() const
{
    const std::optional<qint64> time = seconds();
    if (!time)
        return {};
    const qint64 end = QDateTime::currentDateTime().addSecs(*time).toMSecsSinceEpoch();
    return tr("If set now, it expires in %1, at %2, unless renewed.")
        .arg(formatDuration(std::chrono::seconds(*time)), momentText(end, TimeDetail::Minutes));
}

QWidget *TimeToLiveField::makeEndNote()
{
    auto *const note = new FieldNote(this);
    // A card would take the height of two lines for the least, and scroll although it has room.
    QSizePolicy policy = note->sizePolicy();
    policy.setVerticalPolicy(QSizePolicy::Preferred);
    note->setSizePolicy(policy);
    auto *const clock = new QTimer(note);
    clock->setSingleShot(true);
    const auto say = [this, note, clock] {
        const QString text = endText();
        if (text != note->text())
            note->explain(text);
        text.isEmpty() ? clock->stop() : clock->start(1'000);
    };
    connect(this, &QComboBox::editTextChanged, note, say);
    connect(clock, &QTimer::timeout, this, say);
    say();
    return note;
}

QString TimeToLiveField::problem() const
{
    if (seconds() || (m_mayBeEmpty && currentText().trimmed().isEmpty()))
        return {};
    if (currentText().trimmed().toULongLong() > 0)
        return tr("The maximum TTL is %1 seconds.").arg(formatNumber(9'000'000'000));
    return tr("“%1” is not a valid TTL. Enter a number with a unit, for example 90 s, 10 min or 7 d, or a "
              "future time such as 14:30.")
        .arg(currentText().trimmed());
}

} // namespace etcdscope
