// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/encryptionchooser.h"

#include "core/values/content/encryption/encryption.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/encryptiontext.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"

#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStringList>

namespace etcdscope {

EncryptionChooser::EncryptionChooser(Preferences &preferences, QWidget *parent)
    : QWidget(parent)
    , m_preferences(&preferences)
    , m_button(new QPushButton(this))
    , m_menu(new QMenu(this))
{
    setObjectName(QStringLiteral("encryptionChooser"));
    QLabel *const label = plainLabel(tr("Decrypt Secrets with"), this);
    label->setForegroundRole(QPalette::PlaceholderText);
    label->setBuddy(m_button);
    addColon(*label);
    m_button->setObjectName(QStringLiteral("encryptionFile"));
    m_button->setAutoDefault(false);
    // The button emits clicked() only while it has no menu, which is until a file is chosen.
    connect(m_button, &QPushButton::clicked, this, &EncryptionChooser::chooseFile);
    m_menu->setObjectName(QStringLiteral("encryptionMenu"));
    m_menu->setAccessibleName(label->text());
    const auto choose = [this](bool keepsFile) {
        if (m_preferences)
            m_preferences->chooseEncryptionFile(keepsFile ? m_preferences->encryptionFile().path : QString());
    };
    m_menu->addAction(tr("&Choose Another File…"), this, &EncryptionChooser::chooseFile)
        ->setObjectName(QStringLiteral("encryptionChoose"));
    m_menu->addAction(tr("&Reload File"), this, [choose] { choose(true); })
        ->setObjectName(QStringLiteral("encryptionReload"));
    m_menu->addAction(tr("&Stop Decrypting"), this, [choose] { choose(false); })
        ->setObjectName(QStringLiteral("encryptionStop"));

    QHBoxLayout *const layout = newRow(this, 8);
    layout->addWidget(label, 0, Qt::AlignRight);
    layout->addWidget(m_button);
    connect(&preferences, &Preferences::encryptionFileChanged, this, &EncryptionChooser::refresh);
    refresh();
}

EncryptionChooser::~EncryptionChooser() = default;

void EncryptionChooser::chooseFile()
{
    if (m_preferences)
        askForEncryptionFile(*m_preferences, *this);
}

void EncryptionChooser::refresh()
{
    const Preferences::EncryptionFile &file = m_preferences->encryptionFile();
    const bool isReading = !file.attempt.isEmpty() && !file.error;
    const QString name = QFileInfo(isReading ? file.attempt : file.path).fileName();
    const QString words = name.isEmpty() ? tr("Choose File…")
                                         : fontMetrics().elidedText(name, Qt::ElideMiddle,
                                                                    32 * fontMetrics().averageCharWidth());
    m_button->setText(withPlainAmpersands(words));
    m_button->setAccessibleName(tr("Decrypt Secrets with: %1").arg(words));
    m_button->setIcon(glyphIcon(file.error ? Glyph::Warning : isReading ? Glyph::Clock : Glyph::File));
    m_button->setMenu(file.path.isEmpty() ? nullptr : m_menu);

    QStringList tip{file.path.isEmpty()
                        ? tr("The file passed to kube-apiserver as --encryption-provider-config")
                        : QDir::toNativeSeparators(file.path)};
    if (const auto &keys = m_preferences->rules().encryptionKeys()) {
        for (const EncryptedBy &by : keys->names().mid(0, 12))
            tip += EncryptionText::name(by);
    }
    tip += tr("Its keys stay in memory until the tab is closed.");
    const QString problem = file.error ? EncryptionText::fileError(file.attempt, *file.error) : QString();
    m_button->setToolTip(plainToolTip(file.error ? problem : tip.join(u'\n')));
    m_button->setAccessibleDescription(problem);
}

void askForEncryptionFile(Preferences &preferences, QWidget &parent)
{
    const QString &former = preferences.encryptionFile().path;
    QFileDialog *const dialog =
        newFileDialog(&parent, EncryptionChooser::tr("Open EncryptionConfiguration"),
                      QFileDialog::ExistingFile, former.isEmpty() ? QString() : QFileInfo(former).path());
    dialog->setObjectName(QStringLiteral("encryptionFileDialog"));
    QObject::connect(dialog, &QFileDialog::fileSelected, &preferences, &Preferences::chooseEncryptionFile);
    dialog->open();
}

QPushButton *addEncryptionFileButton(MessageBar &bar, DecryptionProblem problem)
{
    return problem == DecryptionProblem::Kms
               ? nullptr
               : bar.addButton(EncryptionText::chooseFileLabel(), QStringLiteral("noteChooseEncryption"));
}

} // namespace etcdscope
