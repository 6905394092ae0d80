// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/recoveredkeys.h"

#include "core/base/async/background.h"
#include "core/base/files/wholefile.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/stage/staging.h"
#include "core/store/readsteps.h"
#include "core/transfer/exportlines.h"
#include "core/values/content/safefilename.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/pendingtext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/environmentlook.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/workspace.h"

#include <QBoxLayout>
#include <QDir>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QStringList>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

using RecoveredKeys = QList<RecoveredKey>;

/// Splits the keys by RecoveredKey::isUncertain into two lists, and leaves out an empty one.
QList<RecoveredKeys> byCertainty(const RecoveredKeys &keys)
{
    QList<RecoveredKeys> kinds(2);
    for (const RecoveredKey &one : keys)
        kinds[one.isUncertain ? 1 : 0] += one;
    kinds.removeIf([](const RecoveredKeys &kind) { return kind.isEmpty(); });
    return kinds;
}

Completeness certaintyOf(const RecoveredKeys &keys)
{
    return std::ranges::any_of(keys, &RecoveredKey::isUncertain) ? Completeness::Uncertain
                                                                 : Completeness::Complete;
}

QString certaintyTitle(const RecoveredKeys &kind)
{
    return kind.first().isUncertain
               ? RecoveredKeysBar::tr("%Ln uncertain value(s)", nullptr, int(kind.size()))
               : RecoveredKeysBar::tr("%Ln certain value(s)", nullptr, int(kind.size()));
}

QByteArray recoveredExport(const RecoveredKeys &keys, quint64 clusterId)
{
    SourcePart part;
    ExportCounts counts{.keys = keys.size()};
    QByteArray lines;
    for (const RecoveredKey &one : keys) {
        part.keys.append(one.key, one.value, {});
        part.seconds.push_back(0);
        counts.bytes += one.value.size();
        appendKeyLine(lines, part, part.keys.size() - 1);
    }
    return headLine({.clusterId = clusterId, .completeness = certaintyOf(keys)}, counts) + lines;
}

/// The writes that restore `keys`, given the cluster's `present` entries. Both lists are in byte order.
StagedChanges recoveringChanges(const RecoveredKeys &keys, const std::vector<Entry> &present)
{
    StagedChanges changes;
    for (const RecoveredKey &one : keys) {
        const auto entry = std::ranges::lower_bound(present, one.key, {}, &Entry::key);
        if (entry == present.end() || entry->key != one.key)
            changes += sharedChange({Write::create(one.key, one.value)});
        else if (entry->value != one.value)
            changes += sharedChange({Write::save(*entry, one.value)});
    }
    return changes;
}

bool showsAllOf(const LiveFeed &feed, const RecoveredKeys &keys)
{
    const KeyRanges &ranges = feed.ranges();
    return std::ranges::all_of(keys, [&ranges](const RecoveredKey &one) { return ranges.contains(one.key); });
}

QMenu *newChoiceMenu(QPushButton &button)
{
    auto *const menu = new QMenu(&button);
    menu->setObjectName(button.objectName() + QLatin1String("Menu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(button.text());
    return menu;
}

} // namespace

RecoveredKeysBar::RecoveredKeysBar(OpenTabs &openTabs, const QString &name, quint64 clusterId,
                                   QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_clusterId(clusterId)
    , m_message(new MessageBar(this))
    , m_state(new CutLabel(this))
    , m_save(new QPushButton(this))
    , m_stage(new QPushButton(tr("Stage in…"), this))
{
    setObjectName(name);
    m_message->setObjectName(name + QLatin1String("Message"));
    m_state->setObjectName(name + QLatin1String("State"));
    m_state->setForegroundRole(QPalette::PlaceholderText);
    m_save->setObjectName(name + QLatin1String("Save"));
    m_stage->setObjectName(name + QLatin1String("Stage"));
    setButtonRole(*m_stage, ButtonRole::Main);
    auto *const row = new QHBoxLayout;
    row->setContentsMargins(16, 8, 12, 8);
    row->setSpacing(8);
    row->addWidget(m_state, 1);
    for (QPushButton *const button : {m_save, m_stage}) {
        button->setAutoDefault(true); // Enter presses it while it has the focus
        row->addWidget(button);
    }
    QVBoxLayout *const column = newColumn(this);
    column->addWidget(m_message);
    column->addLayout(row);
    m_refresh.setInterval(std::chrono::seconds(1));
    connect(&m_refresh, &QTimer::timeout, this, &RecoveredKeysBar::showState);
    connect(m_save, &QPushButton::clicked, this, &RecoveredKeysBar::startSaving);
    connect(m_stage, &QPushButton::clicked, this, &RecoveredKeysBar::showStageMenu);
    showState();
}

RecoveredKeysBar::~RecoveredKeysBar() = default;

void RecoveredKeysBar::setKeys(QList<RecoveredKey> keys)
{
    std::ranges::reverse(keys);
    std::ranges::stable_sort(keys, {}, &RecoveredKey::key);
    const auto isSame = [](const RecoveredKey &a, const RecoveredKey &b) { return a.key == b.key; };
    keys.resize(std::unique(keys.begin(), keys.end(), isSame) - keys.begin());
    if (keys == m_keys)
        return;
    m_keys = std::move(keys);
    m_reading.cancel();
    m_message->dismiss();
    showState();
}

void RecoveredKeysBar::showEvent(QShowEvent *)
{
    m_refresh.start();
    showState();
}

void RecoveredKeysBar::hideEvent(QHideEvent *)
{
    m_refresh.stop();
}

QList<Session *> RecoveredKeysBar::clusters() const
{
    QList<Session *> found = m_openTabs.sessions();
    found.removeIf([](const Session *session) {
        return session->snapshot() || session->state() != Session::State::Open ||
               session->firstLink()->api() != Api::V3;
    });
    std::stable_partition(found.begin(), found.end(),
                          [this](const Session *session) { return isSameCluster(*session); });
    return found;
}

bool RecoveredKeysBar::isSameCluster(const Session &cluster) const
{
    return m_clusterId != 0 && cluster.firstLink()->keys().feed().clusterId() == m_clusterId;
}

void RecoveredKeysBar::showState()
{
    m_save->setText(m_keys.size() > 1 ? tr("Export…") : tr("Save Value…"));
    m_save->setEnabled(!m_keys.isEmpty());
    m_stage->setEnabled(!m_keys.isEmpty());
    const QList<Session *> open = clusters();
    m_state->setText(open.isEmpty() || m_keys.isEmpty() ? QString() : keyPresenceText(*open.first()));
}

/// Says whether `cluster` has the keys. It asks only the local index, so no key name is sent to the cluster.
QString RecoveredKeysBar::keyPresenceText(Session &cluster) const
{
    constexpr qsizetype maxLookUps = 10'000;
    KeySpace &space = cluster.firstLink()->keys();
    const LiveFeed &feed = space.feed();
    if (m_keys.size() > maxLookUps || !feed.isComplete() || feed.state() != LiveFeed::State::Live ||
        !showsAllOf(feed, m_keys))
        return {};
    const auto lacking = int(std::ranges::count_if(
        m_keys, [&space](const RecoveredKey &one) { return !space.index().find(one.key); }));
    if (m_keys.size() == 1)
        return (lacking > 0 ? tr("%1 does not have this key.") : tr("%1 has this key.")).arg(cluster.name());
    return lacking == 0 ? tr("%1 has all these keys.").arg(cluster.name())
                        : tr("%1 is missing %2 of these keys.").arg(cluster.name(), formatNumber(lacking));
}

void RecoveredKeysBar::startSaving()
{
    const QList<RecoveredKeys> kinds = byCertainty(m_keys);
    if (kinds.size() == 1)
        chooseSavePath(kinds.first(), m_keys.size() > 1);
    if (kinds.size() < 2)
        return;
    QMenu *const menu = newChoiceMenu(*m_save);
    for (const RecoveredKeys &kind : kinds)
        menu->addAction(certaintyTitle(kind), this, [this, kind] { chooseSavePath(kind, true); });
    menu->popup(m_save->mapToGlobal(m_save->rect().bottomLeft()));
}

void RecoveredKeysBar::chooseSavePath(const QList<RecoveredKey> &keys, bool isExport)
{
    const QString name = isExport ? QStringLiteral("recovered.jsonl") : safeFileName(keys.first().key, '/');
    const auto ask = isExport ? askForFile : askForValueFile;
    ask(m_openTabs, this, isExport ? tr("Export Keys") : tr("Save Value to File"),
        salvagedFileName(name, certaintyOf(keys)),
        [this, keys, isExport](const QString &path) { write(keys, isExport, path); });
}

void RecoveredKeysBar::write(const QList<RecoveredKey> &keys, bool isExport, const QString &path)
{
    inBackground(
        this,
        [keys, isExport, path, id = m_clusterId] {
            return WholeFile(path, WholeFile::Rights::Owner)
                .writeDurably(isExport ? recoveredExport(keys, id) : keys.first().value);
        },
        [this, keys, shown = QDir::toNativeSeparators(path)](const Result<void> &written) {
            if (!written)
                return m_message->showMessage(Severity::Critical, fileNotWrittenText(shown, written.error()));
            const QString cautions = cautionsOf(keys);
            m_message->showMessage(
                cautions.isEmpty() ? Severity::Note : Severity::Warning,
                QString(tr("Saved %Ln value(s) to %1.", nullptr, int(keys.size())).arg(shown) + u' ' +
                        cautions)
                    .trimmed());
        });
}

QString RecoveredKeysBar::cautionsOf(const QList<RecoveredKey> &keys)
{
    QStringList sentences;
    if (const auto uncertain = int(std::ranges::count_if(keys, &RecoveredKey::isUncertain)); uncertain > 0)
        sentences += tr("%Ln value(s) are uncertain. Check them before you use them.", nullptr, uncertain);
    if (const auto leased = int(std::ranges::count_if(keys, &RecoveredKey::hadLease)); leased > 0)
        sentences += tr("%Ln key(s) had a lease, which is not restored.", nullptr, leased);
    return sentences.join(u' ');
}

void RecoveredKeysBar::showStageMenu()
{
    const QList<Session *> open = clusters();
    if (open.isEmpty())
        return m_message->showMessage(Severity::Note,
                                      tr("First open the destination cluster in another tab."));
    QMenu *const menu = newChoiceMenu(*m_stage);
    for (const RecoveredKeys &kind : byCertainty(m_keys)) {
        menu->addAction(tr("Stage %1 in:", "3 certain values").arg(certaintyTitle(kind)))->setEnabled(false);
        for (Session *const cluster : open) {
            QStringList words{cluster->name(), environmentLabel(cluster->settings().environment),
                              isSameCluster(*cluster) ? tr("same cluster ID") : QString()};
            words.removeAll(QString());
            menu->addAction(withPlainAmpersands(words.join(QStringLiteral(" · "))), this,
                            [this, kind, chosen = QPointer<Session>(cluster)] {
                                if (chosen)
                                    readCurrentEntries(kind, *chosen);
                            });
        }
    }
    menu->popup(m_stage->mapToGlobal(m_stage->rect().bottomLeft()));
}

void RecoveredKeysBar::readCurrentEntries(const QList<RecoveredKey> &keys, Session &cluster)
{
    KeySpace &space = cluster.firstLink()->keys();
    if (!showsAllOf(space.feed(), keys))
        return m_message->showMessage(
            Severity::Critical,
            tr("Nothing was staged, because the tab of %1 is limited to other keys.").arg(cluster.name()));
    std::vector<QByteArray> names;
    names.reserve(size_t(keys.size()));
    for (const RecoveredKey &one : keys)
        names.push_back(one.key);
    m_message->showMessage(Severity::Note, tr("Reading these keys in %1…").arg(cluster.name()));
    connect(&space, &KeySpace::closing, m_message, &MessageBar::dismiss, Qt::UniqueConnection);
    m_reading = readKeys(space.store(), names, {}, DeniedKeys::Fail);
    m_reading.then(
        this, [this, keys, chosen = QPointer<Session>(&cluster)](const Result<std::vector<Entry>> &present) {
            if (!present)
                m_message->showMessage(Severity::Critical,
                                       tr("Nothing was staged. %1").arg(errorText(present.error())));
            else if (chosen)
                stage(keys, *chosen, recoveringChanges(keys, *present));
        });
}

void RecoveredKeysBar::stage(const QList<RecoveredKey> &keys, Session &cluster, StagedChanges changes)
{
    if (changes.isEmpty())
        return m_message->showMessage(
            Severity::Note,
            tr("Nothing was staged, because %1 already has the same values.").arg(cluster.name()));
    const qint64 leftOut = cluster.firstLink()->keys().pending().addUnstaged(changes);
    const QString staged = tr("Staged %Ln key(s).", nullptr, int(changes.size()));
    RecoveredKeys taken = keys;
    taken.removeIf([&changes](const RecoveredKey &one) { return !changeOf(changes, one.key); });
    QString cautions = cautionsOf(taken);
    if (leftOut > 0)
        cautions += u' ' + PendingText::skippedKeysSentence(leftOut);
    const QString said = QString(staged + u' ' + cautions).simplified();
    m_message->showMessage(cautions.isEmpty() ? Severity::Note : Severity::Warning, said);
    if (changes.isEmpty())
        return;
    m_openTabs.navigateTo(cluster, ToStage{changes.first()->write.key});
    if (!cautions.isEmpty())
        emit m_openTabs.warningFound(said);
}

} // namespace etcdscope
