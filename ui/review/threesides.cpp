// SPDX-License-Identifier: Apache-2.0
#include "ui/review/threesides.h"

#include "core/base/onworker.h"
#include "core/values/secret.h"
#include "core/values/valuemerge.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/values/secretbutton.h"
#include "ui/widgets/conflictview.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/taborder.h"
#include "ui/widgets/threewayrows.h"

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
    bool hasSecret;
};

} // namespace

ThreeSides::ThreeSides(const QString &name, const StoreFeatures &features, QWidget *parent)
    : QWidget(parent)
    , m_features(features)
    , m_stack(new QStackedWidget(this))
    , m_view(new ConflictView(this))
    , m_secret(new SecretButton(name, this))
{
    m_view->setObjectName(name);
    auto *const waiting = new EmptyView(this);
    waiting->setContent(tr("Comparing…"), {});
    m_stack->addWidget(waiting);
    m_stack->addWidget(m_view);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_secret, 0, Qt::AlignRight);
    layout->addWidget(m_stack);
    m_secret->follow(m_encoding);
    connect(m_secret, &SecretButton::switched, this, &ThreeSides::compare);
    setFirstFocus(*this, m_view);
}

void ThreeSides::present(const Draft &mine, const std::optional<Entry> &theirs, const Encoding &encoding)
{
    m_merged = mine.value;
    m_isWhole = false;
    const auto at = [this](qint64 position) { // short, because a side is narrow
        return m_features.history ? tr("r %1").arg(formatNumber(position))
                                  : positionText(m_features, position);
    };
    m_view->setTitles(tr("Base, %1").arg(at(mine.base.modRevision)), tr("Mine"),
                      theirs ? tr("Theirs, %1").arg(at(theirs->modRevision)) : tr("Theirs: deleted"));
    // Of the same key the newer comparison takes the place of the one that is being read.
    if (m_mine.key != mine.key) {
        m_stack->setCurrentIndex(0);
        m_secret->cover();
    }
    m_mine = mine;
    m_theirs = theirs;
    m_encoding = encoding;
    compare();
}

void ThreeSides::hideEvent(QHideEvent *)
{
    if (m_secret->cover()) {
        m_stack->setCurrentIndex(0);
        compare();
    }
}

void ThreeSides::compare()
{
    m_comparing = onWorker(
        this,
        [from = m_mine.base.value, value = m_mine.value, now = m_theirs ? m_theirs->value : QByteArray(),
         exists = m_theirs.has_value(), encoding = m_encoding, showsSecret = m_secret->showsValues()] {
            const ValueMerge merge = mergeValues(from, value, now, encoding);
            const std::optional<Merge> covered = coveredMerge(from, value, now, encoding);
            return Compared{threeWayRows(covered && !showsSecret ? *covered : merge.shown),
                            exists ? merge.bytes : value, exists && merge.isWhole, covered.has_value()};
        },
        [this](const Compared &done) {
            m_merged = done.merged;
            m_isWhole = done.isWhole;
            m_view->setMerge(done.rows);
            m_secret->setVisible(done.hasSecret);
            m_stack->setCurrentIndex(1);
            emit compared();
        });
}

} // namespace etcdscope
