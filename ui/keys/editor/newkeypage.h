// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/rowstager.h"
#include "core/edit/writes/draft.h"
#include "core/edit/writes/keywriter.h"
#include "ui/keys/editor/keycreation.h"

#include <QWidget>

#include <optional>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace etcdscope {

class ExpiryFields;
class KeySpace;
class MessageBar;
class OpenTabs;
class Preferences;
class PendingChanges;
class ValueEditor;
class ValueFiles;
class WriteTarget;

/// Makes a key: its bytes in printable form, a value, a lease or a time to live if wanted; where the store
/// has them also a key that the server names, or a directory. Never writes over one that exists. What was
/// typed stays until the key is made or the page is emptied, also while another key is looked at.
class NewKeyPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NewKeyPage)

public:
    enum class Make { Key, KeyInOrder, Directory };

    /// `keys` outlives this page; a write goes on without it. What is typed is DraftStore::newKey().
    NewKeyPage(OpenTabs &openTabs, KeySpace &keys, WriteTarget &target, const StoreFeatures &features,
               QWidget *parent = nullptr);

    /// Suggests a key or the beginning of one; when something else was typed already, that stays. The form
    /// neither creates nor stages a key with exactly this name until the user accepts the name.
    void suggest(const QByteArray &key, Make make = Make::Key);
    /// Says that the user has asked for exactly this key, which was passed to suggest().
    void acceptName(const QByteArray &key);
    /// Takes the key in the type of a typed table, and the value in its format, unless the form has a key
    /// outside that table. An empty form gets the value of `example`, which may be null. The row can only be
    /// staged, because its rows in the indexes must be written with it.
    void useTypedTable(const TableLayout &table, const TableRow *example);
    [[nodiscard]] bool isEmpty();
    void focusKey();
    /// Hands the keystrokes that the editor holds back to the drafts.
    void flush();
    /// Puts the cursor where the user probably stopped typing.
    void resume();
    // These do for the form what the commands of the same name do for the open key.
    void save() { m_table ? requestStage() : create(false); }
    void requestStage();
    void editTimeToLive();
    void loadFile();
    /// Says that this key is still to be created.
    [[nodiscard]] static QString keptText(const QString &name);
    /// Leaves the form as Escape does.
    void putAside();

signals:
    void created(const QByteArray &key, etcdscope::Position position);
    /// The key exists already, or was staged, and shall be looked at.
    void openRequested(const QByteArray &key);
    void cancelled();
    /// The user left with Escape. `kept` says what is still here, as a sentence.
    void setAside(const QString &kept);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void connectCreation();
    void create(bool isClicked);
    void write();
    void startCreation(KeyCreation::Kind kind, const QByteArray &key);
    [[nodiscard]] bool refusesPrefilledName(QPushButton *action);
    void problemsChanged();
    [[nodiscard]] bool hasProblems() const;
    [[nodiscard]] Consent consent() const;
    void nameButton();
    void followRule();
    void stage();
    /// The whole key in printable form, also in a typed table.
    [[nodiscard]] QString name() const;
    void setName(const QString &name);
    [[nodiscard]] Write typedWrite() const;
    void check();
    void storeDraft();
    void showDraft();
    void offerDiscarded();
    void followName(const QString &name);
    void clear();
    void cancel();
    [[nodiscard]] QString problem() const;
    [[nodiscard]] QString nameProblem(const QByteArray &name) const;
    [[nodiscard]] Make make() const;
    void makeChanged();

    Preferences &m_preferences;
    PendingChanges &m_pending;
    const DraftStore &m_drafts;
    WriteTarget &m_target;
    const StoreFeatures m_features;
    bool m_createsWhenChecked = false; // unless the validator finds a problem
    NewKeyDraft m_discarded;           // offered when the empty form opens again
    QString m_suggested;
    QString m_prefilled; // a name that the user has neither typed nor accepted
    QByteArray m_suggestedValue;
    std::optional<TableLayout> m_table; // set while m_key has a typed key, without its slot
    RowStager m_stager;
    bool m_isNameUntouched = false; // since it was suggested
    const char m_separator;
    MessageBar *m_message;
    KeyCreation *m_creation;
    QLineEdit *m_key;
    QLabel *m_keyProblem;
    ExpiryFields *m_expiry;
    QComboBox *m_make;
    QLabel *m_title;
    QLabel *m_keyLabel;
    MessageBar *m_fileMessage;
    MessageBar *m_limit;
    ValueEditor *m_value;
    ValueFiles *m_files;
    QPushButton *m_cancel;
    QPushButton *m_stageButton;
    QPushButton *m_create;
};

} // namespace etcdscope
