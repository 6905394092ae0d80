// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/editorcommand.h"

#include <QFont>
#include <QObject>

class QSettings;

namespace etcdscope {

/// The display options of all editors. Like the color palette, they are global to the application.
class EditorOptions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EditorOptions)

public:
    [[nodiscard]] static EditorOptions &shared();

    [[nodiscard]] bool wrapsWords() const { return m_wrapsWords; }
    [[nodiscard]] bool showsWhitespace() const { return m_showsWhitespace; }
    [[nodiscard]] QFont font() const;

    /// Runs a command for which changesOptions() is true.
    void run(EditorCommand command);
    void load(const QSettings &settings);
    void save(QSettings &settings) const;

signals:
    void changed();

private:
    EditorOptions() = default;

    bool m_wrapsWords = false;
    bool m_showsWhitespace = false;
    int m_zoom = 0; // in steps of 10 %
};

} // namespace etcdscope
