// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/problemlist.h"

#include "core/base/printable.h"
#include "core/keys/index/keyindex.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/problemtext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/ignoredchecksdialog.h"

#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QMouseEvent>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

namespace etcdscope {

namespace {

constexpr qsizetype maxProblemRows = 25; // more rows would stall the UI: each takes about 0.5 ms
constexpr int visibleProblemRows = 3;

} // namespace

ProblemList::ProblemList(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_name(name)
    , m_summary(makeSentences(name + QLatin1String("ProblemSummary"), this))
    , m_scroll(new QScrollArea(this))
{
    setObjectName(name + QLatin1String("Problems"));
    setAccessibleName(tr("Problems"));
    makeBold(m_summary);
    m_scroll->setAccessibleName(tr("Problems"));
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QVBoxLayout *const layout = newColumn(this, 2);
    layout->addWidget(m_summary);
    layout->addWidget(m_scroll);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();
}

void ProblemList::setProblems(const QByteArray &key, const Problems &problems, bool offersFixes,
                              const ProblemReport &others)
{
    m_key = key;
    ProblemReport report{.problemKeys = std::ranges::any_of(problems, &Problem::interrupts) ? 1 : 0};
    for (const Problem &problem : problems)
        report.rows.append({key, problem});
    for (ProblemReport::Row row : others.rows) {
        row.problem.line = 0; // the line is in another key's value, so it cannot be linked
        row.problem.fix.reset();
        report.rows += row;
    }
    showReport(report, offersFixes ? Mode::Editor : Mode::ReadOnlyEditor);
}

void ProblemList::setReport(const ProblemReport &report, bool namesKeys)
{
    showReport(report, namesKeys ? Mode::ManyKeys : Mode::OneKey);
}

void ProblemList::setStoredProblems(const ProblemReport &report, const QByteArray &folder, bool offersFixes)
{
    m_folder = folder;
    showReport(report, offersFixes ? Mode::Stored : Mode::ReadOnlyStored);
}

void ProblemList::enableIgnoreMenu(Preferences &preferences, char separator)
{
    m_preferences = &preferences;
    m_separator = separator;
}

QString ProblemList::rowText(const ProblemReport::Row &row) const
{
    const QString sentence = ProblemText::sentence(row.problem);
    const bool namesKey =
        !row.key.isEmpty() && (m_mode == Mode::ManyKeys || (m_mode != Mode::OneKey && row.key != m_key));
    return namesKey ? tr("%1: %2").arg(printable(row.key.mid(m_folder.size()).right(120)), sentence)
                    : sentence;
}

QString ProblemList::text() const
{
    QStringList lines;
    for (const ProblemReport::Row &row : m_report.rows)
        lines += (rowText(row) + u' ' + ProblemText::locationText(row.problem)).trimmed();
    return lines.join(u'\n');
}

void ProblemList::showReport(const ProblemReport &report, Mode mode)
{
    const bool isSameMode = std::exchange(m_mode, mode) == mode;
    m_report = report;
    QString summary = mode == Mode::ManyKeys ? ProblemText::summary(report) : QString();
    if (report.rows.size() + report.omittedRows > maxProblemRows)
        summary += u' ' + tr("The first %1 problems are shown.").arg(maxProblemRows);
    summary = QString(summary + u' ' + ProblemText::changedSecrets(report)).trimmed();
    m_summary->setText(summary);
    m_summary->setVisible(!summary.isEmpty());
    m_report.rows.resize(std::min(report.rows.size(), maxProblemRows));
    QString shown = summary + text();
    for (const ProblemReport::Row &row : std::as_const(m_report.rows))
        shown += ProblemText::fixLabel(row.problem);
    if (std::exchange(m_shown, shown) == shown && isSameMode)
        return;

    auto *const rows = new QWidget;
    QVBoxLayout *const layout = newColumn(rows);
    for (qsizetype i = 0; i < m_report.rows.size(); ++i)
        layout->addWidget(makeRow(i));
    if (QWidget *const old = m_scroll->takeWidget()) // delete it later: its button's handler may be running
        old->deleteLater();
    m_scroll->setWidget(rows);
    rows->setAutoFillBackground(false);
    m_scroll->viewport()->setAutoFillBackground(false);
    m_scroll->setVisible(!m_report.rows.isEmpty());
    setVisible(!m_report.rows.isEmpty() || report.changedSecrets > 0);
    fitHeight();
    announce(*this, m_report.rows.isEmpty() ? summary : text().section(u'\n', 0, 0));
}

QWidget *ProblemList::makeRow(qsizetype index)
{
    const auto &[key, problem] = m_report.rows.at(index);
    auto *const row = new QWidget;
    auto *const layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 2, 0, 2);
    layout->setSpacing(8);
    auto *const icon = new QLabel(row);
    const Glyph glyph = problem.kind == Problem::Kind::NotChecked ? Glyph::Information
                        : problem.kind == Problem::Kind::Syntax   ? Glyph::Error
                                                                  : Glyph::Warning;
    icon->setPixmap(glyphIcon(glyph).pixmap(QSize(16, 16), devicePixelRatio()));
    layout->addWidget(icon);
    QLabel *const sentence = makeSentences(m_name + QLatin1String("Problem"), row);
    sentence->setText(rowText(m_report.rows.at(index)));
    sentence->setProperty("row", index);
    sentence->installEventFilter(this);
    layout->addWidget(sentence, 1);

    // A row is reused if a new report has the same text, so its buttons look up the problem on each click.
    const auto addLink = [&](const char *name, const QString &label, auto act) {
        auto *const link = newLinkButton(m_name + QLatin1String(name), label, row);
        link->setAccessibleDescription(sentence->text());
        connect(link, &QPushButton::clicked, this, [this, index, act] {
            if (index < m_report.rows.size())
                act(ProblemReport::Row(m_report.rows.at(index)));
        });
        layout->addWidget(link);
    };
    if (problem.fix && m_mode == Mode::Editor)
        addLink("ProblemFix", ProblemText::fixLabel(problem),
                [this](const auto &one) { emit fixRequested(one.problem); });
    if (problem.fix && m_mode == Mode::Stored)
        addLink("ProblemStage", tr("Stage Fix"),
                [this](const auto &one) { emit stageRequested(one.key, *one.problem.fix); });
    if (m_mode >= Mode::Stored && !key.isEmpty())
        addLink("ProblemOpen", tr("Open Key"), [this](const auto &one) { emit openKeyRequested(one.key); });
    const QString place = m_mode >= Mode::Stored ? QString() : ProblemText::locationText(problem);
    if (!place.isEmpty() && m_mode <= Mode::ReadOnlyEditor)
        addLink("ProblemPlace", place, [this](const auto &one) { emit activated(one.problem); });
    else if (!place.isEmpty())
        layout->addWidget(plainLabel(place, row));

    if (m_preferences && !ProblemText::checkName(problem.kind).isEmpty() && !problem.blocksWrite &&
        !key.isEmpty()) {
        auto *const more = new QToolButton(row);
        more->setObjectName(m_name + QLatin1String("ProblemMenu"));
        more->setAccessibleName(tr("Ignore Problem"));
        more->setText(tr("Ignore"));
        more->setAutoRaise(true);
        more->setMinimumWidth(more->sizeHint().width() + 16);
        more->setPopupMode(QToolButton::InstantPopup);
        auto *const menu = new QMenu(more);
        more->setMenu(menu);
        connect(menu, &QMenu::aboutToShow, this, [this, menu, index] {
            menu->clear();
            if (!m_preferences || index >= m_report.rows.size())
                return;
            const ProblemReport::Row &current = m_report.rows.at(index);
            const auto addChoice = [&](const QString &label, const QString &pattern) {
                menu->addAction(
                    label, m_preferences,
                    [preferences = m_preferences, pattern, check = checkId(current.problem.kind)] {
                        preferences->setIgnored({pattern, check}, true);
                    });
            };
            addChoice(tr("Ignore for This Key"), keyPattern(current.key));
            const QString folder =
                keyPattern(current.key.left(directorySize(current.key, m_separator))) + u'*';
            addChoice(tr("Ignore for %1").arg(withPlainAmpersands(folder)), folder);
            menu->addAction(tr("Ignored Checks…"), this,
                            [this] { IgnoredChecksDialog::open(*m_preferences, this); });
        });
        layout->addWidget(more);
    }
    return row;
}

/// A click on a problem's text moves the editor's cursor to that problem.
bool ProblemList::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::MouseButtonPress || m_mode > Mode::ReadOnlyEditor ||
        static_cast<QMouseEvent *>(event)->button() != Qt::LeftButton)
        return false;
    emit activated(m_report.rows.value(watched->property("row").toInt()).problem);
    return true;
}

void ProblemList::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitHeight();
}

void ProblemList::fitHeight()
{
    const QLayout *const rows = m_scroll->widget() ? m_scroll->widget()->layout() : nullptr;
    int height = 0;
    for (int i = 0; rows && i < std::min(rows->count(), visibleProblemRows); ++i) {
        const QWidget &row = *rows->itemAt(i)->widget();
        height += std::max(row.heightForWidth(std::max(contentsRect().width(), 320)),
                           row.minimumSizeHint().height());
    }
    m_scroll->setFixedHeight(height);
}

} // namespace etcdscope
