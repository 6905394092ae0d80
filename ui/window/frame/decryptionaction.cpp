// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/decryptionaction.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/encryptionchooser.h"
#include "ui/text/encryptiontext.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr char encryptionTopic[] = "encryption";

/// The Preferences that hold the encryption file: the v3 link's, else the first link's. Null before opening.
Preferences *preferencesToDecrypt(const Session &session)
{
    Link *const ofV3 = session.linkOf(Api::V3);
    Link *const link = ofV3 ? ofV3 : session.firstLink();
    return link != nullptr ? &link->keys().preferences() : nullptr;
}

} // namespace

DecryptionAction::DecryptionAction(SessionView &view, ActionRegistry &actions)
    : QObject(&view)
    , m_view(view)
    , m_action(actions.add(&view, {.id = "session.decrypt",
                                   .text = tr("&Decrypt Kubernetes Objects…"),
                                   .group = SessionView::tr("Session"),
                                   .section = MenuSection::Kubernetes}))
    , m_stop(actions.add(&view, {.id = "session.endDecryption",
                                 .text = tr("Stop Decrypting"),
                                 .group = SessionView::tr("Session"),
                                 .section = MenuSection::Kubernetes}))
{
    ActionRegistry::setUnavailable(m_stop, tr("No EncryptionConfiguration is selected."));
    connect(m_stop, &QAction::triggered, this, [this] {
        if (Preferences *const preferences = preferencesToDecrypt(m_view.session()))
            preferences->chooseEncryptionFile({});
    });
    connect(m_action, &QAction::triggered, this, [this] {
        m_saysSuccess = true;
        if (Preferences *const preferences = preferencesToDecrypt(m_view.session()))
            askForEncryptionFile(*preferences, m_view);
    });
    connect(&view.session(), &Session::opened, this, &DecryptionAction::watchEncryptionPreferences);
    connect(&view.session(), &Session::linkAdded, this, &DecryptionAction::watchEncryptionPreferences);
    connect(&actions, &ActionRegistry::aboutToBeListed, this, &DecryptionAction::updateApplicability);
    watchEncryptionPreferences();
    updateApplicability();
}

void DecryptionAction::updateApplicability()
{
    // apiServerPrefixes() starts a search on its first call, so do not call it before the Keys page exists.
    Link *const link = m_view.workspace("keys") ? m_view.session().linkOf(Api::V3) : nullptr;
    const bool hasObjects = link && !m_view.observers().apiServerPrefixes(link->keys()).prefixes().isEmpty();
    for (QAction *const action : {m_action, m_stop})
        ActionRegistry::setApplicable(action, hasObjects || m_stop->isEnabled());
}

bool DecryptionAction::useFile(const QString &path)
{
    Preferences *const preferences = preferencesToDecrypt(m_view.session());
    if (preferences == nullptr)
        return false;
    m_saysSuccess = true;
    preferences->chooseEncryptionFile(path);
    return true;
}

void DecryptionAction::watchEncryptionPreferences()
{
    const std::vector<Link *> links = m_view.session().links();
    ActionRegistry::setUnavailable(m_action, links.empty() ? tr("The cluster is not open yet.") : QString());
    for (Link *const link : links) {
        Preferences &preferences = link->keys().preferences();
        preferences.disconnect(this);
        connect(&preferences, &Preferences::encryptionFileChanged, this,
                [this, &preferences] { showEncryptionFileStatus(preferences); });
    }
}

void DecryptionAction::showEncryptionFileStatus(Preferences &preferences)
{
    const Preferences::EncryptionFile &file = preferences.encryptionFile();
    ActionRegistry::setUnavailableIf(m_stop,
                                     {{file.path.isEmpty(), tr("No EncryptionConfiguration is selected.")}});
    m_view.messages().dismiss(encryptionTopic);
    if (!file.attempt.isEmpty() && !file.error)
        return; // the file is still being read
    const bool saysSuccess = std::exchange(m_saysSuccess, false);
    const MessageStack::Button stop{.text = tr("Stop Decrypting"),
                                    .objectName = QStringLiteral("session.stopDecrypting"),
                                    .clicked = [&preferences] { preferences.chooseEncryptionFile({}); }};
    if (file.error) {
        std::vector<MessageStack::Button> buttons{{.text = EncryptionText::chooseFileLabel(),
                                                   .objectName = QStringLiteral("session.chooseEncryption"),
                                                   .clicked = [this] { m_action->trigger(); }}};
        if (file.attempt == file.path) // the saved file itself is bad, so offer Stop Decrypting
            buttons.push_back(stop);
        m_view.messages().show(encryptionTopic, {.severity = Severity::Warning,
                                                 .text = EncryptionText::fileError(file.attempt, *file.error),
                                                 .buttons = buttons});
    } else if (saysSuccess && !file.path.isEmpty()) {
        const auto keys = preferences.rules().encryptionKeys();
        const auto count =
            std::ranges::count_if(keys ? keys->names() : QList<EncryptedBy>(),
                                  [](const EncryptedBy &name) { return name.provider != "kms"; });
        m_view.messages().show(
            encryptionTopic,
            {.text = tr("Decrypting with the %Ln key(s) in %1. Keys stay in memory until this tab is closed.",
                        nullptr, int(count))
                         .arg(QFileInfo(file.path).fileName()),
             .buttons = {stop}});
    }
}

} // namespace etcdscope
