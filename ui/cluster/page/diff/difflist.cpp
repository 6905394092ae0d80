// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/diff/difflist.h"

#include "core/base/async/foreachcall.h"
#include "core/base/printable.h"
#include "core/cluster/health/divergence/memberdiff.h"
#include "core/values/content/notation.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/diff/valuechangeview.h"
#include "ui/text/cluster/difftext.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/lists/namefit.h"

#include <QByteArrayList>
#include <QComboBox>
#include <QPoint>
#include <QSplitter>

#include <array>
#include <functional>
#include <memory>

namespace etcdscope {

namespace {

enum DiffColumn { DiffKeyColumn, DiffOddColumn, FirstDiffMemberColumn };

} // namespace

DiffList::DiffList(MemberDiff &job, const Preferences &preferences, QWidget *parent)
    : QWidget(parent)
    , m_job(&job)
    , m_preferences(preferences)
    , m_pairs(new QComboBox(this))
    , m_values(new ValueChangeView(QStringLiteral("memberDiffValue"), this))
{
    QList<GroupedList::Column> columns{{.title = tr("Key")}, {.title = tr("Outlier"), .digits = 14}};
    for (const ComparedMember &member : job.result().members)
        columns += {.title = shortName(member.name.toUtf8()), .digits = 28};
    m_list = new GroupedList(columns, GroupedList::Lines::Two, std::bind_front(&DiffList::cell, this), this);
    m_list->setObjectName(QStringLiteral("memberDiffKeys"));
    m_list->setAccessibleName(tr("Differing keys"));
    m_list->setNumberedRows(job.result().keys.size());
    m_pairs->setObjectName(QStringLiteral("memberDiffPair"));
    m_pairs->setAccessibleName(tr("Compared members"));
    m_pairs->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_values->addTool(m_pairs);

    auto *const halves = new QSplitter(Qt::Vertical, this);
    halves->addWidget(m_list);
    halves->addWidget(m_values);
    halves->setChildrenCollapsible(false);
    halves->setSizes({3'000, 2'000});
    newColumn(this)->addWidget(halves);
    setFocusProxy(m_list);
    connect(m_list, &GroupedList::chosen, this, &DiffList::fillMemberPairs);
    connect(m_pairs, &QComboBox::activated, this, &DiffList::showValues);
    m_list->select("0");
}

const DifferingKey *DiffList::keyOf(const QByteArray &id) const
{
    return m_job && !id.isEmpty() ? &m_job->result().keys[id.toUInt()] : nullptr;
}

ListCell DiffList::cell(const QByteArray &id, int column) const
{
    const DifferingKey *const key = keyOf(id);
    if (!key)
        return {};
    if (column == DiffKeyColumn)
        return {.text = listedName(key->key),
                .second = tr("Differs in: %1").arg(DiffText::differingFieldNames(*key)),
                .isFixed = true};
    if (column == DiffOddColumn)
        return {.text = DiffText::oddMembers(m_job->result(), *key), .isBold = key->majorityVariant() >= 0};
    const auto member = size_t(column - FirstDiffMemberColumn);
    ListCell shown{.text = DiffText::summary(key->members[member]),
                   .second = DiffText::details(key->members[member])};
    if (key->isOutlier(member)) {
        shown.tone = Tone::Warning;
        shown.glyph = Glyph::Warning;
    }
    return shown;
}

/// Lists the pairs of members whose values can be compared. Of members that agree, only the first is listed.
/// The majority is the left side of its pairs.
void DiffList::fillMemberPairs()
{
    m_pairs->clear();
    if (const DifferingKey *const key = keyOf(m_list->current())) {
        std::vector<int> variants;
        for (int member = 0; member < int(key->members.size()); ++member) {
            if (key->members[size_t(member)].variant == member)
                variants.insert(member == key->majorityVariant() ? variants.begin() : variants.end(), member);
        }
        const auto name = [this](int member) {
            return shortName(m_job->result().members[size_t(member)].name.toUtf8());
        };
        for (size_t left = 0; left < variants.size(); ++left) {
            for (size_t right = left + 1; right < variants.size(); ++right)
                m_pairs->addItem(tr("− %1, + %2").arg(name(variants[left]), name(variants[right])),
                                 QPoint(variants[left], variants[right]));
        }
    }
    m_pairs->setVisible(m_pairs->count() > 1);
    showValues();
}

void DiffList::showValues()
{
    m_reading.cancel();
    const DifferingKey *const key = keyOf(m_list->current());
    if (!key)
        return m_values->showNothing({});
    m_values->showNothing(tr("Loading values…"));
    const QPoint pair = m_pairs->currentData().toPoint();
    const auto values = std::make_shared<std::array<std::optional<QByteArray>, 2>>();
    m_reading = forEachCall(2, 2, m_job, [job = m_job, key = *key, pair, values](size_t side) {
        return withoutValue(
            job->valueOf(key, size_t(side == 0 ? pair.x() : pair.y())),
            [values, side](const std::optional<QByteArray> &value) { (*values)[side] = value; });
    });
    m_reading.then(this, [this, name = key->key, values](const Result<void> &read) {
        if (!read)
            return m_values->showNothing(tr("The values could not be read"),
                                         read.error().kind == ErrorKind::Compacted
                                             ? tr("The key has changed since it was compared. Compare again.")
                                             : errorSentence(read.error()));
        m_values->present(tr("%1 · %2").arg(shortName(name), m_pairs->currentText()), values->front(),
                          values->back(), m_preferences.rules().ruleOf(name).encoding);
    });
}

QByteArray differingKeysAsCsv(const DifferingKeys &result, char separator)
{
    const QByteArray lineEnd = separator == ',' ? "\r\n" : "\n";
    QByteArray text =
        QByteArray("key,member,state,majority,read_at,size,create_revision,mod_revision,version,"
                   "lease,same_value_as")
            .replace(',', separator) +
        lineEnd;
    const auto name = [&result](size_t member) {
        return printable(result.members[member].name.toUtf8()).toUtf8();
    };
    for (const DifferingKey &key : result.keys) {
        const QByteArray shown = printable(key.key).toUtf8();
        for (size_t member = 0; member < key.members.size(); ++member) {
            const KeyOnMember &one = key.members[member];
            QByteArrayList cells{shown, name(member)};
            if (one.state == KeyOnMember::State::Unknown) {
                cells += "unknown";
            } else {
                cells += one.state == KeyOnMember::State::Missing ? "missing" : "present";
                cells += key.majorityVariant() < 0 ? "none" : key.isOutlier(member) ? "differs" : "agrees";
                cells += QByteArray::number(one.at.value);
            }
            if (one.state == KeyOnMember::State::Present) {
                for (const qint64 number : {one.size, one.createRevision, one.modRevision, one.version})
                    cells += QByteArray::number(number);
                cells += one.lease == 0 ? QByteArray() : leaseText(one.lease.stored()).toLatin1();
                cells += name(size_t(one.valueVariant));
            }
            cells.resize(11);
            for (QByteArray &cell : cells)
                cell = csvCell(cell, separator);
            text += cells.join(separator) + lineEnd;
        }
    }
    return text;
}

} // namespace etcdscope
