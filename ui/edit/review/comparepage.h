// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stagedchange.h"
#include "core/store/keystore.h"
#include "core/values/content/compare/valuepair.h"
#include "ui/workspace/fields/typedrevision.h"

#include <QList>
#include <QPointer>
#include <QStringList>
#include <QWidget>

#include <array>
#include <functional>
#include <optional>

class QComboBox;
class QKeyEvent;
class QLayout;
class QLineEdit;
class QPushButton;
class QShowEvent;

namespace etcdscope {

class CutLabel;
class KeySpace;
class MessageBar;
class RowTextView;
class SecretButton;

/// Two keys side by side with their difference. Each can be of any open cluster, and either follows
/// its changes or is of a past revision.
/// Single changes can be taken across. They are staged, and each side is shown with its staged change.
class ComparePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ComparePage)

public:
    struct Source
    {
        QString name;
        QPointer<KeySpace> keys;         ///< its tab may be closed
        std::function<void()> showStage; ///< called only while `keys` exists
    };

    explicit ComparePage(QWidget *parent);

    /// The left key is of the first source. If both keys are equal, the right one is of the second,
    /// unless the left one is that of a past revision.
    void present(const QList<Source> &sources, const QByteArray &leftKey, const QByteArray &rightKey,
                 qint64 leftRevision = 0, qint64 rightRevision = 0);
    /// Chooses the source of the right key, after present().
    void setRightSource(int index);

signals:
    /// Escape.
    void left();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    struct Side
    {
        QComboBox *source = nullptr;
        QLineEdit *key = nullptr;
        QLineEdit *revision = nullptr;
        RevisionReader revisionReader;
        CutLabel *facts = nullptr;
        RowTextView *rows = nullptr;
        std::optional<Entry> entry;
        qint64 indexed = 0; ///< the key's revision in the index when it was asked for
        Call<ReadResult> reading;
        QPushButton *take = nullptr;
        QString storedFacts;
        bool isRead = false; ///< it is known to be a key, or not to exist
        SharedChange staged; ///< when it was compared

        [[nodiscard]] bool isPast() const;
        /// Whether the staged change is based on `entry`.
        [[nodiscard]] bool showsStaged() const;
        [[nodiscard]] std::optional<QByteArray> value() const;
    };

    [[nodiscard]] QLayout *build(Side &side, const QString &name, const QStringList &words);
    [[nodiscard]] KeySpace *keysOf(const Side &side) const;
    [[nodiscard]] qint64 indexedRevision(const Side &side) const;
    [[nodiscard]] bool isRightOlder() const;
    void read(Side &side);
    void compare();

    // Taking changes across.
    [[nodiscard]] QWidget *buildFooter();
    void findChanges();
    void goToChange(qsizetype change);
    void chooseAtCursor(const RowTextView &rows);
    [[nodiscard]] static QByteArray keyOf(const Side &side);
    [[nodiscard]] SharedChange stagedOf(const Side &side) const;
    [[nodiscard]] QString objectionTo(size_t target) const;
    void updateTaking();
    void takeTo(size_t target);
    void stageIn(const Side &side, const std::optional<QByteArray> &value);

    QList<Source> m_sources;
    std::array<Side, 2> m_sides;
    CutLabel *m_summary;
    SecretButton *m_secret;
    MessageBar *m_message;
    CutLabel *m_position = nullptr;
    QPushButton *m_previous = nullptr;
    QPushButton *m_next = nullptr;
    ValuePair m_pair;
    QList<LineRange> m_changes; // their rows
    LineRange m_chosen;         // of m_changes
    Call<void> m_taking;
    bool m_wantsChange = true; // the next comparison scrolls to the chosen change
    Call<void> m_comparing;
    bool m_isStale = false; // a side has changed since
};

} // namespace etcdscope
