etcdscope_tests(
  ui_walk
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
etcdscope_test_classes(ui_walk CLASSES randomwalk LABELS ui integration TIMEOUT 1800)
set_property(TEST tst_randomwalk APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1500000)
etcdscope_long_tests(tst_randomwalk) # tests/seeds has its short cases
