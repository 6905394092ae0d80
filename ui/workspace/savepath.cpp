// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/savepath.h"

#include "core/connections/session/session.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/datadir/savetext.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/sheets/question.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <utility>

namespace etcdscope {

namespace {

struct SavePathText
{
    Q_DECLARE_TR_FUNCTIONS(SavePath)
};

QFileDialog &namedFileDialog(QWidget *parent, const QString &title, QFileDialog::FileMode mode)
{
    QFileDialog *const dialog = newFileDialog(parent, title, mode);
    dialog->setObjectName(QStringLiteral("fileDialog"));
    return *dialog;
}

void askToReplace(QWidget &window, const QString &path, const std::function<void()> &replace)
{
    ask(window, {.name = "savePath.question",
                 .title = SavePathText::tr("%1 already exists.").arg(QDir::toNativeSeparators(path)),
                 .answers = {{SavePathText::tr("Replace"), "savePath.replace", replace}}});
}

} // namespace

QString savePathRefusal(const OpenTabs &openTabs, const QString &path)
{
    for (const Session *const session : openTabs.sessions()) {
        const SnapshotInfo *const file = session->snapshot();
        if (QString refusal = file ? recoveredFilesRefusal(file->facts(), path) : QString();
            !refusal.isEmpty())
            return refusal;
    }
    return {};
}

void proposeFileName(QFileDialog &dialog, const QString &name)
{
    dialog.selectFile(name);
#ifdef Q_OS_WIN // Windows needs an extension to open a file
    dialog.setDefaultSuffix(QFileInfo(name).suffix());
#endif
}

void onFileNameChosen(QFileDialog &dialog, QObject *context, std::function<void(const QString &path)> chosen)
{
    // Add the default suffix here. Qt would add it only after the native dialog has checked whether the name
    // without the suffix exists, so a file could be overwritten without a question.
    const QString ending = dialog.defaultSuffix();
    dialog.setDefaultSuffix({});
    QObject::connect(
        &dialog, &QFileDialog::fileSelected, context,
        [&dialog, context, ending, chosen = std::move(chosen)](const QString &typed) {
            if (ending.isEmpty() || QFileInfo(typed).fileName().contains(u'.') || QFileInfo::exists(typed))
                return chosen(typed);
            const QString path = typed + u'.' + ending;
            if (!QFileInfo::exists(path))
                return chosen(path);
            askToReplace(*dialog.parentWidget()->window(), path, [chosen, path, alive = QPointer(context)] {
                if (alive)
                    chosen(path);
            });
        });
}

void onSavePathChosen(OpenTabs &openTabs, QFileDialog &dialog, QObject *context,
                      std::function<void(const QString &path)> chosen)
{
    onFileNameChosen(dialog, context, [&openTabs, chosen = std::move(chosen)](const QString &path) {
        if (const QString refusal = savePathRefusal(openTabs, path); refusal.isEmpty())
            chosen(path);
        else
            emit openTabs.problemFound(refusal);
    });
}

void askForFile(OpenTabs &openTabs, QWidget *parent, const QString &title, const QString &suggestedName,
                const std::function<void(const QString &path)> &chosen)
{
    QFileDialog &dialog = namedFileDialog(parent, title, QFileDialog::AnyFile);
    proposeFileName(dialog, suggestedName);
    onSavePathChosen(openTabs, dialog, parent, chosen);
    dialog.open();
}

void askForValueFile(OpenTabs &openTabs, QWidget *parent, const QString &title, const QString &suggestedName,
                     const std::function<void(const QString &path)> &chosen)
{
    QFileDialog &dialog = namedFileDialog(
        parent, title, suggestedName.isEmpty() ? QFileDialog::ExistingFile : QFileDialog::AnyFile);
    if (suggestedName.isEmpty()) {
        QObject::connect(&dialog, &QFileDialog::fileSelected, parent, chosen);
    } else {
        dialog.selectFile(suggestedName);
        onSavePathChosen(openTabs, dialog, parent, chosen);
    }
    dialog.open();
}

} // namespace etcdscope
