// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/resultpreview.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/markedtext.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/editor/syntaxcolours.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/pageframe.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace etcdscope {

ResultPreview::ResultPreview(KeySpace &keys, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_title(new KeyLabel(this))
    , m_note(new CutLabel(this))
    , m_open(newLinkButton(QStringLiteral("resultOpen"), tr("Open Key"), this))
    , m_text(new RowTextView(this))
{
    setObjectName(QStringLiteral("resultPreview"));
    m_title->setObjectName(QStringLiteral("resultKey"));
    m_title->setSeparator(keys.index().separator());
    m_note->setObjectName(QStringLiteral("resultNote"));
    m_note->setForegroundRole(QPalette::PlaceholderText);
    m_text->setObjectName(QStringLiteral("resultLines"));
    m_text->setAccessibleName(tr("Matching lines"));
    m_text->setMinimumHeight(listRowHeight(fontMetrics()));
    auto *const head = new FrameRow(FrameRow::Kind::Second, this);
    head->parts().addWidget(m_title, 1'000); // the title takes all space up to its maximum width
    head->parts().addWidget(m_note, 1);
    head->parts().addWidget(m_open);
    framePage(*this, {.facts = head, .content = m_text});
    connect(m_open, &QPushButton::clicked, this, &ResultPreview::openRequested);
    connect(&keys.preferences(), &Preferences::changed, this,
            [this, secrets = keys.preferences().rules().secrets()]() mutable {
                const auto current = m_keys.preferences().rules().secrets();
                if (std::exchange(secrets, current) != current) {
                    m_isOutdated = false;
                    showLines({}, {});
                    readValue();
                }
            });
    readValue();
}

void ResultPreview::showCurrentValue(const QByteArray &key, qint64 modRevision, const Query &query)
{
    const bool isSame = key == m_title->key() && (key.isEmpty() || query.text() == m_query.text());
    if (std::exchange(m_revision, modRevision) == modRevision && isSame)
        return;
    // Let the running read finish first. Restarting it would never show a key that changes constantly.
    if (isSame && m_isBusy) {
        m_isOutdated = true;
        return;
    }
    m_title->setKey(key);
    QFont bold = monospaceFont();
    bold.setBold(true);
    m_title->setMaximumWidth(QFontMetrics(bold).horizontalAdvance(m_title->text().left(100)) + 16);
    m_query = query;
    m_isOutdated = false;
    if (!isSame)
        showLines({}, {});
    readValue();
}

void ResultPreview::readValue()
{
    m_findingLines.cancel();
    m_reading.cancel();
    const bool hasKey = !m_title->key().isEmpty();
    m_title->setVisible(hasKey);
    m_open->setEnabled(hasKey);
    if (!hasKey)
        return showLines({}, tr("Select a key to see its matching lines."));
    m_isBusy = true;
    m_reading = m_keys.store().get(m_title->key());
    m_reading.then(this, [this](const Result<ReadResult> &result) {
        if (result && result->entry)
            findLines(*result->entry);
        else
            showLines({}, result ? tr("This key was deleted.") : errorText(result.error()));
    });
}

void ResultPreview::findLines(Entry entry)
{
    m_findingLines = onWorker(
        this,
        [entry = std::move(entry), query = m_query,
         rules = m_keys.preferences().rules()](const StopToken &stop) {
            Lines found{QueryMatcher(query, rules, stop).matchingLines(QueriedKey::of(entry))};
            if (!stop.isStopped())
                found.syntax = textOfValue(entry.value, rules.ruleOf(entry.key).encoding).syntax;
            return found;
        },
        [this](Lines found) {
            const std::vector<MatchingLine> &lines = found.lines;
            const bool areChosen =
                std::ranges::any_of(lines, [](const MatchingLine &line) { return !line.marks.empty(); }) ||
                (!lines.empty() && lines.back().number != qsizetype(lines.size()));
            showLines(std::move(found), areChosen ? tr("matching lines only") : QString());
        });
}

void ResultPreview::showLines(Lines lines, const QString &note)
{
    m_lines = std::move(lines);
    m_note->setText(note);
    m_note->setMinimumWidth(std::min(m_note->fontMetrics().horizontalAdvance(note) + 2, 200));
    QList<TextRow> rows;
    for (const MatchingLine &line : m_lines.lines)
        rows.append({.text = markedValue(line.text).text, .gutter = formatNumber(line.number)});
    const int scrolled = m_text->verticalScrollBar()->value();
    m_text->setRows(std::move(rows));
    m_text->verticalScrollBar()->setValue(scrolled);
    colourLines();
    m_isBusy = false;
    if (std::exchange(m_isOutdated, false))
        readValue();
}

void ResultPreview::colourLines()
{
    SyntaxColours colours;
    colours.setPalette(palette());
    QTextCharFormat marked;
    marked.setBackground(toneEmphasis(palette(), Tone::Warning));
    marked.setForeground(palette().color(QPalette::Text));
    marked.setFontWeight(QFont::Bold);
    QTextDocument *const document = m_text->document();
    QTextBlock block = document->firstBlock();
    for (const MatchingLine &line : m_lines.lines) {
        const MarkedText shown = markedValue(line.text, line.marks);
        QList<QTextLayout::FormatRange> formats = colours.ofLine(shown.text, m_lines.syntax);
        for (const TextRange &mark : shown.marks)
            formats.append({int(mark.begin), int(mark.end - mark.begin), marked});
        block.layout()->setFormats(formats);
        block = block.next();
    }
    document->markContentsDirty(0, document->characterCount());
}

void ResultPreview::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        colourLines();
}

} // namespace etcdscope
