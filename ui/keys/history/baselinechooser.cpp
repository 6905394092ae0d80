// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/baselinechooser.h"

#include "core/analysis/timeline/visitlog.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/fields/typedrevision.h"
#include "ui/workspace/fields/typedtext.h"
#include "ui/workspace/savepath.h"

#include <QAbstractItemView>
#include <QFileInfo>
#include <QLineEdit>

#include <algorithm>
#include <utility>

namespace etcdscope {

BaselineChooser::BaselineChooser(End end, KeySpace &keys, const VisitLog *visits, OpenTabs &openTabs,
                                 QWidget *parent)
    : QComboBox(parent)
    , m_end(end)
    , m_keys(keys)
    , m_log(visits)
    , m_openTabs(openTabs)
{
    const bool isFrom = end == End::From;
    setObjectName(isFrom ? QStringLiteral("since") : QStringLiteral("until"));
    setAccessibleName(isFrom ? tr("From") : tr("To"));
    setEditable(true);
    setInsertPolicy(QComboBox::NoInsert);
    setCompleter(nullptr);
    setToolTip(plainToolTip(revisionFieldHint()));
    setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(isFrom ? 15 : 9);
    lineEdit()->setObjectName(objectName() + QLatin1String("Revision"));
    lineEdit()->setAccessibleName(accessibleName());
    lineEdit()->setPlaceholderText(isFrom ? tr("Revision or time") : tr("Now"));

    connect(this, &QComboBox::activated, this, &BaselineChooser::chooseItem);
    connect(lineEdit(), &QLineEdit::returnPressed, this, &BaselineChooser::chooseTypedRevision);
    connect(lineEdit(), &QLineEdit::editingFinished, this, [this] {
        if (lineEdit()->isModified()) // a text that is not in effect would mislead
            chooseTypedRevision();
    });
    connect(&keys.feed(), &LiveFeed::historyReplaced, this, [this] {
        if (m_baseline.visit.isComparable())
            m_baseline.visit.history = Visit::History::Restored;
        emit changed();
    });
    if (m_log)
        connect(m_log, &VisitLog::visitsChanged, this, &BaselineChooser::updateVisits);
    updateVisits();
}

void BaselineChooser::updateVisits()
{
    const std::vector<Visit> visits =
        m_log && m_log->areEarlierVisitsChecked() ? m_log->earlier() : std::vector<Visit>();
    if (count() == 0 || !std::ranges::equal(visits, m_visits, {}, &Visit::time, &Visit::time)) {
        const QString text = currentText();
        clear();
        addItem(m_end == End::From ? tr("The beginning") : tr("Now"));
        for (const Visit &visit : visits) {
            const QString time = momentText(visit.time, TimeDetail::Minutes);
            addItem((count() == 1 ? tr("Last visit, %1") : tr("Visit, %1")).arg(time));
            setItemData(count() - 1, revisionText(visit.revision), Qt::ToolTipRole);
        }
        if (m_end == End::From)
            addItem(tr("Snapshot or Export…"));
        view()->setMinimumWidth(view()->sizeHintForColumn(0) + 24);
        setEditText(text);
    }
    m_visits = visits;
    const auto same = std::ranges::find(visits, m_baseline.visit.time, &Visit::time);
    if (!isLoadingVisits() && std::exchange(m_awaitsLastVisit, false) && m_baseline.isEmpty())
        choose(visits.empty() ? Baseline() : Baseline{.visit = visits.front()});
    else if (same != visits.end() && !same->isComparable() && same->history != m_baseline.visit.history)
        choose({.visit = *same});
}

void BaselineChooser::setDefaultsToLastVisit(bool isOn)
{
    m_awaitsLastVisit = isOn;
    updateVisits();
}

void BaselineChooser::chooseRevision(qint64 revision)
{
    choose(revision > 0 ? Baseline{.visit = {.revision = revision, .history = Visit::History::Same}}
                        : Baseline());
}

void BaselineChooser::chooseTypedRevision()
{
    const QString text = currentText().trimmed();
    lineEdit()->setModified(false);
    if (text.isEmpty() || text.compare(itemText(0), Qt::CaseInsensitive) == 0)
        return chooseRevision(0);
    if ((m_baseline.visit.time != 0 || !m_baseline.file.isEmpty()) && text == fieldText())
        return emit changed();
    const QDateTime now = QDateTime::currentDateTime();
    const TypedRevision typed = readRevision(text, m_keys, now);
    const auto chooseTyped = [&](qint64 revision, const QString &caveat) {
        choose({.visit = {.revision = revision, .history = Visit::History::Same},
                .caveat = caveat,
                .typed = text});
    };
    // An earlier From only lists more. An earlier To would hide changes, so it is not guessed.
    if (typed.nearest > 0 && m_end == End::From)
        return chooseTyped(typed.nearest, nearestRevisionText(typed.nearest));
    const qint64 time = typed.isTime && m_end == End::From ? readPastTime(text, now).value_or(0) : 0;
    if (const auto range = m_keys.feed().clock().revisionAt(time); range && range->lowest < range->highest)
        return chooseTyped(
            range->lowest,
            tr("At %1 the cluster was between %2 and %3. The list starts at the earlier "
               "one, so it may include older changes.")
                .arg(momentText(time), revisionText(range->lowest), revisionText(range->highest)));
    if (typed.revision > 0)
        chooseTyped(typed.revision, {});
    if (typed.isTime)
        emit messageRequested(typed.note, typed.isRefusedTime());
    else if (typed.revision == 0)
        emit messageRequested(tr("Enter a revision, or a time such as “14:00”, “yesterday” or “2 h”."), true);
}

QString BaselineChooser::nearestRevisionText(qint64 revision) const
{
    const RevisionClock &clock = m_keys.feed().clock();
    const qint64 firstKnown = clock.marks().front().seenBy;
    if (readPastTime(currentText(), QDateTime::currentDateTime()) < firstKnown)
        return tr("etcd stores no timestamps, and Etcdscope has recorded them only since %1. Earlier changes "
                  "are not listed. To see them, enter a lower revision.")
            .arg(momentText(firstKnown));
    return tr("Etcdscope has no record of that time. The list starts at %1, the last one known before it, so "
              "it may include older changes.")
        .arg(revisionText(revision));
}

void BaselineChooser::openFileDialog()
{
    askForValueFile(m_openTabs, this, tr("Compare with a Snapshot or an Export"), {},
                    [this](const QString &path) { choose({.file = path}); });
}

void BaselineChooser::chooseItem(int item)
{
    if (item <= int(m_visits.size()))
        return choose(item == 0 ? Baseline() : Baseline{.visit = m_visits[size_t(item) - 1]});
    setEditText(fieldText()); // the dialog may be cancelled
    openFileDialog();
}

void BaselineChooser::choose(const Baseline &baseline)
{
    m_baseline = baseline;
    const auto same = std::ranges::find(m_visits, baseline.visit.time, &Visit::time);
    setCurrentIndex(same == m_visits.end() ? 0 : int(same - m_visits.begin()) + 1);
    setEditText(fieldText());
    lineEdit()->setCursorPosition(hasFocus() && !baseline.typed.isEmpty() ? int(baseline.typed.size()) : 0);
    emit changed();
}

QString BaselineChooser::fieldText() const
{
    if (!m_baseline.typed.isEmpty() || m_baseline.isEmpty())
        return m_baseline.typed;
    if (!m_baseline.file.isEmpty())
        return baselineText();
    return m_baseline.visit.time != 0 ? momentText(m_baseline.visit.time, TimeDetail::Minutes)
                                      : QString::number(m_baseline.visit.revision);
}

QString BaselineChooser::baselineText() const
{
    if (!m_baseline.file.isEmpty())
        return QFileInfo(m_baseline.file).fileName();
    const Visit &visit = m_baseline.visit;
    if (visit.time == 0)
        return withRevisionTime(revisionText(visit.revision), &m_keys.feed().clock(), visit.revision);
    return tr("%1 (%2)", "a time, its revision")
        .arg(momentText(visit.time, TimeDetail::Minutes), revisionText(visit.revision));
}

bool BaselineChooser::isLoadingVisits() const
{
    return m_log && !m_log->areEarlierVisitsChecked();
}

QString BaselineChooser::whyNoVisit() const
{
    if (!m_log)
        return tr("Only a saved connection remembers your visits.");
    return m_log->isSavingToDisk() ? tr("No earlier visit is known.")
                                   : tr("Visits are turned off for this connection.");
}

} // namespace etcdscope
