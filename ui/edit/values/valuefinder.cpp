// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valuefinder.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/values/content/textsearch.h"
#include "ui/text/format.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/findbar.h"
#include "ui/widgets/fields/patternfield.h"
#include "ui/widgets/hex/hexview.h"

#include <QEvent>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {
constexpr int searchedAtOnce = 32'768; // characters
constexpr int pause = 120;             // milliseconds
constexpr qsizetype longestSelection = 200;
} // namespace

ValueFinder::ValueFinder(FindBar &bar, QObject *parent)
    : QObject(parent)
    , m_bar(bar)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(pause);
    connect(&m_pause, &QTimer::timeout, this, [this] { search(); });
    connect(&bar, &FindBar::changed, this, [this] {
        m_showsHit = false;
        m_move = Move::Here;
        lookAgain();
    });
    connect(&bar.replacementField(), &PatternField::changed, this, &ValueFinder::lookAgain);
    connect(&bar, &FindBar::replaceRequested, this, [this] { search(Replace::Current); });
    connect(&bar, &FindBar::replaceAllRequested, this, [this] { search(Replace::All); });
    connect(&bar, &FindBar::nextRequested, this, [this] { step(true); });
    connect(&bar, &FindBar::previousRequested, this, [this] { step(false); });
    connect(&bar, &FindBar::closed, this, [this] {
        if (m_pause.isActive() && m_move == Move::Here) // Escape came right after the last letter
            search();
        clear();
    });
}

QString ValueFinder::markMistake(const std::optional<SearchMistake> &mistake, PatternField &text,
                                 PatternField &replacement)
{
    text.markMistake(0, 0);
    replacement.markMistake(0, 0);
    if (!mistake)
        return {};
    if (mistake->isInReplacement) {
        replacement.markMistake(mistake->offset, mistake->detail.size());
        return tr("There is no group %1. Write $$ for a dollar sign, and \\\\ for a backslash.")
            .arg(mistake->detail);
    }
    text.markMistake(mistake->offset, 1);
    return tr("Invalid regular expression at character %1: %2")
        .arg(formatNumber(mistake->offset + 1), mistake->detail);
}

bool ValueFinder::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::ReadOnlyChange)
        updateRefusal();
    return false;
}

void ValueFinder::updateRefusal()
{
    m_bar.setReplaceRefusal(!m_text                ? tr("Switch to the text view to replace.")
                            : m_text->isReadOnly() ? tr("This text is read-only.")
                                                   : QString());
}

void ValueFinder::lookIn(CodeEditor *text)
{
    if (m_text == text)
        return;
    clear();
    m_text = text;
    m_hex = nullptr;
    text->installEventFilter(this);
    updateRefusal();
    m_bar.searchField().setOptionsVisible(true);
    m_bar.setPlaceholder(tr("Find in value"));
    lookAgain();
}

void ValueFinder::lookIn(HexView *hex)
{
    if (m_hex == hex)
        return;
    clear();
    m_hex = hex;
    m_text = nullptr;
    updateRefusal();
    m_bar.searchField().setOptionsVisible(false);
    m_bar.setPlaceholder(tr("Find text or bytes (\\x00 to \\xff)"));
    lookAgain();
}

void ValueFinder::open()
{
    QString selected;
    if (m_text && m_text->textCursor().selectedText().size() <= longestSelection)
        selected = m_text->textCursor().selectedText();
    if (selected.contains(QChar(QChar::ParagraphSeparator)) ||
        (m_text && m_text->masks().table().indexOfMask(selected) >= 0))
        selected.clear();
    // A selected match must not overwrite the regex that found it.
    if (m_text && m_bar.searchField().search().isRegex)
        selected = m_text->textCursor() == m_selectedMatch ? QString() : QRegularExpression::escape(selected);
    m_bar.open(selected);
}

void ValueFinder::showHit(const TextSearch &wanted)
{
    m_bar.searchField().setSearch(wanted);
    m_bar.show();
    m_showsHit = true;
    m_move = Move::Here;
    if (m_text)
        m_text->moveCursor(QTextCursor::Start);
    search();
}

void ValueFinder::endHit()
{
    if (!std::exchange(m_showsHit, false))
        return;
    m_move = Move::None;
    m_bar.hide();
    clear();
}

void ValueFinder::step(bool forward)
{
    if (m_bar.isHidden()) {
        open();
        return;
    }
    m_replaced.reset();
    m_move = forward ? Move::Next : Move::Previous;
    if (m_pause.isActive())
        search();
    else if (!m_search.isActive())
        move();
}

void ValueFinder::lookAgain()
{
    cancelSearch(); // its positions are those of the previous text
    m_replaced.reset();
    if (!m_bar.isHidden())
        m_pause.start();
}

void ValueFinder::cancelSearch()
{
    m_search.cancel();
    m_stopSource.stop();
}

void ValueFinder::search(Replace replace)
{
    m_pause.stop();
    cancelSearch();
    const QString needle = m_bar.text();
    if (m_text) {
        searchText(replace);
    } else if (m_hex) {
        const auto find = [bytes = fromPrintable(needle), data = m_hex->data()] {
            std::vector<TextStretch> stretches;
            for (const qsizetype offset : occurrencesOf(bytes, data, mostFound))
                stretches.push_back({int(offset), int(offset + bytes.size())});
            return stretches;
        };
        m_search = onWorker(this, find, [this](std::vector<TextStretch> all) { found(std::move(all)); });
    }
}

void ValueFinder::searchText(Replace replace)
{
    TextSearch wanted = m_bar.searchField().search();
    if (!m_bar.replacementField().isVisibleTo(&m_bar))
        wanted.replacement.clear();
    m_stopSource.restart();
    const auto replacer = std::make_shared<TextReplacer>(wanted, m_stopSource.token());
    m_bar.setProblem(markMistake(replacer->mistake(), m_bar.searchField(), m_bar.replacementField()));
    if (replacer->mistake())
        replace = Replace::None;
    if (replacer->mistake() && !replacer->mistake()->isInReplacement) {
        found({});
        m_bar.setResult({}, false);
        return;
    }
    const auto find = [replacer, snapshot = wanted.text.isEmpty() ? TextSnapshot() : m_text->snapshot()] {
        TextReplacer::Matches matches = replacer->find(snapshot.text());
        snapshot.mapToDocument(matches.items);
        return matches;
    };
    // The match is then selected before the next key, which may close the bar and replace the match.
    if (!wanted.isRegex && m_text->document()->characterCount() <= searchedAtOnce)
        takeMatches(find(), replace);
    else
        m_search = onWorker(this, find, [this, replace](const TextReplacer::Matches &matches) {
            takeMatches(matches, replace);
        });
}

void ValueFinder::takeMatches(const TextReplacer::Matches &matches, Replace replace)
{
    std::vector<TextStretch> stretches;
    stretches.reserve(matches.items.size());
    for (const TextReplacement &match : matches.items)
        stretches.push_back({int(match.from), int(match.to)});
    found(std::move(stretches));
    if (matches.status == TextReplacer::Status::TooSlow) {
        m_bar.setResult({}, false);
        m_bar.setProblem(tr("The regular expression timed out."));
    } else if (replace != Replace::None && matches.status == TextReplacer::Status::TooLarge) {
        m_bar.setProblem(tr("Nothing was replaced: there are too many matches, or the result is too large."));
    } else if (replace == Replace::Current) {
        replaceCurrent(matches.items);
    } else if (replace == Replace::All && m_text->replace(matches.items)) {
        m_replaced = std::ssize(matches.items);
        showResult();
        m_text->setFocus(Qt::OtherFocusReason); // so that Ctrl+Z undoes this, and not the typing in a field
    }
}

/// If no match is selected, this only selects one, so that the user sees what will be replaced.
void ValueFinder::replaceCurrent(const std::vector<TextReplacement> &matches)
{
    if (m_current < 0) {
        m_move = Move::Here;
        move();
        return;
    }
    const TextReplacement &match = matches[size_t(m_current)];
    if (!m_text->replace({match}))
        return;
    m_move = match.from == match.to ? Move::Next : Move::Here;
    search();
}

void ValueFinder::found(std::vector<TextStretch> stretches)
{
    m_stretches = std::move(stretches);
    // The decoded text, or the rest of a large one, arrives after showHit().
    if (m_showsHit && m_move == Move::None && m_text && m_text->textCursor().atStart() &&
        !m_text->document()->isUndoAvailable() && !m_text->document()->isRedoAvailable())
        m_move = Move::Here;
    m_current = -1;
    if (m_text)
        m_text->setMarks(m_stretches);
    move();
}

void ValueFinder::move()
{
    const Move how = std::exchange(m_move, Move::None);
    const qsizetype here = m_text  ? m_text->textCursor().selectionStart()
                           : m_hex ? m_hex->selectionStart()
                                   : 0;
    const qsizetype first =
        std::ranges::lower_bound(m_stretches, here, {}, &TextStretch::from) - m_stretches.begin();
    const bool selected =
        m_text ? first < count() && m_text->textCursor().selectionEnd() == m_stretches[size_t(first)].to
               : m_hex && m_hex->selectionLength() > 0;
    const bool onIt = selected && first < count() && m_stretches[size_t(first)].from == here;
    if (how == Move::None) {
        m_current = onIt ? first : -1; // a search in another text, which may still be coming
    } else if (count() > 0) {
        const qsizetype step = how == Move::Previous ? -1 : how == Move::Next && onIt ? 1 : 0;
        m_current = (first + step + count()) % count();
        const TextStretch match = m_stretches[size_t(m_current)];
        if (m_text)
            m_text->select(match);
        else if (m_hex)
            m_hex->select(match.from, match.to);
        m_selectedMatch = m_text ? m_text->textCursor() : QTextCursor();
    }
    showResult();
}

void ValueFinder::showResult()
{
    const auto hasMasks = [this] { return m_text && m_text->masks().hasMasks(); };
    if (m_bar.text().isEmpty()) {
        m_bar.setResult({}, false);
    } else if (m_replaced) {
        const QString words = (hasMasks() ? tr("%1 replaced outside secrets") : tr("%1 replaced"))
                                  .arg(formatNumber(*m_replaced));
        m_bar.setResult(words, false);
        announce(m_bar, words);
    } else if (count() == 0) {
        m_bar.setResult(hasMasks() ? tr("No match outside secrets") : tr("No match"), true);
    } else {
        const QString total =
            count() == mostFound ? tr("%1+").arg(formatNumber(count())) : formatNumber(count());
        m_bar.setResult(
            tr("%1 of %2").arg(m_current < 0 ? QStringLiteral("–") : formatNumber(m_current + 1), total),
            false);
    }
}

void ValueFinder::clear()
{
    cancelSearch();
    m_bar.setProblem(markMistake({}, m_bar.searchField(), m_bar.replacementField()));
    m_pause.stop();
    m_stretches.clear();
    m_current = -1;
    if (m_text)
        m_text->setMarks({});
}

} // namespace etcdscope
