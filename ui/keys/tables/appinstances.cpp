// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/appinstances.h"

#include "core/apps/definitions/apps.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/errortext.h"
#include "ui/text/problemtext.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"

#include <QHeaderView>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int stateColumn = 2;

} // namespace

AppInstances::AppInstances(KeySpace &keys, QWidget *parent)
    : QTreeWidget(parent)
    , m_keys(keys)
{
    setObjectName(QStringLiteral("appInstances"));
    setAccessibleName(tr("Apps in this folder"));
    setHeaderLabels({tr("Folder"), tr("App"), tr("State")});
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    new ColumnPolicy(*this, *header(), {{.min = 12}, {.min = 8}, {.max = ColumnRule::unlimited}});
    connect(&Apps::of(keys), &Apps::installationsChanged, this, &AppInstances::listInstances);
    connect(this, &QTreeWidget::activated, this,
            [this](const QModelIndex &row) { emit folderRequested(m_roots.value(row.row())); });
    hide();
}

void AppInstances::setFolder(const QByteArray &folder)
{
    m_folder = folder;
    listInstances();
}

void AppInstances::listInstances()
{
    QList<AppInstallation> found = Apps::of(m_keys).installations();
    found.removeIf([this](const AppInstallation &one) {
        return m_folder.isEmpty() || !one.root.startsWith(m_folder) ||
               one.root.indexOf('/', m_folder.size()) != one.root.size() - 1;
    });
    std::ranges::sort(found, std::less(), &AppInstallation::root);
    const QByteArray current = m_roots.value(currentIndex().row());
    followReaders(false);
    clear();
    m_roots.clear();
    for (const AppInstallation &one : std::as_const(found)) {
        m_roots += one.root;
        auto *const item =
            new QTreeWidgetItem(this, {printable(one.root.mid(m_folder.size()).chopped(1)),
                                       one.definition->name, tr("Not checked. Open it to check it.")});
        if (one.root == current)
            setCurrentItem(item);
    }
    constexpr int maxShownRows = 8;
    setMaximumHeight(header()->sizeHint().height() +
                     std::min(topLevelItemCount(), maxShownRows) * sizeHintForRow(0) + 2);
    setVisible(found.size() > 1);
    followReaders(isVisible());
}

void AppInstances::followReaders(bool follows)
{
    for (const QPointer<AppReader> &reader : std::exchange(m_readers, {})) {
        if (reader)
            reader->disconnect(this);
    }
    if (!follows) // the key space may be gone when the page is hidden for the last time
        return;
    Apps &apps = Apps::of(m_keys);
    for (int row = 0; row < std::min(topLevelItemCount(), maxJudged); ++row) {
        const std::optional<AppInstallation> installation = apps.at(m_roots[row]);
        if (!installation)
            continue;
        AppReader *const reader = &apps.reader(*installation);
        m_readers += reader;
        connect(reader, &AppReader::analysisChanged, this, [this, row, reader] { showState(row, *reader); });
        showState(row, *reader);
    }
}

void AppInstances::showState(int row, const AppReader &reader)
{
    const AppAnalysis &analysis = *reader.storedAnalysis();
    QStringList sentences;
    for (const AppProblem &one : analysis.folderProblems)
        sentences += ProblemText::causeSentence(one.problem);
    int faulty = 0;
    for (const AppObject &object : analysis.objects) {
        faulty += int(std::ranges::count_if(object.problems, [](const AppProblem &one) {
            return one.problem.kind != Problem::Kind::NotChecked;
        }));
    }
    if (faulty > 0)
        sentences += tr("Its keys have %Ln problem(s).", nullptr, faulty);
    const bool hasProblems = !sentences.isEmpty();
    if (reader.error())
        sentences += errorSentence(*reader.error());
    else if (!analysis.keys.unread.isEmpty())
        sentences += reader.isLoading() ? tr("Loading…") : tr("Some keys were not read.");
    else if (!hasProblems)
        sentences +=
            analysis.hasChecked(analysis.installation.root) ? tr("No problems") : tr("Nothing checked");
    QTreeWidgetItem *const item = topLevelItem(row);
    item->setText(stateColumn, sentences.join(u' '));
    item->setToolTip(stateColumn, plainToolTip(sentences.join(u' ')));
    item->setIcon(stateColumn, hasProblems ? glyphIcon(Glyph::Warning) : QIcon());
}

void AppInstances::showEvent(QShowEvent *event)
{
    QTreeWidget::showEvent(event);
    followReaders(true);
}

void AppInstances::hideEvent(QHideEvent *event)
{
    QTreeWidget::hideEvent(event);
    followReaders(false);
}

} // namespace etcdscope
