etcdscope_tests(
  ui_connections
  USES
  base
  text
  net
  rpc
  store
  keys
  edit
  profiles
  session
  commands
  widgets
  ui_workspace
  ui_keys
  ui_connections
  ui_window
  testsupport
  LIBRARIES
  Qt6::Network
  Qt6::Widgets)
etcdscope_test_classes(ui_connections CLASSES connectionsecrets connectionspage pasting profileform LABELS ui)
etcdscope_test_classes(ui_connections CLASSES certificatefiles openprofile LABELS ui integration)
