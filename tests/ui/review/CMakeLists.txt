etcdscope_tests(
  ui_review
  USES
  values
  validation
  preferences
  ui_workspace
  edit
  apps
  session
  playground
  widgets
  ui_values
  ui_review
  ui_keys
  ui_leases
  ui_changes
  ui_transfer
  ui_window
  app
  keysaccess
  testsupport
  LIBRARIES
  etcdscope_proto
  Qt6::Network
  Qt6::Widgets)
etcdscope_test_classes(ui_review CLASSES resolving promoting takingacross LABELS ui integration)
etcdscope_test_classes(ui_review CLASSES writepaths appwrites reviewing LABELS ui integration)
etcdscope_test_classes(ui_review CLASSES maskedsaving mergedvalues LABELS ui integration)
