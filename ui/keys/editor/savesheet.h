// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"

#include "core/edit/writes/write.h"
#include "core/values/validation/validator.h"
#include "ui/edit/values/diff/reviewrows.h"
#include "ui/workspace/sheets/sheet.h"

#include <QDeadlineTimer>

class QButtonGroup;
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
    ///
    /// `cause` says who has overtaken the edit, if `write` overwrites their change. Then Back has the focus,
    /// and only the button confirms.
    void present(const Write &write, const Encoding &encoding, const Siblings &siblings,
                 const QString &cause = {});
    /// For an overwrite whose key has changed again. Confirming does nothing until the user can have seen
    /// that, so a key that changes every second can be overwritten too.
    void follow(const Write &write, const QString &cause);
    [[nodiscard]] bool overwrites() const { return m_overwrites; }
    [[nodiscard]] Consent consent() const override;

signals:
    void confirmed();
    void staged();

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] bool isChecking() const override { return m_problem.isEmpty() && !m_compared; }
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Validation
    {
        ProblemReport report = {};
        bool mendsObject = false; ///< an API server can read the new value, but not the old one
    };

    [[nodiscard]] bool warnsOfApiServer() const;
    void buildHeader();
    void showWrite(const Write &write, const QString &cause);
    void nameButton();
    void compare();
    void validate(const AppProblems &apps);
    void showReviewIfComplete();

    KeySpace &m_keys;
    MessageBar *m_cause;
    MessageBar *m_limit;
    UndoNote *m_undoNote;
    MessageBar *m_apiServer;
    QStackedWidget *m_stack;
    DiffView *m_difference;
    SecretButton *m_secret;
    QButtonGroup *m_layout; // unified or side by side
    Write m_write;
    Encoding m_encoding;
    Siblings m_siblings;
    bool m_overwrites = false;
    QDeadlineTimer m_unseen; // while their newer value cannot have been read
    QString m_problem;       // why the store cannot have the value
    qint64 m_changedSecrets = 0;
    bool m_compared = false;
    ReviewRows::Source m_source;
    std::optional<ReviewRows> m_rows;
    std::optional<Validation> m_validation;
    Call<AppProblems> m_checking;
    Call<void> m_validating;
    Call<void> m_comparing;
};

} // namespace etcdscope
