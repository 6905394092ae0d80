// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/edit/values/valueeditor.h"

#include <QByteArray>
#include <QHash>
#include <QWidget>

class QStackedWidget;

namespace etcdscope {

class AppLinks;
class CommandPlaces;
class EditorStack;
class KeyFooter;
class KeyFormat;
class KeyHeader;
class KeyMessages;
class KeyNotice;
class Link;
class MessageBar;
class OpenKey;
class OpenTabs;
class SaveSheet;
class ValueFiles;
class WriteTarget;
struct Entry;
struct WriteOutcome;

/// Shows the open key: its facts, its value in an editor, and the outcome of edits and saves. OpenKey has all
/// state. The page shows that state and passes on what the person does. Its notices are below the value, so
/// that none moves the text under the cursor.
class KeyPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyPage)

public:
    /// Why something cannot be done with the value now; each is empty if it can.
    struct Refusals
    {
        QString save; ///< also for staging
        QString discard;
        QString read; ///< for all that needs the editor and changes nothing
        QString load;
        QString timeToLive;

        bool operator==(const Refusals &) const = default;
    };

    /// All are borrowed. The key is of this link.
    KeyPage(OpenTabs &openTabs, OpenKey &key, WriteTarget &target, const CommandPlaces &actions, Link &link,
            QWidget *parent = nullptr);

    [[nodiscard]] const Refusals &refusals() const { return m_refusals; }
    /// Shows the change and asks the person to confirm the save. A conflict leads to Resolve Conflicts.
    void startSave();
    /// The same for a save that overwrites what has overtaken the edit, or creates a deleted key again.
    void startOverwrite();
    /// See Write::isVerbatim.
    void stage(bool isVerbatim = false);
    void revert();
    /// While another page resolves the conflicts of the edit, this one neither saves nor discards it.
    void setResolving(bool isResolving);
    [[nodiscard]] bool isResolving() const { return m_isResolving; }
    /// Whether the page shows a Back button, as it does while the user reviews a save or resolves conflicts.
    [[nodiscard]] bool hasOwnBack() const;
    void backToEditor();
    /// Goes back to the editor, and types there; see TypingGuard.
    void resumeTyping(const QString &text);
    /// Gives the focus to the field for the key's TTL.
    void editTimeToLive();
    void editFormat();
    /// These two ask for the file.
    void loadFile();
    void saveFile();
    /// Like saveFile(), for a version of any key. The result is shown in the status line.
    void saveVersionToFile(const Entry &version);
    /// Hands the keystrokes that the editor holds back to the open key. Call this before another key opens.
    void flush();
    /// The tab of this key was closed. Its draft stays.
    void releaseEditor(const QByteArray &key);
    /// Adds a notice, for the messages of another feature. The page owns it.
    [[nodiscard]] MessageBar *addMessageBar(const QString &name);
    void focusValue();
    /// The editor of the open key. Each tab has its own, so do not keep the reference.
    [[nodiscard]] ValueEditor &editor() { return *m_editor; }

signals:
    void refusalsChanged();
    void resolvingChanged();
    /// hasOwnBack() may have changed.
    void bodyChanged();
    /// The person pressed Escape to go back to the list.
    void left();
    /// The user wants Resolve Conflicts. If `isBySave`, a save has met the conflict, and the user may be
    /// typing.
    void resolveRequested(bool isBySave);
    /// The tab of this key was closed.
    void released(const QByteArray &key);
    /// The person wants to create the key, which does not exist.
    void createRequested(const QByteArray &key);
    /// The user has clicked a folder in the path of the key.
    void folderRequested(const QByteArray &prefix);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    enum Page { EditorPage, SavePage, NoticePage };
    void buildLayout(Link &link);
    [[nodiscard]] QString fileNameFor(const QByteArray &key) const;
    void showKey();
    void openEditor();
    void connectEditor();
    void showDraft();
    void showValue();
    void showFacts();
    void followed(qint64 fromRevision);
    void written(const WriteOutcome &outcome, bool isDeletion);
    [[nodiscard]] bool refusesEdit();
    void review(bool overwrites);
    void confirmSave();
    void askToReplaceStaged(bool isVerbatim);
    void bringBack();
    void updateFooter();
    void updateRefusals();

    OpenKey &m_key;
    const CommandPlaces &m_actions;
    Refusals m_refusals;
    QHash<QByteArray, QByteArray> m_viewers; // the id of the viewer that the person chose, by key
    bool m_focusWhenRead = false;
    bool m_isResolving = false;

    KeyHeader *m_header = nullptr;
    AppLinks *m_links = nullptr;
    MessageBar *m_message;
    KeyMessages *m_messages;
    QStackedWidget *m_body;
    EditorStack *m_editors;
    ValueEditor *m_editor; // the current one
    MessageBar *m_fileMessage;
    MessageBar *m_refusal;
    ValueFiles *m_files;
    SaveSheet *m_save;
    QAction *m_showFault = nullptr; // for ActionRegistry, when it explains why the edit cannot be saved
    KeyNotice *m_notice;
    KeyFooter *m_footer;
    KeyFormat *m_format = nullptr;
};

} // namespace etcdscope
