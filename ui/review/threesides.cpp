// SPDX-License-Identifier: Apache-2.0
#include "ui/review/threesides.h"

#include "core/base/onworker.h"
#include "core/values/valuemerge.h"
#include "ui/widgets/conflictview.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/taborder.h"
#include "ui/widgets/threewayrows.h"
#include "ui/workspace/storetext.h"

#include <QStackedWidget>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

namespace {

/// What the worker made of the three values.
struct Compared
{
    ThreeWayRows rows;
    QByteArray merged;
    bool isWhole;
};

} // namespace

ThreeSides::ThreeSides(const QString &name, const StoreFeatures &features, QWidget *parent)
    : QWidget(parent)
    , m_features(features)
    , m_stack(new QStackedWidget(this))
    , m_view(new ConflictView(this))
{
    m_view->setObjectName(name);
    auto *const waiting = new EmptyView(this);
    waiting->setContent(tr("Comparing…"), {});
    m_stack->addWidget(waiting);
    m_stack->addWidget(m_view);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_stack);
    setFirstFocus(*this, m_view);
}

void ThreeSides::present(const Draft &mine, const std::optional<Entry> &theirs, const Encoding &encoding)
{
    m_merged = mine.value;
    m_isWhole = false;
    m_view->setTitles(tr("Base, %1").arg(positionText(m_features, mine.base.modRevision)), tr("Mine"),
                      theirs ? tr("Theirs, %1").arg(positionText(m_features, theirs->modRevision))
                             : tr("Theirs: deleted"));
    // Of the same key the newer comparison takes the place of the one that is being read.
    if (std::exchange(m_key, mine.key) != mine.key)
        m_stack->setCurrentIndex(0);
    m_comparing = onWorker(
        this,
        [from = mine.base.value, value = mine.value, now = theirs ? theirs->value : QByteArray(),
         exists = theirs.has_value(), encoding] {
            const ValueMerge merge = mergeValues(from, value, now, encoding);
            return Compared{threeWayRows(merge.shown), exists ? merge.bytes : value, exists && merge.isWhole};
        },
        [this](const Compared &done) {
            m_merged = done.merged;
            m_isWhole = done.isWhole;
            m_view->setMerge(done.rows);
            m_stack->setCurrentIndex(1);
            emit compared();
        });
}

} // namespace etcdscope
