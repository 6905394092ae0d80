// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/logbar.h"

#include "core/analysis/timeline/logset.h"
#include "ui/analysis/timeline/logdialog.h"
#include "ui/text/textfaultsentence.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QClipboard>
#include <QFrame>
#include <QGuiApplication>
#include <QMenu>
#include <QMimeData>
#include <QProgressBar>
#include <QPushButton>
#include <QToolButton>
#include <QUrl>

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t maxLogChips = 3;
constexpr qsizetype maxPastedLog = 64 * 1024 * 1024;

QToolButton *newLogButton(const QString &name, QWidget *parent)
{
    auto *const button = new QToolButton(parent);
    button->setObjectName(name);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    return button;
}

QIcon iconOfLogs(const std::vector<LogFileFacts> &files)
{
    return glyphIcon(!std::ranges::all_of(files, &QString::isEmpty, &LogDialog::readErrorOf)  ? Glyph::Error
                     : !std::ranges::all_of(files, &QString::isEmpty, &LogDialog::warningsOf) ? Glyph::Warning
                                                                                              : Glyph::File);
}

QString repeatSentence(const QString &path)
{
    return LogBar::tr("%1 was already added, and has been reloaded.").arg(LogDialog::nameOf(path));
}

} // namespace

LogBar::LogBar(LogSet &logs, ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_logs(logs)
    , m_addFile(registry.add(
          this, {.id = "timeline.addLog", .text = tr("Add &Log File…"), .group = tr("Timeline")}))
    , m_paste(
          registry.add(this, {.id = "timeline.pasteLog", .text = tr("&Paste Log"), .group = tr("Timeline")}))
    , m_chips(new QHBoxLayout)
    , m_progress(new QProgressBar(this))
    , m_stop(newLogButton(u"logStop"_s, this))
    , m_add(newLogButton(u"logAdd"_s, this))
    , m_message(new MessageBar(this))
{
    setObjectName(u"logBar"_s);
    ActionRegistry::offerOnAllPages({m_addFile, m_paste});
    m_message->setObjectName(u"logMessage"_s);
    m_progress->setObjectName(u"logProgress"_s);
    m_progress->setAccessibleName(tr("Reading logs"));
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(14 * fontMetrics().averageCharWidth());
    m_stop->setText(tr("Stop"));
    m_stop->setAccessibleName(tr("Stop reading logs"));
    m_addFile->setIcon(glyphIcon(Glyph::Add));
    m_add->setDefaultAction(m_addFile);
    m_add->setAccessibleName(ActionRegistry::plainTextOf(m_addFile));

    QHBoxLayout *const layout = newRow(this, 4);
    layout->addLayout(m_chips);
    layout->addWidget(m_progress);
    layout->addWidget(m_stop);
    layout->addWidget(m_add);

    connect(m_addFile, &QAction::triggered, this, &LogBar::chooseFiles);
    connect(m_paste, &QAction::triggered, this, [this] {
        if (const QString refusal = pasteInto(m_logs); !refusal.isEmpty())
            m_message->showMessage(Severity::Critical, refusal);
    });
    connect(m_stop, &QToolButton::clicked, &logs, &LogSet::stop);
    connect(m_message, &MessageBar::closed, this, [this] {
        m_closedMessages.insert(m_message->text());
        showNextMessage();
    });
    connect(&m_clock, &QTimer::timeout, this, [this] { m_progress->setValue(int(100 * m_logs.progress())); });
    connect(&logs, &LogSet::changed, this, &LogBar::refresh);
    refresh();
}

QString LogBar::pasteInto(LogSet &logs)
{
    const QMimeData *const data = QGuiApplication::clipboard()->mimeData();
    if (const QList<QUrl> urls = data ? data->urls() : QList<QUrl>();
        !urls.isEmpty() && std::ranges::all_of(urls, &QUrl::isLocalFile)) {
        QStringList paths;
        for (const QUrl &url : urls)
            paths += url.toLocalFile();
        logs.addFiles(paths);
        return {};
    }
    const QByteArray text = data ? data->data(u"text/plain"_s) : QByteArray();
    if (text.isEmpty())
        return tr("The clipboard has no text.");
    if (text.size() > maxPastedLog)
        return tr("The text is too large to paste. Add it as a file. %1")
            .arg(beyondLimitSentence(text.size(), maxPastedLog));
    logs.addText(tr("Pasted log"), text);
    return {};
}

void LogBar::setLogsOfOtherClusters(const QStringList &paths)
{
    if (std::exchange(m_foreignLogs, paths) != paths && !m_logs.isReading())
        showNextMessage();
}

void LogBar::chooseFiles()
{
    QFileDialog *const dialog = newFileDialog(this, tr("Add Log Files"), QFileDialog::ExistingFiles);
    dialog->setObjectName(u"logFileDialog"_s);
    connect(dialog, &QFileDialog::filesSelected, &m_logs, &LogSet::addFiles);
    dialog->open();
}

void LogBar::refresh()
{
    const bool isReading = m_logs.isReading();
    if (!isReading && m_stop->hasFocus())
        m_add->setFocus();
    m_progress->setValue(0);
    m_progress->setVisible(isReading);
    m_stop->setVisible(isReading);
    if (isReading) {
        m_clock.start(std::chrono::milliseconds(100));
        m_message->dismiss();
        m_oldProblems.clear();
        if (const std::shared_ptr<const LogDigest> digest = m_logs.digest()) {
            for (const LogFileFacts &file : digest->files)
                m_oldProblems.insert(LogDialog::readErrorOf(file));
        }
        return;
    }
    m_clock.stop();
    // Forget dismissed messages, so that they appear again when the same log is added again.
    if (m_logs.sources().empty())
        m_closedMessages.clear();
    for (const QString &path : m_logs.pathsAddedAgain())
        m_closedMessages.remove(repeatSentence(path));
    showChips();
    showNextMessage();
}

void LogBar::showChips()
{
    while (const QLayoutItem *const item = m_chips->takeAt(0)) {
        if (item->widget()->isAncestorOf(window()->focusWidget()))
            m_add->setFocus();
        item->widget()->hide();
        item->widget()->deleteLater(); // the chip's own click handler may be running
        delete item;
    }
    const size_t count = m_logs.sources().size();
    if (count <= maxLogChips) {
        for (size_t index = 0; index < count; ++index)
            addChip(index);
    } else {
        const auto fill = [this](QMenu &menu) {
            for (size_t index = 0; index < m_logs.sources().size(); ++index) {
                const LogFileFacts &file = m_logs.digest()->files[index];
                menu.addAction(iconOfLogs({file}), withPlainAmpersands(LogDialog::nameOf(file.path)), this,
                               [this, path = file.path] { showDetails(path); });
            }
        };
        auto *const all = new MenuButton(u"logChips"_s, fill, this);
        all->setWords(tr("%n log(s)", nullptr, int(count)));
        all->setIcon(iconOfLogs(m_logs.digest()->files));
        m_chips->addWidget(all);
    }
    // New widgets go to the end of the tab order, so move each chip button to just before the Stop button.
    for (int i = 0; i < m_chips->count(); ++i) {
        QWidget *const chip = m_chips->itemAt(i)->widget();
        QList<QToolButton *> buttons = chip->findChildren<QToolButton *>();
        if (auto *const button = qobject_cast<QToolButton *>(chip))
            buttons.append(button);
        for (QToolButton *const button : std::as_const(buttons)) {
            setTabOrder(m_stop, button);
            setTabOrder(button, m_stop);
        }
    }
}

void LogBar::addChip(size_t index)
{
    const LogFileFacts &file = m_logs.digest()->files[index];
    const QString name = LogDialog::nameOf(file.path);
    auto *const chip = new QFrame(this);
    chip->setFrameShape(QFrame::StyledPanel);
    chip->setBackgroundRole(QPalette::Base);
    chip->setAutoFillBackground(true);

    QToolButton *const open = newLogButton(u"logChip"_s, chip);
    open->setIcon(iconOfLogs({file}));
    open->setText(withPlainAmpersands(
        fontMetrics().elidedText(name, Qt::ElideMiddle, 16 * fontMetrics().averageCharWidth())));
    open->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    open->setMinimumWidth(7 * fontMetrics().averageCharWidth());
    open->setAccessibleName(name);
    open->setAccessibleDescription(LogDialog::descriptionOf(file));
    open->setToolTip(plainToolTip(open->accessibleDescription()));
    connect(open, &QToolButton::clicked, this, [this, path = file.path] { showDetails(path); });

    QToolButton *const remove = newLogButton(u"logChipRemove"_s, chip);
    remove->setToolButtonStyle(Qt::ToolButtonIconOnly);
    remove->setIcon(glyphIcon(Glyph::Close));
    remove->setIconSize({12, 12});
    remove->setAccessibleName(tr("Remove %1 from the timeline").arg(name));
    remove->setToolTip(plainToolTip(remove->accessibleName()));
    connect(remove, &QToolButton::clicked, this, [this, path = file.path] { m_logs.remove(path); });

    QHBoxLayout *const layout = newRow(chip);
    layout->addWidget(open);
    layout->addWidget(remove);
    m_chips->addWidget(chip, 0, Qt::AlignVCenter);
}

void LogBar::showNextMessage()
{
    const auto tell = [this](Severity severity, const QString &text) {
        if (text.isEmpty() || m_closedMessages.contains(text))
            return false;
        m_message->showMessage(severity, text);
        return true;
    };
    const std::shared_ptr<const LogDigest> digest = m_logs.digest();
    m_message->dismiss();
    if (!digest)
        return;
    const auto offerRemoval = [this](const QString &path) {
        connect(
            m_message->addButton(tr("Remove"), u"logMessageRemove"_s), &QPushButton::clicked, this,
            [this, path] { m_logs.remove(path); }, Qt::QueuedConnection);
    };
    const auto tellProblem = [&](bool isOld) {
        for (const LogFileFacts &file : digest->files) {
            const QString problem = LogDialog::readErrorOf(file);
            if (m_oldProblems.contains(problem) == isOld && tell(Severity::Critical, problem)) {
                offerRemoval(file.path);
                return true;
            }
        }
        return false;
    };
    const auto ask = [&](bool hasOverlap) {
        for (const LogFileFacts &file : digest->files) {
            if (file.overlaps.isEmpty() != hasOverlap &&
                tell(Severity::Warning, LogDialog::warningsOf(file))) {
                connect(m_message->addButton(tr("Specify…"), u"logMessageSpecify"_s), &QPushButton::clicked,
                        this, [this, path = file.path] { showDetails(path); });
                return true;
            }
        }
        return false;
    };
    if (tellProblem(false))
        return;
    for (const LogFileFacts &file : digest->files) {
        if (m_foreignLogs.contains(file.path) &&
            tell(Severity::Warning, tr("%1 contains no member ID of this cluster. It may be from another "
                                       "cluster, a removed member, or before a restore.")
                                        .arg(LogDialog::nameOf(file.path)))) {
            offerRemoval(file.path);
            return;
        }
        if (tell(file.cutLines > 0 ? Severity::Warning : Severity::Note,
                 EventText::damagedLinesOf(LogDialog::nameOf(file.path), file.cutLines, file.wrappedLines)))
            return;
    }
    for (const QString &copy : m_logs.pathsSkippedAsDuplicates()) {
        if (tell(Severity::Note,
                 tr("%1 was skipped, because another log contains all of it.").arg(LogDialog::nameOf(copy))))
            return;
    }
    for (const QString &path : m_logs.pathsAddedAgain()) {
        if (tell(Severity::Note, repeatSentence(path)))
            return;
    }
    if (!tellProblem(true) && !ask(true))
        ask(false);
}

void LogBar::showDetails(const QString &path)
{
    const std::vector<LogSource> &sources = m_logs.sources();
    if (const auto found = std::ranges::find(sources, path, &LogSource::path); found != sources.end())
        (new LogDialog(m_logs, size_t(found - sources.begin()), this))->open();
}

} // namespace etcdscope
