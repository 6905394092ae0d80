// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/logdialog.h"

#include "core/analysis/timeline/logset.h"
#include "core/base/printable.h"
#include "ui/text/format.h"
#include "ui/text/textfaultsentence.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"

#include <QComboBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTimeZone>
#include <QVBoxLayout>

#include <set>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

void addUtcOffsets(QComboBox &box, int local)
{
    std::set<int> offsets{local};
    for (int hours = -12; hours <= 14; ++hours)
        offsets.insert(hours * 3600);
    for (const int minutes : {-570, -210, -150, 210, 270, 330, 345, 390, 525, 570, 630, 765, 825})
        offsets.insert(minutes * 60);
    for (const int offset : offsets) {
        const QString name = offset == 0 ? u"UTC"_s : QString::fromLatin1(QTimeZone(offset).id());
        box.addItem(offset == local ? LogDialog::tr("%1 (this computer)", "a time zone").arg(name) : name,
                    offset);
    }
}

} // namespace

LogDialog::LogDialog(LogSet &logs, size_t index, QWidget *parent)
    : QDialog(parent)
{
    const LogSource source = logs.sources()[index];
    const LogFileFacts file = logs.digest()->files[index];
    setObjectName(u"logDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(nameOf(source.path));
    auto *const layout = new QVBoxLayout(this);
    QLabel *const facts = makeSentences(u"logFacts"_s, this);
    facts->setText(descriptionOf(file));
    facts->setMinimumWidth(64 * fontMetrics().averageCharWidth());
    layout->addWidget(facts);
    auto *const form = new FormLayout;
    layout->addLayout(form);

    const auto addField = [form](QWidget *field, const QString &name, const QString &label) {
        field->setObjectName(name);
        field->setAccessibleName(withoutMnemonic(label));
        form->addRow(label, field);
    };
    QLineEdit *member = nullptr;
    if (file.lines > file.notUnderstood && (file.members.isEmpty() || !source.member.isEmpty())) {
        member = new QLineEdit(source.member, this);
        member->setMaxLength(200);
        addField(member, u"logMember"_s, tr("&Member:"));
    }
    QComboBox *zone = nullptr;
    if (file.isZoneAssumed || file.lacksYear || source.utcOffset) {
        zone = new QComboBox(this);
        const QDateTime then =
            file.begin != 0 ? QDateTime::fromMSecsSinceEpoch(file.begin) : QDateTime::currentDateTime();
        addUtcOffsets(*zone, then.offsetFromUtc());
        zone->setCurrentIndex(zone->findData(source.utcOffset.value_or(0)));
        addField(zone, u"logZone"_s, tr("&Time zone:"));
    }
    QSpinBox *year = nullptr;
    if (file.lacksYear || source.year != 0) {
        year = new QSpinBox(this);
        year->setRange(2013, 2200);
        year->setValue(source.year != 0 ? source.year : QDate::currentDate().year());
        addField(year, u"logYear"_s, tr("&Year of the first line:"));
    }

    const bool asks = member || zone || year;
    auto *const buttons =
        new QDialogButtonBox(asks ? QDialogButtonBox::Ok | QDialogButtonBox::Cancel
                                  : QDialogButtonBox::StandardButtons(QDialogButtonBox::Close),
                             this);
    QPushButton *const remove = buttons->addButton(tr("&Remove from Timeline"), QDialogButtonBox::ResetRole);
    remove->setObjectName(u"logRemove"_s);
    remove->setAutoDefault(false);
    if (asks)
        buttons->button(QDialogButtonBox::Ok)->setObjectName(u"logConfirm"_s);
    buttons->button(asks ? QDialogButtonBox::Cancel : QDialogButtonBox::Close)->setObjectName(u"logClose"_s);
    layout->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(remove, &QPushButton::clicked, &logs, [this, &logs, path = source.path] {
        reject();
        logs.remove(path);
    });
    connect(this, &QDialog::accepted, &logs, [&logs, path = source.path, member, zone, year] {
        logs.updateSourceSettings(
            {.path = path,
             .member = member ? member->text().trimmed() : QString(),
             .utcOffset = zone ? std::optional(zone->currentData().toInt()) : std::nullopt,
             .year = year ? year->value() : 0});
    });
}

QString LogDialog::nameOf(const QString &path)
{
    return printable(QFileInfo(path).fileName().toUtf8());
}

QString LogDialog::descriptionOf(const LogFileFacts &file)
{
    QStringList lines{
        QDir::toNativeSeparators(printable(file.path.toUtf8())),
        tr("Lines: %1. Not parsed: %2.").arg(formatNumber(file.lines), formatNumber(file.notUnderstood))};
    if (!file.members.isEmpty())
        lines += tr("Members: %1").arg(printable(file.members.join(u", ").left(400).toUtf8()));
    if (file.begin != 0)
        lines += tr("From %1 to %2", "two times")
                     .arg(formatExactTime(QDateTime::fromMSecsSinceEpoch(file.begin)),
                          formatExactTime(QDateTime::fromMSecsSinceEpoch(file.end)));
    lines << readErrorOf(file)
          << EventText::damagedLinesOf(nameOf(file.path), file.cutLines, file.wrappedLines)
          << warningsOf(file);
    lines.removeDuplicates();
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString LogDialog::readErrorOf(const LogFileFacts &file)
{
    const QString name = nameOf(file.path);
    if (file.fault)
        return (file.lines > file.notUnderstood ? tr("Only the first part of %1 was read. %2")
                                                : tr("%1 could not be read. %2"))
            .arg(name, textFaultSentence(*file.fault));
    if (file.lines == file.notUnderstood && file.cutLines > 0)
        return EventText::damagedLinesOf(name, file.cutLines, 0);
    if (file.lines == file.notUnderstood && file.hasStartScript)
        return EventText::failedStartScript(name);
    return file.lines == file.notUnderstood ? tr("%1 contains no etcd log lines.").arg(name) : QString();
}

QString LogDialog::warningsOf(const LogFileFacts &file)
{
    const QString name = nameOf(file.path);
    QStringList sentences;
    if (!file.overlaps.isEmpty())
        sentences +=
            tr("%1 and %2 overlap in time and seem to be from the same member, so events may count twice.")
                .arg(nameOf(file.overlaps), name);
    if (file.lines > file.notUnderstood && file.members.isEmpty())
        sentences += tr("%1 does not say which member wrote it.").arg(name);
    if (file.lacksYear)
        sentences +=
            tr("Some lines of %1 have no timestamp, because their year or month is unknown.").arg(name);
    if (file.isZoneAssumed)
        sentences += tr("%1 has no time zone, so UTC is assumed.").arg(name);
    return sentences.join(u' ');
}

} // namespace etcdscope
