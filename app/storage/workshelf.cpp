// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workshelf.h"

#include "app/common/connectionnames.h"
#include "app/storage/conflictsdialog.h"
#include "app/storage/historykeeper.h"
#include "app/storage/keychainnotice.h"
#include "app/storage/workoffer.h"
#include "core/base/printable.h"
#include "core/edit/savedwork.h"
#include "core/edit/workconflicts.h"
#include "core/edit/workkeysource.h"
#include "core/preferences/preferences.h"
#include "core/profiles/secretstore.h"
#include "core/session/session.h"
#include "ui/window/messagestack.h"
#include "ui/window/sessionview.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int mostNames = 3;         // of keys, in a message
constexpr int clearingPause = 2'000; // milliseconds
constexpr const char *historyTopic = "history";

bool hasKey(const WorkKeySource *source)
{
    return source && source->known().latest();
}

QString namesOf(const QByteArrayList &keys)
{
    QStringList names;
    for (qsizetype i = 0; i < std::min<qsizetype>(keys.size(), mostNames); ++i)
        names += printable(keys[i].left(100));
    if (keys.size() > mostNames)
        names += QStringLiteral("…");
    return names.join(QStringLiteral(", "));
}

QByteArray topicOfKey(const QString &path)
{
    return "key " + path.toUtf8();
}

/// Whether the cluster may still turn out to need a login. Until then it is not known whose work is wanted.
bool mayAskForLogin(KeySpace &keys)
{
    const LiveFeed &feed = keys.feed();
    if (feed.lastError())
        return feed.lastError()->kind == ErrorKind::Unauthenticated;
    return !feed.position().isValid() && keys.index().keyCount() == 0;
}

} // namespace

WorkShelf::WorkShelf(SessionView &view, const QString &folder, WorkKeySource *workKeys)
    : QObject(&view)
    , m_view(view)
    , m_folder(folder)
    , m_workKeys(workKeys)
    , m_notice(new KeychainNotice(view, workKeys))
{
    m_clearing.setSingleShot(true);
    m_clearing.setInterval(clearingPause);
    connect(&m_clearing, &QTimer::timeout, this, &WorkShelf::clear);
    connect(&view.session(), &Session::statusChanged, this, &WorkShelf::look);
    connect(&view.session(), &Session::keepingWorkStopped, this, &WorkShelf::followSettings);
    connect(&view.session(), &Session::keepsHistoryChanged, this, &WorkShelf::followSettings);
    if (workKeys)
        connect(workKeys, &WorkKeySource::keyAdded, this, &WorkShelf::keepHistories);
    followSettings();
}

bool WorkShelf::keepsOnlyHistory() const
{
    return m_view.session().settings().keepHistory && !m_view.session().settings().keepWork;
}

void WorkShelf::followSettings()
{
    if (keepsOnlyHistory() && m_workKeys) {
        letFinish(m_workKeys->provideKey(), this, [this](const Result<void> &) { keepHistories(); });
    } else if (keepsOnlyHistory()) {
        keepHistories();
    } else if (!m_view.session().settings().keepWork) {
        for (Place &place : m_places) {
            place.offer->setHistoryKeeper(nullptr);
            if (place.history)
                std::exchange(place.history, nullptr)->stop();
        }
        clear();
    }
}

/// A key that is known stays known, so a keeper that starts with one never writes in the clear.
void WorkShelf::keepHistories()
{
    if (!keepsOnlyHistory())
        return;
    clear();
    for (auto [link, place] : m_places.asKeyValueRange()) {
        if (hasKey(m_workKeys)) {
            keepHistory(link->keys(), place);
            continue;
        }
        place.offer->look();
        if (!link->keys().journal().runs().empty() ||
            !WorkKeeper::filesIn(m_folder, QFileInfo(place.path).fileName()).isEmpty())
            reportHistoryNotKept();
    }
}

void WorkShelf::keepHistory(KeySpace &space, Place &place)
{
    if (place.history)
        return;
    m_view.messages().dismiss(historyTopic);
    auto *const history = new HistoryKeeper(space, place.path, this);
    place.history = history;
    WorkKeeper &keeper = history->keeper();
    place.offer->setHistoryKeeper(&keeper);
    connect(&keeper, &WorkKeeper::waiting, this, [this] {
        m_view.messages().show(historyTopic,
                               {.text = tr("This connection is already open in another tab or window. The "
                                           "change history of this tab is saved once that one is closed.")});
    });
    connect(&keeper, &WorkKeeper::failed, this, [this](const QString &detail) {
        m_view.showProblem(tr("The change history cannot be kept on disk or read from there."), detail);
    });
    connect(&keeper, &WorkKeeper::restored, this, [this, history] {
        m_view.messages().dismiss(historyTopic);
        if (const SavedWork stored = history->storedWork(); stored.hasUnwritten())
            askAbout(stored, history->keeper().path(), [history] { history->removeStoredEdits(); });
    });
    connect(&keeper, &WorkKeeper::restored, place.offer, &WorkOffer::look);
    followJournal(space, keeper);
    keeper.start();
}

void WorkShelf::reportHistoryNotKept()
{
    if (std::exchange(m_hasReportedHistory, true) ||
        m_notice->showIfLocked(KeychainNotice::Effect::HistoryNotKept))
        return;
    m_view.messages().show(historyTopic, {.text = tr("The change history lasts until this tab is closed, "
                                                     "because no keychain is available to encrypt it.")});
}

void WorkShelf::clear()
{
    const QDir shelf(m_folder);
    const QStringList files =
        WorkKeeper::filesIn(m_folder, shelfName(m_view.session().settings()) + QLatin1String("-*.work"));
    for (const QString &copy : shelf.entryList(
             {shelfName(m_view.session().settings()) + QLatin1String("-*.work.copy")}, QDir::Files))
        QFile::remove(shelf.filePath(copy));      // see CopyRun
    if (keepsOnlyHistory() && hasKey(m_workKeys)) // WorkKeyring has encrypted the files with it
        return;
    for (const QString &path : files) {
        if (m_locked.contains(path))
            continue;
        withWorkKeys( // without keys, an encrypted history stays
            keepsOnlyHistory() ? nullptr : m_workKeys, this,
            [path](WorkKeys &keys) { return WorkKeeper::removeJournal(path, &keys); },
            [this, path](const std::optional<SavedWork> &left, bool isKeyMissing) {
                if (isKeyMissing && keepsOnlyHistory())
                    return;
                if (isKeyMissing) {
                    m_locked.insert(path);
                    reportMissingKey(path, {}, [this, path] {
                        m_locked.remove(path);
                        clear();
                    });
                } else if (!left) {
                    m_clearing.start(); // another tab keeps its work there
                } else if (left->hasUnwritten()) {
                    askAbout(*left, path, [path] { (void)WorkKeeper::remove(path); });
                }
            });
    }
}

void WorkShelf::look()
{
    bool mayAsk = false;
    const auto links = m_view.session().links();
    for (Link *link : links) {
        const auto &status = link->pulse().status();
        if (!status || status->clusterId == 0 || m_places.contains(link))
            continue;
        KeySpace &keys = link->keys();
        if (!m_followed.contains(link)) {
            m_followed.insert(link);
            keepPreferences(*link);
            connect(&keys.feed(), &LiveFeed::stateChanged, this, &WorkShelf::look);
            connect(&keys.feed(), &LiveFeed::firstRows, this, &WorkShelf::look);
            connect(&keys.journal(), &Journal::settled, this,
                    [this, &keys](quint64 run) { tellOfSettled(keys.journal(), run); });
        }
        if (m_view.session().user().isEmpty() && mayAskForLogin(keys))
            continue;
        const QString path = pathFor(*link);
        auto *const offer = new WorkOffer(m_view, keys, path, m_workKeys, *m_notice);
        m_places.insert(link, {.path = path, .offer = offer});
        connect(&keys.journal(), &Journal::added, this, [this] {
            // The keychain may be there by now. If not, this is the time to say so.
            if (keepsOnlyHistory() && !hasKey(m_workKeys) && !m_hasReportedHistory)
                followSettings();
        });
        if (m_view.session().settings().keepWork) {
            keep(keys, path);
            connect(keys.workKeeper(), &WorkKeeper::restored, offer, &WorkOffer::look);
        } else {
            if (!keepsOnlyHistory())
                offer->look();
            mayAsk = true;
        }
    }
    if (mayAsk)
        followSettings();
}

/// The keys of the two APIs are apart, and so is the work on them.
QString WorkShelf::pathFor(Link &link) const
{
    return QDir(m_folder).filePath(WorkName{.connection = shelfName(m_view.session().settings()),
                                            .cluster = link.pulse().status()->clusterId,
                                            .user = WorkName::tagOf(m_view.session().user()),
                                            .isV2 = link.api() == Api::V2}
                                       .fileName());
}

void WorkShelf::tellOfSettled(const Journal &journal, quint64 run)
{
    const JournalRun *const written = journal.find(run);
    m_view.messages().show(
        "interrupted",
        {.text =
             !written ? tr("A change was interrupted last time, and left nothing to undo.")
             : written->summary().hasUnknown
                 ? tr("A change was interrupted last time, and some keys may have been written. Their "
                      "previous values are in Change History.")
                 : tr("A change was interrupted last time. You can undo what it wrote in Change History.")});
}

/// Once, and not before the cluster answers whose edits they are.
void WorkShelf::askAbout(const SavedWork &left, const QString &path, const std::function<void()> &remove)
{
    const auto links = m_view.session().links();
    const WorkName name = WorkName::of(path);
    const auto found = std::ranges::find_if(links, [&](Link *link) {
        return m_places.contains(link) && link->pulse().status() &&
               link->pulse().status()->clusterId == name.cluster && (link->api() == Api::V2) == name.isV2;
    });
    if (found == links.end() || m_asked.contains(path) || !name.isFor(m_view.session().user(), left.origin))
        return;
    m_asked.insert(path);
    KeySpace &space = (*found)->keys();
    QByteArrayList keys;
    for (const Draft &draft : left.drafts)
        keys += draft.key;
    if (!left.newKey.isEmpty())
        keys += left.newKey.name.toUtf8();
    for (const SharedChange &change : left.staged)
        keys += change->write.key;
    const QByteArray topic = "left " + path.toUtf8();
    const auto restore = [this, &space, remove, left, topic] {
        m_view.messages().dismiss(topic);
        // A key that is edited here keeps this edit, and the other one stays on disk.
        bool isAllBack = space.pending().restoreStaged(left.staged) == 0;
        for (const Draft &draft : left.drafts)
            isAllBack = space.drafts().restore(draft) && isAllBack;
        if (space.drafts().restoreNewKey(left.newKey) && isAllBack)
            remove();
    };
    const auto discard = [this, remove, topic] {
        m_view.messages().dismiss(topic);
        remove();
    };
    m_view.messages().show(
        topic,
        {.severity = Severity::Warning,
         .text =
             tr("%n unsaved edit(s) from an earlier session: %1. This session does not keep edits on disk.",
                nullptr, int(keys.size()))
                 .arg(namesOf(keys)),
         .buttons = {
             {.text = tr("Continue Editing"),
              .objectName = QStringLiteral("keptEdits.restore"),
              .clicked = restore},
             {.text = tr("Discard"), .objectName = QStringLiteral("keptEdits.delete"), .clicked = discard}}});
}

void WorkShelf::keep(KeySpace &space, const QString &path)
{
    WorkKeeper &keeper = space.keepWork(path);
    connect(&keeper, &WorkKeeper::waiting, this, [this, &keeper] {
        m_view.showInformation(tr("This connection is already open in another tab or window. Unsaved edits "
                                  "in this tab are not kept on disk."));
        connect(&keeper, &WorkKeeper::restored, this, [this](const QByteArrayList &keys) {
            if (keys.isEmpty())
                m_view.showInformation(tr("Unsaved edits in this tab are now kept on disk."));
        });
    });
    connect(
        &keeper, &WorkKeeper::restored, this, [this, &drafts = space.drafts()](const QByteArrayList &keys) {
            if (keys.isEmpty())
                return;
            const QString text =
                tr("%n unsaved edit(s) from last time: %1", nullptr, int(keys.size())).arg(namesOf(keys));
            m_view.showInformation(text);
            connect(&drafts, &DraftStore::changed, this, [this, &drafts, keys, text](const QByteArray &key) {
                if (!drafts.contains(key) && keys.contains(key)) // it is saved or discarded
                    m_view.messages().withdraw(text);
            });
        });
    connect(&keeper, &WorkKeeper::failed, this, [this](const QString &detail) {
        m_view.showProblem(tr("Unsaved edits cannot be kept on disk or read from there. Save them to the "
                              "cluster before you close this window."),
                           detail);
    });
    followConflicts(space, keeper);
    followJournal(space, keeper);
    keeper.start();
}

void WorkShelf::followJournal(KeySpace &space, WorkKeeper &keeper)
{
    connect(&keeper, &WorkKeeper::undoNotKept, this, [this](const QString &detail) {
        m_view.messages().show("undo",
                               {.severity = Severity::Warning,
                                .text = tr("The change went ahead, but its previous values could not be "
                                           "saved to disk. Undo may only work until you close this tab."),
                                .details = detail});
    });
    const auto noteOrigin = [&keeper, &session = m_view.session()] {
        const QByteArray user = session.user();
        keeper.addOrigin({.connection = session.name(),
                          .users = user.isEmpty() ? QByteArrayList() : QByteArrayList{user}});
    };
    // Somebody who has only signed in has no share in the work.
    connect(&space.journal(), &Journal::added, &keeper, noteOrigin);
    connect(&space.drafts(), &DraftStore::changed, &keeper, noteOrigin);
    connect(&space.drafts(), &DraftStore::newKeyChanged, &keeper, noteOrigin);
    connect(&space.stage(), &Stage::edited, &keeper, noteOrigin);
    noteOrigin();
    followKey(keeper);
    followSecrets(keeper);
    connect(&keeper, &WorkKeeper::restored, this,
            [this, &keeper] { reportLostWork(m_view, keeper.path(), lostWorkOf(keeper)); });
}

void WorkShelf::reportLostWork(SessionView &view, const QString &path, const WithheldWork &lost)
{
    constexpr qsizetype maxListedKeys = 1'000;
    if (lost.isEmpty())
        return;
    QByteArrayList keys = lost.keys.mid(0, maxListedKeys);
    std::ranges::replace(keys, QByteArray(), tr("a new key without a name").toUtf8());
    QString text = tr("Your edits to %n key(s) with secrets were not kept on disk and are lost: %1.", nullptr,
                      int(lost.keys.size()))
                       .arg(namesOf(keys));
    if (keys.isEmpty())
        text =
            tr("%n staged change(s) with secrets could not be restored. Review the rest before you apply it.",
               nullptr, int(lost.changes));
    else if (lost.changes > 0)
        text += u' ' + tr("Staged changes are among them, so review the Changes page before you apply.");
    QStringList names;
    for (const QByteArray &key : std::as_const(keys))
        names += printable(key);
    view.messages().show("lost " + path.toUtf8(),
                         {.severity = Severity::Warning,
                          .text = text,
                          .details = keys.size() > mostNames ? names.join(u'\n') : QString()});
}

QString WorkShelf::missingKeyText()
{
    return hasCredentialManager ? tr("Local data cannot be decrypted, because the Credential Manager does "
                                     "not provide its key. "
                                     "The file stays unchanged, and opens once the key is back.")
                                : tr("Local data cannot be decrypted, because the keychain is locked or does "
                                     "not have its key. "
                                     "The file stays unchanged, and opens once the key is back.");
}

void WorkShelf::reportMissingKey(const QString &path, const QString &effect,
                                 const std::function<void()> &retry)
{
    using enum KeychainNotice::Effect;
    if (m_notice->showIfLocked(effect.isEmpty() ? OtherDataUnread : NotKept)) {
        m_view.messages().dismiss(topicOfKey(path));
        connect(m_workKeys, &WorkKeySource::unlocked, this, retry, Qt::SingleShotConnection);
        return;
    }
    const auto clicked = [this, path, retry] {
        m_view.messages().dismiss(topicOfKey(path));
        retry();
    };
    m_view.messages().show(
        topicOfKey(path),
        {.severity = Severity::Warning,
         .text = effect.isEmpty() ? missingKeyText() : QString(missingKeyText() + u' ' + effect),
         .details = tr("If the key is lost, use Clear Local Data in Settings. The file is %1").arg(path),
         .buttons = {
             {.text = tr("Retry"), .objectName = QStringLiteral("session.retryKey"), .clicked = clicked}}});
}

void WorkShelf::followKey(WorkKeeper &keeper)
{
    keeper.useKeys(m_workKeys);
    const QByteArray topic = topicOfKey(keeper.path());
    const QString effect = tr("Until then, edits and undo in this tab are not kept on disk.");
    connect(&keeper, &WorkKeeper::keyMissing, this, [this, &keeper, effect] {
        reportMissingKey(keeper.path(), effect, [keeper = QPointer(&keeper)] {
            if (keeper)
                keeper->retry();
        });
    });
    connect(&keeper, &WorkKeeper::waitingForKey, this, [this, topic, effect] {
        m_view.messages().show(topic,
                               {.text = tr("Local data opens once its key is unlocked.") + u' ' + effect});
    });
    connect(&keeper, &WorkKeeper::keyLocked, this,
            [this] { m_notice->showIfLocked(KeychainNotice::Effect::NotEncrypted); });
    connect(&keeper, &WorkKeeper::restored, this, [this, topic] { m_view.messages().dismiss(topic); });
    connect(&keeper, &WorkKeeper::encrypted, this, [this] {
        for (const char *outdated : {"secrets", "stored secrets"})
            m_view.messages().dismiss(outdated);
    });
}

void WorkShelf::followConflicts(KeySpace &space, WorkKeeper &keeper)
{
    WorkConflicts &conflicts = keeper.conflicts();
    const auto resolve = [this, &space, conflicts = QPointer(&conflicts)] {
        if (conflicts)
            (new ConflictsDialog(space, *conflicts, &m_view))->open();
    };
    const auto report = [this, &conflicts, resolve,
                         topic = QByteArray("conflicts " + keeper.path().toUtf8())] {
        QByteArrayList keys;
        for (const WorkConflicts::Conflict &conflict : conflicts.all())
            keys += conflict.key;
        if (keys.isEmpty())
            return m_view.messages().dismiss(topic);
        m_view.messages().show(
            topic,
            {.severity = Severity::Warning,
             .text = tr("%n stored edit(s) conflict with new ones: %1. Until you resolve this, only the "
                        "stored version is kept on disk.",
                        nullptr, int(keys.size()))
                         .arg(namesOf(keys)),
             .buttons = {{.text = tr("Resolve Conflicts…"),
                          .objectName = QStringLiteral("session.resolveWork"),
                          .clicked = resolve}}});
    };
    connect(&keeper, &WorkKeeper::restored, this, report);
    connect(&conflicts, &WorkConflicts::resolved, this, report);
}

void WorkShelf::followSecrets(WorkKeeper &keeper)
{
    if (m_view.session().settings().keepSecrets && !keepsOnlyHistory())
        return keeper.keepSecrets();
    connect(&keeper, &WorkKeeper::secretsWithheld, this, [this, &keeper] {
        if (!keeper.secrets().key && m_notice->showIfLocked(KeychainNotice::Effect::NotEncrypted))
            return;
        m_view.messages().show(
            "secrets",
            {.text =
                 keeper.secrets().key
                     ? tr("Unencrypted Secrets are not kept on disk, so their staged changes and undo last "
                          "until this tab is closed. Encrypted Secrets are kept as ciphertext.")
                     : tr("Without an unlocked keychain, values with a secret are not kept on disk. Their "
                          "staged changes and their "
                          "undo last until this tab is closed. The options of a saved connection can allow "
                          "storing them.")});
    });
    connect(&keeper, &WorkKeeper::storedSecretsFound, this, [this, &keeper] {
        const auto remove = [this, &keeper] {
            m_view.messages().dismiss("stored secrets");
            keeper.removeStoredSecrets();
        };
        m_view.messages().show("stored secrets",
                               {.severity = Severity::Warning,
                                .text = tr("Local data contains secret values. If you remove them, those "
                                           "edits and their undo last until this tab is closed."),
                                .details = keeper.path(),
                                .buttons = {{.text = tr("Remove from Disk"),
                                             .objectName = QStringLiteral("session.removeSecrets"),
                                             .clicked = remove}}});
    });
}

/// They belong to the connection, whichever cluster answers there.
void WorkShelf::keepPreferences(Link &link)
{
    Preferences &preferences = link.keys().preferences();
    connect(&preferences, &Preferences::failed, this, [this](const QString &path) {
        m_view.showProblem(tr("Your choice could not be saved to disk. It lasts until this tab is closed."),
                           path);
    });
    preferences.keepIn(preferencesPath(QFileInfo(m_folder).path(), m_view.session().settings(), link.api()),
                       m_view.session().settings().keepWork);
}

} // namespace etcdscope
