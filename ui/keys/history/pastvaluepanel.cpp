// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/pastvaluepanel.h"

#include "core/values/preferences/preferences.h"
#include "ui/edit/values/diff/valuechangeview.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/history/pasttree.h"
#include "ui/keys/tables/apppanel.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/workspace/pageframe.h"

#include <QBoxLayout>

#include <optional>
#include <utility>

namespace etcdscope {

PastValuePanel::PastValuePanel(KeySpace &present, QWidget *parent)
    : QWidget(parent)
    , m_present(present)
    , m_view(new ValueChangeView(QStringLiteral("past"), this))
{
    m_view->setValueIsBefore();
    framePage(*this, {.content = m_view});
}

void PastValuePanel::setTree(PastTree *tree)
{
    delete std::exchange(m_app, nullptr);
    m_view->show();
    m_tree = tree;
    showKey(m_key);
    if (!tree)
        return;
    KeyBrowser *const browser = &tree->browser();
    connect(browser, &KeyBrowser::targetChanged, this, [this](const KeyTarget &target) {
        showKey(target.isKey() ? target.bytes : QByteArray());
        if (target.isDirectory())
            showFolder(target.bytes);
    });
    connect(browser, &KeyBrowser::keyActivated, this, &PastValuePanel::showKey);
    connect(browser, &KeyBrowser::keyTyped, this, [this, browser](const QByteArray &key) {
        if (m_tree->keys().index().find(key) ||
            !browser->openFolder(directoryNamed(key, m_present.index().separator()))) {
            browser->reveal(key);
            showKey(key);
        }
        browser->focusList();
    });
}

void PastValuePanel::showFolder(const QByteArray &folder)
{
    if (!m_app) {
        m_app = new AppPanel(m_tree->keys(), true, this);
        static_cast<QBoxLayout *>(layout())->addWidget(m_app, 1);
        connect(m_app, &AppPanel::titleChanged, this, [this] {
            m_view->setVisible(m_app->title().isEmpty());
            m_app->setVisible(m_view->isHidden());
        });
        connect(m_app, &AppPanel::folderRequested, &m_tree->browser(), &KeyBrowser::openFolder);
        connect(m_app, &AppPanel::keyRequested, &m_tree->browser(), &KeyBrowser::reveal);
    }
    m_app->open(folder);
}

void PastValuePanel::showKey(const QByteArray &key)
{
    if (m_app)
        m_app->open({});
    m_key = key;
    m_readingThen.cancel();
    m_readingNow.cancel();
    m_view->showNothing(key.isEmpty() ? tr("No key selected") : QString());
    if (key.isEmpty() || !m_tree)
        return;
    m_readingThen = m_tree->keys().store().get(key);
    m_readingNow = m_present.store().get(key);
    m_readingThen.then(this, [this](const Result<ReadResult> &then) {
        if (!then || !then->entry)
            return m_view->showNothing(shortName(m_key),
                                       then ? tr("This key did not exist then.") : errorText(then.error()));
        m_readingNow.then(this, [this, before = then->entry->value](const Result<ReadResult> &now) {
            const std::optional<QByteArray> after = !now         ? std::optional(before)
                                                    : now->entry ? std::optional(now->entry->value)
                                                                 : std::nullopt;
            const QString title = !now              ? tr("%1 · past value")
                                  : !after          ? tr("%1 · deleted since")
                                  : after == before ? tr("%1 · same value as now")
                                                    : tr("%1 · then → now");
            m_view->present(title.arg(shortName(m_key)), before, after,
                            m_present.preferences().rules().ruleOf(m_key).encoding);
        });
    });
}

} // namespace etcdscope
