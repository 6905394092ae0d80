// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/unsavededits.h"

#include "core/base/async/background.h"
#include "core/base/printable.h"
#include "core/connections/session/session.h"
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"

#include <QAbstractButton>
#include <QMenu>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

constexpr qsizetype maxListedEdits = 25;
constexpr int maxEditNameWidth = 600;

struct EditToStage
{
    Draft draft;
    QByteArray replaced; // the value that the edit replaces: the staged one, or else the stored one
    Encoding encoding;
};

} // namespace

UnsavedEdits::UnsavedEdits(SessionView &view, QAbstractButton &button, ActionRegistry &registry)
    : QObject(&view)
    , m_view(view)
    , m_button(button)
    , m_stageAll(registry.add(&view, {.id = "session.stageAll",
                                      .text = tr("Stage All"),
                                      .group = tr("Keys"),
                                      .section = MenuSection::StageAll}))
{
    connect(&button, &QAbstractButton::clicked, this, &UnsavedEdits::showList);
    connect(m_stageAll, &QAction::triggered, this, [this] {
        for (Link *const link : m_view.session().links())
            stageAll(link->keys());
    });
}

void UnsavedEdits::updateActions()
{
    const auto hasEdits = [](Link *link) { return link->keys().drafts().size() > 0; };
    ActionRegistry::setUnavailableIf(m_stageAll, {{std::ranges::none_of(m_view.session().links(), hasEdits),
                                                   tr("No key has an unsaved edit.")}});
}

void UnsavedEdits::showList()
{
    auto *const menu = new QMenu(&m_view);
    menu->setObjectName(QStringLiteral("status.unsavedList"));
    menu->setAccessibleName(tr("Unsaved edits"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const std::vector<Link *> links = m_view.session().links();
    for (Link *const link : links) {
        QStringList names;
        const auto add = [&](const QString &name, const QByteArray &key) {
            QString text = elideApart(name, names, menu->fontMetrics(), maxEditNameWidth);
            text.replace(u'&', QLatin1String("&&"));
            if (links.size() > 1 && link->api() == Api::V2)
                text += QLatin1String("\tv2");
            menu->addAction(text, this, [this, key, api = link->api()] { emit editChosen(ToKey{key, api}); });
        };
        const DraftStore &drafts = link->keys().drafts();
        QByteArrayList keys = drafts.keys();
        std::sort(keys.begin(), keys.end());
        for (qsizetype i = 0; i < std::min(keys.size(), maxListedEdits); ++i)
            names += listedName(keys[i]);
        for (qsizetype i = 0; i < names.size(); ++i)
            add(names[i], keys[i]);
        if (keys.size() > maxListedEdits)
            menu->addAction(tr("%Ln more", nullptr, int(keys.size() - maxListedEdits)))->setEnabled(false);
        if (!drafts.newKey().isEmpty())
            add(tr("New key: %1").arg(drafts.newKey().name), {});
    }
    menu->addSeparator();
    menu->addAction(m_stageAll);
    const QSize size = menu->sizeHint();
    menu->popup(m_button.mapToGlobal(QPoint(m_button.width() - size.width(), -size.height())));
}

/// Stages all unsaved edits, except those for which the Stage command would refuse or ask a question.
void UnsavedEdits::stageAll(KeySpace &keys)
{
    std::vector<EditToStage> edits;
    const QByteArrayList names = keys.drafts().keys();
    for (const QByteArray &key : names) {
        keys.drafts().collect(key);
        const Draft *const draft = keys.drafts().find(key);
        const SharedChange staged = keys.stage().find(key);
        const auto row = keys.index().find(key);
        if (draft && row && !keys.index().row(*row).isGoing &&
            keys.index().row(*row).modRevision > draft->base.modRevision)
            continue; // the key has changed in etcd, so the user must resolve the conflict first
        if (draft && valueProblem(keys.store().features(), draft->value).isEmpty())
            edits.push_back({*draft,
                             (staged ? staged->write.valueAfter() : std::nullopt).value_or(draft->base.value),
                             keys.preferences().rules().ruleOf(key).encoding});
    }
    const auto withoutErrors = [edits]() mutable {
        std::erase_if(edits, [](const EditToStage &edit) {
            return damageOf(edit.replaced, edit.draft.value, edit.encoding).has_value();
        });
        return edits;
    };
    inBackground(this, withoutErrors, [this, &keys](const std::vector<EditToStage> &valid) {
        QByteArrayList unchanged;
        for (const EditToStage &edit : valid) {
            const Draft *const now = keys.drafts().find(edit.draft.key);
            if (now && now->value == edit.draft.value && !now->unencodedText &&
                !keys.writer().isWriting(now->key))
                unchanged += now->key;
        }
        if (const qsizetype staged = unchanged.size() - keys.pending().stageEdits(unchanged).size();
            staged > 0)
            emit statusReported(tr("Staged %Ln edit(s).", nullptr, int(staged)));
        if (const QByteArrayList left = keys.drafts().keys(); !left.isEmpty())
            m_view.showInformation(
                tr("%Ln edit(s) not staged. Open %1 to see why.", nullptr, int(left.size()))
                    .arg(printable(left.first())));
    });
}

} // namespace etcdscope
