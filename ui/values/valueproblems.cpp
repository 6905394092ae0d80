// SPDX-License-Identifier: Apache-2.0
#include "ui/values/valueproblems.h"

#include "core/base/onworker.h"
#include "core/edit/guard/writevalidation.h"
#include "core/edit/keyspace.h"

namespace etcdscope {

namespace {

constexpr int validationPause = 120;           // ms
constexpr qsizetype maxValidatedAtOnce = 4096; // bytes

/// A small compressed value can be huge, and a schema has to be read from its file.
bool isQuickToValidate(const QByteArray &value, const Encoding &encoding)
{
    const bool isPlainAscii = value.size() <= maxValidatedAtOnce &&
                              std::ranges::none_of(value, [](uchar c) { return c < '\t' || c >= 0x7f; });
    return isPlainAscii && encoding.isAutomatic() &&
           (value.size() < 16 || value.contains(' ') || value.contains('"'));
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

void ValueProblems::checkSoon()
{
    m_judgesEmpty = false;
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
    m_checkedText.clear();
    m_judgesEmpty = false;
    check();
}

bool ValueProblems::isCurrent() const
{
    return !m_pause.isActive() && !m_checking.isActive() && !m_reading.isActive();
}

void ValueProblems::check()
{
    m_pause.stop();
    m_checking.cancel();
    Validation input = m_source();
    if (!input.previous && input.value.isEmpty() && !m_judgesEmpty) {
        m_result = {};
        return emit changed();
    }
    // An edit of plain text is only compared with its previous value.
    if (!input.previous || (m_result.syntax != TextSyntax::Plain && *input.previous != input.value))
        readSiblingsOf(input.encoding.key);
    input.siblings = m_siblings;
    const auto take = [this, text = input.shownText.value_or(input.value)](const ValidationResult &result) {
        m_result = result;
        m_checkedText = text;
        emit changed();
    };
    if (isQuickToValidate(input.value, input.encoding) &&
        isQuickToValidate(input.previous.value_or(QByteArray()), {}))
        return take(validate(input));
    m_checking = onWorker(
        this, [input] { return validate(input); }, take);
    emit changed();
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
