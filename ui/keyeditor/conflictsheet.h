// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"
#include "core/store/keystore.h"
#include "core/values/encoding.h"
#include "ui/workspace/sheet.h"

#include <QTimer>

#include <optional>

class QPushButton;

namespace etcdscope {

class ThreeSides;

/// The key has moved on under an edit: what both started from, mine and theirs, and the ways out. Nothing is
/// written or lost by looking. Escape goes back to the editor.
///
/// The main button is the way that loses nothing: to take both changes, or else to resolve the conflicts.
///
/// To overwrite theirs takes two clicks. After the first one the button names the revision that the second
/// one overwrites. If others change the key in between, the button names the new revision, and does nothing
/// until a person can have seen that revision. So a key that changes every second can be overwritten too.
class ConflictSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConflictSheet)

public:
    /// The target is borrowed. The features are of the store of the key.
    ConflictSheet(const StoreFeatures &features, WriteTarget &target, QWidget *parent = nullptr);

    /// `theirs` empty: the key was deleted. Compares and merges on a worker; the ways out are there at once.
    void present(const Draft &mine, const std::optional<Entry> &theirs, const Encoding &encoding);
    void focusFirst();
    /// The revision (of v2: index) shown as theirs; 0 when it was deleted.
    [[nodiscard]] qint64 theirRevision() const { return m_theirRevision; }

signals:
    /// Take what they have (or that it is gone) and put mine aside.
    void reloadChosen();
    /// Go on editing `value` on top of theirs.
    void mergeChosen(const QByteArray &value);
    void resolveChosen();
    /// Write mine over theirs, or create the key again.
    void overwriteChosen();

protected:
    void confirm() override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void disarm();
    void nameTheirs();
    void compared();

    const StoreFeatures m_features;
    ThreeSides *m_sides;
    QPushButton *m_reload;
    QPushButton *m_resolve;
    QPushButton *m_mergeBoth;
    QByteArray m_theirValue;
    qint64 m_theirRevision = 0; // 0: deleted
    QTimer m_reading;           // while a value that has just come cannot have been seen yet
    bool m_isUnseen = false;
    bool m_armed = false;
};

} // namespace etcdscope
