// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appreader.h"
#include "core/apps/definitions/apprecognition.h"
#include "core/base/async/slicer.h"
#include "core/edit/writes/guard/appchecker.h"

#include <deque>

namespace etcdscope {

/// Recognizes the apps in one key space. Once the keys are loaded, it searches the top folders in time
/// slices, and reads a few sample values. An app stays recognized until its folder is empty.
class Apps final : public AppChecker
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Apps)

public:
    static constexpr int maxFolders = 3'000; ///< the most folders that one search visits
    static constexpr int maxValues = 200;    ///< the most sample values that all searches read in total

    /// Returns the Apps of `keys`. The first call creates it with the built-in definitions. `keys` owns it.
    static Apps &of(KeySpace &keys);
    /// Returns null if of() has not been called for `keys` yet.
    [[nodiscard]] static Apps *find(const KeySpace &keys);
    ~Apps() override;

    [[nodiscard]] const AppDefinitions &definitions() const { return m_definitions; }
    /// Forgets the recognized apps, and searches again. If several definitions fit a folder, the first wins.
    void setDefinitions(const AppDefinitions &definitions);

    /// All recognized apps, including those that the user has chosen to ignore.
    [[nodiscard]] const QList<AppInstallation> &recognized() const { return m_recognized; }
    [[nodiscard]] QList<AppInstallation> installations() const;
    /// The app with the deepest folder that contains this key or folder. Ignored apps do not count.
    [[nodiscard]] std::optional<AppInstallation> at(const QByteArray &key) const;

    /// Whether the user has turned recognition off for this root. An empty root stands for the whole
    /// connection. The choice is kept in the preferences.
    [[nodiscard]] bool isIgnored(const QByteArray &root) const;
    void setIgnored(const QByteArray &root, bool isIgnored);

    /// Tries to recognize an app at each folder on the path of `key`, which the background search may have
    /// skipped. It reads a few values at most, and never fails. Afterwards, at() has the result.
    [[nodiscard]] Call<void> recognizeAppsOnPath(const QByteArray &key);
    /// From now on, the search for apps also samples folders that fit only a wildcard pattern, and reads up
    /// to maxFolders values instead of maxValues. Call it for a query that reads all values anyway.
    void searchThoroughly();
    [[nodiscard]] bool isSearching() const;
    [[nodiscard]] int sampledValueCount() const { return m_valuesRead; }

    /// Returns the installation's reader, and creates it if necessary. Keep it in a QPointer: it is deleted
    /// when it is idle, and just before installationsChanged() reports that its installation is gone or
    /// ignored.
    AppReader &reader(const AppInstallation &installation);

    [[nodiscard]] Call<AppProblems> checkAgainstAppRules(AppChanges changes) override;
    [[nodiscard]] bool knownAppMayOwnKeys(const KeyRanges &keys) const override;

signals:
    /// recognized() or installations() has changed.
    void installationsChanged();

private:
    explicit Apps(KeySpace &keys);

    void scheduleSearch();
    void startSearch();
    bool searchNextFolder();
    void verifyNextCandidates();
    [[nodiscard]] std::vector<AppCandidate> candidatesAbove(const std::vector<QByteArray> &keys) const;
    [[nodiscard]] Call<void> verifyCandidates(const std::vector<AppCandidate> &candidates);
    void publishInstallations();

    KeySpace &m_keys;
    AppDefinitions m_definitions;
    QList<AppInstallation> m_recognized;
    QList<AppInstallation> m_published;
    qsizetype m_publishedRecognized = 0;
    std::map<QByteArray, std::unique_ptr<AppReader>> m_readers; // by the app's folder
    QHash<QByteArray, qint64> m_sampled; // the mod revision of each sample that was read
    QSet<QByteArray> m_sampledFolders;   // the folders that searches have sampled

    // The state of the background search.
    std::deque<QByteArray> m_folders;
    std::deque<AppCandidate> m_unproven;
    int m_foldersSeen = 0;
    int m_valuesRead = 0;
    qint64 m_bytesRead = 0;
    bool m_isThorough = false;
    std::optional<quint64> m_searchedKeys; // KeyIndex::keySet() when the last search began
    Slicer m_slicer;
    Call<void> m_proving;
    QTimer m_soon;
    QTimer m_idle;
};

} // namespace etcdscope
