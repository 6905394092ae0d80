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

    /// Much as a browser shows the HTML. Of a long table it shows the first rows, and says so.
    void showDocument(const ReportDocument &report);
    /// As it is in the file. A long text is added in pieces, from the event loop.
    void showSource(const QString &text);

private:
    void addPiece();

    bool m_showsSource = false;
    QString m_rest; // of the source
    QTimer m_adding;
};

} // namespace etcdscope
