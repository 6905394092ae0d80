// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

#include "ui/keyeditor/remark.h"

namespace etcdscope {

class OpenKey;

/// Says on the page of a key that a change of it is staged, and leads to Changes. Otherwise, it says that
/// this program has just deleted the key, and offers Undo.
class ChangeNote final : public Remark
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeNote)

public:
    /// `key` is borrowed.
    ChangeNote(OpenKey &key, QWidget *parent);

private:
    void follow();

    OpenKey &m_key;
    quint64 m_deletion = 0; // the run that the link takes back
};

} // namespace etcdscope
