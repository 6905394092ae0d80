// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/baselinechooser.h"

#include "core/edit/keyspace.h"
#include "core/timeline/visitlog.h"
#include "ui/text/revisiontext.h"
#include "ui/widgets/formlayout.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/typedrevision.h"
#include "ui/workspace/typedtext.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

BaselineChooser::BaselineChooser(KeySpace &keys, const VisitLog *visits, OpenTabs &openTabs, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_log(visits)
    , m_openTabs(openTabs)
    , m_visit(new QComboBox(this))
    , m_revision(new QLineEdit(this))
{
    m_visit->setObjectName(QStringLiteral("sinceVisit"));
    m_visit->setAccessibleName(tr("Visit"));
    m_visit->setPlaceholderText(tr("A visit"));
    m_visit->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_visit->setMinimumWidth(12 * fontMetrics().horizontalAdvance(u'0'));
    m_revision->setObjectName(QStringLiteral("sinceRevision"));
    m_revision->setAccessibleName(tr("Revision or time"));
    m_revision->setPlaceholderText(tr("Revision or time"));
    m_revision->setToolTip(plainToolTip(revisionFieldHint()));
    m_revision->setFixedWidth(19 * fontMetrics().horizontalAdvance(u'0'));
    auto *const file = new QPushButton(tr("File…"), this);
    file->setObjectName(QStringLiteral("sinceFile"));
    file->setToolTip(tr("Compare with a snapshot or an export"));
    QLabel *const label = plainLabel(tr("Since"), this);
    addColon(*label);
    QBoxLayout *const row = newRow(this, 8);
    for (QWidget *const part : QList<QWidget *>{label, m_visit, m_revision, file})
        row->addWidget(part);

    connect(m_visit, &QComboBox::activated, this, [this](int i) { choose({.visit = m_visits[size_t(i)]}); });
    connect(m_revision, &QLineEdit::returnPressed, this, &BaselineChooser::chooseTypedRevision);
    connect(file, &QPushButton::clicked, this, &BaselineChooser::openFileDialog);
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
    if (!std::ranges::equal(visits, m_visits, {}, &Visit::time, &Visit::time)) {
        m_visit->clear();
        for (const Visit &visit : visits) {
            const QString time = momentText(visit.time, TimeDetail::Minutes);
            m_visit->addItem((m_visit->count() == 0 ? tr("Last visit, %1") : tr("Visit, %1")).arg(time));
            m_visit->setItemData(m_visit->count() - 1, revisionText(visit.revision), Qt::ToolTipRole);
        }
    }
    m_visits = visits;
    m_visit->setVisible(!visits.empty());
    setFirstFocus(*this, visits.empty() ? static_cast<QWidget *>(m_revision) : m_visit);
    const auto same = std::ranges::find(visits, m_baseline.visit.time, &Visit::time);
    m_visit->setCurrentIndex(same == visits.end() ? -1 : int(same - visits.begin()));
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
    m_revision->setText(revision > 0 ? QString::number(revision) : QString());
    choose(revision > 0 ? Baseline{.visit = {.revision = revision, .history = Visit::History::Same}}
                        : Baseline());
}

void BaselineChooser::chooseTypedRevision()
{
    if (m_revision->text().trimmed().isEmpty())
        return chooseRevision(0);
    const QDateTime now = QDateTime::currentDateTime();
    const TypedRevision typed = readRevision(m_revision->text(), m_keys, now);
    if (typed.nearest > 0)
        return choose({.visit = {.revision = typed.nearest, .history = Visit::History::Same},
                       .caveat = nearestRevisionText(typed.nearest)});
    const qint64 time = typed.isTime ? readPastTime(m_revision->text(), now).value_or(0) : 0;
    if (const auto range = m_keys.feed().clock().revisionAt(time); range && range->lowest < range->highest)
        return choose({.visit = {.revision = range->lowest, .history = Visit::History::Same},
                       .caveat = tr("At %1 the cluster was between %2 and %3. The list starts at the earlier "
                                    "one, so it may include older changes.")
                                     .arg(momentText(time), revisionText(range->lowest),
                                          revisionText(range->highest))});
    if (typed.revision > 0)
        choose({.visit = {.revision = typed.revision, .history = Visit::History::Same}});
    if (typed.isTime)
        emit messageRequested(typed.note, typed.isRefusedTime());
    else if (typed.revision == 0)
        emit messageRequested(tr("Enter a revision, or a time such as “14:00”, “yesterday” or “2 h”."), true);
}

QString BaselineChooser::nearestRevisionText(qint64 revision) const
{
    const RevisionClock &clock = m_keys.feed().clock();
    const qint64 firstKnown = clock.marks().front().seenBy;
    if (readPastTime(m_revision->text(), QDateTime::currentDateTime()) < firstKnown)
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

/// Sets the baseline, and clears the other controls, so that only one of them shows a choice.
void BaselineChooser::choose(const Baseline &baseline)
{
    m_baseline = baseline;
    const auto same = std::ranges::find(m_visits, baseline.visit.time, &Visit::time);
    m_visit->setCurrentIndex(same == m_visits.end() ? -1 : int(same - m_visits.begin()));
    if (!baseline.file.isEmpty() || (baseline.visit.time != 0 && !m_revision->hasFocus()))
        m_revision->clear();
    emit changed();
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
