// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/draft.h"
#include "core/store/keystore.h"
#include "core/values/encoding.h"

#include <QWidget>

#include <optional>

class QStackedWidget;

namespace etcdscope {

class ConflictView;
class SecretButton;

/// What an edit started from, mine and theirs beside each other, to be read and copied from. Compares on a
/// worker.
class ThreeSides final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ThreeSides)

public:
    /// `name` becomes the object name of the view. The features are of the store of the key.
    ThreeSides(const QString &name, const StoreFeatures &features, QWidget *parent = nullptr);

    /// `theirs` empty: the key was deleted. The values are shown decoded, see mergeValues(). compared()
    /// follows.
    void present(const Draft &mine, const std::optional<Entry> &theirs, const Encoding &encoding);

    /// Their changes where mine do not touch them, and mine elsewhere. Mine alone while they are compared.
    [[nodiscard]] const QByteArray &merged() const { return m_merged; }
    /// No change of one side touches one of the other: merged() has all of both.
    [[nodiscard]] bool isWhole() const { return m_isWhole; }

signals:
    void compared();

protected:
    void hideEvent(QHideEvent *event) override;

private:
    void compare();

    const StoreFeatures m_features;
    QStackedWidget *m_stack;
    ConflictView *m_view;
    SecretButton *m_secret;
    Draft m_mine;
    std::optional<Entry> m_theirs;
    Encoding m_encoding;
    QByteArray m_merged;
    bool m_isWhole = false;
    Call<void> m_comparing;
};

} // namespace etcdscope
