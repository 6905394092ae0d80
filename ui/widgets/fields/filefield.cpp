// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fields/filefield.h"

#include "core/base/files/filepaths.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"

#include <QBoxLayout>
#include <QDir>
#include <QDropEvent>
#include <QFileIconProvider>
#include <QFileInfo>
#include <QLineEdit>
#include <QMimeData>
#include <QToolButton>

namespace etcdscope {

namespace {

/// The one local file that is dragged; empty when it is anything else.
QString fileIn(const QMimeData &data)
{
    const QList<QUrl> urls = data.urls();
    return urls.size() == 1 ? urls.first().toLocalFile() : QString();
}

/// For Qt's own file dialog, which would otherwise read each file on the UI thread to find its type.
struct FileTypesByName final : QFileIconProvider
{
    using QFileIconProvider::icon;
    [[nodiscard]] QIcon icon(const QFileInfo &file) const override
    {
        return QFileIconProvider::icon(file.isDir() ? Folder : File);
    }
    [[nodiscard]] QString type(const QFileInfo &file) const override
    {
        return file.isDir() ? QFileIconProvider::type(file) : file.suffix().toUpper();
    }
};

} // namespace

QFileDialog *newFileDialog(QWidget *parent, const QString &title, QFileDialog::FileMode mode,
                           const QString &folder)
{
    static auto *const types = new FileTypesByName; // never deleted: its icons need the application
    auto *const dialog = new QFileDialog(parent, title, folder);
    dialog->setIconProvider(types);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(mode);
    if (mode == QFileDialog::AnyFile)
        dialog->setAcceptMode(QFileDialog::AcceptSave);
    return dialog;
}

FileField::FileField(const char *objectName, const QString &accessibleName, QWidget *parent, Kind kind)
    : QWidget(parent)
    , m_kind(kind)
    , m_line(new QLineEdit(this))
    , m_browse(new QToolButton(this))
{
    m_line->setObjectName(QLatin1String(objectName));
    m_line->setAccessibleName(accessibleName);
    m_line->setClearButtonEnabled(true);
    m_line->findChild<QToolButton *>()->setAccessibleName(tr("Clear path"));
    m_line->installEventFilter(this);
    m_browse->setObjectName(m_line->objectName() + QStringLiteral(".browse"));
    m_browse->setAccessibleName(kind == Kind::Folder
                                    ? tr("Choose a folder")
                                    : tr("Choose a file: %1", "what for").arg(accessibleName));
    m_browse->setToolTip(plainToolTip(m_browse->accessibleName()));
    m_browse->setText(QStringLiteral("…"));
    m_browse->setFocusPolicy(Qt::StrongFocus);
    setFocusPolicy(Qt::ClickFocus); // a label's mnemonic passes over a widget that takes no focus
    setObjectName(m_line->objectName() + QStringLiteral(".field"));
    setAccessibleName(accessibleName);
    setFirstFocus(*this, m_line);
    QHBoxLayout *const layout = newRow(this, 4);
    layout->addWidget(m_line, 1);
    layout->addWidget(m_browse);
    connect(m_line, &QLineEdit::textChanged, this, &FileField::changed);
    connect(m_browse, &QToolButton::clicked, this, &FileField::browse);
}

QString FileField::path() const
{
    return typedPath(m_line->text());
}

void FileField::setPath(const QString &path)
{
    m_line->setText(QDir::toNativeSeparators(path));
}

bool FileField::eventFilter(QObject *watched, QEvent *event)
{
    // A line edit would take the text of the URL.
    if (event->type() == QEvent::DragEnter || event->type() == QEvent::DragMove ||
        event->type() == QEvent::Drop) {
        auto *drop = static_cast<QDropEvent *>(event);
        const QString file = fileIn(*drop->mimeData());
        if (file.isEmpty())
            return QWidget::eventFilter(watched, event);
        if (event->type() == QEvent::Drop)
            setPath(file);
        drop->setDropAction(Qt::CopyAction);
        drop->accept();
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

void FileField::addButton(QWidget *button)
{
    layout()->addWidget(button);
}

void FileField::setBrowsable(bool isBrowsable)
{
    m_browse->setEnabled(isBrowsable);
}

void FileField::browse()
{
    QFileDialog *const dialog =
        newFileDialog(this, m_line->accessibleName(),
                      m_kind == Kind::Folder ? QFileDialog::Directory : QFileDialog::ExistingFile);
    dialog->setObjectName(QStringLiteral("form.files"));
    dialog->setOption(QFileDialog::ShowDirsOnly, m_kind == Kind::Folder);
    if (m_kind == Kind::Certificate)
        dialog->setNameFilters(
            {tr("Certificates and keys (*.pem *.crt *.cer *.der *.key *.p8 *.p12 *.pfx *.p7b)"),
             tr("All files (*)")});
    if (const QString now = path(); !now.isEmpty())
        dialog->setDirectory(QFileInfo(now).absolutePath());
    connect(dialog, &QFileDialog::fileSelected, this, &FileField::setPath);
    dialog->open();
}

} // namespace etcdscope
