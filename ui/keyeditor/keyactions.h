// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keytree/keytarget.h"

#include <QHash>
#include <QList>
#include <QObject>

class QAction;
class QMenu;
class QWidget;

namespace etcdscope {

class ActionRegistry;

/// The actions of the keys workspace, registered under "keys.*". The owner connects them to what they do.
class KeyActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyActions)

public:
    /// The actions on a row belong to `lists`, all others to `workspace`. The owner of an action is also the
    /// scope of its shortcuts.
    KeyActions(QWidget *workspace, QWidget *lists, const KeyStore &store, ActionRegistry &registry);

    /// Makes the actions available that can be done with `target`. The others say why they cannot.
    void setTarget(const KeyTarget &target);
    /// The same, but does nothing when `target` is the same as before. Cheap enough for every batch of
    /// changes.
    void updateTarget(const KeyTarget &target);

    /// Whether several rows are selected. All of them are copied then, whatever the target is.
    void setHasSeveral(bool hasSeveral);

    /// These actions mean the results of a search now, whatever the target is. Each has the reason why it is
    /// not available, or an empty text.
    void setResultRefusals(const QHash<QAction *, QString> &refusals);

    /// Makes stopReading available while keys are being read.
    void setReading(bool isReading);

    /// A menu for the target, with the actions of `more` in their sections. The menu deletes itself when it
    /// closes.
    [[nodiscard]] QMenu *makeMenu(QWidget *parent, const QList<QAction *> &more = {}) const;

    QAction *save;
    QAction *stage;
    QAction *revert;
    QAction *history;
    QAction *travel;
    QAction *watch;
    QAction *table;
    QAction *typedTables;
    QAction *compare;
    QAction *favourite;
    QAction *places;
    QAction *goTo;
    QAction *filter;
    QAction *newKey;
    QAction *newKeyHere;
    QAction *newDirectory;
    QAction *searchValues;
    QAction *schema;
    QAction *fitNames; ///< of the View menu; checked while the tree chooses the width of the names
    QAction *setTimeToLive;
    QAction *remove;
    QAction *rename;
    QAction *duplicate;
    QAction *copyKey;
    QAction *copyValue;
    QAction *copyKeyOnly; ///< the same as copyKey, for the submenu
    QAction *copyGet;
    QAction *copyPut;
    QAction *copyRemove;
    QAction *copyJson;
    QAction *copyYaml;
    QAction *copyManifest;
    QAction *copyCurl;
    QAction *copyGo;
    QAction *copyPython;
    QAction *copyHex;
    QAction *copyBase64;
    QAction *copyRevision;
    QAction *expandBelow;
    QAction *collapseBelow;
    QAction *readAgain;
    QAction *readOnDemand;
    QAction *stopReading; ///< available while keys are being read
    QAction *showHidden;
    QAction *values;          ///< of the View menu; checked while the tree shows values beside the keys
    QList<QAction *> viewers; ///< show the value; one for each of valueViewers(), whose id is its data()
    QAction *openExternally;
    QAction *loadFile;
    QAction *saveFile;
    QAction *exportKeys;
    QAction *importKeys;
    QAction *copyTo;
    QAction *differences;
    QAction *find;
    QAction *findNext;
    QAction *findPrevious;

signals:
    void targetChanged(const etcdscope::KeyTarget &target);

private:
    void updateAvailability();

    const StoreFeatures m_features;
    const bool m_hasCommands; // of a command line
    KeyTarget m_target;
    QHash<QAction *, QString> m_resultRefusals;
    bool m_hasSeveral = false;
};

} // namespace etcdscope
