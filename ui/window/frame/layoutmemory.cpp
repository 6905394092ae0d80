// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/layoutmemory.h"

#include "ui/widgets/lists/columnpolicy.h"

#include <QAbstractItemView>
#include <QAction>
#include <QBitArray>
#include <QDataStream>
#include <QHash>
#include <QHeaderView>
#include <QSet>
#include <QSettings>
#include <QSplitter>
#include <QStandardItemModel>
#include <QToolButton>

namespace etcdscope {

namespace {

/// Most headers are made by their view and have no name of their own; they live in the view itself.
QString nameOf(const QHeaderView &header)
{
    if (!header.objectName().isEmpty())
        return header.objectName();
    const auto *view = qobject_cast<const QAbstractItemView *>(header.parent());
    return view && header.orientation() == Qt::Horizontal ? view->objectName() : QString();
}

QString nameOf(const QSplitter &splitter)
{
    return splitter.objectName();
}

QByteArray stateOf(const QSplitter &splitter)
{
    return splitter.saveState();
}

QByteArray stateOf(const QHeaderView &header)
{
    ColumnPolicy *const policy = ColumnPolicy::of(header);
    return policy ? policy->saveState() : header.saveState();
}

template<class Part> void saveParts(const QWidget &root, QSettings &settings)
{
    const auto parts = root.findChildren<Part *>();
    QSet<QString> saved;
    for (const Part *part : parts) {
        const QString name = nameOf(*part);
        if (name.isEmpty() || (saved.contains(name) && !part->isVisibleTo(&root)))
            continue;
        saved.insert(name);
        settings.setValue(name, stateOf(*part));
    }
}

/// Earlier releases have saved the split of the Keys page even if the user never moved it.
bool isFormerDefaultSplit(const QByteArray &state)
{
    QDataStream in(state);
    in.skipRawData(2 * 4); // marker and version
    QList<int> sizes;
    in >> sizes;
    return sizes == QList{584, 636} || sizes == QList{420, 620};
}

void restorePart(QSplitter &splitter, const QString &name, const QSettings &settings)
{
    const QByteArray state = settings.value(name).toByteArray();
    if (!state.isEmpty() && !(name == QLatin1String("keysSplitter") && isFormerDefaultSplit(state)))
        splitter.restoreState(state);
}

/// How many sections a result of QHeaderView::saveState() has. A header adapts a state to its own model, and
/// does not tell.
int sectionsIn(const QByteArray &state)
{
    QDataStream in(state);
    in.setVersion(QDataStream::Qt_5_0);
    in.skipRawData(5 * 4 + 1); // marker, version, orientation and the sort indicator
    QList<int> order;
    QBitArray hidden;
    QHash<int, int> hiddenSizes;
    int length = 0;
    int count = 0;
    in >> order >> order >> hidden >> hiddenSizes >> length >> count;
    return count;
}

/// In the first release, lists of keys had four columns: the first and the last three of today's. The header
/// of the tree was saved as "keyTree".
void restorePart(QHeaderView &header, const QString &name, const QSettings &settings)
{
    constexpr int firstReleaseColumns = 4;
    const bool isTree = name == QLatin1String("keyTreeColumns");
    const QByteArray state =
        settings.value(isTree && !settings.contains(name) ? QStringLiteral("keyTree") : name).toByteArray();
    ColumnPolicy *const policy = ColumnPolicy::of(header);
    if (state.isEmpty())
        return;
    if (!policy) {
        header.restoreState(state);
        return;
    }
    if ((!isTree && name != QLatin1String("searchResults")) || sectionsIn(state) != firstReleaseColumns) {
        policy->restoreState(state);
        return;
    }
    QStandardItemModel columns(0, firstReleaseColumns);
    QHeaderView saved(Qt::Horizontal);
    saved.setModel(&columns);
    saved.restoreState(state);
    for (int column = 1; column < firstReleaseColumns; ++column) {
        if (!saved.isSectionHidden(column))
            policy->setUserWidth(header.count() - firstReleaseColumns + column, saved.sectionSize(column));
    }
}

template<class Part> void restoreParts(QWidget &root, const QSettings &settings)
{
    const auto parts = root.findChildren<Part *>();
    for (Part *part : parts) {
        const QString name = nameOf(*part);
        if (!name.isEmpty())
            restorePart(*part, name, settings);
    }
}

/// The buttons or actions of modes that a person has chosen.
template<class Part> QList<Part *> rememberedParts(const QWidget &root)
{
    QList<Part *> parts = root.findChildren<Part *>();
    parts.removeIf([](const Part *part) {
        return !part->isCheckable() || part->objectName().isEmpty() || !part->property("remembered").toBool();
    });
    return parts;
}

} // namespace

void saveLayout(const QWidget &root, QSettings &settings)
{
    saveParts<QSplitter>(root, settings);
    saveParts<QHeaderView>(root, settings);
    for (const QToolButton *button : rememberedParts<QToolButton>(root))
        settings.setValue(button->objectName(), button->isChecked());
    QSet<QString> saved;
    for (const QAction *action : rememberedParts<QAction>(root)) {
        const auto *const owner = qobject_cast<const QWidget *>(action->parent());
        if (saved.contains(action->objectName()) && !(owner && owner->isVisibleTo(&root)))
            continue;
        saved.insert(action->objectName());
        settings.setValue(action->objectName(), action->isChecked());
    }
}

void restoreLayout(QWidget &root, const QSettings &settings)
{
    restoreParts<QSplitter>(root, settings);
    restoreParts<QHeaderView>(root, settings);
    for (QToolButton *button : rememberedParts<QToolButton>(root))
        button->setChecked(settings.value(button->objectName(), button->isChecked()).toBool());
    for (QAction *action : rememberedParts<QAction>(root))
        action->setChecked(settings.value(action->objectName(), action->isChecked()).toBool());
}

} // namespace etcdscope
