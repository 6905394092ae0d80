etcdscope_tests(
  ui_objects
  USES
  core/base
  core/client/net
  core/values/kubernetes
  core/values/content
  core/store
  core/keys/feed
  core/keys/index
  core/keys/search
  core/edit/writes
  core/kubernetes
  core/connections/profiles
  core/connections/session
  core/playground
  ui/widgets
  ui/workspace
  ui/edit/values
  ui/keys/page
  ui/watch
  core/client/snapshot
  core/analysis/datadir
  core/keys/query
  core/history/watch
  ui/edit/changes
  ui/keys/query
  core/models
  ui/connections
  ui/coordination/leases
  ui/transfer
  ui/window/frame
  app
  keysaccess
  core/values/preferences
  ui/kubernetes
  ui/cluster/page
  testdoubles
  testsupport
  core/analysis/timeline
  LIBRARIES
  etcdscope_proto
  Qt6::Network
  Qt6::Widgets)
etcdscope_test_classes(ui_objects CLASSES encryptionwindow LABELS ui)
etcdscope_test_classes(ui_objects CLASSES objectedits objectpage LABELS ui)
etcdscope_test_classes(ui_objects CLASSES apiserverprefixes objectnames LABELS ui)
etcdscope_test_classes(ui_objects CLASSES objectcheckwindow LABELS ui)
etcdscope_test_classes(ui_objects CLASSES coveredsecrets kubernetescare LABELS ui integration)
etcdscope_test_classes(ui_objects CLASSES manifestexport LABELS ui)
etcdscope_test_classes(ui_objects CLASSES namespacewindow samplecluster LABELS ui)
