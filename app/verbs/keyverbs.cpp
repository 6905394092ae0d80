// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/keyverbs.h"

#include "app/common/filekind.h"
#include "app/verbs/terminaltext.h"
#include "core/apps/apprules.h"
#include "core/apps/definitionfiles.h"
#include "core/base/filepaths.h"
#include "core/base/printable.h"
#include "core/preferences/preferences.h"
#include "core/session/link.h"
#include "core/transfer/sortedfilesource.h"
#include "ui/text/apptexts.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/storetext.h"

#include <QCommandLineParser>
#include <QFileInfo>
#include <QStandardPaths>

namespace etcdscope {

using namespace Qt::StringLiterals;

Call<Console::Reader> printThen(Console &console, const QByteArray &bytes, ExitStatus ifClosed,
                                const std::function<void()> &proceed)
{
    return console.write(console.isTerminal() ? withEscapedControls(bytes) : bytes)
        .then(&console, [=, &console, isEmpty = bytes.isEmpty()](const Result<Console::Reader> &reader) {
            if (!reader)
                console.fail(KeyInput::tr("The output cannot be written: %1").arg(reader.error().detail));
            else if (*reader == Console::Reader::Gone && !isEmpty)
                console.finish(ifClosed);
            else
                proceed();
        });
}

QByteArray safeLines(const Console &console, const QByteArray &text)
{
    if (!console.isTerminal())
        return text;
    QByteArray safe;
    for (qsizetype begin = 0, end = 0; end <= text.size(); ++end) {
        if (end == text.size() || QByteArrayView(" \t\n").contains(text[end])) {
            safe += printable(text.sliced(begin, end - begin)).toUtf8() + text.mid(end, 1);
            begin = end + 1;
        }
    }
    return safe;
}

FormatRules withUserDefinitions(FormatRules rules, Console &console)
{
    const DefinitionFiles files =
        readDefinitionFiles(QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation) + u"/apps"_s);
    for (const DefinitionError &error : files.errors)
        console.say(skippedDefinitionText(error));
    rules.setApps(files.definitions);
    return rules;
}

FormatRules withSecrets(FormatRules rules, SecretPatterns patterns, bool reveals)
{
    for (const SharedDefinition &definition : rules.apps()) {
        const AppSecrets secrets = secretsOfApp(*definition, {"*/"});
        for (const auto &[key, fields] : secrets.asKeyValueRange())
            patterns.apps[key] += fields;
    }
    rules.setSecrets(std::make_shared<const SecretRules>(patterns, reveals));
    return rules;
}

QCommandLineOption KeyInput::folderPrefixOption()
{
    return {u"folder-prefix"_s, tr("The prefix that a folder of files stands for. The default is --prefix."),
            u"PREFIX"_s};
}

Result<KeyInput::Request> KeyInput::requestFor(const QString &argument, const QCommandLineParser &parser,
                                               const SourceRequest &options)
{
    using enum RecognisedFile::Kind;
    const QString path = pathOfArgument(argument);
    const RecognisedFile::Kind kind = recogniseFile(path).kind;
    const bool hasKeys = kind == KeyFolder || (QFileInfo(path).isFile() && kind != Snapshot &&
                                               kind != DataDirectory && kind != WriteAheadLog);
    Request request{
        {.prefixes = options.prefixes, .encryptionKeys = options.encryptionKeys, .isChoiceFixed = true}};
    (hasKeys ? request.file : request.source.snapshot) = path;
    if (parser.isSet(folderPrefixOption())) {
        request.folderPrefix = fromPrintable(parser.value(folderPrefixOption()));
        const KeyRange folder = KeyRange::prefix(request.folderPrefix);
        if (kind != KeyFolder || KeyRanges::prefixes(options.prefixes).within(folder).isEmpty())
            return Error::local(
                tr("--folder-prefix needs a folder of files, and must overlap with --prefix."));
    } else if (kind == KeyFolder && options.prefixes.size() == 1) {
        request.folderPrefix = options.prefixes.first();
    }
    return request;
}

KeyInput::KeyInput(Request request, Console &console, const std::function<void()> &opened)
    : m_request(std::move(request))
    , m_console(console)
    , m_source(m_request.file.isEmpty() ? std::make_unique<VerbSource>(m_request.source, console) : nullptr)
{
    if (m_source)
        connect(m_source.get(), &VerbSource::opened, this,
                [this, opened] { m_source->whenVerified(opened); });
    else
        QMetaObject::invokeMethod(this, opened, Qt::QueuedConnection);
}

KeySpace *KeyInput::keySpace() const
{
    return m_source ? &m_source->link().keys() : nullptr;
}

FormatRules KeyInput::rules() const
{
    FormatRules rules = m_source ? keySpace()->preferences().rules() : FormatRules();
    rules.setEncryptionKeys(m_request.source.encryptionKeys);
    return withUserDefinitions(rules, m_console);
}

KeyRanges KeyInput::requested() const
{
    return KeyRanges::prefixes(m_request.source.prefixes).within(KeyRange::prefix(m_request.folderPrefix));
}

QStringList KeyInput::gaps(const KeyRanges &ranges) const
{
    QStringList sentences{salvagedText(m_facts.completeness)};
    if (m_facts.import.isPartial)
        sentences += tr("%1 has only a part of the keys, as after etcdctl get --limit.").arg(m_request.file);
    for (const SkippedFile &file : m_facts.import.skipped) {
        const QByteArray key = m_request.folderPrefix + file.key;
        if (file.reason != SkippedFile::Reason::Git &&
            (ranges.contains(key) || !ranges.within(KeyRange::prefix(key + '/')).isEmpty()))
            sentences += tr("%1 is not a regular file, and was not read.").arg(file.path);
    }
    if (m_facts.import.skippedCount > m_facts.import.skipped.size())
        sentences += tr("More files were not read.");
    sentences.removeAll(QString());
    return sentences;
}

std::unique_ptr<KeySource> KeyInput::open(const KeyRanges &ranges) const
{
    if (!m_source)
        return std::make_unique<SortedFileSource>(m_request.file, m_request.folderPrefix, ranges);
    const bool isPinned = m_facts.position.isValid() && keySpace()->store().features().history;
    return KeySource::open({.ranges = ranges, .at = isPinned ? m_facts.position : m_source->at()},
                           keySpace());
}

void KeyInput::read(KeySource &keys, const std::function<void(const SharedPart &)> &take)
{
    m_reading = keys.next().then(this, [this, &keys, take](const Result<SharedPart> &part) {
        m_facts = keys.facts();
        if (!part)
            fail(keys.failure());
        else if (m_facts.import.hasNoValues)
            m_console.fail(tr("%1 has no values, as after etcdctl get --keys-only.").arg(m_request.file));
        else
            take(*part);
    });
}

void KeyInput::fail(const TransferFailure &failure)
{
    if (m_source)
        return m_console.fail(m_source->failureText(failure.error));
    QString cause = importFaultText(failure.import);
    if (failure.cause == TransferFailure::Cause::RepeatedKey)
        cause = tr("The key %1 appears twice, with different values or TTLs.").arg(printable(failure.key));
    else if (failure.cause == TransferFailure::Cause::Changed)
        cause = tr("It has changed while it was being read.");
    else if (failure.import.cause == ImportFault::Cause::UnknownFormat) // the window offers a choice
        cause = tr("This is neither a snapshot nor a file of keys.");
    m_console.fail(m_request.file + u": "_s + cause);
}

} // namespace etcdscope
