// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/manifestsavebar.h"

#include "core/base/async/onworker.h"
#include "core/base/files/wholefile.h"
#include "core/commands/shellcommand.h"
#include "core/values/content/safefilename.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/chosenshell.h"
#include "ui/workspace/driverights.h"
#include "ui/workspace/savepath.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QDir>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStringView>

#include <algorithm>
#include <utility>

namespace etcdscope {

QString kubectlApplyCommand(const QString &path, bool isServerSide, bool isForHelm)
{
    // kubectl parses -f as CSV and expands globs. So a path with such characters is redirected to stdin.
    const bool needsRedirection = path.startsWith(u'-') || std::ranges::any_of(path, [](QChar one) {
                                      return QStringView(u",\"\n\r*?[").contains(one);
                                  });
    if (needsRedirection && chosenShell() == Shell::PowerShell)
        return {}; // PowerShell has no "<", and its pipe would change the file's encoding
    return QLatin1String(isForHelm      ? "kubectl apply --server-side --field-manager=helm -f "
                         : isServerSide ? "kubectl apply --server-side -f "
                                        : "kubectl apply -f ") +
           QLatin1String(needsRedirection ? "- < " : "") + commandWord(path, chosenShell());
}

ManifestSaveBar::ManifestSaveBar(OpenTabs &openTabs, MessageBar &message, QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_message(message)
    , m_halves(new QBoxLayout(QBoxLayout::LeftToRight, this))
    , m_saveParts(new QBoxLayout(QBoxLayout::LeftToRight))
    , m_howTo(makeSentences(QStringLiteral("namespaceHowTo"), this))
    , m_command(new QLineEdit(this))
    , m_copy(new QPushButton(glyphIcon(Glyph::Copy), tr("Copy"), this))
    , m_warning(new NoteLine(Glyph::Warning, QStringLiteral("namespaceWarning"), this))
    , m_save(new QPushButton(tr("&Save Manifests…"), this))
{
    m_howTo->setForegroundRole(QPalette::PlaceholderText);
    m_command->setObjectName(QStringLiteral("namespaceCommand"));
    m_command->setAccessibleName(tr("Apply command"));
    m_command->setFont(monospaceFont());
    m_command->setReadOnly(true);
    m_copy->setObjectName(QStringLiteral("namespaceCopy"));
    m_save->setObjectName(QStringLiteral("namespaceSave"));
    setButtonRole(*m_save, ButtonRole::Main);
    for (QPushButton *const button : {m_copy, m_save})
        button->setAutoDefault(true); // Enter clicks the button while it has the focus
    auto *const command = new QHBoxLayout;
    command->setSpacing(4);
    command->addWidget(m_command, 1);
    command->addWidget(m_copy);
    auto *const applying = new QVBoxLayout;
    applying->setSpacing(6);
    applying->addStretch();
    applying->addWidget(m_howTo);
    applying->addLayout(command);
    m_saveParts->setSpacing(8);
    m_saveParts->addWidget(m_warning, 1);
    m_saveParts->addWidget(m_save, 0, Qt::AlignRight | Qt::AlignBottom);
    m_halves->setContentsMargins(16, 12, 12, 10);
    m_halves->addLayout(applying, 1);
    m_halves->addLayout(m_saveParts, 1);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(m_command->text());
        announce(*m_copy, tr("The command was copied."));
    });
    connect(m_save, &QPushButton::clicked, this, &ManifestSaveBar::openSaveDialog);
    setNarrow(false);
    refresh();
}

ManifestSaveBar::~ManifestSaveBar() = default;

void ManifestSaveBar::setNarrow(bool isNarrow)
{
    for (QBoxLayout *const parts : {m_halves, m_saveParts})
        parts->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_halves->setSpacing(isNarrow ? 8 : 32);
    m_halves->setAlignment(m_saveParts, isNarrow ? Qt::Alignment() : Qt::AlignBottom);
}

void ManifestSaveBar::setFile(const SharedPlan &plan, const QBitArray &ticked, Missing missing)
{
    if (std::exchange(m_plan, plan) != plan)
        showFileFacts({});
    m_ticked = ticked;
    m_missing = missing;
    m_savedPath.clear();
    refresh();
}

void ManifestSaveBar::showFileFacts(const ManifestFile &file)
{
    m_secrets = file.secrets;
    m_hasDefinitions = file.hasDefinitions;
    m_needsServerSide = file.needsServerSide;
    m_hasHelmObjects = file.hasHelmObjects;
    refresh();
}

QString ManifestSaveBar::proposedName() const
{
    return salvagedFileName(safeFileName(m_plan->name, '/') + QLatin1String(".yaml"), m_plan->completeness);
}

QString ManifestSaveBar::missingText(Missing missing)
{
    QStringList sentences;
    if (missing.withoutKey > 0)
        sentences +=
            tr("%Ln object(s) need their EncryptionConfiguration.", nullptr, int(missing.withoutKey));
    if (missing.others > 0)
        sentences += tr("%Ln object(s) cannot be restored.", nullptr, int(missing.others));
    return sentences.join(u' ');
}

void ManifestSaveBar::refresh()
{
    const bool hasObjects = m_plan && m_ticked.count(true) > 0;
    m_howTo->setText(m_hasDefinitions ? tr("Save the file, then apply it twice, because kubectl finds a new "
                                           "CRD only on the second run:")
                                      : tr("Nothing is written to a cluster. Save the file, then apply it:"));
    m_command->setText(hasObjects ? kubectlApplyCommand(m_savedPath.isEmpty() ? proposedName() : m_savedPath,
                                                        m_needsServerSide, m_hasHelmObjects)
                                  : QString());
    const bool hasCommand = !m_command->text().isEmpty();
    m_command->setPlaceholderText(
        hasObjects && !hasCommand ? tr("PowerShell needs a path without , \" * ? or [") : QString());
    m_copy->setEnabled(hasCommand);
    const QString secrets =
        m_secrets == 0 ? QString()
                       : tr("Anyone who has the file can read its %Ln Secret(s).", nullptr, int(m_secrets));
    const QString salvaged = m_plan ? salvagedText(m_plan->completeness) : QString();
    m_warning->setText(QString(salvaged + u' ' + secrets + u' ' + missingText(m_missing)).simplified());
    // The button stays enabled during saving, because disabling it would move the keyboard focus away.
    m_save->setEnabled(hasObjects);
    m_save->setToolTip(plainToolTip(hasObjects ? QString() : tr("No object is checked.")));
}

void ManifestSaveBar::openSaveDialog()
{
    if (m_saving.isActive())
        return;
    QFileDialog *const dialog = newFileDialog(this, tr("Save Manifests"), QFileDialog::AnyFile, m_folder);
    proposeFileName(*dialog, proposedName());
    onSavePathChosen(m_openTabs, *dialog, this,
                     [this, plan = m_plan, ticked = m_ticked, missing = m_missing](const QString &path) {
                         save(path, plan, ticked, missing);
                     });
    dialog->open();
}

void ManifestSaveBar::save(const QString &path, const SharedPlan &plan, const QBitArray &ticked,
                           Missing missing)
{
    const QString shown = QDir::toNativeSeparators(path);
    m_folder = QFileInfo(path).path();
    m_message.showMessage(Severity::Note, tr("Saving %1…").arg(shown));
    const auto write = [path, plan, ticked] {
        const ManifestFile file = manifestFile(*plan, ticked, SecretValues::Shown);
        return std::pair(WholeFile(path, WholeFile::Rights::Owner).writeDurably(file.text), file.objects);
    };
    m_saving = onWorker(this, write, [=, this](const std::pair<Result<void>, qsizetype> &outcome) {
        if (!outcome.first)
            return m_message.showMessage(Severity::Critical,
                                         fileNotWrittenText(shown, outcome.first.error()));
        const QString exposed = driveRightsWarning(path);
        const QString saved =
            exposed.isEmpty()
                ? tr("Saved %Ln object(s) to %1. Only you can read the file.", nullptr, int(outcome.second))
                      .arg(shown)
                : tr("Saved %Ln object(s) to %1. %2", "a file, a warning", int(outcome.second))
                      .arg(shown, exposed);
        // A checked object can still fail to decode while the file is generated. Count it as missing too.
        const QString lacking =
            QString(salvagedText(plan->completeness) + u' ' +
                    missingText({missing.withoutKey, missing.others + ticked.count(true) - outcome.second}))
                .trimmed();
        m_message.showMessage(!lacking.isEmpty() || !exposed.isEmpty() ? Severity::Warning : Severity::Note,
                              QString(saved + u' ' + lacking).trimmed());
        m_savedPath = plan == m_plan && ticked == m_ticked ? shown : QString();
        refresh();
    });
}

} // namespace etcdscope
