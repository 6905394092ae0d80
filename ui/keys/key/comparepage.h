// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QList>
#include <QPointer>
#include <QStringList>
#include <QWidget>

#include <array>
#include <optional>

class QComboBox;
class QKeyEvent;
class QLayout;
class QLineEdit;
class QShowEvent;

namespace etcdscope {

class CutLabel;
class KeySpace;
class RowTextView;
class SecretButton;

/// Two keys side by side with their difference. Each can be of any open cluster, and follows its changes.
class ComparePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ComparePage)

public:
    struct Source
    {
        QString name;
        QPointer<KeySpace> keys; ///< its tab may be closed
    };

    explicit ComparePage(QWidget *parent);

    /// The left key is of the first source. If both keys are equal, the right one is of the second.
    void present(const QList<Source> &sources, const QByteArray &leftKey, const QByteArray &rightKey);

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
        CutLabel *facts = nullptr;
        RowTextView *rows = nullptr;
        std::optional<Entry> entry;
        qint64 indexed = 0; ///< the key's revision in the index when it was asked for
        Call<ReadResult> reading;
    };

    [[nodiscard]] QLayout *build(Side &side, const QString &name, const QStringList &words);
    [[nodiscard]] KeySpace *keysOf(const Side &side) const;
    [[nodiscard]] qint64 indexedRevision(const Side &side) const;
    void read(Side &side);
    void compare();

    QList<Source> m_sources;
    std::array<Side, 2> m_sides;
    CutLabel *m_summary;
    SecretButton *m_secret;
    bool m_isComparing = false;
    bool m_isStale = false; // a side has changed since
};

} // namespace etcdscope
