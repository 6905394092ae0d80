// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

class Preferences;

/// "Decrypt Secrets with", and the choice of the EncryptionConfiguration of one key space: a file, another
/// one, or none. It says by itself why a file cannot be used. The keys arrive in
/// FormatRules::encryptionKeys(), and Preferences::changed() announces them.
class EncryptionChooser final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EncryptionChooser)

public:
    /// `preferences` may end before the chooser does.
    explicit EncryptionChooser(Preferences &preferences, QWidget *parent = nullptr);
    ~EncryptionChooser() override;

    /// Asks for a file, as "Choose a File…" does.
    void chooseFile();
};

} // namespace etcdscope
