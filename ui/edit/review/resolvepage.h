// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/draft.h"
#include "core/store/keystore.h"
#include "core/values/content/compare/conflicts.h"
#include "core/values/content/compare/resolution.h"

#include <QTimer>
#include <QWidget>

#include <array>
#include <functional>

class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace etcdscope {

class CutLabel;
class EmptyView;
class MessageBar;
class ResultEditor;
class RowTextView;
class SecretButton;

/// The Resolve Conflicts page for one key: mine and theirs above an editable result. It writes nothing.
/// Secrets are masked until the user shows them, and again when the page is hidden.
class ResolvePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResolvePage)

public:
    ResolvePage(const StoreFeatures &features, QWidget *parent);

    /// Merges on a worker, and goes to the first conflict. If the user has begun resolving this same draft,
    /// the page keeps the previous `theirs`, and only says that the key has changed again.
    void showMerge(const Draft &mine, const Entry &theirs, const Encoding &encoding);
    void setCause(const QString &cause);
    /// If true, the Back button gets the focus instead of the result, because the user may still be typing.
    void setBackButtonGetsFocus(bool focusesBack);
    /// The resolved draft, whose base is theirs. Empty before the user has begun, while a conflict is open,
    /// and if the text cannot be encoded.
    [[nodiscard]] std::optional<Draft> result();
    /// The draft from showMerge(), with the result editor's text as its value. Its base is unchanged.
    [[nodiscard]] const Draft &draft() const { return m_draft; }
    /// Emits a pending draftChanged() now.
    void flushPendingDraftUpdate();

signals:
    void draftChanged();
    /// No conflict is open, and the user wants to save or stage. The base of `result` is theirs.
    void resolved(const etcdscope::Draft &result, bool stages);
    /// The user wants one side as a whole: mine (overwrite) or theirs (discard).
    void overwriteRequested();
    void discardRequested();
    /// The user has clicked Back or pressed Escape.
    void backRequested();
    /// Another page has taken the place of this one.
    void replacedByAnotherPage();

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Found
    {
        Conflicts conflicts = {};
        bool hasSecret = false;
        /// The merge with its secrets masked. Empty if it has none, or if they cannot be masked line by line.
        std::optional<Merge> masked = {};
    };

    [[nodiscard]] static Found find(const Draft &mine, const Entry &theirs, const Encoding &encoding);
    QPushButton *newButton(const QString &text, const char *name, const std::function<void()> &act,
                           const QKeySequence &shortcut = {});
    QPushButton *newChoice(const QString &text, const char *name, Resolution::Choice choice,
                           const QKeySequence &shortcut = {});
    [[nodiscard]] QWidget *buildPanes();
    void buildLayout();
    void showConflicts(const Found &found);
    void updateSecretFinder();
    void updateMasks();
    void showPanesOrNotice();
    void showSides(qsizetype conflict);
    void goTo(qsizetype conflict);
    void accept(Resolution::Choice choice);
    void updateState();
    void updateDraft(const QByteArray &text, const EncodedValue &encoded);
    [[nodiscard]] std::function<void()> maskKeeper() const;
    void submitResolvedDraft(bool stages);

    const StoreFeatures m_features;
    Draft m_draft;
    Entry m_theirs;
    Encoding m_valueEncoding;
    Conflicts m_conflicts;
    std::optional<Merge> m_maskedMerge;
    qsizetype m_current = 0;
    bool m_isBegun = false;
    bool m_focusesBack = false;
    bool m_isMerging = false;
    Call<void> m_merging;
    Call<void> m_encoding;
    QTimer m_pause; // delays the update of the draft after an edit

    CutLabel *m_key;
    QLabel *m_cause;
    QLabel *m_position;
    CutLabel *m_revision;
    CutLabel *m_merged;
    CutLabel *m_status;
    MessageBar *m_message;
    SecretButton *m_secret;
    QStackedWidget *m_stack;
    EmptyView *m_notice;
    std::array<RowTextView *, 2> m_sides;
    ResultEditor *m_result;
    std::array<QPushButton *, 4> m_choices{}; // by Resolution::Choice
    QPushButton *m_previous = nullptr;
    QPushButton *m_next = nullptr;
    QToolButton *m_back = nullptr;
    QPushButton *m_overwrite = nullptr;
    QPushButton *m_stage = nullptr;
    QPushButton *m_save = nullptr;
};

} // namespace etcdscope
