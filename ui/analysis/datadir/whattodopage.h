// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QAction;
class QWidget;

namespace etcdscope {

struct MemberFiles;

/// Makes the page How to Fix: each fault of the files with its steps, and a button for each of `actions`,
/// which are borrowed.
[[nodiscard]] QWidget *newWhatToDo(const MemberFiles &files, const QList<QAction *> &actions,
                                   QWidget *parent);

} // namespace etcdscope
