// SPDX-License-Identifier: Apache-2.0
#include "core/keys/keyindex.h"
#include "core/tables/slots.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keys/commands/keycommand.h"
#include "ui/keys/commands/keycontext.h"
#include "ui/keys/parts/keynavigator.h"

namespace etcdscope {

namespace {

/// Returns the prefix of the folder that contains the target; empty at the top level.
QByteArray folderAboveTarget(const KeyContext &context)
{
    const KeyTarget &target = context.target;
    if (const QByteArray slot = slotOf(target.bytes); !slot.isEmpty())
        return target.isKey() ? slot : QByteArray();
    const QByteArray name = target.isKey() ? target.bytes : target.bytes.left(target.bytes.size() - 1);
    return name.first(directorySize(name, context.separator()));
}

/// Back and Forward are disabled in Resolve Conflicts, which needs their shortcuts Alt+Left and Alt+Right.
QString whyNotInHistory(const KeyContext &context, bool hasLocation, const QString &otherwise)
{
    if (context.page.isResolving())
        return KeyCommands::tr("Leave Resolve Conflicts first.");
    return hasLocation ? QString() : otherwise;
}

} // namespace

QList<KeyCommand> KeyCommands::goCommands()
{
    const QList<KeyCommand> commands{
        {.id = "keys.back",
         .text = tr("&Back"),
         .icon = Glyph::ArrowLeft,
         .shortcut = Qt::ALT | Qt::Key_Left,
         .places = {MenuBar, Back},
         .whyNot =
             [](const KeyContext &c) {
                 return whyNotInHistory(c, c.navigator.history().canGoBack(),
                                        tr("There is nothing to go back to."));
             },
         .run = [](const KeyContext &c) { c.navigator.goBack(); }},
        {.id = "keys.forward",
         .text = tr("&Forward"),
         .icon = Glyph::ArrowRight,
         .shortcut = Qt::ALT | Qt::Key_Right,
         .places = {MenuBar, Forward},
         .whyNot =
             [](const KeyContext &c) {
                 return whyNotInHistory(c, c.navigator.history().canGoForward(),
                                        tr("There is nothing to go forward to."));
             },
         .run = [](const KeyContext &c) { c.navigator.goForward(); }},
        {.id = "keys.parent",
         .text = tr("P&arent Folder"),
         .shortcut = Qt::ALT | Qt::Key_Up,
         .places = {MenuBar, ParentFolder},
         .whyNot =
             [](const KeyContext &c) {
                 if (QString reason = needsRow(c); !reason.isEmpty())
                     return reason;
                 return folderAboveTarget(c).isEmpty() ? tr("This is the top level.") : QString();
             },
         .run =
             [](const KeyContext &c) {
                 if (const QByteArray folder = folderAboveTarget(c); !folder.isEmpty())
                     c.navigator.goToFolder(folder);
             }},
    };
    return withDefaults(commands, MenuSection::Locations, Effect::Reads);
}

} // namespace etcdscope
