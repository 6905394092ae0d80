// SPDX-License-Identifier: Apache-2.0
#include "ui/values/valueanalysis.h"

#include "core/base/background.h"
#include "core/values/proposedencoding.h"
#include "ui/values/valuereader.h"

#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

/// "json" or "yaml" if the user's choice, the key's extension or the start of the text says so; else empty.
QByteArray intendedFormat(const QByteArray &value, const Encoding &chosen, const Encoding &found)
{
    if (chosen.isBare("json") || chosen.isBare("yaml"))
        return chosen.format;
    if (!chosen.isAutomatic() || !found.isBare("text"))
        return {};
    if (chosen.key.endsWith(".yaml") || chosen.key.endsWith(".yml"))
        return "yaml";
    const QByteArray start = value.left(256).simplified().replace(' ', "");
    return chosen.key.endsWith(".json") || start.startsWith("{\"") || start.startsWith("[{\"") ? "json" : "";
}

std::optional<DecodingError> syntaxErrorOf(const QByteArray &value, const Encoding &chosen,
                                           const Encoding &found)
{
    const QByteArray format = intendedFormat(value, chosen, found);
    if (format.isEmpty() || value.isEmpty())
        return std::nullopt;
    const std::optional<DecodingError> error = decodeValue(value, {format}, {.needsTree = false}).error;
    if (!error || error->line == 0 || error->problem == DecodingProblem::TooLarge)
        return std::nullopt;
    const bool isJsonLines =
        error->problem == DecodingProblem::TrailingContent && value.mid(error->offset, 1) == "{";
    return isJsonLines ? std::nullopt : error;
}

} // namespace

void ValueAnalysis::forget()
{
    m_encoding = {};
    m_damage.reset();
    m_syntaxError.reset();
    m_proposal.reset();
}

void ValueAnalysis::look(const QByteArray &value, const QByteArray &saved, const Encoding &chosen)
{
    *std::exchange(m_isCancelled, std::make_shared<std::atomic<bool>>()) = true;
    const bool isEdited = !value.isSharedWith(saved) && value != saved;
    if (!isEdited)
        forget();
    bool isKnown = !chosen.format.isEmpty();
    if (isKnown) {
        m_encoding = chosen;
    } else if (m_encoding.isAutomatic() && value.size() <= quickValue) {
        const DecodedValue quick = decodeValue(value, chosen, quickLimits);
        m_proposal = chosen.isAutomatic() ? proposedEncoding(quick) : std::nullopt;
        m_encoding = quick.encoding;
        isKnown = !quick.error;
    }
    if (isKnown && !isEdited && intendedFormat(value, chosen, m_encoding).isEmpty())
        return;
    inBackground(
        this,
        [=, isCancelled = m_isCancelled] {
            const auto damage = isEdited && !*isCancelled ? damageOf(saved, value, chosen) : std::nullopt;
            const auto errorIn = [&](const Encoding &used) {
                return damage || *isCancelled ? std::nullopt : syntaxErrorOf(value, chosen, used);
            };
            if (!chosen.format.isEmpty() || *isCancelled)
                return std::tuple(chosen, damage, errorIn(chosen), std::optional<Encoding>());
            // What is valid for so many items is of that format.
            const DecodedValue found =
                decodeValue(damage ? saved : value, chosen,
                            {.items = 50'000, .needsTree = false, .isCancelled = isCancelled});
            return std::tuple(found.encoding, damage, errorIn(found.encoding),
                              chosen.isAutomatic() ? proposedEncoding(found) : std::nullopt);
        },
        [this, isCancelled = m_isCancelled](const auto &found) {
            if (*isCancelled)
                return;
            std::tie(m_encoding, m_damage, m_syntaxError, m_proposal) = found;
            emit changed();
        });
}

} // namespace etcdscope
