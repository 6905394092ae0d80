// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/survivorspage.h"

#include "core/analysis/datadir/survivorlist.h"
#include "core/base/async/job.h"
#include "core/connections/session/session.h"
#include "core/store/snapshotinfo.h"
#include "ui/analysis/datadir/livesurvivors.h"
#include "ui/analysis/datadir/survivortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/opentabs.h"

#include <QAction>
#include <QDir>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QScopedValueRollback>

#include <algorithm>
#include <array>
#include <functional>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

QByteArray idOfSurvivor(const Survivor &survivor)
{
    return survivor.path.isEmpty() ? QByteArray::number(survivor.memberId) : '/' + survivor.path.toUtf8();
}

} // namespace

SurvivorsPage::SurvivorsPage(OpenTabs &openTabs, Session &session, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_list(new SurvivorList(this))
    , m_message(new MessageBar(this))
    , m_headline(makeSentences(u"survivorsHeadline"_s, this))
    , m_table(new GroupedList({{.title = tr("Survivor")},
                               {.title = tr("Term"), .digits = 7, .isNumber = true},
                               {.title = tr("Raft index"), .digits = 12, .isNumber = true},
                               {.title = tr("Applied"), .digits = 12, .isNumber = true},
                               {.title = tr("Revision"), .digits = 12, .isNumber = true},
                               {.title = tr("Result"), .digits = 30}},
                              GroupedList::Lines::Two, std::bind_front(&SurvivorsPage::survivorCell, this),
                              this))
    , m_tabs(new QMenu(this))
    , m_remove(new QPushButton(tr("&Remove from List"), this))
    , m_progress(new QProgressBar(this))
    , m_stop(new QPushButton(tr("&Stop"), this))
    , m_doubts(new NoteLine(Glyph::Warning, u"survivorsDoubts"_s, this))
    , m_lossTitle(makeSentences(u"survivorsLossTitle"_s, this))
    , m_loss(makeSentences(u"survivorsLoss"_s, this))
    , m_keysOffer(new NoteLine(Glyph::Information, u"survivorsFindKeys"_s, this))
    , m_keys(new GroupedList({{.title = tr("Key")},
                              {.title = tr("Lost change"), .digits = 34},
                              {.title = tr("Found on"), .digits = 20}},
                             GroupedList::Lines::One, std::bind_front(&SurvivorsPage::keyCell, this), this))
{
    layOut();
    const auto complain = [this](const QString &text) { m_message->showMessage(Severity::Critical, text); };
    if (session.snapshot()) {
        m_list->queueDataDirectoryRead(session.snapshot()->facts().path);
    } else if (session.monitor()) {
        m_live = new LiveSurvivors(session, *m_list, this);
        connect(m_live, &LiveSurvivors::changed, this, &SurvivorsPage::showSurvivors);
        connect(m_live, &LiveSurvivors::failed, this, complain);
        connect(m_keysOffer, &NoteLine::linkClicked, m_live, &LiveSurvivors::findDifferingKeys);
        connect(m_stop, &QPushButton::clicked, m_live, &LiveSurvivors::stopKeySearch);
    }
    connect(m_list, &SurvivorList::changed, this, &SurvivorsPage::showSurvivors);
    connect(m_list, &SurvivorList::dataDirectoryRejected, this,
            [complain](const QString &path, SurvivorList::Refusal why, const QString &detail) {
                complain(SurvivorText::refusal(QDir::toNativeSeparators(path), why, detail));
            });
    connect(m_table, &GroupedList::chosen, this, [this](const QByteArray &id) {
        if (m_isSelecting)
            return;
        m_usersChoice = id;
        showLostWrites();
    });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        if (const std::optional<size_t> row = rowOf(m_table->current()))
            m_list->remove(comparison().survivors[*row]);
    });
    connect(m_stop, &QPushButton::clicked, m_list, &SurvivorList::stopReading);
    connect(m_tabs, &QMenu::aboutToShow, this, &SurvivorsPage::listOpenTabs);
    m_clock.setInterval(100);
    m_clock.callOnTimeout(this, &SurvivorsPage::showProgress);
    showSurvivors();
}

SurvivorsPage::~SurvivorsPage()
{
    m_table->disconnect(this);
    delete m_live; // delete it before m_list, which it borrows
}

void SurvivorsPage::layOut()
{
    auto *const folder = new QPushButton(tr("Add &Folder…"), this);
    auto *const archive = new QPushButton(tr("Add &Archive…"), this);
    auto *const tab = new QPushButton(tr("Add Open &Tab"), this);
    tab->setMenu(m_tabs);
    connect(folder, &QPushButton::clicked, this, [this] { chooseFilesToAdd(true); });
    connect(archive, &QPushButton::clicked, this, [this] { chooseFilesToAdd(false); });
    auto *const buttons = new QHBoxLayout;
    for (const auto &[button, name] : {std::pair{folder, "survivorsAddFolder"},
                                       {archive, "survivorsAddArchive"},
                                       {tab, "survivorsAddTab"},
                                       {m_remove, "survivorsRemove"},
                                       {m_stop, "survivorsStop"}}) {
        button->setObjectName(QLatin1String(name));
        button->setAccessibleName(withoutMnemonic(button->text()));
        button->setAutoDefault(false);
        buttons->addWidget(button);
    }
    buttons->insertWidget(buttons->count() - 1, m_progress, 100);
    buttons->addStretch(1);
    m_message->setObjectName(u"survivorsMessage"_s);
    m_table->setObjectName(u"survivors"_s);
    m_table->setAccessibleName(tr("Survivors"));
    m_keys->setObjectName(u"survivorsKeys"_s);
    m_keys->setAccessibleName(tr("Keys with lost changes"));
    m_keys->setMinimumHeight(120);
    m_progress->setObjectName(u"survivorsProgress"_s);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    makeBold(m_headline);
    makeBold(m_lossTitle);

    QVBoxLayout *const layout = newColumn(this, styleSpacing);
    for (QWidget *const part : std::array<QWidget *, 3>{m_message, m_headline, m_table})
        layout->addWidget(part);
    layout->addLayout(buttons);
    for (QWidget *const part : std::array<QWidget *, 4>{m_doubts, m_lossTitle, m_loss, m_keysOffer})
        layout->addWidget(part);
    layout->addWidget(m_keys, 100);
    layout->addStretch(1);
    orderTabsByLayout(*this);
    setFirstFocus(*this, m_table);
}

const SurvivorComparison &SurvivorsPage::comparison() const
{
    return m_list->comparison();
}

std::optional<size_t> SurvivorsPage::selectedSurvivorIndex() const
{
    return m_list->isBusy() ? std::nullopt : rowOf(m_table->current());
}

bool SurvivorsPage::hasLeader() const
{
    return m_live && m_live->hasLeader();
}

std::optional<size_t> SurvivorsPage::rowOf(const QByteArray &id) const
{
    const std::vector<Survivor> &all = comparison().survivors;
    const auto found = std::ranges::find(all, id, idOfSurvivor);
    return found == all.end() ? std::nullopt : std::optional(size_t(found - all.begin()));
}

void SurvivorsPage::chooseFilesToAdd(bool isFolder)
{
    QFileDialog *const dialog =
        newFileDialog(this, isFolder ? tr("Add Data Directory") : tr("Add Data Directory Archive"),
                      isFolder ? QFileDialog::Directory : QFileDialog::ExistingFiles);
    dialog->setOption(QFileDialog::ReadOnly);
    connect(dialog, &QFileDialog::filesSelected, this, [this](const QStringList &paths) {
        m_message->dismiss();
        for (const QString &path : paths)
            m_list->queueDataDirectoryRead(path);
    });
    dialog->open();
}

void SurvivorsPage::listOpenTabs()
{
    m_tabs->clear();
    for (const Session *session : m_openTabs.sessions()) {
        if (!session->snapshot() || !session->snapshot()->facts().isDataDirectory)
            continue;
        const QString path = session->snapshot()->facts().path;
        connect(m_tabs->addAction(withPlainAmpersands(QDir::toNativeSeparators(path))), &QAction::triggered,
                this, [this, path] { m_list->queueDataDirectoryRead(path); });
    }
    if (m_tabs->isEmpty())
        m_tabs->addAction(tr("No data directory is open"))->setEnabled(false);
}

void SurvivorsPage::showSurvivors()
{
    const SurvivorComparison &now = comparison();
    m_headline->setText(!m_list->pathBeingRead().isEmpty() ? tr("Reading %1…").arg(m_list->pathBeingRead())
                        : m_list->isBusy()                 ? tr("Comparing members…")
                                                           : SurvivorText::headline(now));
    QStringList doubts = SurvivorText::caveats(now);
    if (m_live)
        doubts += m_live->warningText();
    m_doubts->setText(doubts.join(u'\n').trimmed());

    const QScopedValueRollback selecting(m_isSelecting, true);
    std::vector<QByteArray> ids(now.survivors.size());
    std::ranges::transform(now.survivors, ids.begin(), idOfSurvivor);
    m_table->setRows(ids);
    m_table->refresh();
    m_table->fitToRows();
    if (!rowOf(m_usersChoice) && (now.recommended || now.newest))
        m_table->select(ids[now.recommended ? *now.recommended : *now.newest]);
    showProgress();
    showLostWrites();
}

void SurvivorsPage::showProgress()
{
    const Job *const finding = m_live ? m_live->keySearchJob() : nullptr;
    const bool isReading = !m_list->pathBeingRead().isEmpty();
    const bool isFinding = finding && finding->isActive();
    m_progress->setValue(isReading   ? int(100 * m_list->progress())
                         : isFinding ? int(100 * finding->progress() / std::max<qint64>(finding->total(), 1))
                                     : 0);
    m_progress->setVisible(isReading || isFinding);
    m_stop->setVisible(isReading || isFinding);
    if (!isReading && !isFinding)
        m_clock.stop();
    else if (!m_clock.isActive())
        m_clock.start();
}

void SurvivorsPage::showLostWrites()
{
    const SurvivorComparison &now = comparison();
    const std::optional<size_t> row = rowOf(m_table->current());
    QString title;
    QStringList sentences;
    bool canFindKeys = false;
    m_lostKeys.clear();
    if (row) {
        const Survivor &selected = now.survivors[*row];
        if (selected.flaw != Survivor::Flaw::None)
            sentences += SurvivorText::warning(now, *row);
        else if (now.losses[*row].empty())
            title = tr("Recovering from %1 loses no write that these survivors show.");
        if (!now.losses[*row].empty())
            title = tr("Recovering from %1 loses:");
        if (!title.isEmpty())
            title = title.arg(SurvivorText::name(selected));
        for (SurvivorLoss loss : now.losses[*row]) {
            const Survivor &source = now.survivors[loss.source];
            if (m_live && loss.mayLackKeys && source.path.isEmpty() && selected.path.isEmpty()) {
                m_live->addLostKeys(loss, source, selected);
                canFindKeys |= loss.mayLackKeys && std::ranges::all_of(loss.keys, [](const LostKey &key) {
                                   return key.foundOn.has_value();
                               });
            }
            sentences += SurvivorText::loss(loss, source);
            const QString name = SurvivorText::name(source);
            for (const LostKey &key : loss.keys)
                m_lostKeys.emplace_back(key,
                                        key.foundOn ? SurvivorText::name(now.survivors[*key.foundOn]) : name);
        }
    }
    m_lossTitle->setText(title);
    m_loss->setText(sentences.join(u'\n'));
    m_keysOffer->setText(canFindKeys && !(m_live->keySearchJob() && m_live->keySearchJob()->isActive())
                             ? tr("Finding the keys reads all keys and values of each running member once.")
                             : QString(),
                         tr("Find Keys"));
    m_keys->setNumberedRows(m_lostKeys.size());
    m_keys->refresh();
    m_keys->setVisible(!m_lostKeys.empty());
    m_remove->setEnabled(row && !now.survivors[*row].path.isEmpty());
    emit changed();
}

ListCell SurvivorsPage::survivorCell(const QByteArray &id, int column) const
{
    const std::optional<size_t> row = rowOf(id);
    if (!row)
        return {};
    const Survivor &one = comparison().survivors[*row];
    if (column == 0)
        return {.text = SurvivorText::name(one),
                .second =
                    one.path.isEmpty() ? tr("As of its last response") : QDir::toNativeSeparators(one.path)};
    const std::array figures{one.term, one.lastIndex, one.appliedIndex, one.revision};
    if (size_t(column) > figures.size())
        return SurvivorText::verdict(comparison(), *row);
    const qint64 figure = figures[size_t(column - 1)];
    ListCell cell{.text = figure > 0 ? formatNumber(figure) : tr("unknown"), .sortValue = figure};
    if (column == 2 && one.keptIndex < one.lastIndex)
        cell.second = tr("keeps %1").arg(formatNumber(one.keptIndex));
    return cell;
}

ListCell SurvivorsPage::keyCell(const QByteArray &id, int column) const
{
    if (id.toULongLong() >= m_lostKeys.size())
        return {};
    const auto &[key, source] = m_lostKeys[id.toULongLong()];
    if (column > 0)
        return {.text = column == 1 ? SurvivorText::change(key) : source};
    return {.text = key.rangeEnd.isEmpty() ? shortName(key.key)
                                           : shortName(key.key) + u" … "_s + shortName(key.rangeEnd),
            .isFixed = true};
}

} // namespace etcdscope
