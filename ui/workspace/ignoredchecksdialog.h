// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

class QComboBox;
class QLineEdit;
class QTreeWidget;

namespace etcdscope {

class Preferences;

/// Lists, adds and removes the rules that turn a check off for a key pattern. Changes apply at once.
class IgnoredChecksDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IgnoredChecksDialog)

public:
    /// The dialog deletes itself when it closes or when `preferences` is destroyed.
    static void open(Preferences &preferences, QWidget *parent);

private:
    IgnoredChecksDialog(Preferences &preferences, QWidget *parent);
    void reload();

    Preferences &m_preferences;
    QTreeWidget *m_list;
    QLineEdit *m_pattern;
    QComboBox *m_check;
};

} // namespace etcdscope
