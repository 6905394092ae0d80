// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editormasks.h"

#include "core/base/onworker.h"
#include "core/base/utf8.h"
#include "core/values/maskedlines.h"
#include "core/values/textsearch.h"
#include "ui/widgets/codeeditor.h"
#include "ui/widgets/valueclipboard.h"
#include "ui/widgets/viewhint.h"

#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>
#include <iterator>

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

bool recognizesAllMasks(const SecretFinder &finder, const TextSnapshot &document)
{
    const UnmaskedText clear = document.masks.restore(document.text().toUtf8());
    const std::vector<SecretSpan> found = finder.find(clear.text);
    return std::ranges::all_of(clear.secrets, [&found](SecretSpan mask) {
        const auto secret = std::ranges::upper_bound(found, mask.begin, {}, &SecretSpan::end);
        return secret != found.end() && secret->begin <= mask.begin && secret->end >= mask.end;
    });
}

/// Masks the secrets that `finder` detects, and keeps all existing masks, even those that it does not detect.
MaskedValue withAddedMasks(const TextSnapshot &document, const SecretFinder &finder)
{
    UnmaskedText clear = document.masks.restore(document.text().toUtf8());
    std::ranges::copy(finder.find(clear.text), std::back_inserter(clear.secrets));
    MaskedValue masked{document.masks};
    masked.text = masked.table.hideInValue(clear.text, unitedSpans(std::move(clear.secrets)));
    return masked;
}

struct MaskUpdate
{
    TextMasks table;
    std::optional<std::vector<TextReplacement>> replacements = {}; ///< none = reload the whole text
};

MaskUpdate maskUpdateOf(const TextSnapshot &document, const std::optional<SecretFinder> &finder,
                        bool keepsMasks)
{
    const MaskedValue masked = keepsMasks && finder && !recognizesAllMasks(*finder, document)
                                   ? withAddedMasks(document, *finder)
                                   : maskedValueOf(document.bytes(), finder, document.masks);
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
    m_appliedRules = m_finder ? m_finder->encoding.secrets : nullptr;
    const auto work = [bytes, finder = m_finder] { return maskedValueOf(bytes, finder, {}); };
    const auto show = [this](const MaskedValue &masked) {
        m_loading.cancel();
        m_table = masked.table;
        m_editor.loadText(masked.text);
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

void EditorMasks::reapplyMasks()
{
    m_updating.cancel();
    if (!m_finder && m_table.isEmpty() && !isLoading())
        return;
    const std::shared_ptr<const SecretRules> rules = m_finder ? m_finder->encoding.secrets : nullptr;
    const bool keepsMasks =
        std::exchange(m_appliedRules, rules) == rules && (m_isEdited || m_hasUnrecognizedMask);
    m_showsSecrets = !m_finder;
    m_isEdited = false;
    if (!m_editor.canEditValue() || m_table.isWholeTextMasked())
        return m_editor.updateBytes(m_editor.bytes());
    const auto work = [document = m_editor.snapshot(), finder = m_finder, keepsMasks] {
        return maskUpdateOf(document, finder, keepsMasks);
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
        return finder && !recognizesAllMasks(*finder, document);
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
    QClipboard &clipboard = *QGuiApplication::clipboard();
    if (!m_offered || clipboard.mimeData() != m_offered)
        return;
    const QVariant copied = m_offered->property(copiedTextProperty);
    m_offered.clear();
    QMimeData *const data = newValueMimeData(wholeText(copied.value<UnmaskedText>().text));
    data->setProperty(copiedTextProperty, copied);
    clipboard.setMimeData(data);
    showHint(m_editor, tr("The copied text has secrets in the clear."));
}

} // namespace etcdscope
