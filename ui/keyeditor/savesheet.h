// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/keystore.h"

#include "core/validation/validator.h"
#include "ui/workspace/sheet.h"

class QStackedWidget;

namespace etcdscope {

class DiffView;
class KeySpace;
class MessageBar;
class SecretButton;
class UndoNote;

/// What a save would change, before it is sent. Enter saves, Escape goes back to the editor.
class SaveSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SaveSheet)

public:
    /// Both are borrowed.
    SaveSheet(WriteTarget &target, KeySpace &keys, QWidget *parent = nullptr);

    /// Compares on a worker and takes the focus when the difference is there.
    /// A request above the store's limit can be sent, but it is said that it may well be refused. What the
    /// store cannot have at all is not offered to be saved. With a new problem, saving takes a click on
    /// Save Anyway.
    void present(const Entry &base, const QByteArray &value, const StoreFeatures &features,
                 const Encoding &encoding, const Siblings &siblings);
    /// Whether the sheet warns that the value goes past a Kubernetes API server. Then Back has the focus.
    [[nodiscard]] bool warnsOfApiServer() const;

signals:
    void confirmed();
    void staged();

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;

private:
    void nameButton();
    void compare();
    void compareWith(const AppProblems &apps);

    KeySpace &m_keys;
    MessageBar *m_limit;
    UndoNote *m_undoNote;
    MessageBar *m_apiServer;
    QStackedWidget *m_stack;
    DiffView *m_difference;
    SecretButton *m_secret;
    Entry m_saved;
    QByteArray m_edited;
    Encoding m_encoding;
    Siblings m_siblings;
    bool m_isNew = false;
    QString m_problem; // why the store cannot have the value
    bool m_compared = false;
    Call<AppProblems> m_checking;
    Call<void> m_comparing;
};

} // namespace etcdscope
