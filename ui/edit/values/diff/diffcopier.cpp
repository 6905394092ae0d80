// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/diff/diffcopier.h"

#include "core/base/async/onworker.h"
#include "core/transfer/sourcediff.h"
#include "core/values/content/secrets/secretrules.h"
#include "ui/edit/values/exittext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/commandoffer.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QToolButton>

namespace etcdscope {

namespace {

struct CopiedDiff
{
    QString text;
    int keys = 0;
    bool isMasked = false;
    ValueExit exit;
};

CopiedDiff copiedDiffOf(const std::vector<ComparedValues> &keys, bool reveals)
{
    CopiedDiff copied;
    for (const auto &[values, encodings] : keys) {
        if (values[0] == values[1])
            continue;
        ValuePair pair{{values[0].value_or(QByteArray()), values[1].value_or(QByteArray())}, encodings};
        for (Encoding &encoding : pair.encodings)
            encoding.secrets = std::make_shared<const SecretRules>(
                encoding.secrets ? encoding.secrets->patterns() : SecretPatterns(), reveals,
                encoding.secrets ? encoding.secrets->keptMasks() : nullptr);
        for (size_t side = 0; reveals && side < values.size(); ++side)
            copied.exit.countIfSecret(pair.values[side], pair.encodings[side]);
        const UnifiedDiff diff = UnifiedDiff::patchOf(pair, values[0] && values[1]);
        copied.text +=
            QString::fromUtf8(unifiedText(diff, values[0] ? encodings[0].key : QByteArray(),
                                          values[1] ? encodings[1].key : QByteArray(), KeyNames::ForPatch));
        copied.isMasked = copied.isMasked || diff.isMasked;
        ++copied.keys;
    }
    return copied;
}

} // namespace

DiffCopier::DiffCopier(QWidget *parent)
    : QObject(parent)
    , m_owner(parent)
{
}

QAction *DiffCopier::addCopyActionsTo(const QWidgetList &widgets,
                                      const std::function<ComparedValues()> &shown)
{
    auto *const copier = new DiffCopier(widgets.first());
    const auto add = [&](const QString &text, const char *name, Secrets secrets, const QKeySequence &keys) {
        auto *const action = new QAction(text, copier);
        action->setObjectName(QLatin1String(name));
        action->setShortcut(keys);
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        connect(action, &QAction::triggered, copier, [=] { copier->copy({shown()}, secrets); });
        for (QWidget *const widget : widgets)
            widget->addAction(action);
        return action;
    };
    QAction *const masked =
        add(tr("Copy &Diff"), "copyDiff", Secrets::Masked, Qt::CTRL | Qt::SHIFT | Qt::Key_C);
    add(tr("Copy Diff with &Secrets"), "copyDiffWithSecrets", Secrets::Clear, {});
    for (QWidget *const widget : widgets)
        offerCommand({SharedCommand::CopyDiff, widget, masked});
    return masked;
}

QToolButton *DiffCopier::newButton(const QString &name, QWidget *parent)
{
    auto *const button = new QToolButton(parent);
    button->setObjectName(name + QLatin1String("CopyDiff"));
    button->setText(tr("Copy Diff"));
    button->setToolTip(tr("Copies a unified diff, with secrets masked."));
    button->setIcon(glyphIcon(Glyph::Copy));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    return button;
}

void DiffCopier::copy(std::vector<ComparedValues> keys, Secrets secrets, const QStringList &remarks)
{
    m_comparing = onWorker(
        this, [keys = std::move(keys), secrets] { return copiedDiffOf(keys, secrets == Secrets::Clear); },
        [this, remarks](CopiedDiff copied) {
            if (!remarks.isEmpty())
                copied.text.prepend(QLatin1String("# ") + remarks.join(QLatin1String("\n# ")) + u'\n');
            if (copied.keys == 0 && !remarks.isEmpty())
                return Workspace::say(m_owner, copyValues(copied.text, copied.exit,
                                                          tr("Copied the list of keys, without a diff")));
            if (copied.keys == 0)
                return Workspace::say(m_owner, tr("Nothing was copied: there is no difference"));
            const QString note = copied.isMasked ? tr("Copied the diff of %Ln key(s), with secrets masked",
                                                      nullptr, copied.keys)
                                                 : tr("Copied the diff of %Ln key(s)", nullptr, copied.keys);
            Workspace::say(m_owner, copyValues(copied.text, copied.exit, note));
        });
}

} // namespace etcdscope
