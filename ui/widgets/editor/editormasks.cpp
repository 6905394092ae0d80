// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/editormasks.h"

#include "core/base/async/onworker.h"
#include "core/base/utf8.h"
#include "core/values/content/fieldvalues.h"
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/textsearch.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/lists/viewhint.h"

#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr auto copiedTextProperty = "etcdscopeCopiedText";
// If masking or revealing inserts more characters than this, the whole text is reloaded in pieces.
constexpr qsizetype maxShownInPlace = 128 * 1024;
constexpr qsizetype maxPlacesAtOnce = 500;
constexpr int recognitionPause = 300; // ms after an edit until the masks are checked against the secret rules

struct MaskedValue
{
    TextMasks table;
    QByteArray text = {};
};

MaskedValue maskedValueOf(const QByteArray &bytes, const std::optional<SecretFinder> &finder, TextMasks table)
{
    MaskedValue masked{std::move(table)};
    masked.text = masked.table.hideInValue(bytes, finder ? finder->find(bytes) : std::vector<SecretSpan>());
    return masked;
}

/// Returns the smallest replacement that turns `before` into `after`. Never splits a surrogate pair.
TextReplacement replacementBetween(QStringView before, QStringView after, qsizetype offset)
{
    qsizetype start = std::ranges::mismatch(before, after).in1 - before.begin();
    if (start > 0 && before[start - 1].isHighSurrogate())
        --start;
    qsizetype tail =
        std::mismatch(before.rbegin(), before.rend() - start, after.rbegin(), after.rend() - start).first -
        before.rbegin();
    if (tail > 0 && before[before.size() - tail].isLowSurrogate())
        --tail;
    return {offset + start, offset + before.size() - tail, after.sliced(start).chopped(tail).toString()};
}

/// Returns the replacements that turn `document` into `text`, one per changed line if the line counts match.
std::vector<TextReplacement> replacementsFor(const TextSnapshot &document, const QString &text)
{
    const QString former = document.text();
    QList<QStringView> before = QStringView(former).split(u'\n');
    QList<QStringView> after = QStringView(text).split(u'\n');
    if (before.size() != after.size()) {
        before = {QStringView(former)};
        after = {QStringView(text)};
    }
    std::vector<TextReplacement> replacements;
    qsizetype offset = 0;
    for (qsizetype line = 0; line < before.size(); offset += before[line++].size() + 1) {
        if (before[line] != after[line])
            replacements.push_back(replacementBetween(before[line], after[line], offset));
    }
    document.mapToDocument(replacements);
    return replacements;
}

/// Returns the fieldValuesAt() a range of document positions, and marks the secrets in it.
UnmaskedText valueAt(const TextSnapshot &document, TextSyntax syntax, int first, int end)
{
    const QString text = document.text();
    const auto offsetOf = [&](int position) {
        const auto softBreaks =
            std::ranges::upper_bound(document.softStarts, position) - document.softStarts.begin();
        return document.masks.restore(text.left(position - softBreaks).toUtf8()).text.size();
    };
    const UnmaskedText clear = document.masks.restore(text.toUtf8());
    UnmaskedText value{fieldValuesAt(clear.text, syntax, {{offsetOf(first), offsetOf(end)}}).first()};
    if (first < end)
        return {value.text, {{0, value.text.size()}}};
    for (const QByteArray &secret : fieldValuesAt(clear.text, syntax, clear.secrets)) {
        for (qsizetype at = value.text.indexOf(secret); at >= 0 && !secret.isEmpty();
             at = value.text.indexOf(secret, at + 1))
            value.secrets.push_back({at, at + secret.size()});
    }
    value.secrets = unitedSpans(std::move(value.secrets));
    return value;
}

struct MaskUpdate
{
    TextMasks table;
    std::optional<std::vector<TextReplacement>> replacements = {}; ///< none = reload the whole text
};

MaskUpdate maskUpdateOf(const TextSnapshot &document, const std::optional<SecretFinder> &finder)
{
    const MaskedValue masked = maskedValueOf(document.bytes(), finder, document.masks);
    const TextForm form = toTextForm(masked.text);
    if (masked.table.isWholeTextMasked() || !form.exact ||
        form.text.count(u'\n') != document.text().count(u'\n'))
        return {};
    std::vector<TextReplacement> replacements = replacementsFor(document, form.text);
    qsizetype size = 0;
    for (const TextReplacement &replacement : replacements)
        size += replacement.text.size();
    if (size > maxShownInPlace || std::ssize(replacements) > maxPlacesAtOnce)
        return {};
    return {masked.table, std::move(replacements)};
}

} // namespace

EditorMasks::EditorMasks(CodeEditor &editor)
    : QObject(&editor)
    , m_editor(editor)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(recognitionPause);
    connect(&m_pause, &QTimer::timeout, this, &EditorMasks::checkForUnrecognizedMasks);
    connect(&editor, &CodeEditor::edited, this, [this] {
        m_isEdited = true;
        m_updating.cancel(); // the pending update has positions in the text before this edit
        if (!m_table.isEmpty())
            m_pause.start();
    });
    connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, this, &EditorMasks::addTextToClipboard);
}

/// Shows `bytes` with masks. If a worker has to search for the secrets, the editor is empty until it is done.
void EditorMasks::loadAndMaskText(const QByteArray &bytes)
{
    m_loading.cancel();
    m_updating.cancel();
    m_checking.cancel();
    m_pause.stop();
    m_showsSecrets = m_showsSecrets && !m_finder;
    m_isEdited = false;
    m_hasUnrecognizedMask = false;
    const auto work = [bytes, finder = m_finder] { return maskedValueOf(bytes, finder, {}); };
    const auto show = [this](const MaskedValue &masked) {
        m_loading.cancel();
        m_table = masked.table;
        m_editor.loadText(masked.text);
        const SecretRules *const rules = m_finder ? m_finder->encoding.secrets.get() : nullptr;
        if (rules && rules->keptMasks() && !rules->keptMasks()->of(m_finder->encoding.key).isEmpty())
            m_pause.start();
    };
    if (!m_finder || m_finder->canScanOnGuiThread(bytes))
        return show(work());
    m_loading = onWorker(this, work, show);
    m_editor.clearForLoading();
}

QByteArray EditorMasks::hideSecrets(const QByteArray &bytes)
{
    return m_table.hide(bytes, m_finder ? m_finder->find(bytes) : std::vector<SecretSpan>());
}

/// Masks a text that is about to replace the selection: all of it in place of masks, else what is secret
/// there.
QByteArray EditorMasks::hidePasted(UnmaskedText pasted)
{
    if (!m_finder || m_table.isEmpty())
        return m_table.hide(pasted.text, pasted.secrets);
    const TextSnapshot document = m_editor.snapshot();
    const auto part = [&](int from, int to) {
        return m_table.restore(
            SoftBreaks::joined(document.raw.mid(from, to - from), document.softStarts, from).toUtf8());
    };
    const QTextCursor cursor = m_editor.textCursor();
    const QString selected = cursor.selectedText().simplified().remove(u' ');
    const auto maskCount = std::ssize(m_table.restore(selected.toUtf8()).secrets);
    if (maskCount > 0 && selected.size() == maskCount * TextMasks::maskLength)
        return m_table.hide(pasted.text, {{0, pasted.text.size()}});
    const QByteArray before = part(0, cursor.selectionStart()).text;
    const QByteArray after = part(cursor.selectionEnd(), int(document.raw.size())).text;
    const auto inPasted = [&](qsizetype at) {
        return std::clamp<qsizetype>(at - before.size(), 0, pasted.text.size());
    };
    for (const SecretSpan span : SecretFinder{m_finder->encoding}.find(before + pasted.text + after))
        pasted.secrets.push_back({inPasted(span.begin), inPasted(span.end)});
    return m_table.hide(pasted.text, pasted.secrets);
}

void EditorMasks::reapplyMasks()
{
    m_updating.cancel();
    if (!m_finder && m_table.isEmpty() && !isLoading())
        return;
    m_showsSecrets = !m_finder;
    m_isEdited = false;
    if (!m_editor.canEditValue() || m_table.isWholeTextMasked())
        return m_editor.updateBytes(m_editor.bytes());
    const auto work = [document = m_editor.snapshot(), finder = m_finder] {
        return maskUpdateOf(document, finder);
    };
    const auto apply = [this](const MaskUpdate &update) {
        if (!update.replacements)
            return m_editor.updateBytes(m_editor.bytes());
        m_table = update.table;
        // Masking joins the previous undo step. As a step of its own, undoing it would reveal the secrets.
        m_editor.replaceMasks(*update.replacements, m_finder.has_value());
        m_pause.start();
        emit changed();
    };
    if (m_editor.document()->characterCount() <= maxShownInPlace &&
        (!m_finder || m_finder->canScanOnGuiThread(m_editor.bytes())))
        return apply(work());
    m_updating = onWorker(this, work, apply);
}

void EditorMasks::edit(const QByteArray &bytes)
{
    m_editor.replace(replacementsFor(m_editor.snapshot(), toTextForm(hideSecrets(bytes)).text));
}

bool EditorMasks::hasMasks() const
{
    const auto hasMask = [this](const QByteArray &text) { return !m_table.restore(text).secrets.empty(); };
    return !m_table.isEmpty() && hasMask(m_editor.document()->toRawText().toUtf8());
}

const TextMasks::Mask *EditorMasks::maskAt(int position) const
{
    const QTextDocument &document = *m_editor.document();
    return m_table.maskAt(QString(document.characterAt(position)) + document.characterAt(position + 1), 0);
}

std::pair<int, int> EditorMasks::secretAround(int position) const
{
    const auto skipSpace = [this](int at, int step) {
        while (m_editor.document()->characterAt(at).isSpace())
            at += step;
        return at;
    };
    const auto continuesAt = [this](int at) { return maskAt(at) && maskAt(at)->continuesSecret; };
    int first = position;
    while (continuesAt(first) && maskAt(skipSpace(first - 1, -1) - 1))
        first = skipSpace(first - 1, -1) - 1;
    int end = position + TextMasks::maskLength;
    while (continuesAt(skipSpace(end, 1)))
        end = skipSpace(end, 1) + TextMasks::maskLength;
    return {first, end};
}

void EditorMasks::showSecretAt(int position)
{
    if (m_table.isWholeTextMasked())
        return emit showAllRequested(true);
    std::vector<TextReplacement> replacements;
    const auto [first, end] = secretAround(position);
    for (int at = first; at < end; ++at) {
        const TextMasks::Mask *const mask = maskAt(at);
        if (!mask)
            continue;
        const TextForm form = toTextForm(mask->bytes);
        // If this secret cannot be inserted into the document as it is, reveal the whole value instead.
        if (!form.exact || form.text.size() > maxShownInPlace || m_table.indexOfMask(form.text) >= 0)
            return emit showAllRequested(true);
        replacements.push_back({at, at + TextMasks::maskLength, form.text});
    }
    m_updating.cancel();
    m_showsSecrets = true;
    m_editor.replaceMasks(replacements, false);
    m_pause.start();
    emit changed();
}

void EditorMasks::checkForUnrecognizedMasks()
{
    const auto check = [document = m_editor.snapshot(), finder = m_finder] {
        return finder && !finder->unrecognizedMasks(document.unmasked()).empty();
    };
    m_checking = onWorker(this, check, [this](bool hasOne) {
        if (std::exchange(m_hasUnrecognizedMask, hasOne) != hasOne)
            emit hasUnrecognizedMaskChanged();
    });
}

/// Qt calls this for Copy, a drag and the primary selection alike, but only Copy may give away a secret. So a
/// selection with masks gets no text here. addTextToClipboard() adds it if the data reaches the clipboard.
QMimeData *EditorMasks::newMimeData(const QString &selected)
{
    const UnmaskedText clear = m_table.isEmpty() ? UnmaskedText() : m_table.restore(selected.toUtf8());
    if (clear.secrets.empty())
        return newValueMimeData(selected);
    auto *const data = new QMimeData;
    data->setData(QStringLiteral("application/x-etcdscope-masked"), "1");
    data->setProperty(copiedTextProperty, QVariant::fromValue(clear));
    m_offered = data;
    return data;
}

std::optional<UnmaskedText> EditorMasks::copiedTextOf(const QMimeData &data)
{
    const QVariant copied = data.property(copiedTextProperty);
    return copied.isValid() ? std::optional(copied.value<UnmaskedText>()) : std::nullopt;
}

void EditorMasks::addTextToClipboard()
{
    if (!m_offered || QGuiApplication::clipboard()->mimeData() != m_offered)
        return;
    copyText(std::exchange(m_offered, nullptr)->property(copiedTextProperty).value<UnmaskedText>());
}

void EditorMasks::copyText(const UnmaskedText &text)
{
    QMimeData *const data = newValueMimeData(wholeText(text.text));
    data->setProperty(copiedTextProperty, QVariant::fromValue(text));
    QGuiApplication::clipboard()->setMimeData(data);
    showHint(m_editor, text.secrets.empty() ? tr("The field's value was copied.")
                                            : tr("The copied text has secrets in the clear."));
}

void EditorMasks::copyValueAt(int position, bool onlySecret)
{
    const auto [first, end] = onlySecret ? secretAround(position) : std::pair(position, position);
    const auto work = [document = m_editor.snapshot(), syntax = m_editor.syntax(), first, end] {
        return valueAt(document, syntax, first, end);
    };
    const auto copy = [this](const UnmaskedText &value) {
        if (value.text.isNull())
            return showHint(m_editor, tr("There is no field here. Put the cursor on a name or a value, in a "
                                         "text without syntax errors."));
        copyText(value);
    };
    m_copying.cancel();
    if (m_editor.document()->characterCount() <= maxShownInPlace / 8)
        return copy(work());
    m_copying = onWorker(this, work, copy);
}

} // namespace etcdscope
