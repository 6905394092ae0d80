// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valueproblems.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"

namespace etcdscope {

namespace {

constexpr int validationPause = 120;           // ms after the last keystroke
constexpr qsizetype maxValidatedAtOnce = 4096; // bytes; a larger value is validated on a worker

/// Whether the GUI thread may validate the value: only short plain ASCII without a chosen format. A small
/// compressed value can be huge, and a protobuf schema has to be read from a file.
bool isQuickToValidate(const QByteArray &value, const Encoding &encoding)
{
    const bool isPlainAscii = value.size() <= maxValidatedAtOnce &&
                              std::ranges::none_of(value, [](uchar c) { return c < '\t' || c >= 0x7f; });
    const auto mayBeLongBase64 = [&] {
        return value.size() >= 16 && !value.contains(' ') && !value.contains('"');
    };
    return isPlainAscii && encoding.isAutomatic() && !mayBeLongBase64();
}

} // namespace

ValueProblems::ValueProblems(std::function<Validation()> source, QObject *parent)
    : QObject(parent)
    , m_source(std::move(source))
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(validationPause);
    connect(&m_pause, &QTimer::timeout, this, &ValueProblems::check);
}

void ValueProblems::setKeySpace(KeySpace &keys)
{
    m_keys = &keys;
}

void ValueProblems::setLease(qint64 lease)
{
    if (std::exchange(m_lease, lease) != lease && m_keys &&
        AppCheck{KeyRange::single(m_source().encoding.key)}.mayAffectKnownApp(*m_keys))
        checkSoon();
}

void ValueProblems::revalidateAfterAppKeysChange()
{
    m_hasAppChanged = true;
    if (isCurrent())
        checkSoon();
}

void ValueProblems::checkSoon()
{
    m_judgesEmpty = false;
    m_checkingApps.cancel();
    m_checking.cancel();
    m_pause.start();
}

void ValueProblems::checkNow()
{
    m_judgesEmpty = true;
    check();
}

void ValueProblems::clear()
{
    m_checking.cancel();
    m_reading.cancel();
    m_siblingsFolder.reset();
    m_siblings = {};
    m_result = {};
    m_otherKeys = {};
    m_checkedText.clear();
    m_judgesEmpty = false;
    check();
}

bool ValueProblems::isCurrent() const
{
    return !m_pause.isActive() && !m_checking.isActive() && !m_reading.isActive() &&
           !m_checkingApps.isActive();
}

void ValueProblems::check()
{
    m_pause.stop();
    m_checking.cancel();
    m_checkingApps.cancel();
    Validation input = m_source();
    if (!input.previous && input.value.isEmpty() && !m_judgesEmpty) {
        m_result = {};
        m_otherKeys = {};
        return emit changed();
    }
    // A new key or an edited structured value is compared with other keys in its folder, so read those.
    if (!input.previous || (m_result.syntax != TextSyntax::Plain && *input.previous != input.value))
        readSiblingsOf(input.encoding.key);
    input.siblings = m_siblings;
    const auto take = [this, input](const ValidationResult &result) {
        m_result.syntax = result.syntax;
        const AppCheck apps{KeyRange::single(input.encoding.key)};
        // Run the app definitions' checks. A new key gets them outside known apps too: it may create one.
        if (m_keys && (input.previous ? apps.mayAffectKnownApp(*m_keys) : apps.isWorthRunning(*m_keys))) {
            validateAgainstKnownApps(input,
                                     result); // the old problems stay listed meanwhile, to avoid flicker
        } else {
            m_result = result;
            m_otherKeys = {};
            m_checkedText = input.shownText.value_or(input.value);
        }
        emit changed();
    };
    if (isQuickToValidate(input.value, input.encoding) &&
        isQuickToValidate(input.previous.value_or(QByteArray()), {}))
        return take(validate(input));
    m_checking = onWorker(
        this, [input](const StopToken &stop) { return validate(input, stop); }, take);
    emit changed();
}

void ValueProblems::validateAgainstKnownApps(const Validation &input, const ValidationResult &general)
{
    const QByteArray key = input.encoding.key;
    const QByteArray shown = input.shownText.value_or(input.value);
    // App checks get formatted JSON as shown, so that positions match. Otherwise they get the stored bytes.
    const bool hasPlaces = shown == input.value || (shown.startsWith('{') && input.value.startsWith('{'));
    const SharedChange staged = m_keys->stage().find(key);
    const bool isStaged = staged && staged->write.valueAfter() == input.value;
    const Write write =
        Write::create(key, hasPlaces ? shown : input.value,
                      LeaseChoice::of(isStaged ? entryOf(staged->write).lease.stored() : m_lease));
    m_hasAppChanged = false;
    m_checkingApps =
        AppCheck::of({sharedChange({write})}, isStaged ? m_keys->stage().changes() : StagedChanges())
            .run(*m_keys);
    m_checkingApps.then(this, [=, this, isEdited = input.previous != input.value](Result<AppProblems> apps) {
        m_otherKeys = {};
        for (auto &[other, problems] : *apps) {
            for (qsizetype i = 0; other == key && !hasPlaces && i < problems.size(); ++i) {
                problems[i].line = 0;
                problems[i].fix.reset();
            }
            if (other != key && isEdited && !isStaged)
                m_otherKeys.add(other, problems);
        }
        m_result.problems = takeProblems(*apps, key, general.problems);
        if (!isEdited)
            m_result.problems.removeIf(
                [](const Problem &one) { return one.app.cause == AppFinding::Cause::Warning; });
        m_checkedText = shown;
        emit changed();
        if (m_hasAppChanged)
            revalidateAfterAppKeysChange();
    });
}

void ValueProblems::readSiblingsOf(const QByteArray &key)
{
    if (!m_keys || key.isEmpty())
        return;
    const QByteArray folder = key.left(directorySize(key, m_keys->index().separator()));
    if (std::exchange(m_siblingsFolder, folder) == folder)
        return;
    m_siblings = {};
    m_reading = readSiblings(*m_keys, key);
    m_reading.then(this, [this](const Result<Siblings> &read) {
        m_siblings = read ? *read : Siblings();
        if (!m_pause.isActive())
            check();
    });
}

} // namespace etcdscope
