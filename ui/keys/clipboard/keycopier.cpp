// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/clipboard/keycopier.h"

#include "core/base/background.h"
#include "core/base/onworker.h"
#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/commands/putsource.h"
#include "core/preferences/preferences.h"
#include "core/session/link.h"
#include "core/store/readsteps.h"
#include "core/values/formats/yaml.h"
#include "core/values/hexdump.h"
#include "core/values/jsonscanner.h"
#include "core/values/valuedecoder.h"
#include "ui/keys/clipboard/copiedmanifests.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/exittext.h"
#include "ui/workspace/chosenshell.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMimeData>

#include <utility>

namespace etcdscope {

namespace {

bool isText(const QByteArray &value)
{
    return firstInvalidUtf8(value) < 0 && !value.contains('\0');
}

QString jsonString(const QString &text)
{
    const QByteArray array = QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(array.sliced(1, array.size() - 2));
}

/// JSON stays as it is, so that its numbers keep all digits. Bytes that are no text are named as Base64, for
/// example {"base64": "/wA="}: else they would look like a text.
QString jsonValue(const QByteArray &value)
{
    const QByteArray trimmed = value.trimmed();
    if ((trimmed.startsWith('{') || trimmed.startsWith('[')) && !checkJson(trimmed))
        return QString::fromUtf8(trimmed);
    if (isText(value))
        return jsonString(wholeText(value));
    return QStringLiteral("{\"base64\": \"%1\"}").arg(QString::fromLatin1(value.toBase64()));
}

} // namespace

KeyCopier::KeyCopier(const Session &session, Link &link, VersionReader readVersions, QObject *parent)
    : QObject(parent)
    , m_store(link.keys().store())
    , m_session(session)
    , m_link(link)
    , m_readVersions(std::move(readVersions))
{
}

QString KeyCopier::limitText()
{
    return tr("Nothing was copied: the limit is %1 rows").arg(formatNumber(maxRows));
}

void KeyCopier::setNames(QMimeData &data, const QByteArrayList &keys)
{
    QStringList lines;
    for (const QByteArray &key : keys)
        lines += printable(key);
    data.setText(lines.join(u'\n'));
    if (keys.size() == 1 && lines.first().toUtf8() != keys.first())
        data.setData(QStringLiteral("application/octet-stream"), keys.first());
}

QString KeyCopier::namesNote(const QByteArrayList &keys)
{
    if (keys.size() != 1)
        return tr("%n key(s) copied", nullptr, int(keys.size()));
    return (printable(keys.first()).toUtf8() == keys.first()
                ? tr("Key copied: %1")
                : tr("Key copied, with \\xNN for special bytes: %1"))
        .arg(shortName(keys.first()));
}

void KeyCopier::copyKeys(const QByteArrayList &keys)
{
    auto *const data = new QMimeData;
    setNames(*data, keys);
    QGuiApplication::clipboard()->setMimeData(data);
    emit noted(namesNote(keys));
}

void KeyCopier::copyGet(const QByteArrayList &keys)
{
    copyCommands(keys, [access = etcdctlAccess(m_session, chosenShell())](const QByteArray &key) {
        return etcdctlGet(key, access);
    });
}

void KeyCopier::copyRemove(const QByteArrayList &keys)
{
    copyCommands(keys, [access = etcdctlAccess(m_session, chosenShell())](const QByteArray &key) {
        return etcdctlRemove(key, access);
    });
}

void KeyCopier::copyCommands(const QByteArrayList &keys, const Command &command)
{
    m_exit = {};
    QStringList lines;
    for (const QByteArray &key : keys) {
        const auto line = command(key);
        if (!line) {
            emit noted(tr("Nothing was copied: commands cannot contain NUL bytes"));
            return;
        }
        lines += *line;
    }
    put({etcdctlCommands(lines, etcdctlAccess(m_session, chosenShell()))},
        lines.size() == 1 ? tr("Command copied") : tr("%n command(s) copied", nullptr, int(lines.size())));
}

void KeyCopier::copyPut(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        const EtcdctlAccess access = etcdctlAccess(m_session, chosenShell());
        QStringList lines;
        QString note;
        for (const Entry &entry : entries) {
            const auto line = etcdctlPut(entry.key, entry.value, entry.lease.stored(), access);
            if (!line) {
                emit noted(tr("Nothing was copied: commands cannot contain NUL bytes"));
                return;
            }
            lines += *line;
            if (entry.lease != 0)
                note = tr("Command copied, with the lease of the key");
        }
        if (note.isEmpty())
            note = lines.size() == 1 ? tr("Command copied")
                                     : tr("%n command(s) copied", nullptr, int(lines.size()));
        put({etcdctlCommands(lines, access)}, note);
    });
}

void KeyCopier::putValue(const QByteArray &value, const QString &remark)
{
    const QString size = formatExactSize(value.size());
    QString note = isText(value) ? tr("Value copied, %1").arg(size)
                                 : tr("Binary value copied as hexadecimal, %1").arg(size);
#ifdef Q_OS_WIN
    if (isText(value) && value.count('\n') > value.count("\r\n"))
        note = tr("Value copied, %1. Other programs get CRLF line endings.").arg(size);
#endif
    if (!remark.isEmpty())
        note += QStringLiteral(" · ") + remark;
    const QString text = isText(value) ? wholeText(value) : hexText(value);
    emit noted(etcdscope::copyValues(text, std::exchange(m_exit, {}), note,
                                     text.toUtf8() == value ? QByteArray() : value));
}

void KeyCopier::copyUnsavedValue(const QByteArray &key, const QByteArray &value)
{
    m_reading.cancel();
    m_read = {Entry{key, value}};
    m_use = [this](const std::vector<Entry> &entries) {
        putValue(entries.front().value, tr("with your unsaved changes"));
    };
    countSecrets();
}

void KeyCopier::copyValues(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        if (entries.size() == 1)
            return putValue(entries.front().value, m_origin);
        QStringList lines;
        for (const Entry &entry : entries)
            lines += isText(entry.value) ? wholeText(entry.value) : hexText(entry.value);
        put(lines, tr("%n value(s) copied", nullptr, int(lines.size())));
    });
}

void KeyCopier::copyJson(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        QStringList members;
        for (const Entry &entry : entries)
            members += QLatin1String("  ") + jsonString(printable(entry.key)) + QLatin1String(": ") +
                       jsonValue(entry.value);
        put({QLatin1String("{\n") + members.join(QLatin1String(",\n")) + QLatin1String("\n}")},
            tr("%n key(s) copied as JSON", nullptr, int(members.size())));
    });
}

void KeyCopier::copyYaml(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        inBackground(
            this,
            [entries, rules = m_link.keys().preferences().rules()] {
                QByteArray text;
                for (const Entry &entry : entries) {
                    text += yamlMember(printable(entry.key).toUtf8(),
                                       decodeValue(entry.value, rules.ruleOf(entry.key).encoding));
                    if (text.size() >= 32 * 1024 * 1024)
                        return QString();
                }
                return QString::fromUtf8(text);
            },
            [this, count = int(entries.size())](const QString &text) {
                if (text.isEmpty())
                    return emit noted(tr("Nothing was copied: the text exceeds 32 MiB"));
                put({text}, tr("%n key(s) copied as YAML", nullptr, count));
            });
    });
}

void KeyCopier::copyManifests(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        inBackground(
            this,
            [entries, secret = m_link.keys().preferences().rules().encryptionKeys()] {
                return CopiedManifests::of(entries, secret.get());
            },
            [this](const CopiedManifests &copied) {
                if (copied.text.isEmpty())
                    return emit noted(copied.note);
                put({copied.text}, copied.note);
            });
    });
}

void KeyCopier::copyCurl(const QByteArrayList &keys)
{
    copyPuts(keys, [this](const Entry &entry, Api api) {
        return curlPut(entry, api, apiUrl(m_session, m_link), etcdctlAccess(m_session, chosenShell()));
    });
}

void KeyCopier::copyGo(const QByteArrayList &keys)
{
    copyPuts(keys, goPut);
}

void KeyCopier::copyPython(const QByteArrayList &keys)
{
    copyPuts(keys, pythonPut);
}

void KeyCopier::copyPuts(const QByteArrayList &keys, const std::function<QString(const Entry &, Api)> &source)
{
    withEntries(keys, [this, source](const std::vector<Entry> &entries) {
        QStringList lines;
        for (const Entry &entry : entries)
            lines += source(entry, m_store.api());
        put(lines, tr("%n command(s) copied", nullptr, int(lines.size())));
    });
}

void KeyCopier::copyHex(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        QStringList lines;
        for (const Entry &entry : entries)
            lines += hexText(entry.value);
        put(lines, tr("%n value(s) copied as hexadecimal", nullptr, int(lines.size())));
    });
}

void KeyCopier::copyBase64(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        QStringList lines;
        for (const Entry &entry : entries)
            lines += QString::fromLatin1(entry.value.toBase64());
        put(lines, tr("%n value(s) copied as Base64", nullptr, int(lines.size())));
    });
}

void KeyCopier::copyRevisions(const QByteArrayList &keys)
{
    withEntries(keys, [this](const std::vector<Entry> &entries) {
        QStringList lines;
        for (const Entry &entry : entries)
            lines += QString::number(entry.modRevision);
        m_exit = {}; // no value leaves
        const QString one = m_store.features().history ? tr("Revision copied: %1") : tr("Index copied: %1");
        put(lines, lines.size() == 1 ? one.arg(lines.first())
                                     : tr("%1 numbers copied").arg(formatNumber(lines.size())));
    });
}

void KeyCopier::withEntries(const QByteArrayList &keys, const Use &use)
{
    m_exit = {};
    m_use = use;
    m_counting.cancel();
    m_reading = m_readVersions();
    const bool isPast = m_reading.isActive();
    if (!isPast)
        m_reading = readKeys(m_store, {keys.begin(), keys.end()}, {}, DeniedKeys::Fail);
    m_reading.then(this, [this, isPast](Result<std::vector<Entry>> entries) {
        if (!entries && entries.error().kind == ErrorKind::Compacted)
            return emit noted(tr("Nothing was copied: the value of this version is unavailable"));
        if (!entries)
            return emit noted(tr("Nothing was copied. %1").arg(errorSentence(entries.error())));
        if (entries->empty())
            return emit noted(tr("Nothing was copied: the key no longer exists"));
        m_read = std::move(*entries);
        const qint64 revision = m_read.front().modRevision;
        m_origin = isPast && revision > 0 ? positionText(m_store.features(), revision) : QString();
        countSecrets();
    });
}

void KeyCopier::countSecrets()
{
    m_counting = onWorker(
        this,
        [entries = m_read, rules = m_link.keys().preferences().rules()] {
            ValueExit exit;
            for (const Entry &entry : entries)
                exit.countIfSecret(entry.value, rules.ruleOf(entry.key).encoding);
            return exit;
        },
        [this](const ValueExit &exit) {
            m_exit = exit;
            m_use(std::exchange(m_read, {}));
        });
}

void KeyCopier::put(const QStringList &lines, const QString &note)
{
    emit noted(etcdscope::copyValues(lines.join(QLatin1Char('\n')), std::exchange(m_exit, {}), note));
}

} // namespace etcdscope
