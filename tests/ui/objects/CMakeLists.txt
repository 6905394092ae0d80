etcdscope_tests(
  ui_objects
  USES
  base
  net
  kubernetes
  values
  store
  keys
  edit
  objects
  profiles
  session
  playground
  widgets
  ui_workspace
  ui_values
  ui_keys
  ui_watch
  snapshot
  datadir
  query
  watch
  ui_changes
  ui_query
  models
  ui_connections
  ui_leases
  ui_transfer
  ui_window
  app
  keysaccess
  preferences
  ui_objects
  ui_cluster
  testdoubles
  testsupport
  timeline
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
