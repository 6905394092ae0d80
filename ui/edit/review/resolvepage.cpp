// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/resolvepage.h"

#include "core/base/async/onworker.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/syntaxdetection.h"
#include "ui/edit/review/conflictrows.h"
#include "ui/edit/review/resulteditor.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/text/decodingtext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/layout/titledrow.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/viewhint.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>

namespace etcdscope {

namespace {

QWidget *titledPane(const QString &title, QLabel *note, const QWidgetList &tools, QWidget *text)
{
    text->setAccessibleName(title);
    return newPane({.header = titledRow(title, note, tools), .content = text}, nullptr);
}

/// Returns a finder with the secret rules of `encoding` but no format: a merge's texts are decoded already.
SecretFinder finderForMerge(const Encoding &encoding)
{
    return {Encoding().withKeysOf(encoding)};
}

/// Masks the secrets in base, mine and theirs, and keeps the line numbers. A changed secret is flagged, since
/// all masks look alike. Empty if there is no secret, or if one of the three is a secret as a whole.
std::optional<Merge> withMaskedSides(Merge merge, const SecretFinder &finder)
{
    const QByteArray base = merge.base.bytes;
    const std::vector<SecretSpan> baseSecrets = finder.find(base);
    bool hasSecrets = false;
    for (MergeText *const side : {&merge.base, &merge.mine, &merge.theirs}) {
        const std::vector<SecretSpan> secrets = finder.find(side->bytes);
        if (isAllSecret(side->bytes, secrets))
            return std::nullopt;
        hasSecrets = hasSecrets || !secrets.empty();
        side->bytes = withMaskedLines(differenceOf(base, side->bytes), baseSecrets, secrets).right;
        side->lines = splitLines(side->bytes);
    }
    return hasSecrets ? std::optional(merge) : std::nullopt;
}

} // namespace

ResolvePage::Found ResolvePage::find(const Draft &mine, const Entry &theirs, const Encoding &encoding)
{
    Found found{findConflicts(mine.base.value, mine.value, theirs.value, encoding),
                maskedValueDifference(mine.base.value, mine.value, encoding) ||
                    maskedValueText(theirs.value, encoding)};
    if (found.hasSecret && !found.conflicts.isOpaque && !found.conflicts.merge.binary)
        found.masked = withMaskedSides(found.conflicts.merge, finderForMerge(encoding));
    return found;
}

ResolvePage::ResolvePage(const StoreFeatures &features, QWidget *parent)
    : QWidget(parent)
    , m_features(features)
    , m_key(new CutLabel(this))
    , m_cause(makeSentences(QStringLiteral("resolveCause"), this))
    , m_position(plainLabel({}, this))
    , m_revision(new CutLabel(this))
    , m_merged(new CutLabel(this))
    , m_status(new CutLabel(this))
    , m_message(new MessageBar(this))
    , m_secret(new SecretButton(QStringLiteral("resolve"), this))
    , m_stack(new PageStack(this))
    , m_notice(new EmptyView(this))
    , m_sides{new RowTextView(this), new RowTextView(this)}
    , m_result(new ResultEditor(this))
{
    setObjectName(QStringLiteral("resolvePage"));
    buildLayout();
    new FormKeys(*this, [this] { submitResolvedDraft(false); });
    m_result->installEventFilter(this);
    addStageKey(*this, *m_stage);
    connect(m_secret, &SecretButton::maskingChanged, this, &ResolvePage::updateMasks);
    connect(m_result, &CodeEditor::commandRefused, this,
            [this](const QString &reason) { showHint(*m_result, reason); });
    connect(&m_result->masks(), &EditorMasks::showAllRequested, this,
            [this](bool shows) { shows == m_secret->showsValues() ? updateMasks() : m_secret->click(); });
    connect(m_result, &CodeEditor::edited, this, [this] {
        m_isBegun = true;
        if (!m_pause.isActive())
            m_pause.start();
    });
    connect(m_result, &ResultEditor::resolutionChanged, this, [this] {
        m_isBegun = true;
        m_message->dismiss();
        m_result->markProblems({});
        if (!m_pause.isActive())
            m_pause.start();
        updateState();
    });
    connect(m_result, &CodeEditor::cursorPositionChanged, this, [this] {
        const qsizetype conflict = m_result->conflictAtCursor();
        if (conflict >= 0 && conflict != m_current)
            showSides(conflict);
    });
    connect(m_result, &CodeEditor::characterRefused, this, [this](const DecodingError &error) {
        m_message->showMessage(Severity::Warning, DecodingText::notInserted(error));
    });
    connect(m_result, &CodeEditor::pasteRefused, this,
            [this] { m_message->showMessage(Severity::Warning, tr("The text is too large to paste.")); });
    m_pause.setSingleShot(true);
    m_pause.setInterval(300);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        const QByteArray text = m_result->resolution().draftText();
        m_encoding = onWorker(
            this,
            [conflicts = m_conflicts, text, keepMasks = maskKeeper()] {
                keepMasks();
                return conflicts.encodeResolvedText(text);
            },
            [this, text](const EncodedValue &encoded) { updateDraft(text, encoded); });
    });
}

QPushButton *ResolvePage::newButton(const QString &text, const char *name, const std::function<void()> &act,
                                    const QKeySequence &shortcut)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(QLatin1String(name));
    button->setAutoDefault(true);
    // Use a QShortcut: a button's own shortcut clicks after an animation, and later keys would overtake it.
    if (!shortcut.isEmpty())
        connect(new QShortcut(shortcut, button), &QShortcut::activated, button, &QPushButton::click);
    button->setToolTip(plainToolTip(shortcut.toString(QKeySequence::NativeText)));
    connect(button, &QPushButton::clicked, this, act);
    return button;
}

QPushButton *ResolvePage::newChoice(const QString &text, const char *name, Resolution::Choice choice,
                                    const QKeySequence &shortcut)
{
    return m_choices[size_t(choice)] = newButton(
               text, name, [this, choice] { accept(choice); }, shortcut);
}

QWidget *ResolvePage::buildPanes()
{
    using enum Resolution::Choice;
    m_sides[0]->setObjectName(QStringLiteral("resolveMineRows"));
    m_sides[1]->setObjectName(QStringLiteral("resolveTheirRows"));
    for (RowTextView *const side : m_sides) {
        DiffCopier::addCopyActionsTo({side}, [this, isMine = side == m_sides[0]] {
            return ComparedValues::of(m_draft.base.value, isMine ? m_draft.value : m_theirs.value,
                                      m_valueEncoding);
        });
    }
    auto *const sides = new QSplitter;
    sides->addWidget(titledPane(tr("Mine"), new CutLabel(this),
                                {newChoice(tr("Accept Mine"), "resolveMine", Mine, Qt::ALT | Qt::Key_Left)},
                                m_sides[0]));
    sides->addWidget(titledPane(
        tr("Theirs"), m_revision,
        {newChoice(tr("Accept Theirs"), "resolveTheirs", Theirs, Qt::ALT | Qt::Key_Right)}, m_sides[1]));
    m_revision->setFallback({});
    sides->setChildrenCollapsible(false);
    sides->setSizes({1'000, 1'000});
    auto *const panes = new QSplitter(Qt::Vertical);
    panes->addWidget(sides);
    panes->addWidget(titledPane(tr("Result"), m_merged,
                                {newChoice(tr("Mark as Resolved"), "resolveAsIs", AsIs),
                                 newChoice(tr("Accept Both"), "resolveBoth", Both, Qt::ALT | Qt::Key_Return)},
                                m_result));
    panes->setChildrenCollapsible(false);
    panes->setSizes({2'000, 3'000});
    return panes;
}

void ResolvePage::buildLayout()
{
    m_key->setFont(monospaceFont());
    m_position->setObjectName(QStringLiteral("resolvePosition"));
    m_status->setObjectName(QStringLiteral("resolveStatus"));
    m_status->setFallback({}); // the head has the count too
    m_message->setObjectName(QStringLiteral("resolveMessage"));
    m_previous = newButton(
        tr("Previous"), "resolvePrevious", [this] { goTo(m_current - 1); }, Qt::SHIFT | Qt::Key_F7);
    m_next = newButton(
        tr("Next"), "resolveNext", [this] { goTo(m_current + 1); }, Qt::Key_F7);
    m_back = newBackButton("resolveBack", tr("Back to Value"), this);
    connect(m_back, &QToolButton::clicked, this, &ResolvePage::backRequested);
    m_overwrite =
        newButton(tr("Overwrite Theirs…"), "resolveOverwrite", [this] { emit overwriteRequested(); });
    m_stage = newButton(tr("Stage"), "resolveStage", [this] { submitResolvedDraft(true); });
    m_save = newButton(tr("Save…"), "resolveSave", [this] { submitResolvedDraft(false); });
    setButtonRole(*m_save, ButtonRole::Main);
    m_stack->addWidget(m_notice);
    m_stack->addWidget(buildPanes());
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto *const footer = new FrameRow(FrameRow::Kind::Actions, this);
    footer->parts().addWidget(
        newButton(tr("Discard My Edit"), "resolveDiscard", [this] { emit discardRequested(); }));
    footer->parts().addWidget(m_overwrite);
    footer->parts().addWidget(m_status, 1);
    footer->parts().addWidget(m_stage);
    footer->parts().addWidget(m_save);
    FrameRow *const head =
        titledRow(tr("Resolve Conflicts"), m_key, {m_secret, m_position, m_previous, m_next});
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().insertWidget(0, m_back);
    m_cause->setContentsMargins(16, 6, 12, 6);
    framePage(
        *this,
        {.header = head, .facts = m_cause, .notices = {m_message}, .content = m_stack, .footer = footer});
    orderTabsByLayout(*this);
}

void ResolvePage::showMerge(const Draft &mine, const Entry &theirs, const Encoding &encoding)
{
    const bool isSameDraft =
        mine.key == m_draft.key && mine.base == m_draft.base && mine.value == m_draft.value;
    if (isSameDraft && theirs.value == m_theirs.value)
        return;
    if (isSameDraft && m_isBegun)
        return m_message->showMessage(
            Severity::Note, tr("This key changed again. That change is merged after you finish here."));
    m_pause.stop();
    m_encoding.cancel();
    m_message->dismiss();
    m_key->setText(shortName(mine.key));
    m_draft = mine;
    m_valueEncoding = encoding;
    if (!isSameDraft) {
        m_isBegun = false;
        m_isMerging = true;
        m_theirs = theirs;
        m_result->setMerge({});
        showPanesOrNotice();
    }
    m_merging = onWorker(
        this, [mine, theirs, encoding] { return find(mine, theirs, encoding); },
        [this, theirs](const Found &found) {
            if (m_isBegun) // the user began resolving the older conflict meanwhile, so keep showing it
                return;
            m_theirs = theirs;
            showConflicts(found);
        });
}

void ResolvePage::setCause(const QString &cause)
{
    m_cause->setText(tr("%1 Your edit is kept but not saved.").arg(cause));
}

void ResolvePage::setBackButtonGetsFocus(bool focusesBack)
{
    if (std::exchange(m_focusesBack, focusesBack) != focusesBack)
        showPanesOrNotice();
}

std::optional<Draft> ResolvePage::result()
{
    const Resolution &resolution = m_result->resolution();
    if (!m_isBegun || resolution.openCount() > 0)
        return {};
    const EncodedValue encoded = m_conflicts.encodeResolvedText(resolution.text());
    return encoded.error ? std::nullopt
                         : std::optional(Draft{.key = m_draft.key, .base = m_theirs, .value = encoded.bytes});
}

void ResolvePage::showConflicts(const Found &found)
{
    const Conflicts &conflicts = found.conflicts;
    m_maskedMerge = found.masked;
    m_conflicts = conflicts;
    m_isMerging = false;
    m_current = 0;
    m_revision->setText(positionText(m_features, m_theirs.modRevision));
    m_merged->setText(conflicts.mergedChanges > 0
                          ? tr("%Ln change(s) merged automatically", nullptr, conflicts.mergedChanges)
                          : QString());
    m_result->setSyntax(detectSyntax(m_draft.key, conflicts.model.text, conflicts.model.syntax));
    m_result->setCharset(charsetOf(conflicts.model.value.encoding));
    m_secret->setVisible(found.hasSecret);
    updateSecretFinder();
    m_result->setMerge(conflicts.merge);
    m_sides[0]->parentWidget()->parentWidget()->setVisible(conflicts.merge.conflicts > 0);
    showPanesOrNotice();
}

void ResolvePage::updateSecretFinder()
{
    const bool masks = !m_secret->isHidden() && !m_secret->showsValues();
    maskKeeper()();
    m_result->masks().setFinder(masks ? std::optional(finderForMerge(m_valueEncoding)) : std::nullopt);
}

void ResolvePage::updateMasks()
{
    updateSecretFinder();
    m_result->masks().reapplyMasks();
    showPanesOrNotice();
}

void ResolvePage::showPanesOrNotice()
{
    const bool isMasked = !m_secret->isHidden() && !m_secret->showsValues() && !m_maskedMerge;
    const bool wasShown = m_stack->currentIndex() == 1;
    const bool isShown = !m_isMerging && !isMasked;
    const bool hadFocus = isVisible() && isAncestorOf(window()->focusWidget());
    m_notice->setContent(m_isMerging ? tr("Comparing…") : tr("This value contains secrets"),
                         m_isMerging ? QString() : tr("Choose Show Values to resolve its conflicts."));
    m_stack->setCurrentIndex(isShown ? 1 : 0);
    QWidget *first = m_back;
    if (!m_isMerging && (!m_focusesBack || m_secret->showsValues()))
        first = isMasked ? static_cast<QWidget *>(m_secret) : m_result;
    setFirstFocus(*this, first);
    if (hadFocus && !(wasShown && isShown))
        first->setFocus(Qt::OtherFocusReason);
    updateState();
    if (isShown) {
        layout()->activate(); // scrolling needs the sizes of the panes
        goTo(m_current);
    }
}

void ResolvePage::goTo(qsizetype conflict)
{
    const qsizetype count = m_result->resolution().conflicts().size();
    if (count == 0)
        return;
    conflict = (conflict + count) % count;
    m_result->goToConflict(conflict);
    showSides(conflict);
}

void ResolvePage::showSides(qsizetype conflict)
{
    m_current = conflict;
    updateState();
    const MergeChunk chunk = m_result->resolution().conflicts()[conflict].chunk;
    const Merge &merge = m_maskedMerge && !m_secret->showsValues() ? *m_maskedMerge : m_conflicts.merge;
    QStringList spoken{m_position->text()};
    for (RowTextView *const side : m_sides) {
        const QList<TextRow> rows = conflictRows(merge, chunk, side == m_sides[0]);
        const auto first =
            std::ranges::find_if(rows, [](const TextRow &row) { return row.kind > RowKind::Heading; }) -
            rows.begin();
        side->setRows(rows);
        side->goToRow(int(first));
        side->showEmphasis();
        if (m_secret->isHidden())
            spoken << side->accessibleName() << rows.value(first).text.left(200);
    }
    announce(*this, spoken.join(u'\n'));
}

void ResolvePage::accept(Resolution::Choice choice)
{
    const qsizetype accepted = m_current;
    m_result->setFocus(Qt::OtherFocusReason); // so that Ctrl+Z undoes the choice
    m_result->accept(accepted, choice);
    const QList<Resolution::Conflict> all = m_result->resolution().conflicts();
    qsizetype ahead = 1;
    while (ahead < all.size() && !all[(accepted + ahead) % all.size()].isOpen)
        ++ahead;
    goTo(accepted + ahead);
    announce(*m_status, m_status->text());
}

void ResolvePage::updateState()
{
    using enum Resolution::Choice;
    const Resolution &result = m_result->resolution();
    const qsizetype count = result.conflicts().size();
    const int open = result.openCount();
    if (open == 0 && m_message->text() == tr("Resolve all conflicts first."))
        m_message->dismiss();
    m_position->setText(count > 0
                            ? tr("Conflict %1 of %2").arg(formatNumber(m_current + 1), formatNumber(count))
                            : QString());
    const QString status =
        open > 0 ? tr("%Ln unresolved conflict(s)", nullptr, open) : tr("No unresolved conflicts");
    m_status->setText(m_isMerging ? QString() : status);
    for (QPushButton *const button : {m_previous, m_next})
        button->setEnabled(count > 0 && m_stack->currentIndex() == 1);
    for (const Resolution::Choice choice : {Both, AsIs})
        m_choices[size_t(choice)]->setVisible(count > 0 && !m_conflicts.isOpaque);
    m_choices[size_t(AsIs)]->setEnabled(result.conflicts().value(m_current).isOpen);
    for (QPushButton *const button : {m_stage, m_save})
        button->setEnabled(open == 0 && !m_isMerging);
    QString whole;
    if (m_conflicts.isOpaque)
        whole = open > 0 ? tr("This value cannot be merged as text. Accept one side as a whole.")
                : result.text() == m_theirs.value ? tr("Theirs")
                : result.text() == m_draft.value  ? tr("Mine")
                                                  : status;
    m_result->setPlaceholderText(whole);
}

void ResolvePage::flushPendingDraftUpdate()
{
    const Resolution &result = m_result->resolution();
    if (!m_pause.isActive() && !m_encoding.isActive())
        return;
    m_pause.stop();
    m_encoding.cancel();
    const QByteArray text = result.draftText();
    updateDraft(text, m_conflicts.encodeResolvedText(text));
}

void ResolvePage::updateDraft(const QByteArray &text, const EncodedValue &encoded)
{
    m_draft.unencodedText = encoded.error ? std::optional(text) : std::nullopt;
    if (!encoded.error)
        m_draft.value = encoded.bytes;
    emit draftChanged();
}

/// Returns a function for any thread that keeps the masks of the result as it is now.
std::function<void()> ResolvePage::maskKeeper() const
{
    return [finder = finderForMerge(m_valueEncoding), text = m_result->snapshot(),
            syntax = m_result->syntax()] { finder.keepMasks(text.unmasked(), syntax); };
}

void ResolvePage::submitResolvedDraft(bool stages)
{
    const Resolution &result = m_result->resolution();
    if (m_isMerging || result.openCount() > 0)
        return m_message->showMessage(Severity::Note, tr("Resolve all conflicts first."));
    const EncodedValue encoded = m_conflicts.encodeResolvedText(result.text());
    if (const auto &error = encoded.error) {
        m_result->markProblems({{error->line, error->column}});
        m_result->goTo(error->line, error->column);
        return m_message->showMessage(Severity::Critical, DecodingText::notEncoded(*error));
    }
    m_pause.stop();
    m_encoding.cancel();
    maskKeeper()();
    emit resolved({.key = m_draft.key, .base = m_theirs, .value = encoded.bytes}, stages);
}

bool ResolvePage::event(QEvent *event)
{
    if (event->type() == QEvent::Hide) {
        flushPendingDraftUpdate();
        if (m_secret->hideValues() || (!m_secret->isHidden() && m_result->masks().mayShowSecrets()))
            updateMasks();
    } else if (event->type() == QEvent::HideToParent) {
        emit replacedByAnotherPage();
    }
    return QWidget::event(event);
}

/// Tab indents in the result editor, so Escape moves the focus from there to the buttons.
bool ResolvePage::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || static_cast<QKeyEvent *>(event)->key() != Qt::Key_Escape)
        return false;
    (m_save->isEnabled() ? m_save : m_overwrite)->setFocus(Qt::TabFocusReason);
    return true;
}

void ResolvePage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit backRequested();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
