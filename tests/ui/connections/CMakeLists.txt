etcdscope_tests(
  ui_connections
  USES
  core/base
  core/text
  core/client/net
  core/client/rpc
  core/store
  core/keys/feed
  core/keys/index
  core/keys/search
  core/edit/writes
  core/connections/profiles
  core/connections/session
  core/commands
  ui/widgets
  ui/workspace
  ui/keys/page
  ui/connections
  ui/window/frame
  testsupport
  LIBRARIES
  Qt6::Network
  Qt6::Widgets)
etcdscope_test_classes(ui_connections CLASSES connectionsecrets connectionspage pasting profileform LABELS ui)
etcdscope_test_classes(ui_connections CLASSES certificatefiles openprofile LABELS ui integration)
