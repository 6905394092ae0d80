// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/keystore.h"
#include "core/values/content/encoding.h"

#include <QWidget>

#include <memory>
#include <vector>

class QPushButton;

namespace etcdscope {

class CutLabel;
class KeyLabel;
class KeySpace;
class RowTextView;

/// The pane below the results. It shows the lines of the current key's value that match the query.
class ResultPreview final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultPreview)

public:
    ResultPreview(KeySpace &keys, QWidget *parent);

    /// Reads and shows the value, unless all arguments are unchanged. An empty key clears the pane.
    void showCurrentValue(const QByteArray &key, qint64 modRevision, const Query &query);

signals:
    void openRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    struct Lines
    {
        std::vector<MatchingLine> lines = {};
        TextSyntax syntax = TextSyntax::Plain;
    };

    void readValue();
    void findLines(Entry entry);
    void showLines(Lines lines, const QString &note);
    void colourLines();

    KeySpace &m_keys;
    KeyLabel *m_title;
    CutLabel *m_note;
    QPushButton *m_open;
    RowTextView *m_text;
    Query m_query;
    qint64 m_revision = 0;
    bool m_isBusy = false;
    bool m_isOutdated = false; // the value has changed again while it was read
    Lines m_lines;
    Call<ReadResult> m_reading;
    Call<void> m_findingLines;
};

} // namespace etcdscope
