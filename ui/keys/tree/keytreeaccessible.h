// SPDX-License-Identifier: Apache-2.0
#pragma once

class QModelIndex;

namespace etcdscope {

class KeyRowsView;

/// Makes every KeyTreeView known to assistive technology as a tree of cells, which exist when they are asked
/// for. Does something once.
void installKeyTreeAccessibility();
/// Tells assistive technology that a row has become the current one, if the view has the focus.
void announceKeyRowFocus(KeyRowsView &view, const QModelIndex &index);
/// Tells assistive technology that a directory was opened or closed.
void announceKeyRowExpansion(KeyRowsView &view, const QModelIndex &index);

} // namespace etcdscope
