// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valuefiles.h"

#include "core/base/async/background.h"
#include "core/base/async/onworker.h"
#include "core/base/files/wholefile.h"
#include "ui/edit/values/exittext.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/textfaultsentence.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/workspace.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QPushButton>

#include <algorithm>
#include <atomic>

namespace etcdscope {

/// A file being read, shared with the worker: it alone writes, and what is not atomic is looked at when it is
/// done.
struct FileWork
{
    enum class Problem { None, NotAFile, TooLarge, Failed };

    std::atomic<qint64> read = 0;
    std::atomic<qint64> size = 0;
    QByteArray bytes;
    Problem problem = Problem::None;
    QString reason;
};

namespace {

constexpr qint64 pieceSize = 1024 * 1024;
constexpr int progressPause = 150; // milliseconds

void readFile(const QString &path, FileWork &work, const StopToken &stop)
{
    QFile file(path);
    if (QFileInfo info(path); info.exists() && !info.isFile()) { // a pipe or a device may never end
        work.problem = FileWork::Problem::NotAFile;
        return;
    }
    if (!file.open(QIODevice::ReadOnly)) {
        work.problem = FileWork::Problem::Failed;
        work.reason = file.errorString();
        return;
    }
    work.size = file.size();
    if (work.size <= ValueFiles::largestFile)
        work.bytes.reserve(work.size);
    while (!stop.isStopped() && work.size <= ValueFiles::largestFile) {
        const QByteArray piece = file.read(pieceSize);
        if (piece.isEmpty())
            break;
        work.bytes += piece;
        work.read = work.bytes.size();
        work.size = std::max<qint64>(work.size, work.bytes.size()); // one that grows meanwhile
    }
    if (work.size > ValueFiles::largestFile) {
        work.bytes.clear();
        work.problem = FileWork::Problem::TooLarge;
    } else if (file.error() != QFileDevice::NoError) {
        work.bytes.clear();
        work.problem = FileWork::Problem::Failed;
        work.reason = file.errorString();
    }
}

QString shown(const QString &path)
{
    return QDir::toNativeSeparators(path);
}

} // namespace

ValueFiles::ValueFiles(OpenTabs &openTabs, ValueEditor &editor, MessageBar &bar, QObject *parent)
    : QObject(parent)
    , m_bar(bar)
    , m_openTabs(openTabs)
{
    setObjectName(QStringLiteral("valueFiles"));
    m_progress.setInterval(progressPause);
    connect(&m_progress, &QTimer::timeout, this, &ValueFiles::showProgress);
    setEditor(editor);
}

void ValueFiles::setEditor(ValueEditor &editor)
{
    if (m_editor)
        m_editor->disconnect(this);
    m_editor = &editor;
    connect(&editor, &ValueEditor::fileDropped, this, &ValueFiles::load);
}

void ValueFiles::askLoad()
{
    askForValueFile(m_openTabs, m_editor, tr("Load Value from File"), {},
                    [this](const QString &path) { load(path); });
}

void ValueFiles::load(const QString &path)
{
    leave();
    m_reading = std::make_shared<FileWork>();
    m_readingPath = path;
    m_progress.start();
    m_loading = onWorker(
        this,
        [path, work = m_reading](const StopToken &stop) {
            readFile(path, *work, stop);
            return work;
        },
        [this, path](const std::shared_ptr<FileWork> &work) {
            m_progress.stop();
            m_reading.reset();
            loaded(path, *work);
        });
}

void ValueFiles::loaded(const QString &path, const FileWork &work)
{
    switch (work.problem) {
    case FileWork::Problem::None:
        break;
    case FileWork::Problem::NotAFile:
        fail(tr("Nothing was loaded: %1 is not a file.").arg(shown(path)));
        return;
    case FileWork::Problem::TooLarge:
        fail(tr("Nothing was loaded: %1 is too large. %2")
                 .arg(shown(path), beyondLimitSentence(work.size, largestFile)));
        return;
    case FileWork::Problem::Failed:
        fail(tr("Nothing was loaded: %1 could not be read. %2").arg(shown(path), work.reason));
        return;
    }
    if (!m_editor->isEditable()) {
        fail(tr("Nothing was loaded: the value is being saved. Retry in a moment."));
        return;
    }
    if (work.bytes == m_editor->value()) {
        m_bar.showMessage(Severity::Note, tr("%1 is identical to the current value.").arg(shown(path)));
        return;
    }
    m_editor->replaceValue(work.bytes);
    m_unsavedMessage =
        tr("Loaded %1 (%2). Not saved to the cluster yet.").arg(shown(path), formatSize(work.bytes.size()));
    m_bar.showMessage(Severity::Note, m_unsavedMessage);
    connect(m_bar.addButton(tr("Undo"), QStringLiteral("undoLoadButton")), &QPushButton::clicked, this,
            [this] {
                m_bar.dismiss();
                m_editor->undoReplacement();
                m_editor->focusViewer();
            });
    emit fileLoaded(path);
}

void ValueFiles::dismissUnsavedMessage()
{
    if (!m_bar.isHidden() && m_bar.text() == m_unsavedMessage)
        m_bar.dismiss();
}

void ValueFiles::askSave(const QString &suggestedName)
{
    askForValueFile(m_openTabs, m_editor, tr("Save Value to File"), suggestedName,
                    [this](const QString &path) { save(path); });
}

void ValueFiles::save(const QString &path)
{
    const QByteArray bytes = m_editor->value();
    emit savingFile(path);
    write(path, bytes, m_editor->chosenEncoding(),
          [this](Severity severity, const QString &text) { m_bar.showMessage(severity, text); });
}

void ValueFiles::askSaveVersion(const QString &suggestedName, const QByteArray &bytes,
                                const Encoding &encoding)
{
    askForValueFile(m_openTabs, &m_bar, tr("Save Value to File"), suggestedName,
                    [this, bytes, encoding](const QString &path) {
                        write(path, bytes, encoding,
                              [this](Severity, const QString &text) { Workspace::say(&m_bar, text); });
                    });
}

void ValueFiles::write(const QString &path, const QByteArray &bytes, const Encoding &encoding,
                       const std::function<void(Severity, const QString &)> &report)
{
    inBackground(
        this,
        [path, bytes, encoding] {
            ValueExit exit;
            exit.countIfSecret(bytes, encoding);
            return std::pair(WholeFile(path, WholeFile::Rights::Usual).write(bytes), exit);
        },
        [path, report, size = bytes.size()](const std::pair<Result<void>, ValueExit> &saved) {
            const auto &[written, exit] = saved;
            if (written)
                report(Severity::Note,
                       QString(tr("Saved to %1: %2.").arg(shown(path), formatExactSize(size)) + u' ' +
                               exitText(exit))
                           .trimmed());
            else
                report(Severity::Critical, fileNotWrittenText(shown(path), written.error()));
        });
}

void ValueFiles::leave()
{
    m_progress.stop();
    m_loading.cancel();
    m_reading.reset();
    m_bar.dismiss();
}

void ValueFiles::showProgress()
{
    const qint64 size = m_reading->size;
    if (size > 0 && size <= pieceSize)
        return;
    const QString text = size == 0
                             ? tr("Loading %1…").arg(shown(m_readingPath))
                             : tr("Loading %1: %2 of %3")
                                   .arg(shown(m_readingPath), formatSize(m_reading->read), formatSize(size));
    if (m_bar.isVisibleTo(m_editor) && m_bar.text() == text)
        return;
    m_bar.showMessage(Severity::Note, text);
    connect(m_bar.addButton(tr("Cancel"), QStringLiteral("cancelLoadButton")), &QPushButton::clicked, this,
            &ValueFiles::leave);
}

void ValueFiles::fail(const QString &text)
{
    m_bar.showMessage(Severity::Critical, text);
}

} // namespace etcdscope
