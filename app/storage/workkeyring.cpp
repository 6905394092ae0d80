// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workkeyring.h"

#include "core/base/fileclaim.h"
#include "core/base/owneronly.h"
#include "core/base/storedfile.h"
#include "core/edit/workkeeper.h"
#include "core/profiles/secretstore.h"

#include <QDir>
#include <QFileInfo>
#include <QThreadPool>
#include <QTimer>

namespace etcdscope {

namespace {

constexpr int keyClaimPause = 100; // milliseconds

/// Null if there is none yet.
QUuid currentKeyId(const QString &path)
{
    const Result<QByteArray> text = StoredFile::readBytes(path, 100);
    return text ? QUuid::fromString(QString::fromLatin1(text->trimmed())) : QUuid();
}

} // namespace

WorkKeyring::WorkKeyring(SecretStore &keychain, const QString &stateFolder)
    : m_keychain(keychain)
    , m_idPath(QDir(stateFolder).filePath(QStringLiteral("work-key-id")))
{
    connect(
        this, &WorkKeySource::keyAdded, this,
        [this, folder = QDir(stateFolder).filePath(QStringLiteral("work"))] { encryptOlderFiles(folder); },
        Qt::SingleShotConnection);
}

Call<void> WorkKeyring::load(const QUuid &id)
{
    if (known().contains(id))
        return answered<void>({});
    return request(id, [this, id] {
        letFinish(read(id), this, [this, id](const Result<WorkKey> &key) {
            if (key)
                add(*key);
            finish(id, key ? Result<void>() : key.error());
        });
    });
}

Call<void> WorkKeyring::provideKey()
{
    return known().latest() ? answered<void>({}) : request({}, [this] { findCurrent(); });
}

Call<void> WorkKeyring::request(const QUuid &id, const std::function<void()> &begin)
{
    std::vector<Promise<void>> &waiting = m_requests[id];
    Call<void> call = waiting.emplace_back().call();
    if (waiting.size() == 1)
        begin();
    return call;
}

void WorkKeyring::finish(const QUuid &id, const Result<void> &result)
{
    const auto ended = m_requests.extract(id);
    for (const Promise<void> &promise : ended.mapped())
        promise.finish(result);
}

Call<WorkKey> WorkKeyring::read(const QUuid &id)
{
    return m_keychain.read({id, SecretKind::WorkKey})
        .transform([id](const Result<std::optional<QString>> &text) -> Result<WorkKey> {
            if (!text)
                return text.error();
            if (const auto key = WorkKey::fromText(text->value_or(QString())); key && key->id() == id)
                return *key;
            return Error{.kind = ErrorKind::NotFound};
        });
}

void WorkKeyring::findCurrent()
{
    inBackground(
        this, [path = m_idPath] { return currentKeyId(path); },
        [this](const QUuid &id) {
            if (id.isNull())
                return claimAndCreate(id);
            letFinish(load(id), this, [this, id](const Result<void> &loaded) {
                if (!loaded && loaded.error().kind == ErrorKind::NotFound)
                    claimAndCreate(id);
                else
                    finish({}, loaded);
            });
        });
}

void WorkKeyring::claimAndCreate(const QUuid &formerId)
{
    const auto claim = std::make_shared<FileClaim>(m_idPath);
    inBackground(
        this,
        [claim, path = m_idPath] {
            (void)makeOwnerOnlyFolder(QFileInfo(path).path()); // without it, the claim is impossible
            const FileClaim::Outcome outcome = claim->take();
            return std::pair(outcome, currentKeyId(path));
        },
        [this, claim, formerId](const std::pair<FileClaim::Outcome, QUuid> &found) {
            if (found.second != formerId) // another program was first
                findCurrent();
            else if (found.first == FileClaim::Outcome::Ours)
                create(claim);
            else if (found.first == FileClaim::Outcome::Others)
                QTimer::singleShot(keyClaimPause, this, [this, formerId] { claimAndCreate(formerId); });
            else
                finish({}, Error::local(QStringLiteral("%1 cannot be locked").arg(m_idPath)));
        });
}

void WorkKeyring::create(const std::shared_ptr<FileClaim> &claim)
{
    const WorkKey created = WorkKey::generate();
    const auto readBack = [this, id = created.id()](const Result<std::monostate> &written) {
        return written ? read(id) : answered<WorkKey>(written.error());
    };
    letFinish(chained<WorkKey>(m_keychain.write({created.id(), SecretKind::WorkKey}, created.toText()), this,
                               readBack),
              this, [this, claim](const Result<WorkKey> &key) {
                  if (!key)
                      return finish({}, key.error());
                  inBackground(
                      this,
                      [claim, path = m_idPath, id = key->id()] {
                          // Each work file names its own key. If this fails, the next start only creates
                          // another.
                          return bool(StoredFile::write(path, id.toByteArray(QUuid::WithoutBraces) + '\n'));
                      },
                      [this, stored = *key](bool) {
                          add(stored);
                          finish({}, {});
                      });
              });
}

void WorkKeyring::encryptOlderFiles(const QString &folder)
{
    const std::optional<WorkKey> latest = known().latest();
    if (!latest)
        return;
    QThreadPool::globalInstance()->start([folder, key = *latest] {
        for (const QString &path : WorkKeeper::filesIn(folder, QStringLiteral("*.work")))
            (void)WorkKeeper::encrypt(path, key); // else the tab that opens it does so, and reports errors
    });
}

} // namespace etcdscope
