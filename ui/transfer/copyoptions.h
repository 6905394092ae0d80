// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keypair.h"

#include <QWidget>

class QCheckBox;
class QComboBox;

namespace etcdscope {

/// The form for the options of a copy: what becomes of existing keys, expiring keys and empty directories.
class CopyOptions final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CopyOptions)

public:
    explicit CopyOptions(QWidget *parent);

    /// CopyChoices::byHand is empty.
    [[nodiscard]] CopyChoices choices() const;
    void setChoices(const CopyChoices &choices);
    void setExisting(CopyChoices::Existing existing);
    /// Shows or hides the option for empty directories.
    void setHasDirectories(bool hasDirectories);

signals:
    /// Emitted for each field that changes, also through a setter.
    void changed();

private:
    QComboBox *m_existing;
    QComboBox *m_expiring;
    QCheckBox *m_directories;
};

} // namespace etcdscope
