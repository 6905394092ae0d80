// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appreader.h"
#include "core/apps/apprecognition.h"
#include "core/base/slicer.h"
#include "core/edit/guard/appchecker.h"

#include <deque>

namespace etcdscope {

/// The apps of one key space. Once the keys are loaded, it looks through the top folders in slices, and reads
/// a few values. An app stays recognized until its folder is empty.
class Apps final : public AppChecker
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Apps)

public:
    static constexpr int maxFolders = 3'000; ///< of one search
    static constexpr int maxValues = 200;    ///< that all searches read together

    /// Returns the apps of `keys`, and creates them with the built-in definitions if necessary. They end when
    /// the key space closes.
    static Apps &of(KeySpace &keys);
    /// Null before of().
    [[nodiscard]] static Apps *find(const KeySpace &keys);
    ~Apps() override;

    [[nodiscard]] const AppDefinitions &definitions() const { return m_definitions; }
    /// Forgets what was recognized, and searches again. An earlier definition wins a folder.
    void setDefinitions(const AppDefinitions &definitions);

    /// With the ignored ones.
    [[nodiscard]] const QList<AppInstallation> &recognized() const { return m_recognized; }
    /// Without the ignored ones.
    [[nodiscard]] QList<AppInstallation> installations() const;
    /// The innermost installation that a key or a folder lies in, unless it is ignored.
    [[nodiscard]] std::optional<AppInstallation> at(const QByteArray &key) const;

    /// Whether the user has turned recognition off for this root. An empty root stands for the whole
    /// connection. The choice is kept in the preferences.
    [[nodiscard]] bool isIgnored(const QByteArray &root) const;
    void setIgnored(const QByteArray &root, bool isIgnored);

    /// Tries the folders above a key, or a folder and those above it, which the search may have left out. It
    /// reads a few values at most, and never fails. The result is in at().
    [[nodiscard]] Call<void> lookAt(const QByteArray &key);
    /// From now on, searches also read a value of folders that nothing hints at, and up to maxFolders values.
    /// It is for a query that reads all values anyway.
    void searchThoroughly();
    /// Whether a search is under way or due.
    [[nodiscard]] bool isSearching() const;
    [[nodiscard]] int valuesRead() const { return m_valuesRead; } ///< by searches

    /// Starts to read the installation, unless that is under way. The reader is deleted when it isIdle(), and
    /// before changed() says that its installation is gone or ignored. So keep it in a QPointer.
    AppReader &reader(const AppInstallation &installation);

    [[nodiscard]] Call<AppProblems> check(AppChanges changes) override;
    [[nodiscard]] bool mayOwn(const KeyRanges &keys) const override;

signals:
    /// recognized() or installations() has changed.
    void changed();

private:
    explicit Apps(KeySpace &keys);

    void scheduleSearch();
    void search();
    bool searchNextFolder();
    void proveNext();
    [[nodiscard]] std::vector<AppCandidate> candidatesAbove(const std::vector<QByteArray> &keys) const;
    [[nodiscard]] Call<void> prove(const std::vector<AppCandidate> &candidates);
    void publish();

    KeySpace &m_keys;
    AppDefinitions m_definitions;
    QList<AppInstallation> m_recognized;
    QList<AppInstallation> m_published;
    qsizetype m_publishedRecognized = 0;
    std::map<QByteArray, std::unique_ptr<AppReader>> m_readers; // by root
    QHash<QByteArray, qint64> m_sampled;                        // the revisions of the keys that were read
    QSet<QByteArray> m_sampledFolders;                          // by searches

    // The search.
    std::deque<QByteArray> m_folders;
    std::deque<AppCandidate> m_unproven;
    int m_foldersSeen = 0;
    int m_valuesRead = 0;
    qint64 m_bytesRead = 0;
    bool m_isThorough = false;
    std::optional<quint64> m_searchedKeys; // KeyIndex::keySet()
    Slicer m_slicer;
    Call<void> m_proving;
    QTimer m_soon;
    QTimer m_idle;
};

} // namespace etcdscope
