// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/key/mergepanel.h"

#include "ui/review/threesides.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace etcdscope {

MergePanel::MergePanel(const StoreFeatures &features, QWidget *parent)
    : QWidget(parent)
    , m_sides(new ThreeSides(QStringLiteral("mergeView"), features, this))
{
    setObjectName(QStringLiteral("mergePanel"));
    auto *const title = new QLabel(tr("Merge both versions in the editor below, then save."));
    title->setObjectName(QStringLiteral("mergeTitle"));
    title->setWordWrap(true);
    auto *const close = new QPushButton(tr("Done Merging"), this);
    close->setObjectName(QStringLiteral("mergeDone"));
    close->setAutoDefault(false);
    connect(close, &QPushButton::clicked, this, [this] { follow(m_shown, false); });
    auto *const above = new QHBoxLayout;
    above->setContentsMargins(16, 8, 12, 4);
    above->setSpacing(8);
    above->addWidget(title, 1);
    above->addWidget(close);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(above);
    layout->addWidget(m_sides, 1);
    hide();
}

void MergePanel::begin(const Draft &mine, const Entry &theirs, const Encoding &encoding)
{
    m_merging.insert(mine.key, {mine, theirs, encoding});
    m_shown.clear();
    follow(mine.key, true);
}

void MergePanel::follow(const QByteArray &key, bool isEdited)
{
    if (!isEdited)
        m_merging.remove(key);
    const auto merging = m_merging.constFind(key);
    if (merging == m_merging.cend()) {
        m_shown.clear();
        hide();
    } else if (m_shown != key) {
        m_shown = key;
        m_sides->present(merging->mine, merging->theirs, merging->encoding);
        show();
    }
}

} // namespace etcdscope
