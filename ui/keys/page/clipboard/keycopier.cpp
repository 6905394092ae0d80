// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/clipboard/keycopier.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/commands/putsource.h"
#include "core/connections/session/link.h"
#include "core/store/readsteps.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/viewers/hexdump.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/exittext.h"
#include "ui/keys/page/clipboard/copiedmanifests.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/workspace/chosenshell.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

bool isText(const QByteArray &value)
{
    return firstInvalidUtf8(value) < 0 && !value.contains('\0');
}

/// JSON stays as it is, so that its numbers keep all digits. Bytes that are no text are named as Base64, for
/// example {"base64": "/wA="}: else they would look like a text.
QString jsonValue(const QByteArray &value)
{
    const QByteArray trimmed = value.trimmed();
    if ((trimmed.startsWith('{') || trimmed.startsWith('[')) && !checkJson(trimmed))
        return QString::fromUtf8(trimmed);
    if (isText(value))
        return QString::fromUtf8(jsonQuoted(value));
    return QStringLiteral("{\"base64\": \"%1\"}").arg(QString::fromLatin1(value.toBase64()));
}

QString textOrHex(const QByteArray &value)
{
    return isText(value) ? wholeText(value) : hexText(value);
}

template<class Line> QString linesOf(const std::vector<Entry> &entries, const Line &line)
{
    QStringList lines;
    for (const Entry &entry : entries)
        lines += line(entry);
    return lines.join(u'\n');
}

} // namespace

KeyCopier::KeyCopier(const Session &session, Link &link, VersionReader readVersions, QObject *parent)
    : QObject(parent)
    , m_store(link.keys().store())
    , m_session(session)
    , m_link(link)
    , m_readVersions(std::move(readVersions))
{
    connect(&m_waitNote, &QTimer::timeout, this, [this] {
        m_waitNote.start(3'000); // the status line forgets a note after some seconds
        emit noted(tr("Copying… The clipboard is empty until this is done."));
    });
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
    cancel();
    auto *const data = new QMimeData;
    setNames(*data, keys);
    QGuiApplication::clipboard()->setMimeData(data);
    emit noted(namesNote(keys));
}

void KeyCopier::copyGet(const QByteArrayList &keys)
{
    copyCommands(keys, etcdctlGet);
}

void KeyCopier::copyRemove(const QByteArrayList &keys)
{
    copyCommands(keys, etcdctlRemove);
}

void KeyCopier::copyCommands(const QByteArrayList &keys,
                             std::optional<QString> (*command)(QByteArrayView, const EtcdctlAccess &))
{
    cancel();
    const EtcdctlAccess access = etcdctlAccess(m_session, chosenShell());
    std::vector<Entry> entries;
    for (const QByteArray &key : keys)
        entries.push_back({.key = key});
    copyEntries(std::move(entries), {}, [command, access](const std::vector<Entry> &all, const QString &) {
        Copied copied = commandsOf(
            all, [&](const Entry &entry) { return command(entry.key, access); }, access);
        copied.hasValues = false;
        return copied;
    });
}

KeyCopier::Copied KeyCopier::commandsOf(const std::vector<Entry> &entries, const Command &command,
                                        const std::optional<EtcdctlAccess> &access)
{
    QStringList lines;
    for (const Entry &entry : entries) {
        const auto line = command(entry);
        if (!line)
            return {std::nullopt, tr("Nothing was copied: commands cannot contain NUL bytes")};
        lines += *line;
    }
    return {access ? etcdctlCommands(lines, *access) : lines.join(u'\n'),
            lines.size() == 1 ? tr("Command copied")
                              : tr("%n command(s) copied", nullptr, int(lines.size()))};
}

void KeyCopier::copyPut(const QByteArrayList &keys)
{
    const EtcdctlAccess access = etcdctlAccess(m_session, chosenShell());
    readAndCopy(keys, [access](const std::vector<Entry> &entries, const QString &) {
        const auto commandOf = [&access](const Entry &entry) {
            return etcdctlPut(entry.key, entry.value, entry.lease.stored(), access);
        };
        Copied copied = commandsOf(entries, commandOf, access);
        if (copied.text && std::ranges::any_of(entries, [](const Entry &entry) { return entry.lease != 0; }))
            copied.note = tr("Command copied, with the lease of the key");
        return copied;
    });
}

KeyCopier::Copied KeyCopier::valuesOf(const std::vector<Entry> &entries, const QString &origin)
{
    const QString text = linesOf(entries, [](const Entry &entry) { return textOrHex(entry.value); });
    if (entries.size() > 1)
        return {text, tr("%n value(s) copied", nullptr, int(entries.size()))};
    const QByteArray &value = entries.front().value;
    const QString size = formatExactSize(value.size());
    QString note = isText(value) ? tr("Value copied, %1").arg(size)
                                 : tr("Binary value copied as hexadecimal, %1").arg(size);
#ifdef Q_OS_WIN
    if (isText(value) && value.count('\n') > value.count("\r\n"))
        note = tr("Value copied, %1. Other programs get CRLF line endings.").arg(size);
#endif
    if (!origin.isEmpty())
        note += QStringLiteral(" · ") + origin;
    return {text, note, text.toUtf8() == value ? QByteArray() : value};
}

void KeyCopier::copyShownValue(const Entry &entry, const QString &origin)
{
    constexpr qsizetype maxBytesAtOnce = qsizetype{2} * 1024 * 1024;
    if (entry.value.size() > maxBytesAtOnce) {
        startWaiting();
        return copyEntries({entry}, origin, valuesOf);
    }
    cancel();
    const Copied copied = valuesOf({entry}, origin);
    put(copied, {});
    // The search for secrets may have to decode the value, so its warning follows from a worker.
    m_formatting = onWorker(
        this,
        [value = entry.value, encoding = m_link.keys().preferences().rules().ruleOf(entry.key).encoding] {
            ValueExit exit;
            exit.countIfSecret(value, encoding);
            return exit;
        },
        [this, note = copied.note](const ValueExit &exit) {
            if (exit.exposedSecretValueCount() > 0)
                emit noted(note + QStringLiteral(" · ") + exitText(exit));
        });
}

void KeyCopier::copyValues(const QByteArrayList &keys)
{
    readAndCopy(keys, valuesOf);
}

void KeyCopier::copyJson(const QByteArrayList &keys)
{
    readAndCopy(keys, [](const std::vector<Entry> &entries, const QString &) -> Copied {
        QStringList members;
        for (const Entry &entry : entries)
            members += QLatin1String("  ") + QString::fromUtf8(jsonQuoted(printable(entry.key).toUtf8())) +
                       QLatin1String(": ") + jsonValue(entry.value);
        return {QString(QLatin1String("{\n") + members.join(QLatin1String(",\n")) + QLatin1String("\n}")),
                tr("%n key(s) copied as JSON", nullptr, int(members.size()))};
    });
}

void KeyCopier::copyYaml(const QByteArrayList &keys)
{
    const auto rules = m_link.keys().preferences().rules();
    readAndCopy(keys, [rules](const std::vector<Entry> &entries, const QString &) -> Copied {
        QByteArray text;
        for (const Entry &entry : entries) {
            text += yamlMember(printable(entry.key).toUtf8(),
                               decodeValue(entry.value, rules.ruleOf(entry.key).encoding));
            if (text.size() >= 32 * 1024 * 1024)
                return {std::nullopt, tr("Nothing was copied: the text exceeds 32 MiB")};
        }
        return {QString::fromUtf8(text), tr("%n key(s) copied as YAML", nullptr, int(entries.size()))};
    });
}

void KeyCopier::copyManifests(const QByteArrayList &keys)
{
    const auto secret = m_link.keys().preferences().rules().encryptionKeys();
    readAndCopy(keys, [secret](const std::vector<Entry> &entries, const QString &) -> Copied {
        const CopiedManifests copied = CopiedManifests::of(entries, secret.get());
        return {copied.text.isEmpty() ? std::nullopt : std::optional(copied.text), copied.note};
    });
}

void KeyCopier::copyCurl(const QByteArrayList &keys)
{
    copyPuts(keys, [url = apiUrl(m_session, m_link), access = etcdctlAccess(m_session, chosenShell())](
                       const Entry &entry, Api api) { return curlPut(entry, api, url, access); });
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
    readAndCopy(keys, [source, api = m_store.api()](const std::vector<Entry> &entries, const QString &) {
        return commandsOf(entries, [&](const Entry &entry) { return source(entry, api); });
    });
}

void KeyCopier::copyHex(const QByteArrayList &keys)
{
    readAndCopy(keys, [](const std::vector<Entry> &entries, const QString &) -> Copied {
        return {linesOf(entries, [](const Entry &entry) { return hexText(entry.value); }),
                tr("%n value(s) copied as hexadecimal", nullptr, int(entries.size()))};
    });
}

void KeyCopier::copyBase64(const QByteArrayList &keys)
{
    readAndCopy(keys, [](const std::vector<Entry> &entries, const QString &) -> Copied {
        return {
            linesOf(entries, [](const Entry &entry) { return QString::fromLatin1(entry.value.toBase64()); }),
            tr("%n value(s) copied as Base64", nullptr, int(entries.size()))};
    });
}

void KeyCopier::copyRevisions(const QByteArrayList &keys)
{
    const QString one = m_store.features().history ? tr("Revision copied: %1") : tr("Index copied: %1");
    readAndCopy(keys, [one](const std::vector<Entry> &entries, const QString &) -> Copied {
        const QString text =
            linesOf(entries, [](const Entry &entry) { return QString::number(entry.modRevision); });
        return {.text = text,
                .note = entries.size() == 1
                            ? one.arg(text)
                            : tr("%1 numbers copied").arg(formatNumber(qint64(entries.size()))),
                .hasValues = false};
    });
}

void KeyCopier::startWaiting()
{
    cancel();
    QGuiApplication::clipboard()->clear();
    m_waitNote.start(200); // a shorter wait would only flicker
}

void KeyCopier::finish(const QString &note)
{
    m_waitNote.stop();
    emit noted(note);
}

void KeyCopier::readAndCopy(const QByteArrayList &keys, const Format &format)
{
    startWaiting();
    m_reading = m_readVersions();
    const bool isPast = m_reading.isActive();
    if (!isPast)
        m_reading = readKeys(m_store, {keys.begin(), keys.end()}, {}, DeniedKeys::Fail);
    m_reading.then(this, [this, isPast, format](Result<std::vector<Entry>> entries) {
        if (!entries && entries.error().kind == ErrorKind::Compacted)
            return finish(tr("Nothing was copied: the value of this version is unavailable"));
        if (!entries)
            return finish(tr("Nothing was copied. %1").arg(errorSentence(entries.error())));
        if (entries->empty())
            return finish(tr("Nothing was copied: the key no longer exists"));
        const qint64 revision = entries->front().modRevision;
        copyEntries(std::move(*entries),
                    isPast && revision > 0 ? positionText(m_store.features(), revision) : QString(), format);
    });
}

void KeyCopier::copyEntries(std::vector<Entry> entries, const QString &origin, const Format &format)
{
    m_formatting = onWorker(
        this,
        [entries = std::move(entries), origin, format, rules = m_link.keys().preferences().rules()] {
            const Copied copied = format(entries, origin);
            ValueExit exit;
            for (size_t i = 0; copied.text && copied.hasValues && i < entries.size(); ++i)
                exit.countIfSecret(entries[i].value, rules.ruleOf(entries[i].key).encoding);
            return std::pair(copied, exit);
        },
        [this](const std::pair<Copied, ValueExit> &result) { put(result.first, result.second); });
}

void KeyCopier::put(const Copied &copied, const ValueExit &exit)
{
    finish(copied.text ? etcdscope::copyValues(*copied.text, exit, copied.note, copied.bytes) : copied.note);
}

void KeyCopier::cancel()
{
    m_reading.cancel();
    m_formatting.cancel();
    m_waitNote.stop();
}

} // namespace etcdscope
