// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/loglinesdialog.h"

#include "core/analysis/timeline/logset.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "ui/analysis/timeline/logdialog.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/text/format.h"
#include "ui/text/textfaultsentence.h"
#include "ui/text/timetext.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>

#include <memory>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

QString textOfQuote(const LogQuote &quote, QByteArray LogQuote::Line::*part)
{
    QString text;
    for (const LogQuote::Line &line : quote.lines) {
        if (line.time != 0)
            text += clockText(line.time, TimeDetail::Milliseconds) + u"  "_s;
        text += printable(line.writer.toUtf8()) + u"  "_s +
                printable(QByteArray(line.*part).replace('\t', ' ').trimmed()) + u'\n';
    }
    text.chop(1);
    return text;
}

} // namespace

LogLinesDialog::LogLinesDialog(const LogSet &logs, const LogFilter &filter, bool wantsOnlyRequests,
                               QWidget *parent)
    : QDialog(parent)
    , m_note(makeSentences(u"logLinesNote"_s, this))
    , m_progress(new QProgressBar(this))
    , m_text(new QPlainTextEdit(this))
    , m_values(new SecretButton(u"logLines"_s, this))
{
    setObjectName(u"logLinesDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Log Lines"));
    resize(1000, 560);
    m_note->setText(tr("Reading logs…"));
    m_progress->setObjectName(u"logLinesProgress"_s);
    m_progress->setAccessibleName(tr("Reading logs"));
    m_progress->setRange(0, 0);
    m_text->setObjectName(u"logLinesText"_s);
    m_text->setAccessibleName(tr("Log Lines"));
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    m_text->setWordWrapMode(QTextOption::WrapAnywhere);
    m_text->setFont(monospaceFont());
    m_values->setToolTip(tr("Log lines can contain values, passwords and tokens."));
    m_values->setAutoDefault(false);
    auto *const close = new QPushButton(tr("Close"), this);
    close->setObjectName(u"logLinesClose"_s);
    close->setDefault(true);

    auto *const buttons = new QHBoxLayout;
    buttons->addWidget(m_values);
    buttons->addStretch();
    buttons->addWidget(close);
    auto *const layout = new QVBoxLayout(this);
    layout->addWidget(m_note);
    layout->addWidget(m_progress);
    layout->addWidget(m_text, 1);
    layout->addLayout(buttons);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_values, &SecretButton::maskingChanged, this, &LogLinesDialog::showLines);

    m_reading = onWorker(
        this,
        [sources = logs.sources(), digest = logs.digest(), filter, wantsOnlyRequests](const StopToken &stop) {
            const LogQuote quote = quoteOfLogs(sources, *digest, filter, wantsOnlyRequests, {.stop = stop});
            return Texts{.note = statusTextOf(quote),
                         .covered = textOfQuote(quote, &LogQuote::Line::covered),
                         .whole = textOfQuote(quote, &LogQuote::Line::text)};
        },
        [this](Texts texts) {
            m_texts = std::move(texts);
            m_progress->hide();
            m_note->setText(m_texts.note);
            m_values->setVisible(!m_texts.whole.isEmpty());
            showLines();
        });
}

QString LogLinesDialog::statusTextOf(const LogQuote &quote)
{
    const QString count = formatNumber(qint64(quote.lines.size()));
    QStringList sentences;
    for (const LogFileFacts &file : quote.faulty)
        sentences += tr("%1 could not be read to its end. %2")
                         .arg(LogDialog::nameOf(file.path), textFaultSentence(*file.fault));
    sentences += quote.lines.empty()
                     ? tr("No lines were found for this time. A file may have changed since it was added.")
                 : quote.hasMore
                     ? tr("These are the first %1 lines. The logs have more for this time.").arg(count)
                     : tr("Lines: %1.").arg(count);
    return sentences.join(u' ');
}

void LogLinesDialog::showLines()
{
    const int top = m_text->verticalScrollBar()->value();
    m_text->setPlainText(m_values->showsValues() ? m_texts.whole : m_texts.covered);
    m_text->verticalScrollBar()->setValue(top);
}

} // namespace etcdscope
