etcdscope_window_tests(ui_transfer)
etcdscope_test_classes(
  ui_transfer
  CLASSES copysources exportwindow folderwindow importwindow leasedifferences prefixfields querytransfer
  LABELS ui integration)
etcdscope_test_classes(ui_transfer CLASSES copywindow LABELS ui integration PARTS 3)
