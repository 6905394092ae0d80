// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/keyhistorypage.h"

#include "core/datadir/memberfiles.h"
#include "core/datadir/outcomematching.h"
#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/preferences/preferences.h"
#include "ui/keyhistory/historylist.h"
#include "ui/keyhistory/loghistory.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/text/storetext.h"
#include "ui/values/exittext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/rowtable.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/locationrow.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/question.h"
#include "ui/workspace/recoveredkeys.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QList>
#include <QPushButton>
#include <QShowEvent>
#include <QStringList>
#include <QToolButton>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace etcdscope {

KeyHistoryPage::KeyHistoryPage(OpenTabs &openTabs, OpenKey &key, WriteTarget &target,
                               const SnapshotInfo *snapshot, OutcomeMatching *matching,
                               const CommandPlaces &actions, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_key(key)
    , m_target(target)
    , m_snapshot(snapshot)
    , m_matching(matching)
    , m_title(new KeyLabel(this))
    , m_facts(new FactsLabel(this))
    , m_list(new HistoryList(key.keys(), HistoryModel::Scope::OneKey, this))
    , m_compare(new QAction(tr("Compare with Current"), this))
    , m_others(new QAction(tr("Show Transaction"), this))
    , m_leaseEffect(new NoteLine(Glyph::Information, QStringLiteral("historyLeaseEffect"), this))
    , m_effect(new CutLabel(this))
    , m_copy(newButton(tr("Copy Value"), "historyCopy", [this] { copyValue(); }))
    , m_travel(newButton(tr("Browse Keys Then"), "historyTravel",
                         [this] {
                             Workspace::lead(this,
                                             ToPast{.item = m_key.key(),
                                                    .revision = chosen()->revision - chosen()->isDeletion});
                         }))
    , m_stage(newButton(tr("Stage"), "historyStage", [this] { restore(true); }))
    , m_restore(newButton(tr("Restore…"), "historyRestore", [this] { restore(false); }))
{
    setObjectName(QStringLiteral("keyHistoryPage"));
    buildLayout(actions);
    m_again.setSingleShot(true);
    const auto follow = [this] {
        if (isVisible() && !m_again.isActive())
            m_again.start(m_list->model().rowCount() == 0 ? 0 : 300);
    };
    connect(&key, &OpenKey::factsChanged, this, follow);
    connect(&key, &OpenKey::opened, this, follow);
    connect(&key.keys().feed(), &LiveFeed::historyReplaced, this, &KeyHistoryPage::present);
    connect(&m_again, &QTimer::timeout, this, &KeyHistoryPage::read);
    connect(&m_list->note(), &NoteLine::linkClicked, this,
            [this] { m_hasFailed ? present() : showSimilarKeys(); });
    connect(m_list, &HistoryList::chosenChanged, this, &KeyHistoryPage::updateButtons);
    connect(m_compare, &QAction::triggered, this, &KeyHistoryPage::compareWithCurrent);
    connect(m_others, &QAction::triggered, this, [this] {
        Workspace::lead(this,
                        ToFolderHistory{.api = m_key.keys().store().api(), .revision = chosen()->revision});
    });
    connect(&target, &WriteTarget::changed, this, &KeyHistoryPage::updateButtons);
}

KeyHistoryPage::~KeyHistoryPage() = default;

QPushButton *KeyHistoryPage::newButton(const QString &text, const char *name,
                                       const std::function<void()> &act)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(QLatin1String(name));
    connect(button, &QPushButton::clicked, this, act);
    return button;
}

void KeyHistoryPage::buildLayout(const CommandPlaces &actions)
{
    m_title->setSeparator(m_key.keys().index().separator());
    m_facts->setObjectName(QStringLiteral("historyFacts"));
    m_effect->setObjectName(QStringLiteral("historyEffect"));
    m_compare->setObjectName(QStringLiteral("historyCompare"));
    m_others->setObjectName(QStringLiteral("historyOthers"));
    m_list->table().insertActions(m_list->table().actions().first(), {m_compare, m_others});
    m_others->setToolTip(tr("Lists all keys that changed in this revision"));
    m_list->addTool(newHeadButton(m_others, this));
    m_travel->setVisible(m_key.features().history);
    setButtonRole(*m_travel, ButtonRole::Link);
    setButtonRole(*m_restore, ButtonRole::Main);
    const std::shared_ptr<const MemberFiles> files = memberFilesOf(m_snapshot);
    FrameRow *const header = newLocationRow(actions, this);
    QHBoxLayout &head = header->parts();
    for (QWidget *const part : QList<QWidget *>{m_title, m_facts, m_travel})
        head.addWidget(part, part == m_facts ? 1 : 0);
    if (files)
        head.addWidget(m_copy);
    QToolButton *const history = newPressedHistoryButton(actions, this);
    connect(history, &QToolButton::clicked, this, &KeyHistoryPage::left);
    head.addWidget(history);
    head.addWidget(
        newMoreButton(QStringLiteral("historyMore"), tr("History actions"), {m_compare, m_others}, this));

    QList<QWidget *> notes{m_leaseEffect};
    QWidget *footer = nullptr;
    if (files) { // nothing is restored into files, but into a cluster
        for (QWidget *const unused : QList<QWidget *>{m_effect, m_stage, m_restore})
            unused->hide();
        m_request = new NoteLine(Glyph::History, QStringLiteral("historyRequest"), this);
        notes.prepend(m_request);
        connect(m_request, &NoteLine::linkClicked, this,
                [this] { Workspace::lead(this, ToWalEntry{m_log->walRequestOf(*chosen())->row}); });
        footer = m_recovered =
            new RecoveredKeysBar(m_openTabs, QStringLiteral("historyRecovered"), files->clusterId, this);
    } else {
        auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
        for (QWidget *const part : QList<QWidget *>{m_effect, m_copy, m_stage, m_restore})
            buttons->parts().addWidget(part, part == m_effect);
        footer = buttons;
    }
    framePage(*this, {.header = header, .content = m_list, .notes = notes, .footer = footer});
    orderTabsByLayout(*this);
    setFirstFocus(*this, m_list);
}

void KeyHistoryPage::present()
{
    m_list->model().reset({}, [this](const KeyVersion &version) { return m_log->readValue(version); });
    m_title->setKey(m_key.key());
    m_facts->setSentence(tr("Loading history…"));
    m_list->note().setText({});
    m_history = std::make_unique<KeyHistory>(m_key.keys().store(), m_key.key());
    connect(m_history.get(), &KeyHistory::finished, this, [this](const std::optional<Error> &error) {
        m_hasFailed = error.has_value();
        if (!error)
            return showVersions(m_history->versions(), m_history->span().oldest);
        m_facts->setSentence({});
        m_list->note().setText(tr("The history could not be read. %1").arg(errorText(*error)), tr("Retry"));
    });
    if (m_matching) {
        m_log = std::make_unique<LogHistory>(memberFilesOf(m_snapshot), *m_matching, m_key.key());
        connect(m_log.get(), &LogHistory::finished, this, &KeyHistoryPage::addLog);
    }
    read();
}

void KeyHistoryPage::addLog()
{
    if (m_history->isActive() || m_history->span().newest == 0)
        return; // the versions of the store are still to come
    if (m_list->chosenRow() == initialRow())
        m_list->table().clearSelection(); // the user has not chosen one, and the log may have a better one
    showVersions(m_history->versions(), m_history->span().oldest);
}

/// The newest change. For a key that was deleted in a WAL, a proven deletion is preferred to a possible one.
int KeyHistoryPage::initialRow() const
{
    std::optional<int> possible;
    std::optional<int> newest;
    for (int row = 0; row < m_list->model().rowCount(); ++row) {
        const KeyVersion &one = m_list->model().versionAt(row);
        if (one.isVoid)
            continue;
        newest = newest.value_or(row);
        if (one.isDeletion && one.logStep >= 0) {
            if (!one.isInDoubt)
                return row;
            possible = possible.value_or(row);
        } else if (!one.isDeletion && one.source == KeyVersion::Source::Store) {
            return *newest;
        } else if (!one.isInDoubt) {
            break;
        }
    }
    return possible.value_or(newest.value_or(0));
}

int KeyHistoryPage::offeredRow() const
{
    return chosen() && chosen()->isDeletion ? m_list->model().rowBefore(m_list->chosenRow())
                                            : m_list->chosenRow();
}

PastValue KeyHistoryPage::offeredValue() const
{
    return offeredRow() < 0 ? PastValue() : m_list->model().valueAfter(offeredRow());
}

void KeyHistoryPage::read()
{
    KeySpace &keys = m_key.keys();
    if (!isVisible() || !m_history || m_title->key() != m_key.key())
        return;
    if (m_history->isActive() || (!m_key.features().history && m_key.state() == OpenKey::State::Reading))
        m_again.start(200);
    else if (m_key.features().history)
        m_history->start(knownChanges(m_key.key(), keys.journal(), keys.feed().seen()));
    else
        showVersions(m_key.current() ? std::vector{*m_key.current()} : std::vector<Entry>(),
                     m_key.readAt().value);
}

void KeyHistoryPage::showVersions(const std::vector<Entry> &stored, qint64 oldest)
{
    KeySpace &keys = m_key.keys();
    std::vector<KeyVersion> versions =
        timelineOf(m_key.key(), stored, oldest, keys.journal(), keys.feed().seen(), m_key.features().history);
    if (m_log)
        versions = m_log->joinedWith(std::move(versions));
    for (KeyVersion &one : versions) {
        one.key = m_key.key();
        if (!m_key.features().history && !stored.empty() && one.revision == stored.back().modRevision)
            one.value = stored.back().value;
    }
    showSummary(versions);
    m_list->setVersions(VersionRefs(versions.begin(), versions.end()));
    if (m_list->chosenRow() < 0)
        m_list->choose(initialRow());
}

void KeyHistoryPage::showSummary(const std::vector<KeyVersion> &versions)
{
    std::array<qint64, 4> counts{}; // by source
    for (const KeyVersion &one : versions)
        counts[size_t(one.source)] +=
            one.source == KeyVersion::Source::Gone ? one.version : !one.isDeletion && !one.isVoid;
    QList<Fact> facts{{m_key.features().changes ? tr("Versions: %1 in the cluster")
                       : m_log                  ? tr("Versions: %1 in the database")
                                                : tr("Versions: %1 in the snapshot"),
                       formatNumber(counts[0])}};
    if (counts[1] > 0)
        facts += Fact{tr("%1 stored locally"), formatNumber(counts[1])};
    if (counts[3] > 0)
        facts += Fact{tr("%1 in the WAL"), formatNumber(counts[3])};
    if (counts[2] > 0)
        facts += Fact{tr("%1 unavailable"), formatNumber(counts[2])};
    m_facts->setFacts(facts);

    QStringList notes;
    if (!m_key.features().history)
        notes += tr("The v2 API has no history. These versions come from local data.");
    else if (m_history->isCut())
        notes += tr("Only the newest versions were read. For older ones, use “Browse Keys Then”.");
    else if (m_history->span().oldest > 1)
        notes += tr("The history before %1 was compacted.").arg(revisionText(m_history->span().oldest));
    const bool hasNone = versions.empty() && (!m_log || m_log->isFinished());
    if (hasNone)
        notes.prepend(tr("No versions were found."));
    if (m_history->mayMissLives())
        notes += tr("If the key was created and deleted earlier, those versions may be missing.");
    if (m_log)
        notes += m_log->notes();
    m_list->note().setText(notes.join(u' '), hasNone ? tr("Show Keys with This Prefix") : QString());
}

const KeyVersion *KeyHistoryPage::chosen() const
{
    return m_list->chosenRow() < 0 ? nullptr : &m_list->model().versionAt(m_list->chosenRow());
}

/// Adds the key's present state to the selection.
void KeyHistoryPage::compareWithCurrent()
{
    const HistoryModel &model = m_list->model();
    int current = 0;
    while (current + 1 < model.rowCount() && model.versionAt(current).source != KeyVersion::Source::Store)
        ++current;
    m_list->choose(m_list->chosenRow());
    m_list->table().selectionModel()->select(model.index(current, 0),
                                             QItemSelectionModel::Select | QItemSelectionModel::Rows);
}

/// The name of a lock or an election is no key, but the beginning of its keys.
void KeyHistoryPage::showSimilarKeys()
{
    const QByteArray key = m_key.key();
    Workspace::lead(
        this, ToFolderHistory{.folder = key.first(key.lastIndexOf(m_key.keys().index().separator()) + 1),
                              .api = m_key.keys().store().api(),
                              .key = key});
}

void KeyHistoryPage::updateButtons()
{
    const PastValue offered = offeredValue();
    const std::optional<Entry> &now = m_key.current();
    const bool isRead = offered.bytes && (now || m_key.state() == OpenKey::State::Absent || m_log);
    const QString objection = !isRead || m_log            ? QString()
                              : !m_key.features().changes ? unchangeableText()
                              : !m_key.mayWrite()         ? tr("This user may not write this key.")
                              : now && now->value == offered.bytes && !hasOtherLease()
                                  ? tr("The key has this value now.")
                                  : QString();
    m_stage->setEnabled(isRead && !m_log && objection.isEmpty());
    if (!m_stage->isEnabled() && m_question)
        m_question->cancel();
    m_restore->setEnabled(m_stage->isEnabled() && m_target.refusal().isEmpty());
    m_restore->setToolTip(plainToolTip(m_target.refusal()));
    m_effectText =
        (!m_stage->isEnabled() ? objection
         : now                 ? tr("Restores the value of %1.")
                     .arg(positionText(m_key.features(), m_list->model().versionAt(offeredRow()).revision))
               : tr("Restoring creates the key again."));
    m_leaseText =
        (!m_stage->isEnabled()      ? QString()
         : !offered.lease.isKnown() ? tr("Only the value is restored: its lease at that time is not known.")
         : !hasOtherLease()         ? QString()
         : offered.lease == 0       ? tr("Restoring removes the lease: the key had none then.")
                                    : tr("Restoring attaches the key to the lease it had then, %1.")
                                    .arg(leaseText(offered.lease.stored())));
    placeEffect();
    const bool isText = isRead && QString::fromUtf8(*offered.bytes).toUtf8() == offered.bytes &&
                        !offered.bytes->contains('\0');
    m_copy->setEnabled(isText);
    m_copy->setToolTip(plainToolTip(
        isRead && !isText ? tr("This value is not text. Copy it from the Hex view.") : QString()));
    m_compare->setEnabled(chosen());
    m_others->setEnabled(chosen() && chosen()->source == KeyVersion::Source::Store);
    m_travel->setEnabled(m_others->isEnabled());
    if (m_request)
        showRequest();
}

void KeyHistoryPage::showRequest()
{
    const KeyVersion *const one = chosen();
    m_request->setText(one ? m_log->describeVersion(*one) : QString(),
                       one && m_log->walRequestOf(*one) ? tr("Show in WAL") : QString());
    QList<RecoveredKey> keys;
    if (const PastValue offered = offeredValue(); offered.bytes)
        keys += RecoveredKey{m_key.key(), *offered.bytes,
                             !m_log->isCertain(m_list->model().versionAt(offeredRow())),
                             offered.lease.idIfKnown() != 0};
    m_recovered->setKeys(keys);
}

/// The sentence stands beside the buttons if it fits there, and else above them.
void KeyHistoryPage::placeEffect()
{
    int room = width() - 32;
    for (const QPushButton *button : {m_copy, m_stage, m_restore})
        room -= button->sizeHint().width() + 8;
    const bool fits = fontMetrics().horizontalAdvance(m_effectText) <= room;
    m_effect->setText(fits ? m_effectText : QString());
    m_leaseEffect->setText(fits ? m_leaseText : QString(m_effectText + u' ' + m_leaseText).trimmed());
}

void KeyHistoryPage::resizeEvent(QResizeEvent *)
{
    placeEffect();
}

bool KeyHistoryPage::hasOtherLease() const
{
    const KeyLease lease = offeredValue().lease;
    return lease.isKnown() && lease != m_key.current().value_or(Entry()).lease;
}

void KeyHistoryPage::copyValue()
{
    const KeyVersion &version = m_list->model().versionAt(offeredRow());
    const QByteArray value = offeredValue().bytes.value_or(QByteArray());
    ValueExit exit;
    exit.countIfSecret(value, m_key.keys().preferences().rules().ruleOf(m_key.key()).encoding);
    const QString which = version.source == KeyVersion::Source::Log
                              ? tr("entry %1").arg(formatNumber(m_log->walRequestOf(version)->index))
                              : positionText(m_key.features(), version.revision);
    emit noted(copyValues(QString::fromUtf8(value), exit, tr("Value of %1 copied").arg(which)));
}

void KeyHistoryPage::askToReplace(bool stages)
{
    const auto replace = [this, stages] {
        m_key.keys().pending().discard(m_key.key());
        restore(stages);
    };
    m_question =
        &ask(*this,
             {.name = "historyQuestion",
              .title = m_key.draft() ? tr("Replace your unsaved edit of this key with the selected version?")
                                     : tr("Replace the staged change of this key with the selected version?"),
              .answers = {{tr("Replace"), "historyReplace", replace}}});
}

void KeyHistoryPage::restore(bool stages)
{
    PendingChanges &pending = m_key.keys().pending();
    if (pending.hasValue(m_key.key()))
        return askToReplace(stages);
    const PastValue offered = offeredValue();
    if (!offered.bytes)
        return;
    // An edit has no lease. The stage shows both differences, and asks if the lease has ended.
    if (hasOtherLease()) {
        Write write = Write::create(m_key.key(), *offered.bytes, LeaseChoice::of(offered.lease));
        write.expected = m_key.current();
        write.isVerbatim = true;
        (void)pending.put({write}); // nothing is in its way
        return Workspace::lead(this, ToStage{.api = m_key.keys().store().api()});
    }
    pending.beginEdit({.key = m_key.key(),
                       .base = m_key.current().value_or(Entry{.key = m_key.key()}),
                       .isNew = !m_key.current(),
                       .value = *offered.bytes});
    emit restoreRequested(stages);
}

void KeyHistoryPage::showEvent(QShowEvent *)
{
    m_again.start(0);
}

void KeyHistoryPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
