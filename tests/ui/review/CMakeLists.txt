etcdscope_tests(
  ui_review
  USES
  core/values/content
  core/values/validation
  core/values/preferences
  ui/workspace
  core/edit/writes
  core/apps/definitions
  core/connections/session
  core/playground
  ui/widgets
  ui/edit/values
  ui/edit/review
  ui/keys/page
  ui/coordination/leases
  ui/edit/changes
  ui/transfer
  ui/window/frame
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
