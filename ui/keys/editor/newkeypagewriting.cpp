// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/newkeypage.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/secrets/keptmasks.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"

#include <QLineEdit>
#include <QPushButton>

namespace etcdscope {

/// Asks for a name if nobody has chosen the one in the form, and returns whether it did. The message offers
/// to repeat `action` with that name. The server names an in-order key, and a typed table suggests a whole
/// key.
bool NewKeyPage::refusesPrefilledName(QPushButton *action)
{
    if (m_prefilled.isEmpty() || name() != m_prefilled || make() == Make::KeyInOrder ||
        (m_table && !isEmpty()))
        return false;
    m_message->showMessage(Severity::Warning,
                           tr("Enter a name first. “%1” was only prefilled.").arg(m_key->text().left(200)));
    connect(m_message->addButton(tr("Use This Name"), QStringLiteral("newKeyUsePrefilled")),
            &QPushButton::clicked, this, [this, action] {
                m_message->dismiss();
                m_prefilled.clear();
                action == m_create ? create(false) : action->click();
            });
    focusKey();
    return true;
}

/// Only a click on "Create Anyway" writes a value with problems.
void NewKeyPage::create(bool isClicked)
{
    if (!m_create->isEnabled() || refusesPrefilledName(m_create))
        return;
    m_value->flush();
    if (make() == Make::Directory || (isClicked && hasProblems() && m_value->problems().isCurrent()))
        return write();
    m_createsWhenChecked = true;
    m_value->problems().checkNow();
}

void NewKeyPage::write()
{
    if (!m_create->isEnabled())
        return;
    m_isUnread = false;
    m_pending.copyMasks({}, typedWrite().key);
    await(make() == Make::KeyInOrder
              ? m_writer.createInOrder(typedWrite().key, m_value->value(), timeToLive(), consent())
              : m_writer.start(typedWrite(), consent()));
}

void NewKeyPage::stage()
{
    if (refusesPrefilledName(m_stageButton))
        return;
    Write typed = typedWrite();
    typed.isTyped = true;
    m_pending.copyMasks({}, typed.key);
    if (m_table) {
        m_value->setEditable(false); // what is typed meanwhile would be cleared
        if (m_stager.editsUnderWay() == 0)
            m_stager.stage({RowStager::Edit::Kind::Create, *m_table, {{typed.key, typed.value}}});
        return;
    }
    if (m_pending.hasValue(typed.key) || m_pending.add({sharedChange({typed})}) > 0)
        return m_message->showMessage(
            Severity::Warning,
            tr("This key already has a staged change or an unsaved edit. Your text is kept."));
    clear();
    typed.isDirectory() ? emit cancelled() : emit openRequested(typed.key);
}

void NewKeyPage::writeUnread()
{
    if (!m_create->isEnabled())
        return;
    m_isUnread = true;
    m_pending.copyMasks({}, typedWrite().key);
    await(m_writer.start(Write::writeUnread(readTypedKey(name()).bytes, m_value->value(),
                                            lease().value_or(LeaseChoice::detach()), timeToLive()),
                         consent()));
}

void NewKeyPage::await(quint64 run)
{
    m_message->dismiss();
    m_creating = m_writer.outcomeOf(run);
    m_creating.then(this, [this](const Result<WriteOutcome> &result) {
        if (result)
            finished(*result);
    });
    m_value->setEditable(false);
    check();
}

void NewKeyPage::finished(const WriteOutcome &outcome)
{
    m_creating.cancel();
    m_value->setEditable(true);
    check();
    switch (outcome.kind) {
    case WriteOutcome::Kind::Done:
        m_discarded = {};
        m_pending.copyMasks({}, outcome.key); // the name of an in-order key is known only now
        m_drafts.masks()->release(outcome.key);
        clear();
        emit created(outcome.key, outcome.position);
        return;
    case WriteOutcome::Kind::Conflict:
        m_message->showMessage(
            Severity::Warning,
            outcome.theirs ? tr("Nothing was written: this key already exists, at %1. Your text is kept.")
                                 .arg(positionText(m_features, outcome.theirs->modRevision))
            : make() == Make::Directory
                ? tr("A key with this name already exists.")
                : tr("Nothing was written: another client created and deleted this key. Your text is kept."));
        if (outcome.theirs)
            connect(m_message->addButton(tr("Open Existing Key"), QStringLiteral("openExistingButton")),
                    &QPushButton::clicked, this, [this, key = outcome.key] { emit openRequested(key); });
        break;
    case WriteOutcome::Kind::Failed:
        failed(outcome.error.value_or(Error()));
        break;
    case WriteOutcome::Kind::Unknown:
        unknown(outcome);
        break;
    }
}

void NewKeyPage::failed(const Error &error)
{
    if (error.kind == ErrorKind::NotFound && !m_lease->text().trimmed().isEmpty())
        return m_message->showMessage(Severity::Critical,
                                      tr("Nothing was written: lease %1 does not exist. Enter a TTL instead.")
                                          .arg(m_lease->text().trimmed()));
    const bool mayBeUnread = error.kind == ErrorKind::PermissionDenied && make() == Make::Key && !m_isUnread;
    if (!mayBeUnread) {
        m_message->showMessage(severityOf(error), notWrittenText(error));
        return;
    }
    m_message->showMessage(Severity::Warning,
                           tr("Nothing was written: this user may not read the key. Writing without checking "
                              "overwrites any existing value."),
                           error.toString());
    connect(m_message->addButton(tr("Write Without Checking"), QStringLiteral("writeUnreadButton")),
            &QPushButton::clicked, this, &NewKeyPage::writeUnread);
}

void NewKeyPage::unknown(const WriteOutcome &outcome)
{
    const QString details = outcome.error.value_or(Error()).toString();
    if (m_isUnread) {
        m_message->showMessage(Severity::Warning,
                               tr("The cluster did not answer, so the value may or may not be saved. This "
                                  "user may not read the key to check."),
                               details);
        return;
    }
    if (make() != Make::KeyInOrder) {
        m_message->showMessage(Severity::Warning,
                               tr("The cluster did not answer, so the key may exist now. Retrying is safe: "
                                  "an existing key is never overwritten."),
                               details);
        return;
    }
    if (!outcome.theirs) {
        m_message->showMessage(
            Severity::Warning,
            tr("The cluster did not answer. No key with this value exists yet, but a retry may create two."),
            details);
        return;
    }
    m_message->showMessage(Severity::Warning,
                           tr("The cluster did not answer, but “%1” now has this value and is probably "
                              "yours. A retry creates another key.")
                               .arg(printable(outcome.theirs->key)),
                           details);
    connect(m_message->addButton(tr("Open Key"), QStringLiteral("openExistingButton")), &QPushButton::clicked,
            this, [this, key = outcome.theirs->key] { emit openRequested(key); });
}

} // namespace etcdscope
