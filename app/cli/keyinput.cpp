// SPDX-License-Identifier: Apache-2.0
#include "app/cli/keyinput.h"

#include "app/cli/filekind.h"
#include "app/cli/inputfiles.h"
#include "app/cli/keyverbs.h"
#include "app/cli/spool.h"
#include "core/base/async/onworker.h"
#include "core/base/files/filepaths.h"
#include "core/base/printable.h"
#include "core/connections/session/link.h"
#include "core/transfer/sortedfilesource.h"
#include "core/values/content/syntaxdetection.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/storetext.h"

#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>

namespace etcdscope {

using namespace Qt::StringLiterals;

QList<QCommandLineOption> KeyInput::options()
{
    return {{u"folder-prefix"_s,
             tr("Is put before the keys of a folder or a file. For a folder, the default is --prefix."),
             u"PREFIX"_s},
            {u"exclude"_s, tr("Leaves out the keys and files that match, such as *.md. Can be repeated."),
             u"PATTERN"_s}};
}

Result<KeyInput::Request> KeyInput::requestFor(const QStringList &arguments, bool areValues,
                                               const QCommandLineParser &parser, const SourceRequest &source)
{
    Request request{
        .source = source, .areValues = areValues, .exclusions = Exclusions(parser.values(u"exclude"_s))};
    for (const QString &argument : arguments)
        request.paths += pathOfArgument(argument);
    if (!arguments.isEmpty())
        request.source = {
            .prefixes = source.prefixes, .encryptionKeys = source.encryptionKeys, .isChoiceFixed = true};
    const QString path = request.paths.value(0);
    if (parser.isSet(u"folder-prefix"_s)) {
        request.folderPrefix = fromPrintable(parser.value(u"folder-prefix"_s));
        const KeyRange folder = KeyRange::prefix(request.folderPrefix);
        if (arguments.isEmpty() || KeyRanges::prefixes(source.prefixes).within(folder).isEmpty())
            return Error::local(
                tr("--folder-prefix needs a folder or a file, and must overlap with --prefix."));
    } else if (source.prefixes.size() == 1 &&
               (areValues ||
                (QFileInfo(path).isDir() && recogniseFile(path).kind == RecognisedFile::Kind::KeyFolder))) {
        request.folderPrefix = source.prefixes.first();
    }
    return request;
}

KeyInput::KeyInput(Request request, Console &console, InputAccount &account, std::function<void()> opened)
    : m_request(std::move(request))
    , m_console(console)
    , m_account(account)
    , m_opened(std::move(opened))
{
    const QString path = m_request.paths.value(0);
    if (m_request.paths.isEmpty()) {
        openSource(m_request.source);
    } else if (m_request.areValues) {
        listFiles();
    } else if (PipeCopy::canCopy(path)) {
        m_pipe = std::make_shared<PipeCopy>();
        m_opening = onWorker(
            this, [pipe = m_pipe, path](const StopToken &stop) { return pipe->copyPipeToFile(path, stop); },
            [this, path](const std::optional<SnapshotFault> &fault) {
                fault ? m_console.fail(verbFaultSentence(*fault, path)) : openPath(m_pipe->path());
            });
    } else {
        openPath(path);
    }
}

KeyInput::~KeyInput() = default;

void KeyInput::openPath(const QString &path)
{
    using enum RecognisedFile::Kind;
    const RecognisedFile::Kind kind = recogniseFile(path).kind;
    if (kind == KeyFolder)
        return listFiles();
    if (QFileInfo(path).isFile() && kind != Snapshot && kind != DataDirectory && kind != WriteAheadLog) {
        m_keyFile = path;
        QMetaObject::invokeMethod(this, m_opened, Qt::QueuedConnection);
        return;
    }
    if (!m_request.folderPrefix.isEmpty() && kind != Missing)
        return m_console.fail(tr("--folder-prefix cannot be used with a snapshot or a data directory."));
    SourceRequest request = m_request.source;
    request.snapshot = path;
    if (m_pipe) // a message should name the pipe, not its temporary copy
        request.onUnreadable = [this, path](QString reason) {
            m_console.fail(reason.replace(path, nameOfInput(m_request.paths.first())));
        };
    openSource(std::move(request));
}

void KeyInput::openSource(SourceRequest request)
{
    request.folderPrefix = m_request.folderPrefix;
    m_source = std::make_unique<VerbSource>(std::move(request), m_console);
    connect(m_source.get(), &VerbSource::opened, this, m_opened);
}

void KeyInput::listFiles()
{
    const auto list = [paths = m_request.paths, areValues = m_request.areValues,
                       prefix = m_request.folderPrefix, exclusions = m_request.exclusions,
                       isForCheck = m_request.isForCheck,
                       stdinName = m_request.stdinName](const StopToken &stop) {
        SnapshotProgress progress{.stop = stop};
        auto files = std::make_shared<InputFiles>();
        files->needsEveryEntry = !isForCheck;
        for (const QString &path : paths) {
            const bool isNamed = path == u"-" && !stdinName.isEmpty();
            const QByteArray name = QDir::cleanPath(isNamed ? stdinName : nameOfInput(path)).toUtf8();
            if (areValues && name != ".")
                files->add(path, prefix + name, exclusions, progress);
            else
                files->addFolder(path, prefix, exclusions);
            if (areValues && !isNamed)
                files->skipPipeOfUnknownFormat(prefix + name);
        }
        return files;
    };
    m_opening = onWorker(this, list, [this](const std::shared_ptr<InputFiles> &files) {
        m_files = files;
        files->fault.isEmpty() ? m_opened() : m_console.fail(files->fault);
    });
}

KeySpace *KeyInput::keySpace() const
{
    return m_source ? &m_source->link().keys() : nullptr;
}

std::optional<FormatRules> KeyInput::rules() const
{
    FormatRules rules = m_source ? keySpace()->preferences().rules() : FormatRules();
    rules.setEncryptionKeys(m_request.source.encryptionKeys);
    return addUserDefinitions(rules, m_console, true) ? std::optional(rules) : std::nullopt;
}

KeyRanges KeyInput::requestedRanges() const
{
    return KeyRanges::prefixes(m_request.source.prefixes).within(KeyRange::prefix(m_request.folderPrefix));
}

KeyRanges KeyInput::fullyCoveredRanges() const
{
    return m_files ? requestedRanges().within(KeyRanges(m_files->listed)).minus(KeyRanges(m_files->unknown))
                   : readableRanges();
}

std::unique_ptr<KeySource> KeyInput::open(const KeyRanges &ranges)
{
    const bool isFirst = !std::exchange(m_isOpen, true);
    if (isFirst && m_files)
        countUnreadFiles(ranges);
    if (m_files)
        return std::make_unique<InputFileSource>(m_files, ranges, m_account);
    if (!m_source) {
        auto file = std::make_unique<SortedFileSource>(m_keyFile, m_request.folderPrefix, ranges);
        if (isFirst)
            m_fileSource = file.get();
        return file;
    }
    const bool isPinned = m_facts.position.isValid() && keySpace()->store().features().history;
    return KeySource::open(
        {.ranges = ranges, .at = isPinned ? m_facts.position : m_source->requestedRevision()}, keySpace());
}

void KeyInput::readNextPart(KeySource &keys, const std::function<void(const SharedPart &)> &take)
{
    m_reading = keys.next().then(this, [this, &keys, take](const Result<SharedPart> &part) {
        m_facts = keys.facts();
        if (!part)
            fail(keys.failure());
        else if (m_facts.import.hasNoValues)
            m_console.fail(tr("%1 has no values, as after etcdctl get --keys-only.")
                               .arg(nameOfInput(m_request.paths.first())));
        else if (*part)
            take(countAndFilterKeys(*part));
        else
            reportUnreadKeys([take] { take(nullptr); });
    });
}

SharedPart KeyInput::countAndFilterKeys(const SharedPart &part)
{
    const auto rest = exclusions().isEmpty() ? nullptr : std::make_shared<SourcePart>();
    const EntryBatch &keys = part->keys;
    for (qsizetype i = 0; i < keys.size(); ++i) {
        if (keys.at(i).kind != Entry::Kind::Value)
            continue;
        m_account.addToTotal(1);
        if (rest && exclusions().matches(keys.key(i))) {
            m_account.addSkipped(keys.key(i).toByteArray(), InputFiles::excludedOmission());
        } else if (rest) {
            rest->keys.append(keys.key(i), keys.value(i), keys.at(i));
            rest->seconds.push_back(part->seconds[size_t(i)]);
        }
    }
    return rest ? rest : part;
}

void KeyInput::countUnreadFiles(const KeyRanges &ranges)
{
    for (const auto &[key, file] : m_files->files) {
        if (!ranges.contains(key))
            m_account.addOutsidePrefix(1, key);
    }
    for (const auto &[key, omission] : m_files->skipped) {
        if (ranges.contains(key) || !ranges.within(KeyRange::prefix(key + '/')).isEmpty()) {
            m_account.addToTotal(1);
            m_account.addSkipped(key, omission);
        } else {
            m_account.addOutsidePrefix(1, key);
        }
    }
}

void KeyInput::reportUnreadKeys(const std::function<void()> &proceed)
{
    m_console.markIncomplete(salvagedText(m_facts.completeness));
    if (m_fileSource) {
        const SortedFileSource::Counts &counts = m_fileSource->keyCounts();
        const QString name = nameOfInput(m_request.paths.first());
        m_account.addOutsidePrefix(counts.outside, counts.firstOutside);
        if (counts.entries < m_facts.keys)
            m_console.markIncomplete(
                tr("%1 is cut short. Keys announced in its header: %2. Keys that follow: %3.")
                    .arg(name, formatNumber(m_facts.keys), formatNumber(counts.entries)));
        if (const QString skipped = skippedLinesText(m_facts.import); !skipped.isEmpty())
            m_console.printNote(name + u": "_s + skipped);
        if (!m_facts.unread.within(requestedRanges()).isEmpty())
            m_console.markIncomplete(name + u": "_s + unreadKeysText());
        if (m_facts.import.isPartial)
            m_console.markIncomplete(name + u": "_s + partialFileText(m_facts.import));
    }
    if (!m_source)
        return proceed();
    if (keySpace()->store().features().hiddenKeys)
        m_console.printNote(tr("The v2 API does not list names that begin with “_”."));
    m_source->searchOtherApi({}, proceed);
}

void KeyInput::fail(const TransferFailure &failure)
{
    if (m_source)
        return m_console.fail(m_source->failureText(failure.error));
    QString text = nameOfInput(m_request.paths.first()) + u": "_s + keyFileFailureText(failure);
    if (m_request.isForCheck && syntaxOfKey(m_keyFile.toUtf8(), {}) != TextSyntax::Plain)
        text += u' ' + tr("To check the file as one value, add --files.");
    m_console.fail(text);
}

} // namespace etcdscope
