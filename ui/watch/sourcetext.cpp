// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/sourcetext.h"

#include "core/history/watch/replay.h"
#include "core/history/watch/watcher.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/textfaultsentence.h"

#include <QFileInfo>
#include <QStringList>

namespace etcdscope {

QString SourceText::name(const EventSource &source)
{
    if (const auto *const replay = qobject_cast<const Replay *>(&source))
        return QFileInfo(replay->path()).fileName();
    const Watcher::Options &options = static_cast<const Watcher &>(source).options();
    return options.query.isEmpty() ? rangeName(options.range)
                                   : options.query.pattern.text.simplified().left(200);
}

QString SourceText::rangeName(const KeyRange &range)
{
    if (range.extent == KeyRange::Extent::Single)
        return shortName(range.begin);
    if (range == KeyRange::prefix(range.begin))
        return range.begin.isEmpty() ? tr("all keys") : tr("%1…").arg(shortName(range.begin));
    return range.end.isEmpty() ? tr("from %1 on").arg(shortName(range.begin))
                               : tr("%1 to %2").arg(shortName(range.begin), shortName(range.end));
}

ListCell SourceText::cell(const EventSource &source, bool notifies)
{
    const auto *const watcher = qobject_cast<const Watcher *>(&source);
    // In the order of EventSource::State.
    const QStringList states{source.error() ? tr("reconnecting") : tr("connecting"),
                             watcher ? tr("watching") : tr("replaying"),
                             tr("paused"),
                             tr("ended"),
                             tr("timed out"),
                             tr("failed")};
    QStringList parts{states[int(source.state())], tr("%Ln event(s)", nullptr, int(source.count()))};
    const bool isBehind = watcher && watcher->lag() > 0;
    if (isBehind)
        parts.front() =
            tr("%1 behind", "a duration").arg(formatDuration(std::chrono::milliseconds(watcher->lag())));
    if (source.markers() > 0)
        parts += tr("%Ln gap(s)", nullptr, int(source.markers()));
    if (watcher) {
        const Watcher::Options &options = watcher->options();
        for (const auto &[holds, words] :
             {std::pair{watcher->skipped() > 0, tr("%1 skipped").arg(formatNumber(watcher->skipped()))},
              {!options.query.isEmpty(), rangeName(options.range)},
              {watcher->store().api() == Api::V2, tr("v2")},
              {options.since.isValid(), tr("after %1").arg(formatNumber(options.since.value))},
              {options.once, tr("once")},
              {!options.deletes, tr("puts only")},
              {!options.puts, tr("deletes only")},
              {notifies, tr("notifies")}}) {
            if (holds)
                parts += words;
        }
    }
    const bool warns =
        source.error() || isBehind || source.markers() > 0 || (watcher && watcher->skipped() > 0);
    return {.text = name(source),
            .second = parts.join(QStringLiteral(" · ")),
            .glyph = warns      ? Glyph::Warning
                     : notifies ? Glyph::Bell
                     : watcher  ? Glyph::Watch
                                : Glyph::History,
            .glyphTone = warns                                           ? Tone::Warning
                         : source.state() == EventSource::State::Running ? Tone::Good
                                                                         : Tone::Muted,
            .isFixed = true};
}

QString SourceText::problem(const EventSource &source)
{
    const auto *const replay = qobject_cast<const Replay *>(&source);
    if (source.error() && replay && replay->textFault())
        return tr("%1: %2").arg(name(source), textFaultSentence(*replay->textFault()));
    if (source.error() && replay)
        return tr("%1 could not be read completely: %2. Click Resume to retry.")
            .arg(name(source), source.error()->detail);
    const auto *const watcher = qobject_cast<const Watcher *>(&source);
    if (!source.error() && watcher && watcher->skipped() > 0)
        return tr("%1: %Ln change(s) could not be matched, because a value was encrypted, damaged or "
                  "unknown.",
                  nullptr, int(watcher->skipped()))
            .arg(name(source));
    if (!source.error() && watcher && watcher->lag() > 0)
        return tr("%1: Events arrive %2 late. None are skipped.")
            .arg(name(source), formatDuration(std::chrono::milliseconds(watcher->lag())));
    return source.error() ? tr("%1: %2").arg(name(source), errorText(*source.error())) : QString();
}

} // namespace etcdscope
