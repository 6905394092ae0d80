// SPDX-License-Identifier: Apache-2.0
#include "core/values/preferences/preferences.h"

#include "core/base/async/onworker.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/owneronly.h"

#include <QFile>
#include <QFileInfo>
#include <QIODevice>
#include <QJsonDocument>
#include <QMetaObject>
#include <QSettings>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype mostRecent = 15;

QString entryName(const char *group, const QByteArray &bytes = {})
{
    return QString::fromLatin1(group + ("/k" + bytes.toHex()));
}

QByteArray bytesOfEntry(const QString &name)
{
    return QByteArray::fromHex(name.section(QLatin1String("/k"), 1).toLatin1());
}

QString encryptionEntry()
{
    return entryName("encryptionFile");
}

constexpr std::pair<const char *, QStringList SecretPatterns::*> secretEntries[] = {
    {"secretKeys", &SecretPatterns::keys},
    {"secretFields", &SecretPatterns::fields},
    {"exemptKeys", &SecretPatterns::exemptKeys},
    {"exemptFields", &SecretPatterns::exemptFields},
};

QVariantMap entriesIn(const QString &path)
{
    const QSettings file(path, QSettings::IniFormat);
    QVariantMap saved;
    for (const QString &name : file.allKeys())
        saved[name] = file.value(name);
    return saved;
}

} // namespace

Preferences::Preferences()
{
    m_worker.setMaxThreadCount(1);
}

Preferences::~Preferences()
{
    if (m_keepsRecent && !m_recent.isEmpty())
        save(entryName("recent"), QVariant::fromValue(m_recent));
}

void Preferences::keepIn(const QString &path, bool keepsRecent)
{
    m_path = path;
    m_keepsRecent = keepsRecent;
    m_worker.start([this, path, keepsRecent] {
        if (!keepsRecent)
            forgetRecentIn(path);
        const QVariantMap saved = entriesIn(path);
        QMetaObject::invokeMethod(
            this,
            [this, saved] {
                const bool isChosen = m_entries.contains(encryptionEntry()) || m_readingKeys.isActive();
                take(saved);
                if (const QString file = saved[encryptionEntry()].toString(); !isChosen && !file.isEmpty()) {
                    m_encryptionFile.path = file;
                    readEncryptionFile(file);
                }
            },
            Qt::QueuedConnection);
    });
    for (const auto [name, value] : m_entries.asKeyValueRange())
        save(name, value);
}

void Preferences::stopKeepingRecent()
{
    if (std::exchange(m_keepsRecent, false))
        m_worker.start([path = m_path] { forgetRecentIn(path); });
}

void Preferences::copyFrom(const Preferences &other)
{
    QVariantMap choices = other.m_entries;
    choices.remove(entryName("recent"));
    m_recent = other.m_recent;
    take(choices);
    for (const auto [name, value] : choices.asKeyValueRange())
        save(name, m_entries.value(name));
    if (!other.m_encryptionFile.path.isEmpty())
        readEncryptionFile(other.m_encryptionFile.path);
}

void Preferences::readOnly(const QString &path)
{
    take(entriesIn(path));
}

void Preferences::forgetRecentIn(const QString &path)
{
    retryFileAccess([&] {
        QSettings file(path, QSettings::IniFormat);
        if (file.contains(entryName("recent"))) {
            file.remove(entryName("recent"));
            file.sync();
        }
        return file.status() != QSettings::AccessError;
    });
}

void Preferences::take(const QVariantMap &saved)
{
    for (const auto [name, value] : saved.asKeyValueRange()) {
        if (m_entries.contains(name))
            continue;
        m_entries[name] = value;
        if (const QStringList words = value.toStringList();
            name.startsWith(entryName("format")) && words.size() >= 3) {
            Encoding encoding{words[0].toLatin1(), {}, words[1], words[2]};
            for (const QString &wrapper : words.mid(3))
                encoding.wrappers += wrapper.toLatin1();
            m_rules.set({QString::fromUtf8(bytesOfEntry(name)), encoding});
        } else if (name.startsWith(entryName("ignoredCheck")) && words.size() == 2) {
            m_rules.setIgnored({words[0], words[1].toUtf8()}, true);
        }
    }
    for (const QByteArray &key : saved[entryName("recent")].value<QByteArrayList>()) {
        if (!m_recent.contains(key))
            m_recent += key;
    }
    updateSecretRules();
    emit changed();
}

void Preferences::setRule(const FormatRule &rule)
{
    m_rules.set(rule);
    QStringList words{QString::fromLatin1(rule.encoding.format), rule.encoding.schemaFile,
                      rule.encoding.message};
    for (const QByteArray &wrapper : rule.encoding.wrappers)
        words += QString::fromLatin1(wrapper);
    set(entryName("format", rule.pattern.toUtf8()), words);
}

void Preferences::choose(const QByteArray &key, const FormatRule &rule)
{
    FormatRules others = m_rules;
    others.remove(rule.pattern);
    others.formatOf(key) == rule.encoding.withoutKeys() ? removeRule(rule.pattern) : setRule(rule);
}

void Preferences::removeRule(const QString &pattern)
{
    m_rules.remove(pattern);
    set(entryName("format", pattern.toUtf8()), {});
}

void Preferences::setIgnored(const IgnoredCheck &rule, bool isIgnored)
{
    m_rules.setIgnored(rule, isIgnored);
    const QStringList words{rule.pattern, QString::fromUtf8(rule.check)};
    set(entryName("ignoredCheck", words.join(u'\n').toUtf8()), isIgnored ? QVariant(words) : QVariant());
}

void Preferences::useSecretRules(bool revealsAll)
{
    if (m_rules.secrets() && m_rules.secrets()->revealsAll() == revealsAll)
        return;
    m_rules.setSecrets(std::make_shared<const SecretRules>(secretPatterns(), revealsAll, m_keptMasks));
    emit changed();
}

SecretPatterns Preferences::secretPatterns() const
{
    SecretPatterns patterns{.apps = m_appSecrets};
    for (const auto &[name, list] : secretEntries)
        patterns.*list = m_entries.value(entryName(name)).toStringList();
    return patterns;
}

void Preferences::setSecretPatterns(const SecretPatterns &patterns)
{
    for (const auto &[name, list] : secretEntries) {
        if (patterns.*list == m_entries.value(entryName(name)).toStringList())
            continue;
        const QVariant value = (patterns.*list).isEmpty() ? QVariant() : QVariant(patterns.*list);
        m_entries[entryName(name)] = value;
        save(entryName(name), value);
    }
    updateSecretRules();
    emit changed();
}

void Preferences::setApps(const QList<std::shared_ptr<const AppDefinition>> &definitions,
                          const AppSecrets &secrets)
{
    if (std::exchange(m_appSecrets, secrets) == secrets && m_rules.apps() == definitions)
        return;
    m_rules.setApps(definitions);
    updateSecretRules();
    emit changed();
}

void Preferences::setAppProblems(const std::shared_ptr<const StoredAppProblems> &problems)
{
    if (std::exchange(m_rules, m_rules.withAppProblems(problems)).appProblems() != problems)
        emit changed();
}

void Preferences::updateSecretRules()
{
    if (const SecretRules *const used = m_rules.secrets().get(); used && used->patterns() != secretPatterns())
        m_rules.setSecrets(
            std::make_shared<const SecretRules>(secretPatterns(), used->revealsAll(), m_keptMasks));
}

void Preferences::chooseEncryptionFile(const QString &path)
{
    if (!path.isEmpty())
        return readEncryptionFile(QFileInfo(path).absoluteFilePath());
    m_readingKeys.cancel();
    m_encryptionFile = {};
    m_rules.setEncryptionKeys({});
    set(encryptionEntry(), {});
    emit encryptionFileChanged();
}

void Preferences::readEncryptionFile(const QString &path)
{
    m_encryptionFile = {.path = m_encryptionFile.path, .attempt = path};
    m_readingKeys = onWorker(
        this, [path] { return EncryptionKeys::read(path); },
        [this, path](const EncryptionKeys::Reading &reading) {
            if (reading.error) {
                m_encryptionFile.error = reading.error;
            } else {
                const bool isNew = std::exchange(m_encryptionFile, {.path = path}).path != path;
                m_rules.setEncryptionKeys(reading.keys);
                if (isNew)
                    set(encryptionEntry(), path);
                else
                    emit changed();
            }
            emit encryptionFileChanged();
        });
    emit encryptionFileChanged();
}

void Preferences::setEncryptionKeys(std::shared_ptr<const EncryptionKeys> keys)
{
    m_rules.setEncryptionKeys(std::move(keys));
    emit changed();
}

qint64 Preferences::revisionOfFolder(const QString &path, const QByteArray &place) const
{
    const QStringList saved = m_entries.value(entryName("folderRevision", path.toUtf8())).toStringList();
    return saved.value(0) == QLatin1String(place.toHex()) ? saved.value(1).toLongLong() : 0;
}

void Preferences::setRevisionOfFolder(const QString &path, const QByteArray &place, qint64 revision)
{
    set(entryName("folderRevision", path.toUtf8()),
        QStringList{QString::fromLatin1(place.toHex()), QString::number(revision)});
}

QVariant Preferences::tableChoice(const QByteArray &prefix, const char *name) const
{
    return m_entries.value(entryName(name, prefix));
}

void Preferences::setTableChoice(const QByteArray &prefix, const char *name, const QVariant &choice)
{
    set(entryName(name, prefix), choice);
}

QByteArrayList Preferences::favourites() const
{
    QByteArrayList keys;
    for (const auto [name, value] : m_entries.asKeyValueRange()) {
        if (name.startsWith(entryName("favourite")) && value.isValid())
            keys += bytesOfEntry(name);
    }
    return keys;
}

bool Preferences::isFavourite(const QByteArray &key) const
{
    return m_entries.value(entryName("favourite", key)).isValid();
}

void Preferences::setFavourite(const QByteArray &key, bool isFavourite)
{
    set(entryName("favourite", key), isFavourite ? QVariant(true) : QVariant());
}

QStringList Preferences::queryNames() const
{
    QStringList names;
    for (const auto [name, value] : m_entries.asKeyValueRange()) {
        if (name.startsWith(entryName("keptQuery")) && value.isValid())
            names += QString::fromUtf8(bytesOfEntry(name));
    }
    return names;
}

QJsonObject Preferences::query(const QString &name) const
{
    return QJsonDocument::fromJson(m_entries.value(entryName("keptQuery", name.toUtf8())).toString().toUtf8())
        .object();
}

void Preferences::setQuery(const QString &name, const QJsonObject &query)
{
    const QString json = QString::fromUtf8(QJsonDocument(query).toJson(QJsonDocument::Compact));
    set(entryName("keptQuery", name.toUtf8()), query.isEmpty() ? QVariant() : QVariant(json));
}

void Preferences::noteRecent(const QByteArray &key)
{
    m_recent.removeAll(key);
    m_recent = QByteArrayList{key} + m_recent.mid(0, mostRecent - 1);
}

void Preferences::set(const QString &name, const QVariant &value)
{
    m_entries[name] = value;
    save(name, value);
    emit changed();
}

void Preferences::save(const QString &name, const QVariant &value)
{
    if (m_path.isEmpty())
        return;
    m_worker.start([this, path = m_path, name, value] {
        (void)makeOwnerOnlyFolder(QFileInfo(path).path());
        if (QFile empty(path); !empty.exists())
            (void)openOwnerOnly(empty, QIODevice::NewOnly); // QSettings keeps the mode of a file
        QSettings::Status status = QSettings::NoError;
        retryFileAccess([&] {
            QSettings file(path, QSettings::IniFormat);
            value.isValid() ? file.setValue(name, value) : file.remove(name);
            file.sync();
            status = file.status();
            return status != QSettings::AccessError;
        });
#ifdef Q_OS_WIN
        if (status == QSettings::NoError)
            restrictToOwner(path); // the new file has the rights of its folder, whoever made that
#endif
        if (status != QSettings::NoError)
            QMetaObject::invokeMethod(
                this, [this, path] { emit failed(path); }, Qt::QueuedConnection);
    });
}

} // namespace etcdscope
