// SPDX-License-Identifier: Apache-2.0
#pragma once

class QWidget;

namespace etcdscope {

class OpenTabs;
class Session;

/// Opens the dialog Save as Snapshot, which is not modal, or raises the one that `parent` has.
/// `session` is that of a data directory, a database or a snapshot.
void saveAsSnapshot(OpenTabs &openTabs, Session &session, QWidget *parent);

} // namespace etcdscope
