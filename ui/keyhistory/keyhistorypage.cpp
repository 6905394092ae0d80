// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/keyhistorypage.h"

#include "core/base/printable.h"
#include "core/datadir/memberfiles.h"
#include "core/datadir/outcomematching.h"
#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/preferences/preferences.h"
#include "ui/keyhistory/loghistory.h"
#include "ui/keyhistory/versionslider.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/values/exittext.h"
#include "ui/values/valuechangeview.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/fullwidthbutton.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/question.h"
#include "ui/workspace/recoveredkeys.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAbstractItemView>
#include <QAbstractSlider>
#include <QComboBox>
#include <QDate>
#include <QDateTime>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QList>
#include <QPushButton>
#include <QShowEvent>
#include <QSignalBlocker>
#include <QStringList>
#include <QToolButton>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

// The data of the choices in "compared with". The others are those of choiceOf().
constexpr qint64 withNow = -1;
constexpr qint64 withPrevious = -2;

/// The revision, or a number below these two for a request that has none.
qint64 choiceOf(const KeyVersion &version)
{
    return version.revision == 0 && version.logStep >= 0 ? withPrevious - 1 - version.logStep
                                                         : version.revision;
}

} // namespace

KeyHistoryPage::KeyHistoryPage(OpenTabs &openTabs, OpenKey &key, WriteTarget &target,
                               const SnapshotInfo *snapshot, OutcomeMatching *matching, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_key(key)
    , m_target(target)
    , m_snapshot(snapshot)
    , m_matching(matching)
    , m_header(new FrameRow(FrameRow::Kind::Head, this))
    , m_title(new KeyLabel(this))
    , m_facts(new FactsLabel(this))
    , m_slider(new VersionSlider(m_versions, this))
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("historyNote"), this))
    , m_view(new ValueChangeView(QStringLiteral("history"), this))
    , m_other(new QComboBox(this))
    , m_leaseEffect(new NoteLine(Glyph::Information, QStringLiteral("historyLeaseEffect"), this))
    , m_effect(new CutLabel(this))
    , m_copy(newButton(tr("Copy Value"), "historyCopy", [this] { copyValue(); }))
    , m_travel(newButton(
          tr("Keys at This Revision"), "historyTravel",
          [this] { Workspace::lead(this, ToPast{.item = m_key.key(), .revision = chosen()->revision}); }))
    , m_stage(newButton(tr("Stage"), "historyStage", [this] { restore(true); }))
    , m_restore(newButton(tr("Restore…"), "historyRestore", [this] { restore(false); }))
{
    setObjectName(QStringLiteral("keyHistoryPage"));
    buildLayout();
    m_again.setSingleShot(true);
    const auto follow = [this] {
        if (isVisible() && !m_again.isActive())
            m_again.start(m_versions.empty() ? 0 : 1'000);
    };
    connect(&key, &OpenKey::factsChanged, this, follow);
    connect(&key, &OpenKey::opened, this, follow);
    connect(&key.keys().feed(), &LiveFeed::historyReplaced, this, &KeyHistoryPage::present);
    connect(&m_again, &QTimer::timeout, this, &KeyHistoryPage::read);
    connect(m_note, &NoteLine::linkClicked, this, &KeyHistoryPage::present);
    connect(m_slider, &QAbstractSlider::valueChanged, this, &KeyHistoryPage::showChosen);
    connect(m_other, &QComboBox::currentIndexChanged, this, &KeyHistoryPage::showChosen);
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

void KeyHistoryPage::buildLayout()
{
    m_title->setSeparator(m_key.keys().index().separator());
    m_facts->setObjectName(QStringLiteral("historyFacts"));
    m_effect->setObjectName(QStringLiteral("historyEffect"));
    m_other->setObjectName(QStringLiteral("historyOther"));
    m_other->setAccessibleName(tr("Compared with"));
    m_other->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_other->setMinimumContentsLength(std::max(14, int(tr("Compare with current").size())));
    m_view->addTool(m_other);
    m_travel->setVisible(m_key.features().history);
    setButtonRole(*m_travel, ButtonRole::Link);
    setButtonRole(*m_restore, ButtonRole::Main);
    const std::shared_ptr<const MemberFiles> files = memberFilesOf(m_snapshot);
    QHBoxLayout &head = m_header->parts();
    head.addStretch(0); // for want of tabs
    QWidget *const version = m_view->lendControls(head);
    if (files)
        head.addWidget(m_copy);
    head.addWidget(new FullWidthButton(this));
    QToolButton *const back = newBackButton("historyBack", tr("Back to Value"), this);
    connect(back, &QToolButton::clicked, this, &KeyHistoryPage::left);
    head.insertWidget(0, back);
    auto *const facts = new FrameRow(FrameRow::Kind::Second, this);
    facts->parts().setContentsMargins(12, 0, 12, 1); // the title has a margin of its own
    facts->parts().addWidget(m_title);
    m_facts->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_facts->setMinimumWidth(12 * fontMetrics().height());
    facts->parts().addWidget(m_facts, 1);
    facts->parts().addWidget(m_travel);

    // The notes differ from version to version. Here they move neither the diff's first line nor the slider.
    QList<QWidget *> notes{m_note, m_leaseEffect, version, m_slider};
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
    framePage(*this,
              {.header = m_header, .facts = facts, .content = m_view, .notes = notes, .footer = footer});
    orderTabsByLayout(*this);
    setFirstFocus(*this, m_slider);
}

void KeyHistoryPage::present()
{
    m_reading.cancel();
    m_readingLog.cancel();
    m_versions.clear();
    m_other->clear();
    m_title->setKey(m_key.key());
    m_facts->setSentence(tr("Loading history…"));
    m_note->setText({});
    m_slider->setOldest(1);
    m_view->showNothing({});
    updateButtons();
    m_history = std::make_unique<KeyHistory>(m_key.keys().store(), m_key.key());
    connect(m_history.get(), &KeyHistory::finished, this, [this](const std::optional<Error> &error) {
        if (!error)
            return showVersions(m_history->versions(), m_history->span().oldest);
        m_facts->setSentence({});
        m_note->setText(tr("The history could not be read. %1").arg(errorText(*error)), tr("Retry"));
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
    if (m_slider->value() == initialPlace())
        m_versions.clear(); // the user has not chosen one, and the log may have a better one
    showVersions(m_history->versions(), m_history->span().oldest);
}

/// People come for the value before the present one.
int KeyHistoryPage::placeOfFormerValue() const
{
    const auto present = std::find_if(m_versions.rbegin(), m_versions.rend(),
                                      [](const KeyVersion &one) { return !one.isVoid; });
    if (present == m_versions.rend())
        return int(m_versions.size()) - 1;
    const auto former = std::find_if(present + 1, m_versions.rend(), [](const KeyVersion &one) {
        return !one.isDeletion && !one.isVoid && one.source != KeyVersion::Source::Gone;
    });
    return int(m_versions.rend() - (former == m_versions.rend() ? present : former)) - 1;
}

/// For a deleted key, the WAL's request that deleted it. A proven deletion is preferred to a possible one.
int KeyHistoryPage::initialPlace() const
{
    std::optional<int> possible;
    for (int place = int(m_versions.size()) - 1; place >= 0; --place) {
        const KeyVersion &one = m_versions[size_t(place)];
        if (one.isVoid)
            continue;
        if (one.isDeletion && one.logStep >= 0) {
            if (!one.isInDoubt)
                return place;
            possible = possible.value_or(place);
        } else if (!one.isDeletion && one.source == KeyVersion::Source::Store) {
            return placeOfFormerValue();
        } else if (!one.isInDoubt) {
            break;
        }
    }
    return possible.value_or(placeOfFormerValue());
}

size_t KeyHistoryPage::previousPlace() const
{
    size_t previous = size_t(m_slider->value()) - 1;
    while (previous < m_versions.size() && m_versions[previous].source == KeyVersion::Source::Log &&
           (m_versions[previous].isVoid || m_log->walRequestOf(m_versions[previous])->touch.keepsValue ||
            (chosen()->isDeletion && m_versions[previous].isDeletion)))
        --previous;
    return previous;
}

const KeyVersion *KeyHistoryPage::offered() const
{
    const KeyVersion *const one = chosen();
    return m_log && one && one->isDeletion && previousPlace() < m_versions.size()
               ? &m_versions[previousPlace()]
               : one;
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
    const qint64 revision = chosen() ? choiceOf(*chosen()) : -1;
    const qint64 other = m_other->currentData().toLongLong();
    m_reading.cancel();
    m_versions = timelineOf(m_key.key(), stored, oldest, m_key.keys().journal(), m_key.keys().feed().seen());
    if (!m_key.features().history && !stored.empty())
        m_versions.back().value = stored.back().value;
    if (m_log)
        m_versions = m_log->joinedWith(std::move(m_versions));
    const int count = int(m_versions.size());
    int place = int(std::ranges::find(m_versions, revision, choiceOf) - m_versions.begin());
    if (place == count)
        place = initialPlace();

    const QSignalBlocker still(m_slider);
    const QSignalBlocker quiet(m_other);
    m_slider->setRange(0, std::max(count - 1, 0));
    m_slider->setValue(place);
    m_slider->setOldest(m_key.features().history && !m_history->isCut() ? oldest : 1);
    if (!m_other->view()->isVisible()) {
        m_other->clear();
        m_other->addItem(tr("Compare with current"), withNow);
        m_other->addItem(tr("Compare with previous"), withPrevious);
        for (auto one = m_versions.rbegin(); one != m_versions.rend(); ++one) {
            if (one->source == KeyVersion::Source::Log)
                m_other->addItem(
                    tr("Compare with entry %1").arg(formatNumber(m_log->walRequestOf(*one)->index)),
                    choiceOf(*one));
            else if (one->revision > 0)
                m_other->addItem(tr("Compare with %1")
                                     .arg(one->version > 0 && one->source == KeyVersion::Source::Store
                                              ? VersionSlider::nameOf(*one)
                                              : positionText(m_key.features(), one->revision)),
                                 one->revision);
        }
        m_other->setCurrentIndex(std::max(m_other->findData(other), 0));
    }
    showSummary();
    showChosen();
}

void KeyHistoryPage::showSummary()
{
    std::array<qint64, 4> counts{}; // by source
    for (const KeyVersion &one : m_versions)
        counts[size_t(one.source)] +=
            one.source == KeyVersion::Source::Gone ? one.version : !one.isDeletion && !one.isVoid;
    QList<Fact> facts{{m_key.features().changes ? tr("versions: %1 in the cluster")
                       : m_log                  ? tr("versions: %1 in the database")
                                                : tr("versions: %1 in the snapshot"),
                       formatNumber(counts[0])}};
    if (counts[1] > 0)
        facts += Fact{tr("%1 stored locally"), formatNumber(counts[1])};
    if (counts[3] > 0)
        facts += Fact{tr("%1 in the WAL"), formatNumber(counts[3])};
    if (counts[2] > 0)
        facts += Fact{tr("%1 unavailable"), formatNumber(counts[2])};
    if (m_history->span().oldest > 1)
        facts += Fact{tr("compacted before revision %1"), formatNumber(m_history->span().oldest)};
    m_facts->setFacts(facts);

    QStringList notes;
    if (!m_key.features().history)
        notes += tr("The v2 API has no history. These versions come from local data.");
    else if (m_history->isCut())
        notes += tr("Only the newest versions were read. For older ones, use “Keys at This Revision”.");
    else if (m_versions.size() == 1 && m_versions.front().version == 1)
        notes += tr("Never changed since revision %1.").arg(formatNumber(m_versions.front().revision));
    if (m_history->mayMissLives())
        notes += tr("If the key was created and deleted earlier, those versions may be missing.");
    if (m_log)
        notes += m_log->notes();
    m_note->setText(notes.join(u' '));
}

const KeyVersion *KeyHistoryPage::chosen() const
{
    return m_versions.empty() ? nullptr : &m_versions[size_t(m_slider->value())];
}

bool KeyHistoryPage::hasValue(size_t place)
{
    const KeyVersion &one = m_versions[place];
    if (one.source == KeyVersion::Source::Log)
        return hasLoggedValue(place);
    if (one.value || one.isDeletion || one.source != KeyVersion::Source::Store)
        return true;
    m_reading =
        m_key.keys().store().get(m_key.key(), {.at = {std::max(one.revision, m_history->span().oldest)}});
    m_reading.then(this, [this, place](const Result<ReadResult> &result) {
        if (result && result->entry && result->entry->modRevision == m_versions[place].revision) {
            m_versions[place].value = result->entry->value;
            m_versions[place].lease = result->entry->lease;
            return showChosen();
        }
        m_view->showNothing(tr("This version could not be read"),
                            result ? QString() : errorText(result.error()));
        m_again.start(1'000); // it may have been compacted
    });
    return false;
}

bool KeyHistoryPage::hasLoggedValue(size_t place)
{
    const KeyVersion &one = m_versions[place];
    if (one.value || one.isDeletion || m_log->walRequestOf(one)->touch.keepsValue)
        return true;
    m_readingLog = m_log->readValue(one);
    m_readingLog.then(this, [this, place](const Result<std::optional<QByteArray>> &value) {
        if (!value || !*value)
            return m_view->showNothing(tr("This version could not be read"),
                                       tr("The WAL has changed since it was opened."));
        m_versions[place].value = *value;
        showChosen();
    });
    return false;
}

QString KeyHistoryPage::titleOf(const KeyVersion &version) const
{
    QStringList parts{VersionSlider::nameOf(version)};
    if (const TrailStep *const step = m_log ? m_log->walRequestOf(version) : nullptr) {
        parts += tr("entry %1").arg(formatNumber(step->index));
        if (!step->user.isEmpty())
            parts += printable(step->user);
    }
    if (version.value)
        parts += formatSize(version.value->size());
    if (version.lease.idIfKnown() != 0)
        parts += tr("lease %1").arg(leaseText(version.lease.stored()));
    // A version that is only kept here may be of a former history.
    const QString made = version.source == KeyVersion::Source::Store && !version.isOwn
                             ? revisionTimeText(&m_key.keys().feed().clock(), version.revision)
                             : QString();
    if (!made.isEmpty())
        parts += made;
    else if (version.time > 0)
        parts += (version.isOwn ? tr("by you, %1") : tr("seen %1")).arg(momentText(version.time));
    return parts.join(QStringLiteral(" · "));
}

void KeyHistoryPage::showChosen()
{
    m_reading.cancel();
    m_readingLog.cancel();
    updateButtons();
    const KeyVersion *const one = chosen();
    if (!one && m_log && !m_log->isFinished())
        return m_view->showNothing({});
    if (!one)
        return m_view->showNothing(tr("No versions found"));
    m_slider->setAccessibleDescription(titleOf(*one));
    if (one->source == KeyVersion::Source::Gone)
        return m_view->showNothing(tr("Compacted"),
                                   m_key.features().changes
                                       ? tr("The cluster only knows how many versions there were.")
                                       : tr("The snapshot only has the number of these versions."));

    if (one->source == KeyVersion::Source::Log && m_log->walRequestOf(*one)->touch.keepsValue)
        return m_view->showNothing(tr("Value unchanged"), tr("It only sets the key's lease."));

    const auto place = size_t(m_slider->value());
    const qint64 choice = one->isDeletion ? withPrevious : m_other->currentData().toLongLong();
    const size_t other = choice == withPrevious
                             ? previousPlace()
                             : size_t(std::ranges::find(m_versions, choice, choiceOf) - m_versions.begin());
    for (size_t i = 0; i < m_versions.size() && m_key.features().history; ++i) {
        if (i != place && i != other && m_versions[i].source != KeyVersion::Source::Journal)
            m_versions[i].value.reset(); // thousands of large values would not fit
    }
    const bool hasOther = other < m_versions.size();
    if (!hasValue(place) || (hasOther && !hasValue(other)))
        return;
    std::optional<QByteArray> before = hasOther ? m_versions[other].value : std::nullopt;
    if (choice == withNow && m_key.current())
        before = m_key.current()->value;
    else if (choice == withPrevious && !before && one->version > 1)
        before = one->value; // that value is not known, so there is no difference to show
    // A request of the log that the database lacks is newer than the key's present value.
    const qint64 now = m_key.current() ? m_key.current()->modRevision : m_key.readAt().value;
    const bool isAhead =
        one->source == KeyVersion::Source::Log && (one->revision == 0 || one->revision > now);
    const bool isOlder = choice == withNow ? !isAhead : hasOther && other > place;
    m_view->present(titleOf(*one), before, one->value,
                    m_key.keys().preferences().rules().ruleOf(m_key.key()).encoding, isOlder);
}

void KeyHistoryPage::updateButtons()
{
    const KeyVersion *const one = offered();
    const std::optional<Entry> &now = m_key.current();
    const bool isRead = one && one->value && (now || m_key.state() == OpenKey::State::Absent || m_log);
    const QString objection = !isRead || m_log            ? QString()
                              : !m_key.features().changes ? unchangeableText()
                              : !m_key.mayWrite()         ? tr("This user may not write this key.")
                              : now && now->value == one->value && !hasOtherLease()
                                  ? tr("The key has this value now.")
                                  : QString();
    m_stage->setEnabled(isRead && !m_log && objection.isEmpty());
    if (!m_stage->isEnabled() && m_question)
        m_question->cancel();
    m_restore->setEnabled(m_stage->isEnabled() && m_target.refusal().isEmpty());
    m_restore->setToolTip(plainToolTip(m_target.refusal()));
    m_effectText = (!m_stage->isEnabled() ? objection
                    : now                 ? tr("Restoring writes a new version.")
                                          : tr("Restoring creates the key again."));
    m_leaseText =
        (!m_stage->isEnabled()   ? QString()
         : !one->lease.isKnown() ? tr("Only the value is restored: its lease at that time is not known.")
         : !hasOtherLease()      ? QString()
         : one->lease == 0       ? tr("Restoring removes the lease: the key had none then.")
                                 : tr("Restoring attaches the key to the lease it had then, %1.")
                                 .arg(leaseText(one->lease.stored())));
    placeEffect();
    const bool isText =
        isRead && QString::fromUtf8(*one->value).toUtf8() == one->value && !one->value->contains('\0');
    m_copy->setEnabled(isText);
    m_copy->setToolTip(plainToolTip(
        isRead && !isText ? tr("This value is not text. Copy it from the Hex view.") : QString()));
    m_other->setVisible(one && !chosen()->isDeletion); // a deletion shows what it deleted
    m_travel->setEnabled(one && chosen()->source == KeyVersion::Source::Store);
    if (m_request)
        showRequest();
}

void KeyHistoryPage::showRequest()
{
    const KeyVersion *const one = chosen();
    m_request->setText(one ? m_log->describeVersion(*one) : QString(),
                       one && m_log->walRequestOf(*one) ? tr("Show in WAL") : QString());
    QList<RecoveredKey> keys;
    if (const KeyVersion *const version = offered(); version && version->value)
        keys += RecoveredKey{m_key.key(), *version->value, !m_log->isCertain(*version),
                             version->lease.idIfKnown() != 0};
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
    return chosen()->lease.isKnown() && chosen()->lease != m_key.current().value_or(Entry()).lease;
}

void KeyHistoryPage::copyValue()
{
    const KeyVersion &version = *offered();
    ValueExit exit;
    exit.countIfSecret(*version.value, m_key.keys().preferences().rules().ruleOf(m_key.key()).encoding);
    const QString which = version.source == KeyVersion::Source::Log
                              ? tr("entry %1").arg(formatNumber(m_log->walRequestOf(version)->index))
                              : positionText(m_key.features(), version.revision);
    emit noted(copyValues(QString::fromUtf8(*version.value), exit, tr("Value of %1 copied").arg(which)));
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
    // An edit has no lease. The stage shows both differences, and asks if the lease has ended.
    if (hasOtherLease()) {
        Write write = Write::create(m_key.key(), *chosen()->value, LeaseChoice::of(chosen()->lease));
        write.expected = m_key.current();
        write.isVerbatim = true;
        (void)pending.put({write}); // nothing is in its way
        return Workspace::lead(this, ToStage{.api = m_key.keys().store().api()});
    }
    pending.beginEdit({.key = m_key.key(),
                       .base = m_key.current().value_or(Entry{.key = m_key.key()}),
                       .isNew = !m_key.current(),
                       .value = *chosen()->value});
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
