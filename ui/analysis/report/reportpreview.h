// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTextEdit>
#include <QTimer>

namespace etcdscope {

struct ReportDocument;

/// Shows a report. It parses no markup, so it loads nothing and has no links.
class ReportPreview final : public QTextEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReportPreview)

public:
    explicit ReportPreview(QWidget *parent);

    /// Renders the report roughly as a browser would. A long table is cut off, with a note that says so.
    void showDocument(const ReportDocument &report);
    /// Shows the Markdown source. A long text is appended in chunks, one per event loop iteration.
    void showSource(const QString &text);

private:
    void appendNextChunk();

    bool m_showsSource = false;
    QString m_rest;
    QTimer m_adding;
};

} // namespace etcdscope
