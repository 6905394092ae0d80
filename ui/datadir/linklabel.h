// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLabel>

namespace etcdscope {

/// A label that wraps its text and may contain one link. The link can be reached with the keyboard.
class LinkLabel final : public QLabel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LinkLabel)

public:
    LinkLabel(const QString &name, QWidget *parent);

    /// All arguments are plain text. `title` comes first, in bold. `link` is a part of `sentences`, or empty.
    void setSentences(const QString &title, const QString &sentences, const QString &link = {});

signals:
    void linkClicked();

protected:
    void changeEvent(QEvent *event) override;
};

} // namespace etcdscope
