// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFileDialog>

class QLineEdit;
class QToolButton;

namespace etcdscope {

/// Makes a dialog that deletes itself when it is closed. With QFileDialog::AnyFile, it asks where to save.
/// The caller opens it.
[[nodiscard]] QFileDialog *newFileDialog(QWidget *parent, const QString &title, QFileDialog::FileMode mode,
                                         const QString &folder = {});

/// A field for the name of an existing file or folder. The user can type the name, choose the file, or drop
/// it here from a file manager.
class FileField final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileField)

public:
    /// What the dialog behind the button offers.
    enum class Kind { Certificate, AnyFile, Folder };

    /// `objectName` is the name of the text field. The button has the same name with ".browse".
    FileField(const char *objectName, const QString &accessibleName, QWidget *parent,
              Kind kind = Kind::Certificate);

    [[nodiscard]] QString path() const;
    void setPath(const QString &path);
    /// Opens the dialog for choosing the file.
    void browse();
    /// Puts a further button at the end of the field, and takes it.
    void addButton(QWidget *button);
    /// Enables or disables the button that opens the dialog.
    void setBrowsable(bool isBrowsable);
    [[nodiscard]] QLineEdit *line() { return m_line; }

signals:
    void changed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    const Kind m_kind;
    QLineEdit *m_line;
    QToolButton *m_browse;
};

} // namespace etcdscope
