// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keycreation.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/secrets/keptmasks.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/messagebar.h"

#include <QPushButton>

namespace etcdscope {

KeyCreation::KeyCreation(KeySpace &keys, const StoreFeatures &features, MessageBar &message, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_features(features)
    , m_message(message)
{
}

void KeyCreation::start(const Request &request, const Consent &consent)
{
    m_kind = request.kind;
    m_typedLease = request.typedLease;
    m_keys.pending().copyMasks({}, request.key);
    const quint64 run = startRun(request, consent);
    m_message.dismiss();
    m_outcome = m_keys.writer().outcomeOf(run);
    m_outcome.then(this, [this](const Result<WriteOutcome> &result) {
        if (result)
            finish(*result);
    });
    emit writingChanged();
}

quint64 KeyCreation::startRun(const Request &request, const Consent &consent)
{
    KeyWriter &writer = m_keys.writer();
    if (request.kind == Kind::KeyInOrder)
        return writer.createInOrder(request.key, request.value, request.timeToLive, consent);
    if (request.kind == Kind::Directory)
        return writer.start(Write::makeDirectory(request.key, request.timeToLive), consent);
    if (request.kind == Kind::UnreadKey)
        return writer.start(Write::writeUnread(request.key, request.value, request.lease, request.timeToLive),
                            consent);
    return writer.start(Write::create(request.key, request.value, request.lease, request.timeToLive),
                        consent);
}

void KeyCreation::finish(const WriteOutcome &outcome)
{
    m_outcome.cancel();
    emit writingChanged();
    switch (outcome.kind) {
    case WriteOutcome::Kind::Done:
        m_keys.pending().copyMasks({}, outcome.key); // the name of an in-order key is known only now
        m_keys.drafts().masks()->release(outcome.key);
        emit created(outcome.key, outcome.position);
        break;
    case WriteOutcome::Kind::Conflict:
        showConflict(outcome);
        break;
    case WriteOutcome::Kind::Failed:
        showFailure(outcome.error.value_or(Error()));
        break;
    case WriteOutcome::Kind::Unknown:
        showUnknown(outcome);
        break;
    }
}

void KeyCreation::showConflict(const WriteOutcome &outcome)
{
    m_message.showMessage(
        Severity::Warning,
        outcome.theirs ? tr("Nothing was written: this key already exists, at %1. Your text is kept.")
                             .arg(positionText(m_features, outcome.theirs->modRevision))
        : m_kind == Kind::Directory
            ? tr("A key with this name already exists.")
            : tr("Nothing was written: another client created and deleted this key. Your text is kept."));
    if (outcome.theirs)
        connect(m_message.addButton(tr("Open Existing Key"), QStringLiteral("openExistingButton")),
                &QPushButton::clicked, this, [this, key = outcome.key] { emit openRequested(key); });
}

void KeyCreation::showFailure(const Error &error)
{
    if (error.kind == ErrorKind::NotFound && !m_typedLease.isEmpty())
        return m_message.showMessage(
            Severity::Critical,
            tr("Nothing was written: lease %1 does not exist. Enter a TTL instead.").arg(m_typedLease));
    const bool mayBeUnread = error.kind == ErrorKind::PermissionDenied && m_kind == Kind::Key;
    if (!mayBeUnread) {
        m_message.showMessage(severityOf(error), notWrittenText(error));
        return;
    }
    m_message.showMessage(Severity::Warning,
                          tr("Nothing was written: this user may not read the key. Writing without checking "
                             "overwrites any existing value."),
                          error.toString());
    connect(m_message.addButton(tr("Write Without Checking"), QStringLiteral("writeUnreadButton")),
            &QPushButton::clicked, this, &KeyCreation::unreadWriteRequested);
}

void KeyCreation::showUnknown(const WriteOutcome &outcome)
{
    const QString details = outcome.error.value_or(Error()).toString();
    if (m_kind == Kind::UnreadKey) {
        m_message.showMessage(Severity::Warning,
                              tr("The cluster did not answer, so the value may or may not be saved. This "
                                 "user may not read the key to check."),
                              details);
        return;
    }
    if (m_kind != Kind::KeyInOrder) {
        m_message.showMessage(Severity::Warning,
                              tr("The cluster did not answer, so the key may exist now. Retrying is safe: "
                                 "an existing key is never overwritten."),
                              details);
        return;
    }
    if (!outcome.theirs) {
        m_message.showMessage(
            Severity::Warning,
            tr("The cluster did not answer. No key with this value exists yet, but a retry may create two."),
            details);
        return;
    }
    m_message.showMessage(Severity::Warning,
                          tr("The cluster did not answer, but “%1” now has this value and is probably "
                             "yours. A retry creates another key.")
                              .arg(printable(outcome.theirs->key)),
                          details);
    connect(m_message.addButton(tr("Open Key"), QStringLiteral("openExistingButton")), &QPushButton::clicked,
            this, [this, key = outcome.theirs->key] { emit openRequested(key); });
}

} // namespace etcdscope
