etcdscope_tests(
  ui_walk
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
etcdscope_test_classes(ui_walk CLASSES randomwalk LABELS ui integration TIMEOUT 1800)
set_property(TEST tst_randomwalk APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1500000)
etcdscope_long_tests(tst_randomwalk) # tests/seeds has its short cases
