// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QWidget>
#include <memory>

class QToolButton;

namespace etcdscope {

class KeyLabel;
class SecretRules;
class ValueChangeView;
struct KeyMatches;

/// The right side of Replace in Keys: the diff of one key.
class ReplaceDiff final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceDiff)

public:
    ReplaceDiff(char separator, QWidget *parent);

    void showKey(const KeyMatches *key, const std::shared_ptr<const SecretRules> &secrets = {});

signals:
    void openRequested(const QByteArray &key);

private:
    KeyLabel *m_key;
    QToolButton *m_open;
    ValueChangeView *m_change;
    Call<void> m_replacing;
};

} // namespace etcdscope
