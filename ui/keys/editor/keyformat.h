// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "ui/workspace/remark.h"

#include <QAction>
#include <QWidget>

namespace etcdscope {

class OpenKey;
class ValueEditor;

/// Gives the editor the encoding that the connection's rules have for the open key, and keeps what the user
/// chooses there. As a notice, it leads from a row of a typed table to that table.
class KeyFormat final : public Remark
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyFormat)

public:
    /// All are borrowed.
    KeyFormat(OpenKey &key, ValueEditor &editor, QAction &showTable, QWidget *parent);

    /// Serves another editor from now on. The former one must still exist.
    void setEditor(ValueEditor &editor);
    [[nodiscard]] Encoding encoding() const;
    /// Opens the dialog for the schema, and for the keys that it applies to.
    void editRule();

private:
    OpenKey &m_key;
    ValueEditor *m_editor = nullptr;
};

} // namespace etcdscope
