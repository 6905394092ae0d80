// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/valuedocument.h"
#include "core/values/content/textconversion.h"
#include "ui/edit/values/problemdisplay.h"
#include "ui/edit/values/viewers/valueviewer.h"
#include "ui/widgets/editor/editorcommand.h"

#include <QByteArray>
#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <optional>

class QAction;
class QBoxLayout;
class QMenu;

namespace etcdscope {

class CodeEditor;
class FindBar;
class GoToLineBar;
class MessageBar;
class NoteLine;
class KeySpace;
class ProblemList;
class RefusedEditEvent;
class ValueAnalysis;
class ValueBar;
class ValueFinder;
class ValueInput;
class ValueMasks;
class ValueNote;
class ValueProblems;
class ViewerStack;
struct EncodedValue;

/// Shows a ValueDocument in one of valueViewers(). The text and the hex viewer edit its bytes. The third
/// edits its decoded text, or shows an image, a certificate or a JWT. Changing the viewer or the encoding
/// never changes a byte.
///
/// The editor carries edits between the document and its parts: ViewerStack has the viewers, ValueMasks
/// decides about secrets, ProblemDisplay shows problems, and ValueInput reads the keys.
class ValueEditor final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueEditor)
    Q_PROPERTY(bool undoAvailable READ canUndo)
    Q_PROPERTY(bool redoAvailable READ canRedo)

public:
    /// Object names of the parts begin with `name`: "valueText", "valueHex".
    explicit ValueEditor(const QString &name, QWidget *parent = nullptr);
    ~ValueEditor() override;

    /// Shows the value of another key in the viewer with the id `viewer`. When that is empty, the value
    /// itself decides: binary data opens as hex, for example.
    void openValue(const QByteArray &value, const QByteArray &viewer = {}, const Encoding &encoding = {});
    /// Reads the value in this encoding from now on.
    void setEncoding(const Encoding &encoding);
    /// As it was given, with the key and the rules for secrets.
    [[nodiscard]] const Encoding &chosenEncoding() const { return m_document.chosenEncoding(); }
    /// As chosen, or else as detected. Automatic while a large value is being looked at.
    [[nodiscard]] const Encoding &encoding() const { return m_document.encoding(); }
    /// Says why the editor isBlocked(); otherwise empty.
    [[nodiscard]] QString problem() const;
    /// What the validator has found in the value.
    [[nodiscard]] ValueProblems &problems() const { return *m_problems; }
    /// Puts the cursor and the focus on the next problem that is listed below the value, if there is one.
    void goToProblem();
    /// Lets the validator compare an edit with its siblings, and the user turn checks off.
    void setKeySpace(KeySpace &keys);
    /// Validates the value as that of a new key from now on. `ofRule` comes from FormatRules::ruleOf().
    void setNewKey(const Encoding &ofRule);
    /// Whether the decoded text cannot be encoded. Then value() has the last text that could, and must not be
    /// saved.
    [[nodiscard]] bool isBlocked() const { return m_document.isBlocked(); }
    /// Shows value() in place of such a text.
    void unblock();
    /// The text that cannot be encoded, while blocked.
    [[nodiscard]] std::optional<QByteArray> blockedText() const;
    /// Shows such a text again, as an edit of the present value.
    void resumeText(const QByteArray &text);
    /// Shows another value of the same key. Viewer, cursor and scroll position stay as far as possible. Does
    /// nothing when the editor shows these bytes already.
    void setValue(const QByteArray &value);
    /// The value with all edits.
    [[nodiscard]] const QByteArray &value();
    /// Emits edited() now for an edit that the editor holds back; see edited().
    void flush();
    /// Whether the editor holds an edit back: edited() is still to come for it.
    [[nodiscard]] bool isHolding() const { return m_held; }

    /// Replaces the whole value, as an edit: edited() follows. undoReplacement() brings the former value back
    /// and redoReplacement() this one again, until setValue() or openValue() brings another one. Undo and
    /// redo in a viewer do the same once its own edits are undone or done again.
    void replaceValue(const QByteArray &value);
    void undoReplacement();
    void redoReplacement();
    /// Lets the next undoReplacement() bring this value.
    void addUndoStep(const QByteArray &value) { m_document.addUndoStep(value); }
    /// The value that was edited, as it is saved now. Undo ends there, also when the editor was opened with
    /// an edit from earlier.
    void setSaved(const QByteArray &value);
    /// Whether undo and redo in the viewer do anything.
    [[nodiscard]] bool canUndo() const;
    [[nodiscard]] bool canRedo() const;

    /// From the next openValue() on, secrets are masks: Kubernetes Secrets, and what the rules of the
    /// encoding find. A view that has no place for masks is one mask as a whole.
    void maskSecrets();
    /// Shows all secrets until the next openValue(), or masks them again, also those that were typed.
    void setShowsSecrets(bool shows);
    /// Masks the secrets that were typed, unless the user has chosen to see all of them.
    void maskTypedSecrets();

    void setEditable(bool editable);
    [[nodiscard]] bool isEditable() const;
    /// Shows the value in the viewer with this id, which the user asked for: viewerChosen() follows.
    void chooseViewer(const QByteArray &id);

    /// The text on screen; null for hex and for an image.
    [[nodiscard]] CodeEditor *textEditor() const;
    /// Whether the text on screen is laid out anew, and so has other lines than the value.
    [[nodiscard]] bool showsFormatted() const;
    /// Runs the command, or shows whyUnavailable().
    void run(EditorCommand command);
    /// Empty if the command can run.
    [[nodiscard]] QString whyUnavailable(EditorCommand command) const;

    /// Gives the viewer the keyboard focus.
    void focusViewer();

    /// Opens the bar that finds text in the viewer; findNext() goes to another match.
    void find();
    void findNext(bool forward);
    [[nodiscard]] ValueFinder &finder() const { return *m_finder; }
    /// The same as find(), with the controls for replacing.
    void findAndReplace();

    /// Replaces the row above the value: the view choice goes to the end of `header`, and the format to the
    /// end of `footer`. Both are shown, hidden and deleted with the editor.
    void lendControls(QBoxLayout &header, QBoxLayout &footer);
    /// The "…" button offers these actions, which are borrowed.
    void setMenuActions(const QList<QAction *> &actions);
    /// From now on, the note of an encrypted value has a button for encryptionFileRequested().
    void offerEncryptionFile();

signals:
    /// The user changed the value. For a value up to 64 KiB this comes at once. For a larger one it comes
    /// when typing pauses, or at flush().
    void edited(const QByteArray &value);
    /// The editor begins to hold an edit back: isHolding() is true now.
    void holding();
    /// Undo is about to drop an edit as a whole, because its single steps are not known.
    void undoingAll();
    /// Undo or redo is about to bring back an earlier edit as a whole.
    void restoring(const QByteArray &value);
    /// The user dropped a file on the value. This comes only while the value is editable.
    void fileDropped(const QString &path);
    /// The user wants the value in a file.
    void saveToFileRequested();
    /// The user wants to choose the EncryptionConfiguration.
    void encryptionFileRequested();
    /// The user asked for the viewer with this id.
    void viewerChosen(const QByteArray &id);
    /// The user chose an encoding, which is in use already.
    void encodingChosen(const etcdscope::Encoding &encoding);
    /// The menu of formats is about to open. The receiver may add to it.
    void formatsRequested(QMenu *menu);
    /// problems() or isBlocked() may have changed.
    void problemChanged();
    /// textEditor(), or its cursor, indentation or line ending, may have changed.
    void statusChanged();

protected:
    bool event(QEvent *event) override;

private:
    void connectViewers();
    void showIn(const QByteArray &id);
    void showViewerWidget();
    void connectFormats();
    void offerNestedJson(QMenu &menu);
    void offerTextLayout(QMenu &menu);
    void convertLineEndings(LineEnding ending);
    void analyse();
    void analysed();
    void refillReader();
    void chooseEncoding(const Encoding &encoding);
    void hold(qsizetype size);
    void commit(const std::optional<QByteArray> &bytes, const std::optional<DecodingError> &error = {});
    void commitAside();
    void present(const QByteArray &value);
    void reload();
    void keepRedoOfViewer();
    void updateNote();
    void updateDetection();
    void showRefusal(const QString &reason);
    void askForLine();
    void rewriteJson(EditorCommand command);
    void takeRewrittenJson(const EncodedValue &json);
    void connectProblems();
    void goTo(const Problem &problem);
    void connectInput();
    void connectMasks();
    void updateMasks();
    void replaceMaskedValue(const QByteArray &text);
    void explainRefusedEdit(RefusedEditEvent &event);

    ValueDocument m_document;
    QTimer m_commit;               // gathers keystrokes in a large value
    bool m_held = false;           // an edit that edited() was not emitted for
    Call<void> m_committing;       // makes the bytes of a large text
    bool m_awaitsEncoding = false; // the viewer was picked without knowing it
    ValueAnalysis *m_analysis;

    ValueBar *m_bar;
    QList<QPointer<QWidget>> m_lent; // of m_bar
    MessageBar *m_noteBar;
    NoteLine *m_objectNote;
    FindBar *m_findBar;
    ValueFinder *m_finder;
    ViewerStack *m_viewers;
    ValueInput *m_input;
    ValueMasks *m_masks;
    ValueNote *m_note;
    ValueProblems *m_problems;
    ProblemList *m_problemList;
    ProblemDisplay m_problemDisplay;
    GoToLineBar *m_lineBar = nullptr; // made when it is needed
};

} // namespace etcdscope
